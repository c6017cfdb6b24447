package io.revtree.server;

/** Permissions of a caller. Each role includes those before it. */
public enum Role {
    /** Read the tree, its history and the metrics, and watch. */
    READ,
    /** Commit, and set tags and branches. */
    WRITE,
    /** Read and write the store itself, as command lines on other machines do. */
    ADMIN;

    /** Returns whether this role may do what another one may. */
    public boolean includes(Role other) {
        return compareTo(other) >= 0;
    }
}
