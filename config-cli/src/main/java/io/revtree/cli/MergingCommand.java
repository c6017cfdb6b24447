package io.revtree.cli;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigBranch;
import io.revtree.ConfigPreview;
import io.revtree.Conflict;
import io.revtree.ConflictChoices;
import io.revtree.MergeChoice;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** A command that merges the changes of existing commits into the branch. */
abstract class MergingCommand extends CommitCommand {

    @Mixin
    private TakeOption take = new TakeOption();

    @Override
    final PlannedCommit plan() {
        ConflictChoices taken = take.parse();
        return new PlannedCommit() {
            @Override
            public @Nullable Commit make(OpenTree tree, ConfigBranch branch) {
                CommitId before = branch.head().commit().id();
                Commit commit = commit(branch, decide(branch, taken));
                return commit.id().equals(before) ? null : commit;
            }

            @Override
            public ConfigPreview preview(OpenTree tree, ConfigBranch branch) {
                return MergingCommand.this.preview(branch, decide(branch, taken));
            }
        };
    }

    private Function<Conflict, MergeChoice> decide(ConfigBranch branch, ConflictChoices taken) {
        return taken.in(branch.head(), () -> preview(branch, conflict -> MergeChoice.LEAVE));
    }

    @Override
    final String conflictAdvice() {
        return TakeOption.ADVICE;
    }

    /** Makes the commit, or returns the newest one if there is nothing to do. */
    abstract Commit commit(ConfigBranch branch, Function<Conflict, MergeChoice> decide);

    /** Returns what the commit would change. */
    abstract ConfigPreview preview(ConfigBranch branch, Function<Conflict, MergeChoice> decide);
}
