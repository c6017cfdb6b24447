// Commits: one, and the list of all that changed a place.
import {html, nothing} from './lit/lit-html.js';
import {asProblem, get, withQuery} from './api.js';
import {changes} from './changes.js';
import {entered, submitted} from './dom.js';
import * as places from './places.js';
import {putBackOf} from './put-back.js';
import {summary} from './steps.js';
import {commitLink, exactTime, firstLine, time} from './values.js';

/** How many changes of each commit are read for its summary. */
const CHANGES = 20;

/** How many commits the list shows at a time. */
const COMMITS = 50;

/** How many requests fill the list at most. With a filter, the server searches a part of the history for each. */
const REQUESTS = 5;

/** @typedef {{author: string, since: string, until: string}} LogFilter */
/** @typedef {Commit & {changes: Change[]}} LogEntry */

/** @type {ViewLoader} */
export async function commitView(page, url) {
  /** @type {Commit & Partial<Changes>} */
  const commit = await get(`/v1/commits/${places.route(url).split('/')[2]}`);
  const title = firstLine(commit);
  const rest = commit.message.slice(title.length).trim();
  const undo = () =>
    page.preview({
      title: 'Undo this commit',
      action: 'Undo',
      message: `Revert "${title}"`,
      sides: ['what is there', 'what was before'],
      request: () => ({url: withQuery('/v1/revert', {rev: commit.id})}),
    });
  return {
    title: title || 'Commit',
    content: html`<p class="crumbs">
        <a href=${places.link('/log')}>history</a> <span>/</span> <b>${commit.id.slice(0, 12)}</b>
      </p>
      <div class="head">
        <h1 tabindex="-1"><bdi>${title || 'A commit without a message'}</bdi></h1>
        <div class="actions">
          ${page.canWrite() && commit.changes ? html`<button @click=${page.action(undo)}>Undo it</button>` : nothing}
          <a class="button" href=${places.href('/', commit.id)}>The tree then</a>
        </div>
      </div>
      <p><b>${commit.author}</b> ${time(commit.time)} <span class="note">${exactTime(commit.time)}</span></p>
      ${rest ? html`<p class="value">${rest}</p>` : nothing}
      ${
        commit.changes
          ? changes(commit.changes, commit.change_count, {actionOf: putBackOf(page, commit)})
          : html`<p class="panel empty">
              ${
                commit.parents.length
                  ? 'The commit before this one was pruned, so the changes are not known.'
                  : 'This is the first commit: it created the tree.'
              }
            </p>`
      }`,
  };
}

/** @type {ViewLoader} */
export async function logView(page, url) {
  /** @param {string} name */
  const given = (name) => url.searchParams.get(name) ?? '';
  const [path, at] = [given('path'), given('at')];
  const filter = {author: given('author'), since: given('since'), until: given('until')};
  const isFiltered = Object.values(filter).some(Boolean);
  const {commits, next, problem} = await search(path, at, filter).catch((caught) => {
    const {status, message} = asProblem(caught);
    if (status !== 400 || !isFiltered) throw caught;
    return {commits: [], next: '', problem: message};
  });
  const none = isFiltered
    ? `No commit matches${next ? ' so far; older ones may' : ''}.`
    : 'No commit has changed this.';
  return {
    title: 'History',
    pattern: at || isFiltered ? '' : '/**', // a search is too much work to repeat for each commit
    commit: commits[0]?.id,
    content: html`<div class="head">
        <h1 tabindex="-1">History${path ? html` of <a href=${places.href(path)}><bdi>${path}</bdi></a>` : nothing}</h1>
      </div>
      ${filterForm(page, path, filter, isFiltered)}
      ${problem ? html`<p class="problem" role="alert">${problem}</p>` : nothing}
      <div class="panel" ?hidden=${problem}>
        <ol class="log">
          ${commits.map(
            (commit) =>
              html`<li>
                ${commitLink(commit)}
                <a
                  class="then"
                  href=${places.href(path || '/', commit.id)}
                  aria-label="State at ${commit.id.slice(0, 12)}"
                  >View this state</a
                >
                ${summary(commit.changes)}
              </li>`,
          )}
        </ol>
        ${commits.length ? nothing : html`<p class="empty">${none}</p>`}
      </div>
      ${
        next
          ? html`<p class="pager">
              <a class="button" href=${places.link('/log', {path, ...filter, at: next})}>Older</a>
            </p>`
          : nothing
      }`,
  };
}

/**
 * Reads the commits of one list, and the commit at which the next list begins.
 * @param {string} path
 * @param {string} at
 * @param {LogFilter} filter
 * @returns {Promise<{commits: LogEntry[], next: string, problem?: string}>}
 */
async function search(path, at, filter) {
  /** @type {LogEntry[]} */
  const commits = [];
  let next = at;
  let requests = 0;
  do {
    /** @type {Log<LogEntry>} */
    const log = await get('/v1/log', {path, ...filter, at: next, limit: COMMITS - commits.length, changes: CHANGES});
    commits.push(...log.commits);
    next = (log.next && new URL(log.next, location.href).searchParams.get('at')) || '';
  } while (next && commits.length < COMMITS && ++requests < REQUESTS);
  return {commits, next};
}

/**
 * @param {Page} page
 * @param {string} path
 * @param {LogFilter} filter
 * @param {boolean} isFiltered
 */
function filterForm(page, path, filter, isFiltered) {
  /** @param {Event} event */
  const apply = (event) => {
    const form = submitted(event);
    const values = Object.fromEntries(Object.keys(filter).map((name) => [name, entered(form, name)]));
    page.go(places.link('/log', {path, ...values}));
  };
  /** @type {(label: string, name: keyof LogFilter, example: string) => unknown} */
  const field = (label, name, example) =>
    html`<label
      >${label} <input name=${name} .value=${filter[name]} placeholder=${example} autocomplete="off" dir="auto"
    /></label>`;
  return html`<form class="filter" role="search" aria-label="Filter of commits" @submit=${apply}>
    ${field('Author', 'author', 'Part of a name')} ${field('Since', 'since', '7d, 12h or a day in UTC')}
    ${field('Until', 'until', '2026-01-31')}
    <button>Filter</button>
    ${isFiltered ? html`<a href=${places.link('/log', {path})}>Show all</a>` : nothing}
  </form>`;
}
