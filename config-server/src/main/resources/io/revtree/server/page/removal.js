// The extent of a removal: how many nodes of each kind go with the one that the user has chosen.
import {html, nothing} from './lit/lit-html.js';
import * as places from './places.js';

const together = new Intl.ListFormat('en-GB');

/**
 * Counts the removed nodes below removed ones, by the name of the field that holds them.
 * @param {Change[]} changes
 */
function countsByKind(changes) {
  const removed = new Set(changes.filter(({kind}) => kind === 'REMOVE').map(({path}) => path));
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const path of removed) {
    const parent = places.above(path);
    const field = removed.has(parent) ? path : removed.has(places.above(parent)) ? parent : '';
    if (field) counts.set(places.title(field), (counts.get(places.title(field)) ?? 0) + 1);
  }
  return counts;
}

/**
 * Shows what a removal takes with it. Changes that the answer only counts have no kind.
 * @param {Changes} result
 */
export function removalExtent({changes, change_count}) {
  const parts = [...countsByKind(changes)].map(([kind, count]) => `${count.toLocaleString('en')} in ${kind}`);
  const rest = change_count - changes.length;
  if (rest) parts.push(`${rest.toLocaleString('en')} more`);
  return parts.length
    ? html`<p class="problem extent">This also removes everything inside: <b>${together.format(parts)}</b>.</p>`
    : nothing;
}
