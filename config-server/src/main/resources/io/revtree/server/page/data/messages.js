// The server's messages, which are worded for a terminal: clauses joined by semicolons, with commands among their words.

const NAME = /[\w-]+(?:[./][\w-]+)*/.source;

/** The commands that take the name of a reconciler. A message may also use one as the subject of a verb. */
const STEERING = `(?:status|retry|pause|resume|rollout) (?!(?:lists|repeats|sends) )${NAME}(?: (?:next|now|stop)\\b)?`;
const ARGUMENT = `--(?:branch|forget|role|root) ${NAME}|--[a-z-]+|[A-Z]{2,}\\b|\\d+\\b|/[^\\s;]*(?<![,.])`;
const COMMAND = new RegExp(`(?<!\\S)(revtree (?:${STEERING}|[a-z-]+)(?: (?:${ARGUMENT}))*)`);

/** @param {string} message */
export const hasCommand = (message) => COMMAND.test(message);

/**
 * Splits a text at its commands, which get the odd indexes.
 * @param {string} text
 */
export const splitAtCommands = (text) => text.split(COMMAND);

/**
 * Splits a message at its semicolons, except those in a quoted value.
 * @param {string} message
 */
export function clausesOf(message) {
  const clauses = [''];
  for (const [part] of message.matchAll(/"(?:[^"\\]|\\.)*"|; |./gs)) {
    if (part === '; ') clauses.push('');
    else clauses[clauses.length - 1] += part;
  }
  return clauses;
}

/**
 * Returns a message without the clauses that name a command, for a summary that links to the whole.
 * @param {string} message
 */
export const withoutCommands = (message) =>
  clausesOf(message)
    .filter((clause, i) => !i || !hasCommand(clause))
    .join('; ');

/**
 * Returns the reason of a pause without the command that ends it, since the page has a button for that.
 * @param {string} paused
 */
export const pauseReason = (paused) =>
  paused.replace(/; go on with revtree resume [^;]+/, '').replace(/go on with revtree resume [^;]+/, 'resume it');

/**
 * Returns the stored reason of a rollback in plain words.
 * @param {string} reason
 */
export const rollbackReason = (reason) =>
  reason.replace(
    /^(\S+) failed permanently(?:$|( at ))/,
    (_, name, at) => `${name} could not apply it${at ? ' to ' : ''}`,
  );

/**
 * Returns a title with the first digits of each id in it. A digest such as `sha256:…` is not an id, and stays whole.
 * @param {string} title
 */
export const withShortIds = (title) => title.replace(/(?<![^\s"(])([0-9a-f]{12})[0-9a-f]{52}\b/g, '$1');

/**
 * Returns the words for an entry of the access file, such as `token:ci` or `group:corp/netops`.
 * @param {string} entry
 */
export function principalName(entry) {
  const [, kind, issuer, name] = entry.match(/^(user|group):([^/]+)\/(.*)$/s) ?? [];
  if (!kind) return entry.replace(/^token:/, '');
  return `${kind === 'group' ? 'a member of ' : ''}${name} (${issuer})`;
}
