// The message after a commit. It outlasts the move to another place that often follows.
import {html, nothing, render} from './lit/lit-html.js';
import * as places from './places.js';
import {firstLine} from './values.js';

const SHOWN_MILLIS = 8000;

/** The region of the message. Screen readers announce only changes of one that exists already. */
export const toasts = document.createElement('div');
toasts.className = 'toasts';
toasts.setAttribute('aria-live', 'polite');

let timer = 0;

function hide() {
  if (toasts.querySelector(':hover, :focus')) timer = setTimeout(hide, SHOWN_MILLIS);
  else render(nothing, toasts);
}

/**
 * Says that a commit has landed, with a link to it.
 * @param {Commit} commit
 * @param {string} branch
 */
export function announce(commit, branch) {
  render(
    html`<p class="toast">
      <span
        >Committed to <b><bdi>${branch}</bdi></b></span
      >
      <a href=${places.link(`/commit/${commit.id}`)}><bdi>${firstLine(commit) || places.revision(commit.id)}</bdi></a>
    </p>`,
    toasts,
  );
  clearTimeout(timer);
  timer = setTimeout(hide, SHOWN_MILLIS);
}
