// The live status of reconcilers. It changes without commits, so it is polled, and drawn by elements of its own: the rest of the
// view, and any input in it, stays untouched.
import {html, nothing, render} from '../lit/lit-html.js';
import {asProblem, get} from '../client/api.js';
import {maySteer} from '../client/rights.js';
import {element, elements, refocus} from '../widgets/dom.js';

/** The pause between polls: while targets are being called, at rest, and in a tree without reconcilers. */
const BUSY_MILLIS = 1000;
const RESTING_MILLIS = 3000;
const DORMANT_MILLIS = 60_000;

/** The shortest pause in a hidden tab, which polls only for the alarm in its title. */
const HIDDEN_MILLIS = 15_000;

/**
 * A pause is at least this many times as long as the quicker of the last two polls, which bounds the load that one tab causes. The first
 * poll after a change of a whole fleet is slow, and must not freeze the picture of its waves.
 */
const PAUSE_FACTOR = 4;

/** The longest time that a view waits for its status. A later answer is drawn when it comes. */
const PATIENCE_MILLIS = 500;

/** The time after which a poll without an answer is reported, and after which data is read again although all is at rest. */
const STALE_MILLIS = 10_000;

/**
 * The last answer. `problem` tells why there is no newer one, and `skewMillis` how far the server's clock is ahead.
 * @type {{reconcilers: Reconciler[], problem: string, skewMillis: number, isRead: boolean}}
 */
export const status = {reconcilers: [], problem: '', skewMillis: 0, isRead: false};

/** @type {Promise<unknown> | null} */
let firstPoll = null;
let timer = 0;
let earliest = 0;
let lastPollMillis = 0;
let turn = 0;
let reload = () => true;
let onDraw = () => {};

/** @type {Page | null} */
let polledFor = null;

/**
 * The reconcilers for which feeds were last chosen; null if no view has asked for one since they changed.
 * @type {string | null}
 */
let followed = null;

const names = () =>
  JSON.stringify(status.reconcilers.map(({name, branch, pattern, problem}) => [name, branch, pattern, !!problem]));

/** @param {string} name */
export const routeOf = (name) => `/v1/reconcilers/${encodeURIComponent(name)}`;

/** @param {string} branch */
export const reconcilersOf = (branch) => status.reconcilers.filter((one) => one.branch === branch);

/**
 * Returns whether the user sees any target of a reconciler. Without one, “all applied” would vouch for another team's devices.
 * @param {Reconciler} reconciler
 */
export const hasTargets = ({targets, due, drifted}) => targets + due + drifted > 0;

/**
 * Returns the reconcilers that concern the user. The server also lists those of other teams, without their targets. One that cannot
 * work may be anybody's.
 * @param {string} [branch] by default all
 */
export const ownReconcilers = (branch) =>
  (branch === undefined ? status.reconcilers : reconcilersOf(branch)).filter(
    (one) =>
      hasTargets(one) || one.problem || !polledFor || polledFor.caller.reads_all || maySteer(polledFor, one.name),
  );

/**
 * Data of one view that is read again with each poll.
 * @template T
 */
export class Feed {
  /** @type {T | undefined} */
  data;
  /** The state of the reconcilers in which the data was read. */
  #stamp = '';
  #requested = 0;
  #shown = 0;

  /**
   * @param {string} key names the data, which the next feed with this key begins with
   * @param {(earlier: T | undefined) => Promise<T>} read
   */
  constructor(key, read) {
    this.key = key;
    this.read = read;
    this.data = /** @type {T | undefined} */ (drawnFeeds().find((feed) => feed.key === key)?.data);
  }

  /** True while the data is that of an earlier view, and so may be from before a commit. */
  get isInherited() {
    return this.#shown === 0;
  }

  /** @param {string} stamp the state of reconcilers at rest; empty if the data may have changed in any case */
  async update(stamp) {
    if (stamp && stamp === this.#stamp) return;
    const mine = ++this.#requested;
    const data = await this.read(this.data);
    if (mine < this.#shown) return;
    [this.data, this.#stamp, this.#shown] = [data, stamp, mine];
  }
}

/**
 * Returns a feed with its first data, unless that is slow; null if no reconciler follows the branch.
 * @template T
 * @param {string | null} branch null for any branch
 * @param {string} key
 * @param {(earlier: T | undefined) => Promise<T>} read
 */
export async function follow(branch, key, read) {
  const patience = new Promise((resolve) => setTimeout(resolve, PATIENCE_MILLIS));
  await Promise.race([firstPoll, patience]);
  followed = names();
  if (!(branch === null ? status.reconcilers : reconcilersOf(branch)).length) return null;
  const feed = new Feed(key, read);
  // The next poll repeats a read that fails, and reports it.
  await Promise.race([feed.update('').then(drawAll, asProblem), patience]);
  return feed;
}

/** An element that is drawn again after each poll. */
class LiveStatus extends HTMLElement {
  /** @type {Feed<unknown> | null} */
  feed = null;
  /** @type {() => unknown} */
  #template = () => nothing;

  /** @param {{feed: Feed<unknown> | null, template: () => unknown}} content */
  set content({feed, template}) {
    this.feed = feed;
    this.#template = template;
    this.draw();
  }

  draw() {
    const focused = element(':focus', this);
    const section = focused?.closest('section');
    this.classList.toggle('outdated', !!this.feed?.isInherited);
    render(this.#template(), this);
    // A button goes when its work is done. The keyboard then continues from the heading above it.
    if (focused && !focused.isConnected) refocus(section?.isConnected ? element('[tabindex]', section) : null);
  }
}

customElements.define('live-status', LiveStatus);

const drawn = () => /** @type {LiveStatus[]} */ (elements('live-status'));
const drawnFeeds = () => [...new Set(drawn().flatMap(({feed}) => feed ?? []))];

/** Draws all live elements again, and the title of the tab. */
export function drawAll() {
  onDraw();
  document.body.classList.toggle('outdated', !!status.problem);
  for (const one of drawn()) one.draw();
}

/**
 * Shows something of the list of reconcilers, and keeps it up to date.
 * @param {() => unknown} template
 */
export const showStatus = (template) => html`<live-status .content=${{feed: null, template}}></live-status>`;

/**
 * Shows the data of a feed, and keeps it up to date. The feed is polled for as long as it is shown.
 * @type {<T>(feed: Feed<T> | null, draw: (data: T) => unknown) => unknown}
 */
export const showFeed = (feed, draw) =>
  feed
    ? html`<live-status
        .content=${{feed, template: () => (feed.data === undefined ? nothing : draw(feed.data))}}
      ></live-status>`
    : nothing;

/** Reads the reconcilers and the feeds that are shown, draws them, and plans the next poll. */
export async function poll() {
  cancel();
  const mine = ++turn;
  const began = performance.now();
  let pauseMillis = RESTING_MILLIS;
  const overdue = setTimeout(() => {
    if (mine !== turn) return;
    status.problem = 'the server has not answered yet';
    drawAll();
  }, STALE_MILLIS);
  try {
    /** @type {Reconcilers} */
    const {now, items} = await get('/v1/reconcilers');
    if (mine !== turn) return;
    Object.assign(status, {reconcilers: items, isRead: true, skewMillis: Date.parse(now) - Date.now()});
    if (followed !== null && followed !== names() && reload()) followed = null;
    const isAtRest = items.every((one) => one.arrived);
    // A retry can come and go between two polls, without a commit.
    const period = Math.floor(began / STALE_MILLIS);
    const stamp = isAtRest
      ? JSON.stringify([period, items.map(({name, commit, absent}) => [name, commit, absent])])
      : '';
    if (items.length && !document.hidden) await Promise.all(drawnFeeds().map((feed) => feed.update(stamp)));
    status.problem = '';
    if (items.some((one) => (one.due || one.rollouts?.open.length) && one.instance)) pauseMillis = BUSY_MILLIS;
    else if (!items.length) pauseMillis = DORMANT_MILLIS;
  } catch (caught) {
    const problem = asProblem(caught);
    if (mine !== turn) return;
    status.problem = problem.message;
  } finally {
    clearTimeout(overdue);
  }
  drawAll();
  if (mine !== turn || !firstPoll) return;
  const ended = performance.now();
  earliest = ended + Math.max(BUSY_MILLIS / 2, PAUSE_FACTOR * Math.min(ended - began, lastPollMillis));
  lastPollMillis = ended - began;
  plan(Math.max(pauseMillis, document.hidden ? HIDDEN_MILLIS : 0));
}

function cancel() {
  clearTimeout(timer);
  timer = 0;
}

/** @param {number} pauseMillis */
function plan(pauseMillis) {
  cancel();
  timer = setTimeout(poll, Math.max(pauseMillis, earliest - performance.now()));
}

/**
 * Begins to poll, unless that has begun.
 * @param {Page} page
 * @param {() => boolean} changed is called when reconcilers have come or gone, so that the view needs other feeds; it is called
 *     again if it returns false
 * @param {() => void} redrawn is called whenever the status is drawn
 */
export function startPolling(page, changed, redrawn) {
  [polledFor, reload, onDraw] = [page, changed, redrawn];
  firstPoll ??= poll();
}

/** Ends the pause before the next poll, because the view or the tree has changed. */
export function pollSoon() {
  if (status.reconcilers.length && timer) plan(0);
}

document.addEventListener('visibilitychange', () => {
  if (!document.hidden && firstPoll) poll();
});
