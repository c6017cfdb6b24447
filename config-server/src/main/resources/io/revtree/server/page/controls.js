// The controls for values, which the form of a node and the editor of one value share.
import {html, nothing, render} from './lit/lit-html.js';
import {element, elements, report} from './dom.js';
import {toJson} from './json.js';
import {atField} from './violations.js';
import {YamlEditor} from './yaml-editor.js';

/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement | YamlEditor} Control */

/** @param {Field} field */
const typeOf = (field) => field.wraps ?? field.type;

/** @param {Field} field */
export const isNested = (field) => field.repeated || ['map', 'message'].includes(typeOf(field));

/** Returns the controls of the form that is shown, in the order of its fields. */
export const controls = () => /** @type {Control[]} */ (elements('form [data-given]'));

/**
 * Returns whether the user has changed the text of a control. A browser changes line breaks by itself.
 * @param {Control} control
 */
export const isChanged = (control) => control.value !== control.dataset.given?.replace(/\r\n?/g, '\n');

export const hasInput = () => controls().some(isChanged);

/** Returns whether the user wants to leave the form that is shown. */
export const mayLeave = () => !hasInput() || confirm('Leave this form? Its changes are not saved.');

/**
 * Returns the control for a value that is not nested.
 * @param {Field} field
 * @param {unknown} value
 * @param {string} id
 */
export function input(field, value, id) {
  const type = typeOf(field);
  const given = value === undefined ? '' : typeof value === 'string' ? value : toJson(value);
  if (type === 'enum' || type === 'bool') {
    const known = field.values ?? ['false', 'true'];
    const options = given && !known.includes(given) ? [...known, given] : known;
    return html`<select id=${id} name=${field.name} data-given=${given} ?required=${field.key}>
      <option value="">not set</option>
      ${options.map((option) => html`<option ?selected=${option === given}>${option}</option>`)}
    </select>`;
  }
  if (type === 'text' && !field.key) {
    return html`<textarea
      id=${id}
      name=${field.name}
      data-given=${given}
      class="line"
      rows="1"
      .value=${given}
      dir="auto"
      autocomplete="off"
      @keydown=${submitLine}
    ></textarea>`;
  }
  return html`<input
    id=${id}
    name=${field.name}
    data-given=${given}
    .value=${given}
    ?required=${field.key}
    dir="auto"
    autocomplete="off"
    inputmode=${type === 'number' ? 'decimal' : nothing}
    placeholder=${type === 'time' ? field.example : type === 'bytes' ? 'Base64' : nothing}
  />`;
}

/**
 * Lets Enter finish the form, as in other fields, while a text has one line. Shift and Enter begin a second one.
 * @param {KeyboardEvent & {target: HTMLTextAreaElement}} event
 */
function submitLine(event) {
  if (event.key !== 'Enter' || event.shiftKey || event.isComposing || event.target.value.includes('\n')) return;
  event.preventDefault();
  submit(event.target);
}

/**
 * Lets Enter with Control or Command finish a form from any of its controls.
 * @param {KeyboardEvent & {target: HTMLElement}} event
 */
export function submitByKeys(event) {
  if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || event.defaultPrevented) return;
  event.preventDefault();
  submit(event.target);
}

/**
 * Submits the form of an element. A field's name can hide a method of the form itself.
 * @param {HTMLElement} within
 */
export const submit = (within) => HTMLFormElement.prototype.requestSubmit.call(within.closest('form'));

/**
 * Returns the text of a control with the line ends that it was given, all of which a browser turns into LF. A new or changed
 * line ends like the line before it.
 * @param {Control} control
 */
function textOf(control) {
  const given = [...(control.dataset.given ?? '').matchAll(/([^\r\n]*)(\r\n?|\n|$)/g)].filter(([, , end]) => end);
  let end = given[0]?.[2] ?? '\n';
  return control.value
    .split('\n')
    .map((line, i, lines) => {
      if (i === lines.length - 1) return line;
      const same = given.findIndex((one) => one[1] === line);
      if (same >= 0) [[, , end]] = given.splice(same, 1);
      return line + end;
    })
    .join('');
}

/**
 * Returns the value in a control; undefined if that is empty. A number stays a text, which the server reads with all its
 * digits.
 * @param {Field} field
 * @param {Control} control
 * @returns {Promise<unknown>}
 */
export async function valueIn(field, control) {
  if (control instanceof YamlEditor) return control.read();
  const text = textOf(control);
  return text === '' ? undefined : typeOf(field) === 'bool' ? text === 'true' : text;
}

/**
 * Marks a control as invalid by the id of the element that says why; null removes the mark.
 * @param {Control} control
 * @param {string | null} reason
 */
function mark(control, reason) {
  if (reason) {
    control.setAttribute('aria-invalid', 'true');
    control.setAttribute('aria-describedby', reason);
  } else {
    control.removeAttribute('aria-invalid');
    control.removeAttribute('aria-describedby');
  }
}

/**
 * Shows a control whose field was not set, and removes the button that offers it.
 * @param {Control} control
 */
export function unhide(control) {
  control.closest('tr')?.removeAttribute('hidden');
  element(`[data-offers=${control.id}]`)?.setAttribute('hidden', '');
}

/**
 * Gives a control the focus, in the middle of the window. At its lower edge, the form's buttons would cover it.
 * @param {Control} control
 */
export function reveal(control) {
  unhide(control);
  control.focus({preventScroll: true});
  control.scrollIntoView({block: 'center'});
}

/**
 * Shows a problem and marks its field; null clears both.
 * @param {HTMLFormElement} shown
 * @param {import('./api.js').Problem | null} problem
 */
export function showProblem(shown, problem) {
  report(shown, problem?.message ?? '');
  for (const control of controls()) {
    if (control.name === problem?.field) {
      mark(control, 'field-problem');
      reveal(control);
      if (control instanceof YamlEditor) control.goToError();
    } else if (control.getAttribute('aria-describedby') === 'field-problem') {
      mark(control, null);
    }
  }
}

/**
 * Shows the violations of a node at the controls of their fields, if a form is shown. Each stays until its field is edited.
 * @param {Violation[]} violations
 */
export function showViolations(violations) {
  for (const control of controls()) showAt(control, violations);
  const first = controls().find((control) => control.hasAttribute('aria-describedby'));
  if (first) reveal(first);
}

/**
 * Shows the violations of a control's field. A control without a name is that of the whole node.
 * @param {Control} control
 * @param {Violation[]} violations
 */
export function showAt(control, violations) {
  const below = /** @type {HTMLElement} */ (element(`#${control.id}-violations`));
  const content = atField(violations, control.name);
  render(content, below);
  mark(control, content === nothing ? null : below.id);
  if (content !== nothing) unhide(control);
}
