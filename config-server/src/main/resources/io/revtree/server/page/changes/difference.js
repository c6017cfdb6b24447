// The difference of a nested value as YAML: the parts that differ, the way to them, and a little of what surrounds them.
import {html, nothing} from '../lit/lit-html.js';
import {isNested, lineCount, nameOf, namingStep, scalar} from '../data/outline.js';
import {label, pointerOf} from '../data/pointers.js';
import {isSealed} from '../data/sealed.js';
import {isBlock} from '../data/texts.js';
import {foldable} from '../widgets/folds.js';
import {secretNote} from '../widgets/secrets.js';
import {fold, gap, heading, key, line, summary, typeName, valueLines} from '../widgets/yaml-lines.js';
import {textDifference} from './text-difference.js';

/** @import {Folds} from '../widgets/folds.js' */
/** @import {Pair} from '../data/pairs.js' */

/** Unchanged members are all shown in a message with at most this many, and unfolded if they have at most this many lines. */
const FEW_MEMBERS = 6;
const FEW_LINES = 3;

/** A text that is longer than this has only its changed part marked, and this many characters around it. */
const CONTEXT = 80;

/** The beginning of a long dotted name, which a way leaves out. */
const NAMESPACE = /^(\w+\.){2,}(?=\w{12,}$)/;

/**
 * The additions of a view to a part that differs.
 * @typedef {object} Remarks
 * @property {(pair: Pair) => unknown} [actionOf] returns the buttons at the end of its line
 */

/** @typedef {Remarks & {folds: Folds}} Drawing */

/** @param {Pair} pair */
const idOf = (pair) => `${pointerOf(pair.oldSteps)} ${pointerOf(pair.steps)}`;

/**
 * Returns the text of a value in three parts: before, at and behind the place where it differs from another.
 * @param {unknown} value
 * @param {unknown} other
 */
function excerpt(value, other) {
  const text = scalar(value, other);
  if (typeof value !== 'string' || typeof other !== 'string' || Math.max(value.length, other.length) <= CONTEXT)
    return ['', text, ''];
  const [mine, theirs] = [text, scalar(other, value)].map((one) => one.split(/(?<=\s)/));
  const length = Math.min(mine.length, theirs.length);
  let [start, end] = [0, 0];
  while (start < length && mine[start] === theirs[start]) start++;
  while (end < length - start && mine.at(-1 - end) === theirs.at(-1 - end)) end++;
  const [head, middle, tail] = [[0, start], [start, mine.length - end], [mine.length - end]].map((range) =>
    mine.slice(...range).join(''),
  );
  return [
    head.length > CONTEXT ? `…${head.slice(-CONTEXT)}` : head,
    middle,
    tail.length > CONTEXT ? `${tail.slice(0, CONTEXT)}…` : tail,
  ];
}

/**
 * Shows one state of a part that was added, removed or replaced.
 * @param {Drawing} drawing
 * @param {Pair} pair
 * @param {'before' | 'after'} state
 * @param {number} depth
 */
function stateLines({folds, actionOf}, pair, state, depth) {
  const isOld = state === 'before';
  const [value, other] = isOld ? [pair.before, pair.after] : [pair.after, pair.before];
  if (value === undefined) return nothing;
  const top = {value, steps: isOld ? pair.oldSteps : pair.steps, id: `${state} ${idOf(pair)}`, depth};
  /** @type {import('../widgets/yaml-lines.js').Annotate} */
  const annotate = (part) => {
    const style = isOld ? 'minus' : 'plus';
    if (part !== top) return {style};
    const side = isOld && other !== undefined ? nothing : actionOf?.(pair);
    const note = isOld && other !== undefined ? nothing : secretNote(pair);
    if (isNested(value) || other === undefined || isSealed(value) || isSealed(other)) return {style, side, note};
    const [head, middle, tail] = excerpt(value, other);
    return {style, side, text: html`${head}${isOld ? html`<del>${middle}</del>` : html`<ins>${middle}</ins>`}${tail}`};
  };
  return valueLines(folds, top, annotate);
}

/**
 * Returns the parts on the way from a part to the innermost list, or else message, that holds all its differences.
 * @param {Pair} pair
 */
function wayDown(pair) {
  const way = [pair];
  for (;;) {
    const [only, another] = way[way.length - 1].parts.filter((part) => part.differs);
    if (!only || another || !only.hasParts || only.isMoved) break;
    way.push(only);
  }
  // A list of plain values says little without the message that has it.
  const list = way.findLastIndex(({after}) => Array.isArray(after) && after.some(isNested));
  return list < 0 ? way : way.slice(0, list + 1);
}

/**
 * Shows a way as one line, with the names of the elements that it passes.
 * @param {Pair[]} way
 */
const wayLine = (way) =>
  html`<span class="key way"
    >${way.map(({steps, after}, i) => {
      const step = steps[steps.length - 1];
      const name = typeof step === 'number' ? nameOf(after).replace(NAMESPACE, '…') : '';
      return html`${i && typeof step === 'string' ? html`<i> › </i>` : nothing}<bdi>${typeof step === 'number' ? label([step]) : step}</bdi>${name ? html` <bdi class="name">${name}</bdi>` : nothing}`;
    })}:</span
  >`;

/**
 * Returns the parts of a pair that are shown, and between them the runs of those that are left out.
 * @param {Pair} pair
 * @returns {(Pair | Pair[])[]}
 */
function withGaps({parts, after}) {
  const naming = namingStep(after);
  /** @type {(part: Pair, index: number) => boolean} */
  const isShown = Array.isArray(after)
    ? (_, index) => [-1, 0, 1].some((offset) => parts[index + offset]?.differs)
    : (part) => part.differs || parts.length <= FEW_MEMBERS || part.steps.at(-1) === naming;
  /** @type {(Pair | Pair[])[]} */
  const rows = [];
  parts.forEach((part, index) => {
    const last = rows.at(-1);
    if (isShown(part, index)) rows.push(part);
    else if (Array.isArray(last)) last.push(part);
    else rows.push([part]);
  });
  return rows.map((row) => (Array.isArray(row) && row.length === 1 ? row[0] : row));
}

/**
 * Shows the parts of a pair.
 * @param {Drawing} drawing
 * @param {Pair} pair
 * @param {number} depth
 * @param {boolean} isWhole whether the user has asked for every level
 * @returns {unknown}
 */
function partLines(drawing, pair, depth, isWhole) {
  const {folds} = drawing;
  const list = Array.isArray(pair.after) ? pair.after : [];
  /** @param {Pair} part */
  const draw = (part) => pairLines(drawing, part, depth, isWhole, list[Number(part.steps.at(-1)) - 1] ?? list[1]);
  /** @type {(what: string) => (rest: string, reveal: () => void) => unknown} */
  const rest = (what) => (count, reveal) => gap(depth, `${count} ${what}`, reveal);
  /** @param {Pair | Pair[]} row */
  const drawRow = (row) =>
    Array.isArray(row) ? folds.paged(`gap ${idOf(row[0])}`, row, draw, rest('unchanged'), 0) : draw(row);
  return folds.paged(idOf(pair), withGaps(pair), drawRow, rest('more'), 60);
}

/**
 * Shows a part with the lines below it.
 * @param {Drawing} drawing
 * @param {Pair} pair
 * @param {number} depth
 * @param {boolean} isWhole
 * @param {unknown} [neighbour] another element of its list
 * @returns {unknown}
 */
function pairLines(drawing, pair, depth, isWhole, neighbour) {
  const {folds, actionOf} = drawing;
  const {after, steps} = pair;
  const id = idOf(pair);
  const step = steps.at(-1);
  const moved = pair.isMoved && {
    style: 'moved',
    note: html`<span class="move">moved from #${pair.oldSteps.at(-1)}</span>`,
    side: actionOf?.(pair),
  };
  if (pair.isEqual) {
    const top = {value: after, steps, id, depth, neighbour};
    const startsFolded = typeof step === 'number' || lineCount(after, FEW_LINES) > FEW_LINES;
    return valueLines(folds, {...top, startsFolded}, (part) => (part.steps === steps && moved) || {style: 'same'});
  }
  const states = [pair.before, after];
  if (states.some(isBlock) && states.every((one) => typeof one === 'string' && !isSealed(one))) {
    const isOpen = folds.isOpen(id, true, FEW_MEMBERS);
    return line(
      depth,
      fold(folds, id, html`${key(step, after)}<span class="about">lines differ</span>`),
      moved || {style: 'touched', side: actionOf?.(pair)},
      isOpen ? textDifference(folds, id, pair, depth + 1) : nothing,
    );
  }
  if (!pair.hasParts)
    return html`${stateLines(drawing, pair, 'before', depth)}${stateLines(drawing, pair, 'after', depth)}`;

  const showsAll = isWhole || folds.get(`whole ${id}`) > 0;
  const way = showsAll || typeof step === 'number' ? [pair] : wayDown(pair);
  const end = way[way.length - 1];
  if (!end.steps.length) return partLines(drawing, pair, depth, showsAll);
  const isOpen = folds.isOpen(id, true, Math.min(end.parts.length, FEW_MEMBERS));
  const head = way.length > 1 ? wayLine(way.filter((part) => part.steps.length)) : key(step, after);
  const hasSeveral = typeof step === 'number' && pair.parts.filter((part) => part.differs).length > 1;
  const side =
    way.length > 1
      ? html`<button
          type="button"
          class="small levels"
          aria-label="Show every level"
          title="Show every level"
          @click=${() => folds.set(`whole ${id}`, 1)}
        >
          ⋯
        </button>`
      : hasSeveral
        ? actionOf?.(pair)
        : nothing;
  return line(
    depth,
    fold(
      folds,
      id,
      html`${head}${typeName(end.after)}${isOpen ? heading(step, after) : summary(end.after, neighbour)}`,
    ),
    moved || {style: 'touched', side},
    isOpen ? partLines(drawing, end, depth + 1, showsAll) : nothing,
  );
}

/**
 * Shows the difference of a pair of which at least one state has lines.
 * @param {Pair} pair
 * @param {Remarks & {lines?: number}} options `lines` says how many may be unfolded at first
 */
export const difference = (pair, {lines, ...remarks} = {}) =>
  foldable(
    [pair.after, pair.before].find(isNested) ?? pair,
    (folds) => pairLines({...remarks, folds}, pair, 0, false),
    lines,
  );
