// The changes of a commit, a comparison or a preview: a card for each node.
import {html, nothing} from '../lit/lit-html.js';
import {hasLines} from '../data/outline.js';
import {Pair} from '../data/pairs.js';
import {number} from '../data/texts.js';
import * as places from '../client/places.js';
import {secretNote} from '../widgets/secrets.js';
import {shown} from '../widgets/values.js';
import {difference} from './difference.js';

const KINDS = {ADD: 'added', REMOVE: 'removed', UPDATE: 'changed', LIST: 'changed'};

/** How many lines of nested values all changes together unfold at first, and each at least. */
const LINES = 300;
const LINES_MIN = 1;

/**
 * @typedef {object} Options
 * @property {SchemaChange[]} [schema] the changes of the schema, which come first
 * @property {boolean} [isLinked] false where a link to the place would leave what the user is doing
 * @property {(change: Change, field: string) => unknown} [noteOf] returns the content below a field, or nothing; for the
 *     empty name, that below all fields
 * @property {(change: Change, pair: Pair) => unknown} [actionOf] returns the button of a part that differs
 */

/**
 * Shows changes, each with the values before and after.
 * @param {Change[]} list
 * @param {number} count
 * @param {Options} options
 */
export function changes(list, count = list.length, options = {}) {
  const {schema = []} = options;
  if (!list.length)
    return schema.length ? schemaChanges(schema) : html`<p class="empty panel">There is no difference.</p>`;
  return html`${schemaChanges(schema)}
    <ol class="changes">
      ${list.map((change) => card(change, list.length, options))}
    </ol>
    ${count > list.length ? html`<p class="note">… and ${number(count - list.length)} more changes.</p>` : nothing}`;
}

/**
 * Shows one change as an item of a list.
 * @param {Change} change
 * @param {number} among the number of cards that share the unfolded lines
 * @param {Options & {addition?: unknown, footer?: unknown}} options the addition follows the path
 */
export const card = (change, among, options) =>
  html`<li class=${KINDS[change.kind]}>
    <div class="place">
      <span class="kind">${KINDS[change.kind]}</span> ${
        options.isLinked === false
          ? html`<bdi>${change.path}</bdi>`
          : html`<a href=${places.href(change.path)}>${change.path}</a>`
      }
      ${options.addition}
    </div>
    ${fields(change, Math.max(LINES_MIN, LINES / among), options)}${reencodings(change)}${options.footer}
  </li>`;

export const WEAKENS = 'may weaken a rule or a secret';

/** @param {SchemaChange[]} list */
export const schemaChanges = (list = []) =>
  list.length
    ? html`<div class="panel schema">
        <p><b>The schema changes</b></p>
        <ul class="bare">
          ${list.map(({text, weakens}) => html`<li class=${weakens ? 'weakens' : nothing}><bdi class="value">${text}</bdi> ${weakens ? html`<b>${WEAKENS}</b>` : nothing}</li>`)}
        </ul>
      </div>`
    : nothing;

/**
 * Returns the names of the fields that are shown for a change.
 * @param {Change} change
 */
export const changedFields = ({kind, fields, before, after}) =>
  kind === 'UPDATE' || kind === 'LIST'
    ? [...new Set(fields.map((field) => field.split('.')[0].replace(/^\d+$/, '@unknown')))]
    : Object.keys(after ?? before ?? {});

/**
 * Returns both states of a change. A container without children is an empty list.
 * @param {Change} change
 */
export function pairOf(change) {
  const empty = change.kind === 'LIST' ? {[change.fields[0]]: []} : {};
  return Pair.of({...empty, ...change.before}, {...empty, ...change.after}, change);
}

/**
 * @param {Change} change
 * @param {number} lines
 * @param {Options} options
 */
function fields(change, lines, {noteOf, actionOf}) {
  const {kind} = change;
  const isEdit = kind === 'UPDATE' || kind === 'LIST';
  const action = isEdit && actionOf ? (/** @type {Pair} */ pair) => actionOf(change, pair) : undefined;
  const columns = 2 + Number(isEdit) + Number(!!action);
  const whole = pairOf(change);
  /** @param {Pair} pair */
  const cells = (pair) =>
    hasLines(pair.before) || hasLines(pair.after)
      ? html`<td class="nested" colspan=${columns}>${difference(pair, {lines, actionOf: action})}</td>`
      : html`<th scope="row">${pair.steps[0]}</th>
          ${kind === 'ADD' ? nothing : html`<td class="before">${shown(pair.before, pair.after)}</td>`}
          ${kind === 'REMOVE' ? nothing : html`<td class="after">${shown(pair.after, pair.before)}${secretNote(pair)}</td>`}
          ${action ? html`<td class="do">${action(pair)}</td>` : nothing}`;
  /** @param {string} name */
  const remark = (name) => {
    const note = noteOf?.(change, name) ?? nothing;
    return note === nothing
      ? nothing
      : html`<tr class="remark">
          <td colspan=${columns}>${note}</td>
        </tr>`;
  };
  /** @param {string} name */
  const row = (name) => {
    const pair = whole.at(name);
    return html`${
      pair.isEqual && change.leaves?.length
        ? nothing
        : html`<tr>
            ${cells(pair)}
          </tr>`
    }${remark(name)}`;
  };
  return html`<table>
    <tbody>
      ${changedFields(change).map(row)}${remark('')}
    </tbody>
  </table>`;
}

/**
 * Names the values whose bytes differ while their JSON does not.
 * @param {Change} change
 */
function reencodings({leaves = []}) {
  const [first, ...more] = leaves.filter(({kind}) => kind === 'REENCODED');
  if (!first) return nothing;
  return html`<p class="empty reencoded">
    Same value, encoded differently:
    <code>${first.field || 'the node'}</code>${more.length ? ` and ${more.length} more` : nothing}
  </p>`;
}
