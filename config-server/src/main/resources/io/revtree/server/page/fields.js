// The fields of a node, with who set each.
import {html, nothing} from './lit/lit-html.js';
import {get, ifFound} from './api.js';
import * as edits from './edits.js';
import {hasShifted} from './positions.js';
import {stateAt} from './steps.js';
import {commitLink, differing, shown, text} from './values.js';

/**
 * How a field got its value.
 * @typedef {object} Origin
 * @property {Commit} commit the commit that set it
 * @property {Commit | null} merge the merge that brought it to this branch; null if it was set here
 * @property {Values | null} before the node on this branch before it had the value; null if there was none
 */

/**
 * Returns the origins of a node's fields by their names. For a sub-message, it is that of the part that was set or cleared last.
 * @param {Place} place
 * @param {string} at
 * @returns {Promise<Map<string, Origin>>}
 */
export async function originsOf(place, at) {
  const {path} = place;
  /** @type {(more: Query) => Promise<Record<string, Commit>>} */
  const blame = async (more) => (await ifFound(get('/v1/blame', {path, at, ...more})))?.fields ?? {};
  const here = await blame({first_parent: 'true', cleared: 'true'});
  const authors = Object.values(here).some((commit) => commit.parents.length > 1) ? await blame({}) : here;
  const oldestFirst = Object.keys(here).sort((one, other) => here[one].sequence - here[other].sequence);
  const newestParts = new Map(oldestFirst.map((part) => [part.split('.')[0], part]));
  return new Map(
    await Promise.all(
      [...newestParts].map(async ([name, part]) => {
        const {
          id,
          parents: [parent],
        } = here[part];
        const commit = authors[part] ?? here[part];
        const before = parent ? await stateAt(path, parent) : null;
        const origin = {
          commit,
          merge: commit.id === id ? null : here[part],
          before: before && (await hasShifted(place, parent, id)) ? null : before,
        };
        return /** @type {const} */ ([name, origin]);
      }),
    ),
  );
}

/** @param {Field[]} some */
const names = (some) => some.map((field) => field.name).join(', ');

/** @param {Origin} origin */
const setBy = ({commit, merge}) =>
  html`${commitLink(commit)}${merge ? html`<div class="merged">merged by ${commitLink(merge)}</div>` : nothing}`;

/**
 * Shows the fields with who set each. A field can be put back to the value that this branch had before, or, in an earlier
 * state, to the value that it has there.
 * @param {Page} page
 * @param {Seen} seen
 * @param {object} node
 * @param {Values} node.values the fields that are shown
 * @param {Values | null} node.now the fields in the newest state; null if the node was removed, or has another position
 * @param {Map<string, Origin>} node.origins
 * @param {string[]} node.changed the fields that a live change has just changed
 */
export function fields(page, seen, {values, now, origins, changed}) {
  const stored = seen.place.fields.filter((field) => field.access !== 'REAL_TIME');
  if (!stored.length) return nothing;
  /** @param {Field} field */
  const isSet = (field) => values[field.name] !== undefined || changed.includes(field.name);
  const unset = stored.filter((field) => !isSet(field));
  /** @param {Field} field */
  const row = (field) => {
    const {name} = field;
    const origin = origins.get(name);
    const earlier = seen.at ? values : origin?.before;
    const old = text(earlier?.[name]);
    const canPutBack =
      earlier && now && !field.key && !field.access && page.canWrite() && differing(earlier, now).includes(name);
    return html`<tr class="${changed.includes(name) ? 'flash' : ''} ${origin?.before ? '' : 'first'}">
      <th scope="row">${name}</th>
      <td>
        ${shown(values[name])}${
          now && text(now[name]) !== text(values[name])
            ? html` <small
                >${typeof now[name] === 'object' ? 'differs now' : `now ${text(now[name]) || 'not set'}`}</small
              >`
            : nothing
        }
      </td>
      <td class="who">${origin ? setBy(origin) : nothing}</td>
      <td class="do">
        ${
          canPutBack
            ? html`<button
                class="small"
                aria-label="Put back ${name}"
                title="Make ${name} ${old || 'unset'} again"
                @click=${page.action(() => edits.putBack(page, seen, now, field, earlier))}
              >
                Put back${old && old.length < 11 ? ` to ${old}` : nothing}
              </button>`
            : nothing
        }
      </td>
    </tr>`;
  };
  return html`<div class="panel">
    ${
      unset.length === stored.length
        ? html`<p class="empty">Not set: ${names(unset)}</p>`
        : html`<table class="fields">
            <thead>
              <tr>
                <th>Field</th>
                <th>Value</th>
                <th>Set by</th>
                <td class=${page.canWrite() ? 'do' : 'none'}></td>
              </tr>
            </thead>
            <tbody>
              ${stored.filter(isSet).map(row)}
            </tbody>
          </table>`
    }
    ${
      unset.length && unset.length < stored.length
        ? html`<details>
            <summary>${unset.length === 1 ? 'One field is' : `${unset.length} fields are`} not set</summary>
            ${names(unset)}
          </details>`
        : nothing
    }
  </div>`;
}
