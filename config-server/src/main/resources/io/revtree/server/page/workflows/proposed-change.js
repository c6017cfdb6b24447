// The nodes that a proposal changes. A reviewer can reach each of them, however many they are.
import {html, nothing} from '../lit/lit-html.js';
import {get, Problem} from '../client/api.js';
import {withNodes} from '../client/conflict-sides.js';
import * as places from '../client/places.js';
import {further} from '../widgets/further.js';
import {changes} from '../changes/changes.js';
import {conflictList} from '../changes/conflicts.js';
import {groupCards} from '../changes/groups.js';
import {linkAside, list, untold} from '../changes/violations.js';

/** The number of changes that one request reads. */
const CHANGES = 100;

/** The parameters of a review that has groups in place of its changes. */
export const IN_GROUPS = {summary: 'true', changes: 0};

/**
 * Shows the first groups, and the buttons that read the other groups and the changes of each.
 * @param {Review} review
 */
function pages({proposal, head, change, summary}) {
  const key = `${head} ${change.change_id}`;
  /** @param {Query} parameters */
  const read = async (parameters) => {
    /** @type {Review} */
    const next = await get(`/v1/proposals/${proposal.id}`, parameters);
    if (next.head !== head || next.change.change_id !== change.change_id)
      throw new Problem(409, 'The proposal has changed. The new change appears in a moment.');
    return next;
  };
  /** @type {(count: number, group?: number) => unknown} */
  const members = (count, group) =>
    further({
      key: `${key} ${group}`,
      from: 0,
      count,
      async read(offset) {
        const found = (await read({group, offset, changes: CHANGES})).change.changes;
        return {length: found.length, content: changes(found, found.length, {isLinked: false})};
      },
    });
  if (!summary)
    return html`<p class="effect">
        This change is too large to be grouped, so removals are not listed first. Check all of it.
      </p>
      ${members(change.change_count)}`;
  /** @type {(groups: ChangeGroup[], offset: number) => unknown} */
  const cards = (groups, offset) => groupCards(groups, ({count}, index) => members(count, offset + index));
  const otherGroups = further({
    key,
    from: summary.groups.length,
    count: summary.group_count,
    async read(offset) {
      const found = (await read({...IN_GROUPS, group_offset: offset})).summary?.groups ?? [];
      return {length: found.length, content: cards(found, offset)};
    },
  });
  return html`${cards(summary.groups, 0)}${otherGroups}`;
}

/** @param {Review} review */
export function proposedChange(review) {
  const {proposal, head, change, has_hidden} = review;
  const hidden = has_hidden
    ? html`<p class="protected">The change has parts that you may not read. They are left out.</p>`
    : nothing;
  if (change.conflicts.length) {
    return html`${hidden}
      <p class="problem">
        The branch <bdi>${proposal.into}</bdi> has changed the same values since. Make the change again, or merge
        <bdi>${proposal.into}</bdi> into
        <a href=${places.href('/', '', {branch: proposal.branch})}><bdi>${proposal.branch}</bdi></a
        >.
      </p>
      ${conflictList(withNodes(change.conflicts), [proposal.into, 'the proposal'])}`;
  }
  if (change.change_count || change.violation_count || change.schema_changes?.length) {
    return html`${hidden}${list(change.violations, linkAside)}${untold(change)}
    ${change.change_count ? pages(review) : nothing}`;
  }
  if (has_hidden) return hidden;
  return html`<p class="empty panel">
    ${head ? 'There is no difference.' : 'The change is not known, because its branch is gone.'}
  </p>`;
}
