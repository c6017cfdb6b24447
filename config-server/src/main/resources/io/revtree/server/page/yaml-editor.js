// The control for a nested value: an editor for YAML. The server writes and reads the text, so the page parses no YAML.
import {html, nothing, render} from './lit/lit-html.js';
import {createAce} from './ace.js';
import {asProblem, getText, newest, Problem, send, withQuery} from './api.js';

/** The pause in typing after which the text is checked. */
const CHECK_MILLIS = 400;

/** The height of a line, and that of everything else in the window, in pixels. */
const LINE = 21;
const AROUND = 300;
const LINES_MIN = 8;

/**
 * The value that an editor is for.
 * @typedef {object} YamlPlace
 * @property {Seen} seen the node, or the container of a new node
 * @property {string} field a field path; empty for the whole node
 */

/** @param {YamlPlace} place */
const queryOf = ({seen, field}) => ({path: seen.place.path, at: seen.head, field});

/**
 * Returns the YAML of a value in the state that the user has seen.
 * @param {YamlPlace} place
 */
export const yamlOf = (place) => getText('/v1/tree', {...queryOf(place), format: 'yaml'});

/**
 * Lets the server read a text in the state that the user has seen, or in the newest one if that was pruned.
 * @param {YamlPlace} place
 * @param {string} yaml
 */
const parsed = (place, yaml) =>
  send('POST', withQuery('/v1/parse', queryOf(place)), {yaml}).catch(async (caught) => {
    if (asProblem(caught).status !== 410) throw caught;
    return send('POST', withQuery('/v1/parse', {...queryOf(place), at: await newest()}), {yaml});
  });

/**
 * Returns the template of an editor. Ace must be loaded.
 * @param {YamlPlace} place
 * @param {{id: string, name: string, label: string, given: string, placeholder?: string, lines?: number}} control
 */
export const yamlEditor = (place, {id, name, label, given, placeholder = '', lines = 2}) =>
  html`<yaml-editor
    id=${id}
    name=${name}
    data-given=${given}
    data-label=${label}
    data-placeholder=${placeholder}
    data-lines=${lines}
    .place=${place}
  ></yaml-editor>`;

/** An element with the `name`, the `value` and the event `input` of a text area. It shows errors at their lines. */
export class YamlEditor extends HTMLElement {
  /** @type {YamlPlace | undefined} */
  place;

  /** @type {AceEditor | null} */
  #ace = null;

  /** Whether Tab indents. It moves the focus until the user has clicked or typed here, and again after Escape. */
  #takesTab = false;

  #timer = 0;

  /** @type {{row: number, column: number, marker: number} | null} */
  #marked = null;

  #frame = document.createElement('div');
  #status = document.createElement('div');
  #sizes = new ResizeObserver(() => this.offsetWidth && this.#editor());

  constructor() {
    super();
    this.addEventListener('keydown', (event) => this.#press(event), {capture: true});
    this.addEventListener('pointerdown', () => {
      this.#takesTab = true;
    });
    // Only this element's own event tells of a new value; Ace has a text area for the keys, and inputs for its search.
    this.#frame.addEventListener('input', (event) => event.stopPropagation());
  }

  connectedCallback() {
    this.#status.id = `${this.id}-status`;
    this.#status.className = 'status';
    this.#status.setAttribute('role', 'status');
    this.append(this.#frame, this.#status);
    this.#sizes.observe(this); // a form has many editors that are never shown
  }

  disconnectedCallback() {
    clearTimeout(this.#timer);
    this.#sizes.disconnect();
    this.#ace?.destroy();
  }

  get name() {
    return this.getAttribute('name') ?? '';
  }

  /** @returns {string} */
  get value() {
    return this.#ace?.getValue() ?? this.dataset.given ?? '';
  }

  set value(text) {
    if (text !== this.value) this.#editor().setValue(text, -1);
  }

  focus() {
    this.#editor().focus();
  }

  /**
   * Returns the JSON of the text; undefined if the text is blank. An error is shown at its line, and thrown.
   * @returns {Promise<any>}
   */
  async read() {
    clearTimeout(this.#timer);
    const yaml = this.value;
    try {
      const {value} = yaml.trim() ? await parsed(/** @type {YamlPlace} */ (this.place), yaml) : {};
      if (yaml === this.value) this.#show(null);
      return value;
    } catch (caught) {
      const problem = asProblem(caught);
      if (!problem.inText) throw problem;
      if (yaml === this.value) this.#show(problem.inText);
      throw new Problem(
        400,
        `Correct line ${problem.inText.line}${this.name && ` of ${this.dataset.label}`} first.`,
        this.name,
      );
    }
  }

  /** Puts the cursor at the error that is shown. */
  goToError() {
    if (this.#marked) this.#editor().gotoLine(this.#marked.row + 1, this.#marked.column - 1);
    this.focus();
  }

  #editor() {
    if (this.#ace) return this.#ace;
    const {given = '', label = '', placeholder = '', lines} = this.dataset;
    const maxLines = Math.max(LINES_MIN, Math.floor((innerHeight - AROUND) / LINE));
    const minLines = Math.min(Number(lines), maxLines);
    this.#ace = createAce(this.#frame, {value: given, label: `${label} as YAML`, placeholder, minLines, maxLines});
    this.#ace.textInput.getElement().setAttribute('aria-describedby', `${this.#status.id} ${this.id}-violations`);
    this.#ace.on('blur', () => {
      this.#takesTab = false;
    });
    this.#ace.on('change', () => {
      clearTimeout(this.#timer);
      // Other problems than those of the text are told when the form is submitted.
      this.#timer = setTimeout(() => this.read().catch(asProblem), CHECK_MILLIS);
      this.dispatchEvent(new Event('input', {bubbles: true}));
    });
    return this.#ace;
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    if (event.target !== this.#ace?.textInput.getElement() || event.key === 'Shift') return;
    if (event.key !== 'Tab') this.#takesTab = event.key !== 'Escape';
    else if (!this.#takesTab) event.stopPropagation();
  }

  /** @param {TextError | null} error */
  #show(error) {
    if (!this.#ace || !this.isConnected) return;
    const editor = this.#ace;
    const {session} = editor;
    if (this.#marked) {
      session.removeMarker(this.#marked.marker);
      session.removeGutterDecoration(this.#marked.row, 'wrong');
      this.#marked = null;
    }
    editor.textInput.getElement().setAttribute('aria-invalid', String(!!error));
    if (error) {
      const row = Math.min(error.line, session.getLength()) - 1;
      session.addGutterDecoration(row, 'wrong');
      this.#marked = {row, column: error.column ?? 1, marker: session.highlightLines(row, row, 'wrong').id};
    }
    const go = () => this.goToError();
    render(
      error
        ? html`<p><button type="button" class="small" @click=${go}>Line ${error.line}</button> ${error.problem}</p>`
        : nothing,
      this.#status,
    );
  }
}

customElements.define('yaml-editor', YamlEditor);
