// The table of a container's children: one page of them, in the columns and the order that the URL names.
import {html, nothing} from '../lit/lit-html.js';
import {candidates, defaultColumns, fullName, heading, labelOf, sorted, valueAt} from '../data/columns.js';
import {isSealed} from '../data/sealed.js';
import {distinct, number} from '../data/texts.js';
import {get} from '../client/api.js';
import * as places from '../client/places.js';
import {rightsAtEach} from '../client/rights.js';
import {entered, submitted} from '../widgets/dom.js';
import {badge} from '../widgets/secrets.js';
import {text} from '../widgets/values.js';
import {childMarks, followChildren} from '../workflows/marks.js';
import {chooseColumns} from './column-chooser.js';

const ROWS = 100;

/** The server has only the order of keys, so sorting reads all children. This is the most that it reads. */
const SORTED_MAX = 2000;

/** The most children that the server sends at once. */
const PAGE_MAX = 1000;

/**
 * The default columns of each container that was shown, which stay the same on all its pages.
 * @type {Map<string, string[]>}
 */
const defaults = new Map();

/**
 * The parameters of a list's URL.
 * @typedef {object} Listing
 * @property {string} key the beginning of the keys
 * @property {string[]} column
 * @property {string} sort a column; with a minus before it, in descending order
 */

/**
 * Returns one page of children, and whether they are sorted. They are in the order of their keys if there are too many.
 * @param {Seen} seen
 * @param {Listing} listing
 * @param {string} after the key of the last child of the page before
 */
async function read({place: {path}, at, commit, head}, {key, sort}, after) {
  /** @type {(limit: number, after?: string) => Promise<Items<ChildItem>>} */
  const children = (limit, after) =>
    get('/v1/tree', {path, at: commit?.id ?? (at || head), limit, after, begins: key, etag: 'false'});
  /** @type {ChildItem[]} */
  const all = [];
  while (sort && all.length < SORTED_MAX) {
    const {items, next} = await children(PAGE_MAX, all.at(-1)?.key);
    all.push(...items);
    if (next) continue;
    const ordered = sorted(all, sort.replace(/^-/, ''), sort.startsWith('-'));
    const first = after ? ordered.findIndex((item) => item.key === after) + 1 : 0;
    return {items: ordered.slice(first, first + ROWS), hasMore: first + ROWS < all.length, isSorted: true};
  }
  const {items, next} = await children(ROWS, after);
  return {items, hasMore: !!next, isSorted: false};
}

/**
 * Shows the children of a container that has some.
 * @param {Page} page
 * @param {URL} url
 * @param {Seen} seen
 * @param {number} count the number of all children
 */
export async function rows(page, url, seen, count) {
  const {place, at} = seen;
  const {path} = place;
  /** @param {string} name */
  const given = (name) => url.searchParams.get(name) ?? '';
  /** @type {Listing} */
  const listing = {key: given('key'), column: url.searchParams.getAll('column'), sort: given('sort')};
  const {key, sort} = listing;
  /** @param {Query} changed */
  const href = (changed) => places.href(path, at, {...listing, ...changed});
  const canSort = count <= SORTED_MAX || !!key;
  const {items, hasMore, isSorted} = await read(seen, canSort ? listing : {...listing, sort: ''}, given('after'));
  const marks = await followChildren(
    page,
    seen,
    items.map((item) => item.key),
  );

  /** @param {ChildItem} item */
  const pathOf = (item) => places.child(path, item.key);
  const rightsOf = seen.rights.read === 'all' ? () => seen.rights : await rightsAtEach(page, items.map(pathOf));

  const hasKeys = place.fields.some((field) => field.key);
  /** @param {ChildItem} item */
  const titleOf = (item) => (hasKeys ? places.name(item.key) : labelOf(item.value));
  if (items.length && !defaults.get(path)?.length) defaults.set(path, defaultColumns(place, items, titleOf));
  const chosen = listing.column.length ? listing.column : (defaults.get(path) ?? []);
  const columns = [...new Set(isSorted ? [...chosen, sort.replace(/^-/, '')] : chosen)];

  /** @param {Event} event */
  const find = (event) => page.go(href({key: entered(submitted(event), 'key')}));
  const choose = () => chooseColumns(candidates(place, items), columns, (column) => page.go(href({column})));
  /** @param {string} column */
  const top = (column) => {
    const order = !isSorted ? '' : sort === column ? 'ascending' : sort === `-${column}` ? 'descending' : '';
    const next = {'': column, ascending: `-${column}`, descending: ''}[order];
    const name = heading(column, columns);
    return html`<th aria-sort=${order || nothing} title=${fullName(column)}>
      ${canSort ? html`<a href=${href({sort: next})}>${name}</a>` : name}
    </th>`;
  };
  /** @param {ChildItem} item */
  const row = (item) =>
    html`<tr>
      <th scope="row">
        <a class="item" href=${places.href(pathOf(item), at)}
          >${hasKeys ? nothing : html`<span class="position">${item.key}</span> `}<bdi>${titleOf(item)}</bdi></a
        >
      </th>
      ${marks ? html`<td class="status">${childMarks(marks, pathOf(item))}</td>` : nothing}
      ${rightsOf(pathOf(item)).read === 'below' ? html`<td class="unset" colspan=${columns.length || 1}>You may see only the key</td>` : columns.map((column) => cell(valueAt(item.value, column)))}
    </tr>`;

  return html`<div class="tools">
      ${
        hasKeys
          ? html`<form class="pager" role="search" aria-label="Filter of keys" @submit=${find}>
              <input
                name="key"
                .value=${key}
                autocomplete="off"
                dir="auto"
                placeholder="Keys that begin with …"
                aria-label="Keys that begin with"
              />
              <button>Find</button>
            </form>`
          : html`<span class="note">These children have no keys; their positions name them.</span>`
      }
      ${key || given('after') ? html`<a href=${href({key: ''})}>Show from the first</a>` : nothing}
      ${items.length ? html`<button aria-haspopup="dialog" @click=${choose}>Columns</button>` : nothing}
    </div>
    ${
      sort && !isSorted
        ? html`<p class="note" role="status">
            This is the order of the keys: only up to ${number(SORTED_MAX)} children are sorted by a column. Narrow the
            list by the beginning of the keys.
          </p>`
        : nothing
    }
    ${
      items.length
        ? html`<div class="panel">
            <table class="rows">
              <thead>
                <tr>
                  <th>${hasKeys ? 'Key' : 'Position'}</th>
                  ${marks ? html`<th>Status</th>` : nothing} ${columns.map(top)}
                </tr>
              </thead>
              <tbody>
                ${items.map(row)}
              </tbody>
            </table>
          </div>`
        : noRows(seen, key)
    }
    ${hasMore ? html`<p class="pager"><a class="button" href=${href({after: items.at(-1)?.key})}>Next ${ROWS}</a></p>` : nothing}`;
}

/** @param {unknown} value */
const cell = (value) =>
  html`<td title=${text(value) || nothing}>
    <span class="value">${isSealed(value) ? badge : distinct(text(value))}</span>
  </td>`;

/**
 * @param {Seen} seen
 * @param {string} key
 */
const noRows = ({place: {path}, at}, key) =>
  html`<div class="panel blank">
    ${
      key
        ? html`<p><b>No key begins with “${key}”.</b></p>
            <p>Capital and small letters differ.</p>
            <p>
              <a class="button" href=${places.link('/find', {text: `"${key}"`, path, at})}
                >Search all keys and values here</a
              >
            </p>`
        : html`<p><b>No more children follow.</b></p>`
    }
  </div>`;
