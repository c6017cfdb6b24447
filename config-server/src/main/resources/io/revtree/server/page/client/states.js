// The fields of nodes at commits, with a cache.
import {get, ifFound} from './api.js';

const STATES = 1000;

/**
 * States of nodes at commits, which never change.
 * @type {Map<string, Promise<Values | null>>}
 */
const states = new Map();

/** Drops the states, because the part of them that the user may read can change. */
export const forgetStates = () => states.clear();

/**
 * Returns the fields of a node at a commit, or null if it does not exist there.
 * @param {string} path
 * @param {string} commit
 */
export function stateAt(path, commit) {
  const key = `${commit}${path}`;
  let reading = states.get(key);
  if (!reading) {
    if (states.size > STATES) states.clear();
    reading = ifFound(get('/v1/tree', {path, at: commit}));
    reading.catch(() => states.delete(key));
    states.set(key, reading);
  }
  return reading;
}
