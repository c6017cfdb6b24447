// The difference of two lists of texts, by Myers' algorithm.

/** The most insertions and deletions that are searched for. Lists that need more count as replaced. */
const EDITS_MAX = 2000;

/** @typedef {{isSame: boolean, before: string[], after: string[]}} Run */

/**
 * A way from the start of both lists to the positions x and y. It ends with an edit and then some equal elements.
 * @typedef {{x: number, y: number, equal: number, earlier?: Way}} Way
 */

/**
 * Returns the way to the ends of both lists that has the fewest edits.
 * @param {string[]} before
 * @param {string[]} after
 * @returns {Way}
 */
function shortestWay(before, after) {
  /**
   * The furthest way on each diagonal x - y.
   * @type {Map<number, Way>}
   */
  const furthest = new Map();
  for (let edits = 0; edits <= EDITS_MAX; edits++) {
    for (let diagonal = -edits; diagonal <= edits; diagonal += 2) {
      const [left, above] = [furthest.get(diagonal - 1), furthest.get(diagonal + 1)];
      const deletes = left && (!above || left.x >= above.x);
      const start = deletes ? left.x + 1 : (above?.x ?? 0);
      let x = start;
      while (x < before.length && before[x] === after[x - diagonal]) x++;
      const way = {x, y: x - diagonal, equal: x - start, earlier: deletes ? left : above};
      if (x === before.length && way.y === after.length) return way;
      furthest.set(diagonal, way);
    }
  }
  return {x: before.length, y: after.length, equal: 0};
}

/**
 * Divides two lists into runs that are equal and runs that differ, in turn.
 * @param {string[]} before
 * @param {string[]} after
 */
export function runsOf(before, after) {
  /** @type {Run[]} */
  const runs = [];
  let [x, y] = [before.length, after.length];
  /** @type {(isSame: boolean, toX: number, toY: number) => void} */
  const goBack = (isSame, toX, toY) => {
    if (toX < x || toY < y) runs.push({isSame, before: before.slice(toX, x), after: after.slice(toY, y)});
    [x, y] = [toX, toY];
  };
  for (let way = /** @type {Way | undefined} */ (shortestWay(before, after)); way; way = way.earlier) {
    if (!way.equal) continue;
    goBack(false, way.x, way.y);
    goBack(true, way.x - way.equal, way.y - way.equal);
  }
  goBack(false, 0, 0);
  return runs.reverse();
}
