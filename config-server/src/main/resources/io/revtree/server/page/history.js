// Commits: one, and the list of all that changed a place.
import {html, nothing} from './lit/lit-html.js';
import {get, withQuery} from './api.js';
import * as places from './places.js';
import {summary} from './steps.js';
import {changes, commitLink, exactTime, firstLine, time} from './values.js';

/** How many changes of each commit are read for its summary. */
const CHANGES = 20;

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
          ? changes(commit.changes, commit.change_count)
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
export async function logView(_page, url) {
  const path = url.searchParams.get('path') ?? '';
  const at = url.searchParams.get('at') ?? '';
  /** @type {Log<Commit & {changes: Change[]}>} */
  const log = await get('/v1/log', {path, at, limit: 50, changes: CHANGES});
  const next = log.next && new URL(log.next, location.href).searchParams.get('at');
  return {
    title: 'History',
    pattern: at ? '' : '/**',
    commit: log.commits[0]?.id,
    content: html`<div class="head">
        <h1 tabindex="-1">History${path ? html` of <a href=${places.href(path)}><bdi>${path}</bdi></a>` : nothing}</h1>
      </div>
      <div class="panel">
        <ol class="log">
          ${log.commits.map(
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
        ${log.commits.length ? nothing : html`<p class="empty">No commit has changed this.</p>`}
      </div>
      ${
        next
          ? html`<p class="pager"><a class="button" href=${places.link('/log', {path, at: next})}>Older</a></p>`
          : nothing
      }`,
  };
}
