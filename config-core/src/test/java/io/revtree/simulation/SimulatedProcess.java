package io.revtree.simulation;

/** Group of threads that die, stall and lose the store together. */
class SimulatedProcess {

    private final String name;
    private final Scheduler scheduler;
    private final long originNanos;
    private long stalledUntil = Long.MIN_VALUE;
    private long cutOffUntil = Long.MIN_VALUE;
    private boolean dead;

    /** @param originNanos difference between its monotonic clock and the time of the scheduler */
    SimulatedProcess(String name, Scheduler scheduler, long originNanos) {
        this.name = name;
        this.scheduler = scheduler;
        this.originNanos = originNanos;
    }

    final String name() {
        return name;
    }

    final long originNanos() {
        return originNanos;
    }

    /** Returns a thread of this process, not started yet. */
    final SimulatedThread thread(String role, Runnable work) {
        return new SimulatedThread(scheduler, this, work, name + "-" + role);
    }

    final void die() {
        dead = true;
        scheduler.died(this);
    }

    final boolean isDead() {
        return dead;
    }

    /** Suspends all threads for a while, from their next step on. The clocks go on. */
    final void stall(long nanos) {
        stalledUntil = scheduler.now() + nanos;
    }

    final long stalledUntil() {
        return dead ? Long.MIN_VALUE : stalledUntil;
    }

    /** Makes the store unavailable to this process for a while. */
    final void cutOff(long nanos) {
        cutOffUntil = scheduler.now() + nanos;
    }

    final boolean isCutOff() {
        return scheduler.now() < cutOffUntil;
    }
}
