package io.revtree.server;

/** Permissions of a caller. Each role includes those before it. */
public enum Role {
    /** Read the tree, its history and the metrics, and watch. */
    READ,
    /** Commit, set tags and branches, and retry the targets of reconcilers. */
    WRITE,
    /** Read and write the store itself, as command lines on other machines do, and pause and resume reconcilers. */
    ADMIN;

    /** Returns whether this role may do what another one may. */
    public boolean includes(Role other) {
        return compareTo(other) >= 0;
    }
}
