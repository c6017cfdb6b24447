// The top of a place: where it is in the tree, and whether an earlier state is shown.
import {html, nothing} from '../lit/lit-html.js';
import {get, ifFound} from '../client/api.js';
import * as places from '../client/places.js';
import {covers} from '../client/rights.js';
import {commitLink} from '../widgets/values.js';
import * as edits from '../editing/edits.js';

/**
 * @param {string} path
 * @param {string} at
 */
export const crumbs = (path, at) => {
  const parts = places.segments(path);
  return html`<nav class="crumbs" aria-label="Place">
    <a href=${places.href('/', at)}>tree</a>${parts.map((part, i) => {
      const here = `/${parts.slice(0, i + 1).join('/')}`;
      const name = html`<bdi>${part || places.EMPTY_KEY}</bdi>`;
      return html` <span>/</span>
        ${
          i === parts.length - 1
            ? html`<b aria-current="page">${name}</b>`
            : html`<a href=${places.href(here, at)}>${name}</a>`
        }`;
    })}
  </nav>`;
};

/**
 * Returns the commit at a branch, a tag or an id; null if there is none.
 * @param {string} at
 * @returns {Promise<Commit | null>}
 */
export const commitAt = async (at) => (at && (await ifFound(get('/v1/log', {at, limit: 1})))?.commits[0]) || null;

/**
 * Names the state at a branch, a tag or an id by the commit that made it.
 * @param {string} before
 * @param {string} at
 * @param {Commit | null} commit
 */
export const state = (before, at, commit) =>
  html`<span class="state"
    ><span
      >${before}${
        at.length === 64 && commit ? ' after' : html` at <b>${places.revision(at)}</b>${commit ? ', after' : ''}`
      }</span
    >${commit ? commitLink(commit) : nothing}</span
  >`;

/**
 * Says that an earlier state is shown, and offers to bring it back.
 * @param {Page} page
 * @param {Seen} seen
 */
export function past(page, seen, isGone = false) {
  const {
    place: {path},
    at,
    commit,
  } = seen;
  const restore = () =>
    edits.restore(page, seen, commit?.id ?? at, `Make ${places.title(path)} like ${places.revision(at)}`);
  return at
    ? html`<div class="past" role="status">
        ${state(`${isGone ? 'This was removed later. ' : ''}This is the state`, at, commit)}
        ${covers(seen.rights.propose) ? html`<button @click=${page.action(restore)}>Restore this state</button>` : nothing}
        <a class="button" href=${places.href(path)}>Show the newest</a>
      </div>`
    : nothing;
}
