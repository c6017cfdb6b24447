// Searches: for a path, for a key, for a text in all values, and by a pattern with conditions.
import {html, nothing} from '../lit/lit-html.js';
import {asProblem, get, newest, objectionTo, REFUSALS} from '../client/api.js';
import * as places from '../client/places.js';
import {problemLine} from '../widgets/dom.js';
import {commitLink, text} from '../widgets/values.js';
import {commitAt, state} from './heading.js';
import {parseSearch, patternOf} from './search-text.js';
import {textSearch} from './text-search.js';
import {hints, lookUp, removals, topLists} from './top-lists.js';

const FIELDS = 5;

/**
 * A search as the URL has it.
 * @typedef {object} Question
 * @property {string} given the text of the search box
 * @property {string} place its key, path, pattern or text
 * @property {string[]} where its conditions
 * @property {string} at
 * @property {Commit | null} commit the commit of that revision
 * @property {string[]} lists the containers nearest to the root
 */

/** @type {ViewLoader} */
export async function findView(_page, url) {
  const given = url.searchParams.get('text') ?? '';
  const at = url.searchParams.get('at') ?? '';
  const [commit, lists] = await Promise.all([commitAt(at), topLists(at)]);
  const question = {given, ...parseSearch(given), at, commit, lists};
  const {place, where} = question;
  /** @type {(heading: string, problem: unknown) => Promise<View>} */
  const help = async (heading, problem) => ({
    title: 'Search',
    content: html`<div class="head"><h1 tabindex="-1">${heading}</h1></div>
      ${problem} ${await hints(lists, at)}`,
  });
  if (!place && !where.length) return help('Search', nothing);
  try {
    return where.length || /^\/.*\*/.test(place) ? await byPattern(url, question) : await byText(url, question);
  } catch (caught) {
    const {status, message} = asProblem(caught);
    if (!REFUSALS.includes(status)) throw caught;
    return help('This cannot be searched for', problemLine(message));
  }
}

/** @param {Question} question */
const stateNote = ({given, at, commit}) =>
  at
    ? html`<p class="note">
        ${state('In the state', at, commit)} <a href=${places.link('/find', {text: given})}>Search the newest one</a>
      </p>`
    : nothing;

/**
 * Goes to the node with a path or a key, and otherwise searches all values. Quotes ask for the search in any case.
 * @param {URL} url
 * @param {Question} question
 * @returns {ReturnType<ViewLoader>}
 */
async function byText(url, question) {
  const {given, place, at, commit, lists} = question;
  const isQuoted = given.trim() !== place;
  const isPath = !isQuoted && place.startsWith('/');
  const noPath = isPath ? await objectionTo(get('/v1/schema', {path: place, at})) : null;
  if (isPath && !noPath) return {instead: places.href(place, at)};
  const sought = isQuoted ? place : place.replace(/(?<=.)\*+$/, '');
  const id = commit?.id ?? (await newest());
  const keys = await Promise.all([...new Set([sought, sought.toLowerCase()])].map((key) => lookUp(lists, key, id)));
  const {present} = keys[0];
  // A small number is more likely a value than a position.
  if (present.length === 1 && given.trim() === sought && !/^\d+$/.test(sought))
    return {instead: places.href(present[0], at)};

  const path = url.searchParams.get('path') ?? '';
  const search = textSearch({text: sought, path, at: id}, at);
  const [removed, help] = await Promise.all([
    removals(
      keys.flatMap((key) => key.absent),
      id,
    ),
    hints(lists, at),
  ]);
  return {
    title: 'Search',
    start: search.start,
    content: html`${search.element}
    ${
      removed.length
        ? html`<h2>Removed</h2>
            <ul class="panel bare matches">
              ${removed.map(
                (one) =>
                  html`<li>
                    <a class="item" href=${places.href(one.path, at)}><bdi>${one.path}</bdi></a>
                    ${commitLink(one.commit)}
                  </li>`,
              )}
            </ul>`
        : nothing
    }
    ${noPath ? html`<p class="note">As a path, it leads nowhere: ${noPath.message}</p>` : nothing}
    ${
      path
        ? html`<p class="note">
            Only in <bdi>${path}</bdi>. <a href=${places.link('/find', {text: given, at})}>Search the whole tree</a>
          </p>`
        : nothing
    }
    ${stateNote(question)} ${help}`,
  };
}

/**
 * @param {URL} url
 * @param {Question} question
 * @returns {ReturnType<ViewLoader>}
 */
async function byPattern(url, question) {
  const {given, place, where, at, lists} = question;
  const after = url.searchParams.get('after') ?? '';
  /** @type {Items<FoundItem>} */
  const {items, next} = await get('/v1/find', {pattern: patternOf(place), where, at, after});
  if (items.length === 1 && !next && !after) return {instead: places.href(items[0].path, at)};
  const wanted = where.map((condition) => condition.split(/[.=[]/)[0]);
  return {
    title: 'Search',
    content: html`<div class="head">
        <h1 tabindex="-1">
          ${items.length ? html`Found ${next ? 'more than ' : ''}${items.length}` : html`Nothing found for <bdi>${given}</bdi>`}
        </h1>
      </div>
      ${stateNote(question)}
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
      ${
        next
          ? html`<p class="pager">
              <a class="button" href=${places.link('/find', {text: given, at, after: items.at(-1)?.path})}>More</a>
            </p>`
          : nothing
      }
      ${await hints(lists, at)}`,
  };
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
