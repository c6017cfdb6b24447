// Live changes: one stream of events for the places that the page shows.
import {BRANCH, ROOT, withQuery} from './api.js';

const QUIET_MILLIS = 150;
const PATIENCE_MILLIS = 3000;
const RETRY_MILLIS = 2000;

/**
 * Returns a watch that calls changed when commits have changed what is watched, and again later if it returns false. It
 * calls stateChanged when its own state has changed: off, on or away.
 * @param {() => boolean} changed
 * @param {() => void} stateChanged
 */
export function live(changed, stateChanged) {
  /** @type {EventSource | null} */
  let stream = null;
  let pattern = '';
  let timer = 0;
  let outage = 0;
  const watch = {state: 'off', watch: watchOther};

  /** @param {'on' | 'away'} state */
  function set(state) {
    clearTimeout(outage);
    if (watch.state === state) return;
    watch.state = state;
    stateChanged();
  }

  /** A new stream needs a moment, and short interruptions are not shown. */
  function connecting() {
    clearTimeout(outage);
    outage = setTimeout(() => set('away'), PATIENCE_MILLIS);
  }

  function close() {
    stream?.close();
    stream = null;
    clearTimeout(timer);
    timer = 0;
  }

  /** Reports a change after a short delay, together with the changes during that delay. */
  function update() {
    timer ||= setTimeout(() => {
      timer = 0;
      if (!changed()) update();
    }, QUIET_MILLIS);
  }

  /** @param {string} [from] */
  function open(from) {
    stream = new EventSource(withQuery(`${ROOT}/v1/watch`, {pattern, from, branch: BRANCH}));
    for (const kind of ['commit', 'skipped', 'state', 'deleted']) stream.addEventListener(kind, update);
    stream.onopen = () => set('on');
    stream.onerror = () => {
      if (watch.state === 'on') connecting();
      // The browser connects again by itself, except after an answer that is an error.
      if (stream?.readyState === EventSource.CLOSED) {
        close();
        timer = setTimeout(reopen, RETRY_MILLIS);
      }
    };
  }

  function reopen() {
    timer = 0;
    open();
    update();
  }

  /**
   * Watches another pattern from a commit on; an empty one ends the watch.
   * @param {string} next
   * @param {string} [from]
   */
  function watchOther(next, from) {
    if (next === pattern && (stream || !next)) return;
    pattern = next;
    close();
    if (!next) {
      clearTimeout(outage);
      watch.state = 'off';
    } else if (!document.hidden) {
      if (watch.state === 'off') watch.state = 'on';
      connecting();
      open(from);
    }
  }

  // Browsers allow few connections to one server, so that tabs in the background must not keep theirs.
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) {
      close();
    } else if (pattern && !stream) {
      reopen();
    }
  });
  return watch;
}
