// Conflicts, with a choice for each node.
import {html} from './lit/lit-html.js';
import * as places from './places.js';
import {differing, itemsThatDiffer, shown} from './values.js';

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
 * @param {Change[]} lists the changes of containers without keys from our side to theirs
 * @param {[string, string]} names the names of the sides
 * @param {Map<string, Side>} chosen
 * @param {(path: string, side: Side) => void} choose
 */
export const choices = (conflicts, lists, names, chosen, choose) =>
  html`<h2>Both sides changed this. Which values are right?</h2>
    <ol class="changes">
      ${pathsOf(conflicts).map(
        (path) =>
          html`<li>
            <div class="place"><bdi>${path}</bdi></div>
            <table class="pairs">
              <thead>
                <tr>
                  <th>Field</th>
                  ${SIDES.map(
                    (side, i) =>
                      html`<th>
                        <label>
                          <input
                            type="radio"
                            name=${`side ${path}`}
                            .checked=${chosen.get(path) === side}
                            @change=${() => choose(path, side)}
                          />
                          ${side === 'ours' ? 'Keep' : 'Take'} ${names[i]}</label
                        >
                      </th>`,
                  )}
                </tr>
              </thead>
              <tbody>
                ${conflicts.filter((one) => one.path === path).map((one) => rows(one, lists))}
              </tbody>
            </table>
          </li>`,
      )}
    </ol>`;

/** @type {(name: string, ours: unknown, theirs: unknown) => unknown} */
const row = (name, ours, theirs) =>
  html`<tr>
    <th scope="row">${name}</th>
    <td>${ours}</td>
    <td>${theirs}</td>
  </tr>`;

/** @param {Conflict} conflict */
const namesOf = ({field, oneof, ours = {}, theirs = {}}) =>
  oneof?.filter((name) => Object.hasOwn(ours, name) || Object.hasOwn(theirs, name)) ??
  (field ? [field.split('.')[0]] : differing(ours, theirs));

/**
 * Returns whether a conflict is about children of its node. It has only the node's own fields.
 * @param {Conflict} conflict
 */
export function isAboutChildren(conflict) {
  const {base = {}, ours, theirs} = conflict;
  return (
    !!ours &&
    !!theirs &&
    !namesOf(conflict).some((name) => [base, ours, theirs].some((side) => Object.hasOwn(side, name)))
  );
}

/**
 * @param {Conflict} conflict
 * @param {Change[]} lists
 */
function rows(conflict, lists) {
  const {path, field, oneof, ours, theirs} = conflict;
  if (!ours || !theirs) return row('everything', ours ? 'stays' : 'is removed', theirs ? 'stays' : 'is removed');
  if (!isAboutChildren(conflict)) {
    return namesOf(conflict).map((name) =>
      row(oneof ? name : (field ?? name), shown(ours[name], theirs[name]), shown(theirs[name], ours[name])),
    );
  }
  const list = field && lists.find((one) => one.path === places.child(path, field));
  if (!list) return row(field ?? 'children', 'all entries stay as they are', 'all entries are replaced');
  return row(`${field}: the entries that differ`, ...itemsThatDiffer(list));
}
