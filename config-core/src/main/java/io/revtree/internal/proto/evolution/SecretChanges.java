package io.revtree.internal.proto.evolution;

import java.util.List;

/**
 * The differences between the secrets of two versions of a schema. Fields are matched by number, and only those that
 * both versions have count.
 *
 * @param marked the full names of the fields that only the newer version marks, sorted
 * @param unmarked the full names of the fields that only the older version marks, as the newer one calls them, sorted
 * @param hasOtherKey whether the versions have different keys, or only one has a key
 */
public record SecretChanges(List<String> marked, List<String> unmarked, boolean hasOtherKey) {

    /**
     * Copies the lists.
     *
     * @param marked the fields that only the newer version marks
     * @param unmarked the fields that only the older version marks
     * @param hasOtherKey whether the keys differ
     */
    public SecretChanges {
        marked = List.copyOf(marked);
        unmarked = List.copyOf(unmarked);
    }

    /**
     * Returns whether both versions seal alike.
     *
     * @return true if neither a mark nor the key differs
     */
    public boolean isEmpty() {
        return marked.isEmpty() && unmarked.isEmpty() && !hasOtherKey;
    }
}
