// The dialog that shows a change before it is made, asks for a message, and decides conflicts.
import {html, nothing, render} from '../lit/lit-html.js';
import {some} from '../data/texts.js';
import {asProblem} from '../client/api.js';
import {idOf} from '../client/conflict-sides.js';
import {commit, dryRun} from '../client/dry-runs.js';
import * as places from '../client/places.js';
import {needsReview} from '../client/rights.js';
import {adviceList} from '../widgets/advice.js';
import {element, holdOpen, newDialog, problemLine, refocus, submitted} from '../widgets/dom.js';
import {announce, toast, toastFailure} from '../widgets/toast.js';
import {firstLine, time} from '../widgets/values.js';
import {schemaChanges} from '../changes/changes.js';
import {choices} from '../changes/conflicts.js';
import {effects, groupCards} from '../changes/groups.js';
import {heirChanges} from '../changes/heir-changes.js';
import {removalExtent} from '../changes/removal.js';
import {checkedChanges, verdict} from '../changes/violations.js';
import {deadlineChoice} from '../workflows/deadline-choice.js';
import {track} from '../workflows/deadlines.js';
import {hrefOf, titleOf} from '../workflows/proposals.js';
import {passageChoice} from '../workflows/protection.js';

const OVERTAKEN = 'Somebody changed this in the meantime. The preview above is up to date.';
const NEWLY_PROTECTED = 'Nothing was committed, because this path has become protected. You can propose the change.';
const MESSAGE_MAX = 200;

/** @param {Commit} undone */
const undoneNote = (undone) =>
  html`<p class="undone">
    This undoes the change by <b><bdi>${undone.author}</bdi></b
    >, ${time(undone.time)} ${undone.message ? html`(<bdi>${firstLine(undone)}</bdi>)` : nothing}
  </p>`;

/**
 * Shows the result of a dry run. A rename or a bulk edit has a card for each group, unless there are violations to show at their nodes.
 * @param {Preview} result
 * @param {boolean} [isBulk]
 */
function planOf(result, isBulk) {
  const {summary, schema_changes, ...nodes} = result;
  const isGrouped = summary && (summary.moved || (isBulk && 2 * summary.group_count <= result.change_count));
  if (!isGrouped || result.violation_count || summary.group_count > summary.groups.length)
    return html`${effects(result)}${checkedChanges(result)}`;
  return html`${schemaChanges(schema_changes)}${effects(result)}${groupCards(summary.groups)}
    <details>
      <summary>The ${some(result.change_count, 'change')} one by one</summary>
      ${checkedChanges(nodes)}
    </details>`;
}

/**
 * Shows a change, and commits it if the user wants it. If others alter it meanwhile, the user sees the new change and
 * decides again. A change of a protected path is proposed instead. The page then shows the proposal. Resolves to the commit;
 * to null if the branch has got none, or if the user has left the place before the answer came.
 * @param {Page} page
 * @param {PendingChange} change
 * @returns {Promise<Outcome | null>}
 */
export async function preview(page, change) {
  const suggested = change.message.replace(/\s+/g, ' ').slice(0, MESSAGE_MAX);
  /** @type {Map<string, Side>} */
  const chosen = new Map();
  /** @type {Passage} */
  let passage = change.seen && needsReview(change.seen.rights) ? 'propose' : 'direct';
  /**
   * Makes the dry run, and repeats it as a proposal if it meets a protection that was not foreseen.
   * @param {Omit<import('../client/dry-runs.js').Input, 'passage'>} given
   */
  const tryOut = async (given) => {
    try {
      return await dryRun(change, {...given, passage});
    } catch (problem) {
      if (asProblem(problem).reason !== 'PROTECTED') throw problem;
      passage = 'propose';
      return dryRun(change, {...given, passage});
    }
  };
  let shown = await tryOut({message: suggested, chosen});
  let refreshes = 0;
  let waiting = 0;
  let fault = '';
  let ignoresRules = false;
  /** @type {Outcome | null} */
  let made = null;
  /** The commit that is under way, which nothing can cancel. */
  let saving = /** @type {Promise<void> | null} */ (null);
  let isLeft = false;

  const dialog = newDialog({'aria-labelledby': 'preview-title'});
  const draw = () => render(view(), dialog);
  const deadline = deadlineChoice(page.branch, draw, () => attempt(refresh));
  const messageField = () => /** @type {HTMLInputElement} */ (element('[name=message]', dialog));
  const input = () => ({
    message: messageField().value.trim(),
    chosen: new Map(chosen),
    passage,
    ignoresRules,
    deadline: deadline.parameters(),
  });
  const hasViolations = () => !!shown.result?.violation_count;
  const isRefused = () => hasViolations() && !ignoresRules;
  const mayIgnoreRules = () =>
    passage !== 'propose' && page.caller.role === 'admin' && (!change.seen || change.seen.place.rules);

  /** Repeats the dry run. Outdated answers are ignored. */
  const refresh = async () => {
    const mine = ++refreshes;
    const next = await tryOut(input());
    if (mine !== refreshes) return;
    ignoresRules &&= next.result?.change_id === shown.result?.change_id; // the consent is for one change
    shown = next;
  };
  /** Commits the change that is shown. A refusal is explained by the change as it would be now. */
  const commitShown = async () => {
    const id = shown.result?.change_id;
    try {
      const outcome = await commit(change, input(), shown);
      made = outcome;
      if (outcome.deadline) track(outcome.deadline); // at once: the commit may have cut the line to the server
      if (outcome.id && !outcome.proposal)
        announce(/** @type {Commit & Outcome} */ (outcome), page.branch, shown.result?.advice);
      isLeft = !dialog.open;
      dialog.close();
    } catch (caught) {
      const problem = asProblem(caught);
      if (problem.isPassing || problem.status === 401) throw problem;
      if (problem.reason === 'PROTECTED') passage = 'propose';
      await refresh();
      if (problem.reason === 'PROTECTED') fault = NEWLY_PROTECTED;
      else if (problem.status === 409 || shown.result?.change_id !== id) fault = OVERTAKEN;
      else if (!isRefused()) throw problem;
    }
  };
  /** @param {() => Promise<void>} work */
  const attempt = async (work) => {
    waiting++;
    fault = '';
    try {
      await work();
    } catch (problem) {
      fault = asProblem(problem).message;
    }
    waiting--;
    draw();
  };
  /** @type {(ids: string[], side: Side) => void} */
  const choose = (ids, side) => {
    for (const id of ids) chosen.set(id, side);
    draw();
    if (shown.conflicts.every((one) => chosen.has(idOf(one)))) attempt(refresh);
  };
  /** @param {Event} event */
  const submit = async (event) => {
    submitted(event);
    if (waiting) return;
    if (isRefused()) return attempt(refresh);
    saving = attempt(commitShown);
    draw();
    await saving;
    saving = null;
    draw();
    if (dialog.open) messageField().focus({preventScroll: true});
    else if (!made) toastFailure(change.title, fault && fault !== OVERTAKEN ? fault : 'Nothing was committed.');
  };

  /** @param {Event & {target: HTMLInputElement}} event */
  const consent = ({target}) => {
    ignoresRules = target.checked;
    draw();
  };
  /** @param {Passage} next */
  const choosePassage = (next) => {
    [passage, ignoresRules] = [next, false];
    draw();
  };
  const ignoreBox = () =>
    html`<label class="ignore">
      <input type="checkbox" name="ignore_rules" .checked=${ignoresRules} @change=${consent} />
      Commit despite the tree’s rules
    </label>`;

  const view = () => {
    const {result, conflicts} = shown;
    const canCommit = result?.change_id && (result.change_count || result.schema_changes?.length) && !isRefused();
    const action = {direct: change.action, propose: 'Propose change', override: 'Override and commit'}[passage];
    const isDanger = passage === 'override' || (change.isRemoval && passage === 'direct');
    return html`<form @submit=${submit}>
      <fieldset ?disabled=${!!saving}>
        <h1 id="preview-title">${change.title}</h1>
        <div class="plan">
          ${result && change.isRemoval ? removalExtent(result) : nothing} ${adviceList(result?.advice)}
          ${result?.undone ? undoneNote(result.undone) : nothing}
          ${
            change.sides && conflicts.length
              ? html`${choices(shown, change.sides, chosen, choose)}
                  <h2>The change</h2>`
              : nothing
          }
          ${result ? planOf(result, change.isBulk) : html`<p class="empty panel">Choose the values above to see the change here.</p>`}
          ${result ? heirChanges(result) : nothing}
        </div>
        <div class="decision">
          <label>Message <input name="message" value=${suggested} maxlength="2000" autocomplete="off" /></label>
          ${deadline.view()} ${passageChoice(page, passage, choosePassage)} ${problemLine(fault)}
          ${result && isRefused() ? problemLine(verdict(result)) : nothing}
          ${hasViolations() && mayIgnoreRules() ? ignoreBox() : nothing}
          <footer>
            <span
              >${passage === 'propose' ? 'Proposes it for' : 'Commits to'} <b><bdi>${page.branch}</bdi></b> as
              <b>${page.caller.name}</b>.</span
            >
            ${saving ? html`<b role="status">Saving …</b>` : html`<button type="button" @click=${() => dialog.close()}>Cancel</button>`}
            ${isRefused() ? html`<button>Check again</button>` : nothing}
            <button class="main ${isDanger ? 'danger' : ''}" ?disabled=${!canCommit}>${action}</button>
          </footer>
        </div>
      </fieldset>
    </form>`;
  };

  draw();
  holdOpen(dialog, () => !!saving);
  dialog.showModal();
  dialog.scrollTop = 0; // the browser scrolls to the first control, which can lie far below the reach
  messageField().focus({preventScroll: true});
  messageField().select();
  await new Promise((resolve) => {
    dialog.addEventListener('close', resolve, {once: true});
  });
  await saving; // the browser's Back closes any dialog
  const {proposal} = /** @type {Partial<Outcome>} */ (made ?? {});
  if (isLeft) {
    if (proposal) toast('Proposed', html`<a href=${hrefOf(proposal)}><bdi>${titleOf(proposal)}</bdi></a>`);
    return null;
  }
  if (proposal) {
    await page.go(places.link(`/proposals/${proposal.id}`), {discards: true});
    return null;
  }
  if (made) {
    // The focus has returned to the button, which means the opposite as soon as a live change or this reload is drawn.
    refocus();
    await page.again();
    refocus();
  } else if (shown.result && hasViolations()) {
    change.refused?.(shown.result);
  }
  return made;
}
