// Secrets: how a sealed value is shown, revealed and replaced. A plain value stays in its element and in the body of a request.
import {html, nothing, render} from './lit/lit-html.js';
import {asProblem, get, Problem} from './api.js';
import {element} from './dom.js';
import {fieldPathOf, label} from './pointers.js';
import {covers} from './rights.js';

/** The beginning of a sealed text, and that of its base64, which is the JSON of a bytes field. */
const PREFIX = 'revtree:sealed:';
const BYTES_PREFIX = btoa(PREFIX);

/** A sealed value in JSON, which may be cut short. */
const IN_JSON = new RegExp(`"(?:${PREFIX}|${BYTES_PREFIX})[^"]*"?`, 'g');

/** The field path of a condition, whose brackets can have equals signs, and a step of it such as `[name=web]`. */
const FIELD = /^(?:\[(?:"(?:[^"\\]|\\.)*"|[^\]"])*\]|[^=])*/;
const SELECTOR = /\[([^\]="]+)=(?:"(?:[^"\\]|\\.)*"|[^\]"])+\]/g;

/** The text that stands for a sealed value. */
export const SEALED = '(sealed)';

export const badge = html`<span class="sealed">sealed</span>`;

/** @param {unknown} value */
export const isSealed = (value) =>
  typeof value === 'string' && (value.startsWith(PREFIX) || value.startsWith(BYTES_PREFIX));

/** @param {string} json */
export const withoutSealed = (json) => json.replace(IN_JSON, SEALED);

/**
 * Returns the words for the difference of two values of which one is sealed; empty for all others.
 * @param {{before: unknown, after: unknown}} pair
 */
export function secretChange({before, after}) {
  if (before === after || !(isSealed(before) || isSealed(after))) return '';
  if (!before) return 'secret set';
  if (!after) return 'secret removed';
  return isSealed(before) && isSealed(after) ? 'secret changed' : '';
}

/**
 * Shows those words beside the values.
 * @param {{before: unknown, after: unknown}} pair
 */
export const secretNote = (pair) =>
  secretChange(pair) ? html` <span class="secret-change">${secretChange(pair)}</span>` : nothing;

/**
 * Throws if a search has a condition on a secret, or on an unknown field, which may be a misspelt secret. The server judges
 * the fields, and gets a stand-in for each value.
 * @param {string} pattern
 * @param {string[]} where
 * @param {string | null} at
 */
export async function refuseSecretSearch(pattern, where, at) {
  if (!where.length || !(await get('/v1/schema', {path: '/', at})).secrets) return;
  /** @param {string} condition */
  const objection = async (condition) => {
    try {
      await get('/v1/find', {pattern, where: condition, at, dry_run: 'true'});
      return '';
    } catch (problem) {
      if (![400, 403, 404, 422].includes(asProblem(problem).status)) throw problem;
      return asProblem(problem).message;
    }
  };
  for (const condition of where) {
    const [path = ''] = FIELD.exec(condition) ?? [];
    const [field, value] = [path.replace(SELECTOR, '[$1=x]'), condition.slice(path.length + 1)];
    const refusal = await objection(`${field}=${value === 'null' || !value ? value : 'x'}`);
    if (refusal.includes('is a secret'))
      throw new Problem(
        400,
        `A secret cannot be searched by its value: ${field} is one, or has one. The value was not sent.`,
        field,
      );
    if (refusal && refusal === (await objection(`${field}=null`))) throw new Problem(400, refusal);
  }
}

/**
 * A sealed value in one state of the tree.
 * @typedef {{sealed: string, path: string, at: string, steps: Step[]}} Stored
 */

/**
 * Shows a sealed value of a node, with the button that reveals it if the user may.
 * @type {(page: Page, seen: Seen, steps: Step[], sealed: string) => unknown}
 */
export const revealable = ({caller}, {place, at, commit, head, rights}, steps, sealed) =>
  caller.can_reveal && covers(rights.reveal)
    ? html`<secret-value .stored=${{sealed, path: place.path, at: commit?.id ?? (at || head), steps}}></secret-value>`
    : badge;

/**
 * Shows revealed bytes as text, or as base64 if they are not text.
 * @param {string} base64
 */
function bytes(base64) {
  try {
    const decoder = new TextDecoder('utf-8', {fatal: true, ignoreBOM: true});
    const text = decoder.decode(Uint8Array.from(atob(base64), (one) => one.charCodeAt(0)));
    if (!/[^\P{Cc}\t\r\n]/u.test(text)) return text;
  } catch {
    // The bytes are not UTF-8.
  }
  return html`${base64} <small>(base64)</small>`;
}

/** A sealed value with the button that reveals and hides it. Another value, or leaving the page, hides it too. */
class SecretValue extends HTMLElement {
  /** @type {Stored | undefined} */
  #stored;

  /** Counts the requests to reveal and to hide, so that a late answer is dropped. */
  #turn = 0;
  #isOpen = false;

  /** @type {unknown} */
  #answer = nothing;

  /** @param {Stored} stored */
  set stored(stored) {
    const isSame = stored.sealed === this.#stored?.sealed;
    this.#stored = stored;
    if (isSame) this.#draw();
    else this.#hide();
  }

  connectedCallback() {
    addEventListener('pagehide', this.#hide); // the browser keeps the page for the way back
  }

  disconnectedCallback() {
    removeEventListener('pagehide', this.#hide);
    this.#hide();
  }

  #hide = () => {
    this.#turn++;
    [this.#isOpen, this.#answer] = [false, nothing];
    this.#draw();
  };

  #reveal = async () => {
    const mine = ++this.#turn;
    const {sealed, path, at, steps} = /** @type {Stored} */ (this.#stored);
    this.#isOpen = true;
    this.#draw();
    let answer;
    try {
      const plain = await get('/v1/tree', {path, at, field: fieldPathOf(steps), reveal: 'true'});
      if (plain === sealed)
        throw new Problem(
          422,
          'This value is spoiled, or the server lacks its key: it cannot be revealed. Set it again.',
        );
      answer = html`<span class="revealed" translate="no">${sealed.startsWith(PREFIX) ? plain : bytes(plain)}</span>`;
    } catch (problem) {
      answer = html`<span class="unrevealed">${asProblem(problem).message}</span>`;
    }
    if (mine !== this.#turn) return;
    this.#answer = answer;
    this.#draw();
  };

  #draw() {
    const verb = this.#isOpen ? 'Hide' : 'Reveal';
    const name = `${verb} ${label(this.#stored?.steps ?? [])}`;
    const toggle = this.#isOpen ? this.#hide : this.#reveal;
    render(
      html`${badge}<button type="button" class="small" aria-label=${name} @click=${toggle}>${verb}</button
        ><span role="status">${this.#answer}</span>`,
      this,
    );
  }
}

customElements.define('secret-value', SecretValue);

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
    const placeholder = this.#isCleared ? 'Will be removed' : given ? 'Sealed; empty keeps it' : 'A secret; not set';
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
