// Paths in the tree, and the URLs of the page. Paths are written as Revtree writes them: /devices/olt-01.
import {BRANCH, ROOT, withQuery} from './api.js';

export const ICON = `${ROOT}/page/icon.svg`;

const FRAGILE = new Set(['', '.', '..']);

/** @param {string} path */
export const segments = (path) => (path === '/' ? [] : path.slice(1).split('/'));

/** @type {(path: string, segment: string) => string} */
export const child = (path, segment) => (path === '/' ? `/${segment}` : `${path}/${segment}`);

/** @param {string} path */
export const above = (path) => path.slice(0, path.lastIndexOf('/')) || '/';

export const EMPTY_KEY = '(empty key)';

/**
 * Returns one segment of a path as people read it. A whole path keeps its escapes, or a slash in a key would divide it.
 * @param {string} segment
 */
export const name = (segment) => {
  try {
    return decodeURIComponent(segment) || EMPTY_KEY;
  } catch {
    return segment;
  }
};

/**
 * Returns the display name of a place: its last key or field, or the whole tree.
 * @param {string} path
 */
export const title = (path) => (path === '/' ? 'the tree' : name(path.slice(path.lastIndexOf('/') + 1)));

/**
 * Returns a branch, a tag, or the beginning of a commit id.
 * @param {string} at
 */
export const revision = (at) => (at.length === 64 ? at.slice(0, 12) : at);

/**
 * Returns a text as a part of a path. Commas stay: they separate the parts of a key that has several.
 * @param {string} text
 */
export const segment = (text) => text.replace(/[%/*\p{Cc}]/gu, (one) => encodeURIComponent(one).replace('*', '%2A'));

/**
 * Returns a URL of the page, with the prefix of a proxy. It keeps the branch, unless the parameters name another.
 * @param {string} route the path without the prefix, such as /log
 * @param {Query} parameters
 */
export const link = (route, parameters = {}) => withQuery(ROOT + route, {branch: BRANCH, ...parameters});

/**
 * Returns the path of a URL of the page without the prefix of a proxy.
 * @param {URL} url
 */
export const route = (url) => url.pathname.slice(ROOT.length);

/**
 * Returns the URL of a place on the page.
 * @param {string} path
 * @param {string | null} [at]
 * @param {Query} more
 */
export function href(path, at, more = {}) {
  const parts = segments(path);
  return parts.some((part) => FRAGILE.has(part))
    ? link('/tree', {path, at, ...more})
    : link(`/tree/${parts.map((part) => encodeURIComponent(part)).join('/')}`, {at, ...more});
}

/**
 * Returns the place that a URL of the page shows.
 * @param {URL} url
 */
export function placeOf(url) {
  const rest = route(url).split('/').slice(2);
  return url.searchParams.get('path') || `/${rest.map((part) => decodeURIComponent(part)).join('/')}`;
}
