package io.revtree.internal.workflow.reconciler.stored;

import com.google.protobuf.ByteString;
import io.revtree.internal.workflow.reconciler.call.CallEnding;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadResult;
import io.revtree.internal.workflow.reconciler.input.TargetInput;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.ledger.LedgerProtos.Applied;
import io.revtree.ledger.LedgerProtos.Ending;
import io.revtree.ledger.LedgerProtos.ReadDigest;
import io.revtree.ledger.LedgerProtos.Result;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The record of a target's last call that has ended, with the state of its last successful one. Immutable. */
public final class CallResult {

    /** The result of a target that has had no call. */
    public static final CallResult NONE = new CallResult(Result.getDefaultInstance());

    /**
     * The state that the last successful call was given.
     *
     * @param content the node with everything below it, as one message with sealed secrets
     * @param isConverted whether a migration has converted it since, so that the driver has not confirmed it in this form
     */
    public record AppliedState(ByteString content, ByteString commit, long time, boolean isConverted) {}

    /**
     * The name and the end of a call that an agent has made.
     *
     * @param commit the first bytes of its commit's id; empty if release 0.4 has recorded the call
     */
    public record AgentCall(long number, ByteString commit, CallEnding ending) {}

    private final Result row;

    /** Decoded at its first use, since a comparison needs it several times for each target. */
    private @Nullable TargetInput input;

    CallResult(Result row) {
        this.row = row;
    }

    /** Returns a result that is neither a success nor a failure yet. */
    public static CallResult of(TargetInput input, Collection<String> unseenFields) {
        return new CallResult(encode(input).addAllUnseen(unseenFields).build());
    }

    /** Returns this result as a failure, which keeps the applied state and the applied reads of the target's last result. */
    public CallResult asFailureAfter(@Nullable CallResult last) {
        Result.Builder failure = row.toBuilder().setFailed(true);
        if (last != null && last.hasApplied()) {
            failure.setApplied(last.row.getApplied().toBuilder().clearReads().addAllReads(last.appliedRows()));
        }
        return new CallResult(failure.build());
    }

    public String path() {
        return TargetKeys.path(row.getKey(), row.getPath());
    }

    public TargetInput input() {
        TargetInput known = input;
        if (known == null) {
            known = decode(row);
            input = known;
        }
        return known;
    }

    /** Returns the input of a call, or that of a target without a node for null. */
    public static TargetInput inputOf(@Nullable CallResult call) {
        return call == null ? TargetInput.NONE : call.input();
    }

    public boolean hasFailed() {
        return row.getFailed();
    }

    public boolean hasApplied() {
        return row.hasApplied();
    }

    /** Returns the applied state, whose parts are empty unless {@link #hasApplied}. */
    public AppliedState applied() {
        Applied applied = row.getApplied();
        return new AppliedState(applied.getState(), applied.getCommit(), applied.getTime(), applied.getIsConverted());
    }

    /** Returns the reads of the last successful call. */
    public List<ReadResult> appliedReads() {
        return hasFailed() ? decode(appliedRows()) : input().reads();
    }

    /** Returns the reads of this call and of the last successful one. A call that fails early has not come to the read that made it due. */
    public List<Read> knownReads() {
        return Stream.concat(input().reads().stream(), appliedReads().stream())
                .map(ReadResult::read)
                .distinct()
                .toList();
    }

    private List<ReadDigest> appliedRows() {
        return row.getFailed() ? row.getApplied().getReadsList() : row.getReadsList();
    }

    /** Returns the reads of earlier calls that this failed call did not get as far as. */
    public List<Read> droppedReads() {
        return row.getDroppedList().stream().map(Read::new).toList();
    }

    /** Returns the sequence of the commit that added the node; see {@link AdditionLog}. */
    public long added() {
        return row.getAdded();
    }

    /** Returns the sequence of the first commit that the call had to bring; 0 if it is unknown. */
    public long firstCommit() {
        return row.getSince();
    }

    /** Returns the sequence of the commit whose state the call was given; 0 if it is unknown. */
    public long givenCommit() {
        return row.getGiven();
    }

    /** Returns the fields and enum values that concerned the call, and that the older schema of its program lacked. */
    public List<String> unseenFields() {
        return row.getUnseenList();
    }

    public AgentCall agentCall() {
        return new AgentCall(
                row.getNumber(),
                row.getCommit(),
                CallEnding.valueOf(row.getEnding().name()));
    }

    public CallResult with(AgentCall call) {
        return new CallResult(row.toBuilder()
                .setNumber(call.number)
                .setCommit(call.commit)
                .setEnding(Ending.valueOf(call.ending.name()))
                .build());
    }

    public CallResult with(AppliedState state) {
        Result.Builder next = row.toBuilder();
        next.getAppliedBuilder()
                .setState(state.content)
                .setCommit(state.commit)
                .setTime(state.time)
                .setIsConverted(state.isConverted);
        return new CallResult(next.build());
    }

    public CallResult withoutApplied() {
        return new CallResult(row.toBuilder().clearApplied().build());
    }

    /** Returns this result with other digests, given an edit of its input and one of a list of reads. */
    public CallResult withDigests(UnaryOperator<TargetInput> ofInput, UnaryOperator<List<ReadResult>> ofReads) {
        TargetInput edited = ofInput.apply(input());
        Result.Builder next =
                row.toBuilder().setDigest(edited.digest()).clearReads().addAllReads(encode(edited.reads()));
        if (hasApplied()) {
            next.getAppliedBuilder()
                    .clearReads()
                    .addAllReads(encode(ofReads.apply(decode(row.getApplied().getReadsList()))));
        }
        return new CallResult(next.build());
    }

    CallResult withAdded(long sequence) {
        return new CallResult(row.toBuilder().setAdded(sequence).build());
    }

    Result row() {
        return row;
    }

    static TargetInput decode(Result input) {
        return new TargetInput(input.getDigest(), decode(input.getReadsList()));
    }

    private static List<ReadResult> decode(List<ReadDigest> rows) {
        List<ReadResult> reads = new ArrayList<>(rows.size());
        rows.forEach(each -> reads.add(new ReadResult(new Read(each.getRead()), each.getDigest())));
        return reads;
    }

    static Result.Builder encode(TargetInput input) {
        return Result.newBuilder().setDigest(input.digest()).addAllReads(encode(input.reads()));
    }

    private static List<ReadDigest> encode(List<ReadResult> reads) {
        List<ReadDigest> rows = new ArrayList<>(reads.size());
        reads.forEach(each -> rows.add(ReadDigest.newBuilder()
                .setRead(each.read().text())
                .setDigest(each.digest())
                .build()));
        return rows;
    }
}
