// The rows of a table. The server tests conditions; the page filters by status and sorts, and so has bounds for both.
import {sorted, valueAt} from '../data/columns.js';
import {number} from '../data/texts.js';
import {get, Problem} from '../client/api.js';
import * as places from '../client/places.js';
import {markable, readOwnMarks, STATUSES} from '../workflows/marks.js';

export const ROWS = 100;
export const SORTED_MAX = 2000;

/** The name of the status in the parameter `sort`, which no field can have. */
export const BY_STATUS = '@status';

/** The most nodes that one scan reads, which is also the most edits of one commit. */
const SCANNED_MAX = 10_000;

/** The marks of each parent's children cost a request. A scan ends when it has asked for this many parents. */
const PARENTS_MAX = 200;

/** The most nodes that the server sends at once. */
const PAGE_MAX = 1000;

/**
 * Reads the nodes that follow a path and meet the conditions.
 * @type {(query: TableQuery, after: string, limit: number) => Promise<Items<FoundItem>>}
 */
async function readNodes({container, pattern, where, key, rev, effective}, after, limit) {
  if (!container || where.length) return get('/v1/find', {pattern, where, at: rev, effective, after, limit});
  const {path} = container;
  const range = {begins: key, after: places.segments(after).at(-1), limit};
  /** @type {Items<ChildItem>} */
  const {items, next} = await get('/v1/tree', {path, at: rev, effective, etag: 'false', ...range});
  return {items: items.map((item) => ({path: places.child(path, item.key), value: item.value})), next};
}

/**
 * Reads matching rows until it has enough, or reaches a bound. `rest` is the path to go on from, and empty at the end.
 * @param {TableQuery} query
 * @param {number} wanted
 */
async function scan(query, wanted, after = '') {
  const {container, where, status, sort, branch} = query;
  const prefix = container && !where.length ? '' : query.key;
  const needsMarks = status || sort.endsWith(BY_STATUS);
  const limit = needsMarks ? PARENTS_MAX : prefix ? PAGE_MAX : Math.min(wanted, PAGE_MAX);
  /** @type {(FoundItem & {urgency: number})[]} */
  const rows = [];
  let [rest, scanned, parents, isExact] = [after, 0, 0, true];
  do {
    const {items, next} = await readNodes(query, rest, limit);
    const named = items.filter(({path}) => places.title(path).startsWith(prefix));
    const paths = markable(branch, needsMarks ? named.map(({path}) => path) : []);
    const marks = await readOwnMarks(branch, paths);
    for (const item of named) {
      const own = marks.filter(({path}) => path === item.path);
      const statuses = [...STATUSES].map(([name, test]) => own.length && test(own) && name);
      if (!status || statuses.includes(status)) rows.push({...item, urgency: [...statuses, true].findIndex(Boolean)});
    }
    isExact &&= marks.every(({exact}) => exact);
    parents += new Set(paths.map(places.above)).size;
    scanned += items.length;
    rest = next ? items[items.length - 1].path : '';
  } while (rest && rows.length < wanted && scanned < SCANNED_MAX && parents < PARENTS_MAX);
  return {rows, rest, isExact};
}

/** @type {(rows: (FoundItem & {urgency: number})[], sort: string) => FoundItem[]} */
function ordered(rows, sort) {
  const column = sort.replace(/^-/, '');
  return sorted(rows, (row) => (column === BY_STATUS ? row.urgency : valueAt(row.value, column)), column !== sort);
}

/**
 * Returns one page of rows, with `all` matches if it has read them. Too many rows for sorting keep the order of their paths.
 * @param {TableQuery} query
 * @param {string} after the path of the last row of the page before
 */
export async function readPage(query, after) {
  const whole = query.sort ? await scan(query, SORTED_MAX) : null;
  const isSorted = !!whole && !whole.rest;
  const {rows, rest, isExact} = isSorted ? whole : await scan({...query, sort: ''}, ROWS, after);
  const read = isSorted ? ordered(rows, query.sort) : rows;
  const first = read.findIndex(({path}) => path === after) + 1;
  return {
    rows: read.slice(first, first + ROWS),
    all: isSorted || !(after || rest) ? read : null,
    rest: first + ROWS < read.length ? read[first + ROWS - 1].path : rest,
    isSorted,
    isExact,
  };
}

/**
 * Returns all matching rows, or throws if a bound would leave some out.
 * @param {TableQuery} query
 */
export async function readAll(query) {
  const {rows, rest} = await scan({...query, sort: ''}, SCANNED_MAX);
  if (!rest) return rows;
  throw new Problem(
    400,
    `Too many nodes match: the page reads at most ${number(SCANNED_MAX)} nodes, or the status below ${PARENTS_MAX} parents, and stopped at ${rest}. Narrow the table by a condition.`,
  );
}
