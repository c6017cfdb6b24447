package io.revtree.internal.commit.write;

import io.revtree.CommitOutcome;
import io.revtree.ConfigPreview;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.PreparedCommit;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.CommitAttempt;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.CommitPatch;
import io.revtree.internal.commit.repository.ForwardMerge;
import java.util.function.Function;

/** The revert or the cherry-pick of one commit on a branch. Thread-safe if the function that decides conflicts is. */
public final class PreparedPatch implements PreparedCommit {

    private final BranchWriter writer;
    private final CommitObject source;
    private final CommitPatch patch;
    private final String message;
    private final ConflictDecider decider;

    private PreparedPatch(
            BranchWriter writer,
            CommitObject source,
            CommitPatch patch,
            String message,
            Function<Conflict, MergeChoice> decide) {
        this.writer = writer;
        this.source = source;
        this.patch = patch;
        this.message = message;
        this.decider = new ConflictDecider(writer, decide);
    }

    /** Prepares to undo the change of a commit. */
    public static PreparedPatch revert(BranchWriter writer, String revision, Function<Conflict, MergeChoice> decide) {
        CommitObject source = writer.repository().find(revision);
        CommitPatch patch = CommitPatch.of(writer.repository(), source).reversed();
        return new PreparedPatch(writer.takingBack(), source, patch, "revert " + revision, decide);
    }

    /** Prepares to apply the change of a commit, with its message. */
    public static PreparedPatch cherryPick(
            BranchWriter writer, String revision, Function<Conflict, MergeChoice> decide) {
        CommitObject source = writer.repository().find(revision);
        CommitPatch patch = CommitPatch.of(writer.repository(), source);
        return new PreparedPatch(writer, source, patch, source.commit().message(), decide);
    }

    @Override
    public ConfigPreview preview() {
        writer.checkMayCommit();
        return writer.repository().reading(source, () -> decider.preview(message, this::attempt));
    }

    @Override
    public CommitOutcome submit() {
        return writer.repository()
                .reading(
                        source,
                        () -> writer.branch().hooks().callingFunctions(() -> writer.commit(message, attempt(decider))))
                .outcome();
    }

    private CommitAttempt attempt(Function<Conflict, MergeChoice> decide) {
        return head -> {
            writer.repository()
                    .conversions()
                    .checkSource(source, writer.branch().head().commit());
            return new BranchUpdate.Change(patch.applyTo(
                    head.tree(),
                    new ForwardMerge(
                            writer.repository(),
                            head.commit().schema(),
                            writer.repository()
                                    .merger(
                                            head.commit().schema(),
                                            writer.keys(),
                                            writer.branch().head().commit(),
                                            source)),
                    decide));
        };
    }
}
