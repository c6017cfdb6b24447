package io.revtree.internal.workflow.lease;

import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.lease.LeaseRef.Sighting;
import io.revtree.refs.RefProtos.Lease;
import io.revtree.store.RefSubscription;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Thread that acquires a lease when it is free, renews it, and releases it at the end. Thread-safe.
 *
 * <p>A <em>tenure</em> is the time in which this process holds the lease without a gap, and has the lease's number. It ends 10 s after
 * the beginning of the last successful renewal. Others wait for 15 s from when they saw that renewal, so two tenures do not overlap.
 */
public final class LeaseKeeper {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.lease.LeaseKeeper");

    private static final long TENURE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RELEASE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final int HOLDER_CHARS_MAX = 200;

    private record Tenure(long number, long renewedNanos) {}

    private final LeaseRef ref;
    private final String description;
    private final Runnable create;
    private final Runnable changed;
    private final long token = SystemCalls.random();
    private final Thread thread;

    private volatile Tenure tenure = new Tenure(0, 0);
    private volatile long numberFloor;
    private volatile Consumer<String> wentBack = evidence -> {};
    private volatile @Nullable String problem;
    private volatile boolean standsBack;
    private volatile boolean stopping;

    /** The number of changes of the lease at the last look or write. */
    private final AtomicLong renewals = new AtomicLong();

    /** The number of the last tenure of this process, which a lease that has gone back must not give out again. */
    private long highestNumber;

    /**
     * Prepares the thread.
     *
     * @param description the name of this process for people; empty for its host and id
     * @param create creates the ref if it is missing
     * @param changed called in the thread when a tenure has begun, or was taken away
     */
    public LeaseKeeper(LeaseRef ref, String description, Runnable create, Runnable changed) {
        this.ref = ref;
        this.description = description;
        this.create = create;
        this.changed = changed;
        this.thread = SystemCalls.daemon(this::run, "revtree-" + ref);
    }

    /** Sets the callback for a lease that has an earlier value again, because the store has lost writes. It runs in the thread. */
    public void onSetback(Consumer<String> evidence) {
        wentBack = evidence;
    }

    /** Accepts the next value of the lease whatever it is, because the caller has dealt with a loss of writes. */
    public void forgetRenewals() {
        renewals.set(0);
    }

    public void start() {
        thread.start();
    }

    /** Returns the number of the present tenure, or 0 if this process does not hold the lease. */
    public long tenure() {
        Tenure now = tenure;
        return nanosLeft(now) > 0 && now.number > numberFloor && !stopping ? now.number : 0;
    }

    /** Returns the time until the present tenure ends unless it is renewed. */
    public long nanosLeft() {
        return nanosLeft(tenure);
    }

    private static long nanosLeft(Tenure of) {
        return of.number == 0 ? 0 : Math.max(0, TENURE_NANOS - (SystemCalls.nanoTime() - of.renewedNanos));
    }

    /** Ends a tenure whose number the records have passed. The next one gets a higher number. */
    public void outbid(long recorded) {
        numberFloor = recorded;
        SystemCalls.unpark(thread);
    }

    /** Releases the lease, and leaves it to others for some seconds. */
    public void standBack() {
        standsBack = true;
        SystemCalls.unpark(thread);
    }

    /** Returns why the last look at the lease failed; null if it did not. */
    public @Nullable String problem() {
        return problem;
    }

    /** Ends the tenure, and waits a short time until the lease is released. */
    public void stop() {
        stopping = true;
        SystemCalls.unpark(thread);
        SystemCalls.await(thread, RELEASE_NANOS_MAX);
    }

    private void run() {
        String holder = holder();
        RefSubscription hints = null;
        while (!stopping) {
            if (standsBack) {
                leaveToOthers();
                continue;
            }
            try {
                keep(holder);
                problem = null;
                hints = hints == null ? ref.onHinted(() -> SystemCalls.unpark(thread)) : hints;
            } catch (RuntimeException | OutOfMemoryError e) {
                if (problem == null) {
                    LOG.warn("Cannot read or renew {}; trying again: {}", ref, e.toString());
                }
                problem = "cannot read or renew the lease: " + e.getMessage();
            }
            SystemCalls.parkNanos(this, POLL_NANOS);
        }
        if (hints != null) {
            hints.close();
        }
        release();
    }

    private void leaveToOthers() {
        tenure = new Tenure(0, 0);
        changed.run();
        release();
        long began = SystemCalls.nanoTime();
        while (!stopping && SystemCalls.nanoTime() - began < RENEWAL_NANOS) {
            SystemCalls.parkNanos(this, POLL_NANOS);
        }
        standsBack = false;
    }

    private void keep(String holder) {
        long began = SystemCalls.nanoTime();
        long held = tenure();
        if (held != 0 && began - tenure.renewedNanos < RENEWAL_NANOS) {
            return;
        }
        Sighting seen = ref.read();
        note(seen);
        if (seen == null) {
            create.run();
            seen = ref.read();
        }
        boolean isOwn = seen != null && seen.value().getToken() == token;
        if (held != 0 && !isOwn) {
            tenure = new Tenure(0, 0);
            changed.run();
        }
        if (seen == null || !(isOwn || seen.isFree())) {
            return;
        }
        boolean renews = isOwn && held != 0 && seen.value().getNumber() == held;
        long number = renews ? held : Math.max(Math.max(seen.value().getNumber(), highestNumber), numberFloor) + 1;
        boolean isWritten = ref.replace(
                seen, Lease.newBuilder().setNumber(number).setHolder(holder).setToken(token));
        if (isWritten) {
            renewals.set(seen.value().getRenewals() + 1);
            highestNumber = number;
        }
        // A tenure that ended while its renewal was under way stays ended.
        if (isWritten && (!renews || tenure() == held)) {
            tenure = new Tenure(number, began);
            if (!renews) {
                changed.run();
            }
        }
    }

    /** A missing or damaged lease counts from the beginning again. */
    private void note(@Nullable Sighting seen) {
        long now = seen == null ? 0 : seen.value().getRenewals();
        long before = renewals.getAndSet(now);
        if (now > 0 && now < before) {
            wentBack.accept(ref + " went from renewal " + before + " back to " + now);
        }
    }

    private void release() {
        try {
            Sighting seen = ref.read();
            if (seen != null && seen.value().getToken() == token) {
                boolean _ = ref.replace(
                        seen, Lease.newBuilder().setNumber(seen.value().getNumber()));
            }
        } catch (RuntimeException e) {
            LOG.warn("Cannot release {}; it expires by itself: {}", ref, e.toString());
        }
    }

    private String holder() {
        if (!description.isEmpty()) {
            return description.substring(0, Math.min(description.length(), HOLDER_CHARS_MAX));
        }
        String process = "process " + ProcessHandle.current().pid();
        try {
            return process + " on " + InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return process;
        }
    }
}
