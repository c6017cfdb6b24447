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
import java.util.function.Predicate;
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
        Function<Conflict, MergeChoice> decide = decide(merge);
        String onto = choices.onto();
        if (onto == null) {
            return merge.apply(decide);
        }
        ConfigSnapshot seen = root.at(onto);
        return merge.apply(
                conflict -> isAsSeen(conflict, seen, branch.head()) ? decide.apply(conflict) : MergeChoice.LEAVE);
    }

    /**
     * Returns a revert of several commits with the choices. Our side of its conflicts has the newer commits undone, and so cannot be compared
     * with {@code onto}. A preview finds the conflicts at unchanged places, and the choices hold only for conflicts that equal these.
     */
    PreparedCommit mergingInSteps(Function<Function<Conflict, MergeChoice>, PreparedCommit> revert) {
        Function<Conflict, MergeChoice> decide = decide(revert);
        String onto = choices.onto();
        if (onto == null || (choices.take().isEmpty() && decisions.isEmpty())) {
            return revert.apply(decide);
        }
        ConfigSnapshot seen = root.at(onto);
        Predicate<Conflict> isUnchanged = conflict -> {
            ConfigSnapshot head = branch.head();
            return isSame(node(seen, conflict.path()), node(head, conflict.path()))
                    && hasSameChildren(conflict, seen, head);
        };
        Map<Conflict, MergeChoice> decided = new HashMap<>();
        ConfigPreview _ = revert.apply(conflict ->
                        isUnchanged.test(conflict) ? decided.computeIfAbsent(conflict, decide) : MergeChoice.LEAVE)
                .preview();
        return revert.apply(conflict ->
                isUnchanged.test(conflict) ? decided.getOrDefault(conflict, MergeChoice.LEAVE) : MergeChoice.LEAVE);
    }

    private Function<Conflict, MergeChoice> decide(
            Function<Function<Conflict, MergeChoice>, ? extends PreparedCommit> merge) {
        return decide(
                branch.head(), () -> merge.apply(conflict -> MergeChoice.LEAVE).preview());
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
        return isSame(conflict.ours(), node(seen, conflict.path())) && hasSameChildren(conflict, seen, head);
    }

    private static @Nullable Message node(ConfigSnapshot state, String path) {
        return state.exists(path) ? state.get(path) : null;
    }

    private static boolean hasSameChildren(Conflict conflict, ConfigSnapshot seen, ConfigSnapshot head) {
        String path = conflict.path();
        // A conflict has only the own fields of its node, but can be about a whole subtree or a list of children.
        String children = conflict.field().isEmpty()
                ? path
                : ConfigPath.parse(path)
                        .with(conflict.field().split("[.\\[]", 2)[0])
                        .toString();
        return Objects.equals(content(seen, children), content(head, children));
    }

    /** Returns whether two nodes are equal. A tree keeps its parsed nodes, so the many conflicts of one need no encoding. */
    @SuppressWarnings("ReferenceEquality") // a shortcut that saves the encoding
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
