// The difference of two texts by line, with a mark on the words that differ.
import {html, nothing} from '../lit/lit-html.js';
import {runsOf} from '../data/runs.js';
import {escaped, linesOf, lookAlike} from '../data/texts.js';
import {gap, line} from '../widgets/yaml-lines.js';

/** The number of unchanged lines that are shown on each side of a change, and of changed ones that are shown at first. */
const CONTEXT = 3;
const CHANGED = 200;

/** @param {string} text */
const withoutBreak = (text) => text.replace(/\n$/, '');

/**
 * Shows a line with a mark on the words that another line lacks.
 * @param {string} text
 * @param {string} other
 * @param {boolean} isOld
 */
function marked(text, other, isOld) {
  const [mine, theirs] = [text, other].map(withoutBreak);
  /** @param {string} some */
  const words = (some) => (lookAlike(mine, theirs) ? escaped(some) : some).match(/[\p{L}\p{M}\p{N}_]+|./gsu) ?? [];
  return runsOf(words(mine), words(theirs)).map(({isSame, before}) => {
    const part = before.join('');
    return isSame || !part ? part : isOld ? html`<del>${part}</del>` : html`<ins>${part}</ins>`;
  });
}

/**
 * Shows the lines in which two texts differ, and a few around them.
 * @param {import('../widgets/folds.js').Folds} folds
 * @param {string} id the name of the folds
 * @param {{before: string, after: string}} texts
 * @param {number} depth
 */
export function textDifference(folds, id, {before, after}, depth) {
  const endsDiffer = before.endsWith('\n') !== after.endsWith('\n');
  // Without a break of its own, the last line would differ as soon as another follows it.
  const [old, next] = [before, after].map((text) => linesOf(endsDiffer ? text : `${withoutBreak(text)}\n`));
  const runs = runsOf(old, next);
  /** @type {(style: string, text: string, other?: string) => unknown} */
  const row = (style, text, other) =>
    line(
      depth,
      html`<span class="value">${other ? marked(text, other, style === 'minus') : withoutBreak(text)}</span>`,
      {
        style: `text ${style}`,
        note: text.endsWith('\n') ? nothing : html`<span class="about">no line break at the end</span>`,
      },
    );
  /** @param {string} text */
  const same = (text) => row('same', text);
  /** @type {(what: string) => (count: string, reveal: () => void) => unknown} */
  const rest = (what) => (count, reveal) => gap(depth, `${count} ${what} lines`, reveal);
  return runs.map((run, index) => {
    /** @type {(style: string, lines: string[], others: string[]) => unknown} */
    const side = (style, lines, others) =>
      folds.paged(
        `${id} ${index} ${style}`,
        [...lines.keys()],
        (i) => row(style, lines[i], lines.length === others.length ? others[i] : undefined),
        rest('more'),
        CHANGED,
      );
    if (!run.isSame) return [side('minus', run.before, run.after), side('plus', run.after, run.before)];
    const lines = run.after;
    const [from, to] = [index ? CONTEXT : 0, lines.length - (index < runs.length - 1 ? CONTEXT : 0)];
    if (to - from < 2) return lines.map(same);
    return [
      lines.slice(0, from).map(same),
      folds.paged(`${id} ${index}`, lines.slice(from, to), same, rest('unchanged'), 0),
      lines.slice(to).map(same),
    ];
  });
}
