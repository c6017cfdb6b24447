// Two states of a value, part by part. The server's leaves say which elements of a list came, went or moved.
import {toJson} from './json.js';
import {isComposite, isNested, nameOf, stepsIn, typeOf} from './outline.js';
import {below, member} from './pointers.js';

/**
 * The elements that did not stay in their place: the pointers of those that left one, and of those that took one, each with
 * the pointer that it had before, if any.
 * @typedef {{left: Set<string>, arrived: Map<string, string | undefined>}} Shifts
 */

/**
 * Returns whether two values are equal. The order of members does not count.
 * @param {any} one
 * @param {any} other
 * @returns {boolean}
 */
export function isEqual(one, other) {
  if (!isComposite(one) || !isComposite(other)) return Object.is(one, other);
  const names = Object.keys(one);
  return (
    Array.isArray(one) === Array.isArray(other) &&
    names.length === Object.keys(other).length &&
    names.every((name) => isEqual(one[name], member(other, name)))
  );
}

/** A part of a value before and after a change. A state that lacks the part has undefined. */
export class Pair {
  /** @type {Pair[] | undefined} */
  #parts;

  /**
   * @param {any} before
   * @param {any} after
   * @param {Step[]} oldSteps the position before
   * @param {Step[]} steps the position after; for a removed element, where it would stand
   * @param {Shifts | null} shifts null if the server has not told them
   * @param {number} [home] for an element that moved, where it would stand otherwise
   */
  constructor(before, after, oldSteps, steps, shifts, home) {
    this.before = before;
    this.after = after;
    this.oldSteps = oldSteps;
    this.steps = steps;
    this.shifts = shifts;
    this.home = home;
    this.isEqual = isEqual(before, after);
  }

  /**
   * Returns the pair of two whole values.
   * @param {unknown} before
   * @param {unknown} after
   * @param {Pick<Change, 'leaves' | 'leaf_count'>} change has the leaves that differ, if they are known
   */
  static of(before, after, {leaves, leaf_count} = {}) {
    if (!leaves || leaves.length !== leaf_count) return new Pair(before, after, [], [], null);
    /** @type {Shifts} */
    const shifts = {left: new Set(), arrived: new Map()};
    for (const leaf of leaves.filter(({kind}) => ['ADDED', 'REMOVED', 'MOVED'].includes(kind))) {
      if (leaf.before) shifts.left.add(leaf.before.pointer);
      if (leaf.after) shifts.arrived.set(leaf.after.pointer, leaf.before?.pointer);
    }
    return new Pair(before, after, [], [], shifts);
  }

  get isMoved() {
    return this.home !== undefined;
  }

  get differs() {
    return !this.isEqual || this.isMoved;
  }

  /** Returns whether both states have the same shape, so that their parts can be compared. */
  get hasParts() {
    const {before, after} = this;
    return (
      isComposite(before) &&
      isComposite(after) &&
      Array.isArray(before) === Array.isArray(after) &&
      typeOf(before) === typeOf(after) &&
      (isNested(before) || isNested(after))
    );
  }

  /** Returns the parts in the order of the later state; a removed one stands where it was. */
  get parts() {
    this.#parts ??= !this.hasParts ? [] : Array.isArray(this.after) ? this.#elements() : this.#members();
    return this.#parts;
  }

  /**
   * Returns the pair of a member.
   * @param {Step} name
   */
  at(name) {
    const [before, after] = [member(this.before, name), member(this.after, name)];
    return new Pair(before, after, [...this.oldSteps, name], [...this.steps, name], this.shifts);
  }

  /**
   * Returns the innermost parts that differ.
   * @returns {Generator<Pair>}
   */
  *differences() {
    if (this.isMoved || (!this.isEqual && !this.hasParts)) yield this;
    if (!this.isEqual) for (const part of this.parts) yield* part.differences();
  }

  #members() {
    /** @type {Map<Step | undefined, Step[]>} */
    const removedAfter = new Map();
    /** @type {Step | undefined} */
    let kept;
    for (const name of stepsIn(this.before)) {
      if (member(this.after, name) !== undefined) kept = name;
      else if (!removedAfter.get(kept)?.push(name)) removedAfter.set(kept, [name]);
    }
    return [undefined, ...stepsIn(this.after)]
      .flatMap((name) => [...(name === undefined ? [] : [name]), ...(removedAfter.get(name) ?? [])])
      .map((name) => this.at(name));
  }

  #elements() {
    const {before, after} = this;
    const {left, arrived} = this.shifts ? this.#toldShifts(this.shifts) : guessedShifts(before, after);
    const moved = new Set(arrived.values());
    /** @type {[old: number | undefined, now: number, isRemoved?: boolean][]} */
    const places = [];
    /** @type {Map<number | undefined, number>} */
    const homes = new Map();
    for (let old = 0, now = 0; old < before.length || now < after.length;) {
      if (old < before.length && (left.has(old) || now === after.length)) {
        if (moved.has(old)) homes.set(old++, now);
        else places.push([old++, now, true]);
      } else if (arrived.has(now) || old === before.length) places.push([arrived.get(now), now++]);
      else places.push([old++, now++]);
    }
    return places.map(
      ([old, now, isRemoved]) =>
        new Pair(
          old === undefined ? undefined : before[old],
          isRemoved ? undefined : after[now],
          [...this.oldSteps, old ?? -1],
          [...this.steps, now],
          this.shifts,
          homes.get(old),
        ),
    );
  }

  /**
   * @param {Shifts} shifts
   * @returns {ListShifts}
   */
  #toldShifts({left, arrived}) {
    const [from, to] = [this.oldSteps, this.steps].map((steps) => steps.reduce(below, ''));
    /** @param {number} index */
    const origin = (index) => arrived.get(below(to, index))?.slice(from.length + 1);
    return {
      left: new Set([...this.before.keys()].filter((index) => left.has(below(from, index)))),
      arrived: new Map(
        [...this.after.keys()]
          .filter((index) => arrived.has(below(to, index)))
          .map((index) => [index, origin(index) === undefined ? undefined : Number(origin(index))]),
      ),
    };
  }
}

/** @typedef {{old: number, oldEnd: number, now: number, nowEnd: number}} Gap */

/** @typedef {{left: Set<number>, arrived: Map<number, number | undefined>}} ListShifts the shifts in one list, by index */

/**
 * Returns the gaps between the elements that two lists have in common, as ranges of both. It takes one pass: at a mismatch,
 * it skips the element whose match is missing or further away.
 * @param {string[]} from
 * @param {string[]} to
 * @param {Gap} within
 * @returns {Gap[]}
 */
function gapsOf(from, to, {old, oldEnd, now, nowEnd}) {
  /** @type {(texts: string[], start: number, end: number) => Map<string, number>} */
  const lastIndexes = (texts, start, end) => new Map(texts.slice(start, end).map((text, i) => [text, start + i]));
  const [lastOld, lastNew] = [lastIndexes(from, old, oldEnd), lastIndexes(to, now, nowEnd)];
  const gaps = [];
  for (; old < oldEnd || now < nowEnd; old++, now++) {
    const start = {old, now};
    while (old < oldEnd && now < nowEnd && from[old] !== to[now]) {
      const [toMatch, fromMatch] = [(lastNew.get(from[old]) ?? -1) - now, (lastOld.get(to[now]) ?? -1) - old];
      if (toMatch < 0 || (fromMatch >= 0 && fromMatch <= toMatch)) old++;
      else now++;
    }
    if (old === oldEnd || now === nowEnd) [old, now] = [oldEnd, nowEnd];
    if (old > start.old || now > start.now) gaps.push({...start, oldEnd: old, nowEnd: now});
  }
  return gaps;
}

/**
 * Aligns two lists that the server has not compared: by equal elements, between them by equal names, and between those by
 * position if both lists have as many. The other elements count as removed and added.
 * @param {unknown[]} before
 * @param {unknown[]} after
 * @returns {ListShifts}
 */
function guessedShifts(before, after) {
  const [from, to] = [before, after].map((list) => list.map((element) => toJson(element)));
  const [oldNames, newNames] = [before, after].map((list) => list.map(nameOf));
  /** @type {ListShifts} */
  const shifts = {left: new Set(), arrived: new Map()};
  const gaps = gapsOf(from, to, {old: 0, oldEnd: from.length, now: 0, nowEnd: to.length});
  for (const {old, oldEnd, now, nowEnd} of gaps.flatMap((gap) => gapsOf(oldNames, newNames, gap))) {
    if (oldEnd - old === nowEnd - now) continue;
    for (let index = old; index < oldEnd; index++) shifts.left.add(index);
    for (let index = now; index < nowEnd; index++) shifts.arrived.set(index, undefined);
  }
  return shifts;
}
