// Shows a change before it is made, asks for a message, and decides conflicts.
import {html, nothing, render} from './lit/lit-html.js';
import {asProblem, newest, Problem, send, withQuery} from './api.js';
import {explained} from './bases.js';
import {choices, isAboutChildren, pathsOf} from './conflicts.js';
import {element, entered, submitted} from './dom.js';
import {changes} from './values.js';

const OVERTAKEN = 'Somebody changed this in the meantime. Above is what would change now.';
const MESSAGE_MAX = 200;
const TRIES = 3;

/**
 * A change as it is shown.
 * @typedef {object} Plan
 * @property {Write} request the request with the choices. They are bound to the commit that was the newest one, so they replace
 *     no value that the user has not seen
 * @property {Conflict[]} conflicts all conflicts, also those that are decided
 * @property {Change[]} lists the changes of containers without keys if the change wins all conflicts
 * @property {Preview | null} result the change; null while a conflict is not decided
 */

/** @type {(request: Write, more: Query) => Write} */
const extended = ({url, body}, more) => ({url: withQuery(url, more), body});

/** @type {(request: Write, more: Query) => Promise<Preview>} */
const post = ({url, body}, more) => send('POST', withQuery(url, more), {body});

/**
 * Returns the changes of containers without keys if a request wins all its conflicts. A conflict lacks their children.
 * @param {Write} request
 * @param {Conflict[]} conflicts
 */
async function listsOf(request, conflicts) {
  if (!conflicts.some(isAboutChildren)) return [];
  try {
    const taken = await post(request, {take: pathsOf(conflicts).map((path) => `theirs:${path}`), dry_run: 'true'});
    return taken.changes.filter(({kind}) => kind === 'LIST');
  } catch (problem) {
    if (asProblem(problem).isPassing) throw problem;
    return []; // other choices may be valid
  }
}

/**
 * Requests the previews: one with all conflicts, one with the choices.
 * @param {Proposal} change
 * @param {Map<string, Side>} chosen
 * @returns {Promise<Plan>}
 */
async function previews(change, chosen, tries = TRIES) {
  const onto = await newest();
  const undecided = extended(await change.request(onto), {onto});
  const open = await post(undecided, {dry_run: 'true'});
  const {conflicts} = open;
  const lists = await listsOf(undecided, conflicts);
  const paths = pathsOf(conflicts);
  // A choice also holds for the nodes below its path, so none is sent before each node has its own.
  if (!paths.every((path) => chosen.has(path))) return {request: undecided, conflicts, lists, result: null};
  const request = extended(undecided, {take: paths.map((path) => `${chosen.get(path)}:${path}`)});
  const result = paths.length ? await post(request, {dry_run: 'true'}) : open;
  if (!result.conflicts.length) return {request, conflicts, lists, result};
  // Conflicts that are left come from a commit after onto.
  if (tries > 1) return previews(change, chosen, tries - 1);
  throw new Problem(409, `Others keep changing ${result.conflicts[0].path}. Cancel, and try again later.`);
}

/** @type {(change: Proposal, chosen: Map<string, Side>) => Promise<Plan>} */
const planOf = (change, chosen) =>
  previews(change, chosen).catch((problem) => {
    throw change.seen ? explained(change.seen, problem) : problem;
  });

/**
 * Proposes a change. Only a change that the user has seen is committed: if others alter it meanwhile, the user sees the new
 * change and decides again. Resolves to the commit, or to null if the user does not want it.
 * @param {Page} page
 * @param {Proposal} change
 * @returns {Promise<Changes | null>}
 */
export async function proposal(page, change) {
  /** @type {Map<string, Side>} */
  const chosen = new Map();
  let planned = await planOf(change, chosen);
  let plans = 0;
  let waiting = 0;
  let fault = '';
  /** @type {Changes | null} */
  let made = null;

  /** Plans the change again. Outdated answers are ignored. */
  const plan = async () => {
    const mine = ++plans;
    const next = await planOf(change, new Map(chosen));
    if (mine === plans) planned = next;
  };

  const dialog = document.createElement('dialog');
  dialog.setAttribute('aria-labelledby', 'proposal-title');
  document.body.append(dialog);
  const draw = () => render(view(), dialog);

  /** @param {() => Promise<string | void>} work resolves to a text if the user must look again */
  const attempt = async (work) => {
    waiting++;
    try {
      fault = (await work()) ?? '';
    } catch (problem) {
      fault = asProblem(problem).message;
    }
    waiting--;
    draw();
  };
  /** @type {(path: string, side: Side) => void} */
  const choose = (path, side) =>
    attempt(() => {
      chosen.set(path, side);
      return plan();
    });
  /**
   * Commits the previewed change, unless the preview is outdated.
   * @param {string} message
   */
  const commit = async (message) => {
    const seen = () => element('.plan', dialog)?.textContent;
    const before = seen();
    const shown = planned;
    await plan();
    draw();
    if (seen() !== before) return OVERTAKEN;
    // Choices stay bound to the commit in which they were made. Without them, that commit is not needed, and may be pruned.
    const {request} = shown.conflicts.length ? shown : planned;
    try {
      made = await post(request, {message});
    } catch (problem) {
      if (asProblem(problem).status !== 409) throw problem;
      await plan();
      return OVERTAKEN;
    }
    return dialog.close();
  };
  /** @param {Event} event */
  const submit = (event) => {
    const message = entered(submitted(event), 'message');
    if (!waiting) attempt(() => commit(message));
  };

  const view = () => {
    const {result, conflicts, lists} = planned;
    return html`<form @submit=${submit}>
      <h1 id="proposal-title">${change.title}</h1>
      <div class="plan">
        ${
          conflicts.length
            ? html`${choices(conflicts, lists, change.sides, chosen, choose)}
                <h2>The change</h2>`
            : nothing
        }
        ${
          result
            ? changes(result.changes, result.change_count, false)
            : html`<p class="empty panel">Choose above, and see it here.</p>`
        }
      </div>
      <div class="decision">
        <label
          >Why?
          <input
            name="message"
            value=${change.message.replace(/\s+/g, ' ').slice(0, MESSAGE_MAX)}
            maxlength="2000"
            autocomplete="off"
        /></label>
        ${fault ? html`<p class="problem" role="alert">${fault}</p>` : nothing}
        <footer>
          <span>The commit will be by <b>${page.caller.name}</b>.</span>
          <button type="button" @click=${() => dialog.close()}>Cancel</button>
          <button class="main" ?disabled=${!result?.change_count}>${change.action}</button>
        </footer>
      </div>
    </form>`;
  };

  draw();
  dialog.showModal();
  const message = /** @type {HTMLInputElement} */ (element('[name=message]', dialog));
  message.focus({preventScroll: true});
  message.select();
  await new Promise((resolve) => {
    dialog.addEventListener('close', resolve, {once: true});
  });
  dialog.remove();
  if (made) {
    // The focus has returned to the button, which means the opposite as soon as a live change or this reload is drawn.
    const focusHeading = () => element('main h1')?.focus({preventScroll: true});
    focusHeading();
    await page.again();
    focusHeading();
  }
  return made;
}
