package io.revtree.server;

import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigDiff;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.FoundNode;
import io.revtree.NodeNotFoundException;
import io.revtree.PrunedRevisionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads of the history and searches, by the parameters of a call. Thread-safe. */
final class History {

    /**
     * Commits, newest first.
     *
     * @param next the first one of the next page; null on the last page
     */
    record CommitPage(List<Commit> commits, @Nullable Commit next) {}

    /**
     * Nodes that were found, in the order of their paths.
     *
     * @param commit the commit that was read
     * @param isLast whether there are no more
     */
    record FoundPage(Commit commit, List<FoundNode> nodes, boolean isLast) {}

    /**
     * Differences between two revisions.
     *
     * @param mergeBase the commit that counts as the old state; null if that is the revision that the caller named
     */
    record Comparison(ConfigDiff diff, @Nullable Commit mergeBase) {}

    private final ServedTree tree;

    History(ServedTree tree) {
        this.tree = tree;
    }

    /** Returns the commits before {@code at} that changed {@code path}. */
    CommitPage log(Call call) {
        ConfigSnapshot state = tree.state(call);
        String path = call.parameters().text("path");
        int limit = call.parameters().limit();
        call.parameters().refuseOthers();
        List<Commit> commits;
        try (Stream<Commit> log = path == null ? state.log() : state.log(path)) {
            commits = log.limit(limit + 1L).toList();
        }
        if (commits.isEmpty() && path != null) {
            var unused = state.canonicalPath(path); // a path that cannot be is a fault, not an empty log
        }
        return commits.size() > limit
                ? new CommitPage(commits.subList(0, limit), commits.get(limit))
                : new CommitPage(commits, null);
    }

    /**
     * Returns the first changes that a commit made at a path and below, or anywhere if the path is null. There are none
     * for the first commit, for one whose parent was pruned, and for one whose schema does not have the path yet.
     */
    List<ConfigChange> summary(Commit commit, @Nullable String path, int max) {
        if (commit.parents().isEmpty()) {
            return List.of();
        }
        try {
            ConfigDiff diff = tree.root()
                    .diff(commit.parents().get(0).toString(), commit.id().toString());
            if (path == null) {
                return diff.changes(max);
            }
            ConfigPath place = place(diff, path);
            List<ConfigChange> first = new ArrayList<>();
            diff.forEach(change -> {
                if (first.size() < max && isBelow(place, change)) {
                    first.add(change);
                }
            });
            return first;
        } catch (PrunedRevisionException | NodeNotFoundException e) {
            return List.of();
        }
    }

    /** Returns what changed between {@code from} and {@code to}. */
    ConfigDiff diff(Call call) {
        return compare(call).diff();
    }

    /** Compares {@code to} with {@code from}, or if {@code merge_base} is set, with the merge base of both. */
    Comparison compare(Call call) {
        String from = call.parameters().required("from");
        String to = Objects.requireNonNullElse(
                call.parameters().text("to"), tree.root().name());
        boolean isFromMergeBase = call.parameters().flag("merge_base");
        call.parameters().refuseOthers();
        if (!isFromMergeBase) {
            return new Comparison(tree.root().diff(from, to), null);
        }
        Commit base = tree.root().mergeBase(from, to);
        return new Comparison(tree.root().diff(base.id().toString(), to), base);
    }

    /** Returns the place whose changes are wanted: all if the path is null. */
    static ConfigPath place(ConfigDiff diff, @Nullable String path) {
        return path == null ? ConfigPath.ROOT : diff.canonicalPath(path);
    }

    private static boolean isBelow(ConfigPath place, ConfigChange change) {
        return ConfigPath.parse(change.path()).startsWith(place);
    }

    /** Writes one change into a response. */
    @FunctionalInterface
    interface ChangeWriter {
        void write(ConfigChange change) throws IOException;
    }

    /** Writes the changes at a place and below it while they are computed, since they may not fit into memory. */
    static void write(ConfigDiff diff, ConfigPath place, ChangeWriter writer) throws IOException {
        try {
            diff.forEach(change -> {
                if (isBelow(place, change)) {
                    try {
                        writer.write(change);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns for each field of the node at {@code path} the commit that set it; with {@code first_parent}, on this branch. */
    SortedMap<String, Commit> blame(Call call) {
        ConfigSnapshot state = tree.state(call);
        String path = call.parameters().required("path");
        boolean isFirstParent = call.parameters().flag("first_parent");
        boolean hasCleared = call.parameters().flag("cleared");
        call.parameters().refuseOthers();
        SortedMap<String, Commit> blame = isFirstParent ? state.firstParentBlame(path) : state.blame(path);
        return hasCleared ? ClearedParts.addTo(blame, tree.root(), state, path) : blame;
    }

    /** Returns the nodes that match {@code pattern} and each {@code where}, behind the path {@code after}. */
    FoundPage find(Call call) {
        ConfigSnapshot state = tree.state(call);
        String pattern = call.parameters().required("pattern");
        List<FieldCondition> conditions = conditions(call);
        String after = call.parameters().text("after");
        int limit = call.parameters().limit();
        call.parameters().refuseOthers();
        state.checkPattern(pattern);
        TreeJson json = tree.json();
        List<Predicate<Message>> tests =
                conditions.stream().map(condition -> condition.test(json)).toList();
        List<FoundNode> nodes = new ArrayList<>();
        try (Stream<FoundNode> found = state.find(pattern)) {
            boolean isPast = after == null;
            for (Iterator<FoundNode> each = found.iterator(); each.hasNext(); ) {
                FoundNode node = each.next();
                if (!isPast) {
                    isPast = node.path().equals(after);
                } else if (tests.stream().allMatch(test -> test.test(node.message()))) {
                    if (nodes.size() == limit) {
                        return new FoundPage(state.commit(), nodes, false);
                    }
                    nodes.add(node);
                }
            }
        }
        return new FoundPage(state.commit(), nodes, true);
    }

    static List<FieldCondition> conditions(Call call) {
        return call.parameters().all("where").stream()
                .map(FieldCondition::parse)
                .toList();
    }
}
