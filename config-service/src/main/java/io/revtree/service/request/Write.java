package io.revtree.service.request;

import io.revtree.FieldPath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request for one commit. */
public sealed interface Write {

    /** The greatest number of edits that a server takes in one request. */
    int EDITS_MAX = 10_000;

    /**
     * Edits that land together.
     *
     * @param edits the edits, in their order
     * @param conditions the conditions, which hold until the commit has landed
     * @param base the commit that the caller has read: the edits are made there, and merged with the commits since. Null for
     *     the newest state: if others change the same place meanwhile, the edits are made again on the state after that
     */
    record Edits(
            List<Edit> edits,
            List<Condition> conditions,
            @Nullable String base) implements Write {

        /** Returns edits of the newest state, without conditions. */
        public static Edits of(Edit... edits) {
            return new Edits(List.of(edits), List.of(), null);
        }
    }

    /**
     * The return of a place, with everything below it, to an earlier state.
     *
     * @param path the place
     * @param revision the earlier state
     * @param base the commit that the caller has read; null for the newest. Any change of the place since is a conflict, unless
     *     the caller has choices: then the changes are merged
     */
    record Restore(String path, String revision, @Nullable String base) implements Write {}

    /**
     * The merge of a revision into the branch.
     *
     * @param revision the revision
     */
    record Merge(String revision) implements Write {}

    /**
     * The opposite of the changes of one commit.
     *
     * @param revision the commit
     */
    record Revert(String revision) implements Write {}

    /**
     * The changes of one commit, made again.
     *
     * @param revision the commit
     */
    record CherryPick(String revision) implements Write {}

    /**
     * The opposite of the newest change of a place that is not undone yet. Another undo goes one commit further back.
     *
     * @param path the place, with everything below it
     * @param field one value of the node at the path, which alone is taken back; null for all
     */
    record Undo(String path, @Nullable FieldPath field) implements Write {

        /** Creates the undo of a whole place. */
        public Undo(String path) {
            this(path, null);
        }
    }
}
