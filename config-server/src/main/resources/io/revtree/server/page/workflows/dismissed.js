// The commits that the user has dismissed from the banner. The server lists recent rollbacks to every new page.
import {ROOT} from '../client/api.js';

const KEY = `revtree dismissed ${ROOT}`;
const KEPT = 100;

/** @type {Set<string>} */
const onThisPage = new Set();

function stored() {
  try {
    return localStorage.getItem(KEY)?.split(' ') ?? [];
  } catch {
    return []; // the browser forbids storage
  }
}

/** @param {string} commit */
export const isDismissed = (commit) => onThisPage.has(commit) || stored().includes(commit);

/** @param {string} commit */
export function dismiss(commit) {
  onThisPage.add(commit);
  try {
    localStorage.setItem(KEY, [...stored(), commit].slice(-KEPT).join(' '));
  } catch {
    // The commit returns with the next page.
  }
}
