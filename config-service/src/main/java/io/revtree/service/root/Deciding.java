package io.revtree.service.root;

import com.google.protobuf.Message;
import io.revtree.ConfigBranch;
import io.revtree.ConfigPath;
import io.revtree.ConfigPreview;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.Conflict;
import io.revtree.ConflictChoices;
import io.revtree.MergeChoice;
import io.revtree.NodeNotFoundException;
import io.revtree.PreparedCommit;
import io.revtree.RevisionId;
import io.revtree.service.filter.WriteResults;
import io.revtree.service.request.Choices;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The application of a caller's {@link Choices} to the conflicts of one write. */
final class Deciding {

    private final ConfigRoot root;
    private final ConfigBranch branch;
    private final Choices choices;
    private final WriteResults results;
    private final ConflictChoices take;
    private final Map<List<String>, MergeChoice> decisions = new HashMap<>();

    Deciding(ConfigRoot root, ConfigBranch branch, Choices choices, WriteResults results) {
        this.results = results;
        this.root = root;
        this.branch = branch;
        this.choices = choices;
        this.take = ConflictChoices.parse(choices.take());
        choices.decisions().forEach(each -> decisions.put(List.of(each.path(), each.field()), each.side()));
    }

    /** Merges a transaction with the commits until {@code onto}. Returns the conflicts that are not decided. */
    List<Conflict> rebase(ConfigTransaction transaction) {
        if (!choices.isGiven()) {
            return List.of();
        }
        ConfigSnapshot head = branch.refresh();
        String onto = choices.onto();
        return transaction.rebase(
                onto == null ? head.commit().id().toString() : onto, decide(head, transaction::preview));
    }

    /**
     * Returns a merge with the choices. They hold for the places that are still as they were in {@code onto}.
     *
     * @param merge prepares the merge with some way to decide
     */
    <C extends PreparedCommit> C merging(Function<Function<Conflict, MergeChoice>, C> merge) {
        Function<Conflict, MergeChoice> decide = decide(
                branch.head(), () -> merge.apply(conflict -> MergeChoice.LEAVE).preview());
        String onto = choices.onto();
        if (onto == null) {
            return merge.apply(decide);
        }
        ConfigSnapshot seen = root.at(onto);
        return merge.apply(
                conflict -> isAsSeen(conflict, seen, branch.head()) ? decide.apply(conflict) : MergeChoice.LEAVE);
    }

    private Function<Conflict, MergeChoice> decide(ConfigSnapshot head, Supplier<ConfigPreview> undecided) {
        Function<Conflict, MergeChoice> byPlace = take.in(results.filter().state(head), () -> {
            ConfigPreview shown = results.preview(undecided.get());
            return choices.isInAdvance() ? new ConfigPreview(List.of(), shown.conflicts()) : shown;
        });
        return conflict -> {
            if (!results.isShown(conflict)) {
                return MergeChoice.LEAVE;
            }
            MergeChoice side = byPlace.apply(conflict);
            return side != MergeChoice.LEAVE
                    ? side
                    : decisions.getOrDefault(List.of(conflict.path(), conflict.field()), side);
        };
    }

    private static boolean isAsSeen(Conflict conflict, ConfigSnapshot seen, ConfigSnapshot head) {
        String path = conflict.path();
        if (!isSame(conflict.ours(), seen.exists(path) ? seen.get(path) : null)) {
            return false;
        }
        // A conflict has only the own fields of its node, but can be about a whole subtree or a list of children.
        String children = conflict.field().isEmpty()
                ? path
                : ConfigPath.parse(path)
                        .with(conflict.field().split("[.\\[]", 2)[0])
                        .toString();
        return Objects.equals(content(seen, children), content(head, children));
    }

    /** Returns whether two nodes are equal. A tree keeps its parsed nodes, so the many conflicts of one need no encoding. */
    private static boolean isSame(@Nullable Message one, @Nullable Message other) {
        return one == other
                || (one != null && other != null && one.toByteString().equals(other.toByteString()));
    }

    /** Returns the hash of a place with everything below it; null if it is absent, or is a plain field. */
    private static @Nullable RevisionId content(ConfigSnapshot state, String path) {
        try {
            return state.revision(path, -1);
        } catch (NodeNotFoundException e) {
            return null;
        }
    }
}
