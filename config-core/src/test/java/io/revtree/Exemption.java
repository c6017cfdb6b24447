package io.revtree;

/**
 * A case in which an oracle accepts what its promise forbids, or omits a comparison. Each simulation lists its exemptions in an enum, and an
 * {@link ExemptionTable} counts their uses, so that an exemption cannot hollow out a promise unnoticed.
 */
public interface Exemption {

    /** Returns the case in one sentence. */
    String reason();

    /** Counts one use. */
    default void use() {
        ExemptionTable.count(this);
    }

    /**
     * Returns its argument, and counts one use if that is true. Call it last, so that it counts only checks that would fail without it:
     * {@code check(isEqual || LATE_WRITE.excuses(isLate))}.
     */
    default boolean excuses(boolean applies) {
        if (applies) {
            use();
        }
        return applies;
    }
}
