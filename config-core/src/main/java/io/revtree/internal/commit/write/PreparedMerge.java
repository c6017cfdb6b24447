package io.revtree.internal.commit.write;

import io.revtree.Commit;
import io.revtree.CommitOutcome;
import io.revtree.ConfigPreview;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.PreparedCommit;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchMerge;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.CommitAttempt;
import io.revtree.internal.commit.branch.Draft;
import io.revtree.internal.commit.branch.PinnedMerge;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The merge of one commit into a branch. Thread-safe if the function that decides conflicts is. */
public final class PreparedMerge implements PreparedCommit {

    private final BranchWriter writer;
    private final Repository repository;
    private final CommitObject source;
    private final String message;
    private final ConflictDecider decider;
    private final @Nullable Consumer<Commit> announcer;

    /** @throws io.revtree.RevisionNotFoundException if there is no such revision */
    public PreparedMerge(
            BranchWriter writer,
            String revision,
            Function<Conflict, MergeChoice> decide,
            @Nullable Consumer<Commit> announcer) {
        this.announcer = announcer;
        this.writer = writer;
        this.repository = writer.repository();
        this.source = repository.find(revision);
        this.message = "merge " + revision + " into " + writer.branch().name();
        this.decider = new ConflictDecider(writer, decide);
    }

    @Override
    public ConfigPreview preview() {
        writer.checkMayCommit();
        repository.refs().checkKept(source);
        return repository.reading(
                source,
                () -> decider.preview(
                        message,
                        decide -> new BranchMerge(repository, writer.branch(), source, writer.keys(), decide)));
    }

    @Override
    public CommitOutcome submit() {
        writer.checkMayCommit();
        try (PinnedMerge merge = new PinnedMerge(repository, writer.branch(), source, writer.keys(), decider)) {
            return writer.branch()
                    .hooks()
                    .callingFunctions(() -> writer.commit(message, announced(merge.prepare())))
                    .outcome();
        }
    }

    private CommitAttempt announced(CommitAttempt merge) {
        return announcer == null
                ? merge
                : new Announced(
                        merge, draft -> announcer.accept(draft.next().commit().commit()));
    }

    private record Announced(CommitAttempt merge, Consumer<Draft> announcer) implements CommitAttempt {
        @Override
        public BranchUpdate onto(BranchHead head) {
            return merge.onto(head);
        }
    }
}
