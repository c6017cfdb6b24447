// The editor of one value, in the place of that value: a control for a leaf, YAML for a subtree. One is open at a time.
import {html, nothing, render} from '../lit/lit-html.js';
import {TypedJson} from '../data/json.js';
import {fieldPathOf, label, shortLabel, valueAt, withValue} from '../data/pointers.js';
import {hasSealed, isSealed} from '../data/sealed.js';
import {get, ifFound, Problem} from '../client/api.js';
import * as places from '../client/places.js';
import {element, refocus} from '../widgets/dom.js';
import {hasInput, mayLeave} from '../widgets/unsaved.js';
import {text as asText} from '../widgets/values.js';
import {loadAce} from './ace.js';
import {controls, input, showAt, showProblem, submit, submitByKeys, submitting, valueIn} from './controls.js';
import * as edits from './edits.js';
import {keysFor, yamlEditor, yamlOf} from './yaml-editor.js';

const ID = 'value';

/**
 * A value to edit.
 * @typedef {object} Edited
 * @property {Page} page
 * @property {Seen} seen
 * @property {Values} values the fields of the node that the user has seen
 * @property {Step[]} steps the position of the value in them
 * @property {unknown} [inherited] the value to override, if the node has none of its own there
 */

/**
 * The control for a value.
 * @typedef {object} ValueControl
 * @property {Field} field
 * @property {unknown} content
 * @property {boolean} isYaml
 */

/** @type {{host: HTMLElement, edited: Edited, control: ValueControl} | null} */
let opened = null;

/** Counts the requests to edit, of which only the last one is shown. */
let turn = 0;

/** @param {Edited} edited */
const isOverride = ({inherited}) => inherited !== undefined;

/** @param {Edited} edited */
const shownValue = (edited) => (isOverride(edited) ? edited.inherited : valueAt(edited.values, edited.steps));

/**
 * Shows the button that edits a value. The editor stands in the slot of the button's row.
 * @param {Edited} edited
 */
export function editButton(edited) {
  /** @param {Event & {currentTarget: HTMLElement}} event */
  const click = ({currentTarget}) => edited.page.action(() => editValue(edited, currentTarget))();
  const verb = isOverride(edited) ? 'Override' : 'Edit';
  return html`<button
    type="button"
    class="small ${verb.toLowerCase()}"
    aria-label="${verb} ${label(edited.steps)}"
    @click=${click}
  >
    ${verb}
  </button>`;
}

/**
 * @param {Edited} edited
 * @param {HTMLElement} opener
 */
async function editValue(edited, opener) {
  const mine = ++turn;
  const control = await controlOf(edited);
  const slot = opener.closest('.row, tr')?.querySelector('.slot');
  if (mine !== turn || !slot?.isConnected || !mayLeave()) return;
  const host = document.createElement('div');
  slot.append(host);
  open(host, edited, control, opener);
}

/**
 * Returns a function that opens the present editor again in a view that was drawn anew; null if none is open. It then stands
 * above the node, because its line may be folded.
 */
export function reopening() {
  if (!opened?.host.isConnected) return null;
  const {edited, control} = opened;
  return () => {
    const host = Object.assign(document.createElement('div'), {className: 'panel reopened'});
    host.append(Object.assign(document.createElement('code'), {textContent: label(edited.steps)}));
    element('main .head')?.after(host);
    open(host, edited, control, null);
  };
}

/**
 * @param {Edited} edited
 * @returns {Promise<ValueControl>}
 */
async function controlOf(edited) {
  const {seen, steps} = edited;
  const value = shownValue(edited);
  // A secret is sealed for the path of its layer, so an override starts without it.
  const startsEmpty = hasSealed(edited.inherited);
  const name = String(steps[0]);
  const place = {seen, field: fieldPathOf(steps)};
  if (typeof value === 'object') {
    const effective = isOverride(edited) ? 'true' : '';
    const placeholder = startsEmpty ? asText(value) : '';
    const [given] = await Promise.all([startsEmpty ? '' : yamlOf(place, {effective}), loadAce()]);
    const {containers, isKeyList} = keysFor(seen.place.fields.find((field) => field.name === name));
    const content = yamlEditor(place, {
      id: ID,
      name,
      label: shortLabel(steps),
      given,
      placeholder,
      lines: 3,
      containers,
      isKeyList,
    });
    return {field: {name, type: 'message', example: {}}, content, isYaml: true};
  }
  /** @type {Field | undefined} */
  const declared = (await ifFound(get('/v1/schema', {path: seen.place.path, at: seen.head, field: place.field})))
    ?.field;
  // A value in a Struct is declared as a message, and keeps the type that it has.
  const type = typeof value === 'boolean' ? 'bool' : typeof value === 'number' ? 'number' : 'text';
  /** @type {Field} */
  const field =
    declared && (declared.wraps || declared.type !== 'message') ? {...declared, name} : {name, type, example: ''};
  if (declared?.secret || isSealed(value)) field.secret = true;
  return {field, content: input(field, startsEmpty ? undefined : value, ID, label(steps)), isYaml: false};
}

/**
 * Returns the value that the user has entered; undefined removes it.
 * @param {Edited} edited
 * @param {Field} field
 */
async function entered(edited, field) {
  if (isOverride(edited) && !hasInput() && !hasSealed(edited.inherited)) return edited.inherited;
  const value = await valueIn(field, controls()[0]);
  if (value === undefined) return (field.wraps ?? field.type) === 'text' && !field.secret ? '' : undefined;
  if (typeof shownValue(edited) !== 'number' || field.type !== 'number') return value;
  const text = String(value).trim();
  if (/^-?(0|[1-9]\d*)(\.\d+)?(e[+-]?\d+)?$/i.test(text)) return new TypedJson(text);
  throw new Problem(400, `${JSON.stringify(text)} is not a number`, field.name);
}

/**
 * @param {HTMLElement} host
 * @param {Edited} edited
 * @param {ValueControl} control
 * @param {HTMLElement | null} opener the element that gets the focus back
 */
function open(host, edited, control, opener) {
  const {page, seen, values, steps} = edited;
  const {field, content, isYaml} = control;
  opened?.host.remove();
  opened = {host, edited, control};

  const cancel = () => {
    host.remove();
    refocus(opener?.isConnected ? opener : null);
    return page.again(); // live changes were not shown meanwhile
  };
  const save = async () => {
    const value = await entered(edited, field);
    if (value === undefined && isOverride(edited))
      throw new Problem(400, 'Enter a value: an empty one cannot override the inherited one.');
    const changed = {[field.name]: withValue(values, steps, value)[field.name]};
    const {path} = seen.place;
    const made = await edits.edit(page, seen, values, changed, {
      message: `${isOverride(edited) ? 'Override' : 'Set'} ${shortLabel(steps).replace('…', '')} of ${path}`,
    });
    if (!made) return;
    host.remove();
    // A child without a key may have another position by now.
    if (made.path !== path) await page.go(places.href(made.path));
    else if (opener?.isConnected) opener.focus({preventScroll: true});
  };
  const send = submitting(
    () => (hasInput() || isOverride(edited) ? save() : cancel()),
    ({status, message, inText}) => new Problem(status, inText?.problem ?? message, field.name),
  );
  /** @param {Event & {currentTarget: HTMLFormElement}} event */
  const typed = ({currentTarget}) => {
    showProblem(currentTarget, null);
    showAt(controls()[0], []);
  };
  /** @param {KeyboardEvent & {target: HTMLElement}} event */
  const press = (event) => {
    event.stopPropagation(); // the lines around have keys of their own
    submitByKeys(event);
    if (event.key === 'Enter' && event.target.matches('select') && !event.defaultPrevented) {
      event.preventDefault();
      submit(event.target);
    }
    // In changed YAML, Escape only frees the Tab key.
    if (event.key === 'Escape' && !event.isComposing && !(isYaml && hasInput())) cancel();
  };

  render(
    html`<form class="in-place ${isYaml ? 'subtree' : 'leaf'}" @submit=${send} @input=${typed} @keydown=${press}>
      ${isYaml ? nothing : html`<label for=${ID}>${label(steps)}</label>`} ${content}
      <p class="buttons">
        <button class="main small">See the change</button>
        <button type="button" class="small" @click=${cancel}>Cancel</button>
        ${isYaml ? html`<small><kbd>Ctrl Enter</kbd> shows the change · <kbd>Esc</kbd> <kbd>Tab</kbd> leaves the editor</small>` : nothing}
      </p>
      <output id="field-problem" role="alert"></output>
      <div id="${ID}-violations"></div>
      <div id="other-violations"></div>
    </form>`,
    host,
  );
  const [shown] = controls();
  shown.focus();
  if ('select' in shown && !shown.value.includes('\n')) shown.select();
  requestAnimationFrame(() => host.scrollIntoView({block: 'nearest'}));
}
