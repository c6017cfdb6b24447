// The states of the fleet's targets, as numbers with a key to their squares, and as bars.
import {html, svg} from '../lit/lit-html.js';
import {number} from '../data/texts.js';

/**
 * The words for the states, the most urgent first.
 * @type {Record<keyof StateCounts, string>}
 */
export const WORDS = {
  failing: 'failing',
  drifted: 'drifted',
  running: 'being applied',
  due: 'due',
  held: 'waiting',
  applied: 'applied',
};

const STATES = /** @type {(keyof StateCounts)[]} */ (Object.keys(WORDS));

/** The least share of a bar that a state gets, in percent. One failure among 100,000 must stay visible. */
const SHARE_MIN = 1.5;

/** @param {StateCounts} counts */
export const sizeOf = (counts) => STATES.reduce((sum, state) => sum + counts[state], 0);

/** @param {StateCounts} counts */
const present = (counts) => STATES.filter((state) => counts[state]);

/** @param {string} state */
export const square = (state) => html`<i class="square ${state}" aria-hidden="true"></i>`;

/**
 * Shows the number of targets in each state, beside its square.
 * @param {StateCounts} counts
 */
export const legend = (counts) =>
  html`<ul class="legend" aria-label="Targets by state">
    ${present(counts).map(
      (state) =>
        html`<li>
          ${square(state)} <span><b>${number(counts[state])}</b> ${WORDS[state]}</span>
        </li>`,
    )}
  </ul>`;

/**
 * Shows the numbers of the targets that are not applied. Their words are left to the legend, except for a screen reader.
 * @param {StateCounts} counts
 */
export const shortCounts = (counts) =>
  present(counts)
    .filter((state) => state !== 'applied')
    .map(
      (state) =>
        html`<span title=${WORDS[state]}
          >${square(state)} ${number(counts[state])}<span class="unseen"> ${WORDS[state]}</span></span
        >`,
    );

/**
 * Shows the shares of the states. Their numbers must stand beside it as text.
 * @param {StateCounts} counts
 */
export function bar(counts) {
  const states = present(counts).reverse(); // the applied ones grow from the left, like any progress
  const shares = states.map((state) => Math.max(SHARE_MIN, (100 * counts[state]) / sizeOf(counts)));
  /** @param {number} end */
  const sum = (end) => shares.slice(0, end).reduce((all, share) => all + share, 0);
  return html`<svg class="bar" viewBox="0 0 ${sum(states.length) || 1} 1" preserveAspectRatio="none" aria-hidden="true">
    ${states.map((state, i) => svg`<rect class=${state} x=${sum(i)} width=${shares[i]} height="1" />`)}
  </svg>`;
}
