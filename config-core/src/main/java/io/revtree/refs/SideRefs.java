package io.revtree.refs;

import java.util.Set;

/**
 * Names of the refs that keep Revtree's own records: {@code heads/~NAME} and {@code tags/~NAME}. No user can give such
 * a name, because {@code ~} marks an ancestor in a revision. See docs/format.md, chapter 4.
 */
public final class SideRefs {

    /** Name of the side branch with the index of history. */
    public static final String HISTORY = "~history";

    private static final String MARK = "~";

    /** Prefix of the refs of side branches. */
    public static final String HEADS = HeadRef.PREFIX + MARK;

    private static final String TAGS = TagRef.PREFIX + MARK;
    private static final Set<String> DERIVED = Set.of(HeadRef.PREFIX + HISTORY);

    private SideRefs() {}

    /** Returns whether a ref is that of a side branch, or a tag that holds a commit for one. */
    public static boolean isSide(String ref) {
        return ref.startsWith(HEADS) || ref.startsWith(TAGS);
    }

    /** Returns whether a ref is that of a side branch that can be computed again, and so may be deleted at any time. */
    public static boolean isDerived(String ref) {
        return DERIVED.contains(ref);
    }
}
