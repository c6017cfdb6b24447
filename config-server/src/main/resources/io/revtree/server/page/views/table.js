// The table of a container's children or of a search's matches: one page, with the filter, columns and order of the URL.
import {html, nothing, render} from '../lit/lit-html.js';
import {candidates, defaultColumns, fullName, heading, labelOf, valueAt} from '../data/columns.js';
import {isSealed} from '../data/sealed.js';
import {shortPaths} from '../data/short-paths.js';
import {distinct, number} from '../data/texts.js';
import {asProblem, get, postForFile, REFUSALS, withQuery} from '../client/api.js';
import * as places from '../client/places.js';
import {covers, rightsAt, rightsAtEach} from '../client/rights.js';
import {element, problemLine, refocus, saveFile} from '../widgets/dom.js';
import {badge} from '../widgets/secrets.js';
import {text} from '../widgets/values.js';
import {childMarks, followMarks, STATUSES} from '../workflows/marks.js';
import {reconcilersOf} from '../workflows/status.js';
import {setField} from '../editing/set-field.js';
import {effectiveIn} from '../layers/value-choice.js';
import {chooseColumns} from './column-chooser.js';
import {parseConditions, partsOf} from './search-text.js';
import {filterForm} from './table-filter.js';
import {BY_STATUS, ROWS, readAll, readPage, SORTED_MAX} from './table-rows.js';
import {selectionOf} from './table-selection.js';

/**
 * The default columns of each table that was shown, which stay the same on all its pages.
 * @type {Map<string, string[]>}
 */
const defaults = new Map();

/** The element of the table, which a change of the selection draws again without a request. */
class NodeTable extends HTMLElement {
  draw = () => {};

  /** @param {() => unknown} template */
  set content(template) {
    this.draw = () => render(template(), this);
    this.draw();
  }
}

customElements.define('node-table', NodeTable);

/**
 * Reads a table. Returns its content, the rows of its page, and all its rows if they are known.
 * @param {Page} page
 * @param {URL} url
 * @param {TableSource} source
 */
export async function nodeTable(page, url, source) {
  const table = await load(page, url, source);
  const {query, listing, rows, all, rest, href, hasKeys} = table;
  const isCut = rest && rows.length < ROWS;
  const hasGaps = !table.isExact || reconcilersOf(page.branch).some(({problem}) => problem);
  /** @type {(holds: unknown, words: string) => unknown} */
  const note = (holds, words) => (holds ? html`<p class="note" role="status">${words}</p>` : nothing);
  const form = {where: listing.where, hasKeys, hasStatus: !!(table.marks || query.status)};
  const content = html`${filterForm(query, form, (filter) => page.go(href(filter)))} ${problemLine(table.fault)}
    ${note(!hasKeys, 'These children have no keys; their positions name them.')}
    ${note(listing.sort && rows.length && !table.isSorted, `The rows are in key order, because at most ${number(SORTED_MAX)} rows can be sorted by a column. Narrow the table with the filter.`)}
    ${note(query.status && hasGaps, 'The status of some nodes is not known, so rows may be missing.')}
    ${note(isCut, `The filter has paused at ${rest}. Later nodes may match.`)}
    <node-table .content=${() => html`${tools(page, table)}${rows.length ? grid(table) : nothing}`}></node-table>
    ${rows.length || rest || table.fault ? nothing : noRows(table)}
    ${rest ? html`<p class="pager"><a class="button" href=${href({after: source.container ? places.segments(rest).at(-1) : rest})}>${isCut ? 'Continue the search' : `Next ${ROWS}`}</a></p>` : nothing}`;
  return {content, rows, all, isNarrowed: table.isNarrowed, isRefused: !!table.fault};
}

/** @typedef {Awaited<ReturnType<typeof load>>} Table */

/**
 * @param {Page} page
 * @param {URL} url
 * @param {TableSource} source
 */
async function load(page, url, source) {
  const {container, count = 0, top, at, rev} = source;
  const [key, where, status, sort, after] = ['key', 'where', 'status', 'sort', 'after'].map(
    (name) => url.searchParams.get(name) ?? '',
  );
  const effective = effectiveIn(url);
  const listing = {effective, key, where, status, column: url.searchParams.getAll('column'), sort};
  const canSort = count <= SORTED_MAX || !!(key || where || status);
  /** @type {TableQuery} */
  const query = {
    ...source,
    branch: page.branch,
    effective,
    key,
    status: !at && STATUSES.has(status) ? status : '',
    sort: canSort ? sort : '',
  };
  /** @type {Awaited<ReturnType<typeof readPage>> & {fault?: string}} */
  let found = {rows: [], all: null, rest: '', isSorted: false, isExact: true};
  try {
    query.where = [...source.where, ...parseConditions(where)];
    found = await readPage(query, container && after ? places.child(top, after) : after);
  } catch (problem) {
    if (!(where || effective) || !REFUSALS.includes(asProblem(problem).status)) throw problem;
    found.fault = asProblem(problem).message;
  }
  const {rows} = found;
  const paths = rows.map(({path}) => path);
  const [place, marks, rights, selected] = await Promise.all([
    container ?? get('/v1/schema', {path: paths[0] ?? '/', at: rev}),
    at ? null : followMarks(page, source.pattern, paths),
    rightsAt(page, top),
    selectionOf(query),
  ]);
  if (effective && found.all) {
    // A change of a layer can take selected rows out of the filter.
    const matching = new Set(found.all.map(({path}) => path));
    for (const path of selected) if (!matching.has(path)) selected.delete(path);
  }
  const isUniform = rights.read === 'all' && ['all', 'none'].includes(rights.propose);
  const hasKeys = !container || container.fields.some((field) => field.key);
  const offered = candidates(place, rows);
  const id = JSON.stringify([source.pattern, query.where, effective]);
  if (rows.length && !defaults.get(id)?.length) {
    const tested = [...offered.keys()].filter((column) =>
      query.where.some((one) => partsOf(one).field === fullName(column)),
    );
    defaults.set(id, [
      ...tested,
      ...defaultColumns(place, rows, (row) => (hasKeys ? places.title(row.path) : labelOf(row.value))),
    ]);
  }
  const columns = new Set(listing.column.length ? listing.column : defaults.get(id));
  if (found.isSorted) columns.add(sort.replace(/^-/, '')).delete(BY_STATUS);
  return {
    ...found,
    ...{query, listing, after, paths, marks, selected, offered, hasKeys, canSort},
    columns: [...columns],
    isNarrowed: !!(key || where || status || after),
    rightsOf: isUniform ? () => rights : await rightsAtEach(page, paths),
    href: (/** @type {Query} */ changed) => source.href({...listing, ...changed}),
  };
}

/** @type {(table: Table, paths: Iterable<string>, isSelected: boolean) => void} */
function select({selected}, paths, isSelected) {
  for (const path of paths) selected[isSelected ? 'add' : 'delete'](path);
  /** @type {NodeTable | null} */ (element('node-table'))?.draw();
  if (!element(':focus')) refocus(element('.rows input')); // the button has gone
}

/** @type {(page: Page, table: Table) => unknown} */
function tools(page, table) {
  const {query, paths, all, selected, offered, columns, href} = table;
  const hidden = selected.size - paths.filter((path) => selected.has(path)).length;
  const canSet = !query.at && paths.some((path) => covers(table.rightsOf(path).propose));
  const clear = () => select(table, selected, false);
  const selectAll = async () => {
    table.all ??= await readAll(query);
    select(
      table,
      table.all.map(({path}) => path),
      true,
    );
  };
  const set = () =>
    setField(page, {paths: [...selected], base: query.rev, offered: [...offered.keys()].map(fullName)}, clear);
  const choose = () => chooseColumns(offered, columns, (column) => page.go(href({column})));
  /** @type {(isShown: unknown, words: string, run: () => unknown, look?: string) => unknown} */
  const button = (isShown, words, run, look) =>
    isShown
      ? html`<button class=${look ?? nothing} @click=${page.action(async () => run())}>${words}</button>`
      : nothing;
  const total = all?.length && table.isNarrowed ? `${number(all.length)} matching` : '';
  return html`<div class="tools ${selected.size ? 'selecting' : ''}">
    <span role="status"
      >${selected.size ? html`<b>${number(selected.size)} selected</b>${hidden ? `, ${number(hidden)} not on this page` : ''}` : total}</span
    >
    ${button(selected.size && !all?.every(({path}) => selected.has(path)), 'Select all that match', selectAll, 'small')}
    ${button(selected.size, 'Select none', clear, 'small')}
    ${table.isNarrowed && !selected.size ? html`<a href=${href(table.after ? {} : {key: '', where: '', status: ''})}>${table.after ? 'Back to the first page' : 'Clear the filter'}</a>` : nothing}
    <div class="actions">
      ${button(selected.size && canSet, 'Set a field', set, 'main')}
      ${button(paths.length, selected.size ? `Download ${number(selected.size)}` : 'Download CSV', () => download(table))}
      ${paths.length ? html`<button aria-haspopup="dialog" @click=${choose}>Columns</button>` : nothing}
    </div>
  </div>`;
}

/**
 * Saves the shown columns of the selected rows, or else of all that match. The server streams those that it can choose itself.
 * @param {Table} table
 */
async function download({query, all, selected, columns, isSorted}) {
  const {top, pattern, where, key, status, rev, effective} = query;
  let paths;
  if (selected.size)
    paths = [...new Set([...(all ?? []).map(({path}) => path), ...selected])].filter((path) => selected.has(path));
  else if (key || status || isSorted) paths = (all ?? (await readAll(query))).map(({path}) => path);
  const body = {pattern, columns: columns.map(fullName), ...(paths ? {paths} : {where})};
  saveFile(
    `${top === '/' ? 'nodes' : places.title(top)}.csv`,
    await postForFile(withQuery('/v1/table', {at: rev, effective}), body),
  );
}

/** @param {Table} table */
function grid(table) {
  const {query, rows, paths, selected, columns, marks, hasKeys} = table;
  const {container, sort, at} = query;
  /** @type {(label: string, some: string[]) => unknown} */
  const box = (label, some) => {
    const count = some.filter((path) => selected.has(path)).length;
    return html`<input
      type="checkbox"
      aria-label=${label}
      .checked=${count === some.length}
      .indeterminate=${count > 0 && count < some.length}
      @change=${() => select(table, some, count < some.length)}
    />`;
  };
  /** @type {(column: string, name: string, title?: string) => unknown} */
  const top = (column, name, title) => {
    const order = !table.isSorted ? '' : sort === column ? 'ascending' : sort === `-${column}` ? 'descending' : '';
    const next = {'': column, ascending: `-${column}`, descending: ''}[order];
    return html`<th aria-sort=${order || nothing} title=${title ?? nothing}>
      ${table.canSort ? html`<a href=${table.href({sort: next})}>${name}</a>` : name}
    </th>`;
  };
  const shown = container ? paths.map(places.title) : shortPaths(paths);
  /** @type {(item: FoundItem, index: number) => unknown} */
  const row = ({path, value}, index) => {
    const name = container ? places.title(path) : path;
    return html`<tr>
      <th scope="row">
        ${box(`Select ${name}`, [path])}<a
          class="item ${hasKeys ? 'whole' : ''}"
          title=${path}
          href=${places.href(path, at)}
          >${hasKeys ? nothing : html`<span class="position">${name}</span> `}<bdi
            >${hasKeys ? shown[index] : labelOf(value)}</bdi
          ></a
        >
      </th>
      ${marks ? html`<td class="status">${childMarks(marks, path)}</td>` : nothing}
      ${table.rightsOf(path).read === 'below' ? html`<td class="unset" colspan=${columns.length || 1}>You may see only the key</td>` : columns.map((column) => cell(valueAt(value, column)))}
    </tr>`;
  };
  return html`<div class="panel">
    <table class="rows">
      <thead>
        <tr>
          <th>${box('Select this page', paths)}${!container ? 'Path' : hasKeys ? 'Key' : 'Position'}</th>
          ${marks ? top(BY_STATUS, 'Status') : nothing}
          ${columns.map((one) => top(one, heading(one, columns), fullName(one)))}
        </tr>
      </thead>
      <tbody>
        ${rows.map(row)}
      </tbody>
    </table>
  </div>`;
}

/** @param {unknown} value */
const cell = (value) =>
  html`<td title=${text(value) || nothing}>
    <span class="value">${isSealed(value) ? badge : distinct(text(value))}</span>
  </td>`;

/** @param {Table} table */
const noRows = ({query: {top, key, where, status, at}, after}) =>
  html`<div class="panel blank">
    ${
      key && !where.length && !status && !after
        ? html`<p><b>No key begins with “${key}”.</b></p>
            <p>Keys are case-sensitive.</p>
            <p>
              <a class="button" href=${places.link('/find', {text: `"${key}"`, path: top, at})}
                >Search all keys and values here</a
              >
            </p>`
        : html`<p><b>${after ? 'No more rows follow.' : 'No row matches the filter.'}</b></p>`
    }
  </div>`;
