package io.revtree.internal.workflow.reconciler.state;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answer to the question whether a target needs a call, has one running, or waits. */
public sealed interface CallState {

    /** No call is needed. Such a target has no stored state. */
    record Applied() implements CallState {}

    /** A call is needed, and may begin as soon as pauses and waves allow. */
    record Due() implements CallState {}

    /**
     * A call has begun, and its end is not recorded.
     *
     * @param lease the number of the lease under which it has begun
     * @param commit the commit whose state it was given; empty for a removal
     * @param fetched null unless an agent makes the call
     * @param isRepeated whether the target is due again whatever the result
     */
    record Running(
            long number,
            long lease,
            Duration timeout,
            ByteString commit,
            @Nullable Fetched fetched,
            boolean isRepeated) implements CallState {
        Running repeated() {
            return new Running(number, lease, timeout, commit, fetched, true);
        }
    }

    /** The last call has failed, and is repeated at a time. */
    record BackingOff(long until) implements CallState {}

    /** The last call has failed permanently, so the target waits for a change or a retry. */
    record Refused() implements CallState {}

    /** The device differs from the applied state, and the target waits in the same way. */
    record Drifted() implements CallState {}

    /** The device has had a call that the records do not know, so the tree may be the outdated side. Only an operator ends the wait. */
    record Disputed() implements CallState {}

    /** The commit and the options with which an agent got its call, also a removal, so that any server can record the report. */
    record Fetched(ByteString commit, long birth, List<String> reads, boolean readsReferences, boolean isSealed) {}
}
