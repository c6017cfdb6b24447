package io.revtree;

/**
 * One difference between two schemas of a tree, for the people who review it.
 *
 * @param text a line that begins with {@code +} for an addition, {@code -} for a removal and {@code ~} for the rest
 * @param weakens whether the tree may accept values that a rule has refused, store a secret in plain text, or seal it for another
 *     key. It is true in doubt, as for an edited expression
 */
public record SchemaChange(String text, boolean weakens) {

    /** Returns the text, with a warning if the change weakens a rule or a secret. */
    @Override
    public String toString() {
        return weakens ? text + " [may weaken a rule or a secret]" : text;
    }
}
