package io.revtree.reconciler.internal.agent;

import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.FaultKind;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.workflow.reconciler.call.CallEnding;
import io.revtree.internal.workflow.reconciler.edit.AgentAssignment;
import io.revtree.internal.workflow.reconciler.edit.AgentEdit;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.internal.engine.Dispatcher;
import io.revtree.reconciler.internal.engine.Engine;
import io.revtree.reconciler.internal.engine.ProgramExit;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One reconciler at one server, whose calls agents fetch and report. Every server begins the calls of the agents that wait there, and takes
 * the report of any call; the lease only decides which one advances the roll-outs. No thread waits for an agent. Thread-safe.
 */
public final class AgentDispatcher implements Dispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);
    private static final Logger SAFEGUARDS = LoggerFactory.getLogger("io.revtree.reconciler.Reconciler.safeguards");
    private static final Duration GRACE = Duration.ofSeconds(2);

    /** An edit for the next transaction, and its result after the commit. */
    private record Outcome(Predicate<AgentEdit> edit, CompletableFuture<Boolean> result) {}

    private final Ledger ledger;
    private final WaitingRoom room = new WaitingRoom();
    private final AgentSchedule schedule;
    private final Attendance attendance;
    private final PendingStatements statements;
    private final Engine engine;
    private final Queue<Outcome> arrived = new LinkedBlockingQueue<>();
    private final AtomicBoolean hasWarnedOfSoak = new AtomicBoolean();
    private volatile AgentSettings settings;
    private volatile boolean hasWavesWithoutSoak;
    private volatile boolean isClosed;

    AgentDispatcher(ConfigRoot root, Ledger ledger, AgentSettings settings) {
        this.ledger = ledger;
        this.settings = settings;
        this.schedule = new AgentSchedule(room, ledger.clock(), settings.limits());
        this.attendance = new Attendance(room, ledger.clock());
        this.statements = new PendingStatements(ledger, room);
        this.engine = new Engine(root, ledger, this, "", null);
    }

    void start() {
        engine.start();
    }

    void stop() {
        engine.stop(GRACE);
        close();
    }

    /** Returns whether an admin has forgotten the reconciler. The store is asked only after a failed round. */
    boolean isForgotten() {
        return engine.problem() != null && ledger.readAgentSettings() == null;
    }

    public String branch() {
        return ledger.branch();
    }

    public boolean hasReads() {
        return settings.hasReads();
    }

    /** Returns a target or a pattern in the spelling of the records, or throws if it cannot match a target. */
    public ConfigPath spelled(String targets) {
        return ledger.spelled(targets);
    }

    /**
     * Lets an agent wait for a call. The caller has checked its right to a single target.
     *
     * @param hasLostState whether the agent of a single target needs a call even if that is applied
     * @return an action that ends the wait
     */
    public Runnable await(WaitingAgent agent, boolean hasLostState) {
        if (engine.problem() != null) { // its text is not for every agent
            throw new ReconcilerException(
                    FaultKind.TRY_AGAIN,
                    "the reconciler " + ledger.name() + " cannot work at this server, whose log has the reason");
        }
        if (hasLostState) {
            var _ = submit(
                    edit -> { // after a failure, the agent's next wait says it again
                        edit.lost(agent.targets.toString());
                        return true;
                    });
        }
        warnOfMissingSoak(agent);
        boolean hasSecondAgent = attendance.hasSecondAgent(agent);
        boolean isSought = attendance.asked(agent);
        boolean hasCall = room.enter(agent);
        if (statements.asked(agent, hasSecondAgent) || hasCall || isSought) {
            engine.wake();
        }
        if (isClosed) {
            room.leave(agent);
        }
        return () -> room.leave(agent);
    }

    /**
     * An agent whose report has arrived still falls back if the answer is lost. It makes no request until then, so a soak of any length keeps
     * the next wave waiting.
     */
    private void warnOfMissingSoak(WaitingAgent agent) {
        if (hasWavesWithoutSoak && !agent.fallBack.isZero() && !hasWarnedOfSoak.getAndSet(true)) {
            SAFEGUARDS.warn(
                    "Reconciler {}: its agents have --fall-back, and its waves have NO SOAK, so a change that cuts off its canary"
                            + " can reach the next wave; add --soak to revtree reconcile --agents",
                    ledger.name());
        }
    }

    /**
     * Records the report of an agent. It reads the store in the caller's thread.
     *
     * @param exit null if the agent has fallen back
     * @return whether the report counts, once that is stored
     */
    public CompletableFuture<Boolean> report(
            String path, long number, @Nullable ProgramExit exit, JsonCodec codec, AgentRights rights) {
        AgentCall call = readCall(path, number);
        if (exit == null || exit.code() == 0) {
            return submit(end(path, number, call, exit == null ? CallEnding.FELL_BACK : CallEnding.APPLIED, "", true));
        }
        CallEnding ending = exit.isPermanentFailure() ? CallEnding.REFUSED : CallEnding.FAILED;
        return submit(end(path, number, call, ending, call == null ? "" : call.error(exit, codec, rights), true));
    }

    /** Fails a call that its agent has not got. If that is not stored, the call times out. */
    public void undelivered(AgentCall call, Throwable fault) {
        var _ = submit(edit -> end(call.path(), call.number(), call, CallEnding.UNREPORTED, call.error(fault), false)
                .test(edit));
    }

    private Outcome timeOut(String path, LedgerSnapshot.Entry call) {
        String error =
                "the agent that fetched the last call has not reported within " + Deadline.text(call.openTimeout());
        return new Outcome(
                end(path, call.openNumber(), readCall(path, call.openNumber()), CallEnding.UNREPORTED, error, true),
                new CompletableFuture<>());
    }

    private @Nullable AgentCall readCall(String path, long number) {
        AgentAssignment fetched = ledger.readFetched(path, number);
        return fetched == null ? null : new AgentCall(fetched);
    }

    private static Predicate<AgentEdit> end(
            String path, long number, @Nullable AgentCall call, CallEnding ending, String error, boolean isOfDevice) {
        Assignment given = call == null ? null : call.withReads(ending == CallEnding.APPLIED);
        return edit -> edit.end(path, number, given, ending, error, isOfDevice);
    }

    private CompletableFuture<Boolean> submit(Predicate<AgentEdit> edit) {
        Outcome outcome = new Outcome(edit, new CompletableFuture<>());
        arrived.add(outcome);
        engine.wake();
        if (isClosed) {
            close();
        }
        return outcome.result;
    }

    private List<Outcome> takeArrived() {
        return Stream.generate(arrived::poll)
                .limit(arrived.size())
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public CallLimits limits(LedgerEdit edit) {
        return edit.agents().settings().limits();
    }

    @Override
    public boolean needsLease() {
        return false;
    }

    @Override
    public Batch next(long tenure) {
        List<Outcome> timeOuts = new ArrayList<>();
        List<Consumer<AgentEdit>> requests;
        try {
            requests = attendance.takeEdits(tenure != 0);
            requests.addAll(statements.takeEdits());
            schedule.passTime().forEach((path, call) -> timeOuts.add(timeOut(path, call)));
        } catch (RuntimeException e) {
            takeArrived().forEach(outcome -> outcome.result.completeExceptionally(e));
            throw e;
        }
        Map<String, WaitingAgent> present = new LinkedHashMap<>();
        if (!engine.isStopping()) {
            schedule.select(arrived.size() + timeOuts.size()).forEach((path, agent) -> {
                if (agent.isPresentFor(path)) {
                    present.put(path, agent);
                } else {
                    agent.answer.accept(null);
                }
            });
        }
        // Taken after the agents, so that the loss of a state is recorded before the call that brings it.
        return new AgentBatch(
                requests,
                Stream.concat(takeArrived().stream(), timeOuts.stream()).toList(),
                present);
    }

    @Override
    public void follow(LedgerSnapshot snapshot, long tenure) {
        settings = snapshot.agentSettings();
        hasWavesWithoutSoak = snapshot.hasWavesWithoutSoak();
        schedule.update(snapshot);
        attendance.update(snapshot);
        statements.update(snapshot);
    }

    @Override
    public long nanosToNext() {
        return statements.hasEdits() ? 0 : Math.min(schedule.nanosToNext(), attendance.nanosToNext());
    }

    @Override
    public boolean expectsOutcomes() {
        return schedule.openCalls() > arrived.size();
    }

    @Override
    public boolean isIdle() {
        return true; // an agent repeats its report
    }

    @Override
    public void close() {
        isClosed = true;
        room.dismissAll();
        takeArrived().forEach(outcome -> outcome.result.completeExceptionally(AgentReconcilers.stopped()));
    }

    private final class AgentBatch implements Batch {
        private final List<Consumer<AgentEdit>> requests;
        private final List<Outcome> outcomes;
        private final Map<String, WaitingAgent> agents;

        AgentBatch(List<Consumer<AgentEdit>> requests, List<Outcome> outcomes, Map<String, WaitingAgent> agents) {
            this.requests = requests;
            this.outcomes = outcomes;
            this.agents = agents;
        }

        @Override
        public boolean isEmpty() {
            return requests.isEmpty() && outcomes.isEmpty() && agents.isEmpty();
        }

        @Override
        public CallStep recordOutcomes(LedgerEdit edit) {
            AgentEdit steps = edit.agents();
            requests.forEach(request -> request.accept(steps));
            String alarm = steps.statements().raiseAlarm();
            boolean showsLostCommits = steps.statements().showsLostCommits();
            List<Boolean> results =
                    outcomes.stream().map(outcome -> outcome.edit.test(steps)).toList();
            return holdsLease -> {
                Runnable answerAgents = beginCalls(steps);
                return () -> {
                    if (alarm != null) {
                        LOG.warn("Reconciler {}: {}", ledger.name(), alarm);
                    }
                    answerAgents.run();
                    for (int i = 0; i < outcomes.size(); i++) {
                        outcomes.get(i).result.complete(results.get(i));
                    }
                    if (showsLostCommits) {
                        ledger.markDriverRecordsAsCopies();
                    }
                };
            };
        }

        /** Begins the calls for the agents whose statements agree with the records, and returns the step that answers all agents. */
        private Runnable beginCalls(AgentEdit steps) {
            Map<String, WaitingAgent> checked = new LinkedHashMap<>(agents);
            checked.values().removeIf(agent -> {
                String stated = agent.statedTarget();
                return stated != null && !steps.statements().isRecorded(stated, agent.statement);
            });
            List<String> unchecked = agents.keySet().stream()
                    .filter(path -> !checked.containsKey(path))
                    .toList();
            List<AgentCall> begun = steps.begin(checked.keySet(), path -> agent(path).fallBack).stream()
                    .filter(each ->
                            steps.handOver(each.call(), agent(each.call().path()).statement))
                    .map(AgentCall::new)
                    .toList();
            return () -> {
                // The statement of a long wait may be out of date, so only that of a new request counts.
                unchecked.forEach(path -> room.leave(agent(path)));
                begun.forEach(call -> Objects.requireNonNull(agents.remove(call.path()))
                        .answer
                        .accept(call));
                agents.values().forEach(room::enter);
            };
        }

        private WaitingAgent agent(String path) {
            return Objects.requireNonNull(agents.get(path));
        }

        @Override
        public void failed(Throwable fault) {
            agents.values().forEach(room::enter);
            outcomes.forEach(outcome -> outcome.result.completeExceptionally(fault));
        }
    }
}
