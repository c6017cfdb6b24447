package io.revtree.service;

import static io.revtree.service.bind.Adapter.INLINE;
import static io.revtree.service.bind.Adapter.LOWER_CASE;
import static io.revtree.service.bind.Adapter.NO_PROTO;
import static io.revtree.service.bind.Adapter.OMIT_EMPTY;

import com.google.protobuf.Message;
import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.ConfigPreview;
import io.revtree.Conflict;
import io.revtree.Violation;
import io.revtree.internal.bridge.Reach;
import io.revtree.service.bind.Bind;
import io.revtree.service.request.Advice;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.DeadlineStatus;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a write.
 *
 * @param kind the way in which it ended
 * @param commit the new head of the branch; null unless the kind is COMMITTED
 * @param changes the changes that the write made, or would make
 * @param conflicts the conflicts that would prevent the commit of a dry run
 * @param violations the first violations that would prevent the commit of a dry run
 * @param violationCount the number of all violations
 * @param changeId the id of the change of a dry run; null for other writes, and while there are conflicts
 * @param undone the commit that an undo reverses; null for other writes
 * @param result the node that {@link WriteOptions#result() the option result} names, as a dry run would leave it; null if it would be absent
 * @param deadline the state of the commit's {@link WriteOptions#deadline() deadline}; null if the commit does not wait for a confirmation
 * @param proposal the proposal that the write has opened or landed; null for other writes
 * @param reliesOn the waiting commits that had set some of the written values already, so that their rollbacks reverse a part of this write
 * @param reach the targets that a dry run would make due, for each reconciler of the branch; none while there are conflicts
 * @param selection the nodes that an edit with conditions has selected; null for other writes
 * @param heirs the changes of inherited values in a dry run or a review; null if there are none, and while there are conflicts
 * @param advice the effects of the write that its author may not have meant, each with its place and remedy
 */
public record Outcome(
        @Bind(value = LOWER_CASE, name = "outcome", after = "committed")
        Kind kind,

        @Bind(value = INLINE, field = "commit") @Nullable Commit commit,
        @Bind(INLINE) FirstChanges changes,
        @Bind(when = "lacksCommit") List<Conflict> conflicts,

        @Bind(when = "isPreviewed", after = "violation_count")
        List<Violation> violations,

        @Bind(when = "isPreviewed") long violationCount,
        @Nullable ChangeId changeId,
        @Nullable Commit undone,
        @Bind(NO_PROTO) @Nullable Message result,
        @Nullable DeadlineStatus deadline,
        @Nullable Proposal proposal,
        @Bind(value = OMIT_EMPTY, after = "deadline") List<DeadlineStatus> reliesOn,
        @Bind(OMIT_EMPTY) List<Reach> reach,
        @Nullable NodeSelection selection,
        @Nullable HeirChanges heirs,
        @Bind(OMIT_EMPTY) List<Advice> advice) {

    /** The outcome of a write that had nothing to change. */
    public static final Outcome UNCHANGED = new Outcome(
            Kind.UNCHANGED,
            null,
            FirstChanges.NONE,
            List.of(),
            List.of(),
            0,
            null,
            null,
            null,
            null,
            null,
            List.of(),
            List.of(),
            null,
            null,
            List.of());

    /** The ways in which a write ends without an exception. */
    public enum Kind {
        /** The branch has moved. */
        COMMITTED,
        /** There was nothing to change. */
        UNCHANGED,
        /** The write was a dry run. */
        PREVIEWED
    }

    /** Returns the outcome of a write that has moved its branch. */
    public static Outcome committed(Commit commit, FirstChanges changes) {
        return new Outcome(
                Kind.COMMITTED,
                commit,
                changes,
                List.of(),
                List.of(),
                0,
                null,
                null,
                null,
                null,
                null,
                List.of(),
                List.of(),
                null,
                null,
                List.of());
    }

    /** Returns the outcome of a dry run, with at most so many of its changes. */
    public static Outcome previewed(ConfigPreview preview, int changesMax) {
        return new Outcome(
                Kind.PREVIEWED,
                null,
                FirstChanges.of(preview, changesMax),
                preview.conflicts(),
                preview.violations(),
                preview.violationCount(),
                preview.changeId(),
                null,
                null,
                null,
                null,
                List.of(),
                List.of(),
                null,
                null,
                List.of());
    }

    /** Returns whether the branch has moved. JSON says so only if it has not; otherwise it has the members of the commit. */
    @Bind(value = NO_PROTO, when = "lacksCommit", after = "commit")
    public boolean isCommitted() {
        return commit != null;
    }

    public boolean lacksCommit() {
        return commit == null;
    }

    public boolean isPreviewed() {
        return kind == Kind.PREVIEWED;
    }

    /** Returns this outcome with another selection of its changes. */
    public Outcome showing(FirstChanges some) {
        return with(some, undone, result, deadline, proposal, reliesOn, reach, selection, heirs, advice);
    }

    /** Returns this outcome as that of an undo. */
    public Outcome undoing(Commit target) {
        return with(changes, target, result, deadline, proposal, reliesOn, reach, selection, heirs, advice);
    }

    /** Returns this outcome with the node that the caller asked for. */
    public Outcome leaving(@Nullable Message node) {
        return with(changes, undone, node, deadline, proposal, reliesOn, reach, selection, heirs, advice);
    }

    /** Returns this outcome with the state of its commit's deadline. */
    public Outcome waiting(@Nullable DeadlineStatus status) {
        return with(changes, undone, result, status, proposal, reliesOn, reach, selection, heirs, advice);
    }

    /** Returns this outcome with the proposal that it belongs to. */
    public Outcome of(Proposal opened) {
        return with(changes, undone, result, deadline, opened, reliesOn, reach, selection, heirs, advice);
    }

    /** Returns this outcome with the waiting commits that it relies on. */
    public Outcome relyingOn(List<DeadlineStatus> waiting) {
        return with(changes, undone, result, deadline, proposal, waiting, reach, selection, heirs, advice);
    }

    /** Returns this outcome with the targets that it would make due. */
    public Outcome reaching(List<Reach> targets) {
        return with(changes, undone, result, deadline, proposal, reliesOn, targets, selection, heirs, advice);
    }

    /** Returns this outcome with the nodes that its edit has selected. */
    public Outcome selecting(NodeSelection nodes) {
        return with(changes, undone, result, deadline, proposal, reliesOn, reach, nodes, heirs, advice);
    }

    /** Returns this outcome with the changes of its heirs. */
    public Outcome passingOn(@Nullable HeirChanges inherited) {
        return with(changes, undone, result, deadline, proposal, reliesOn, reach, selection, inherited, advice);
    }

    /** Returns this outcome with further advice. */
    public Outcome advising(List<Advice> more) {
        if (more.isEmpty()) {
            return this;
        }
        List<Advice> all =
                Stream.concat(advice.stream(), more.stream()).distinct().toList();
        return with(changes, undone, result, deadline, proposal, reliesOn, reach, selection, heirs, all);
    }

    /** Returns this outcome of a proposed write with the advice of its dry run on the target branch. */
    public Outcome advisedAs(Outcome preview) {
        return with(
                changes, undone, result, deadline, proposal, preview.reliesOn, reach, selection, heirs, preview.advice);
    }

    private Outcome with(
            FirstChanges changes,
            @Nullable Commit undone,
            @Nullable Message result,
            @Nullable DeadlineStatus deadline,
            @Nullable Proposal proposal,
            List<DeadlineStatus> reliesOn,
            List<Reach> reach,
            @Nullable NodeSelection selection,
            @Nullable HeirChanges heirs,
            List<Advice> advice) {
        return new Outcome(
                kind,
                commit,
                changes,
                conflicts,
                violations,
                violationCount,
                changeId,
                undone,
                result,
                deadline,
                proposal,
                reliesOn,
                reach,
                selection,
                heirs,
                advice);
    }
}
