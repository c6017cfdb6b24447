package io.revtree.reconciler.differential;

import io.revtree.ConfigRoot;
import io.revtree.ReconcilerException;
import io.revtree.reconciler.differential.LedgerAdapter.LedgerSession;
import io.revtree.reconciler.differential.LedgerAdapter.PendingCheck;
import io.revtree.reconciler.differential.LedgerAdapter.RoundSteps;
import io.revtree.reconciler.differential.LedgerAdapter.Schedule;
import io.revtree.refs.RefProtos.Lease;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The process that runs the reconciler of a history. Its rounds take the steps of {@code Engine} in the same order. */
final class ScriptedInstance {

    /** The calls of one kind of reconciler. */
    interface Calls {
        /** Lets devices work, and returns the steps that record what has happened. */
        List<Consumer<RoundSteps>> outcomes(LedgerSession instance, Schedule last);

        void begin(RoundSteps steps, Schedule last, boolean holdsLease);

        /** Makes the calls that the last transaction has begun. */
        void committed(LedgerSession instance, ScriptedOptions options);

        void leaseLost();
    }

    private static final String LEASE = "leases/reconciler/" + ScriptWorld.NAME;

    private final ScriptWorld world;
    private final HistoryTranscript transcript;
    private final ScriptedDevices devices;
    private final Calls calls;
    private ScriptedOptions options;
    private @Nullable LedgerSession instance;
    private @Nullable Schedule last;
    private @Nullable PendingCheck check;
    private long tenure = 1;
    private long lastCall;
    private boolean hasSetback;

    ScriptedInstance(ScriptWorld world, ScriptedDevices devices) {
        this.world = world;
        this.transcript = world.transcript;
        this.devices = devices;
        this.options = ScriptedOptions.draw(world, ScriptWorld.NAME, world.has(Feature.AGENTS), true);
        this.calls = options.hasAgents() ? new ScriptedAgents(world, devices) : new ScriptedDriver(world, devices);
    }

    /** Lets another process take over, with the same options. */
    void takeOver() {
        start(options);
    }

    void changeOptions() {
        start(ScriptedOptions.draw(world, ScriptWorld.NAME, options.hasAgents() != world.chance(4), false));
    }

    private void start(ScriptedOptions given) {
        transcript.action("start", given);
        // A program keeps its schema when the tree gets another one.
        boolean isProgram = world.has(Feature.SCHEMA_CHANGES) && world.chance(50);
        ConfigRoot root = world.open(
                isProgram ? world.any(world.schema, world.earlierSchema).build() : null);
        if (given.hasAgents() != options.hasAgents()) {
            if (world.shell.reconcilers().list().stream()
                    .anyMatch(status -> status.name().equals(given.name()))) {
                world.adapter.register(root, given); // to see the refusal
            }
            return;
        }
        LedgerSession registered = world.adapter.register(root, given);
        stop();
        instance = given.hasAgents() ? Objects.requireNonNull(world.adapter.forAgents(root, given.name())) : registered;
        options = given;
        tenure++;
        transcript.answer(registered.storedSettings(), world.adapter.forAgents(root, "other") == null);
        transcript.attempt(() -> transcript.answer(registered.spelled(world.any(
                world.anyOf(world.places),
                "/sites/a/switches/*",
                "/sites/*/switches/s1",
                "/profiles/p0",
                "/sites/a"))));
    }

    /** Ends the process, and frees its lease. The next round starts another one. */
    void stop() {
        instance = null;
        last = null;
        check = null;
        lastCall = 0;
        calls.leaseLost();
        writeLease("");
    }

    /** Lets the next round find that the store has lost writes. */
    void noticeSetback() {
        hasSetback = true;
    }

    /** Lets time pass until the roll-outs can take their next step, or for a while. */
    void await() {
        Instant now = world.thread.instant();
        world.thread.pass(
                last != null
                                && last.nextEvent().isAfter(now)
                                && !last.nextEvent().equals(Instant.MAX)
                                && world.chance(80)
                        ? Duration.between(now, last.nextEvent()).minusNanos(world.chance(15) ? 1_000 : 0)
                        : Duration.ofSeconds(world.any(30, 60, 90, 120, 600, 3_600)));
        round();
    }

    void round() {
        if (instance == null && !transcript.attempt(this::takeOver)) {
            start(ScriptedOptions.draw(world, ScriptWorld.NAME, options.hasAgents(), true));
        }
        LedgerSession running = Objects.requireNonNull(instance);
        boolean holdsLease = !world.has(Feature.TAKEOVERS) || world.chance(93);
        if (holdsLease) {
            writeLease("host" + tenure);
        }
        boolean savesCursor = world.chance(50);
        transcript.state("settled", () -> running.isSettled(savesCursor));
        List<Consumer<RoundSteps>> outcomes = last == null ? List.of() : calls.outcomes(running, last);
        Consumer<RoundSteps> verdict = verdict();
        try {
            follow(running.edit(savesCursor, steps -> edit(steps, outcomes, verdict, holdsLease)));
        } catch (ReconcilerException e) {
            running.registerAgain();
            stop();
            throw e;
        }
        calls.committed(running, options);
    }

    private void edit(
            RoundSteps steps, List<Consumer<RoundSteps>> outcomes, Consumer<RoundSteps> verdict, boolean holdsLease) {
        if (hasSetback || steps.lastCall() < lastCall) {
            steps.markAsCopy(lastCall);
            hasSetback = false;
        }
        outcomes.forEach(outcome -> outcome.accept(steps));
        long recorded = steps.claim(holdsLease ? tenure : 0);
        boolean holds = holdsLease && recorded == tenure;
        tenure = recorded > tenure ? recorded + 1 : tenure;
        if (holds || options.hasAgents()) {
            String warning = steps.applyBrakes();
            transcript.state("unbraked", () -> warning);
        }
        if (holds) {
            verdict.accept(steps);
            steps.repeatOutdatedCalls();
            steps.advanceRollouts();
        }
        if (last != null) {
            calls.begin(steps, last, holds);
        }
        if (holds && steps.beginsCollection()) {
            transcript.answer("collects garbage");
        }
        lastCall = steps.lastCall();
    }

    /** Ends the running check, unless it takes longer. Its wave may have changed meanwhile. */
    private Consumer<RoundSteps> verdict() {
        PendingCheck ended = check;
        if (ended == null || world.chance(15)) {
            return steps -> {};
        }
        check = null;
        String error = ended.targets().stream()
                .filter(path -> devices.isSick(path) || devices.isOff(path))
                .map(path -> path + " does not answer")
                .findFirst()
                .orElse(world.has(Feature.FLAKY_CALLS) && world.chance(8) ? "false alarm" : null);
        transcript.action("verdict on", ended.wave(), HistoryTranscript.text(error));
        return steps -> ended.verdict().accept(steps, error);
    }

    private void follow(Schedule next) {
        last = next;
        PendingCheck waiting = next.check();
        check = check == null || waiting != null ? waiting : check;
        transcript.state("agenda", () -> List.copyOf(next.listed().entrySet()));
        transcript.state(
                "agenda by its changes", () -> next.followed().equals(next.listed()) ? "same" : next.followed());
        transcript.state("sought", next::sought);
        transcript.state("next event", next::nextEvent);
        transcript.state("check", () -> waiting == null ? null : waiting.wave() + " " + waiting.targets());
        transcript.state("agenda's answers", () -> String.valueOf(ComparedAnswers.of(next.otherAnswers())));
    }

    private void writeLease(String holder) {
        byte[] stored = world.store.readRef(LEASE);
        if (stored != null) {
            Lease next = Lease.newBuilder()
                    .setNumber(tenure)
                    .setHolder(holder)
                    .setTime(ChronoUnit.MICROS.between(Instant.EPOCH, world.thread.instant()))
                    .build();
            boolean _ = world.store.compareAndSetRef(LEASE, stored, next.toByteArray());
        }
    }
}
