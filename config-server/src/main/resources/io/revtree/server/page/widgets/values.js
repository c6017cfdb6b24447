// How values, times and commits are shown in a line.
import {html, nothing} from '../lit/lit-html.js';
import {toJson} from '../data/json.js';
import {rollbackReason, withShortIds} from '../data/messages.js';
import {isNested, summaryOf, typeOf} from '../data/outline.js';
import {isSealed, SEALED, withoutSealed} from '../data/sealed.js';
import {distinct} from '../data/texts.js';
import * as places from '../client/places.js';
import {elements} from './dom.js';
import {badge} from './secrets.js';

/** @type {[number, Intl.RelativeTimeFormatUnit][]} */
const STEPS = [
  [60, 'second'],
  [60, 'minute'],
  [24, 'hour'],
  [30.4, 'day'],
  [12, 'month'],
  [Infinity, 'year'],
];
const TICK_MILLIS = 2000;
const relative = new Intl.RelativeTimeFormat('en');

/** @param {string} iso */
export const exactTime = (iso) => new Date(iso).toLocaleString();

/**
 * Returns the distance of a time from now.
 * @param {string} iso
 */
function distance(iso) {
  let amount = (Date.parse(iso) - Date.now()) / 1000;
  let [[, unit]] = STEPS;
  for (const [size, name] of STEPS) {
    unit = name;
    if (Math.abs(amount) < size) break;
    amount /= size;
  }
  return unit === 'second' ? 'just now' : relative.format(Math.trunc(amount), unit);
}

/** The distance of a time from now, which advances without a new view. */
class TimeDistance extends HTMLElement {
  #iso = '';

  /** @param {string} iso */
  set iso(iso) {
    this.#iso = iso;
    this.draw();
  }

  draw() {
    const words = distance(this.#iso);
    if (this.textContent !== words) this.textContent = words;
  }
}

customElements.define('time-distance', TimeDistance);

setInterval(() => {
  for (const one of /** @type {TimeDistance[]} */ (elements('time-distance'))) one.draw();
}, TICK_MILLIS);

/**
 * Shows a time as the distance from now; the exact time is its title.
 * @param {string} iso
 */
export const time = (iso) =>
  html`<time datetime=${iso} title=${exactTime(iso)}><time-distance .iso=${iso}></time-distance></time>`;

/**
 * Returns a value as a line of text.
 * @param {unknown} value
 */
export function text(value) {
  if (value === undefined || value === null) return '';
  if (isSealed(value)) return SEALED;
  return typeof value === 'object' ? withoutSealed(JSON.stringify(value)) : String(value);
}

/**
 * Shows a value in a line. It is written as JSON where it would be invisible, or could look like the other value.
 * @param {any} value
 * @param {any} [other] the value that it is compared with
 * @returns {unknown}
 */
export function shown(value, other) {
  if (value === undefined) return html`<span class="unset">not set</span>`;
  if (isSealed(value)) return html`<span class="value">${badge}</span>`;
  const isPlain = typeof value !== 'object' && value !== '' && (other === undefined || typeof other === typeof value);
  return html`<span class="value"
    >${isNested(value) ? summaryOf(value) : isPlain ? distinct(String(value), other) : typeOf(value) || toJson(value)}</span
  >`;
}

/** The start of the transaction of each rollback; see docs/format.md. */
const ROLLBACK_MARK = '7e74616b6562616b';

/**
 * Returns the title of a commit. The stored one of a rollback is its reason and a whole id, and does not say what the commit is.
 * @param {Commit} commit
 */
export function firstLine({message, transaction}) {
  const [line] = message.split('\n');
  const [, reason, id] = (transaction.startsWith(ROLLBACK_MARK) && line.match(/^(.*): (\w{12})\w{52}$/)) || [];
  if (!id) return withShortIds(line);
  return `Rollback of ${id}${reason.startsWith('rolled back by ') ? reason.slice('rolled back'.length) : `: ${rollbackReason(reason)}`}`;
}

export const HIDDEN_COMMIT = 'A commit that you may not read';

/**
 * Returns whether the user may read nothing of a commit. The server then gives it no author, and the time 0.
 * @param {Commit} commit
 */
export const isHidden = ({author, time: made}) => !author && !Date.parse(made);

/**
 * Shows the origin of a change that may be from a pruned commit.
 * @param {Commit} commit the next kept commit
 */
export const inexactOrigin = (commit) =>
  html`<span>At or before</span> ${time(commit.time)} <span>(history pruned)</span>`;

/**
 * Shows a commit's author, time and first line, as a link to it.
 * @param {Commit} commit
 */
export const commitLink = (commit) =>
  isHidden(commit)
    ? html`<a class="commit" href=${places.link(`/commit/${commit.id}`)}><span>${HIDDEN_COMMIT}</span></a>`
    : commit.inexact
      ? html`<a class="commit" href=${places.link(`/commit/${commit.id}`)}>${inexactOrigin(commit)}</a>`
      : html`<a class="commit" href=${places.link(`/commit/${commit.id}`)} title=${commit.message || nothing}
          ><b>${commit.author}</b> ${time(commit.time)} <span>${firstLine(commit)}</span></a
        >`;
