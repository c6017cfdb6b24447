package io.revtree.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The device of one target: its calls, what they wrote, and the promises that concern calls alone. */
final class Device {

    /** One call of the driver. Its times are those of the scheduler. */
    static final class Call {
        final Instance instance;
        final long number;
        final int commit;
        final String configuration;
        final long began;
        long ended = Long.MAX_VALUE;

        /** True if it succeeded within its time-out. */
        boolean hasSucceeded;

        /** True if the status has shown its success before a later commit removed the node. */
        boolean isApplied;

        /** True if it ended after its lease. */
        boolean isLate;

        Call(Instance instance, long number, int commit, String configuration, long began) {
            this.instance = instance;
            this.number = number;
            this.commit = commit;
            this.configuration = configuration;
            this.began = began;
        }

        /** Returns whether it succeeded within its time-out and its lease. */
        boolean counts() {
            return hasSucceeded && !isLate;
        }

        @Override
        public String toString() {
            return "call " + number + " of " + instance.name() + " with '" + configuration + "' from commit " + commit;
        }
    }

    /**
     * One change of the device.
     *
     * @param call null for the state before all calls
     * @param isLate whether a call with a higher number wrote before
     */
    record Write(@Nullable Call call, String configuration, long time, boolean isLate) {}

    /** The configuration that a failing call leaves behind. */
    static final String GARBLED = "garbled";

    /** Time within which an instance that nothing disturbs records the end of a call. */
    static final long RECORDING_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final String path;
    private final boolean fences;
    private final long timeoutNanos;
    private final Scheduler scheduler;
    private final List<Call> calls = new ArrayList<>();
    private final List<Write> writes = new ArrayList<>(List.of(new Write(null, Network.BLANK, 0, false)));
    private long highestNumber;
    private @Nullable ReconcilerExemption causeToRepeat;

    /** True if the records may have an open removal whose instance was gone before it called the driver. */
    private boolean mayHaveUnsentRemoval;

    Device(String path, boolean fences, long timeoutNanos, Scheduler scheduler) {
        this.path = path;
        this.fences = fences;
        this.timeoutNanos = timeoutNanos;
        this.scheduler = scheduler;
    }

    String path() {
        return path;
    }

    List<Write> writes() {
        return writes;
    }

    Write last() {
        return writes.get(writes.size() - 1);
    }

    private @Nullable Call lastCall() {
        return calls.isEmpty() ? null : calls.get(calls.size() - 1);
    }

    void begin(Call call) {
        for (Call earlier : calls) {
            check(earlier.number < call.number, call + " follows " + earlier);
            boolean isGivenUp = earlier.instance != call.instance && call.began - earlier.began >= timeoutNanos;
            check(
                    earlier.ended <= call.began || ReconcilerExemption.TIMED_OUT_CALL.excuses(isGivenUp),
                    call + " begins during " + earlier);
        }
        Call previous = lastCall();
        boolean repeats = previous == null
                ? call.configuration.equals(Network.BLANK)
                : previous.hasSucceeded && previous.configuration.equals(call.configuration);
        if (repeats) {
            ReconcilerExemption cause =
                    previous != null && previous.isLate ? ReconcilerExemption.REPEAT_AFTER_LATE_CALL : causeToRepeat;
            check(cause != null, call + " has no cause after " + previous);
            if (cause != null) {
                cause.use();
            }
        }
        calls.add(call);
        mayHaveUnsentRemoval = false;
    }

    /** Returns false if the device refuses the call for its number. */
    boolean write(Call call, String configuration) {
        boolean isLate = call.number < highestNumber;
        if (isLate && fences) {
            return false;
        }
        highestNumber = Math.max(highestNumber, call.number);
        writes.add(new Write(call, configuration, scheduler.now(), isLate));
        return true;
    }

    /** Notes a cause for repeating a success, which holds until the status shows the target as applied. Null ends it. */
    void allowRepeat(@Nullable ReconcilerExemption cause) {
        causeToRepeat = cause;
    }

    /** Notes that a new holder of the lease finds an attempt for this device in the records, after so many commits. */
    void noteTakeover(int commits, IntPredicate removes) {
        Call last = lastCall();
        mayHaveUnsentRemoval =
                last != null && IntStream.range(last.commit + 1, commits).anyMatch(removes);
        allowRepeat(ReconcilerExemption.REPEAT_AFTER_TAKEOVER);
    }

    /** Marks the last call as applied if its commit passes a test. */
    void noteApplied(IntPredicate isApplied) {
        Call last = lastCall();
        if (last != null) {
            last.isApplied |= isApplied.test(last.commit);
        }
    }

    long callsSince(long time) {
        return calls.stream().filter(call -> call.began >= time).count();
    }

    /**
     * Returns whether the removal of another device has just ended, gives way to a new node or is only recorded, and this one was
     * added after that one's last state.
     *
     * @param added the last commit that added the node of this device, which may have had no removal before
     * @param otherAdded the same for the other device
     * @param removesOther whether a commit removes the node of the other device
     */
    boolean hasOvertaken(Device other, int added, int otherAdded, IntPredicate removesOther) {
        int lastState = -1;
        for (Call call : other.calls) {
            boolean isRemoval = call.configuration.equals(Network.BLANK);
            boolean hasJustEnded = call.ended != Long.MAX_VALUE && !isRecorded(call);
            boolean givesWay = !call.counts() && otherAdded > call.commit && call == other.lastCall();
            if (isRemoval
                    && other != this
                    && (hasJustEnded || givesWay)
                    && (added > lastState || isAddedAfter(lastState))) {
                return true;
            }
            // A node that leaves again before it is applied continues its first removal.
            if (call.isApplied
                    || (!isRemoval
                            && IntStream.rangeClosed(lastState + 1, call.commit).noneMatch(removesOther))) {
                lastState = call.commit;
            }
        }
        return other != this && other.mayHaveUnsentRemoval && (added > lastState || isAddedAfter(lastState));
    }

    private boolean isAddedAfter(int commit) {
        return IntStream.range(0, calls.size())
                .filter(i -> i == 0 || calls.get(i - 1).configuration.equals(Network.BLANK))
                .anyMatch(i -> calls.get(i).commit > commit);
    }

    boolean hasOpenCall() {
        return calls.stream().anyMatch(call -> call.ended == Long.MAX_VALUE && !call.instance.isDead());
    }

    boolean hasUnrecordedLateCall() {
        return calls.stream().anyMatch(call -> call.isLate && !call.instance.isGone() && !isRecorded(call));
    }

    /**
     * Returns whether the records cannot know of a write: it was late, and its instance has not recorded the end of the call yet, or
     * was gone before it could. A device that fences has no such write.
     */
    boolean isSpoiledBy(Write write) {
        return write.isLate && write.call != null && !isRecorded(write.call);
    }

    private static boolean isRecorded(Call call) {
        return call.instance.wasUndisturbed(call.ended, RECORDING_NANOS);
    }

    void check(boolean holds, String otherwise) {
        if (!holds) {
            scheduler.failed(new AssertionError(path + ": " + otherwise));
        }
    }
}
