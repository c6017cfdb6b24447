// The history of a node: what each commit changed in its fields.
import {html, nothing} from './lit/lit-html.js';
import {get, ifFound} from './api.js';
import {toJson} from './json.js';
import * as places from './places.js';
import {commitLink, differing, text} from './values.js';

/** @typedef {[name: string, from: unknown, to: unknown]} Difference */

const STATES = 1000;

/** Greatest number of changes in the summary of a commit. */
const SUMMARY = 3;

/**
 * States of nodes at commits, which never change.
 * @type {Map<string, Promise<Values | null>>}
 */
const states = new Map();

/**
 * Returns the fields of a node at a commit, or null if it does not exist there.
 * @param {string} path
 * @param {string} commit
 */
export function stateAt(path, commit) {
  const key = `${commit}${path}`;
  let reading = states.get(key);
  if (!reading) {
    if (states.size > STATES) states.clear();
    reading = ifFound(get('/v1/tree', {path, at: commit}));
    reading.catch(() => states.delete(key));
    states.set(key, reading);
  }
  return reading;
}

/**
 * Returns the state of a node at a commit that belongs to each of those given, or null where there is none.
 * @param {string} path
 * @param {Commit[]} commits
 * @param {(commit: Commit) => string} which
 */
export async function statesOf(path, commits, which) {
  const read = await Promise.all(commits.map((commit) => (which(commit) ? stateAt(path, which(commit)) : null)));
  return new Map(commits.map((commit, i) => [commit.id, read[i]]));
}

/**
 * Returns what differs between two messages, as names with the values before and after; those in maps one by one.
 * @param {Values} before
 * @param {Values} after
 * @returns {Difference[]}
 */
function differences(before, after, prefix = '') {
  /** @param {unknown} value */
  const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);
  return differing(before, after).flatMap((name) => {
    const [from, to] = [before[name], after[name]];
    return isObject(from ?? to) && isObject(to ?? from)
      ? differences(from ?? {}, to ?? {}, `${prefix}${name}.`)
      : [[prefix + name, from, to]];
  });
}

/** @param {Difference} difference */
function step([name, from, to]) {
  /** @param {unknown} value */
  const side = (value) => (value === undefined ? 'unset' : (text(from) !== text(to) && text(value)) || toJson(value));
  return html`${name} <del>${side(from)}</del> → <ins>${side(to)}</ins>`;
}

/**
 * Shows the first changes of a commit, each with the place that it changed. Descendants of added or removed nodes are left out.
 * @param {Change[]} changes
 */
export function summary(changes) {
  const whole = changes.filter(({kind}) => kind === 'ADD' || kind === 'REMOVE').map(({path}) => `${path}/`);
  const tops = changes.filter(({path}) => !whole.some((above) => path.startsWith(above)));
  /** @param {Change} change */
  const line = ({path, kind, before, after}) => {
    const [first, ...more] = kind === 'UPDATE' ? differences(before ?? {}, after ?? {}) : [];
    const what = kind === 'ADD' ? 'added' : kind === 'REMOVE' ? 'removed' : first ? step(first) : 'changed';
    return html`<li>
      <a href=${places.href(path)}><bdi>${path === '/' ? 'tree' : path}</bdi></a>
      ${what}${more.length ? ` and ${more.length} more` : nothing}
    </li>`;
  };
  return changes.length
    ? html`<ul class="steps">
        ${tops.slice(0, SUMMARY).map(line)}${tops.length > SUMMARY ? html`<li>…</li>` : nothing}
      </ul>`
    : nothing;
}

/**
 * Shows the commits of a node with the values that they changed.
 * @param {string} path
 * @param {Log} log
 * @param {Map<string, Values | null>} before
 * @param {Map<string, Values | null>} after
 */
export function steps(path, log, before, after) {
  /** @param {Commit} commit */
  const entry = (commit) => {
    const [old, now] = [before.get(commit.id), after.get(commit.id)];
    const changed = old && now ? differences(old, now) : [];
    return html`<li>
      ${commitLink(commit)}
      <a class="then" href=${places.href(path, commit.id)} aria-label="State at ${commit.id.slice(0, 12)}"
        >View this state</a
      >
      ${
        changed.length
          ? html`<ul class="steps">
              ${changed.map((one) => html`<li>${step(one)}</li>`)}
            </ul>`
          : nothing
      }
    </li>`;
  };
  return html`<div class="panel">
      <ol class="log">
        ${log.commits.map(entry)}
      </ol>
      ${log.commits.length ? nothing : html`<p class="empty">No commit has changed this.</p>`}
    </div>
    ${log.next ? html`<p class="pager"><a href=${places.link('/log', {path})}>The whole history</a></p>` : nothing}`;
}
