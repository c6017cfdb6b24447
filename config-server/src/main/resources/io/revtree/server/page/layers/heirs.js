// The heirs of a layer, for each of its values. The server has to visit all of them, so they are drawn after the node.
import {html, nothing} from '../lit/lit-html.js';
import {label, stepsOf} from '../data/pointers.js';
import {number} from '../data/texts.js';
import {asProblem, get} from '../client/api.js';
import * as places from '../client/places.js';
import {laterContent, newestOnly} from '../widgets/later.js';
import {enumeration, nodeLink} from '../widgets/layers.js';

/** How many of the heirs that inherit a value are named. Those that override it are the exceptions, so all known ones are. */
const NAMED_MAX = 5;

const request = newestOnly();

/**
 * Shows the heirs of a node once they are known.
 * @param {Seen} seen
 */
export function heirsOf({place, at, commit, head}) {
  const read = async () => {
    try {
      /** @type {InheritanceAnswer} */
      const {heirs} = await get('/v1/inheritance', {path: place.path, at: commit?.id ?? (at || head), heirs: 'true'});
      return heirs ? uses(heirs, at) : nothing;
    } catch (problem) {
      return html`<p class="note" role="status">The inheriting nodes cannot be read: ${asProblem(problem).message}</p>`;
    }
  };
  return laterContent(request(read));
}

/** @type {(heirs: Heirs, at: string) => unknown} */
function uses({all, values}, at) {
  const known = new Set(
    [all, ...values.flatMap((use) => [use.inheriting, use.overriding])].flatMap(({paths}) => paths),
  );
  const keys = new Set([...known].map(places.title));
  const areKeysClear = keys.size === known.size && ![...keys].some((key) => /^\d+$/.test(key));
  /** @type {(some: Heirs['all'], limit?: number) => unknown} */
  const names = ({count, paths}, limit) =>
    enumeration(
      paths.slice(0, limit).map((path) => nodeLink(path, at, areKeysClear ? places.title(path) : path)),
      count,
    );
  /** @type {typeof names} */
  const cell = (some, limit) =>
    html`<td>
      ${some.count ? html`<b>${number(some.count)}</b> ${names(some, limit)}` : html`<span class="unset">none</span>`}
    </td>`;
  /** @param {Heirs['values'][number]} use */
  const row = ({pointer, inheriting, overriding}) =>
    html`<tr>
      <th scope="row"><bdi>${label(stepsOf(pointer, {}))}</bdi></th>
      ${cell(inheriting, NAMED_MAX)}${cell(overriding)}
    </tr>`;
  return html`<h2>Inheriting nodes <small>${number(all.count)}</small></h2>
    <div class="panel heirs">
      ${
        values.length
          ? html`<table>
              <thead>
                <tr>
                  <th>Value</th>
                  <th>Inherited by</th>
                  <th>Overridden in</th>
                </tr>
              </thead>
              <tbody>
                ${values.map(row)}
              </tbody>
            </table>`
          : html`<p class="empty">This layer sets no value for ${names(all, NAMED_MAX)}.</p>`
      }
    </div>`;
}
