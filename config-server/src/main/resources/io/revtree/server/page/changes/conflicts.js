// Conflicts, with a choice for each.
import {html, nothing} from '../lit/lit-html.js';
import {hasLines, isNested, nameOf} from '../data/outline.js';
import {Pair} from '../data/pairs.js';
import {shortLabel, stepsOf, valueAt} from '../data/pointers.js';
import {idOf, isAboutChildren, valueOn} from '../client/conflict-sides.js';
import * as places from '../client/places.js';
import {secretNote} from '../widgets/secrets.js';
import {firstLine, inexactOrigin, shown, time} from '../widgets/values.js';
import {yaml} from '../widgets/yaml-lines.js';
import {changes, pairOf} from './changes.js';
import {difference} from './difference.js';

/** @import {Story} from '../client/conflict-sides.js' */
/** @import {DryRun} from '../client/dry-runs.js' */

/** @type {Side[]} */
const SIDES = ['ours', 'theirs'];

/** How many lines each side unfolds at first. */
const LINES = 30;

/** @type {(side: Side, names: [string, string]) => string} */
const verb = (side, names) => (side === 'ours' ? `Keep ${names[0]}` : `Take ${names[1]}`);

/**
 * Shows the sides of each conflict, and lets the user choose.
 * @param {DryRun} run
 * @param {[string, string]} names the names of the sides
 * @param {Map<string, Side>} chosen by the ids of the conflicts
 * @param {(ids: string[], side: Side) => void} choose
 */
export function choices({conflicts, lists, stories}, names, chosen, choose) {
  const ids = conflicts.map(idOf);
  /** @type {(conflict: Conflict, side: Side) => unknown} */
  const option = (conflict, side) => {
    const id = idOf(conflict);
    const story = stories.get(id)?.[side];
    return html`<div class="option ${side}">
      <label>
        <input type="radio" name=${id} .checked=${chosen.get(id) === side} @change=${() => choose([id], side)} />
        ${verb(side, names)}
      </label>
      ${story?.commits.map(author)}
      <div class="offer">${offer(conflict, side, story, lists)}</div>
    </div>`;
  };
  /** @param {Conflict} conflict */
  const card = (conflict) =>
    html`<li class="conflict ${isRun(conflict) ? 'run' : ''}">
      <div role="radiogroup" aria-label="${conflict.path} ${conflict.field}">
        <div class="place"><bdi>${conflict.path}</bdi> ${fieldName(conflict)}</div>
        ${conflict.reverted ? html`<p class="base">When reverting commit ${places.revision(conflict.reverted)}</p>` : nothing}
        ${base(conflict)}
        <div class="options">${SIDES.map((side) => option(conflict, side))}</div>
      </div>
    </li>`;
  const decided = ids.filter((id) => chosen.has(id)).length;
  /** @param {Side} side */
  const all = (side) =>
    html`<button type="button" class="small" @click=${() => choose(ids, side)}>
      ${verb(side, names)} everywhere
    </button>`;
  return html`<h2>Both sides changed this. Which values are right?</h2>
    ${ids.length > 1 ? html`<p class="tally"><span role="status">${decided} of ${ids.length} decided</span>${SIDES.map(all)}</p>` : nothing}
    <ol class="changes">
      ${conflicts.map(card)}
    </ol>`;
}

/**
 * Shows the sides of conflicts that cannot be decided here.
 * @param {Conflict[]} conflicts
 * @param {[string, string]} names the names of the sides
 */
export function conflictList(conflicts, names) {
  /** @type {(conflict: Conflict, side: Side, i: number) => unknown} */
  const option = (conflict, side, i) =>
    html`<div class="option ${side}">
      <p class="whose">In <bdi>${names[i]}</bdi></p>
      <div class="offer">${offer(conflict, side, undefined, [])}</div>
    </div>`;
  return html`<ol class="changes">
    ${conflicts.map(
      (conflict) =>
        html`<li class="conflict ${isRun(conflict) ? 'run' : ''}">
          <div class="place"><bdi>${conflict.path}</bdi> ${fieldName(conflict)}</div>
          ${base(conflict)}
          <div class="options">${SIDES.map((side, i) => option(conflict, side, i))}</div>
        </li>`,
    )}
  </ol>`;
}

/**
 * Shows a commit without a link, which would leave the decision.
 * @param {Commit} commit
 */
const author = (commit) =>
  commit.inexact
    ? html`<p class="by">${inexactOrigin(commit)}</p>`
    : html`<p class="by">
        <b><bdi>${commit.author}</bdi></b> ${time(commit.time)} <bdi>${firstLine(commit)}</bdi>
      </p>`;

/**
 * Shows the end of a conflict's field path, with the name of the element that it lies in.
 * @param {Conflict} conflict
 */
function fieldName(conflict) {
  const {field, oneof, values} = conflict;
  if (!field) return nothing;
  const side = /** @type {const} */ (['base', 'ours', 'theirs']).find((one) => values[one]) ?? 'base';
  const steps = stepsOf(values[side]?.pointer ?? '', conflict[side]);
  const isInNode = steps.length > 0 && valueAt(conflict[side], steps) !== undefined;
  const isInsertion = isRun(conflict) && !values.base;
  const element = steps.slice(0, steps.findLastIndex((step) => typeof step === 'number') + 1);
  const name = isInNode && element.length && !isInsertion ? nameOf(valueAt(conflict[side], element)) : '';
  return html`<b class="field" title=${field}>${oneof?.join(' or ') ?? (isInNode ? shortLabel(steps) : field)}</b>
    ${name ? html`<bdi class="about">${name}</bdi>` : nothing}`;
}

/**
 * Returns whether a conflict is about some elements of a list.
 * @param {Conflict} conflict
 */
const isRun = ({values}) => Object.values(values).some(({count}) => count);

/**
 * Shows the value that both sides began with.
 * @param {Conflict} conflict
 */
function base(conflict) {
  if (isAboutChildren(conflict)) return nothing;
  const value = valueOn(conflict, 'base');
  if (hasLines(value))
    return html`<details class="base">
      <summary>Before both changes</summary>
      ${yaml(value, LINES)}
    </details>`;
  const none = !conflict.field && value === undefined ? 'did not exist' : isRun(conflict) ? 'no element here' : '';
  return html`<p class="base">Before both changes: ${none || shown(value)}</p>`;
}

/**
 * Shows what a side makes of the base.
 * @param {Conflict} conflict
 * @param {Side} side
 * @param {Story | undefined} story
 * @param {Change[]} lists the changes of containers without keys from our side to theirs
 */
function offer(conflict, side, story, lists) {
  const other = side === 'ours' ? 'theirs' : 'ours';
  const [before, value] = [valueOn(conflict, 'base'), valueOn(conflict, side)];
  if (isAboutChildren(conflict)) {
    const list = lists.find(
      ({path}) => path.startsWith(conflict.path) && conflict.field?.startsWith(path.split('/').at(-1) ?? ''),
    );
    if (side === 'ours') return 'The entries stay as they are.';
    return list ? difference(pairOf(list), {lines: LINES}) : 'The entries are replaced.';
  }
  if ((isNested(before) || (!conflict.field && before)) && value === undefined)
    return html`<span class="gone">${conflict.field ? 'Removed' : 'Removed, with everything inside'}</span>`;
  if (story?.changes?.changes.some(({path}) => path !== conflict.path))
    return changes(story.changes.changes, story.changes.change_count, {isLinked: false});
  if (isRun(conflict) && !value) return html`<span class="unset">no element here</span>`;
  if (!hasLines(value)) return html`${shown(value, valueOn(conflict, other))}${secretNote({before, after: value})}`;
  const pair = Pair.of(before, value);
  if (pair.isEqual) return conflict.field ? 'Stays as it was.' : 'Stays, with changes inside.';
  return (pair.hasParts || !isNested(value)) && !conflict.oneof ? difference(pair, {lines: LINES}) : yaml(value, LINES);
}
