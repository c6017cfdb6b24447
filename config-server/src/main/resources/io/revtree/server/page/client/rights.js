// The rights of the user, as the server states them. They decide which controls are shown; the server judges each write itself.
import {get, ifFound, withQuery} from './api.js';
import * as places from './places.js';

/** The number of children that one request names, so that its URL stays short. */
const CHILDREN_MAX = 50;

/** @type {Rights} */
const NONE = {read: 'none', write: 'none', propose: 'none', reveal: 'none', protect: 'none'};

/** @type {RightsAnswer} */
const NOTHING = {may_write_branch: false, may_manage_branch: false, may_tag: false, rights: NONE, children: {}};

/**
 * The answers of the server by their URLs.
 * @type {Map<string, Promise<RightsAnswer | null>>}
 */
const answers = new Map();

/** Drops the answers, because the server's rules may have changed. */
export const forgetRights = () => answers.clear();

/**
 * Returns whether a right holds for the own fields of a node, or for all of a container.
 * @param {Extent} extent
 */
export const covers = (extent) => extent === 'node' || extent === 'all';

/**
 * Returns whether a change of a place must be proposed, because the place is protected or the user lacks the right to write it.
 * @param {Rights} rights
 */
export const needsReview = ({protect, write, propose}) => covers(protect) || (covers(propose) && !covers(write));

/**
 * Returns the rights on a server without a policy, where they are the same at every place.
 * @param {Caller} caller
 * @returns {RightsAnswer}
 */
function byRole({can_write, can_reveal}) {
  const write = can_write ? 'all' : 'none';
  return {
    may_write_branch: can_write,
    may_manage_branch: can_write,
    may_tag: can_write,
    rights: {read: 'all', write, propose: write, reveal: can_reveal ? 'all' : 'none', protect: 'none'},
    children: {},
  };
}

/**
 * @param {Page} page
 * @param {string} branch
 * @param {string} path
 * @param {string[]} children segments below the path
 * @returns {Promise<RightsAnswer>}
 */
async function ask({caller}, branch, path, children = []) {
  if (!caller.has_policy) return byRole(caller);
  const url = withQuery('/v1/rights', {branch, path, child: children});
  let answer = answers.get(url);
  if (!answer) {
    answer = ifFound(get(url));
    answer.catch(() => answers.delete(url));
    answers.set(url, answer);
  }
  return (await answer) ?? NOTHING;
}

/**
 * Returns the rights to write on a branch, to create or delete it, and to create tags.
 * @param {Page} page
 * @returns {Promise<BranchRights>}
 */
export const branchRights = async (page, branch = page.branch) =>
  page.caller.has_rules ? ask(page, branch, '/') : byRole(page.caller);

/**
 * Returns the rights at one place.
 * @param {Page} page
 * @param {string} path
 */
export const rightsAt = async (page, path, branch = page.branch) => (await ask(page, branch, path)).rights;

/**
 * Returns a function that has the rights at some places. Siblings share a request.
 * @param {Page} page
 * @param {string[]} paths
 * @returns {Promise<(path: string) => Rights>}
 */
export async function rightsAtEach(page, paths, branch = page.branch) {
  if (!page.caller.has_policy) return () => byRole(page.caller).rights;
  /** @type {Map<string, Rights>} */
  const found = new Map();
  /** @type {Map<string, string[]>} */
  const siblings = new Map();
  const requests = [];
  for (const path of new Set(paths)) {
    const [parent, name] = [places.above(path), places.segments(path).at(-1)];
    if (!name) requests.push(rightsAt(page, path, branch).then((rights) => found.set(path, rights)));
    else if (!siblings.get(parent)?.push(name)) siblings.set(parent, [name]);
  }
  for (const [parent, names] of siblings) {
    for (let first = 0; first < names.length; first += CHILDREN_MAX) {
      requests.push(
        ask(page, branch, parent, names.slice(first, first + CHILDREN_MAX)).then(({children}) => {
          for (const [name, rights] of Object.entries(children)) found.set(places.child(parent, name), rights);
        }),
      );
    }
  }
  await Promise.all(requests);
  return (path) => found.get(path) ?? NONE;
}

/**
 * Returns whether the user may write the places of all changes or propose that, as reverting them requires.
 * @param {Page} page
 * @param {{path: string}[]} changes
 */
export async function mayWriteAll(page, changes, branch = page.branch) {
  if (!page.caller.has_rules) return page.caller.can_write;
  const paths = changes.map(({path}) => path);
  const rightsOf = await rightsAtEach(page, paths, branch);
  return paths.length > 0 && paths.every((path) => covers(rightsOf(path).propose));
}

/**
 * Returns whether the user may add a child with a key of their choice to a container.
 * @param {Page} page
 * @param {string} path
 * @param {string[]} [key] the names of the fields of the key
 */
export async function mayAdd(page, path, key) {
  const {propose} = await rightsAt(page, path);
  if (propose !== 'below' || !key) return covers(propose);
  // A rule for every child also holds for an arbitrary one. Zero is a text, a number and an enum's value.
  return covers((await rightsAt(page, places.child(path, key.map(() => '0').join(',')))).propose);
}

/**
 * Returns whether the user may pause a reconciler and steer its roll-outs.
 * @param {Page} page
 * @param {string} name
 */
export const maySteer = ({caller}, name) => caller.role === 'admin' || Boolean(caller.steers?.includes(name));
