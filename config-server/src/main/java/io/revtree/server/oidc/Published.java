package io.revtree.server.oidc;

import io.revtree.server.transport.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Copy of a document that an issuer publishes, such as its keys. It is fetched at its first use, renewed in the background while it
 * is used, and kept while the issuer is away. Thread-safe.
 *
 * <p>Nimbus' {@code JWKSource} would fetch in the thread of a request, while other requests wait for its lock.
 */
final class Published<T> {

    /** The least time between two fetches, which bounds the calls that made-up tokens can cause. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private static final Duration AGE_MAX = Duration.ofMinutes(5);

    private final IssuerCalls calls;
    private final InstantSource time;
    private final Supplier<T> fetch;

    // Guarded by this.

    private @Nullable T copy;
    private Instant copied = Instant.EPOCH;
    private IssuerCalls.@Nullable Call<T> attempt;
    private Instant attempted = Instant.EPOCH;

    /** Whether the last attempt is the first one for a long time. */
    private boolean isAfterIdleness;

    Published(IssuerCalls calls, InstantSource time, Supplier<T> fetch) {
        this.calls = calls;
        this.time = time;
        this.fetch = fetch;
    }

    /** Returns the copy without waiting; null if there is none yet. */
    synchronized @Nullable T known() {
        if (hasPassed(AGE_MAX, copied)) {
            renew();
        }
        return copy;
    }

    /**
     * Returns the copy. It waits if there is none, or if nobody has used it for long: a withdrawn key must not work once more.
     *
     * @throws Refusal if there is no copy, and the issuer is away
     */
    T current() {
        T known;
        IssuerCalls.Call<T> awaited;
        synchronized (this) {
            known = known();
            awaited = isAfterIdleness ? attempt : null;
        }
        if (known == null) {
            return renewed();
        }
        try {
            return awaited == null ? known : awaited.await();
        } catch (Refusal e) {
            return known;
        }
    }

    /**
     * Returns the result of a fetch that has begun within the {@link #PAUSE}.
     *
     * @throws Refusal if the issuer is away
     */
    T renewed() {
        return renew().await();
    }

    private synchronized IssuerCalls.Call<T> renew() {
        IssuerCalls.Call<T> last = attempt;
        if (last != null && !(last.isDone() && hasPassed(PAUSE, attempted))) {
            return last;
        }
        isAfterIdleness = hasPassed(AGE_MAX.multipliedBy(2), attempted);
        attempted = time.instant();
        IssuerCalls.Call<T> next = calls.start(() -> keep(fetch.get()));
        attempt = next;
        return next;
    }

    private synchronized T keep(T fetched) {
        copy = fetched;
        copied = time.instant();
        return fetched;
    }

    /** Returns whether a span has passed. A clock that is set back does not stop renewals. */
    private boolean hasPassed(Duration span, Instant since) {
        return Duration.between(since, time.instant()).abs().compareTo(span) >= 0;
    }
}
