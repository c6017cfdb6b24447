// Searches: by key, by pattern and by value.
import {html, nothing} from './lit/lit-html.js';
import {asProblem, get} from './api.js';
import {commitAt, state} from './heading.js';
import * as places from './places.js';
import {parseSearch} from './search-text.js';
import {text} from './values.js';

const FIELDS = 5;
const BEGINNINGS = 20;

const HINTS = [
  ['onu-07', 'keys that begin like this'],
  ['/devices/*', 'all devices'],
  ['/devices/* vlan=7', 'those with this value'],
  ['model=null', 'nodes without this field'],
  ['/**', 'everything'],
];

const hints = html`<dl class="hints">
  ${HINTS.map(
    ([example, meaning]) =>
      html`<div>
        <dt><code>${example}</code></dt>
        <dd>${meaning}</dd>
      </div>`,
  )}
</dl>`;

/** @type {ViewLoader} */
export async function findView(_page, url) {
  try {
    return await results(url);
  } catch (caught) {
    const {status, message} = asProblem(caught);
    if (![400, 404, 422].includes(status)) throw caught;
    return {
      title: 'Search',
      content: html`<div class="head"><h1 tabindex="-1">This cannot be searched for</h1></div>
        <p class="problem" role="alert">${message}</p>
        ${hints}`,
    };
  }
}

/**
 * @param {URL} url
 * @returns {ReturnType<ViewLoader>}
 */
async function results(url) {
  const given = url.searchParams.get('text') ?? '';
  const {place, where} = parseSearch(given);
  const at = url.searchParams.get('at') ?? '';
  const after = url.searchParams.get('after') ?? '';
  const isKey = place && !place.startsWith('/');
  const key = place.replace(/\*+$/, '');
  /** @type {[Items<FoundItem>, (Items<FoundItem> & {path: string})[], Commit | null]} */
  const [found, lists, commit] = await Promise.all([
    get('/v1/find', {pattern: isKey ? `/**/${places.segment(key)}` : place || '/**', where, at, after}),
    isKey && !where.length && !after ? listsWith(key, at) : [],
    commitAt(at),
  ]);
  const paths = new Set(found.items.map((item) => item.path));
  const items = [...found.items, ...lists.flatMap((list) => list.items).filter((item) => !paths.has(item.path))];
  const longer = lists.filter((list) => list.next);
  if (items.length === 1 && !found.next && !after) return {instead: places.href(items[0].path, at)};
  const wanted = where.map((condition) => condition.split(/[.=]/)[0]);
  return {
    title: 'Search',
    content: html`<div class="head">
        <h1 tabindex="-1">
          ${
            items.length
              ? html`Found ${found.next || longer.length ? 'more than ' : ''}${items.length}`
              : html`Nothing found for <bdi>${given}</bdi>`
          }
        </h1>
      </div>
      ${
        at
          ? html`<p class="note">
              ${state('In the state', at, commit)}
              <a href=${places.link('/find', {text: given})}>Search the newest one</a>
            </p>`
          : nothing
      }
      ${
        items.length
          ? html`<div class="panel">
              <table class="rows found">
                <tbody>
                  ${items.map(
                    (item) =>
                      html`<tr>
                        <th scope="row">
                          <a class="item" href=${places.href(item.path, at)}><bdi>${item.path}</bdi></a>
                        </th>
                        <td>${summary(item, wanted)}</td>
                      </tr>`,
                  )}
                </tbody>
              </table>
            </div>`
          : nothing
      }
      ${longer.map(
        (list) =>
          html`<p class="pager">
            <a class="button" href=${places.href(list.path, at, {key})}
              >All in ${places.title(list.path)} that begin with “${key}”</a
            >
          </p>`,
      )}
      ${
        found.next
          ? html`<p class="pager">
              <a class="button" href=${places.link('/find', {text: given, at, after: found.items.at(-1)?.path})}
                >More</a
              >
            </p>`
          : nothing
      }
      ${hints}`,
  };
}

/**
 * Returns the first children with the beginning of a key, for each container at the top of the tree.
 * @param {string} key
 * @param {string} at
 */
async function listsWith(key, at) {
  /** @type {Place} */
  const top = await get('/v1/schema', {path: '/', at});
  return Promise.all(
    top.children
      .filter((child) => child.container && child.count)
      .map(async ({name}) => {
        const path = `/${name}`;
        /** @type {Items<ChildItem>} */
        const {items, next} = await get('/v1/tree', {path, at, limit: BEGINNINGS, begins: key, etag: 'false'});
        return {path, next, items: items.map((item) => ({path: places.child(path, item.key), value: item.value}))};
      }),
  );
}

/**
 * Shows a few values of a node, first those that were searched for.
 * @param {FoundItem} item
 * @param {string[]} wanted
 */
function summary(item, wanted) {
  const key = places.title(item.path);
  const plain = Object.keys(item.value).filter(
    (name) => wanted.includes(name) || (typeof item.value[name] !== 'object' && text(item.value[name]) !== key),
  );
  const names = [...wanted.filter((name) => plain.includes(name)), ...plain.filter((name) => !wanted.includes(name))];
  return names
    .slice(0, FIELDS)
    .map((name) => html`<span class="pair"><span>${name}</span> ${text(item.value[name])}</span> `);
}
