package io.revtree.service.request;

/** The kinds of names for commits. */
public enum RefKind {
    /** A name that can be moved to any commit. */
    TAG,
    /** A name that is created, and then moved by commits alone. */
    BRANCH
}
