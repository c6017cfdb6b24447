package io.revtree.internal.proto.wire;

/** The role of a field in its message. */
public enum FieldRole {
    /** An ordinary field, stored with the message. */
    OWN,
    /** Stored like {@link #OWN}, but strict edits cannot change it. */
    READ_ONLY,
    /** Never stored. */
    REAL_TIME,
    /** A node of its own, which is not part of the message's own fields. */
    CHILD;

    /** Returns whether the canonical bytes of the message contain the field. */
    public boolean isStored() {
        return this == OWN || this == READ_ONLY;
    }
}
