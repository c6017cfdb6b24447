package io.revtree.internal.commit.write;

import io.revtree.ConfigPreview;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.CommitAttempt;
import io.revtree.internal.commit.branch.HookedAttempt;
import io.revtree.internal.tree.merge.ThreeWayMerge;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The user's function that decides conflicts, with the limits of code that a commit waits for. */
public final class ConflictDecider implements Function<Conflict, MergeChoice> {

    private final BranchWriter writer;
    private final Function<Conflict, MergeChoice> decide;

    public ConflictDecider(BranchWriter writer, Function<Conflict, MergeChoice> decide) {
        this.writer = writer;
        this.decide = decide;
    }

    @Override
    public MergeChoice apply(Conflict conflict) {
        return writer.branch().hooks().call(conflict.path(), () -> decide.apply(conflict));
    }

    /**
     * Previews a commit on the newest head. Conflicts that the function leaves are listed, and keep the head's side.
     *
     * @param attempts creates the attempt to commit, given the function that decides its conflicts
     */
    public ConfigPreview preview(String message, Function<Function<Conflict, MergeChoice>, CommitAttempt> attempts) {
        Branch branch = writer.branch();
        Set<Conflict> left = new LinkedHashSet<>();
        BranchHead head = branch.refresh();
        BranchUpdate update =
                attempts.apply(conflict -> decideOrList(conflict, left)).onto(head);
        if (left.isEmpty()) {
            return HookedAttempt.preview(branch, writer.infos().apply(message), head, update, null);
        }
        // With conflicts there would be no commit, which hooks and checks could see.
        Tree next = update.tree().hash();
        BlobId schema = update.schemaOr(head.commit().schema());
        Tree before = branch.converted(head, update.with(next));
        return new ConfigPreview(
                writer.repository().previewed(schema, before, next),
                ThreeWayMerge.inPathOrder(left, next),
                List.of(),
                0,
                null,
                writer.repository()
                        .schemas()
                        .pair(head.commit().schema(), schema)
                        .changes(),
                Map.of());
    }

    private MergeChoice decideOrList(Conflict conflict, Set<Conflict> left) {
        MergeChoice choice = apply(conflict);
        if (choice != MergeChoice.LEAVE) {
            return choice;
        }
        left.add(conflict);
        return MergeChoice.OURS;
    }
}
