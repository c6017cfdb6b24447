// Reverting whole commits.
import {withShortIds} from '../data/messages.js';
import {withQuery} from '../client/api.js';
import * as places from '../client/places.js';

/**
 * Previews one commit that reverts some commits. The preview offers to commit or to propose it.
 * @param {Page} page
 * @param {{id: string, message?: string}[]} commits at least one, in any order
 */
export function revert(page, commits) {
  const ids = [...new Set(commits.map(({id}) => id))];
  const subject = ids.length === 1 && commits[0].message?.split('\n')[0];
  return page.preview({
    title: ids.length === 1 ? 'Revert this commit' : `Revert ${ids.length} commits`,
    action: 'Revert',
    message: subject ? `Revert "${withShortIds(subject)}"` : `Revert ${ids.map((id) => places.revision(id)).join(' ')}`,
    sides: ['what is there', 'what was before'],
    request: () => ({url: withQuery('/v1/revert', {rev: ids})}),
  });
}
