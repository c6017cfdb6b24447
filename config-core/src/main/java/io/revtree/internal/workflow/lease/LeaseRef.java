package io.revtree.internal.workflow.lease;

import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.refs.RefProtos.Lease;
import io.revtree.store.KvStore;
import io.revtree.store.RefSubscription;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The ref of one lease, and how long this process has seen it unchanged. See docs/format.md, chapter 3. Thread-safe.
 */
public final class LeaseRef {

    /** Time after which a lease whose value has not changed is free. */
    static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final KvStore store;
    private final String ref;
    private final Clock clock;

    private volatile @Nullable Sighting last;

    /** @param job the name of the job, which is part of the ref's name */
    public LeaseRef(KvStore store, String job, Clock clock) {
        this.store = store;
        this.ref = SideRefs.LEASES + job;
        this.clock = clock;
    }

    /** One read of the ref. Immutable. */
    public static final class Sighting {

        private final byte[] bytes;
        private final Lease value;
        private final long readNanos;
        private final long firstNanos;

        /** True if another value was read shortly before the first read of this one. */
        private final boolean isWitnessed;

        private Sighting(byte[] bytes, long readNanos, @Nullable Sighting before) {
            this.bytes = bytes;
            this.value = parse(bytes);
            this.readNanos = readNanos;
            if (before != null && Arrays.equals(before.bytes, bytes)) {
                this.firstNanos = before.firstNanos;
                this.isWitnessed = before.isWitnessed;
            } else {
                this.firstNanos = readNanos;
                this.isWitnessed = before != null && readNanos - before.readNanos < EXPIRY_NANOS;
            }
        }

        /** A damaged value counts as held by somebody else, so that it expires like any other. */
        private static Lease parse(byte[] bytes) {
            try {
                return Lease.parseFrom(bytes);
            } catch (InvalidProtocolBufferException e) {
                return Lease.newBuilder().setHolder("unknown").build();
            }
        }

        Lease value() {
            return value;
        }

        public long number() {
            return value.getNumber();
        }

        /** Returns whether the lease may be taken. No clocks are compared. */
        boolean isFree() {
            return value.getHolder().isEmpty() || readNanos - firstNanos >= EXPIRY_NANOS;
        }

        /** Returns when a holder last changed the value, by its own clock; null if there never was a holder. */
        public @Nullable Instant lastChange() {
            return value.getTime() == 0 ? null : CommitObject.instant(value.getTime());
        }
    }

    /** Reads the ref; returns null if it does not exist. */
    public @Nullable Sighting read() {
        Sighting before = last;
        byte[] bytes = store.readRef(ref);
        Sighting now = bytes == null ? null : new Sighting(bytes, SystemCalls.nanoTime(), before);
        last = now;
        return now;
    }

    /**
     * Returns the holder for a display; null if it seems to be gone. A reader that has not watched the value change cannot wait for
     * that, and compares clocks instead.
     */
    public @Nullable String livingHolder(Sighting seen) {
        boolean isRecent = Math.abs(now() - seen.value.getTime()) < TimeUnit.NANOSECONDS.toMicros(EXPIRY_NANOS);
        return !seen.isFree() && (seen.isWitnessed || isRecent) ? seen.value.getHolder() : null;
    }

    /**
     * Returns the holder as {@link #livingHolder} does, but trusts no clock to say that it is gone: it watches a lease that was not
     * released until that changes or expires.
     */
    public @Nullable String provenHolder(Sighting seen) {
        Sighting now = seen;
        while (now != null && !now.isFree() && livingHolder(now) == null) {
            Retries.rest(WATCH_NANOS);
            if (Thread.currentThread().isInterrupted()) {
                break;
            }
            now = read();
        }
        return now == null || now.isFree() ? null : now.value.getHolder();
    }

    /** Creates the ref as free, unless it exists. The first holder gets a number above the given one. */
    public void create(long number) {
        boolean _ = new RefWriter(store)
                .create(
                        ref,
                        Lease.newBuilder()
                                .setNumber(number)
                                .setRenewals(1)
                                .build()
                                .toByteArray());
    }

    /** Deletes the ref, unless it has changed. */
    public void delete(Sighting seen) {
        boolean _ = new RefWriter(store).move(ref, seen.bytes, null);
    }

    /** Replaces a value once; returns false if it has changed. */
    boolean replace(Sighting seen, Lease.Builder next) {
        next.setRenewals(seen.value.getRenewals() + 1).setTime(now());
        return store.compareAndSetRef(ref, seen.bytes, next.build().toByteArray());
    }

    RefSubscription onHinted(Runnable callback) {
        return store.watchRefs(ref, hint -> callback.run());
    }

    private long now() {
        return CommitObject.micros(clock.instant());
    }

    @Override
    public String toString() {
        return ref;
    }
}
