package io.revtree.service.request;

import io.revtree.FieldPath;
import io.revtree.NodeNotFoundException;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A request for one commit. */
public sealed interface Write {

    /** The greatest number of edits that a server takes in one request. */
    int EDITS_MAX = 10_000;

    /** Returns the refusal of more than {@link #EDITS_MAX} edits. */
    static RequestException tooManyEdits(int count) {
        return RequestException.unfit("a server takes " + EDITS_MAX + " nodes, rows or files in one commit, not "
                + count + "; give them in parts, or use --store");
    }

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

        /**
         * Returns the write of a request whose edits can have a selection.
         *
         * @param where the conditions of all edits; none if they name their nodes
         */
        public Write selecting(List<String> where) {
            if (where.isEmpty()) {
                return this;
            }
            if (edits.size() != 1 || !conditions.isEmpty() || base != null) {
                throw RequestException.malformed(
                        "an edit with where applies to the newest state, and must be the only edit of its commit;"
                                + " leave out other edits, base and require");
            }
            return new Bulk(edits.get(0), where, nodes -> {});
        }
    }

    /**
     * One edit of all nodes that match a pattern and conditions in the state on which it lands.
     *
     * @param edit an update or a removal, whose path is the pattern
     * @param where the conditions, as a {@link Search} has them
     * @param progress receives the number of nodes that were searched so far; a server tells none
     */
    record Bulk(Edit edit, List<String> where, LongConsumer progress) implements Write {
        /** Refuses other kinds of edits. */
        public Bulk {
            if (!(edit instanceof Edit.Update || edit instanceof Edit.Remove)) {
                throw RequestException.malformed(
                        "where selects nodes to set their fields or to remove them; leave it out for other edits");
            }
        }

        /**
         * Returns the refusal of an empty selection.
         *
         * @param cause a sentence about a likely cause; null if none is known
         */
        public static NodeNotFoundException noMatch(String pattern, boolean isPartial, @Nullable String cause) {
            return new NodeNotFoundException(
                    pattern,
                    "no node" + (isPartial ? " that you may read" : "") + " meets the conditions; "
                            + Objects.requireNonNullElse(cause, "try them in a search"));
        }

        /** Returns the edit of one selected node. */
        public Edit at(String path) {
            return edit instanceof Edit.Update update ? new Edit.Update(path, update.patch()) : new Edit.Remove(path);
        }

        @Override
        public String toString() {
            return edit + " where …";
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
     * The opposite of the changes of one or several commits.
     *
     * @param revisions the commits, in any order
     */
    record Revert(List<String> revisions) implements Write {

        /** Creates the revert of one commit. */
        public Revert(String revision) {
            this(List.of(revision));
        }
    }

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
     * @param field one value of the node at the path, which alone is undone; null for all
     */
    record Undo(String path, @Nullable FieldPath field) implements Write {

        /** Creates the undo of a whole place. */
        public Undo(String path) {
            this(path, null);
        }
    }
}
