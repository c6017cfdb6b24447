package io.revtree.server;

import com.google.protobuf.ByteString;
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
import io.revtree.RevisionId;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parameters with which a request decides conflicts.
 *
 * @param take the sides that win, as {@link ConflictChoices} reads them
 * @param onto the commit of the branch in which the client saw the conflicts. The choices do not hold for a place that
 *     has changed since, so they never replace a value that the client has not seen. Null if they hold for any state
 */
record ConflictParameters(List<String> take, @Nullable String onto) {

    static ConflictParameters of(Call call) {
        return new ConflictParameters(
                call.parameters().all("take"), call.parameters().text("onto"));
    }

    boolean isGiven() {
        return !take.isEmpty() || onto != null;
    }

    /** Refuses these parameters for edits of the newest state, which have no conflicts. */
    void refuseWithoutBase() {
        if (isGiven()) {
            throw HttpFault.badRequest("take and onto decide conflicts with the commits since base; give base too");
        }
    }

    /** Merges a transaction with the commits until {@code onto}. Returns the conflicts that are not decided. */
    List<Conflict> rebase(ConfigTransaction transaction, ConfigBranch branch) {
        if (!isGiven()) {
            return List.of();
        }
        ConfigSnapshot head = branch.refresh();
        return transaction.rebase(
                onto == null ? head.commit().id().toString() : onto,
                ConflictChoices.parse(take).in(head, transaction::preview));
    }

    /**
     * Returns the decisions of a merge into a branch, for the places that are still as they were in {@code onto}.
     *
     * @param undecided previews the merge without choices
     */
    Function<Conflict, MergeChoice> decide(ConfigRoot root, ConfigBranch branch, Supplier<ConfigPreview> undecided) {
        Function<Conflict, MergeChoice> decide = ConflictChoices.parse(take).in(branch.head(), undecided);
        if (onto == null) {
            return decide;
        }
        ConfigSnapshot seen = root.at(onto);
        return conflict -> {
            MergeChoice choice = decide.apply(conflict);
            return isAsSeen(conflict, seen, branch.head()) ? choice : MergeChoice.LEAVE;
        };
    }

    private static boolean isAsSeen(Conflict conflict, ConfigSnapshot seen, ConfigSnapshot head) {
        String path = conflict.path();
        if (!Objects.equals(bytes(conflict.ours()), bytes(seen.exists(path) ? seen.get(path) : null))) {
            return false;
        }
        // A conflict has only the own fields of its node, but can be about a whole subtree or a list of children.
        String children = conflict.field().isEmpty()
                ? path
                : ConfigPath.parse(path).with(conflict.field()).toString();
        return Objects.equals(content(seen, children), content(head, children));
    }

    private static @Nullable ByteString bytes(@Nullable Message message) {
        return message == null ? null : message.toByteString();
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
