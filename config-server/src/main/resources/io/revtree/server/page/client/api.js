// Requests to the server.
import {toJson} from '../data/json.js';

/** The path of the server in the browser: empty, or the prefix of a proxy. This script is two levels below. */
export const ROOT = new URL('../..', import.meta.url).pathname.slice(0, -1);

/**
 * The branch that the URL names; empty for the server's own. Another branch is another document, so no request that is
 * under way, and no button that is still drawn, can reach a branch other than the one that the user saw.
 */
export const BRANCH = new URLSearchParams(location.search).get('branch') ?? '';

/** The routes that do not depend on a branch. */
const OF_ALL_BRANCHES =
  /^\/v1\/(caller|login|branches|tags|divergence|reconcilers|commits\/|unconfirmed|deadline|confirm|rollback|rights|proposals|table)/;

/** The header without which the server takes no write in a session. */
const FROM_PAGE = {'Revtree-Page': '1'};

/** The JSON path of a node in the body of a request. Only the rest means something to a user who has filled in a form. */
const TO_NODE = /^\$(?:\.edits\[\d+\]\.value)?\.?/;

/** Thrown for a response that is not a success, and for input that cannot be sent. */
export class Problem extends Error {
  /**
   * @param {number} status the status of the response; 0 if there is none
   * @param {string} detail
   * @param {string} field the field whose value is wrong; empty if that is not known
   */
  constructor(status, detail, field = '') {
    super(detail);
    this.status = status;
    this.field = field;
    /** @type {TextError | null} */
    this.inText = null;
    /** The server's name for the cause, such as PROTECTED; empty if the status says all. */
    this.reason = '';
    /** Whether a secret is the cause, as in a search that compares one. */
    this.isAboutSecret = false;
  }

  /** Returns whether the server or its store is unavailable, so that the same request can succeed later. */
  get isPassing() {
    return this.status === 0 || this.status >= 500;
  }

  /**
   * Returns whether this commit is the pruned one, of the several that a request can name. No member of the answer says
   * which it is, so this looks for the id in the text, whatever its words are.
   * @param {string} commit
   */
  isAboutPruned(commit) {
    return this.status === 410 && this.message.includes(commit);
  }
}

/**
 * Returns what was caught if it is a problem, and throws it again otherwise.
 * @param {unknown} caught
 */
export function asProblem(caught) {
  if (caught instanceof Problem) return caught;
  throw caught;
}

/**
 * @param {number} status
 * @param {{detail?: string, place?: string, problem?: string}} members those of the server's problem
 */
function refusal(status, {detail = `the server answered ${status}`, place = '', problem = detail} = {}) {
  if (status === 403) return new Problem(status, `Not allowed: ${detail}`);
  const field = place.replace(TO_NODE, '');
  return new Problem(status, `${field && `${field}: `}${problem}`, field.split(/[.[]/)[0]);
}

const isRead = (method = 'GET') => method === 'GET' || method === 'HEAD';

/**
 * Returns the URL of a request with the page's branch, unless it names a state itself.
 * @param {string} url
 */
function onBranch(url, method = 'GET') {
  if (OF_ALL_BRANCHES.test(url)) return url;
  const name = !isRead(method) ? 'branch' : url.startsWith('/v1/diff') ? 'to' : 'at';
  return new URL(url, location.href).searchParams.has(name) ? url : withQuery(url, {[name]: BRANCH});
}

/**
 * Returns the response to a request with its whole text. The connection can fail until the last byte has come.
 * @param {string} url
 * @param {RequestInit & {patienceMillis?: number, isFile?: boolean}} request
 */
async function exchange(url, {patienceMillis, isFile, ...request}) {
  const signal = patienceMillis ? AbortSignal.timeout(patienceMillis) : null;
  try {
    const response = await fetch(ROOT + onBranch(url, request.method), {...request, signal});
    if (isFile && response.ok) return {response, text: '', file: await response.blob()};
    return {response, text: await response.text()};
  } catch {
    throw new Problem(0, 'The server does not answer.');
  }
}

/**
 * Asks the user to log in again, and resolves when that is done; null until the first login.
 * @type {(() => Promise<void>) | null}
 */
let askForLogin = null;

/** The last such login, which may still be open. */
let renewal = Promise.resolve();

/** @param {() => Promise<void>} ask */
export function onSessionEnd(ask) {
  askForLogin = ask;
}

/**
 * Exchanges a request in the user's session. If that has ended, the request waits for a login and is repeated: the server has
 * done nothing for a request that it answers with 401.
 * @type {typeof exchange}
 */
async function inSession(url, request) {
  const author = user;
  for (;;) {
    const session = renewal;
    await session;
    if (user !== author && !isRead(request.method))
      throw new Problem(401, `Nothing was done, because you are now logged in as ${user}. Try again.`);
    const exchanged = await exchange(url, request);
    if (exchanged.response.status !== 401 || !askForLogin) return exchanged;
    if (session === renewal) renewal = askForLogin();
  }
}

/**
 * Sends a request, and returns the JSON of the response.
 * @param {string} method
 * @param {string} url the URL from /v1/ on
 * @param {{body?: unknown, yaml?: string, conditions?: Record<string, string>, patienceMillis?: number}} content
 * @returns {Promise<any>}
 */
export async function send(method, url, {body, yaml, conditions, patienceMillis} = {}) {
  const headers = new Headers({...FROM_PAGE, ...conditions});
  if (body !== undefined) headers.set('Content-Type', 'application/json');
  if (yaml !== undefined) headers.set('Content-Type', 'application/yaml');
  return jsonOf(
    await inSession(url, {method, headers, patienceMillis, body: body === undefined ? yaml : toJson(body)}),
  );
}

/**
 * Returns the JSON of a response, or throws its problem.
 * @param {{response: Response, text: string}} exchanged
 */
function jsonOf({response, text}) {
  const json = response.headers.get('Content-Type')?.includes('json') ? JSON.parse(text) : {};
  if (response.ok) return json;
  throw Object.assign(refusal(response.status, json), {
    inText: json.line ? json : null,
    reason: json.reason ?? '',
    isAboutSecret: !!json.secret,
  });
}

/**
 * Returns a response that is not JSON.
 * @param {string} url
 * @param {Query} parameters
 */
export async function getText(url, parameters) {
  const exchanged = await inSession(withQuery(url, parameters), {});
  jsonOf(exchanged);
  return exchanged.text;
}

/**
 * Returns the bytes of a response. As a text, they would lose their byte order mark.
 * @type {(url: string, body: unknown) => Promise<Blob>}
 */
export async function postForFile(url, body) {
  const headers = {...FROM_PAGE, 'Content-Type': 'application/json'};
  const exchanged = await inSession(url, {method: 'POST', headers, body: toJson(body), isFile: true});
  return exchanged.file ?? jsonOf(exchanged);
}

/**
 * @param {string} url
 * @param {Query} parameters
 */
export const get = (url, parameters = {}) => send('GET', withQuery(url, parameters));

/**
 * Returns the entity tag of a resource without reading its content; 'absent' if there is no such resource.
 * @param {string} url
 * @param {Query} parameters
 */
export async function tagOf(url, parameters) {
  const {response} = await inSession(withQuery(url, parameters), {method: 'HEAD', headers: {'If-None-Match': '*'}});
  if (response.status === 404) return 'absent';
  if (response.status >= 400) throw refusal(response.status);
  return response.headers.get('ETag');
}

/** The served branch and the user's name. They are known once the caller has been read, which precedes every view. */
let [served, user] = ['', ''];

/** @param {Caller} caller */
function remember(caller) {
  [served, user] = [caller.branch, caller.name];
  return caller;
}

export const getCaller = async () => remember(await get('/v1/caller'));

/** Returns the user of the browser's session without asking for a login; null if there is no session. */
export async function callerIfAny() {
  const exchanged = await exchange('/v1/caller', {});
  return exchanged.response.status === 401 ? null : remember(jsonOf(exchanged));
}

/**
 * Returns the id of the newest commit of the page's branch. The log would leave out one that is hidden from the user.
 * @returns {Promise<string>}
 */
export const newest = async () => (await get('/v1/branches', {name: BRANCH || served})).id;

/**
 * Returns the result of a read, or null if its target does not exist, is gone, or is hidden from the user.
 * @template T
 * @param {Promise<T>} reading
 */
export async function ifFound(reading) {
  try {
    return await reading;
  } catch (problem) {
    if ([400, 403, 404, 410].includes(asProblem(problem).status)) return null;
    throw problem;
  }
}

/** The statuses that mean a wrong question, or one about a hidden place. */
export const REFUSALS = [400, 403, 404, 422];

/**
 * Returns the problem for which a read is refused; null if it is answered.
 * @param {Promise<unknown>} reading
 */
export async function objectionTo(reading) {
  try {
    await reading;
    return null;
  } catch (problem) {
    if (REFUSALS.includes(asProblem(problem).status)) return asProblem(problem);
    throw problem;
  }
}

/**
 * Logs in with a token, which the browser then no longer needs. Returns the user.
 * @param {string} token
 */
export async function login(token) {
  const exchanged = await exchange('/v1/login', {method: 'POST', headers: {Authorization: `Bearer ${token}`}});
  if (exchanged.response.status === 401)
    throw new Problem(401, 'This token is not known. Ask an administrator for a new one.');
  jsonOf(exchanged);
  const caller = await callerIfAny();
  if (!caller)
    throw new Problem(
      401,
      'The token is valid, but the browser did not keep the session. Allow cookies for this site.',
    );
  return caller;
}

/** Ends the session, unless it has ended. */
export async function logout() {
  const exchanged = await exchange('/v1/login', {method: 'DELETE', headers: FROM_PAGE});
  if (exchanged.response.status !== 401) jsonOf(exchanged);
}

/**
 * Returns a URL with more parameters, except those that are undefined, null or empty.
 * @param {string} url
 * @param {Query} parameters
 */
export function withQuery(url, parameters) {
  const more = Object.entries(parameters).flatMap(([name, value]) =>
    [value ?? '']
      .flat()
      .filter((one) => one !== '')
      .map((one) => `${name}=${encodeURIComponent(one)}`),
  );
  return more.length ? `${url}${url.includes('?') ? '&' : '?'}${more.join('&')}` : url;
}
