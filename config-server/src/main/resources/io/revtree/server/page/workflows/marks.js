// The marks of reconcilers: a word and a shape for the state of a target, for the targets below a place, and for a commit.
import {html, nothing} from '../lit/lit-html.js';
import {grouped} from '../data/grouped.js';
import {number, some, withoutColours} from '../data/texts.js';
import {get, ifFound, withQuery} from '../client/api.js';
import * as places from '../client/places.js';
import {exactTime} from '../widgets/values.js';
import {follow, hasTargets, reconcilersOf, routeOf, showFeed, status} from './status.js';

/** The length from which a URL takes no further child. Proxies refuse URLs from 8 KB on. */
const CHILDREN_LENGTH_MAX = 5000;

/** @typedef {Mark & {reconciler: string}} NamedMark */
/** @typedef {import('./status.js').Feed<NamedMark[]> | null} MarksFeed */

/**
 * Shows a text with the shape and the colour of a state.
 * @param {TargetState | 'STOPPED' | 'PAUSED' | 'ROLLED-BACK'} state
 * @param {unknown} text
 * @param {string} [title]
 */
export const mark = (state, text = state.toLowerCase(), title = undefined) =>
  html`<span class="mark ${state.toLowerCase()}" title=${title ?? nothing}>${text}</span>`;

/**
 * Shows the numbers of targets that are not applied, or that all are.
 * @param {{due: number, failing: number, drifted: number, exact?: boolean}} counts
 */
export function tally({due, failing, drifted, exact = true}) {
  /** @type {(state: TargetState, count: number, word: string) => unknown} */
  const part = (state, count, word) => (count ? mark(state, `${number(count)}${exact ? '' : '+'} ${word}`) : nothing);
  if (!due && !drifted) return exact ? mark('APPLIED', 'all applied') : nothing;
  return html`${part('DUE', due - failing, 'due')} ${part('FAILED', failing, 'failing')}
  ${part('DRIFTED', drifted, 'drifted')}`;
}

/**
 * Shows the distance of a time from the server's present, such as 40 s or 3 h.
 * @param {string} iso
 */
export function span(iso) {
  const seconds = Math.ceil(Math.abs(secondsUntil(iso)));
  const [size, unit] =
    seconds < 120 ? [1, 's'] : seconds < 7200 ? [60, 'min'] : seconds < 172_800 ? [3600, 'h'] : [86_400, 'days'];
  return html`<time datetime=${iso} title=${exactTime(iso)}>${Math.floor(seconds / size)} ${unit}</time>`;
}

/** @param {string} iso */
export const secondsUntil = (iso) => (Date.parse(iso) - Date.now() - status.skewMillis) / 1000;

/**
 * Shows the name of a reconciler where the branch has several.
 * @param {string} name
 */
function nameIfNeeded(name) {
  const branch = status.reconcilers.find((one) => one.name === name)?.branch ?? '';
  return reconcilersOf(branch).length > 1 ? html`<small>${name}</small> ` : nothing;
}

/**
 * Reads the marks that the reconcilers of a branch have for a place and for some of its children.
 * @param {string} branch
 * @param {string} path
 * @param {string[]} children
 * @returns {Promise<NamedMark[]>}
 */
export async function readMarks(branch, path, children) {
  const queries = [''];
  for (const child of children) {
    if (queries[queries.length - 1].length > CHILDREN_LENGTH_MAX) queries.push('');
    queries[queries.length - 1] += `&child=${encodeURIComponent(child)}`; // withQuery would drop the empty key
  }
  const url = withQuery('/v1/reconcilers', {path});
  /** @type {(Reconcilers | null)[]} */
  const answers = await Promise.all(queries.map((query) => ifFound(get(url + query))));
  return answers
    .flatMap((answer) => answer?.items ?? [])
    .filter((one) => one.branch === branch && !one.problem && hasTargets(one))
    .flatMap(({name, marks = []}) => marks.map((one) => ({...one, reconciler: name})));
}

/**
 * Leaves out the places that are deeper than all targets, once the reconcilers are known. That saves a request for each parent.
 * @type {(branch: string, paths: string[]) => string[]}
 */
export function markable(branch, paths) {
  const depths = reconcilersOf(branch).map(({pattern = '/**'}) =>
    pattern.includes('**') ? Infinity : places.segments(pattern).length,
  );
  const depthMax = depths.length ? Math.max(...depths) : Infinity;
  return paths.filter((path) => path !== '/' && places.segments(path).length <= depthMax);
}

/**
 * Reads the marks of some places. A place inside a target has no status of its own.
 * @type {(branch: string, paths: string[]) => Promise<NamedMark[]>}
 */
export async function readOwnMarks(branch, paths) {
  const reads = [...grouped(markable(branch, paths), places.above)].map(async ([parent, children]) => {
    const marks = await readMarks(
      branch,
      parent,
      children.flatMap((path) => places.segments(path).slice(-1)),
    );
    return marks.filter((one) => one.path !== parent && (one.target ?? one.path) === one.path);
  });
  return (await Promise.all(reads)).flat();
}

/**
 * The statuses that a table filters and sorts by, the most urgent first. Each has its test of the marks of one place.
 * @type {Map<string, (marks: Mark[]) => boolean>}
 */
export const STATUSES = new Map([
  ['failing', (marks) => marks.some(({failing}) => failing)],
  ['drifted', (marks) => marks.some(({drifted}) => drifted)],
  ['due', (marks) => marks.some(({due, failing}) => due > failing)],
  ['not applied', (marks) => marks.some(({due, drifted}) => due || drifted)],
  ['applied', (marks) => marks.every(({due, drifted, exact}) => exact && !due && !drifted)],
]);

/**
 * Follows the marks of some places; returns null if they have none.
 * @param {Page} page
 * @param {string} name the path or the pattern that the places belong to
 * @param {string[]} paths
 * @returns {Promise<MarksFeed>}
 */
export async function followMarks({branch}, name, paths) {
  if (!paths.length) return null;
  const feed = await follow(branch, `children ${name}`, () => readOwnMarks(branch, paths));
  return feed?.data?.length === 0 ? null : feed;
}

/**
 * Shows the marks of one child.
 * @param {MarksFeed} feed
 * @param {string} path
 */
export const childMarks = (feed, path) =>
  showFeed(feed, (marks) =>
    marks
      .filter((one) => one.path === path)
      .map(
        (one) =>
          html`<span class="marks"
            >${nameIfNeeded(one.reconciler)}${one.state ? mark(one.state, undefined, one.error && withoutColours(one.error)) : tally(one)}</span
          >`,
      ),
  );

/** @typedef {{reconciler: string, arrivals: Arrival[]}[]} Arrivals */

/**
 * Follows how far commits have arrived.
 * @param {string | null} branch the branch whose reconcilers are asked; null for all
 * @param {Commit[]} commits at most 100
 */
export async function followArrivals(branch, commits) {
  if (!commits.length) return null;
  const rev = commits.map(({id}) => id);
  /** @param {Reconciler} one */
  const ask = async ({name}) => {
    /** @type {Items<Arrival> | null} */
    const answer = await ifFound(get(`${routeOf(name)}/arrivals`, {rev, own: 'true'}));
    return {reconciler: name, arrivals: answer?.items ?? []};
  };
  const read = () =>
    Promise.all((branch === null ? status.reconcilers : reconcilersOf(branch)).filter((one) => !one.problem).map(ask));
  return follow(branch, 'arrivals', read);
}

/**
 * Returns the progress of a commit for each reconciler whose branch has it.
 * @param {Arrivals} all
 * @param {Commit} commit
 */
export const arrivalsOf = (all, {id}) =>
  all.flatMap(({reconciler, arrivals}) =>
    arrivals.filter((one) => one.commit === id && one.on_branch).map((one) => ({...one, reconciler})),
  );

/**
 * Shows the progress of a commit in a few words. Only the targets that it has made due count.
 * @param {Arrival} arrival
 */
export function progress({complete, own, taken_back_by}) {
  if (taken_back_by)
    return mark('ROLLED-BACK', 'rolled back', `Commit ${taken_back_by.slice(0, 12)} rolled this one back`);
  if (!own) return complete ? mark('APPLIED', 'applied') : html`<small>targets not counted</small>`;
  const {targets, waiting, failing, partial} = own;
  if (!targets) return html`<small>${partial ? 'no readable target' : 'no target'}</small>`;
  const share = `applied to ${number(targets - waiting)} of ${partial ? 'your ' : ''}${some(targets, 'target')}`;
  const title = `The targets that this commit affects${partial ? '; those that you may not read count only until they are applied' : ''}`;
  return html`${mark(waiting ? 'DUE' : 'APPLIED', share, title)}
  ${failing ? mark('FAILED', `${number(failing)} failing`) : nothing}`;
}

/**
 * Lists the first targets that a commit has made due.
 * @param {Arrival & {reconciler: string}} arrival
 */
export function ownTargets({own, reconciler, taken_back_by}) {
  if (!own?.first.length || taken_back_by) return nothing;
  const branch = status.reconcilers.find(({name}) => name === reconciler)?.branch;
  const further = own.targets - own.first.length;
  return html`<ul class="own-targets">
    ${own.first.map(
      ({path, state}) =>
        html`<li>
          ${mark(state, state === 'FAILED' ? 'failing' : undefined)}
          <a href=${places.href(path, '', {branch})}><bdi>${path}</bdi></a>
        </li>`,
    )}
    ${further ? html`<li><small>and ${number(further)} more</small></li>` : nothing}
  </ul>`;
}

/**
 * Shows the progress of a commit in a list of commits.
 * @param {import('./status.js').Feed<Arrivals> | null} feed
 * @param {Commit} commit
 */
export const commitMarks = (feed, commit) =>
  showFeed(feed, (all) =>
    arrivalsOf(all, commit).map(
      (one) => html`<span class="marks">${nameIfNeeded(one.reconciler)}${progress(one)}</span>`,
    ),
  );
