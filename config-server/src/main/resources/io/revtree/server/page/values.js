// How values, times and changes are shown.
import {html, nothing} from './lit/lit-html.js';
import * as places from './places.js';

/** @type {[number, Intl.RelativeTimeFormatUnit][]} */
const STEPS = [[60, 'second'], [60, 'minute'], [24, 'hour'], [30.4, 'day'], [12, 'month'], [Infinity, 'year']];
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

/**
 * Shows the value of a field.
 * @param {unknown} value
 * @returns {unknown}
 */
export function shown(value) {
  if (value === undefined || value === null || value === '') return html`<span class="unset">not set</span>`;
  if (typeof value !== 'object') return html`<span class="value">${String(value)}</span>`;
  if (Array.isArray(value)) return html`<ul class="list">${value.map((item) => html`<li>${shown(item)}</li>`)}</ul>`;
  return html`<dl class="entries">${Object.entries(value).map(([key, inner]) => html`<div><dt>${key || places.EMPTY_KEY}</dt><dd>${shown(inner)}</dd></div>`)}</dl>`;
}

/** @param {Commit} commit */
export const firstLine = (commit) => commit.message.split('\n')[0];

/**
 * Shows a commit's author, time and first line, as a link to it.
 * @param {Commit} commit
 */
export const commitLink = (commit) =>
  html`<a class="commit" href=${places.link(`/commit/${commit.id}`)} title=${commit.message || nothing}><b>${commit.author}</b> ${time(commit.time)} <span>${firstLine(commit)}</span></a>`;

/**
 * Returns the names of the fields that differ between two states of a node, either of which can be null.
 * @param {Values | null} before
 * @param {Values | null} after
 */
export const differing = (before, after) =>
  [...new Set([...Object.keys(before ?? {}), ...Object.keys(after ?? {})])].filter((name) => text(before?.[name]) !== text(after?.[name]));

const KINDS = {ADD: 'added', REMOVE: 'removed', UPDATE: 'changed', LIST: 'changed'};

/**
 * Shows changes, each with the values before and after. A link to its place would leave what the user is doing.
 * @param {Change[]} list
 */
export function changes(list, count = list.length, isLinked = true) {
  if (!list.length) return html`<p class="empty panel">There is no difference.</p>`;
  return html`<ol class="changes">${list.map(
    (change) => html`<li class=${KINDS[change.kind]}>
      <div class="place"><span class="kind">${KINDS[change.kind]}</span> ${isLinked
        ? html`<a href=${places.href(change.path)}>${change.path}</a>`
        : html`<bdi>${change.path}</bdi>`}</div>
      ${fields(change)}
    </li>`)}</ol>
    ${count > list.length ? html`<p class="note">… and ${(count - list.length).toLocaleString('en')} more changes.</p>` : nothing}`;
}

/** @param {Change} change */
function fields(change) {
  const {kind, before, after} = change.kind === 'LIST' ? {...change, ...itemsThatDiffer(change)} : change;
  const names = kind === 'UPDATE'
    ? [...new Set(change.fields.map((field) => field.split('.')[0]))]
    : Object.keys(after ?? before ?? {});
  return html`<table><tbody>${names.map(
    (field) => html`<tr><th scope="row">${field}</th>
      ${kind === 'ADD' ? nothing : html`<td class="before">${shown(before?.[field])}</td>`}
      ${kind === 'REMOVE' ? nothing : html`<td class="after">${shown(after?.[field])}</td>`}</tr>`)}</tbody></table>`;
}

/**
 * Returns the states of a container without keys, without the children at its beginning and end that are equal in both.
 * @param {Change} change
 */
function itemsThatDiffer({fields: [name], before, after}) {
  const old = before?.[name] ?? [];
  const now = after?.[name] ?? [];
  const length = Math.min(old.length, now.length);
  let start = 0;
  while (start < length && text(old[start]) === text(now[start])) start++;
  let end = 0;
  while (end < length - start && text(old.at(-1 - end)) === text(now.at(-1 - end))) end++;
  return {before: {[name]: old.slice(start, old.length - end)}, after: {[name]: now.slice(start, now.length - end)}};
}
