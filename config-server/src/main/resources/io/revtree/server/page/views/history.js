// Commits: one, and the list of all that changed a place.
import {html, nothing} from '../lit/lit-html.js';
import {asProblem, get} from '../client/api.js';
import * as places from '../client/places.js';
import {mayWriteAll} from '../client/rights.js';
import {copy, entered, problemLine, submitted} from '../widgets/dom.js';
import {withLinks} from '../widgets/links.js';
import {commitLink, exactTime, firstLine, HIDDEN_COMMIT, isHidden, time} from '../widgets/values.js';
import {changes} from '../changes/changes.js';
import {summary} from '../changes/steps.js';
import {revert} from '../changes/revert.js';
import {landingMark, possibleLandings, readLandings} from '../workflows/byline.js';
import {commitMarks, followArrivals} from '../workflows/marks.js';
import {commitStatus} from '../workflows/reconcilers.js';
import {putBackOf} from '../editing/put-back.js';
import {effectiveIn, valueChoice} from '../layers/value-choice.js';

/** How many changes of each commit are read for its summary. */
const CHANGES = 20;

/** How many commits the list shows at a time. */
const COMMITS = 50;

/** How many requests fill the list at most. With a filter, the server searches a part of the history for each. */
const REQUESTS = 5;

/** @typedef {{path: string, author: string, message: string, since: string, until: string}} LogFilter */
/** @typedef {Commit & Changes} LogEntry */

/**
 * Shows the first digits of a commit's id, which every command takes, as a button that copies them.
 * @param {Commit} commit
 */
const commitId = ({id}) =>
  html`<button
    class="id"
    title="Copy this commit's id"
    aria-label="Copy the id ${places.revision(id)}"
    @click=${(/** @type {Event} */ event) => copy(/** @type {HTMLElement} */ (event.currentTarget))}
  >
    ${places.revision(id)}
  </button>`;

/** @type {ViewLoader} */
export async function commitView(page, url) {
  /** @type {Commit & Partial<Changes>} */
  const commit = await get(`/v1/commits/${places.route(url).split('/')[2]}`);
  const title = firstLine(commit);
  const [subject, ...body] = commit.message.split('\n');
  const rest = body.join('\n').trim();

  const untitled = isHidden(commit)
    ? HIDDEN_COMMIT
    : page.caller.reads_all
      ? 'A commit without a message'
      : 'A commit whose message is empty or hidden from you';
  const [mayUndo, actionOf] = await Promise.all([
    commit.changes && mayWriteAll(page, commit.changes),
    putBackOf(page, commit),
    readLandings(possibleLandings([commit])),
  ]);
  return {
    title: title || 'Commit',
    content: html`<p class="crumbs">
        <a href=${places.link('/log')}>history</a> <span>/</span> <b>${places.revision(commit.id)}</b>
      </p>
      <div class="head">
        <h1 tabindex="-1" title=${title === subject ? nothing : subject}><bdi>${title || untitled}</bdi></h1>
        <div class="actions">
          ${mayUndo ? html`<button @click=${page.action(() => revert(page, [commit]))}>Revert</button>` : nothing}
          <a class="button" href=${places.href('/', commit.id)}>The tree at this commit</a>
        </div>
      </div>
      <p>
        ${isHidden(commit) ? nothing : html`<b>${commit.author}</b> ${time(commit.time)} <span class="note">${exactTime(commit.time)}</span>`}
        ${commitId(commit)} ${landingMark(commit)}
      </p>
      ${rest ? html`<p class="value">${withLinks(rest)}</p>` : nothing} ${await commitStatus(commit)}
      ${
        isHidden(commit)
          ? html`<p class="panel empty">Its author, its message and its changes are hidden from you.</p>`
          : commit.changes
            ? changes(commit.changes, commit.change_count, {actionOf, schema: commit.schema_changes})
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
  const filter = {
    path,
    author: given('author'),
    message: given('message'),
    since: given('since'),
    until: given('until'),
  };
  const isFiltered = Object.values({...filter, path: ''}).some(Boolean);
  const effective = effectiveIn(url);
  const {commits, next, problem} = await search(at, filter, effective).catch((caught) => {
    const {status, message} = asProblem(caught);
    if (![400, 403, 404].includes(status) || !(isFiltered || path || effective)) throw caught;
    return {commits: [], next: '', problem: message};
  });
  const [arrivals, place] = await Promise.all([
    followArrivals(page.branch, commits),
    path ? get('/v1/schema', {path, at}).catch(() => null) : null, // the search has told of a wrong path
    readLandings(possibleLandings(commits)),
  ]);
  const none = isFiltered
    ? `No commit matches${next ? ' so far; older ones may' : ''}.`
    : 'No commit has changed this.';
  return {
    title: 'History',
    pattern: at || isFiltered || effective ? '' : '/**', // a search is too much work to repeat for each commit
    commit: commits[0]?.id,
    content: html`<div class="head">
        <h1 tabindex="-1">History${path ? html` of <a href=${places.href(path)}><bdi>${path}</bdi></a>` : nothing}</h1>
      </div>
      ${filterForm(page, filter, effective)} ${place?.heir ? valueChoice(url, {...place, container: true}) : nothing}
      ${problemLine(problem)}
      <div class="panel" ?hidden=${problem}>
        <ol class="log">
          ${commits.map(
            (commit) =>
              html`<li>
                ${commitLink(commit)}
                <span class="do">
                  ${landingMark(commit)} ${commitMarks(arrivals, commit)}
                  <a
                    class="then"
                    href=${places.href(path || '/', commit.id)}
                    aria-label="View this state: ${places.revision(commit.id)}"
                    >View this state</a
                  >
                  ${commitId(commit)}
                </span>
                ${summary(commit)}
              </li>`,
          )}
        </ol>
        ${commits.length ? nothing : html`<p class="empty">${none}</p>`}
      </div>
      ${
        next
          ? html`<p class="pager">
              <a class="button" href=${places.link('/log', {...filter, effective, at: next})}>Older</a>
            </p>`
          : nothing
      }`,
  };
}

/**
 * Reads the commits of one list, and the commit at which the next list begins.
 * @param {string} at
 * @param {LogFilter} filter
 * @param {string} effective
 * @returns {Promise<{commits: LogEntry[], next: string, problem?: string}>}
 */
async function search(at, filter, effective) {
  /** @type {LogEntry[]} */
  const commits = [];
  let next = at;
  let requests = 0;
  do {
    /** @type {Log<LogEntry> | null} */
    const log = await get('/v1/log', {
      ...filter,
      effective,
      at: next,
      limit: COMMITS - commits.length,
      changes: CHANGES,
    }).catch((caught) => {
      if (commits.length && asProblem(caught).status === 403) return null; // the next list tells of the hidden layer
      throw caught;
    });
    if (!log) break;
    commits.push(...log.commits);
    next = (log.next && new URL(log.next, location.href).searchParams.get('at')) || '';
  } while (next && commits.length < COMMITS && ++requests < REQUESTS);
  return {commits, next};
}

/**
 * @param {Page} page
 * @param {LogFilter} filter
 * @param {string} effective
 */
function filterForm(page, filter, effective) {
  /** @param {Event} event */
  const apply = (event) => {
    const form = submitted(event);
    const values = Object.fromEntries(Object.keys(filter).map((name) => [name, entered(form, name)]));
    page.go(places.link('/log', {...values, effective}));
  };
  /** @type {(label: string, name: keyof LogFilter, example: string) => unknown} */
  const field = (label, name, example) =>
    html`<label
      >${label} <input name=${name} .value=${filter[name]} placeholder=${example} autocomplete="off" dir="auto"
    /></label>`;
  return html`<form class="filter" role="search" aria-label="Filter of commits" @submit=${apply}>
    ${field('Path', 'path', 'The whole tree')} ${field('Author', 'author', 'Part of a name')}
    ${field('Message', 'message', 'Part of its text')} ${field('Since', 'since', '7d, 12h, or a day')}
    ${field('Until', 'until', '2026-01-31 (UTC)')}
    <button>Filter</button>
    ${Object.values(filter).some(Boolean) ? html`<a href=${places.link('/log')}>Show all</a>` : nothing}
  </form>`;
}
