// A large change in few words: its numbers, its effect on reconcilers, and a card for each group of changes.
import {html, nothing} from '../lit/lit-html.js';
import {number, some} from '../data/texts.js';
import {card} from './changes.js';

/**
 * Shows the numbers of nodes by the kind of their change.
 * @param {ChangeSummary} summary
 */
export const counts = ({removed, moved, updated, added}) =>
  html`<p class="kinds">
    ${Object.entries({removed, renamed: moved, changed: updated, added})
      .filter(([, count]) => count)
      .map(([kind, count]) => html`<span class=${kind}><b class="kind">${number(count)} ${kind}</b></span> `)}
  </p>`;

/**
 * Says how many targets of each reconciler a change makes due.
 * @param {Preview} change
 */
export const effects = ({reach = [], advice = []}) =>
  reach.map(({reconciler, targets, removed, added, moved, partial, unknown}) => {
    const kinds = Object.entries({removed, renamed: moved, added})
      .filter(([, count]) => count)
      .map(([kind, count]) => `${number(count)} ${kind}`);
    const isAdvised = advice.some(({code, place}) => code === 'renames-target' && place === reconciler);
    const count = some(targets, 'target') + (kinds.length ? ` (${kinds.join(', ')})` : '');
    return html`<p class="effect ${targets > 1 || removed || moved || unknown ? '' : 'slight'}">
      Reach of
      <b><bdi>${reconciler}</bdi>: ${unknown ? 'an unknown number of targets' : count}</b
      >${partial ? ', not counting any that you may not read' : nothing}.
      ${moved && !isAdvised ? html`A renamed target is removed first, and then added. A driver that ignores <code>moved_to</code> may wipe its device in between.` : nothing}
    </p>`;
  });

/**
 * Shows groups, each by its first change.
 * @param {ChangeGroup[]} groups
 * @param {(group: ChangeGroup, index: number) => unknown} membersOf returns the way to all changes of a group that has several
 */
export function groupCards(groups, membersOf = () => nothing) {
  /** @type {(group: ChangeGroup, index: number) => unknown} */
  const groupCard = (group, index) => {
    const {kind, count, change, to, references} = group;
    const footer = count > 1 ? membersOf(group, index) : nothing;
    if (kind === 'MOVE') {
      return html`<li class="renamed">
        <div class="place">
          <span class="kind">renamed</span> <bdi>${change.path}</bdi> to
          <bdi>${to}</bdi
          >${references ? html`, <b>${some(references, 'reference')} ${references === 1 ? 'follows' : 'follow'}</b>` : nothing}
        </div>
        ${footer}
      </li>`;
    }
    const others =
      kind === 'UPDATE'
        ? `and ${number(count - 1)} more: the same edit in ${some(count, 'node')}`
        : `with ${some(count - 1, 'node')} inside`;
    return card(change, groups.length, {
      isLinked: false,
      footer,
      addition: count > 1 ? html`<b>${others}</b>` : nothing,
    });
  };
  return html`<ol class="changes">
    ${groups.map(groupCard)}
  </ol>`;
}
