// The message after an action. It outlasts the move to another place that often follows.
import {html, nothing, render} from '../lit/lit-html.js';
import * as places from '../client/places.js';
import {withCommands} from './sentences.js';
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
 * Says that an action has succeeded.
 * @param {unknown} words
 * @param {unknown} [link]
 */
export function toast(words, link = nothing) {
  render(html`<p class="toast"><span>${words}</span> ${link}</p>`, toasts);
  clearTimeout(timer);
  timer = setTimeout(hide, SHOWN_MILLIS);
}

/**
 * Says that an action has failed after its dialog was closed. The message stays until it is dismissed.
 * @param {string} title
 * @param {string} fault
 */
export function toastFailure(title, fault) {
  clearTimeout(timer);
  render(
    html`<p class="toast failed">
      <span><bdi>${title}</bdi>: ${withCommands(fault)}</span>
      <button class="small" @click=${() => render(nothing, toasts)}>Dismiss</button>
    </p>`,
    toasts,
  );
}

/**
 * Says that a commit has landed, with a link to it.
 * @param {Commit & Outcome} commit
 * @param {string} branch
 * @param {Advice[]} [seen] the advice of the preview, whose codes are not repeated
 */
export const announce = (commit, branch, seen = []) =>
  toast(
    html`Committed to <b><bdi>${branch}</bdi></b
      >${commit.advice?.filter(({code}) => !seen.some((one) => one.code === code)).map(({text}) => html`<br />Warning: <bdi>${text}</bdi>`)}`,
    html`<a href=${places.link(`/commit/${commit.id}`)}
      ><bdi>${firstLine(commit) || places.revision(commit.id)}</bdi></a
    >`,
  );
