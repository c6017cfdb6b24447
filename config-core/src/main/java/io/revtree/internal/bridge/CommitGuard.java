package io.revtree.internal.bridge;

import io.revtree.CommitOptions;
import io.revtree.ConfigDiff;
import io.revtree.ConfigSnapshot;
import io.revtree.Region;
import org.jspecify.annotations.Nullable;

/**
 * The rights of an author, for {@link CommitOptions#guardedBy}. A guard judges the author's own change of each commit and preview,
 * before hooks and checks see it. A merge with a guard is never a fast-forward. Must be thread-safe.
 */
public interface CommitGuard {

    /**
     * Refuses a change by throwing an exception, which the author gets. The guard can be asked several times for one commit, also
     * about single edits.
     *
     * @param change the change, without the edits of before hooks
     */
    void judge(Change change);

    /**
     * Returns the nodes that the author sees. A transaction reads only these, as {@link ConfigSnapshot#within} does, and its
     * {@code put}, {@code remove} and {@code restore} keep the others, unless they remove a visible node above them.
     *
     * @return the nodes; all by default
     */
    default Region visible() {
        return Region.ALL;
    }

    /**
     * Returns words that the first line of each message gets, in parentheses.
     *
     * @return the words; empty by default, for none
     */
    default String note() {
        return "";
    }

    /**
     * Returns the branch with which the author may catch up. The change of a merge then lacks the nodes and the schema that come
     * unchanged from there, unless the author's branch has changed them since the merge base. It is called only for merges.
     *
     * @return the name of the branch; null by default, for none
     */
    default @Nullable String upstream() {
        return null;
    }

    /** The change that a guard judges. */
    interface Change {

        /**
         * Returns whether the change brings another schema.
         *
         * @return true for an upgrade, and for the merge of a branch with a changed schema
         */
        boolean changesSchema();

        /**
         * Returns the first changed place in one region and outside of another, as {@link ConfigDiff#firstChange} does.
         *
         * @param in the region that is searched
         * @param notIn the region that is left out
         * @return the path; null if there is none
         */
        @Nullable
        String firstChange(Region in, Region notIn);

        /**
         * Searches as {@link #firstChange} does, but also finds the heirs whose {@linkplain ConfigSnapshot#effective effective} values change.
         *
         * @param in the region that is searched
         * @param notIn the region that is left out
         * @return the path; null if there is none
         */
        @Nullable
        String firstEffectiveChange(Region in, Region notIn);

        /**
         * Returns a layer from which the change lets a node inherit more than the author may know. A driver would get these values.
         *
         * @param readable the layers that a node may gain
         * @param revealable those of them from which it may newly inherit a secret
         * @return the path of the layer, which need not exist; empty for an unreadable one that only gives another secret; null if there is none
         */
        @Nullable
        String firstGainedLayer(Region readable, Region revealable);
    }
}
