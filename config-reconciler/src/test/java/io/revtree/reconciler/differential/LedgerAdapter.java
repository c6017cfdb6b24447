package io.revtree.reconciler.differential;

import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigView;
import io.revtree.PreparedCommit;
import io.revtree.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The internals that a history needs, in types that all builds have. Each build has one implementation. An answer of the type {@code Object}
 * is compared by its text.
 */
interface LedgerAdapter {

    LedgerSession register(ConfigRoot root, ScriptedOptions options);

    /** Returns the reconciler as a server runs it for agents; null if there is no such one. */
    @Nullable
    LedgerSession forAgents(ConfigRoot root, String name);

    Object progress(ConfigRoot root, String name, String revision);

    List<?> failures(ConfigRoot root, Region readable);

    Map<CommitId, ?> ownTargets(ConfigRoot root, Region readable, String name, List<CommitId> commits);

    List<?> alarms(ConfigRoot root, String name);

    /** Previews a change, and counts its targets. */
    List<?> reach(ConfigRoot root, ConfigBranch branch, Region readable, Function<ConfigBranch, PreparedCommit> change);

    /** One process's handle of the records. It keeps the agenda of its last transaction. */
    interface LedgerSession {
        void registerAgain();

        Schedule edit(boolean savesCursor, Consumer<RoundSteps> steps);

        boolean isSettled(boolean savesCursor);

        /** Returns the call that an agent has fetched; null if it is not open. */
        @Nullable
        Input readFetched(String path, long number);

        /** Returns the step that records a statement, given all targets of its agent; null if the last agenda agrees with it. */
        @Nullable
        Consumer<RoundSteps> check(String path, Statement statement, boolean hasTwin, List<String> served);

        void markDriverRecordsAsCopies();

        Object spelled(String targets);

        Object storedSettings();
    }

    /** The steps of one transaction. */
    interface RoundSteps {
        long claim(long lease);

        long lastCall();

        void markAsCopy(long lastCall);

        /** Applies the brakes, and returns the warning about one that has not come on. */
        @Nullable
        String applyBrakes();

        boolean isPaused();

        void repeatOutdatedCalls();

        void advanceRollouts();

        boolean beginsCollection();

        List<Input> begin(List<String> paths);

        void succeeded(Input call);

        void failed(Input call, String error, @Nullable Duration backoff, boolean isOfDevice);

        void unreached(Input call, String error, Duration backoff);

        void overdue(Input call, String error);

        void abandoned(Input call);

        List<Input> observations(String after, int limit, Predicate<String> isBusy);

        void observed(Input observation, @Nullable String drift, boolean repairs);

        // The steps for agents:

        List<Input> fetch(List<String> paths, Function<String, Duration> fallBacks);

        boolean handOver(Input call, Statement agent);

        boolean end(String path, long number, @Nullable Input call, Report report, String error, boolean isOfDevice);

        void lost(String path);

        void seen(String path, Instant time, boolean isNew);

        void missSilent();

        List<String> targetsAt(String place);

        boolean isRecorded(String path, Statement statement);

        @Nullable
        String raiseAlarm();

        boolean showsLostCommits();
    }

    /** The input of a call or an observation. */
    interface Input {
        String path();

        long number();

        CommitId commit();

        boolean mayBeAbsent();

        boolean isOfMove();

        /** Returns the attempt, the moves and the other facts beside the states. */
        Object facts();

        @Nullable
        Message wanted(boolean reveals);

        @Nullable
        Message applied(boolean reveals);

        @Nullable
        Message tried(boolean reveals);

        ConfigView view(boolean reveals);

        /** Returns the reads with which an agent has got the call. */
        List<String> declaredReads();

        boolean readsReferences();

        List<String> references();

        Object layersWithin(String place);

        void record(ReadKind kind, String path);
    }

    enum ReadKind {
        NODE,
        SUBTREE,
        KEYS,
        COUNT,
        EXISTS,
        FIND
    }

    /** The end of an agent's call. */
    enum Report {
        UNREPORTED,
        APPLIED,
        FAILED,
        REFUSED,
        FELL_BACK
    }

    record Statement(long number, String commit, String path, boolean isLasting, boolean hasChangedFile, int effects) {}

    /** An entry of the agenda. */
    record DueCall(
            String kind,
            long since,
            boolean hasFailed,
            @Nullable Instant nextTry,
            long openNumber,
            long openLease,
            Duration openTimeout,
            boolean isUrgent,
            boolean isFree) {}

    /** A wave that waits for its check, and the step that records a verdict, which is null for a pass. */
    record PendingCheck(String wave, List<String> targets, BiConsumer<RoundSteps, @Nullable String> verdict) {}

    /**
     * The agenda after a transaction.
     *
     * @param followed the due calls by the changes from one agenda to the next
     * @param listed the due calls by this agenda alone
     * @param sought the agents whose next request is recorded at once, each with whether it has to be a new one
     */
    record Schedule(
            SortedMap<String, DueCall> followed,
            SortedMap<String, DueCall> listed,
            SortedMap<String, Boolean> sought,
            Instant nextEvent,
            @Nullable PendingCheck check,
            Predicate<Instant> hasSilentAgents,
            Object otherAnswers) {}
}
