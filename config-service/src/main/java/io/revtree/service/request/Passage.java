package io.revtree.service.request;

/** The way of a write to paths that are protected on its branch. */
public enum Passage {
    /** The write is refused if it changes a protected path. */
    DIRECT,
    /** The write of an admin lands without a review, and its message says so. */
    OVERRIDE,
    /** The write is made on a new branch, and opens a proposal whose title is its message. The branch itself stays as it is. */
    PROPOSAL
}
