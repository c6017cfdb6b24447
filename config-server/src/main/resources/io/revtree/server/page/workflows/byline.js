// The people behind a commit. The author of a landing has only pressed the button; its proposer knows the change.
import {html} from '../lit/lit-html.js';

// A commit names its proposal only in its message, whose form is therefore fixed. RootProposals.java writes it.

/**
 * Returns whether the subject of a commit is that of a landing.
 * @param {string} subject
 */
export const isLanding = (subject) => /\(proposal \d+\)$/.test(subject);

/**
 * Returns the proposer that the message of a landing names.
 * @param {Commit} commit
 */
export const proposerOf = ({message}) =>
  /\(proposal \d+\)\n\nProposed-by: (.+)(\nApproved-by: .+)*$/.exec(message)?.[1];

/**
 * Shows who made a commit. The author always stays, since anybody can write such a message.
 * @param {string} author
 * @param {string} [proposer]
 */
export const byline = (author, proposer = author) =>
  proposer === author
    ? html`by <bdi>${author}</bdi>`
    : html`proposed by <bdi>${proposer}</bdi>, landed by <bdi>${author}</bdi>`;
