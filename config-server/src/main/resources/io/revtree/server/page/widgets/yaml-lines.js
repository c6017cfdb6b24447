// A value as lines of YAML that fold.
import {html, nothing} from '../lit/lit-html.js';
import {isNested, lineCount, nameOf, namingStep, scalar, stepsIn, summaryOf, typeOf} from '../data/outline.js';
import {below} from '../data/pointers.js';
import {isSealed} from '../data/sealed.js';
import {isBlock, linesOf, number} from '../data/texts.js';
import {foldable} from './folds.js';
import {badge} from './secrets.js';
import {mayLeave} from './unsaved.js';

/** @import {Folds} from './folds.js' */

/** The parts of a value start folded if it has more lines than this, and more than a few parts. */
const LARGE = 120;
const FEW = 3;

/**
 * A part of a value, and where it is drawn.
 * @typedef {object} Part
 * @property {any} value
 * @property {Step[]} steps its position; the last step is its key
 * @property {string} id the name of its fold
 * @property {number} depth
 * @property {boolean} [startsFolded]
 * @property {unknown} [neighbour] another element of its list
 */

/**
 * The additions of a view to a line.
 * @typedef {object} Extras
 * @property {string} [style] classes of the line
 * @property {unknown} [text] replaces the text of a value that is not nested
 * @property {unknown} [note] follows the value
 * @property {unknown} [side] stands in the column at the right
 */

/** @typedef {(part: Part, isFolded: boolean) => Extras} Annotate */

/**
 * Shows a line. Its slot takes an editor, which then stands in the place of the value.
 * @type {(depth: number, code: unknown, extras?: Extras, inside?: unknown) => unknown}
 */
export const line = (depth, code, {style = '', note = nothing, side = nothing} = {}, inside = nothing) =>
  html`<div class="part">
    <div class="row ${style}" tabindex="-1" .style=${`--depth: ${depth}`}>
      <div class="code">
        ${code}${note}
        <div class="slot"></div>
      </div>
      <div class="side">${side}</div>
    </div>
    ${inside}
  </div>`;

/**
 * Shows the line that stands for parts that are not drawn.
 * @type {(depth: number, text: string, reveal: () => void) => unknown}
 */
export const gap = (depth, text, reveal) =>
  line(depth, html`<button type="button" class="gap" @click=${reveal}>${text}</button>`);

/** @type {(click: Event) => boolean} */
const mayFold = ({currentTarget}) =>
  !(/** @type {Element} */ (currentTarget).closest('.part')?.querySelector('.in-place')) || mayLeave();

/**
 * Shows the button that folds a line.
 * @type {(folds: Folds, id: string, content: unknown) => unknown}
 */
export const fold = (folds, id, content) =>
  html`<button
    type="button"
    class="fold"
    aria-expanded=${folds.get(id) > 0}
    @click=${(/** @type {Event} */ event) => mayFold(event) && folds.set(id, 1 - folds.get(id))}
  >
    ${content}
  </button>`;

/**
 * Shows the key of a member, or the dash of an element. A nested element has its index in a comment.
 * @type {(step: Step | undefined, value: unknown) => unknown}
 */
export function key(step, value) {
  if (step === undefined) return nothing;
  if (typeof step === 'string') return html`<span class="key"><bdi>${step || '""'}</bdi>:</span>`;
  return html`<span class="key">-</span>${isNested(value) ? html`<span class="index">#${step}</span>` : nothing}`;
}

/**
 * Shows the short name of the type of an Any.
 * @param {unknown} value
 */
export function typeName(value) {
  const type = typeOf(value);
  return type ? html`<span class="type" title=${type}>${type.slice(type.lastIndexOf('.') + 1)}</span>` : nothing;
}

/**
 * Shows the name of an unfolded element, unless its next line has it.
 * @type {(step: Step | undefined, value: unknown) => unknown}
 */
export const heading = (step, value) =>
  typeof step === 'number' && namingStep(value) !== stepsIn(value)[0]
    ? html`<bdi class="name">${nameOf(value)}</bdi>`
    : nothing;

/**
 * Shows the summary of a folded value.
 * @type {(value: unknown, neighbour: unknown) => unknown}
 */
export const summary = (value, neighbour) => html`<bdi class="about">${summaryOf(value, neighbour)}</bdi>`;

/**
 * Returns the ids of the folds of a value's parts. An element with a name keeps its fold when others come and go.
 * @param {string} id
 * @param {any} value
 * @returns {(step: Step) => string}
 */
function foldIds(id, value) {
  /** @type {Map<unknown, number>} */
  const seen = new Map();
  return (step) => {
    const naming = typeof step === 'number' && namingStep(value[step]);
    if (!naming) return below(id, step);
    const name = value[step][naming];
    seen.set(name, (seen.get(name) ?? 0) + 1);
    return below(id, `${name} ${seen.get(name)}`);
  };
}

/**
 * Shows the parts of a value, without a line for the value itself.
 * @param {Folds} folds
 * @param {Part} part
 * @param {Annotate} annotate
 * @returns {unknown}
 */
function partLines(folds, {value, steps, id, depth}, annotate) {
  const inner = stepsIn(value);
  const isList = Array.isArray(value);
  const isCrowded = inner.filter((step) => isNested(value[step])).length > FEW && lineCount(value, LARGE) > LARGE;
  const idOf = foldIds(id, value);
  /** @param {Step} step */
  const draw = (step) =>
    valueLines(
      folds,
      {
        value: value[step],
        steps: [...steps, step],
        id: idOf(step),
        depth,
        startsFolded: isCrowded && (isList || inner.length > LARGE / 10),
        neighbour: isList ? value[step ? Number(step) - 1 : 1] : undefined,
      },
      annotate,
    );
  return folds.paged(id, inner, draw, (rest, reveal) => gap(depth, `${rest} more`, reveal), isList ? undefined : LARGE);
}

/**
 * Shows a text below its key, at the full width. As in YAML, `|-` begins one without a line break at its end.
 * @param {Folds} folds
 * @param {Part} part
 * @param {Extras} extras
 */
function blockLines(folds, {value, steps, id, depth, startsFolded}, extras) {
  const {length} = linesOf(value);
  const isOpen = folds.isOpen(id, !startsFolded, length);
  const head = html`${key(steps.at(-1), value)}<span class="index">${value.endsWith('\n') ? '|' : '|-'}</span>`;
  const count = html`<span class="about">${length === 1 ? 'one line' : `${number(length)} lines`}</span>`;
  return line(
    depth,
    fold(folds, id, html`${head}${isOpen ? nothing : count}`),
    extras,
    isOpen
      ? line(depth + 1, html`<span class="value">${value}</span>`, {style: `text ${extras.style ?? ''}`})
      : nothing,
  );
}

/**
 * Shows a part with the lines below it.
 * @param {Folds} folds
 * @param {Part} part
 * @param {Annotate} annotate
 * @returns {unknown}
 */
export function valueLines(folds, part, annotate) {
  const {value, steps, id, depth} = part;
  const step = steps.at(-1);
  const head = html`${key(step, value)}${typeName(value)}`;
  if (isBlock(value)) return blockLines(folds, part, annotate(part, false));
  if (!isNested(value)) {
    const extras = annotate(part, false);
    const isName = typeof steps.at(-2) === 'number' && namingStep({[String(step)]: value});
    return line(
      depth,
      html`${head}<span class="value ${isName ? 'name' : ''}"
          >${extras.text ?? (isSealed(value) ? badge : scalar(value))}</span
        >`,
      extras,
    );
  }
  if (step === undefined) return partLines(folds, part, annotate);
  const isOpen = folds.isOpen(id, !part.startsFolded, stepsIn(value).length);
  return line(
    depth,
    fold(folds, id, html`${head}${isOpen ? heading(step, value) : summary(value, part.neighbour)}`),
    annotate(part, !isOpen),
    isOpen ? partLines(folds, {...part, depth: depth + 1}, annotate) : nothing,
  );
}

/**
 * Shows a value with lines by itself.
 * @param {object | string} value
 * @param {number} [lines] how many lines may be unfolded at first
 */
export const yaml = (value, lines) =>
  foldable(value, (folds) => valueLines(folds, {value, steps: [], id: '', depth: 0}, () => ({})), lines);
