package io.revtree.simulation;

import io.revtree.internal.util.thread.SimulationThread;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Thread that runs only while it holds the baton of its {@link Scheduler}. */
final class SimulatedThread extends SimulationThread {

    /** Keeps the end of a wait without a limit from overflowing. */
    private static final long REST_NANOS_MAX = Long.MAX_VALUE / 4;

    final @Nullable SimulatedProcess process;
    private final Scheduler scheduler;
    private final Runnable work;
    private final List<SimulatedThread> awaiting = new ArrayList<>();

    /** Time at which it continues without being woken; {@link Long#MIN_VALUE} for at once. */
    private long restsUntil = Long.MIN_VALUE;

    /** It was woken while it did not wait. */
    private boolean permit;

    private boolean ended;

    SimulatedThread(Scheduler scheduler, @Nullable SimulatedProcess process, Runnable work, String name) {
        super(() -> {}, name);
        this.scheduler = scheduler;
        this.process = process;
        this.work = work;
    }

    @Override
    public synchronized void start() {
        scheduler.enter(this);
        super.start();
    }

    @Override
    public void run() {
        try {
            awaitBaton();
            checkAlive();
            work.run();
        } catch (Crash e) {
            // expected
        } catch (Throwable e) {
            scheduler.failed(e);
        } finally {
            ended = true;
            awaiting.forEach(SimulatedThread::wake);
            scheduler.leave(this);
        }
    }

    void awaitBaton() {
        boolean interrupted = false;
        while (!scheduler.isRunning(this)) {
            LockSupport.park(this);
            interrupted |= Thread.interrupted(); // or else the next park would return at once
        }
        if (interrupted) {
            super.interrupt();
        }
    }

    @Override
    public void interrupt() {
        super.interrupt();
        goOn();
    }

    /** Threads of a dead process do nothing more. */
    void checkAlive() {
        if (scheduler.isStopping() || (process != null && process.isDead())) {
            throw new Crash();
        }
    }

    long restsUntil() {
        return process == null ? restsUntil : Math.max(restsUntil, process.stalledUntil());
    }

    void goOn() {
        restsUntil = Long.MIN_VALUE;
    }

    @Override
    protected long now() {
        return scheduler.now() + (process == null ? 0 : process.originNanos());
    }

    @Override
    protected void rest(long nanos) {
        checkAlive();
        if (permit) {
            permit = false;
            return;
        }
        restsUntil = scheduler.now() + (isInterrupted() ? 0 : Math.max(0, Math.min(nanos, REST_NANOS_MAX)));
        scheduler.pass(this);
        permit = false;
    }

    @Override
    protected void wake() {
        permit = true;
        goOn();
    }

    @Override
    protected void await(Thread other, long nanos) {
        SimulatedThread awaited = (SimulatedThread) other;
        long until = scheduler.now() + Math.min(nanos, REST_NANOS_MAX);
        while (!awaited.ended && !isInterrupted() && scheduler.now() < until) {
            awaited.awaiting.add(this);
            rest(until - scheduler.now());
        }
    }

    @Override
    protected long draw() {
        return scheduler.random().nextLong();
    }

    @Override
    protected Thread newThread(Runnable next, String name) {
        return new SimulatedThread(scheduler, process, next, process == null ? name : process.name() + "-" + name);
    }
}
