// The controls for values, which the form of a node and the editor of one value share.
import {html, nothing, render} from '../lit/lit-html.js';
import {grouped} from '../data/grouped.js';
import {toJson} from '../data/json.js';
import {asProblem} from '../client/api.js';
import {element, elements, report, submitted} from '../widgets/dom.js';
import {CONTROLS} from '../widgets/unsaved.js';
import {linkAside, list, topField} from '../changes/violations.js';
import {offerKeys} from './offered-keys.js';
import {SecretField, secretField} from './secret-field.js';
import {YamlEditor} from './yaml-editor.js';

/** @import {Problem} from '../client/api.js' */
/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement | YamlEditor | SecretField} Control */

/** @param {Field} field */
const typeOf = (field) => field.wraps ?? field.type;

/** @param {Field} field */
export const isNested = (field) => field.repeated || ['map', 'message'].includes(typeOf(field));

/** Returns the controls of the form that is shown, in the order of its fields. */
export const controls = () => /** @type {Control[]} */ (elements(CONTROLS));

/**
 * Returns the control for a value that is not nested.
 * @param {Field} field
 * @param {unknown} value
 * @param {string} id
 * @param {string} name the name of the value for people
 */
export function input(field, value, id, name = field.name) {
  const type = typeOf(field);
  const given = value === undefined ? '' : typeof value === 'string' ? value : toJson(value);
  if (field.secret && (type === 'text' || type === 'bytes')) return secretField(field, given, id, name);
  if (type === 'enum' || type === 'bool') {
    const known = field.values ?? ['false', 'true'];
    const options = given && !known.includes(given) ? [...known, given] : known;
    return html`<select id=${id} name=${field.name} data-given=${given} ?required=${field.key}>
      <option value="">not set</option>
      ${options.map((option) => html`<option value=${option} ?selected=${option === given}>${option}</option>`)}
    </select>`;
  }
  // An input would drop the line breaks of its value.
  const [container] = /[\r\n]/.test(given) ? [] : (field.refers_to ?? []);
  if (type === 'text' && !field.key && !container) {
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
  const offer = container ? offerKeys(container) : nothing;
  return html`<input
      id=${id}
      name=${field.name}
      data-given=${given}
      .value=${given}
      ?required=${field.key}
      dir="auto"
      autocomplete="off"
      inputmode=${type === 'number' ? 'decimal' : nothing}
      placeholder=${container ? `A key in ${container}` : type === 'time' ? field.example : type === 'bytes' ? 'Base64' : nothing}
      list=${container ? `${id}-keys` : nothing}
      @focus=${offer}
      @input=${offer}
    />${container ? html`<datalist id="${id}-keys"></datalist>` : nothing}`;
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
  if (control instanceof SecretField) return control.read(typeOf(field) === 'bytes');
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
  element(':focus')?.blur(); // a closed dialog gives the focus back without the caret
  control.focus({preventScroll: true});
  control.scrollIntoView({block: 'center'});
}

/**
 * Returns the handler that submits a form. It clears the messages of the last attempt, and shows a problem at its field.
 * @type {(save: () => Promise<void>, explain?: (problem: Problem) => Problem) => (event: Event) => Promise<void>}
 */
export const submitting = (save, explain) => async (event) => {
  const shown = submitted(event);
  showProblem(shown, null);
  showViolations([]);
  try {
    await save();
  } catch (caught) {
    const problem = asProblem(caught);
    showProblem(shown, explain?.(problem) ?? problem);
  }
};

/**
 * Shows a problem and marks its field; null clears both.
 * @param {HTMLFormElement} shown
 * @param {Problem | null} problem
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
 * Shows violations in the form, if one is shown. Those of the form's node stand at the controls of their fields, each until
 * its field is edited. All others stand below the controls.
 * @param {Violation[]} violations
 * @param {string} [node] the path of the form's node
 */
export function showViolations(violations, node) {
  const below = element('#other-violations');
  if (!below) return;
  const all = controls();
  const placed = grouped(violations, (one) => (one.path === node ? controlOf(one, all) : undefined));
  for (const control of all) showAt(control, placed.get(control) ?? []);
  render(
    list(placed.get(undefined) ?? [], (one) => (one.path === node ? nothing : linkAside(one))),
    below,
  );
  const first = all.find((control) => placed.has(control));
  if (first) reveal(first);
  else if (violations.length) below.scrollIntoView({block: 'center'});
}

/**
 * Returns the control for a violation of the form's node. A control without a name is that of the whole node, and a oneof
 * stands at its first field.
 * @param {Violation} violation
 * @param {Control[]} all
 */
function controlOf(violation, all) {
  const name = topField(violation);
  return all.find((control) => !control.name || control.name === name || control.closest('tr')?.dataset.oneof === name);
}

/**
 * Shows violations below a control. A YAML editor also marks their lines.
 * @param {Control} control
 * @param {Violation[]} violations
 */
export function showAt(control, violations) {
  const below = /** @type {HTMLElement} */ (element(`#${control.id}-violations`));
  render(list(violations), below);
  mark(control, violations.length ? below.id : null);
  if (violations.length) unhide(control);
  if (control instanceof YamlEditor)
    control.markViolations(violations, (lineOf) => render(list(violations, lineOf), below));
}
