// Branches and tags.
import {html, nothing} from '../lit/lit-html.js';
import {asProblem, get, Problem, send, withQuery} from '../client/api.js';
import * as places from '../client/places.js';
import {branchRights} from '../client/rights.js';
import {inStoredOrder} from '../widgets/direction.js';
import {entered, report, submitted} from '../widgets/dom.js';
import {commitLink} from '../widgets/values.js';
import {openProposals, proposalButton} from '../workflows/proposals.js';
import {divergences, standing} from './divergence.js';

/** @typedef {'branches' | 'tags'} Kind */

const ROWS = 100;

/**
 * Changes a branch or tag under a condition.
 * @param {string} method
 * @param {string} url
 * @param {Record<string, string>} conditions
 * @param {string} otherwise the text for the user if the condition does not hold
 */
async function write(method, url, conditions, otherwise) {
  try {
    await send(method, url, {conditions});
  } catch (problem) {
    throw asProblem(problem).status === 412 ? new Problem(412, otherwise) : problem;
  }
}

/**
 * Creates a branch or tag at the newest commit of the page's branch.
 * @param {Page} page
 * @param {Kind} kind
 * @param {string} name
 */
export const createRef = (page, kind, name) =>
  write(
    'PUT',
    withQuery(`/v1/${kind}`, {name, at: page.branch}),
    {'If-None-Match': '*'}, // or the server would move a tag, and nothing else may lead to its commit
    `There is a ${kind === 'tags' ? 'tag' : 'branch'} ${name} already; choose another name, or delete it first.`,
  );

/**
 * Previews the merge of a branch into that of the page.
 * @param {Page} page
 * @param {string} name
 */
export const merge = (page, name) =>
  page.preview({
    title: `Merge ${name} into ${page.branch}`,
    action: 'Merge',
    message: `Merge ${name}`,
    sides: [page.branch, name],
    // Commits on other branches do not update the page.
    request: async () => ({url: withQuery('/v1/merge', {rev: (await get('/v1/branches', {name})).id})}),
  });

/** @type {ViewLoader} */
export async function refsView(page, url) {
  const {branch} = page;
  const base = page.caller.branch;
  const begins = url.searchParams.get('begins') ?? '';
  // One name more than is shown tells whether there are others.
  /** @type {[Record<string, Commit>, Record<string, Commit>, Commit, Commit]} */
  const [listed, tags, head, baseHead] = await Promise.all([
    get('/v1/branches', {begins, limit: ROWS + 1}),
    get('/v1/tags', {begins, limit: ROWS + 1}),
    get('/v1/branches', {name: branch}),
    get('/v1/branches', {name: base}),
  ]);
  const pinned = Object.entries({[base]: baseHead, [branch]: head}).filter(([name]) => name.startsWith(begins));
  const branches = {...Object.fromEntries(pinned), ...listed};
  /** @type {(name: string) => Promise<[string, boolean]>} */
  const managed = async (name) => [name, (await branchRights(page, name)).may_manage_branch];
  const [standings, rights, deletable, open] = await Promise.all([
    divergences(branches, baseHead.id),
    branchRights(page),
    Promise.all(Object.keys(branches).map(managed)).then((all) => new Map(all)),
    openProposals(),
  ]);
  const proposed = new Map(open.filter(({into}) => into === branch).map((one) => [one.branch, one]));
  const asked = proposed.get(url.searchParams.get('merge') ?? '');
  if (asked) return {instead: places.link(`/proposals/${asked.id}`)};
  const {can_write, has_rules} = page.caller;
  /** @param {Record<string, Commit>} all */
  const hasMore = (all) => Object.keys(all).length > ROWS;
  /** @param {Event} event */
  const find = (event) => page.go(places.link('/branches', {begins: entered(submitted(event), 'begins')}));
  const search = html`<form class="pager" role="search" aria-label="Filter of names" @submit=${find}>
    <input
      name="begins"
      .value=${begins}
      autocomplete="off"
      dir="auto"
      placeholder="Names that begin with …"
      aria-label="Names that begin with"
    />
    <button>Find</button>
    ${begins ? html`<a href=${places.link('/branches', {})}>Back to the first page</a>` : nothing}
  </form>`;
  /** @type {(kind: Kind) => (event: Event) => Promise<void>} */
  const create = (kind) => async (event) => {
    const form = submitted(event);
    try {
      await createRef(page, kind, entered(form, 'ref')).finally(page.again);
      form.reset();
      report(form, '');
    } catch (problem) {
      report(form, asProblem(problem).message);
    }
  };
  /** @type {(kind: Kind, name: string, commit: Commit) => () => Promise<void>} */
  const remove = (kind, name, commit) =>
    page.action(async () => {
      if (!confirm(`Delete ${inStoredOrder(name)}? Commits that no other branch or tag reaches are dropped later.`))
        return;
      await write(
        'DELETE',
        withQuery(`/v1/${kind}`, {name}),
        {'If-Match': `"${commit.id}"`},
        `${name} was not deleted, because somebody changed it in the meantime. The list shows it as it is now.`,
      ).finally(page.again);
    });
  /** @type {(name: string, isBranch: boolean) => unknown} */
  const comparison = (name, isBranch) =>
    html`<a
      class="button small"
      href=${places.link('/compare', isBranch ? {from: branch, to: name, merge_base: '1'} : {from: name, to: branch})}
      >Compare with ${branch}</a
    >`;
  /** @param {string} name */
  const mergeButton = (name) =>
    html`<button
      class="small"
      aria-label="Merge into ${branch}: ${name}"
      @click=${page.action(() => merge(page, name))}
    >
      Merge into ${branch}
    </button>`;
  /** @type {(kind: Kind, name: string, commit: Commit) => unknown} */
  const row = (kind, name, commit) => {
    const isBranch = kind === 'branches';
    const [isShown, isBase] = [isBranch && name === branch, isBranch && name === base];
    const divergence = isBranch ? standings.get(name) : undefined;
    const proposal = isBranch && proposed.get(name);
    const isDone = isShown || (branch === base && divergence?.merged && divergence.behind > 0);
    return html`<div class="ref">
      <span class="name">
        <a class="item" href=${isBranch ? places.href('/', '', {branch: isBase ? '' : name}) : places.href('/', name)}
          ><bdi>${name}</bdi></a
        >
        ${isBase ? html`<span class="standing">default</span>` : standing(divergence, base)}
      </span>
      ${commitLink(commit)}
      <span class="do">
        ${isDone ? nothing : comparison(name, isBranch)}
        ${proposal ? proposalButton(proposal) : isBranch && !isDone && rights.may_write_branch ? mergeButton(name) : nothing}
        ${
          isShown || isBase || !(isBranch ? deletable.get(name) : can_write && !has_rules)
            ? nothing
            : html`<button class="small danger" aria-label="Delete ${name}" @click=${remove(kind, name, commit)}>
                Delete
              </button>`
        }
      </span>
    </div>`;
  };
  /** @type {(kind: Kind, one: string, all: Record<string, Commit>) => unknown} */
  const list = (kind, one, all) =>
    html`<div class="panel">
        ${Object.entries(all)
          .slice(0, ROWS)
          .map(([name, commit]) => row(kind, name, commit))}
        ${Object.keys(all).length ? nothing : html`<p class="empty">There are no ${kind}${begins && ` that begin with “${begins}”`}.</p>`}
        ${hasMore(all) ? html`<p class="empty">These are the first ${ROWS} ${kind}. To find others, enter the start of a name.</p>` : nothing}
      </div>
      ${
        (kind === 'tags' ? rights.may_tag : can_write)
          ? html`<form class="pager" @submit=${create(kind)}>
              <label>New ${one} <input name="ref" required autocomplete="off" /></label>
              <button>Create from ${branch}</button> <output role="alert"></output>
            </form>`
          : nothing
      }`;
  return {
    title: 'Branches and tags',
    pattern: '/**',
    commit: head.id,
    // The page of a branch cannot write to another one, so it leads here for its merge.
    start() {
      const name = url.searchParams.get('merge');
      if (!name) return;
      history.replaceState(history.state, '', places.link('/branches', {begins}));
      if (rights.may_write_branch) page.action(() => merge(page, name))();
    },
    content: html`<div class="head"><h1 tabindex="-1">Branches</h1></div>
      ${begins || hasMore(branches) || hasMore(tags) ? search : nothing} ${list('branches', 'branch', branches)}
      <h2>Tags</h2>
      ${list('tags', 'tag', tags)}`,
  };
}
