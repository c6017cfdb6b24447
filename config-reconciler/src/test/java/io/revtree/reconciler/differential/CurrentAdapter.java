package io.revtree.reconciler.differential;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.ConfigBranch;
import io.revtree.ConfigPreview;
import io.revtree.ConfigRoot;
import io.revtree.ConfigView;
import io.revtree.PreparedCommit;
import io.revtree.Region;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.call.AwaitedRequest;
import io.revtree.internal.workflow.reconciler.call.CallEnding;
import io.revtree.internal.workflow.reconciler.call.SoakedWave;
import io.revtree.internal.workflow.reconciler.edit.AgentAssignment;
import io.revtree.internal.workflow.reconciler.edit.AgentEdit;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.edit.StatementCheck;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import io.revtree.internal.workflow.reconciler.ledger.Ledgers;
import io.revtree.internal.workflow.reconciler.report.Progress;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The adapter for this build. Its twin for release 0.5 is a resource, which {@link IsolatedBuild} compiles. */
final class CurrentAdapter implements LedgerAdapter {

    @Override
    public LedgerSession register(ConfigRoot root, ScriptedOptions given) {
        CallLimits limits = new CallLimits(
                given.concurrency(),
                ScriptedOptions.TIMEOUT,
                ScriptedOptions.BACKOFF_FIRST,
                ScriptedOptions.BACKOFF_MAX,
                given.concurrency() == 4 ? 2.5 : Double.POSITIVE_INFINITY,
                given.failuresMax(),
                given.allowsMassRemoval(),
                given.concurrency() != 2);
        AgentSettings agents = given.hasAgents()
                ? new AgentSettings(
                        Objects.requireNonNull(given.reads()), given.readsReferences(), given.isSealed(), limits)
                : null;
        return new LedgerHandle(
                Bridge.CORE.register(
                        root, given.name(), given.pattern(), given.branch(), Message.class, policy(given), agents),
                agents != null,
                limits);
    }

    private static InstanceOptions policy(ScriptedOptions given) {
        InstanceOptions policy =
                InstanceOptions.STORED.excusingAbsent(given.excusesAbsent()).withTolerance(given.tolerated());
        policy = given.waves() == null ? policy : policy.withWaves(given.waves());
        policy = given.waveBy() == null ? policy : policy.withWaveBy(given.waveBy());
        policy = given.soak() == null ? policy : policy.withSoak(given.soak());
        policy = given.hasCheck() ? policy.withCheck() : policy;
        policy = given.waveTimeout() == null ? policy : policy.withWaveTimeout(given.waveTimeout());
        policy = given.window() == null ? policy : policy.withWindow(given.window());
        policy = given.identity() == null ? policy : policy.withIdentity(given.identity());
        policy = given.isNative() == null ? policy : policy.withNativeForm(given.isNative());
        return given.reads() == null || given.hasAgents()
                ? policy
                : policy.withProgram(
                        new DeclaredReads(given.reads(), given.readsReferences()),
                        given.allowsMassRemoval() ? List.of() : List.of("--pause-after " + given.failuresMax()));
    }

    @Override
    public @Nullable LedgerSession forAgents(ConfigRoot root, String name) {
        Ledger ledger = Bridge.CORE.ledgerForAgents(root, name);
        return ledger == null ? null : new LedgerHandle(ledger, true, null);
    }

    @Override
    public Object progress(ConfigRoot root, String name, String revision) {
        Progress progress = RootInternals.part(root, "ledgers", Ledgers.class)
                .progress(name, RootInternals.repository(root).find(revision));
        return Arrays.asList(
                progress.madeAnyDue(),
                progress.isApplied(),
                progress.failedTarget(),
                progress.error(),
                progress.isHalted(),
                progress.stragglers());
    }

    @Override
    public List<?> failures(ConfigRoot root, Region readable) {
        return Bridge.CORE.failures(root, readable);
    }

    @Override
    public Map<CommitId, ?> ownTargets(ConfigRoot root, Region readable, String name, List<CommitId> commits) {
        return Bridge.CORE.ownTargets(root, readable, name, commits);
    }

    @Override
    public List<?> alarms(ConfigRoot root, String name) {
        return Bridge.CORE.events(root).alarms(name);
    }

    @Override
    public List<?> reach(
            ConfigRoot root, ConfigBranch branch, Region readable, Function<ConfigBranch, PreparedCommit> change) {
        List<Bridge.PreviewedCommit> counters = new ArrayList<>();
        ConfigPreview preview = change.apply(branch.with(Bridge.CORE.observingPreviews(root, counters::add)))
                .preview();
        return counters.isEmpty() ? List.of() : counters.get(0).count(readable, preview.moves());
    }

    private static AgentStatement stated(Statement given) {
        return AgentStatement.parse(new AgentStatement(
                        given.number(),
                        given.commit(),
                        given.path(),
                        "",
                        given.isLasting(),
                        given.hasChangedFile(),
                        given.effects())
                .header());
    }

    private static final class LedgerHandle implements LedgerSession {
        private final Ledger ledger;
        private final boolean hasAgents;
        private final @Nullable CallLimits limits;
        private final SortedMap<String, DueCall> due = new TreeMap<>();
        private final SortedMap<String, Boolean> sought = new TreeMap<>();
        private @Nullable LedgerSnapshot known;

        /** @param limits null for the stored ones of agents */
        LedgerHandle(Ledger ledger, boolean hasAgents, @Nullable CallLimits limits) {
            this.hasAgents = hasAgents;
            this.ledger = ledger;
            this.limits = limits;
        }

        @Override
        public void registerAgain() {
            ledger.register();
        }

        @Override
        public Schedule edit(boolean savesCursor, Consumer<RoundSteps> steps) {
            LedgerSnapshot snapshot = ledger.edit(savesCursor, edit -> {
                AgentEdit agents = hasAgents ? edit.agents() : null;
                steps.accept(new EditSteps(
                        edit, agents, limits == null ? edit.agents().settings().limits() : limits));
            });
            LedgerSnapshot earlier = known;
            known = null;
            if (earlier == null) {
                due.clear();
                sought.clear();
            }
            SortedMap<String, DueCall> listed = new TreeMap<>();
            snapshot.changesSince(null, (path, entry) -> follow(listed, path, entry));
            snapshot.changesSince(earlier, (path, entry) -> follow(due, path, entry));
            snapshot.awaitedRequestsSince(
                    earlier,
                    (path, sign) -> sought.compute(
                            path,
                            (same, old) -> sign == AwaitedRequest.NOTHING ? null : sign == AwaitedRequest.NEW_REQUEST));
            known = snapshot;
            SoakedWave wave = snapshot.soakedWave();
            return new Schedule(
                    new TreeMap<>(due),
                    listed,
                    new TreeMap<>(sought),
                    snapshot.nextEvent(),
                    wave == null
                            ? null
                            : new PendingCheck(
                                    wave.number() + " " + wave.members() + " " + wave.soakSince(),
                                    snapshot.targetsToCheck(),
                                    (later, error) -> ((EditSteps) later).edit.checked(wave, error)),
                    snapshot::hasSilentAgents,
                    Arrays.asList(
                            snapshot.alarms(),
                            snapshot.whyHalted(ledger.name()),
                            snapshot.isPaused(),
                            snapshot.passesUrgent(),
                            snapshot.whyPaused(ledger.name()),
                            snapshot.waveTimeout(),
                            earlier == null ? 0 : snapshot.ratedSince(earlier)));
        }

        private static void follow(Map<String, DueCall> calls, String path, LedgerSnapshot.@Nullable Entry entry) {
            if (entry == null) {
                calls.remove(path);
                return;
            }
            calls.put(
                    path,
                    new DueCall(
                            entry.kind().name(),
                            entry.since(),
                            entry.hasFailed(),
                            entry.nextTry(),
                            entry.openNumber(),
                            entry.openLease(),
                            entry.openTimeout(),
                            entry.isUrgent(),
                            entry.isFree()));
        }

        @Override
        public boolean isSettled(boolean savesCursor) {
            return known != null && ledger.isSettled(known, savesCursor);
        }

        @Override
        public @Nullable Input readFetched(String path, long number) {
            AgentAssignment fetched = ledger.readFetched(path, number);
            return fetched == null ? null : new AssignedInput(fetched.call(), fetched);
        }

        @Override
        public @Nullable Consumer<RoundSteps> check(
                String path, Statement statement, boolean hasTwin, List<String> served) {
            StatementCheck.Finding finding =
                    known == null ? null : ledger.check(known, path, stated(statement), hasTwin);
            return finding == null
                    ? null
                    : steps -> ((EditSteps) steps).agents().statements().record(finding, served::stream);
        }

        @Override
        public void markDriverRecordsAsCopies() {
            ledger.markDriverRecordsAsCopies();
        }

        @Override
        public Object spelled(String targets) {
            return ledger.spelled(targets);
        }

        @Override
        public Object storedSettings() {
            if (!hasAgents) {
                return ledger.hasWaves();
            }
            AgentSettings agents = ledger.readAgentSettings();
            return agents == null
                    ? "gone"
                    : List.of(
                            ledger.hasWaves(),
                            agents.reads(),
                            agents.hasReads(),
                            agents.isSealed(),
                            agents.limits().concurrency());
        }
    }

    private record EditSteps(LedgerEdit edit, @Nullable AgentEdit ofAgents, CallLimits limits) implements RoundSteps {

        private AgentEdit agents() {
            return Objects.requireNonNull(ofAgents);
        }

        private static Assignment of(Input call) {
            return ((AssignedInput) call).call;
        }

        private static List<Input> inputs(List<Assignment> calls) {
            return calls.stream()
                    .<Input>map(call -> new AssignedInput(call, null))
                    .toList();
        }

        @Override
        public long claim(long lease) {
            return edit.claim(lease);
        }

        @Override
        public long lastCall() {
            return edit.lastCall();
        }

        @Override
        public void markAsCopy(long lastCall) {
            edit.markAsCopy(lastCall);
        }

        @Override
        public @Nullable String applyBrakes() {
            edit.brakes().apply(limits);
            return edit.brakes().warning(limits);
        }

        @Override
        public boolean isPaused() {
            return edit.brakes().isPaused();
        }

        @Override
        public void repeatOutdatedCalls() {
            edit.repeatOutdatedCalls();
        }

        @Override
        public void advanceRollouts() {
            edit.advanceRollouts();
        }

        @Override
        public boolean beginsCollection() {
            return edit.beginsCollection();
        }

        @Override
        public List<Input> begin(List<String> paths) {
            return inputs(edit.calls().begin(paths, limits.timeout()));
        }

        @Override
        public void succeeded(Input call) {
            edit.calls().succeeded(of(call));
        }

        @Override
        public void failed(Input call, String error, @Nullable Duration backoff, boolean isOfDevice) {
            edit.calls().failed(of(call), error, backoff, isOfDevice);
        }

        @Override
        public void unreached(Input call, String error, Duration backoff) {
            edit.calls().unreached(of(call), error, backoff);
        }

        @Override
        public void overdue(Input call, String error) {
            edit.calls().overdue(of(call), error);
        }

        @Override
        public void abandoned(Input call) {
            edit.calls().abandoned(of(call));
        }

        @Override
        public List<Input> observations(String after, int limit, Predicate<String> isBusy) {
            return inputs(edit.drift().observations(after, limit, isBusy));
        }

        @Override
        public void observed(Input observation, @Nullable String drift, boolean repairs) {
            edit.drift().observed(of(observation), drift, repairs);
        }

        @Override
        public List<Input> fetch(List<String> paths, Function<String, Duration> fallBacks) {
            return agents().begin(paths, fallBacks).stream()
                    .<Input>map(each -> new AssignedInput(each.call(), each))
                    .toList();
        }

        @Override
        public boolean handOver(Input call, Statement agent) {
            return agents().handOver(of(call), stated(agent));
        }

        @Override
        public boolean end(
                String path, long number, @Nullable Input call, Report report, String error, boolean isOfDevice) {
            return agents().end(
                            path,
                            number,
                            call == null ? null : of(call),
                            CallEnding.valueOf(report.name()),
                            error,
                            isOfDevice);
        }

        @Override
        public void lost(String path) {
            agents().lost(path);
        }

        @Override
        public void seen(String path, Instant time, boolean isNew) {
            agents().seen(path, time, isNew);
        }

        @Override
        public void missSilent() {
            agents().markSilentAbsent();
        }

        @Override
        public List<String> targetsAt(String place) {
            return agents().targetsAt(place);
        }

        @Override
        public boolean isRecorded(String path, Statement statement) {
            return agents().statements().isRecorded(path, stated(statement));
        }

        @Override
        public @Nullable String raiseAlarm() {
            return agents().statements().raiseAlarm();
        }

        @Override
        public boolean showsLostCommits() {
            return agents().statements().showsLostCommits();
        }
    }

    private record AssignedInput(Assignment call, @Nullable AgentAssignment ofAgent) implements Input {
        private static @Nullable Consumer<ByteString> revealed(boolean reveals) {
            return reveals ? secret -> {} : null;
        }

        @Override
        public String path() {
            return call.path();
        }

        @Override
        public long number() {
            return call.attempt().number();
        }

        @Override
        public CommitId commit() {
            return call.commit();
        }

        @Override
        public boolean mayBeAbsent() {
            return call.mayBeAbsent();
        }

        @Override
        public boolean isOfMove() {
            return call.movedTo() != null || call.movedFrom() != null;
        }

        @Override
        public Object facts() {
            return "as " + call.programPath() + " attempt " + call.attempt().count() + " certain "
                    + call.attempt().isCertain()
                    + " native " + call.attempt().isNative() + " removed " + call.isRemoved() + " to " + call.movedTo()
                    + " from "
                    + call.movedFrom() + " outdated " + call.isOutdated()
                    + (ofAgent == null
                            ? ""
                            : " rollback " + ofAgent.isRollback() + " sealed "
                                    + ofAgent.settings().isSealed());
        }

        @Override
        public @Nullable Message wanted(boolean reveals) {
            return call.readWanted(revealed(reveals));
        }

        @Override
        public @Nullable Message applied(boolean reveals) {
            return call.readApplied(revealed(reveals));
        }

        @Override
        public @Nullable Message tried(boolean reveals) {
            return call.readTried(revealed(reveals));
        }

        @Override
        public ConfigView view(boolean reveals) {
            return call.view(revealed(reveals));
        }

        @Override
        public List<String> declaredReads() {
            return Objects.requireNonNull(ofAgent).settings().reads();
        }

        @Override
        public boolean readsReferences() {
            return Objects.requireNonNull(ofAgent).settings().readsReferences();
        }

        @Override
        public List<String> references() {
            return call.references();
        }

        @Override
        public Object layersWithin(String place) {
            return call.isContainer(place) + " " + call.layersWithin(place);
        }

        @Override
        public void record(ReadKind kind, String path) {
            call.record(
                    switch (kind) {
                        case NODE -> Read.content(path, 0);
                        case SUBTREE -> Read.content(path, -1);
                        case KEYS -> Read.keys(path);
                        case COUNT -> Read.count(path);
                        case EXISTS -> Read.exists(path);
                        case FIND -> Read.find(path);
                    });
        }
    }
}
