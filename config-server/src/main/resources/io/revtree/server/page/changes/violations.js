// The violations that rules and checks have found in a change or in a state.
import {html, nothing} from '../lit/lit-html.js';
import {grouped} from '../data/grouped.js';
import {withoutSealed} from '../data/sealed.js';
import {number} from '../data/texts.js';
import * as places from '../client/places.js';
import {withCommands} from '../widgets/sentences.js';
import {changedFields, changes} from './changes.js';

/**
 * Returns the field of its node that a violation is in; empty for the node as a whole. It can also be the name of a oneof.
 * @param {Violation} violation
 */
export const topField = ({field = ''}) => field.split(/[.[]/)[0];

/** @param {number} count */
export const counted = (count) => (count === 1 ? 'a violation' : `${number(count)} violations`);

/**
 * Returns the sentence that says why a change cannot be committed.
 * @param {Preview} preview
 */
export const verdict = ({violation_count}) => `This cannot be committed: the checks found ${counted(violation_count)}.`;

/**
 * Shows violations, each with its field path, its value, its message and its rule.
 * @param {Violation[]} violations
 * @param {(violation: Violation) => unknown} placeOf returns the path or the line, where the reader does not see it
 */
export function list(violations, placeOf = () => nothing) {
  /** @param {Violation} one */
  const line = (one) =>
    html`<li>
      ${placeOf(one)} ${one.field ? html`<b><bdi>${one.field}</bdi></b>` : nothing}
      ${one.value === undefined ? nothing : html`${one.field ? '= ' : ''}<code><bdi>${withoutSealed(one.value)}</bdi></code>`}
      <span>${withCommands(one.message)}</span> <small>${one.rule}</small>
    </li>`;
  return violations.length
    ? html`<ul class="violations">
        ${violations.map(line)}
      </ul>`
    : nothing;
}

/**
 * Shows the path of a violation as a link. A new tab keeps the input of this one. A program's check can name anything.
 * @param {Violation} violation
 */
export const linkAside = ({path}) =>
  path.startsWith('/')
    ? html`<a href=${places.href(path)} target="_blank" title="Opens in a new tab"><bdi>${path}</bdi></a>`
    : html`<bdi>${path}</bdi>`;

/**
 * Says how many violations an answer only counts.
 * @param {Violations} found
 */
export const untold = ({violations, violation_count: count}) =>
  count > violations.length
    ? html`<p class="note">${number(count - violations.length)} more violations are not shown.</p>`
    : nothing;

/**
 * Shows the changes of a dry run with its violations: below their fields if these have changed, at the end of their node if
 * that has changed, and above all changes otherwise. Changes with violations come first.
 * @param {Preview} preview
 */
export function checkedChanges(preview) {
  const {changes: all, change_count, violations} = preview;
  const byPath = grouped(violations, ({path}) => path);
  const changed = new Set(all.map(({path}) => path));
  const others = violations.filter(({path}) => !changed.has(path));
  const ordered = [...all.filter(({path}) => byPath.has(path)), ...all.filter(({path}) => !byPath.has(path))];
  /** @type {(change: Change, name: string) => unknown} */
  const noteOf = (change, name) => {
    const own = byPath.get(change.path) ?? [];
    const rows = own.length && !name ? changedFields(change) : [];
    return list(own.filter((one) => (name ? topField(one) === name : !rows.includes(topField(one)))));
  };
  return html`${list(others, linkAside)} ${untold(preview)}
  ${changes(ordered, change_count, {isLinked: false, noteOf, schema: preview.schema_changes})}`;
}
