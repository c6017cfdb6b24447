// The violations that checks have found in a change.
import {html, nothing} from './lit/lit-html.js';
import {changedFields, changes} from './changes.js';

/**
 * Returns whether a violation is about a field of its node, or about a part of that field.
 * @type {(violation: Violation, name: string) => boolean}
 */
const isAt = ({field}, name) => field?.split(/[.[]/)[0] === name;

/**
 * Returns the sentence that says why a change cannot be committed.
 * @param {Preview} preview
 */
export const verdict = ({violation_count: count}) =>
  `This cannot be committed: the checks found ${count === 1 ? 'a violation' : `${count.toLocaleString('en')} violations`}.`;

/**
 * Shows violations, each with as much of its place as the reader does not see beside it.
 * @param {Violation[]} violations
 * @param {(violation: Violation) => string} placeOf
 */
function list(violations, placeOf) {
  /** @param {Violation} one */
  const line = (one) =>
    html`<li>
      ${placeOf(one) ? html`<b><bdi>${placeOf(one)}</bdi></b>` : nothing} ${one.message} <small>${one.rule}</small>
    </li>`;
  return violations.length
    ? html`<ul class="violations">
        ${violations.map(line)}
      </ul>`
    : nothing;
}

/**
 * Shows the violations of one field; for the empty name, all of them.
 * @type {(violations: Violation[], name: string) => unknown}
 */
export const atField = (violations, name) =>
  list(
    violations.filter((one) => !name || isAt(one, name)),
    ({field = ''}) => (field === name ? '' : field),
  );

/**
 * Shows the changes of a dry run with its violations: below their fields if these have changed, and above all changes
 * otherwise. Changes with violations come first.
 * @param {Preview} preview
 */
export function checkedChanges({changes: all, change_count, violations, violation_count}) {
  /** @param {Change} change */
  const within = (change) =>
    violations.filter((one) => one.path === change.path && changedFields(change).some((name) => isAt(one, name)));
  const placed = new Set(all.flatMap(within));
  const others = violations.filter((one) => !placed.has(one));
  const ordered = [...all.filter((change) => within(change).length), ...all.filter((change) => !within(change).length)];
  const untold = violation_count - violations.length;
  return html`${list(others, ({path, field}) => (field ? `${path} ${field}` : path))}
  ${untold ? html`<p class="note">${untold.toLocaleString('en')} more violations are not shown.</p>` : nothing}
  ${changes(ordered, change_count, {isLinked: false, noteOf: (change, name) => atField(within(change), name)})}`;
}
