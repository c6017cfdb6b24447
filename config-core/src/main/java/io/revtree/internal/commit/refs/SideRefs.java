package io.revtree.internal.commit.refs;

import io.revtree.internal.fault.CorruptObjectException;
import java.util.List;

/**
 * Names of the refs that keep Revtree's own records: {@code heads/~NAME} and {@code tags/~NAME}. No user can give such
 * a name, because {@code ~} marks an ancestor in a revision. See docs/format.md, chapter 4.
 */
public final class SideRefs {

    /** Name of the side branch with the index of history. */
    public static final String HISTORY = "~history";

    /** Beginning of the name of the side branch of a reconciler. */
    public static final String RECONCILER = "~reconciler/";

    /** Name of the side branch with the deadlines of commits. */
    public static final String DEADLINES = "~deadlines";

    /** Beginning of the names of the tags that hold commits for deadlines. */
    public static final String DEADLINE_TAGS = "~deadline/";

    /** Beginning of the names of the side branch and the tags of a folder. */
    public static final String FOLDER = "~folder/";

    /** Name of the side branch with the proposals. */
    public static final String PROPOSALS = "~proposals";

    /** Name of the side branch with the comments on proposals. */
    public static final String COMMENTS = "~comments";

    /** End of the name of a side tag that keeps the later commits of a branch too. */
    public static final String SINCE = "/since";

    /** Prefix of the refs of leases, which lead to no object. */
    public static final String LEASES = "leases/";

    private static final String MARK = "~";

    /** Prefix of the refs of side branches. */
    public static final String HEADS = HeadRef.PREFIX + MARK;

    /** Refs of the derived side branches, which can be computed again from the users' branches. */
    public static final List<String> DERIVED = List.of(HeadRef.PREFIX + HISTORY);

    private static final String TAGS = TagRef.PREFIX + MARK;

    private static final String REMEDY = "; run revtree verify, and then revtree verify --repair";

    private SideRefs() {}

    /** Returns whether a ref is that of a side branch, or a tag that holds a commit for one. */
    public static boolean isSide(String ref) {
        return isSideHead(ref) || ref.startsWith(TAGS);
    }

    /** Returns whether a ref is a side tag that keeps the later commits of a branch too. */
    static boolean holdsSince(String ref) {
        return ref.startsWith(TAGS) && ref.endsWith(SINCE);
    }

    /** Returns whether a ref is that of a side branch. */
    public static boolean isSideHead(String ref) {
        return ref.startsWith(HEADS);
    }

    /** Returns whether a ref belongs to the deadlines of commits. They are true for one store only, and never go to another. */
    public static boolean isOfDeadlines(String ref) {
        return ref.equals(HeadRef.PREFIX + DEADLINES) || ref.startsWith(TagRef.PREFIX + DEADLINE_TAGS);
    }

    /** Returns the exception for damage at or below a ref. For a side ref, it names the records and the remedy. */
    public static CorruptObjectException explained(String ref, CorruptObjectException damage) {
        return isSide(ref) && !isDerived(ref) && !(damage.getCause() instanceof RecordDamage)
                ? new CorruptObjectException(
                        "Revtree's records in " + ref + " are damaged: " + damage.getMessage() + REMEDY,
                        new RecordDamage(damage))
                : damage;
    }

    /** The cause of an exception that names the records already, so that an outer reader does not name them again. */
    private static final class RecordDamage extends Exception {
        private static final long serialVersionUID = 1L;

        RecordDamage(CorruptObjectException damage) {
            super(damage);
        }
    }

    /** Returns whether a ref is that of a users' branch. */
    public static boolean isUsersHead(String ref) {
        return ref.startsWith(HeadRef.PREFIX) && !isSideHead(ref);
    }

    /** Returns whether a ref is that of a side branch that is derived, and so may be deleted at any time. */
    public static boolean isDerived(String ref) {
        return DERIVED.contains(ref);
    }
}
