// How values, times and changes are shown.
import {html, nothing} from './lit/lit-html.js';
import {toJson} from './json.js';
import * as places from './places.js';

/** @type {[number, Intl.RelativeTimeFormatUnit][]} */
const STEPS = [
  [60, 'second'],
  [60, 'minute'],
  [24, 'hour'],
  [30.4, 'day'],
  [12, 'month'],
  [Infinity, 'year'],
];
const relative = new Intl.RelativeTimeFormat('en');

/** @param {string} iso */
export const exactTime = (iso) => new Date(iso).toLocaleString();

/**
 * Shows a time as the distance from now; the exact time is its title.
 * @param {string} iso
 */
export function time(iso) {
  let amount = (Date.parse(iso) - Date.now()) / 1000;
  let [[, unit]] = STEPS;
  for (const [size, name] of STEPS) {
    unit = name;
    if (Math.abs(amount) < size) break;
    amount /= size;
  }
  const text = unit === 'second' ? 'just now' : relative.format(Math.trunc(amount), unit);
  return html`<time datetime=${iso} title=${exactTime(iso)}>${text}</time>`;
}

/**
 * Returns a value as a line of text.
 * @param {unknown} value
 */
export function text(value) {
  if (value === undefined || value === null) return '';
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/** @param {unknown} value */
const typeOf = (value) => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value);

/**
 * Shows the value of a field. It is written as JSON where it would be invisible, or could look like the other value.
 * @param {any} value
 * @param {any} [other] the value that it is compared with
 * @returns {unknown}
 */
export function shown(value, other) {
  if (value === undefined) return html`<span class="unset">not set</span>`;
  const isEmpty = value === null || value === '' || (typeof value === 'object' && !Object.keys(value).length);
  if (isEmpty || (other !== undefined && typeOf(other) !== typeOf(value)))
    return html`<span class="value">${toJson(value)}</span>`;
  if (typeof value !== 'object') return html`<span class="value">${String(value)}</span>`;
  /** @param {string | number} key */
  const inner = (key) => shown(value[key], other && Object.hasOwn(other, key) ? other[key] : undefined);
  if (Array.isArray(value))
    return html`<ul class="list">
      ${value.map((item, i) => html`<li>${Array.isArray(item) ? shown(toJson(item)) : inner(i)}</li>`)}
    </ul>`;
  return html`<dl class="entries">
    ${Object.keys(value).map(
      (key) =>
        html`<div>
          <dt>${key || places.EMPTY_KEY}</dt>
          <dd>${inner(key)}</dd>
        </div>`,
    )}
  </dl>`;
}

/** @param {Commit} commit */
export const firstLine = (commit) => commit.message.split('\n')[0];

/**
 * Shows a commit's author, time and first line, as a link to it.
 * @param {Commit} commit
 */
export const commitLink = (commit) =>
  html`<a class="commit" href=${places.link(`/commit/${commit.id}`)} title=${commit.message || nothing}
    ><b>${commit.author}</b> ${time(commit.time)} <span>${firstLine(commit)}</span></a
  >`;

/**
 * Returns the names of the fields that differ between two states of a node, either of which can be null.
 * @param {Values | null} before
 * @param {Values | null} after
 */
export const differing = (before, after) =>
  [...new Set([...Object.keys(before ?? {}), ...Object.keys(after ?? {})])].filter(
    (name) => toJson(before?.[name]) !== toJson(after?.[name]),
  );

const KINDS = {ADD: 'added', REMOVE: 'removed', UPDATE: 'changed', LIST: 'changed'};

/** @typedef {(change: Change, field: string) => unknown} NoteOf */

/**
 * Shows changes, each with the values before and after.
 * @param {Change[]} list
 * @param {number} count
 * @param {object} options
 * @param {boolean} [options.isLinked] false where a link to the place would leave what the user is doing
 * @param {NoteOf} [options.noteOf] returns the content below a field, or nothing
 */
export function changes(list, count = list.length, {isLinked = true, noteOf = () => nothing} = {}) {
  if (!list.length) return html`<p class="empty panel">There is no difference.</p>`;
  return html`<ol class="changes">
      ${list.map(
        (change) =>
          html`<li class=${KINDS[change.kind]}>
            <div class="place">
              <span class="kind">${KINDS[change.kind]}</span> ${
                isLinked
                  ? html`<a href=${places.href(change.path)}>${change.path}</a>`
                  : html`<bdi>${change.path}</bdi>`
              }
            </div>
            ${fields(change, noteOf)}
          </li>`,
      )}
    </ol>
    ${
      count > list.length
        ? html`<p class="note">… and ${(count - list.length).toLocaleString('en')} more changes.</p>`
        : nothing
    }`;
}

/**
 * Returns the names of the fields that are shown for a change.
 * @param {Change} change
 */
export const changedFields = ({kind, fields, before, after}) =>
  kind === 'UPDATE' || kind === 'LIST'
    ? [...new Set(fields.map((field) => field.split('.')[0]))]
    : Object.keys(after ?? before ?? {});

/**
 * @param {Change} change
 * @param {NoteOf} noteOf
 */
function fields(change, noteOf) {
  const {kind, before, after} = change;
  /** @param {string} name */
  const row = (name) => {
    const [old, now] =
      kind === 'LIST'
        ? itemsThatDiffer(change)
        : [shown(before?.[name], after?.[name]), shown(after?.[name], before?.[name])];
    const note = noteOf(change, name);
    const columns = kind === 'ADD' || kind === 'REMOVE' ? 1 : 2;
    return html`<tr>
        <th scope="row">${name}</th>
        ${kind === 'ADD' ? nothing : html`<td class="before">${old}</td>`}
        ${kind === 'REMOVE' ? nothing : html`<td class="after">${now}</td>`}
      </tr>
      ${
        note === nothing
          ? nothing
          : html`<tr class="remark">
              <td></td>
              <td colspan=${columns}>${note}</td>
            </tr>`
      }`;
  };
  return html`<table>
    <tbody>
      ${changedFields(change).map(row)}
    </tbody>
  </table>`;
}

/**
 * Shows both states of a container without keys, without the children at its beginning and end that are equal in both.
 * @param {Change} change
 * @returns {[unknown, unknown]}
 */
export function itemsThatDiffer({fields: [name], before, after}) {
  const old = before?.[name] ?? [];
  const now = after?.[name] ?? [];
  const length = Math.min(old.length, now.length);
  let start = 0;
  while (start < length && text(old[start]) === text(now[start])) start++;
  let end = 0;
  while (end < length - start && text(old.at(-1 - end)) === text(now.at(-1 - end))) end++;
  const [from, to] = [old, now].map((items) => items.slice(start, items.length - end));
  const none = html`<span class="unset">no entry</span>`;
  return [from.length ? shown(from, to) : none, to.length ? shown(to, from) : none];
}
