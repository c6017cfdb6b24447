// The control for a nested value: an editor for YAML. The server writes and reads the text, so the page parses no YAML.
import {html, nothing, render} from '../lit/lit-html.js';
import {scalar} from '../data/outline.js';
import {asProblem, getText, newest, Problem, send, withQuery} from '../client/api.js';
import {createAce} from './ace.js';
import {keyPicker} from './offered-keys.js';

/** The pause in typing after which the text is checked. */
const CHECK_MILLIS = 400;

/** The height of a line, and that of everything else in the window, in pixels. */
const LINE = 21;
const AROUND = 300;
const LINES_MIN = 8;

/** The greatest length of the field paths in one request for their lines; a URL has a limit. */
const LOCATED_CHARACTERS_MAX = 4000;

/** The part of a line before its value: indentation, dashes and a name. */
const BEFORE_VALUE = /^\s*(?:-(?: +|$))*(?:(?:"(?:[^"\\]|\\.)*"|'[^']*'|[^\s"'#[{][^#]*?):(?: +|$))?/;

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
 * @param {Query} more
 */
export const yamlOf = (place, more = {}) => getText('/v1/tree', {...queryOf(place), format: 'yaml', ...more});

/**
 * Lets the server read a text in the state that the user has seen, or in the newest one if that was pruned.
 * @param {YamlPlace} place
 * @param {string} yaml
 * @param {string[]} [locate] field paths whose lines are wanted
 */
const parsed = (place, yaml, locate) =>
  send('POST', withQuery('/v1/parse', {...queryOf(place), locate}), {yaml}).catch(async (caught) => {
    if (asProblem(caught).status !== 410) throw caught;
    return send('POST', withQuery('/v1/parse', {...queryOf(place), locate, at: await newest()}), {yaml});
  });

/**
 * The keys that an editor offers.
 * @typedef {object} OfferedKeys
 * @property {string[]} [containers] the containers that the values in the text can refer to
 * @property {boolean} [isKeyList] whether the text is a list of such keys
 */

/** @type {(field: Field | undefined) => OfferedKeys} */
export const keysFor = (field) => ({
  containers: field?.refers_to,
  isKeyList: field?.repeated && !['map', 'message'].includes(field.wraps ?? field.type),
});

/**
 * Returns the template of an editor. Ace must be loaded.
 * @param {YamlPlace} place
 * @param {{id: string, name: string, label: string, given: string, placeholder?: string, lines?: number} & OfferedKeys} control
 */
export const yamlEditor = (place, {id, name, label, given, placeholder = '', lines = 2, containers, isKeyList}) =>
  html`<yaml-editor
    id=${id}
    name=${name}
    data-given=${given}
    data-label=${label}
    data-placeholder=${placeholder}
    data-lines=${lines}
    .place=${place}
    .offered=${{containers, isKeyList}}
  ></yaml-editor>`;

/** An element with the `name`, the `value` and the event `input` of a text area. It shows errors at their lines. */
export class YamlEditor extends HTMLElement {
  /** @type {YamlPlace | undefined} */
  place;

  /** @type {OfferedKeys} */
  offered = {};

  /** @type {AceEditor | null} */
  #ace = null;

  /** Whether Tab indents. It moves the focus until the user has clicked or typed here, and again after Escape. */
  #takesTab = false;

  #timer = 0;

  /** @type {{row: number, column: number, unmark: () => void} | null} */
  #marked = null;

  /** @type {Violation[]} */
  #violations = [];

  /**
   * The functions that remove the marks of violations.
   * @type {(() => void)[]}
   */
  #unmarks = [];

  #pickers = document.createElement('div');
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
    this.append(this.#frame, this.#status, this.#pickers);
    const {containers = [], isKeyList} = this.offered;
    const action = isKeyList ? 'Add to the list' : 'Insert at the cursor’s line';
    render(
      containers.map((container, i) => keyPicker(`${this.id}-picker-${i}`, container, action, (key) => this.#put(key))),
      this.#pickers,
    );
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

  /**
   * Marks the lines of violations instead of earlier ones, as soon as the server has named them.
   * @param {Violation[]} violations
   * @param {(lineOf: (violation: Violation) => unknown) => void} located gets the buttons that lead to the lines
   */
  async markViolations(violations, located) {
    this.#violations = violations;
    for (const unmark of this.#unmarks.splice(0)) unmark();
    let characters = 0;
    const fields = [...new Set(violations.map(({field = ''}) => field))].filter((field) => {
      characters += `&locate=${encodeURIComponent(field)}`.length;
      return field && characters <= LOCATED_CHARACTERS_MAX;
    });
    if (!fields.length || !this.value.trim()) return;
    // Violations can be read without their lines.
    const answer = await parsed(/** @type {YamlPlace} */ (this.place), this.value, fields).catch(asProblem);
    if (violations !== this.#violations || !this.isConnected || !answer.lines) return;
    /** @type {Map<string | undefined, number>} */
    const lines = new Map(Object.entries(answer.lines));
    this.#unmarks = [...new Set(lines.values())].map((line) => this.#mark(line - 1));
    if (lines.size) this.#editor().gotoLine(Math.min(...lines.values()), 0);
    located(({field}) => {
      const line = lines.get(field);
      if (!line) return nothing;
      const go = () => {
        this.#editor().gotoLine(line, 0);
        this.focus();
      };
      return html`<button type="button" class="small" @click=${go}>Line ${line}</button>`;
    });
  }

  /**
   * Marks a row as wrong, and returns the function that removes the mark.
   * @param {number} row
   */
  #mark(row) {
    const {session} = this.#editor();
    const {id} = session.highlightLines(row, row, 'wrong');
    session.addGutterDecoration(row, 'wrong');
    return () => {
      session.removeMarker(id);
      session.removeGutterDecoration(row, 'wrong');
    };
  }

  /**
   * Writes a key at the end of a list of keys, or else as the value of the cursor's line.
   * @param {string} key
   */
  #put(key) {
    const editor = this.#editor();
    const text = /^[\w.-]+$/.test(key) && key !== '-' ? scalar(key) : JSON.stringify(key);
    if (this.offered.isKeyList) {
      const before = this.value.trimEnd();
      const list = before.startsWith('[')
        ? before.replace(/(\[?)[\s,]*\]$/, (_, empty) => `${empty || ', '}${text}]`)
        : `${before}${before && '\n'}- ${text}`;
      editor.setValue(`${list}\n`, 1);
      return;
    }
    const {row} = editor.getCursorPosition();
    const line = editor.session.getLine(row);
    const [start = ''] = BEFORE_VALUE.exec(line) ?? [];
    const whole = {start: {row, column: 0}, end: {row, column: line.length}};
    // A line with brackets, commas or a comment has more than one value.
    if (/^[^"'].*[,#\]}]|^[[{#]/.test(line.slice(start.length))) editor.insert(text);
    else editor.session.replace(whole, start.replace(/\S$/, '$& ') + text);
    editor.focus();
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
    this.#marked?.unmark();
    this.#marked = null;
    editor.textInput.getElement().setAttribute('aria-invalid', String(!!error));
    if (error) {
      const row = Math.min(error.line, editor.session.getLength()) - 1;
      this.#marked = {row, column: error.column ?? 1, unmark: this.#mark(row)};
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
