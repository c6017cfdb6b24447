// The control that replaces a secret. A plain value stays in its element and in the body of a request.
import {html, nothing, render} from '../lit/lit-html.js';
import {element} from '../widgets/dom.js';

/**
 * Returns the control for a secret.
 * @param {Field} field
 * @param {string} given the sealed value; empty if there is none
 * @param {string} id
 * @param {string} name the name of the control for people
 */
export const secretField = (field, given, id, name) =>
  html`<secret-field id=${id} name=${field.name} data-given=${given} data-label=${name}></secret-field>`;

/**
 * A password field with the `name`, the `value` and the event `input` of a text area. While nothing is typed, its value is the
 * sealed text that it was given; once the user clears the secret, it is empty.
 */
export class SecretField extends HTMLElement {
  static observedAttributes = ['aria-invalid', 'aria-describedby'];

  #typed = '';
  #isCleared = false;

  /** Whether a masked text area stands for the password field, which drops line breaks. */
  #hasLines = false;

  connectedCallback() {
    this.#draw();
  }

  attributeChangedCallback() {
    if (this.isConnected) this.#draw();
  }

  get name() {
    return this.getAttribute('name') ?? '';
  }

  /** @returns {string} */
  get value() {
    return this.#typed || (this.#isCleared ? '' : (this.dataset.given ?? ''));
  }

  set value(text) {
    this.#typed = text === this.dataset.given ? '' : text;
    this.#isCleared = !text && !!this.dataset.given;
    this.#hasLines ||= this.#typed.includes('\n');
    this.#draw();
  }

  /** @param {FocusOptions} [options] */
  focus(options) {
    this.#entry().focus(options);
  }

  /**
   * Returns the JSON of the value; undefined if there is none.
   * @param {boolean} isBytes whether the field holds the UTF-8 of the typed text
   */
  read(isBytes) {
    if (!this.#typed || !isBytes) return this.value || undefined;
    return btoa(Array.from(new TextEncoder().encode(this.#typed), (byte) => String.fromCharCode(byte)).join(''));
  }

  #entry() {
    return /** @type {HTMLInputElement | HTMLTextAreaElement} */ (element('input, textarea', this));
  }

  #changed() {
    this.#draw();
    this.dispatchEvent(new Event('input', {bubbles: true}));
  }

  /** @param {Event} event */
  #type = (event) => {
    event.stopPropagation();
    [this.#typed, this.#isCleared] = [this.#entry().value, false];
    this.#changed();
  };

  #toggleCleared = () => {
    [this.#typed, this.#isCleared] = ['', !this.#isCleared];
    this.#changed();
  };

  #allowLines = () => {
    this.#hasLines = true;
    this.#draw();
    this.focus();
  };

  /** @param {ClipboardEvent | DragEvent} event */
  #insert = (event) => {
    const text = ('clipboardData' in event ? event.clipboardData : event.dataTransfer)?.getData('text/plain') ?? '';
    if (!/[\r\n]/.test(text.trim())) return;
    event.preventDefault();
    const {selectionStart, selectionEnd} = this.#entry();
    this.#allowLines();
    this.#entry().setRangeText(text, selectionStart ?? 0, selectionEnd ?? 0, 'end');
    this.#type(event);
  };

  #draw() {
    const {given, label: name} = this.dataset;
    const placeholder = this.#isCleared
      ? 'Will be removed'
      : given
        ? 'Sealed; leave empty to keep it'
        : 'A secret; not set';
    const lines = this.#typed.replace(/\n$/, '').split('\n').length;
    render(
      html`${
        this.#hasLines
          ? html`<textarea rows="3" autocomplete="off" @input=${this.#type}></textarea>`
          : html`<input
              type="password"
              autocomplete="new-password"
              @input=${this.#type}
              @paste=${this.#insert}
              @drop=${this.#insert}
            />`
      }
      ${
        this.#hasLines
          ? html`<small>${this.#typed ? `${lines} ${lines === 1 ? 'line' : 'lines'}` : ''}</small>`
          : html`<button type="button" class="small" aria-label="Several lines for ${name}" @click=${this.#allowLines}>
              Several lines
            </button>`
      }
      ${
        given
          ? html`<button
              type="button"
              class="small"
              aria-label="${this.#isCleared ? 'Keep' : 'Clear'} ${name}"
              @click=${this.#toggleCleared}
            >
              ${this.#isCleared ? 'Keep' : 'Clear'}
            </button>`
          : nothing
      }`,
      this,
    );
    const entry = this.#entry();
    const ariaInvalid = this.getAttribute('aria-invalid');
    Object.assign(entry, {placeholder, ariaLabel: name, ariaInvalid, spellcheck: false, autocapitalize: 'off'});
    entry.setAttribute('aria-describedby', this.getAttribute('aria-describedby') ?? `${this.id}-violations`);
    if (entry.value !== this.#typed) entry.value = this.#typed;
  }
}

customElements.define('secret-field', SecretField);
