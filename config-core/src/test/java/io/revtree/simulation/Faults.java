package io.revtree.simulation;

import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Faults of the store calls of one process, drawn from the seed of the run. */
final class Faults {

    /** Outcome of one call. */
    enum CallOutcome {
        DONE,
        UNAVAILABLE,
        LOST_REQUEST,
        LOST_ANSWER,
        TORN,
        LATE,
        CRASH
    }

    private static final long SLOW_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LATE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long DOWN_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final Scheduler scheduler;
    private final Trace trace;
    private final CurrentRates currentRates;
    private final SimulatedProcess process;
    private final Random random;
    private long downUntil = Long.MIN_VALUE;

    /** Fault rates of the run, which may change. */
    static final class CurrentRates {
        FaultRates value;

        CurrentRates(FaultRates value) {
            this.value = value;
        }
    }

    Faults(Scheduler scheduler, Trace trace, CurrentRates currentRates, SimulatedProcess process) {
        this.scheduler = scheduler;
        this.trace = trace;
        this.currentRates = currentRates;
        this.process = process;
        this.random = scheduler.random();
    }

    CallOutcome ofRead() {
        FaultRates rates = currentRates.value;
        double drawn = random.nextDouble() - rates.crash();
        if (drawn < 0) {
            return CallOutcome.CRASH;
        }
        return isDown() || drawn < rates.unavailable() ? CallOutcome.UNAVAILABLE : CallOutcome.DONE;
    }

    CallOutcome ofWrite() {
        FaultRates rates = currentRates.value;
        CallOutcome read = ofRead();
        if (read != CallOutcome.DONE) {
            return read;
        }
        double drawn = random.nextDouble();
        if ((drawn -= rates.lostRequest()) < 0) {
            return CallOutcome.LOST_REQUEST;
        }
        if ((drawn -= rates.lostAnswer()) < 0) {
            return CallOutcome.LOST_ANSWER;
        }
        if ((drawn -= rates.torn()) < 0) {
            return CallOutcome.TORN;
        }
        return drawn < rates.late() ? CallOutcome.LATE : CallOutcome.DONE;
    }

    private boolean isDown() {
        FaultRates rates = currentRates.value;
        if (random.nextDouble() < rates.down()) {
            downUntil = scheduler.now() + random.nextLong(DOWN_NANOS_MAX);
        }
        return (rates.down() > 0 && scheduler.now() < downUntil) || process.isCutOff();
    }

    /** Lets others act before the next step of a call. The process may die meanwhile. */
    void piece() {
        FaultRates rates = currentRates.value;
        if (random.nextDouble() < rates.pieces() / 4) {
            pause();
        }
    }

    /** Delays the answer. */
    void answer() {
        FaultRates rates = currentRates.value;
        if (random.nextDouble() < rates.slow()) {
            pause();
        }
    }

    /** Lets a few or many others act. The process may die meanwhile. */
    private void pause() {
        if (random.nextInt(4) == 0) {
            scheduler.rest(random.nextLong(SLOW_NANOS_MAX));
        } else {
            scheduler.step();
        }
        if (random.nextDouble() < currentRates.value.crash()) {
            throw crash();
        }
    }

    /** Returns whether a listener receives the hint of one moved ref. */
    boolean hints() {
        return !process.isDead() && random.nextInt(4) != 0;
    }

    /** Returns the delay of a late call. */
    long delayNanos() {
        return random.nextLong(random.nextInt(4) == 0 ? DOWN_NANOS_MAX : LATE_NANOS_MAX);
    }

    Crash crash() {
        trace.add(scheduler.now(), process.name(), "dies");
        process.die();
        return new Crash();
    }

    void note(String call, String subject, CallOutcome outcome) {
        trace.add(
                scheduler.now(),
                scheduler.current().getName(),
                outcome == CallOutcome.DONE ? call + " " + subject : call + " " + subject + " " + outcome);
    }
}
