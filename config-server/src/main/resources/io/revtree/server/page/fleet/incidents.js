// The failures with their causes, and the net change of the last hour. Both can take long in a large tree, so the fleet does not wait for them.
import {html, nothing} from '../lit/lit-html.js';
import {some} from '../data/texts.js';
import {get, ifFound, newest} from '../client/api.js';
import * as places from '../client/places.js';
import {schemaChanges} from '../changes/changes.js';
import {counts, groupCards} from '../changes/groups.js';
import {total} from '../workflows/alarms.js';
import {possibleLandings, readLandings} from '../workflows/byline.js';
import {failureCard} from '../workflows/failure-groups.js';
import {status} from '../workflows/status.js';

/** The time after which the answer is read again although nothing seems to have changed. An error's text can, and the hour moves on. */
const STALE_MILLIS = 60_000;

const UNFOLDED_MAX = 5;

/** @type {{stamp: string, readAt: number, answer: Promise<Overview>} | null} */
let known = null;

async function read() {
  /** @type {Overview} */
  const answer = await get('/v1/overview');
  await readLandings(possibleLandings(answer.failures.flatMap(({suspects}) => suspects.map(({commit}) => commit))));
  return answer;
}

/**
 * Returns the failures and the last hour. It asks the server again only after a commit, or when the status tells of other failures.
 * @param {boolean} isFresh whether to ask in any case
 */
export async function readIncidents(isFresh) {
  const stamp = JSON.stringify([
    await ifFound(newest()),
    status.reconcilers.map((one) => [one.commit, one.failing, one.drifted, one.paused, one.rollouts?.halted]),
  ]);
  if (isFresh || known?.stamp !== stamp || performance.now() > known.readAt + STALE_MILLIS) {
    known = {stamp, readAt: performance.now(), answer: read()};
    known.answer.catch(() => {
      known = null;
    });
  }
  return known.answer;
}

/**
 * @param {Page} page
 * @param {FailureGroup[]} groups
 */
export const failures = (page, groups) => html`${groups.map((group) => failureCard(page, group))}${unlisted(groups)}`;

/** @param {FailureGroup[]} groups */
function unlisted(groups) {
  const listed = groups
    .filter(({kind}) => kind === 'CALL' || kind === 'DRIFT')
    .reduce((sum, one) => sum + one.targets, 0);
  const count = total('failing') + total('drifted') - listed;
  return count > 0
    ? html`<p class="note">
        <a href=${places.link('/reconcilers')}>Reconcilers</a> lists the errors of ${some(count, 'further target')}.
      </p>`
    : nothing;
}

/**
 * @param {Page} page
 * @param {Overview['last_hour']} change
 */
export function lastHour(page, {from, to, pruned, change_count, truncated, schema_changes, summary}) {
  return html`<h2>Net change of the last hour on <bdi>${page.branch}</bdi></h2>
    <p class="summary">
      <span
        >${truncated ? 'More than ' : nothing}${some(change_count, 'node')}
        ${page.caller.reads_all ? `changed by ${some(to.sequence - from.sequence, 'commit')}` : 'that you may read changed'}${from.sequence ? '' : ' since the tree was created'}.</span
      >
      <a href=${places.link('/compare', {from: from.id, to: to.id})}>Compare</a>
      <a href=${places.link('/log', {since: '1h'})}>List the commits</a>
    </p>
    ${pruned ? html`<p class="note">The state of an hour ago was pruned, so the comparison starts at <a href=${places.link(`/commit/${from.id}`)}>a remaining commit</a>.</p>` : nothing}
    ${schemaChanges(schema_changes)}
    ${summary?.group_count ? html`${summary.updated < change_count ? counts(summary) : nothing}${edits(summary)}` : nothing}`;
}

/**
 * Shows the groups of a change. Many are folded, since an import would fill the page with whole nodes.
 * @param {ChangeSummary} summary
 */
function edits({groups, group_count}) {
  const more = group_count - groups.length;
  const cards = html`${groupCards(groups)}${more ? html`<p class="note">… and ${some(more, 'further edit')}.</p>` : nothing}`;
  return groups.length > UNFOLDED_MAX
    ? html`<details>
        <summary>Show the edits</summary>
        ${cards}
      </details>`
    : cards;
}
