// Branches and tags.
import {html, nothing} from './lit/lit-html.js';
import {asProblem, get, Problem, send, withQuery} from './api.js';
import {entered, report, submitted} from './dom.js';
import * as places from './places.js';
import {commitLink} from './values.js';

/** @typedef {'branches' | 'tags'} Kind */

const ROWS = 100;

/**
 * Changes a branch or tag under a condition, and shows the list again.
 * @param {Page} page
 * @param {{method: string, kind: Kind, name: string, conditions: Record<string, string>}} request
 * @param {string} otherwise the text for the user if the condition does not hold
 */
async function write(page, {method, kind, name, conditions}, otherwise) {
  try {
    await send(method, withQuery(`/v1/${kind}`, {name, at: method === 'PUT' ? page.branch : ''}), {conditions});
  } catch (problem) {
    throw asProblem(problem).status === 412 ? new Problem(412, otherwise) : problem;
  } finally {
    await page.again();
  }
}

/** @type {ViewLoader} */
export async function refsView(page, url) {
  const {branch} = page;
  const begins = url.searchParams.get('begins') ?? '';
  // One name more than is shown tells whether there are others.
  /** @type {[Record<string, Commit>, Record<string, Commit>, Commit]} */
  const [listed, tags, head] = await Promise.all([
    get('/v1/branches', {begins, limit: ROWS + 1}),
    get('/v1/tags', {begins, limit: ROWS + 1}),
    get('/v1/branches', {name: branch}),
  ]);
  const branches = branch.startsWith(begins) ? {[branch]: head, ...listed} : listed;
  /** @param {Record<string, Commit>} all */
  const hasMore = (all) => Object.keys(all).length > ROWS;
  /** @param {Event} event */
  const find = (event) => page.go(places.link('/branches', {begins: entered(submitted(event), 'begins')}));
  const search = html`<form class="pager" role="search" @submit=${find}>
    <input
      name="begins"
      .value=${begins}
      autocomplete="off"
      dir="auto"
      placeholder="Names that begin with …"
      aria-label="Names that begin with"
    />
    <button>Find</button>
    ${begins ? html`<a href=${places.link('/branches', {})}>Show from the first</a>` : nothing}
  </form>`;
  /** @type {(kind: Kind, one: string) => (event: Event) => Promise<void>} */
  const create = (kind, one) => async (event) => {
    const form = submitted(event);
    const name = entered(form, 'ref');
    try {
      // Without the condition, the server would move a tag, and nothing else may lead to its commit.
      await write(
        page,
        {method: 'PUT', kind, name, conditions: {'If-None-Match': '*'}},
        `There is a ${one} ${name} already; choose another name, or delete it first.`,
      );
      form.reset();
      report(form, '');
    } catch (problem) {
      report(form, asProblem(problem).message);
    }
  };
  /** @type {(kind: Kind, name: string, commit: Commit) => () => Promise<void>} */
  const remove = (kind, name, commit) =>
    page.action(async () => {
      if (!confirm(`Delete ${name}? The commits that nothing else leads to are dropped later.`)) return;
      await write(
        page,
        {method: 'DELETE', kind, name, conditions: {'If-Match': `"${commit.id}"`}},
        `${name} was not deleted, because somebody changed it in the meantime. The list shows it as it is now.`,
      );
    });
  /** @param {string} name */
  const merge = (name) =>
    html`<button
      class="small"
      aria-label="Merge into ${branch}: ${name}"
      @click=${page.action(() =>
        page.preview({
          title: `Merge ${name} into ${branch}`,
          action: 'Merge',
          message: `Merge ${name}`,
          sides: [branch, name],
          // Commits on other branches do not update this list.
          request: async () => ({url: withQuery('/v1/merge', {rev: (await get('/v1/branches', {name})).id})}),
        }),
      )}
    >
      Merge into ${branch}
    </button>`;
  /** @type {(kind: Kind, one: string, all: Record<string, Commit>, merges: boolean) => unknown} */
  const list = (kind, one, all, merges) =>
    html`<div class="panel">
        ${Object.entries(all)
          .slice(0, ROWS)
          .map(
            ([name, commit]) =>
              html`<div class="ref">
                <a class="item" href=${places.href('/', name === branch && merges ? '' : name)}><bdi>${name}</bdi></a>
                ${commitLink(commit)}
                ${
                  name === branch && merges
                    ? nothing
                    : html`<span class="do"
                        ><a
                          class="button small"
                          href=${places.link(
                            '/compare',
                            merges ? {from: branch, to: name, merge_base: '1'} : {from: name, to: branch},
                          )}
                          >Compare with ${branch}</a
                        >
                        ${merges && page.canWrite() ? merge(name) : nothing}
                        ${
                          page.canWrite()
                            ? html`<button
                                class="small"
                                aria-label="Delete ${name}"
                                @click=${remove(kind, name, commit)}
                              >
                                Delete
                              </button>`
                            : nothing
                        }</span
                      >`
                }
              </div>`,
          )}
        ${Object.keys(all).length ? nothing : html`<p class="empty">There are no ${kind}${begins && ` that begin with “${begins}”`}.</p>`}
        ${hasMore(all) ? html`<p class="empty">These are the first ${ROWS} ${kind}. Find the others by how their names begin.</p>` : nothing}
      </div>
      ${
        page.canWrite()
          ? html`<form class="pager" @submit=${create(kind, one)}>
              <label>New ${one} <input name="ref" required autocomplete="off" /></label>
              <button>Create at the newest commit</button> <output role="alert"></output>
            </form>`
          : nothing
      }`;
  return {
    title: 'Branches and tags',
    pattern: '/**',
    commit: head.id,
    content: html`<div class="head"><h1 tabindex="-1">Branches</h1></div>
      ${begins || hasMore(branches) || hasMore(tags) ? search : nothing} ${list('branches', 'branch', branches, true)}
      <h2>Tags</h2>
      ${list('tags', 'tag', tags, false)}`,
  };
}
