// Live changes of the place that the page shows. Over HTTP/1.1, all windows of a browser share six connections to a server. So
// they have one stream of events, which passes to the window that was used last, and the other visible ones poll.
import {toJson} from '../data/json.js';
import {asProblem, BRANCH, get, ifFound, newest, ROOT, withQuery} from './api.js';
import * as places from './places.js';

const QUIET_MILLIS = 150;
const PATIENCE_MILLIS = 3000;
const POLL_MILLIS = 1000;

/** A window that takes the stream says so here. */
const claims = new BroadcastChannel('stream');

/**
 * Returns whether two commits may differ in the places of a pattern, whose only wildcard is its last segment.
 * @param {string} pattern
 * @param {string | undefined} from
 * @param {string} to
 */
async function mayDiffer(pattern, from, to) {
  const path = places.above(pattern);
  if (from === to) return false;
  return !from || path === '/' || (await ifFound(get('/v1/diff', {from, to, path, limit: 1})))?.change_count !== 0;
}

/** @type {(path: string, top: string) => boolean} */
const isWithin = (path, top) => top === '/' || `${path}/`.startsWith(`${top}/`);

/**
 * Returns whether a commit may alter a node, the nodes below it, or its layers.
 * @type {(commit: Changes, focus: NonNullable<View['focus']>) => boolean}
 */
const mayAlter = ({changes, change_count}, {node, layers}) =>
  !change_count ||
  changes.length < change_count ||
  changes.some(({path}) => isWithin(path, node) || [node, ...layers].some((one) => isWithin(one, path)));

/**
 * Returns a watch that calls changed when commits have changed what is watched, and again later if it returns false. It
 * calls stateChanged when its own state has changed: off, on or away.
 * @param {() => boolean} changed
 * @param {() => void} stateChanged
 */
export function live(changed, stateChanged) {
  /** @type {EventSource | null} */
  let stream = null;
  let hasClaim = false;
  let pattern = '';
  /**
   * The commit up to which changes have been reported.
   * @type {string | undefined}
   */
  let position;
  /** @type {View['focus']} */
  let focus;
  let turn = 0;
  let timer = 0;
  let outage = 0;
  const watch = {state: 'off', watch: watchOther};

  /** @param {'on' | 'away'} state */
  function set(state) {
    clearTimeout(outage);
    outage = 0;
    if (watch.state === state) return;
    watch.state = state;
    stateChanged();
  }

  /** An answer needs a moment, and short interruptions are not shown. */
  function connecting() {
    outage ||= setTimeout(() => set('away'), PATIENCE_MILLIS);
  }

  /** Ends the stream or the polls. */
  function stop() {
    stream?.close();
    stream = null;
    turn++;
  }

  /** Reports a change after a short delay, together with the changes during that delay. */
  function update() {
    timer ||= setTimeout(() => {
      timer = 0;
      if (!changed()) update();
    }, QUIET_MILLIS);
  }

  /** Takes the stream, if this window has a use for it. */
  function open() {
    if (stream || !pattern || document.hidden) return;
    stop();
    hasClaim = true;
    claims.postMessage(null);
    connecting();
    stream = new EventSource(withQuery(`${ROOT}/v1/watch`, {pattern, from: position, branch: BRANCH}));
    stream.addEventListener('commit', ({data}) => {
      if (!focus || mayAlter(JSON.parse(data), focus)) update();
    });
    for (const kind of ['skipped', 'state', 'deleted']) stream.addEventListener(kind, update);
    stream.onopen = () => set('on');
    stream.onerror = () => {
      connecting();
      // The browser connects again by itself, except after an answer that is an error. A poll finds out which error it is.
      if (stream?.readyState !== EventSource.CLOSED) return;
      position = undefined;
      poll();
    };
  }

  /** Looks for changes without the stream. The window with the claim returns to the stream once the server answers. */
  async function poll() {
    stop();
    const mine = turn;
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    if (mine !== turn) return;
    connecting();
    try {
      const head = await ifFound(newest());
      const differs = !head || (await mayDiffer(pattern, position, head));
      if (mine !== turn) return;
      position = head ?? undefined;
      if (differs) update();
      set('on');
      if (hasClaim) open();
    } catch (problem) {
      asProblem(problem);
    }
    if (mine === turn) poll();
  }

  /**
   * Watches another pattern from a commit on; an empty one ends the watch.
   * @param {string} next
   * @param {string} [from]
   * @param {View['focus']} [nextFocus]
   */
  function watchOther(next, from, nextFocus) {
    if (next === pattern && toJson(nextFocus) === toJson(focus)) {
      if (stream) position = from;
      return;
    }
    stop();
    clearTimeout(timer);
    clearTimeout(outage);
    [pattern, focus, position, timer, outage] = [next, nextFocus, from, 0, 0];
    if (!next) watch.state = 'off';
    else if (watch.state === 'off') watch.state = 'on';
    open();
  }

  claims.onmessage = () => {
    hasClaim = false;
    if (stream) poll();
  };
  addEventListener('focus', open);
  document.addEventListener('visibilitychange', () => {
    stop();
    if (document.hidden || !pattern) return;
    position = undefined; // one update costs less than the events of hours
    open();
    update();
  });
  return watch;
}
