// The form of a node: a control for each field, or one editor for all of them as YAML.
import {html, nothing} from '../lit/lit-html.js';
import {differing, toJson} from '../data/json.js';
import * as places from '../client/places.js';
import {offered as offeredValues} from '../widgets/layers.js';
import {isChanged} from '../widgets/unsaved.js';
import {loadAce} from './ace.js';
import {controls, input, isNested, reveal, showAt, showProblem, submitByKeys, submitting, valueIn} from './controls.js';
import {keysFor, yamlEditor, yamlOf} from './yaml-editor.js';

/** @import {Offer} from '../client/inheritance.js' */
/** @typedef {import('./controls.js').Control} Control */

/** In a form with up to this many fields, all that are not nested have a row from the start. */
const FIELDS_MAX = 20;

/** The least height of the editor for a whole node. */
const NODE_LINES = 12;

/**
 * The middle of a form.
 * @typedef {object} Body
 * @property {unknown} content
 * @property {() => Promise<Values>} changed returns the fields that the user has changed; undefined clears a field
 */

/**
 * Returns the form for a node, or for a new child of a container.
 * @param {Page} page
 * @param {URL} url has the parameter `edit` or `add`, whose value `yaml` chooses the editor for the whole node
 * @param {Seen} seen
 * @param {object} node
 * @param {Field[]} node.fields
 * @param {Values} node.values
 * @param {Offer[]} [node.inheritable] the values of its layers, which are only hints
 * @param {(changed: Values) => Promise<string | null>} node.submit gets the fields that the user has changed, and returns
 *     the URL to go on with, or null to stay in the form
 */
export async function form(page, url, seen, {fields, values, inheritable = [], submit}) {
  const {path, container} = seen.place;
  const parameter = container ? 'add' : 'edit';
  const isYaml = url.searchParams.get(parameter) === 'yaml';
  const [body] = await Promise.all([
    isYaml ? wholeNode(seen, values) : rows(seen, fields, values, inheritable),
    isYaml || fields.some(isNested) ? loadAce() : null,
  ]);
  const send = submitting(async () => {
    const next = await submit(await body.changed());
    if (next) await page.go(next, {discards: true});
  });
  /** @param {Event & {target: Control, currentTarget: HTMLFormElement}} event */
  const edited = ({target, currentTarget}) => {
    showProblem(currentTarget, null);
    showAt(target, []);
    if (!isYaml) emptyRivals(fields, target);
  };
  /** @type {(text: string, value: string, isShown: boolean) => unknown} */
  const tab = (text, value, isShown) =>
    html`<a href=${places.href(path, '', {[parameter]: value})} aria-current=${isShown ? 'page' : nothing}>${text}</a>`;
  return html`<form class="fields panel" @submit=${send} @input=${edited} @keydown=${submitByKeys}>
    <nav class="modes" aria-label="Kind of editor">${tab('Fields', '1', !isYaml)} ${tab('YAML', 'yaml', isYaml)}</nav>
    ${isYaml && inheritable.length ? html`<p class="empty">These are the node’s own values. It inherits those that you leave out.</p>` : nothing}
    ${body.content} ${formFooter(page, path)}
  </form>`;
}

/** @type {(page: Page, path: string) => unknown} */
export const formFooter = (page, path) =>
  html`<div id="other-violations"></div>
    <p class="pager">
      <button class="main">See the change</button>
      <button type="button" @click=${() => page.go(places.href(path), {discards: true})}>Cancel</button>
      <output id="field-problem" role="alert"></output>
    </p>`;

/**
 * @param {Seen} seen
 * @param {Values} values
 * @returns {Promise<Body>}
 */
async function wholeNode(seen, values) {
  const place = {seen, field: ''};
  const given = Object.keys(values).length ? await yamlOf(place) : '';
  const placeholder = seen.place.fields
    .filter((field, i) => field.key || i === 0)
    .map(({name, example}) => `${name}: ${toJson(example)}`)
    .join('\n');
  const containers = [...new Set(seen.place.fields.flatMap((field) => field.refers_to ?? []))];
  return {
    content: html`<div class="whole">
      ${yamlEditor(place, {id: 'node', name: '', label: 'The node', given, placeholder, lines: NODE_LINES, containers})}
      <div id="node-violations"></div>
    </div>`,
    async changed() {
      const [editor] = /** @type {import('./yaml-editor.js').YamlEditor[]} */ (controls());
      const typed = (await editor.read()) ?? {};
      return Object.fromEntries(differing(values, typed).map((name) => [name, typed[name]]));
    },
  };
}

/**
 * @param {Seen} seen
 * @param {Field[]} fields
 * @param {Values} values
 * @param {Offer[]} inheritable
 * @returns {Promise<Body>}
 */
async function rows(seen, fields, values, inheritable) {
  /** @param {string} name */
  const hint = (name) => {
    // An empty field inherits nothing while the node sets another field of its oneof.
    const given = inheritable.filter(
      ({steps, overridden}) => steps[0] === name && (!overridden || values[name] !== undefined),
    );
    return given.length
      ? html`<small class="inherits">If not set, inherits ${offeredValues(given, [name], '')}</small>`
      : nothing;
  };
  const unset = fields.filter(({name, key}) => values[name] === undefined && !key && hint(name) === nothing);
  const offered = fields.length > FIELDS_MAX ? unset : unset.filter(isNested);
  /** @type {(field: Field, id: string) => Promise<unknown>} */
  const control = async (field, id) => {
    const {name, example} = field;
    if (!isNested(field)) return input(field, values[name], id);
    const place = {seen, field: name};
    const given = values[name] === undefined ? '' : await yamlOf(place);
    const placeholder = toJson(example).replaceAll('":', '": ');
    return yamlEditor(place, {id, name, label: name, given, placeholder, ...keysFor(field)});
  };
  /** @type {(field: Field, i: number) => Promise<unknown>} */
  const row = async (field, i) =>
    html`<tr
      class=${isNested(field) ? 'tall' : nothing}
      data-oneof=${field.oneof ?? nothing}
      ?hidden=${offered.includes(field)}
    >
      <th scope="row">
        <label for="field-${i}" @click=${() => controls()[i].focus()}>${field.name}</label
        >${field.key ? html` <small>key</small>` : nothing}
      </th>
      <td>
        ${await control(field, `field-${i}`)} ${hint(field.name)}
        <div id="field-${i}-violations"></div>
      </td>
    </tr>`;
  return {
    content: html`<table class="fields">
        <tbody>
          ${await Promise.all(fields.map(row))}
        </tbody>
      </table>
      ${offered.length ? offers(fields, offered, seen.place.container || fields.length <= FIELDS_MAX) : nothing}`,
    async changed() {
      const read = controls().map(async (one, i) =>
        isChanged(one) ? [[fields[i].name, await valueIn(fields[i], one)]] : [],
      );
      return Object.fromEntries((await Promise.all(read)).flat());
    },
  };
}

/**
 * Shows a button for each field that has no row yet.
 * @param {Field[]} fields
 * @param {Field[]} offered
 * @param {boolean} isOpen
 */
function offers(fields, offered, isOpen) {
  /** @param {Field} field */
  const button = (field) => {
    const i = fields.indexOf(field);
    return html`<button type="button" class="small" data-offers="field-${i}" @click=${() => reveal(controls()[i])}>
      ${field.name}
    </button>`;
  };
  const sorted = offered.toSorted((one, other) => one.name.localeCompare(other.name));
  return html`<details class="offers" ?open=${isOpen}>
    <summary>Set another field</summary>
    <p>${sorted.map(button)}</p>
  </details>`;
}

/**
 * Empties the other fields of a oneof, of which only one can be set.
 * @param {Field[]} fields
 * @param {Control} edited
 */
function emptyRivals(fields, edited) {
  const all = controls();
  const {oneof} = fields[all.indexOf(edited)];
  if (!oneof || !edited.value) return;
  all
    .filter((control, i) => control !== edited && fields[i].oneof === oneof)
    .forEach((control) => {
      control.value = '';
      showAt(control, []);
    });
}
