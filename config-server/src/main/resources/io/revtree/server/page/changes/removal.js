// The extent of a removal: how many nodes of each kind go with the one that the user has chosen.
import {html, nothing} from '../lit/lit-html.js';
import {number} from '../data/texts.js';
import * as places from '../client/places.js';

const together = new Intl.ListFormat('en-GB');

/**
 * Counts the removed nodes below removed ones, by the name of the field that holds them.
 * @param {Change[]} changes
 */
function countsByKind(changes) {
  const removed = new Set(changes.filter(({kind}) => kind === 'REMOVE').map(({path}) => path));
  /** @type {Map<string, number>} */
  const counts = new Map();
  /** @type {(kind: string, count: number) => unknown} */
  const add = (kind, count) => counts.set(kind, (counts.get(kind) ?? 0) + count);
  for (const path of removed) {
    const parent = places.above(path);
    const field = removed.has(parent) ? path : removed.has(places.above(parent)) ? parent : '';
    if (field) add(places.title(field), 1);
  }
  // A container without keys is one change, whatever it holds.
  for (const {
    kind,
    path,
    fields: [name],
    before,
  } of changes) {
    if (kind === 'LIST' && removed.has(places.above(path))) add(name, before?.[name]?.length ?? 0);
  }
  return counts;
}

/**
 * Shows what a removal takes with it. Changes that the answer only counts have no kind.
 * @param {Changes} result
 */
export function removalExtent({changes, change_count}) {
  const counts = countsByKind(changes);
  const parts = [...counts].map(([kind, count]) => `${kind} (${number(count)})`);
  const rest = change_count - changes.length;
  if (rest) parts.push(`${number(rest)} more of these or other kinds`);
  const all = [...counts.values()].reduce((sum, count) => sum + count, rest);
  return all
    ? html`<p class="problem extent">
        This also removes <b>${all === 1 ? 'one node' : `${number(all)} nodes`}</b> inside it:
        ${together.format(parts)}.
      </p>`
    : nothing;
}
