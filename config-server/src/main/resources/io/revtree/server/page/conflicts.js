// Conflicts, with a choice for each node.
import {html} from './lit/lit-html.js';
import {differing, shown} from './values.js';

/** @type {Side[]} */
const SIDES = ['ours', 'theirs'];

/**
 * Returns the paths of the nodes that have conflicts.
 * @param {Conflict[]} conflicts
 */
export const pathsOf = (conflicts) => [...new Set(conflicts.map(({path}) => path))];

/**
 * Shows the values of both sides, and lets the user choose.
 * @param {Conflict[]} conflicts
 * @param {[string, string]} names the names of the sides
 * @param {Map<string, Side>} chosen
 * @param {(path: string, side: Side) => void} choose
 */
export const choices = (conflicts, names, chosen, choose) => html`<h2>Both sides changed this. Which values are right?</h2>
  <ol class="changes">${pathsOf(conflicts).map((path) => html`<li><div class="place"><bdi>${path}</bdi></div>
    <table class="pairs"><thead><tr><th>Field</th>${SIDES.map((side, i) => html`<th><label>
        <input type="radio" name=${`side ${path}`} .checked=${chosen.get(path) === side} @change=${() => choose(path, side)}> ${side === 'ours' ? 'Keep' : 'Take'} ${names[i]}</label></th>`)}</tr></thead>
      <tbody>${conflicts.filter((one) => one.path === path).map(rows)}</tbody></table></li>`)}</ol>`;

/** @type {(name: string, ours: unknown, theirs: unknown) => unknown} */
const row = (name, ours, theirs) => html`<tr><th scope="row">${name}</th><td>${ours}</td><td>${theirs}</td></tr>`;

/** @param {Conflict} conflict */
function rows({field, base, ours, theirs}) {
  if (!ours || !theirs) return row('everything', ours ? 'stays' : 'is removed', theirs ? 'stays' : 'is removed');
  const names = field ? [field.split('.')[0]] : differing(ours, theirs);
  // A conflict has only the own fields of its node.
  if (!names.some((name) => [base, ours, theirs].some((side) => side && Object.hasOwn(side, name)))) {
    return row(field ?? 'children', 'all entries stay as they are', 'all entries are replaced');
  }
  return names.map((name) => row(field ?? name, shown(ours[name]), shown(theirs[name])));
}
