// The fields of a node, with who set each.
import {html, nothing} from '../lit/lit-html.js';
import {differing} from '../data/json.js';
import {hasLines, isNested, stepsIn} from '../data/outline.js';
import {isEqual, Pair} from '../data/pairs.js';
import {pointerOf} from '../data/pointers.js';
import {isSealed} from '../data/sealed.js';
import {distinct} from '../data/texts.js';
import {arrival} from '../client/origins.js';
import {covers} from '../client/rights.js';
import {foldable} from '../widgets/folds.js';
import {revealable} from '../widgets/secrets.js';
import {commitLink, shown, text} from '../widgets/values.js';
import {valueLines} from '../widgets/yaml-lines.js';
import * as edits from '../editing/edits.js';
import {putBackButton, putBackFrom} from '../editing/put-back.js';
import {editButton} from '../editing/value-editor.js';
import {inheritedLine, overrideNote} from '../layers/inherited.js';
import {targetLink} from './references.js';

/** @import {Origins, Source} from '../client/origins.js' */
/** @import {Annotate} from '../widgets/yaml-lines.js' */

/**
 * A node as it is shown.
 * @typedef {object} ShownNode
 * @property {Values} values the node's own fields
 * @property {import('../client/inheritance.js').Inheritance} inheritance
 * @property {Values | null} now the fields in the newest state; null if the node was removed, or has another position
 * @property {Origins} origins
 * @property {Promise<import('./references.js').Loaded> | null} references
 * @property {Values | null} previous the effective fields before the live change that has just come
 */

/** @param {Field[]} some */
const names = (some) => some.map((field) => field.name).join(', ');

/** @param {Source} source */
const setBy = ({commit, merge}) =>
  html`${commitLink(commit)}${merge ? html`<div class="merged">merged ${merge.inexact ? '' : 'by '}${commitLink(merge)}</div>` : nothing}`;

/** @type {(one: Source | undefined, other: Source | undefined) => boolean} */
const isSame = (one, other) => one?.commit.id === other?.commit.id;

/** @type {(seen: Seen, node: ShownNode, field: Field) => boolean} */
const isWritable = ({rights}, {now}, field) => !!now && !field.key && !field.access && covers(rights.propose);

/** @type {(page: Page, seen: Seen, node: ShownNode, field: Field) => import('../layers/inherited.js').HeirField} */
const asHeir = (page, seen, node, field) => ({...node, page, seen, canEdit: !seen.at && isWritable(seen, node, field)});

/**
 * Shows the button that gives a whole field the value that this branch had before, or, in an earlier state, the value that
 * it has there.
 * @param {Page} page
 * @param {Seen} seen
 * @param {ShownNode} node
 * @param {Field} field
 */
function putBackField(page, seen, node, field) {
  const {name} = field;
  const {values, now, origins} = node;
  const earlier = seen.at ? values : origins.fields.get(name)?.before;
  if (!earlier || !now || !isWritable(seen, node, field) || !differing(earlier, now).includes(name)) return nothing;
  const old = isSealed(earlier[name]) ? '' : distinct(text(earlier[name]), now[name]);
  const run = () => edits.putBack(page, seen, now, field, earlier);
  return putBackButton(page, [name], run, old && old.length < 11 ? `Undo to ${old}` : undefined);
}

/** @type {(page: Page, seen: Seen, node: ShownNode, field: Field, steps: Step[]) => unknown} */
const edit = (page, seen, node, field, steps) =>
  !seen.at && isWritable(seen, node, field) && node.values[field.name] !== undefined
    ? editButton({page, seen, values: node.values, steps})
    : nothing;

/** @type {(seen: Seen, node: ShownNode, field: Field, steps: Step[]) => unknown} */
const target = ({at}, {references}, field, steps) => (field.refers_to ? targetLink(references, steps, at) : nothing);

/**
 * Shows the value that a field of an earlier state has now, if that is another.
 * @param {ShownNode} node
 * @param {string} name
 */
const valueNow = ({values, now}, name) =>
  now && !isEqual(now[name], values[name])
    ? html` <small
        >${typeof now[name] === 'object' || hasLines(now[name]) || isSealed(now[name]) ? 'differs now' : `now ${distinct(text(now[name]), values[name]) || 'not set'}`}</small
      >`
    : nothing;

/**
 * Returns the additions to the lines of a nested field. A line names its commit only if that is not the one of the line that
 * it belongs to: the oldest commit below that line. A commit with a single leaf is named at that leaf, and a folded line names
 * the newest commit inside.
 * @param {Page} page
 * @param {Seen} seen
 * @param {ShownNode} node
 * @param {Field} field
 * @returns {Annotate}
 */
function annotations(page, seen, node, field) {
  const {inheritance, origins, previous} = node;
  const {name} = field;
  const heir = asHeir(page, seen, node, field);
  const last = origins.fields.get(name);
  const all = origins.parts.get(pointerOf([name]));
  // A removal leaves no line that could name it.
  const top = all && isSame(all.newest, last) ? all.oldest : last;
  const created =
    [...origins.fields.values()].find(({before}) => !before) ??
    (all?.oldest.commit.parents.length ? undefined : all?.oldest);
  const fresh = new Set(
    previous
      ? [...Pair.of(previous, inheritance.effective).at(name).differences()].map(({steps}) => pointerOf(steps))
      : [],
  );
  /** @param {Step[]} steps */
  const sourceAbove = (steps) => {
    for (let length = steps.length - 1; length > 1; length--) {
      const sources = origins.parts.get(pointerOf(steps.slice(0, length)));
      if (sources && sources.leaves > 1) return sources.oldest;
    }
    return top;
  };
  return ({steps, value}, isFolded) => {
    const flash = fresh.has(pointerOf(steps)) ? 'flash' : '';
    const inherited = inheritedLine(heir, steps);
    if (inherited)
      return {
        style: `inherited first ${inherited.isWhole || isFolded ? 'named' : ''} ${flash}`,
        text: inherited.secret,
        note: steps.length === 1 ? valueNow(node, name) : nothing,
        side: html`<div class="who">${inherited.origin}</div>
          <div class="do">
            ${inherited.button} ${seen.at && steps.length === 1 ? putBackField(page, seen, node, field) : nothing}
          </div>`,
      };
    const sources = origins.parts.get(pointerOf(steps));
    const isTop = steps.length === 1;
    const source = isTop && !isFolded ? top : isTop ? last : isFolded ? sources?.newest : sources?.oldest;
    const isPassage = isNested(value) && !isFolded && sources?.leaves === 1;
    const isNamed = isTop || (!isPassage && !isSame(source, sourceAbove(steps)));
    const parent = source && !isSame(source, created) ? arrival(source).parents[0] : undefined;
    const canPutBack =
      parent && !seen.at && isWritable(seen, node, field) && !isPassage && isSame(sources?.oldest, sources?.newest);
    const putBack = isTop
      ? seen.at || isSame(source, last)
        ? putBackField(page, seen, node, field)
        : nothing
      : canPutBack
        ? putBackButton(page, steps, () => putBackFrom(page, seen, parent, steps))
        : nothing;
    return {
      style: `${isNamed ? 'named' : ''} ${parent ? '' : 'first'} ${flash}`,
      text: isSealed(value) ? revealable(page, seen, steps, value) : undefined,
      note: [
        isTop ? valueNow(node, name) : isNested(value) ? nothing : target(seen, node, field, steps),
        isFolded && inheritance.inherited.has(pointerOf(steps)) ? html`<small>partly inherited</small>` : nothing,
        overrideNote(heir, steps),
      ],
      side: html`<div class="who">${source && (isNamed || !isNested(value)) ? setBy(source) : nothing}</div>
        <div class="do">${edit(page, seen, node, field, steps)} ${putBack}</div>`,
    };
  };
}

/**
 * Shows the fields with who set each: a row for a plain value, and lines of YAML for a nested one.
 * @param {Page} page
 * @param {Seen} seen
 * @param {ShownNode} node
 */
export function fields(page, seen, node) {
  const {origins, previous} = node;
  const values = node.inheritance.effective;
  const stored = seen.place.fields.filter((field) => field.access !== 'REAL_TIME');
  if (!stored.length) return nothing;
  const changed = previous ? differing(previous, values) : [];
  /** @param {Field} field */
  const isSet = (field) => values[field.name] !== undefined || changed.includes(field.name);
  const unset = stored.filter((field) => !isSet(field));
  const isDeep = Object.values(values).some((value) => stepsIn(value).some((step) => isNested(value[step])));
  /** @param {Field} field */
  const nestedRow = (field) => {
    const {name} = field;
    const annotate = annotations(page, seen, node, field);
    const part = {value: values[name], steps: [name], id: '', depth: 0};
    return html`<tr>
      <td class="nested" colspan="4">
        ${foldable(`${seen.place.path} ${name}`, (folds) => valueLines(folds, part, annotate))}
      </td>
    </tr>`;
  };
  /** @param {Field} field */
  const plainRow = (field) => {
    const {name} = field;
    const origin = origins.fields.get(name);
    const heir = asHeir(page, seen, node, field);
    const inherited = inheritedLine(heir, [name]);
    return html`<tr
      class="${changed.includes(name) ? 'flash' : ''} ${inherited ? 'inherited' : origin?.before ? '' : 'first'}"
    >
      <th scope="row">${name}</th>
      <td class="plain">
        ${isSealed(values[name]) ? html`<span class="value">${inherited?.secret ?? revealable(page, seen, [name], values[name])}</span>` : shown(values[name])}${target(seen, node, field, [name])}${valueNow(node, name)}
        ${overrideNote(heir, [name])}
        <div class="slot"></div>
      </td>
      <td class="who">${inherited?.origin ?? (origin ? setBy(origin) : nothing)}</td>
      <td class="do">
        ${inherited?.button ?? edit(page, seen, node, field, [name])} ${putBackField(page, seen, node, field)}
      </td>
    </tr>`;
  };
  return html`<div class="panel">
    ${
      unset.length === stored.length
        ? html`<p class="empty">Not set: ${names(unset)}</p>`
        : html`<table class="fields ${isDeep ? 'deep' : ''}">
            <thead>
              <tr>
                <th>Field</th>
                <th>Value</th>
                <th>Set by</th>
                <td class=${covers(seen.rights.propose) ? 'do' : 'none'}></td>
              </tr>
            </thead>
            <tbody>
              ${stored.filter(isSet).map((field) => (hasLines(values[field.name]) ? nestedRow(field) : plainRow(field)))}
            </tbody>
          </table>`
    }
    ${
      unset.length && unset.length < stored.length
        ? html`<details>
            <summary>${unset.length === 1 ? 'One field is' : `${unset.length} fields are`} not set</summary>
            ${names(unset)}
          </details>`
        : nothing
    }
  </div>`;
}
