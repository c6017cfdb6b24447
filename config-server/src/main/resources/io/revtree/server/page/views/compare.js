// Two states of a place, or two nodes, side by side.
import {html, nothing} from '../lit/lit-html.js';
import {differing} from '../data/json.js';
import {hasLines} from '../data/outline.js';
import {Pair} from '../data/pairs.js';
import {asProblem, get, ifFound} from '../client/api.js';
import * as places from '../client/places.js';
import {problemLine, submitted} from '../widgets/dom.js';
import {commitLink, shown} from '../widgets/values.js';
import {changes} from '../changes/changes.js';
import {difference} from '../changes/difference.js';
import {proposeButton} from '../workflows/proposals.js';
import {commitAt} from './heading.js';

const SHOWN = 500;
const COUNTED = 5000;
const SUGGESTED = 100;

/**
 * Returns the first names of branches and of tags that begin with a text.
 * @param {string} begins
 */
async function refNames(begins) {
  const kinds = await Promise.all(['/v1/branches', '/v1/tags'].map((url) => get(url, {begins, limit: SUGGESTED})));
  return kinds.flatMap((commits) => Object.keys(commits));
}

/** @type {ViewLoader} */
export async function compareView(page, url) {
  /** @type {(name: string, otherwise: string) => string} */
  const value = (name, otherwise) => url.searchParams.get(name) || otherwise;
  /** @type {[Commit, string[]]} */
  const [head, names] = await Promise.all([get('/v1/branches', {name: page.branch}), refNames('')]);
  const a = value('a', '/');
  const b = value('b', a);
  const to = value('to', page.branch);
  const from = value('from', head.parents[0] ?? page.branch);
  const isFromMergeBase = url.searchParams.has('merge_base');
  const [left, right, result, proposing] = await Promise.all([
    ifFound(commitAt(from)),
    ifFound(commitAt(to)),
    (a === b ? states(a, from, to, isFromMergeBase) : nodes(a, b, from, to)).catch(refusal),
    isFromMergeBase && a === b ? proposeButton(page, to, from) : nothing,
  ]);
  /** @param {Event} event */
  const ask = (event) =>
    page.go(places.link('/compare', /** @type {Query} */ (Object.fromEntries(new FormData(submitted(event))))));
  /** @param {Event} event */
  const suggest = async (event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    const typed = input.value;
    const found = await refNames(typed).catch(() => []);
    if (input.value !== typed) return;
    input.list?.replaceChildren(...[...new Set([...found, ...names])].map((name) => new Option('', name)));
  };
  /** @type {(title: string, place: string, path: string, state: string, revision: string, commit: Commit | null) => unknown} */
  const side = (title, place, path, state, revision, commit) =>
    html`<fieldset>
      <legend>${title}</legend>
      <label>Path <input name=${place} .value=${path} dir="auto" spellcheck="false" /></label>
      <label
        >State
        <input
          name=${state}
          .value=${places.revision(revision)}
          list="revisions"
          aria-invalid=${commit ? nothing : 'true'}
          spellcheck="false"
          @focus=${suggest}
          @input=${suggest} /></label
      >${commit ? commitLink(commit) : nothing}
    </fieldset>`;
  return {
    title: 'Compare',
    content: html`<div class="head">
        <h1 tabindex="-1">Compare</h1>
        ${proposing}
      </div>
      <form class="sides" @submit=${ask}>
        ${side('Left', 'a', a, 'from', from, left)} ${side('Right', 'b', b, 'to', to, right)}
        <button class=${proposing === nothing ? 'main' : nothing}>Compare</button>
        ${
          a === b
            ? html`<label class="since"
                ><input type="checkbox" name="merge_base" value="1" ?checked=${isFromMergeBase} /> Only the changes of
                the right side, from the merge base</label
              >`
            : nothing
        }
        <datalist id="revisions"></datalist>
      </form>
      ${result}`,
  };
}

/**
 * Shows why the input cannot be compared. The form stays, so that the user can correct it.
 * @param {unknown} caught
 */
function refusal(caught) {
  const {status, message} = asProblem(caught);
  if (![400, 403, 404, 410].includes(status)) throw caught;
  return problemLine(message);
}

/**
 * @param {string} path
 * @param {string} from
 * @param {string} to
 * @param {boolean} isFromMergeBase
 */
async function states(path, from, to, isFromMergeBase) {
  /** @type {Changes & {merge_base?: Commit}} */
  const diff = await get('/v1/diff', {
    from,
    to,
    path: path === '/' ? '' : path,
    merge_base: String(isFromMergeBase),
    limit: COUNTED + 1,
  });
  return html`${
    diff.merge_base
      ? html`<p class="note state">
          <span>The changes of <b>${places.revision(to)}</b> after</span>${commitLink(diff.merge_base)}
        </p>`
      : nothing
  }
  ${changes(diff.changes.slice(0, SHOWN), diff.change_count > COUNTED ? SHOWN : diff.change_count, {schema: diff.schema_changes})}
  ${diff.change_count > COUNTED ? html`<p class="note">… and thousands more changes. Enter a path to compare only a part.</p>` : nothing}`;
}

/**
 * @param {string} a
 * @param {string} b
 * @param {string} from
 * @param {string} to
 */
async function nodes(a, b, from, to) {
  const [left, right] = await Promise.all([get('/v1/tree', {path: a, at: from}), get('/v1/tree', {path: b, at: to})]);
  const different = differing(left, right);
  const equal = Object.keys(left).filter((name) => !different.includes(name));
  /** @param {string} name */
  const row = (name) =>
    hasLines(left[name]) || hasLines(right[name])
      ? html`<tr>
          <td class="nested" colspan="3">${difference(Pair.of(left, right).at(name))}</td>
        </tr>`
      : html`<tr>
          <th scope="row">${name}</th>
          <td>${shown(left[name], right[name])}</td>
          <td>${shown(right[name], left[name])}</td>
        </tr>`;
  /** @param {string[]} names */
  const table = (names) =>
    html`<table class="pairs">
      <thead>
        <tr>
          <th>Field</th>
          <th><bdi>− ${a}</bdi></th>
          <th><bdi>+ ${b}</bdi></th>
        </tr>
      </thead>
      <tbody>
        ${names.map(row)}
      </tbody>
    </table>`;
  return html`<div class="panel">
    ${different.length ? table(different) : html`<p class="empty">All fields are equal.</p>`}
    ${
      equal.length
        ? html`<details>
            <summary>${equal.length === 1 ? 'One field is' : `${equal.length} fields are`} equal</summary>
            ${table(equal)}
          </details>`
        : nothing
    }
  </div>`;
}
