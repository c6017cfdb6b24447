// The overview for whoever is on call: the verdict, the failures with their causes, and all that waits or has just changed.
import {html, nothing} from '../lit/lit-html.js';
import {number, some, withoutColours} from '../data/texts.js';
import {get} from '../client/api.js';
import * as places from '../client/places.js';
import {schemaChanges} from '../changes/changes.js';
import {counts, groupCards} from '../changes/groups.js';
import {alarms, isUnknown, stoppages, total} from './alarms.js';
import {deadlineList, deadlineNews} from './deadlines.js';
import {possibleLandings, readLandings} from './byline.js';
import {failureCard} from './failure-groups.js';
import {remediesLink} from './halts.js';
import {openProposals, proposalRow, refreshing} from './proposals.js';
import {poll, showStatus, status} from './status.js';

const PROPOSALS_MAX = 5;

/** @param {Caller} caller */
export const treeName = (caller) => caller.tree ?? location.host;

/**
 * Returns the class and the words of the verdict.
 * @param {Page} page
 */
function verdict({caller, isOffline}) {
  const found = alarms();
  const {waiting, isRead} = deadlineNews();
  if (isOffline || isUnknown()) return ['unsure', 'Status unknown: the server cannot be read'];
  if (found.length) return ['alarm', found.slice(0, 3).join(' · ') + (found.length > 3 ? ' · …' : '')];
  if (!isRead || !status.isRead) return ['', 'Reading the status …'];
  if (waiting) return ['unsure', `${some(waiting, 'commit')} will be rolled back unless confirmed`];
  if (!caller.reads_all) return ['', 'No alarm in the part that you may read'];
  return total('due') ? ['', `No alarm; ${some(total('due'), 'target')} still to be applied`] : ['calm', 'No alarm'];
}

/** @param {Page} page */
function headline(page) {
  const [style, words] = verdict(page);
  return html`<div class="headline ${style}">
    <h1 tabindex="-1" aria-live="polite">${words}</h1>
    <p>
      <b><bdi>${treeName(page.caller)}</bdi></b
      >:
      ${status.reconcilers.length ? `${number(total('applied'))} of ${some(total('targets'), 'target')} applied${page.isOffline || isUnknown() ? ' at the last answer' : ''}.` : 'no reconciler is known.'}
      ${page.caller.reads_all ? nothing : 'You may read only a part of this tree; the rest may be failing.'}
    </p>
    ${status.reconcilers.flatMap((one) =>
      stoppages(one).map(
        ({why, isExplained}) =>
          html`<p class="stoppage">
            <a href=${places.link('/reconcilers', {name: one.name})}>${one.name}</a>:
            <bdi>${withoutColours(why)}</bdi>${isExplained ? html`. ${remediesLink(one.name)}` : nothing}
          </p>`,
      ),
    )}
  </div>`;
}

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
function lastHour(page, {from, to, pruned, change_count, truncated, schema_changes, summary}) {
  const more = summary ? summary.group_count - summary.groups.length : 0;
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
    ${summary?.group_count ? html`${summary.updated < change_count ? counts(summary) : nothing}${groupCards(summary.groups)}` : nothing}
    ${more ? html`<p class="note">… and ${some(more, 'further edit')}.</p>` : nothing}`;
}

/** @type {ViewLoader} */
export async function overviewView(page) {
  /** @type {() => Promise<[Overview, Proposal[]]>} */
  const read = () => Promise.all([get('/v1/overview'), openProposals()]);
  const [answer] = await Promise.all([read(), poll()]);
  const [{failures, last_hour}, proposals] = answer;
  await readLandings(possibleLandings(failures.flatMap(({suspects}) => suspects.map(({commit}) => commit))));
  return {
    title: 'Overview',
    hasBanners: true,
    start: refreshing(page, read, answer),
    content: html`<div class="overview">
      ${showStatus(() => html`${headline(page)}${failures.map((group) => failureCard(page, group))}${unlisted(failures)}`)}
      <div class="beside">
        <section>
          <h2>Unconfirmed commits and recent rollbacks</h2>
          ${deadlineList}
        </section>
        <section>
          <h2>Open proposals</h2>
          ${
            proposals.length
              ? html`<ol class="panel bare">
                  ${proposals.slice(0, PROPOSALS_MAX).map(proposalRow)}
                </ol>`
              : html`<p class="note">None.</p>`
          }
          ${proposals.length > PROPOSALS_MAX ? html`<a href=${places.link('/proposals', {branch: ''})}>Show all ${number(proposals.length)}</a>` : nothing}
        </section>
      </div>
      <section class="last-hour">${lastHour(page, last_hour)}</section>
    </div>`,
  };
}
