// The overview: the verdict, the fleet, the work that waits beside it, and the failures with their causes.
import {html, nothing} from '../lit/lit-html.js';
import {number, some, withoutColours} from '../data/texts.js';
import {asProblem} from '../client/api.js';
import * as places from '../client/places.js';
import {element, problemLine, refocus} from '../widgets/dom.js';
import {alarms, isUnknown, stoppages, total} from '../workflows/alarms.js';
import {deadlineList, deadlineNews} from '../workflows/deadlines.js';
import {remediesLink} from '../workflows/halts.js';
import {refreshing} from '../workflows/proposals.js';
import {drawAll, hasTargets, ownReconcilers, poll, showStatus, status} from '../workflows/status.js';
import {failures, lastHour, readIncidents} from './incidents.js';
import {fleetPicture} from './picture.js';
import {openRollouts, readWaiting, waitingProposals} from './waiting.js';

/** @param {Caller} caller */
export const treeName = (caller) => caller.tree ?? location.host;

/** @param {Page} page */
const hasPicture = (page) => ownReconcilers(page.branch).some((one) => hasTargets(one) || page.caller.reads_all);

/**
 * Returns whether a reconciler of the page's branch concerns the user.
 * @param {Page} page
 */
export async function hasFleet(page) {
  if (!status.isRead) await poll();
  return ownReconcilers(page.branch).length > 0;
}

/**
 * Returns the class and the words of the verdict.
 * @param {Page} page
 */
function verdict(page) {
  const found = alarms();
  const {waiting, isRead} = deadlineNews();
  if (page.isOffline || isUnknown()) return ['unsure', 'Status unknown: the server cannot be read'];
  if (found.length) return ['alarm', sentence(found.slice(0, 3).join(' · ')) + (found.length > 3 ? ' · …' : '')];
  if (!isRead || !status.isRead) return ['', 'Reading the status …'];
  if (waiting) return ['unsure', `${some(waiting, 'commit')} will be rolled back unless confirmed`];
  if (total('absent')) return ['unsure', `${some(total('absent'), 'target')} absent`];
  if (!page.caller.reads_all) return ['', 'No alarm in your part'];
  return total('due') ? ['', `No alarm; ${some(total('due'), 'target')} still to be applied`] : ['calm', 'No alarm'];
}

/**
 * Returns a text with a capital letter at its beginning. The name of a reconciler keeps its spelling.
 * @param {string} text
 */
const sentence = (text) =>
  status.reconcilers.some(({name}) => text.startsWith(`${name} `))
    ? `Reconciler ${text}`
    : text.charAt(0).toUpperCase() + text.slice(1);

/** @param {Page} page */
function applied(page) {
  if (!ownReconcilers().length) return page.caller.reads_all ? 'No reconciler is known.' : nothing;
  const age = page.isOffline || isUnknown() ? ' at the last answer' : '';
  // A device counts once for each of its reconcilers here, and once in the picture.
  const {length} = status.reconcilers.filter(hasTargets);
  return total('targets')
    ? `${number(total('applied'))} of ${some(total('targets'), 'target')} applied${age}${length > 1 ? `, summed over ${length} reconcilers` : ''}.`
    : nothing;
}

/**
 * Tells why a reconciler holds changes back.
 * @param {Reconciler} reconciler
 */
const stoppageLines = (reconciler) =>
  stoppages(reconciler).map(
    ({why, isExplained}) =>
      html`<p class="stoppage">
        <a href=${places.link('/reconcilers', {name: reconciler.name})}>${reconciler.name}</a>:
        <bdi>${withoutColours(why).replace(/\.$/, '')}</bdi>. ${isExplained ? remediesLink(reconciler.name) : nothing}
      </p>`,
  );

/**
 * Tells of the devices that cannot be reached. The square of one that has had its last change is green all the same.
 * @param {Reconciler} reconciler
 */
const absenceLine = ({name, absent}) =>
  absent
    ? html`<p class="absence">
        <a href=${places.link('/reconcilers', {name})}>${name}</a>: ${some(absent, 'target')} cannot be reached.
      </p>`
    : nothing;

/**
 * Goes to the failures, which a large fleet pushes out of view.
 * @param {Event} event
 */
function showFailures(event) {
  event.preventDefault();
  element('.failure')?.scrollIntoView();
  refocus(element('.failure a'));
}

/** @param {Page} page */
function headline(page) {
  const [style, words] = verdict(page);
  return html`<div class="headline ${style}">
    <h1 tabindex="-1" aria-live="polite">${words}</h1>
    <p>
      <b><bdi>${treeName(page.caller)}</bdi></b
      >: ${applied(page)} ${page.caller.reads_all ? nothing : 'You see only your part.'}
      ${incidents.answer?.failures.length ? html`<a href="#failures" @click=${showFailures}>See the causes</a>` : nothing}
    </p>
    ${ownReconcilers().map((one) => [stoppageLines(one), absenceLine(one)])}
  </div>`;
}

/**
 * The incidents that are drawn, or why there are none. They stay while an update of the view reads the next ones.
 * @type {{answer?: Overview, problem?: string}}
 */
let incidents = {};

/** @param {boolean} isFresh */
async function updateIncidents(isFresh) {
  incidents = await readIncidents(isFresh).then(
    (answer) => ({answer}),
    (caught) => ({problem: `The failures and the last hour cannot be read: ${asProblem(caught).message}`}),
  );
  drawAll();
}

/** @type {ViewLoader} */
export async function overviewView(page, url, isUpdate) {
  const [proposals] = await Promise.all([readWaiting(), poll()]);
  const isPictured = hasPicture(page);
  const picture = isPictured ? await fleetPicture(page, url) : nothing;
  if (!isUpdate) incidents = {};
  const read = async () => {
    await updateIncidents(false);
    return [await readWaiting(), hasPicture(page)];
  };
  return {
    title: 'Overview',
    hasBanners: true,
    async start(left) {
      await updateIncidents(!isUpdate);
      refreshing(page, read, [proposals, isPictured])?.(left);
    },
    content: html`<div class="overview">
      ${showStatus(() => headline(page))}
      <div class="halves">
        <div>
          ${picture}
          ${showStatus(() => (incidents.answer ? failures(page, incidents.answer.failures) : problemLine(incidents.problem)))}
          <section class="last-hour">
            ${showStatus(() => (incidents.answer ? lastHour(page, incidents.answer.last_hour) : nothing))}
          </section>
        </div>
        <div class="beside">
          ${waitingProposals(proposals)} ${showStatus(() => openRollouts(page))}
          <section>
            <h2>Unconfirmed commits and rollbacks</h2>
            ${deadlineList}
          </section>
        </div>
      </div>
    </div>`,
  };
}
