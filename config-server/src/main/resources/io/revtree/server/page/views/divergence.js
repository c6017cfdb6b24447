// How far branches are ahead of the server's own branch, and behind it.
import {html, nothing} from '../lit/lit-html.js';
import {number} from '../data/texts.js';
import {get} from '../client/api.js';

/** How many revisions the server counts in one request. */
const AT_ONCE = 50;

/**
 * Returns the divergence of each branch from a base, by the names of the branches.
 * @param {Record<string, Commit>} branches
 * @param {string} base
 * @returns {Promise<Map<string, Divergence>>}
 */
export async function divergences(branches, base) {
  const ids = [...new Set(Object.values(branches).map(({id}) => id))];
  /** @type {Map<string, Divergence>} */
  const byId = new Map();
  for (let i = 0; i < ids.length; i += AT_ONCE) {
    /** @type {Items<Divergence>} */
    const {items} = await get('/v1/divergence', {base, rev: ids.slice(i, i + AT_ONCE)});
    for (const item of items) byId.set(item.rev, item);
  }
  return new Map(Object.entries(branches).map(([name, {id}]) => [name, /** @type {Divergence} */ (byId.get(id))]));
}

/** @type {(count: number, isExact: boolean, word: string) => string} */
const counted = (count, isExact, word) => (count ? `${number(count)}${isExact ? '' : '+'} ${word}` : '');

/**
 * Shows a divergence in a few words. A branch at the commit of its base is even with it; that says more than "merged".
 * @param {Divergence | undefined} divergence
 * @param {string} base
 */
export function standing(divergence, base) {
  if (!divergence) return nothing;
  const {ahead, behind, ahead_exact, behind_exact, merged} = divergence;
  const counts = [counted(ahead, ahead_exact, 'ahead'), counted(behind, behind_exact, 'behind')].filter(Boolean);
  const cut = ahead_exact && behind_exact ? '' : '. The count stopped early, so there may be more on both sides';
  return html`<span class="standing" title="Commits, compared with ${base}${cut}"
    >${merged && behind ? html`<span class="badge">merged</span> ` : nothing}${counts.join(', ') || `even with ${base}`}</span
  >`;
}
