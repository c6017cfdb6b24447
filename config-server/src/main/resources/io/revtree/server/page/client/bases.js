// The commit that a change is made from. It is the newest one while the place is as the user saw it, because a prune can
// drop the commit that was seen.
import {asProblem, Problem, tagOf} from './api.js';

/**
 * Returns the entity tag of a place in a commit. A position means something only in its list, so it has the list's tag.
 * A container has no own fields, and only its whole tag is known without reading all children.
 * @param {Place} place
 * @param {string} at
 * @param {keyof Tags} scope
 */
const tag = ({path, list, container}, at, scope) =>
  tagOf('/v1/tree', {path: list ?? path, at, depth: list || container || scope === 'whole' ? 'all' : 0});

/**
 * @param {Place} place
 * @param {string} at
 * @returns {Promise<Tags>}
 */
export async function tagsOf(place, at) {
  const [own, whole] = await Promise.all([tag(place, at, 'own'), tag(place, at, 'whole')]);
  return {own, whole};
}

/**
 * Returns the base commit for a change of a place.
 * @param {Seen} seen
 * @param {string} newest
 * @param {keyof Tags} scope what the change replaces
 */
export async function baseOf({place, head, tags}, newest, scope) {
  return head !== newest && tags?.[scope] && tags[scope] === (await tag(place, newest, scope)) ? newest : head;
}

/**
 * Returns the problem to show for what a change of a place has thrown.
 * @param {Seen} seen
 * @param {unknown} caught
 */
export function explained({place, head}, caught) {
  const problem = asProblem(caught);
  if (!problem.isAboutPruned(head)) return problem;
  return new Problem(
    410,
    `${place.list ?? place.path} has changed, and the state that you saw was pruned, so the changes cannot be merged. ` +
      'Nothing was saved. Copy your input, reload the page, and make the change again.',
  );
}
