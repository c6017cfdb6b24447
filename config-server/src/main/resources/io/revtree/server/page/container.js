// A container: its children in pages, found by how their keys begin.
import {html, nothing} from './lit/lit-html.js';
import {get} from './api.js';
import * as places from './places.js';
import * as edits from './edits.js';
import {entered, submitted} from './dom.js';
import {form} from './form.js';
import {crumbs, past} from './heading.js';
import {shown, text} from './values.js';

const ROWS = 100;
const COLUMNS = 6;

/**
 * The columns of each container that was shown, which stay the same on all its pages.
 * @type {Map<string, string[]>}
 */
const columnsOf = new Map();

/**
 * @param {Page} page
 * @param {URL} url
 * @param {Seen} seen
 */
export async function container(page, url, seen) {
  const {place, at, head} = seen;
  const {path} = place;
  const after = url.searchParams.get('after') ?? '';
  const key = url.searchParams.get('key') ?? '';
  /** @type {[Items<ChildItem>, Place]} */
  const [{items, next}, parent] = await Promise.all([
    get('/v1/tree', {path, at: at || head, limit: ROWS, after, begins: key, etag: 'false'}),
    get('/v1/schema', {path: places.above(path), at: at || head}),
  ]);
  const count = parent.children.find((child) => child.name === places.segments(path).at(-1))?.count ?? 0;
  if (items.length && !columnsOf.has(path)) columnsOf.set(path, columns(place, items));
  const shownColumns = columnsOf.get(path) ?? [];
  const isAdding = !at && url.searchParams.has('add') && page.canWrite();
  // A read-only field cannot be changed later, so it is given here.
  const addable = place.fields.filter((field) => field.access !== 'REAL_TIME');
  /** @param {Values} values */
  const add = async (values) => {
    const made = await edits.add(page, seen, values);
    return made && places.href(made.changes.find((change) => change.kind === 'ADD')?.path ?? made.path);
  };
  /** @param {Event} event */
  const find = (event) => page.go(places.href(path, at, {key: entered(submitted(event), 'key')}));
  return html`${crumbs(path, at)}
    <div class="head">
      <h1 tabindex="-1">${places.title(path)} <small>${count.toLocaleString('en')}</small></h1>
      <div class="actions">
        ${
          at || isAdding || !page.canWrite()
            ? nothing
            : html`<a class="button" href=${places.href(path, '', {add: '1'})}>Add</a>`
        }
        <a class="button" href=${places.link('/log', {path, at})}>History</a>
      </div>
    </div>
    ${past(page, seen)} ${isAdding ? form(page, addable, {}, places.href(path), add) : nothing}
    ${
      count
        ? html`<form class="pager" role="search" @submit=${find}>
            <input
              name="key"
              .value=${key}
              autocomplete="off"
              dir="auto"
              placeholder="Keys that begin with …"
              aria-label="Keys that begin with"
            />
            <button>Find</button>
            ${key || after ? html`<a href=${places.href(path, at)}>Show from the first</a>` : nothing}
          </form>`
        : nothing
    }
    ${
      items.length
        ? html`<div class="panel">
            <table class="rows">
              <thead>
                <tr>
                  <th>Key</th>
                  ${shownColumns.map((name) => html`<th>${name}</th>`)}
                </tr>
              </thead>
              <tbody>
                ${items.map(
                  (item) =>
                    html`<tr>
                      <th scope="row">
                        <a class="item" href=${places.href(places.child(path, item.key), at)}
                          ><bdi>${places.name(item.key)}</bdi></a
                        >
                      </th>
                      ${shownColumns.map(
                        (name) =>
                          html`<td title=${text(item.value[name]) || nothing}>
                            ${text(item.value[name]) ? shown(item.value[name]) : nothing}
                          </td>`,
                      )}
                    </tr>`,
                )}
              </tbody>
            </table>
          </div>`
        : nothing
    }
    ${
      items.length || isAdding
        ? nothing
        : html`<div class="panel blank">
            ${
              key
                ? html`<p><b>No key begins with “${key}”.</b></p>
                    <p>Capital and small letters differ.</p>`
                : html`<p><b>Nothing is in ${places.title(path)}${at ? ' at this time' : ' yet'}.</b></p>
                    ${
                      at || !page.canWrite()
                        ? nothing
                        : html`<p>Add the first one here, or many with <code>revtree import FILE</code>.</p>`
                    }`
            }
          </div>`
    }
    ${
      next
        ? html`<p class="pager">
            <a class="button" href=${places.href(path, at, {after: items.at(-1)?.key, key})}>Next ${ROWS}</a>
          </p>`
        : nothing
    }`;
}

/**
 * Chooses the fields by which these children can be told apart, in the order of the schema.
 * @param {Place} place
 * @param {ChildItem[]} items
 */
function columns(place, items) {
  const names = place.fields
    .filter((field) => !field.key && !field.repeated && !['message', 'map', 'bytes'].includes(field.type))
    .map((field) => field.name)
    .filter((name) => items.some((item) => item.value[name] !== undefined));
  /** @param {string} name */
  const distinct = (name) => new Set(items.map((item) => item.value[name])).size;
  const best = names.filter((name) => distinct(name) > 1);
  const chosen = new Set([...best, ...names].slice(0, COLUMNS));
  return names.filter((name) => chosen.has(name));
}
