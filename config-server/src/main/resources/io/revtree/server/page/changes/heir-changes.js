// The effective changes of the nodes that inherit: a card for each group of equal ones.
import {html, nothing} from '../lit/lit-html.js';
import {number, some} from '../data/texts.js';
import {enumeration} from '../widgets/layers.js';
import {card} from './changes.js';

/** @param {Preview} change */
export function heirChanges({heirs}) {
  if (!heirs) return nothing;
  const {count, groups, partial} = heirs;
  const unlisted = groups.reduce((rest, group) => rest - group.count, count);
  /** @param {(typeof groups)[number]} group */
  const groupCard = ({count: size, paths, change}) => {
    const others = enumeration(
      paths.slice(1).map((path) => html`<bdi>${path}</bdi>`),
      size - 1,
    );
    return card(change, groups.length, {
      isLinked: false,
      addition:
        size > 1 ? html`<b>and ${number(size - 1)} more: the same change in ${some(size, 'node')}</b>` : nothing,
      footer:
        size > 1
          ? html`<details>
              <summary>The other nodes</summary>
              ${others}
            </details>`
          : nothing,
    });
  };
  return html`<div class="heir-changes">
    <h2>Effective changes${count ? ` of ${some(count, 'node')}` : ''}</h2>
    ${partial ? html`<p class="effect">Nodes that you cannot fully read are not listed, and may change too.</p>` : nothing}
    <ol class="changes">
      ${groups.map(groupCard)}
    </ol>
    ${unlisted ? html`<p class="note">… and ${some(unlisted, 'node')} with other changes.</p>` : nothing}
  </div>`;
}
