package io.revtree.internal.commit.write;

import io.revtree.CommitOutcome;
import io.revtree.ConfigPreview;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.PreparedCommit;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.CommitAttempt;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.CommitPatch;
import io.revtree.internal.commit.repository.CommitReversal;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The revert of some commits, or the cherry-pick of one, on a branch. Thread-safe if the function that decides conflicts is. */
public final class PreparedPatch implements PreparedCommit {

    /** The shape of {@link CommitPatch#applyTo}. */
    private interface TreePatch {
        Tree applyTo(
                Tree head, BlobId schema, CommitObject stored, CommitKeys keys, Function<Conflict, MergeChoice> decide);
    }

    private final BranchWriter writer;

    /** The oldest commit that is read, which a prune drops first. */
    private final CommitObject source;

    private final TreePatch patch;
    private final String message;
    private final ConflictDecider decider;

    private PreparedPatch(
            BranchWriter writer,
            CommitObject source,
            TreePatch patch,
            String message,
            Function<Conflict, MergeChoice> decide) {
        this.writer = writer;
        this.source = source;
        this.patch = patch;
        this.message = message;
        this.decider = new ConflictDecider(writer, decide);
    }

    /** Prepares to undo the changes of commits. */
    public static PreparedPatch revert(
            BranchWriter writer, List<String> revisions, Function<Conflict, MergeChoice> decide) {
        CommitReversal.checkCount(revisions.size());
        Repository repository = writer.repository();
        CommitReversal reversal = CommitReversal.of(
                repository, revisions.stream().map(repository::find).toList());
        List<CommitObject> commits = reversal.commits();
        String named = commits.size() == 1
                ? revisions.get(0)
                : commits.stream()
                        .map(commit -> CommitObject.shortId(commit.id()))
                        .collect(Collectors.joining(" "));
        List<BlobId> parents = commits.stream()
                .map(commit -> Objects.requireNonNull(commit.firstParent()))
                .toList();
        return new PreparedPatch(
                writer.takingBack().takingFrom(parents),
                commits.get(commits.size() - 1),
                reversal::applyTo,
                "revert " + named,
                decide);
    }

    /** Prepares to apply the change of a commit, with its message. */
    public static PreparedPatch cherryPick(
            BranchWriter writer, String revision, Function<Conflict, MergeChoice> decide) {
        CommitObject source = writer.repository().find(revision);
        CommitPatch patch = CommitPatch.of(writer.repository(), source);
        return new PreparedPatch(
                writer.takingFrom(List.of(source.id())),
                source,
                patch::applyTo,
                source.commit().message(),
                decide);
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
        return head -> new BranchUpdate.Change(patch.applyTo(
                head.tree(), head.commit().schema(), writer.branch().head().commit(), writer.keys(), decide));
    }
}
