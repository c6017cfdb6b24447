// The targets that are applied but absent. The server lists them only among all targets, so the search is bounded and seldom repeated.
import {html, nothing} from '../lit/lit-html.js';
import {get, ifFound} from '../client/api.js';
import * as places from '../client/places.js';
import {mark} from './marks.js';
import {routeOf} from './status.js';
import {presence} from './targets.js';

const SHOWN_MAX = 50;
const PAGE = 1000;
const SEARCHED_MAX = 10_000;
const FRESH_MILLIS = 60_000;

/** @typedef {{items: TargetStatus[], isCut: boolean, count: number, time: number}} Absent */

/**
 * Searches a reconciler's targets, unless an earlier result is fresh and the number of absent ones is the same.
 * @param {Reconciler} reconciler
 * @param {Absent} [earlier]
 * @returns {Promise<Absent>}
 */
export async function readAbsent({name, absent: count = 0}, earlier) {
  const time = performance.now();
  if (earlier?.count === count && time - earlier.time < FRESH_MILLIS) return earlier;
  /** @type {TargetStatus[]} */
  const items = [];
  let [after, missing] = ['', count];
  for (let searched = 0; missing > 0 && searched < SEARCHED_MAX && items.length <= SHOWN_MAX; searched += PAGE) {
    /** @type {Items<TargetStatus> | null} */
    const found = await ifFound(get(`${routeOf(name)}/targets`, {after, limit: PAGE}));
    const absent = found?.items.filter((target) => target.absent) ?? [];
    items.push(...absent.filter(({state}) => state === 'APPLIED'));
    missing = found?.next ? missing - absent.length : 0;
    after = found?.items.at(-1)?.path ?? '';
  }
  return {items: items.slice(0, SHOWN_MAX), isCut: missing > 0 || items.length > SHOWN_MAX, count, time};
}

/**
 * Returns a line for each target, by its path.
 * @param {Absent} absent
 * @param {Query} onBranch
 * @returns {[string, unknown][]}
 */
export const absentLines = ({items}, onBranch) =>
  items.map((target) => [
    target.path,
    html`<p class="summary">
      ${mark(target.state)}
      <a class="item" href=${places.href(target.path, '', onBranch)}><bdi>${target.path}</bdi></a>
      <span class="facts">nothing to send${presence(target)}</span>
    </p>`,
  ]);

/** @type {(name: string, absent: Absent) => unknown} */
export const furtherAbsent = (name, {isCut}) =>
  isCut ? html`<p class="note"><code>revtree status ${name} --pending</code> lists all absent targets.</p>` : nothing;
