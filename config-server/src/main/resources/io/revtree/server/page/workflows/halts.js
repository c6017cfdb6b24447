// The halts of a reconciler: the failure, the suspect commits, the changes that wait, and the remedies that the server has chosen.
import {html, nothing} from '../lit/lit-html.js';
import {withShortIds} from '../data/messages.js';
import {number, some, withoutColours} from '../data/texts.js';
import {get, ifFound} from '../client/api.js';
import * as places from '../client/places.js';
import {mayWriteAll} from '../client/rights.js';
import {sentences} from '../widgets/sentences.js';
import {revert} from '../changes/revert.js';
import {rollbackButton} from './deadlines.js';
import {status} from './status.js';

/** The number of commits that a list shows unfolded. */
const COMMITS_MAX = 5;

/**
 * The changed places of the commits whose reverts were offered, by their ids.
 * @type {Map<string, {path: string}[]>}
 */
const changedPlaces = new Map();

/** @param {string} id */
async function placesOf(id) {
  if (!changedPlaces.has(id)) {
    /** @type {Partial<Changes> | null} */
    const commit = await ifFound(get(`/v1/commits/${id}`));
    changedPlaces.set(id, commit?.changes?.map(({path}) => ({path})) ?? []);
  }
  return changedPlaces.get(id) ?? [];
}

/**
 * Returns the commands of the first remedies that are reverts, and that the user may commit or propose.
 * @param {Page} page
 * @param {Reconciler[]} reconcilers
 */
export async function allowedReverts(page, reconcilers) {
  /** @type {Set<string>} */
  const allowed = new Set();
  for (const {branch, rollouts} of reconcilers) {
    for (const [first] of rollouts?.halts.map(({remedies}) => remedies) ?? []) {
      if (first?.action !== 'revert') continue;
      const changes = page.caller.has_rules ? await Promise.all(first.commits.map(placesOf)) : [];
      if (await mayWriteAll(page, changes.flat(), branch)) allowed.add(first.command);
    }
  }
  return allowed;
}

/**
 * Returns whether a retry of all targets is sound advice. It would end every halt, so each must offer a retry.
 * @param {Reconciler} reconciler
 */
export const isRetryAdvised = ({rollouts}) =>
  !rollouts?.halted ||
  (rollouts.halts.length > 0 && rollouts.halts.every(({remedies}) => remedies.some(({action}) => action === 'retry')));

/** @param {string} name */
export const remediesLink = (name) => html`<a href=${places.link('/reconcilers', {name})}>See the remedies</a>`;

/** @type {(page: Page, halt: Halt) => () => Promise<void>} */
const previewRevert = (page, {remedies: [first], suspects}) =>
  page.action(() =>
    revert(
      page,
      first.commits.map((id) => ({id, message: suspects.find(({commit}) => commit === id)?.subject})),
    ),
  );

/**
 * Opens the preview that a button on the page of another branch has asked for, once.
 * @param {Page} page
 * @param {URL} url
 */
export function resumeRevert(page, url) {
  const [name, asked] = ['name', 'undo'].map((parameter) => url.searchParams.get(parameter));
  if (!asked || !status.isRead) return;
  history.replaceState(history.state, '', places.link('/reconcilers', {name}));
  const reconciler = status.reconcilers.find((one) => one.name === name && one.branch === page.branch);
  const halt = reconciler?.rollouts?.halts.find((one) => String(one.number) === asked);
  if (halt?.remedies[0]?.action === 'revert') previewRevert(page, halt)();
}

/**
 * Shows the button of a halt's revert. A document writes only to its own branch, so the button may have to load another.
 * @param {Page} page
 * @param {Reconciler} reconciler
 * @param {Halt} halt
 * @param {Query} onBranch
 */
function revertButton(page, {name, branch}, halt, onBranch) {
  const run =
    branch === page.branch
      ? previewRevert(page, halt)
      : () => page.go(places.link('/reconcilers', {...onBranch, name, undo: halt.number}));
  return html`<button class="main" @click=${run}>Revert ${some(halt.remedies[0].commits.length, 'commit')} …</button>`;
}

/** @type {(items: string[], show: (item: string) => unknown) => unknown} */
const listed = (items, show) => items.map((item, i) => html`${i ? ', ' : nothing}${show(item)}`);

/**
 * @param {CommitSummary[]} commits
 * @param {Query} onBranch
 */
function commitList(commits, onBranch) {
  /** @param {CommitSummary} summary */
  const line = ({commit, author, subject, paths, has_more_paths}) =>
    html`<p class="summary">
      <a href=${places.link(`/commit/${commit}`, onBranch)}><code>${places.revision(commit)}</code></a>
      <bdi>${withShortIds(subject)}</bdi>
      <span class="facts"
        >${author ? html`by <bdi>${author}</bdi>` : nothing}${author && paths.length ? ' · ' : nothing}${listed(paths, (path) => html`<bdi>${path}</bdi>`)}${has_more_paths ? ', …' : nothing}</span
      >
    </p>`;
  const older = commits.slice(COMMITS_MAX);
  return html`${commits.slice(0, COMMITS_MAX).map(line)}${
    older.length
      ? html`<details>
          <summary>${some(older.length, 'older commit')}</summary>
          ${older.map(line)}
        </details>`
      : nothing
  }`;
}

/**
 * @param {Halt} halt
 * @param {Query} onBranch
 */
function failure({causes, failed, error}, onBranch) {
  const more = failed - causes.length;
  return html`<p>
      ${listed(causes, (path) => html`<a href=${places.href(path, '', onBranch)}><bdi>${path}</bdi></a>`)}
      ${more > 0 ? (causes.length ? `and ${number(more)} more` : some(more, 'hidden target')) : nothing}
    </p>
    ${error ? html`<div class="error"><samp dir="auto" tabindex="0">${withoutColours(error)}</samp></div>` : nothing}`;
}

/**
 * @param {Halt} halt
 * @param {Query} onBranch
 */
const waiting = ({held, held_places, held_commits}, onBranch) =>
  html`<p>
      ${held ? some(held, 'further target') : nothing}${held && held_places.length ? ', and' : nothing}
      ${held_places.length ? html`every later change of ${listed(held_places, (place) => html`<code><bdi>${place}</bdi></code>`)}` : nothing}
    </p>
    ${commitList(held_commits, onBranch)}`;

/**
 * @param {Page} page
 * @param {Reconciler} reconciler
 * @param {Halt} halt
 * @param {Set<string>} allowed
 */
function explanation(page, reconciler, halt, allowed) {
  const {title, failed, error, suspects, passed_before, held, held_places, held_commits, note, remedies} = halt;
  const onBranch = {branch: reconciler.branch === page.caller.branch ? '' : reconciler.branch};
  /** @type {(label: string, isShown: unknown, content: unknown) => unknown} */
  const row = (label, isShown, content) =>
    isShown
      ? html`<div>
          <dt>${label}</dt>
          <dd>${content}</dd>
        </div>`
      : nothing;
  /** @param {Remedy} remedy */
  const button = ({action, command, commits}) => {
    if (action === 'rollback') return rollbackButton(commits[0]);
    return allowed.has(command) ? revertButton(page, reconciler, halt, onBranch) : nothing;
  };
  return html`<div class="halt">
    <h3>Halted ${withoutColours(title)}</h3>
    <dl>
      ${row('Failed', failed || error, failure(halt, onBranch))}
      ${row(suspects.length > 1 ? 'Suspects' : 'Suspect', suspects.length, commitList(suspects, onBranch))}
      ${row('Earlier suspects', passed_before.length, commitList(passed_before, onBranch))}
      ${row('Held', held || held_places.length || held_commits.length, waiting(halt, onBranch))}
      ${row('Note', note, html`<p class="sentence">${sentences(note ?? '')}</p>`)}
    </dl>
    <ol class="remedies">
      ${remedies.map(
        (remedy, i) =>
          html`<li>
            <p class="sentence">${remedy.purpose}:</p>
            <code>revtree ${remedy.command}</code>
            ${i ? nothing : button(remedy)}
          </li>`,
      )}
    </ol>
  </div>`;
}

/**
 * Shows the halts of a reconciler, or the server's sentence if it explains none, as to a user who reads a part of the tree.
 * @param {Page} page
 * @param {Reconciler} reconciler
 * @param {Set<string>} allowed the result of `allowedReverts`
 */
export function haltsOf(page, reconciler, allowed) {
  const {halts = [], halted} = reconciler.rollouts ?? {};
  if (halts.length) return halts.map((halt) => explanation(page, reconciler, halt, allowed));
  return halted ? html`<p class="warning grave">${sentences(withoutColours(halted))}</p>` : nothing;
}
