// A message of the server as short sentences, in which commands stand apart as code.
import {html} from '../lit/lit-html.js';
import {clausesOf, hasCommand, splitAtCommands} from '../data/messages.js';

/** The first words that get a capital. A message can also begin with the name of a user or a field, which must keep its case. */
const OPENING = /^(?:an?|its?|no|the|there|this|two) /;
const FURTHER_OPENING = /^(?!revtree )[a-z]+[ ,]/;

/** @param {string} text */
export const withCommands = (text) =>
  splitAtCommands(text).map((part, i) => (i % 2 ? html`<code class="command">${part}</code>` : part));

/**
 * Shows each clause of a message as a sentence on its own line.
 * @param {string} message
 */
export const sentences = (message) =>
  clausesOf(message).map((clause, i) => {
    const text = (i ? FURTHER_OPENING : OPENING).test(clause) ? clause[0].toUpperCase() + clause.slice(1) : clause;
    const isEnded = /[.?!]$/.test(text) || !splitAtCommands(text).at(-1);
    return html`<span class="clause">${withCommands(isEnded ? text : `${text}.`)} </span>`;
  });

/**
 * Shows a message that names a command as sentences, and any other as it is.
 * @param {string} message
 */
export const readable = (message) => (hasCommand(message) ? sentences(message) : message);
