// The containers nearest to the root. Their keys are those that people know, and their children serve as examples.
import {html} from '../lit/lit-html.js';
import {leavesOf} from '../data/columns.js';
import {get, ifFound} from '../client/api.js';
import * as places from '../client/places.js';

const LISTS_MAX = 12;

/** How many single children are looked into for containers. */
const NODES_MAX = 8;

/**
 * Returns the root, and the containers that are in no other one, the longest first.
 * @param {string} at
 */
export async function topLists(at) {
  /** @type {{path: string, count: number}[]} */
  const lists = [];
  /** @type {Place} */
  const root = await get('/v1/schema', {path: '/', at});
  const nodes = ['/'];
  for (const node of nodes) {
    /** @type {Place} */
    const {children} = node === '/' ? root : await get('/v1/schema', {path: node, at});
    for (const {name, container, count = 0, set} of children) {
      if (container) lists.push({path: places.child(node, name), count});
      else if (set && nodes.length < NODES_MAX) nodes.push(places.child(node, name));
    }
  }
  const longest = lists.sort((one, other) => other.count - one.count).slice(0, LISTS_MAX);
  return {root, lists: longest.map(({path}) => path)};
}

/**
 * Returns the paths that a key would have in these containers: those with a node, and the others.
 * @param {string[]} lists
 * @param {string} key
 * @param {string} at
 */
export async function lookUp(lists, key, at) {
  const paths = lists.map((list) => places.child(list, places.segment(key)));
  /** @type {({exists: boolean} | null)[]} */
  const answers = await Promise.all(paths.map((path) => ifFound(get('/v1/exists', {path, at}))));
  return {
    present: paths.filter((_, i) => answers[i]?.exists),
    absent: paths.filter((_, i) => answers[i]?.exists === false),
  };
}

/**
 * Returns the removals among absent nodes, as far as one bounded request for each finds them.
 * @param {string[]} absent
 * @param {string} at
 */
export async function removals(absent, at) {
  /** @type {(Log | null)[]} */
  const logs = await Promise.all(
    // Only a page of a period ends early in a long history.
    absent.map((path) => ifFound(get('/v1/log', {path, at, since: '1970-01-01', limit: 1}))),
  );
  return absent.flatMap((path, i) => (logs[i]?.commits ?? []).map((commit) => ({path, commit})));
}

/**
 * Shows the forms of a search, with names and values of this tree.
 * @param {string[]} lists
 * @param {string} at
 */
export async function hints(lists, at) {
  const examples = [];
  for (const path of lists.slice(0, 3)) {
    /** @type {Items<ChildItem>} */
    const {items} = (await ifFound(get('/v1/tree', {path, at, limit: 1, etag: 'false'}))) ?? {items: []};
    const key = items.length ? places.name(items[0].key) : '';
    const leaves = [...leavesOf(items[0]?.value ?? {})].filter(
      ([, value]) => value !== key && /^[\w.:-]{2,24}$/.test(String(value)),
    );
    const [field, value] = leaves.find(([column]) => /^\w+$/.test(column)) ?? [];
    if (!field) continue;
    examples.push(
      [String(leaves.at(-1)?.[1]), 'a part of any key or value'],
      [`"${key}"`, 'a key as a text, so also the nodes that refer to it'],
      [places.child(path, items[0].key), 'this place'],
      [`${path}/* ${field}=${value}`, 'those with exactly this value'],
      [`${path}/* ${field}!=${value}`, 'the others; also <, <=, >, >=, and ~ for a regular expression'],
      [`${path}/* ${field}=null`, 'those without the field'],
    );
    break;
  }
  examples.push(['/**', 'all nodes']);
  return html`<h2>Ways to search</h2>
    <dl class="hints">
      ${examples.map(
        ([text, meaning]) =>
          html`<dt>
              <a href=${places.link('/find', {text, at})}><code>${text}</code></a>
            </dt>
            <dd>${meaning}</dd>`,
      )}
    </dl>`;
}
