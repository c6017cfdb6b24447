package io.revtree.service.root;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ContentionException;
import io.revtree.UnexpectedChangeException;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.Outcome;
import io.revtree.service.TreeState;
import io.revtree.service.advice.AdvisedWrite;
import io.revtree.service.advice.Advisors;
import io.revtree.service.advice.Intent;
import io.revtree.service.advice.WrittenChange;
import io.revtree.service.filter.PreviewProbe;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.DeadlineStatus;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The last step of every write, which adds its reach, the commits that it relies on, and its advice. The advisors get the change of
 * a dry run, or else that of the commit itself, so a write that no advice can stop is not made twice.
 *
 * @param head the state on which the write began
 * @param branch the branch with the options of the write
 */
record Advising(RootService service, RootHead head, ConfigBranch branch) {

    /** The greatest number of dry runs for one write that is to fail on advice. */
    private static final int TRIES_MAX = 16;

    /** An id that no change has. A write that expects it throws the refusal for which its dry run had no id. */
    private static final ChangeId NO_CHANGE = ChangeId.parse("0".repeat(64));

    /**
     * Makes a write, unless it has advice on which it is to fail. A dry run finds the advice, and the commit must then make exactly that
     * change. So no other writer holds the branch meanwhile, and none can slip a commit in between unnoticed.
     *
     * @param write makes the write or its dry run
     * @param outcome returns the outcome in a result
     */
    static <R> R unlessFailing(WriteOptions options, Function<WriteOptions, R> write, Function<R, Outcome> outcome) {
        if (options.failOn().isEmpty() || options.isDryRun()) {
            return write.apply(options);
        }
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            Outcome preview = outcome.apply(write.apply(options.previewing().showing(0)));
            AdviceException.throwIfAny(preview.advice(), options.failOn());
            if (options.expect() != null) {
                return write.apply(options);
            }
            try {
                return write.apply(options.expecting(Objects.requireNonNullElse(preview.changeId(), NO_CHANGE)));
            } catch (UnexpectedChangeException e) {
                // Another commit has changed the same nodes, so the advice may be another one.
            }
        }
        throw new ContentionException(
                "others kept changing the same nodes while the advice was checked; nothing was committed, try again");
    }

    Outcome ofWrite(Write write, Outcome outcome, PreviewProbe probe, WriteOptions options) {
        return of(Intent.of(write, options), outcome, probe, options, reliance -> reliance.of(write));
    }

    Outcome ofFolder(Folder folder, FolderReport report, Outcome outcome, PreviewProbe probe, WriteOptions options) {
        return of(
                Intent.of(folder, report),
                outcome,
                probe,
                options,
                reliance -> reliance.ofFolder(folder.patterns(), report));
    }

    Outcome ofSchema(Intent.NewSchema schema, Outcome outcome, PreviewProbe probe, WriteOptions options) {
        return of(Intent.of(schema, options), outcome, probe, options, reliance -> List.of());
    }

    Outcome ofReview(CommitId merged, Outcome outcome, PreviewProbe probe, WriteOptions options) {
        return of(
                Intent.ofReview(merged),
                outcome,
                probe,
                options,
                reliance -> reliance.of(new Write.Merge(merged.toString())));
    }

    private Outcome of(
            Intent intent,
            Outcome plain,
            PreviewProbe probe,
            WriteOptions options,
            Function<Reliance, List<DeadlineStatus>> reliesOn) {
        WrittenChange change = change(intent, plain, probe.commitOf(plain));
        boolean hasState = !plain.isPreviewed() || plain.changeId() != null;
        Outcome outcome = probe.addTo(plain)
                .relyingOn(hasState ? reliesOn.apply(new Reliance(head, branch, plain, change)) : List.of());
        return outcome.advising(Advisors.of(new AdvisedWrite(
                head.root, service.halts, head.filter.permit(), service, head, intent, options, outcome, change)));
    }

    private WrittenChange change(Intent intent, Outcome outcome, Bridge.@Nullable PreviewedCommit previewed) {
        Commit made = outcome.commit();
        if (made != null) {
            // The new head of a fast-forward has another parent than the old head.
            boolean mayForward = intent.merged() != null && !intent.isReview();
            return between(
                    mayForward ? head.snapshot.commit().id().toString() : made.id() + "~1",
                    made.id().toString(),
                    intent.merged() != null
                            && !Bridge.isSame(head.schema(), branch.head().schema()));
        }
        ConfigSnapshot newest = branch.head();
        if (previewed == null) {
            return between(newest.commit().id().toString(), newest.commit().id().toString(), false);
        }
        return new WrittenChange(
                () -> state(newest),
                () -> state(previewed.after()),
                () -> head.filter.diff(previewed.diff()),
                intent.merged() != null && !outcome.changes().schema().isEmpty());
    }

    private WrittenChange between(String before, String after, boolean mergesSchema) {
        ConfigRoot root = head.root;
        return new WrittenChange(
                () -> state(root.at(before)),
                () -> state(root.at(after)),
                () -> head.filter.diff(root.diff(before, after)),
                mergesSchema);
    }

    private TreeState state(ConfigSnapshot whole) {
        return new SnapshotState(head.root, whole, head.codec, head.filter);
    }
}
