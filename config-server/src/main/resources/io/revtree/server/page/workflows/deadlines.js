// The banner of the commits that wait for a confirmation, on all branches. It is polled, and drawn apart from the view. The time
// is counted by the browser's monotonic clock, so it runs on while the server cannot be reached.
import {html, nothing, render} from '../lit/lit-html.js';
import {rollbackReason, withShortIds} from '../data/messages.js';
import {some, withoutColours} from '../data/texts.js';
import {asProblem, ifFound, send, withQuery} from '../client/api.js';
import * as places from '../client/places.js';
import {element, refocus} from '../widgets/dom.js';
import '../widgets/keyed-list.js';
import {readable} from '../widgets/sentences.js';
import {byline, readLandings} from './byline.js';
import {dismiss, isDismissed} from './dismissed.js';
import {drawAll} from './status.js';

/** The pause between polls: after the view has changed, while commits wait, and while none does. */
const SOON_MILLIS = 1000;
const WAITING_MILLIS = 2000;
const RESTING_MILLIS = 15_000;

/** The time after which a request counts as unanswered. */
const PATIENCE_MILLIS = 10_000;

/** The time for which a confirmation is shown, once no commit waits. A rollback is shown until it is dismissed. */
const CONFIRMED_MILLIS = 8000;

/** The number of confirmed commits that are shown, and of rollbacks. */
const ENDED_MAX = 5;

const TICK_MILLIS = 250;

/**
 * A commit in the banner.
 * @typedef {object} Row
 * @property {Deadline} status
 * @property {number} since the monotonic time from which the status counts
 * @property {string} [fault] why the user's last decision failed
 * @property {string} [watchedAt] the view in which the user saw it change
 */

/**
 * The rows by their commits, in the order of their arrival, so that no button moves under the pointer.
 * @type {Map<string, Row>}
 */
const rows = new Map();

/**
 * The server's recent rollbacks, also the dismissed ones; null until it has answered.
 * @type {Deadline[] | null}
 */
let recent = null;

let drawnNews = '';
let isFollowing = false;
let onEnd = () => {};
let isUnreachable = false;
let isPolling = false;
let nextPoll = 0;
let lastPoll = -Infinity;

/** Whether a narrow screen shows each row. */
let isUnfolded = false;

/** The last event, for screen readers. The countdown is not spoken. */
let news = '';

/** The region of the banner. Screen readers announce only changes of one that exists already. */
export const deadlines = document.createElement('div');
deadlines.className = 'deadlines';

/** The same commits for the overview, which has no banner. Dismissed rollbacks stay in it. */
export const deadlineList = document.createElement('div');

/** @param {Deadline} status */
const hasEnded = ({state}) => state === 'CONFIRMED' || state === 'TAKEN_BACK';

const open = () => [...rows.values()].filter(({status}) => !hasEnded(status));

/** Counts the commits that need a person. A rollback counts until it is dismissed. */
export const deadlineNews = () => ({
  waiting: open().length,
  overdue: open().filter((row) => verdict(row)[0] === 'overdue').length,
  takenBack: [...rows.values()].filter(({status}) => status.state === 'TAKEN_BACK').length,
  isRead: !!recent,
  isUnreachable,
});

/** @param {Deadline} status */
const nameOf = ({subject, commit}) => withShortIds(subject) || places.revision(commit);

/** @type {(method: string, route: string, rev?: string) => Promise<any>} */
const ask = (method, route, rev) => send(method, withQuery(route, {rev}), {patienceMillis: PATIENCE_MILLIS});

/**
 * Takes up the state of a commit, unless the banner has a newer one.
 * @param {Deadline} status
 * @param {number} since the time of the request, so that the countdown never promises too much
 */
function learn(status, since) {
  const known = rows.get(status.commit);
  if (known && (hasEnded(known.status) || (known.since > since && !hasEnded(status)))) return;
  rows.set(status.commit, {
    status: {may_decide: known?.status.may_decide, ...status},
    since,
    fault: known?.status.state === status.state ? known.fault : '',
    watchedAt: known && location.pathname,
  });
  if (hasEnded(status)) {
    news = `${nameOf(status)}: ${outcome(status)}`;
    const alike = [...rows.values()].filter((row) => row.status.state === status.state);
    for (const row of alike.sort((a, b) => a.since - b.since).slice(0, -ENDED_MAX)) rows.delete(row.status.commit);
    if (known) onEnd();
  } else if (!known) {
    news = `${nameOf(status)} waits for a confirmation.`;
  }
}

/**
 * Shows a commit that the user has just made.
 * @param {Deadline} status
 */
export function track(status) {
  learn({...status, may_decide: true}, performance.now());
  isUnfolded = true;
  draw();
  const section = element('section', deadlines);
  section?.scrollTo(0, section.scrollHeight); // its row is the last
}

async function poll() {
  const began = performance.now();
  [isPolling, lastPoll] = [true, began];
  try {
    /** @type {{items: Deadline[], taken_back?: Deadline[]}} */
    const {items, taken_back = []} = await ask('GET', '/v1/unconfirmed');
    recent = taken_back;
    for (const status of taken_back.toReversed()) if (!isDismissed(status.commit)) learn(status, began);
    for (const status of items) learn(status, began);
    for (const {status} of open().filter((row) => row.since < began)) {
      const ended = await ifFound(ask('GET', '/v1/deadline', status.commit));
      if (ended) learn(ended, began);
      else rows.delete(status.commit);
    }
    isUnreachable = false;
    readLandings([...taken_back.map(({commit}) => commit), ...rows.keys()]).then(draw); // the countdown does not wait for it
  } catch (problem) {
    asProblem(problem);
    isUnreachable = true;
  } finally {
    isPolling = false;
    // A view that changed meanwhile has asked for an earlier poll.
    const regular =
      performance.now() + ((open().length || isUnreachable) && !document.hidden ? WAITING_MILLIS : RESTING_MILLIS);
    nextPoll = nextPoll > began ? Math.min(nextPoll, regular) : regular;
  }
  draw();
}

function tick() {
  const now = performance.now();
  if (!isPolling && now >= nextPoll) poll();
  if (!rows.size) return;
  if (!open().length) {
    for (const [commit, {status, since}] of rows) {
      if (status.state === 'CONFIRMED' && now - since > CONFIRMED_MILLIS) rows.delete(commit);
    }
  }
  draw();
}

/**
 * Keeps the banner up to date, and polls soon, because the view or the tree has changed.
 * @param {() => void} ended is called when a commit has ended, which can change the view
 */
export function followDeadlines(ended) {
  if (!isFollowing) setInterval(tick, TICK_MILLIS);
  [isFollowing, onEnd] = [true, ended];
  nextPoll = lastPoll + SOON_MILLIS;
  tick();
}

/**
 * @param {string} commit
 * @param {'/v1/confirm' | '/v1/rollback'} route
 */
async function decide(commit, route) {
  let fault = '';
  try {
    learn(await ask('POST', route, commit), performance.now());
  } catch (caught) {
    const problem = asProblem(caught);
    fault = problem.status ? problem.message : 'The server has not answered. Try again.';
    nextPoll = 0;
  }
  const row = rows.get(commit);
  if (row) row.fault = fault;
  draw();
}

/**
 * Returns seconds as a clock shows them: 9:05, or 1:02:03.
 * @param {number} seconds
 */
function clock(seconds) {
  /** @param {number} part */
  const two = (part) => String(part % 60).padStart(2, '0');
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60)];
  return `${hours ? `${hours}:${two(minutes)}` : minutes}:${two(seconds)}`;
}

/** @param {Deadline} status */
const outcome = ({state, reason = ''}) =>
  state === 'CONFIRMED' || reason.startsWith('rolled back by ')
    ? reason.replace(/^./, (first) => first.toUpperCase())
    : `Rolled back: ${rollbackReason(withoutColours(reason))}`;

/** @param {Row} row */
const secondsLeft = ({status, since}) => Math.max(0, Math.ceil(status.left - (performance.now() - since) / 1000));

/**
 * Returns the class of a row, and its first words.
 * @param {Row} row
 * @returns {[string, unknown]}
 */
function verdict(row) {
  const {status} = row;
  const left = secondsLeft(row);
  switch (status.state) {
    case 'CONFIRMED':
      return ['confirmed', outcome(status)];
    case 'TAKEN_BACK':
      return ['rolled-back', outcome(status)];
    case 'CONFIRMING':
      return ['', 'Confirmed; the merge commit is still to be made'];
    case 'TAKING_BACK':
      return ['overdue', `Being rolled back: ${rollbackReason(withoutColours(status.reason ?? ''))}`];
    default:
      return left > 0
        ? ['', html`<span role="timer">${clock(left)}</span> left to confirm`]
        : ['overdue', 'Overdue: the time to confirm is over'];
  }
}

/** @param {string[]} commits */
function dismissAll(commits) {
  for (const commit of commits) {
    dismiss(commit);
    rows.delete(commit);
  }
  draw();
}

/** @param {Deadline} status */
function actions(status) {
  const {commit, state, result} = status;
  /** @type {(text: string, kind: string, run: () => void) => unknown} */
  const button = (text, kind, run) =>
    html`<button class=${kind} aria-label="${text}: ${nameOf(status)}" @click=${run}>${text}</button>`;
  if (hasEnded(status)) {
    return html`${state === 'TAKEN_BACK' && result ? html`<a href=${places.link(`/commit/${result}`)}>See the rollback commit</a>` : nothing}
    ${rows.has(commit) ? button('Dismiss', '', () => dismissAll([commit])) : nothing}`;
  }
  if (!status.may_decide || state === 'CONFIRMING') return nothing;
  return html`${state === 'WAITING' ? button('Confirm', 'main', () => decide(commit, '/v1/confirm')) : nothing}
  ${button('Roll back', 'danger', () => decide(commit, '/v1/rollback'))}`;
}

/**
 * Shows the banner's button that rolls a commit back, for another place. The banner shows the outcome.
 * @param {string} commit
 */
export function rollbackButton(commit) {
  const status = rows.get(commit)?.status;
  return status?.state === 'WAITING' && status.may_decide
    ? html`<button class="main" @click=${() => decide(commit, '/v1/rollback')}>Roll back</button>`
    : nothing;
}

/** @param {Row} row */
function line(row) {
  const {status, fault} = row;
  const [kind, words] = verdict(row);
  const problem = fault || (hasEnded(status) ? '' : status.problem);
  return html`<div class="deadline ${kind}">
    <p>
      <b><bdi>${words}</bdi></b>
      <span class="which">
        <a href=${places.link(`/commit/${status.commit}`)}><bdi>${nameOf(status)}</bdi></a>
        <span>${status.author ? byline(status.author, status.commit) : nothing} on <bdi>${status.branch}</bdi></span>
      </span>
      ${status.reconciler && status.state === 'WAITING' ? html`<span><bdi>${status.reconciler}</bdi> confirms it once it is applied.</span>` : nothing}
    </p>
    <span class="actions">${actions(status)}</span>
    ${problem ? html`<p class="problem" role="alert"><bdi>${readable(problem)}</bdi></p>` : nothing}
  </div>`;
}

/**
 * Shows the line that stands for the rows on a narrow screen. A single row stays in view, unless it is a rollback, whose reason can be long.
 * @param {number} rowCount
 */
function overview(rowCount) {
  const {takenBack, overdue} = deadlineNews();
  if (rowCount < 2 && !takenBack) return nothing;
  const waiting = open();
  /** @type {(state: Deadline['state'], words: string) => string} */
  const ended = (state, words) => {
    const {length} = [...rows.values()].filter(({status}) => status.state === state);
    return length ? `${waiting.length ? length : some(length, 'commit')} ${words}` : '';
  };
  const parts = [
    waiting.length &&
      `${waiting.length} ${waiting.length > 1 ? 'commits have' : 'commit has'} a deadline: ${clock(Math.min(...waiting.map(secondsLeft)))}`,
    ended('TAKEN_BACK', 'rolled back'),
    ended('CONFIRMED', 'confirmed'),
  ];
  const toggle = () => {
    isUnfolded = !isUnfolded;
    draw();
  };
  return html`<p
    class="count ${isUnfolded ? '' : 'folded'} ${rowCount < 2 ? 'single' : ''} ${takenBack || overdue ? 'grave' : ''}"
  >
    ${parts.filter(Boolean).join(' · ')}
    <button class="small" aria-expanded=${isUnfolded} @click=${toggle}>${isUnfolded ? 'Hide' : 'Show'}</button>
  </p>`;
}

/**
 * Returns the lines for the banner, in which one stands for several rollbacks. A commit that ended in this view keeps its line.
 * @param {Map<string, unknown>} lines
 */
function foldRollbacks(lines) {
  const folded = [...rows.values()]
    .filter(({status, watchedAt}) => status.state === 'TAKEN_BACK' && watchedAt !== location.pathname)
    .map(({status}) => status.commit);
  if (folded.length < 2) return lines;
  const all = [
    ...new Set([
      ...folded,
      ...(recent ?? []).map(({commit}) => commit).filter((commit) => !rows.has(commit) && !isDismissed(commit)),
    ]),
  ];
  const summary = html`<div class="deadline rolled-back">
    <p><b>${all.length} commits were rolled back in this tree</b></p>
    <span class="actions">
      <a href=${places.link('/overview')}>See them in Overview</a>
      <button @click=${() => dismissAll(all)}>Dismiss all</button>
    </span>
  </div>`;
  return new Map([['rollbacks', summary], ...[...lines].filter(([commit]) => !folded.includes(commit))]);
}

function draw() {
  const focused = element(':focus', deadlines) ?? element(':focus', deadlineList);
  const lines = new Map([...rows].map(([commit, row]) => [commit, line(row)]));
  const banner = foldRollbacks(lines);
  const away = html`<p class="warning" role="status">
    The state cannot be read from the server. The deadline keeps running.
  </p>`;
  render(
    html`<p class="unseen" aria-live="polite">${news}</p>
      ${
        rows.size
          ? html`<section aria-label="Commits with a deadline" tabindex="0">
              ${isUnreachable && open().length ? away : nothing} ${overview(banner.size)}
              <keyed-list role="list" .items=${banner}></keyed-list>
            </section>`
          : nothing
      }`,
    deadlines,
  );
  const dismissed = (recent ?? []).filter(({commit}) => !rows.has(commit));
  render(
    rows.size + dismissed.length
      ? html`<keyed-list role="list" .items=${lines}></keyed-list
          >${dismissed.map((status) => line({status, since: 0}))}`
      : html`<p class="note">${recent && !isUnreachable ? 'None.' : 'Unknown.'}</p>`,
    deadlineList,
  );
  const counted = JSON.stringify(deadlineNews());
  if (counted !== drawnNews) drawAll();
  drawnNews = counted;
  // A button goes when its work is done.
  if (focused && !focused.isConnected) refocus(element('.deadlines section'));
}

document.addEventListener('visibilitychange', () => {
  if (!document.hidden) nextPoll = 0;
});
