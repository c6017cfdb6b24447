// The newest commits of a node. Those of an heir include the commits that changed its inherited values.
import {html, nothing} from '../lit/lit-html.js';
import {asProblem, get} from '../client/api.js';
import * as places from '../client/places.js';
import {commitLink} from '../widgets/values.js';
import {pairsOf, steps} from '../changes/steps.js';
import {landingMark} from '../workflows/byline.js';

/**
 * @typedef {object} NodeHistory
 * @property {Commit[]} commits newest first
 * @property {Awaited<ReturnType<typeof pairsOf>>} pairs the node before and after each commit
 * @property {Set<string>} inherited the commits that changed only inherited values
 * @property {boolean} hasMore whether there may be older commits
 * @property {string} effective the parameter for the link to the whole history
 */

/**
 * Adds the inherited changes to the log of a node's own values. A user who may not read the layers keeps that log.
 * @param {Seen} seen
 * @param {Log<Commit & Partial<Changes>>} own
 * @param {number} limit the greatest number of commits
 * @param {import('../client/inheritance.js').Inheritance} inheritance
 * @returns {Promise<NodeHistory>}
 */
export async function historyOf({place, at, head}, own, limit, {refusal}) {
  // The search ends with the oldest own commit: older ones would not fit, or precede the node.
  const query = {path: place.path, at: at || head, since: own.commits.at(-1)?.time, limit, changes: 1};
  /** @type {typeof own | null} */
  const all =
    place.heir && !place.list && !refusal
      ? await get('/v1/log', {...query, effective: 'true'}).catch((caught) => {
          if (asProblem(caught).status === 403) return null;
          throw caught;
        })
      : null;
  const byId = new Map([...own.commits, ...(all?.commits ?? [])].map((commit) => [commit.id, commit]));
  const commits = [...byId.values()].sort((a, b) => b.sequence - a.sequence).slice(0, limit);
  return {
    commits,
    pairs: await pairsOf(place, commits),
    inherited: new Set(commits.map(({id}) => id).filter((id) => !own.commits.some((commit) => commit.id === id))),
    hasMore: !!(own.next || all?.next) || byId.size > limit,
    effective: all ? 'true' : '',
  };
}

/**
 * Shows the commits of a node with the values that they changed.
 * @param {string} path
 * @param {NodeHistory} history
 */
export function historyPanel(path, {commits, pairs, inherited, hasMore, effective}) {
  /** @param {Commit} commit */
  const entry = (commit) =>
    html`<li>
      ${commitLink(commit)}
      <span class="do"
        >${inherited.has(commit.id) ? html`<span class="note">inherited</span>` : nothing} ${landingMark(commit)}
        <a class="then" href=${places.href(path, commit.id)} aria-label="View this state: ${places.revision(commit.id)}"
          >View this state</a
        >
      </span>
      ${steps(pairs.get(commit.id))}
    </li>`;
  return html`<div class="panel">
      <ol class="log">
        ${commits.map(entry)}
      </ol>
      ${commits.length ? nothing : html`<p class="empty">No commit has changed this.</p>`}
    </div>
    ${hasMore ? html`<p class="pager"><a href=${places.link('/log', {path, effective})}>The whole history</a></p>` : nothing}`;
}
