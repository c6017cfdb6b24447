// The history of a node: what each commit changed in its fields.
import {html, nothing} from '../lit/lit-html.js';
import {toJson} from '../data/json.js';
import {isNested, nameOf, summaryOf} from '../data/outline.js';
import {Pair} from '../data/pairs.js';
import {label, shortLabel, valueAt} from '../data/pointers.js';
import {secretChange, withoutSealed} from '../data/sealed.js';
import {distinct, isBlock, number} from '../data/texts.js';
import * as places from '../client/places.js';
import {stateAt} from '../client/states.js';
import {text} from '../widgets/values.js';
import {pairOf, WEAKENS} from './changes.js';

/** Greatest number of changes in the summary of a commit. */
const SUMMARY = 3;

/** Greatest number of values that a commit in the history of a node shows. */
const STEPS = 6;

/**
 * Returns the states of a node before and after each commit of its log, by the ids of the commits. A commit that added or
 * removed the node has none.
 * @param {Place} place
 * @param {(Commit & Partial<Changes>)[]} commits each with its first change
 */
export async function pairsOf({path, list}, commits) {
  /** @param {Commit & Partial<Changes>} commit */
  const pair = async ({id, parents: [parent], changes: [change] = []}) => {
    if (!parent || (!list && !change)) return null; // a commit whose parent was pruned has no changes
    if (!list && change?.path !== path) return Pair.of({}, {}); // only descendants changed
    if (!list) return change.kind === 'UPDATE' ? pairOf(change) : null;
    // A child without a key has no change of its own.
    const [before, after] = await Promise.all([stateAt(path, parent), stateAt(path, id)]);
    return before && after && Pair.of(before, after);
  };
  const pairs = await Promise.all(commits.map(pair));
  return new Map(commits.map(({id}, i) => [id, pairs[i]]));
}

/**
 * Shows a part that differs in a line: the end of its position, and its values.
 * @param {Pair} pair
 * @param {Values | null | undefined} node the later state of its node
 */
function step({before, after, oldSteps, steps, isMoved}, node) {
  const position = after === undefined ? oldSteps : steps;
  const inList = steps.findLastIndex((one) => typeof one === 'number') + 1;
  const element = inList && inList < steps.length ? nameOf(valueAt(node, steps.slice(0, inList))) : '';
  const name = html`<span title=${label(position)}>${shortLabel(position)}</span
    >${element && element !== text(after) ? html` (<bdi>${element}</bdi>)` : nothing}`;
  if (isMoved) return html`${name} <bdi class="value">${nameOf(after)}</bdi> moved from #${oldSteps.at(-1)}`;
  const ofSecret = secretChange({before, after});
  if (ofSecret) return html`${name} <span class="secret-change">${ofSecret}</span>`;
  if (isBlock(before) && isBlock(after)) return html`${name} has other lines`;
  /** @param {unknown} value */
  const side = (value) =>
    value === undefined
      ? 'unset'
      : isNested(value)
        ? (typeof position.at(-1) === 'number' && nameOf(value)) || summaryOf(value)
        : (text(before) !== text(after) && distinct(text(value), value === before ? after : before)) ||
          withoutSealed(toJson(value));
  const isWhole = typeof position.at(-1) === 'number' || isNested(before ?? after);
  if (isWhole && before === undefined) return html`${name} added <ins>${side(after)}</ins>`;
  if (isWhole && after === undefined) return html`${name} removed <del>${side(before)}</del>`;
  return html`${name} <del>${side(before)}</del> → <ins>${side(after)}</ins>`;
}

/**
 * Shows the first changes of a commit, each with the place that it changed. Descendants of added or removed nodes are left out.
 * @param {Changes} commit
 */
export function summary({changes, schema_changes: schema = []}) {
  const whole = changes.filter(({kind}) => kind === 'ADD' || kind === 'REMOVE').map(({path}) => `${path}/`);
  const tops = changes.filter(({path}) => !whole.some((above) => path.startsWith(above)));
  /** @param {Change} change */
  const line = (change) => {
    const {path, kind} = change;
    const [first, ...more] = kind === 'UPDATE' || kind === 'LIST' ? pairOf(change).differences() : [];
    const what =
      kind === 'ADD'
        ? 'added'
        : kind === 'REMOVE'
          ? 'removed'
          : first
            ? step(first, change.after)
            : change.leaves?.length
              ? 'encoded differently'
              : 'changed';
    return html`<li>
      <a href=${places.href(path)}><bdi>${path === '/' ? 'tree' : path}</bdi></a>
      ${what}${more.length ? ` and ${more.length} more` : nothing}
    </li>`;
  };
  return changes.length || schema.length
    ? html`<ul class="steps">
        ${schema.length ? html`<li><b>schema changed${schema.some(({weakens}) => weakens) ? `: ${WEAKENS}` : ''}</b></li>` : nothing}
        ${tops.slice(0, SUMMARY).map(line)}${tops.length > SUMMARY ? html`<li>…</li>` : nothing}
      </ul>`
    : nothing;
}

/**
 * Shows the first values that one commit changed in a node.
 * @param {Pair | null | undefined} pair
 */
export function steps(pair) {
  const changed = [...(pair?.differences() ?? [])];
  return changed.length
    ? html`<ul class="steps">
        ${changed.slice(0, STEPS).map((one) => html`<li>${step(one, pair?.after)}</li>`)}${changed.length > STEPS ? html`<li>and ${number(changed.length - STEPS)} more</li>` : nothing}
      </ul>`
    : nothing;
}
