package io.revtree.reconciler.internal.engine;

import io.revtree.internal.util.thread.SystemCalls;

/** A token bucket for calls. It saves up a tenth of a second, so that one transaction can begin several. Not thread-safe. */
public final class RateLimit {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final double SAVED_SECONDS = 0.1;

    private final double perSecond;

    private double permits = 1;
    private long filledNanos = SystemCalls.nanoTime();

    /** @param perSecond infinite for no limit */
    public RateLimit(double perSecond) {
        this.perSecond = perSecond;
    }

    /** Returns the number of calls that may begin now. */
    public int available() {
        if (Double.isInfinite(perSecond)) {
            return Integer.MAX_VALUE;
        }
        long now = SystemCalls.nanoTime();
        double gained = (now - filledNanos) / NANOS_PER_SECOND * perSecond;
        permits = Math.min(permits + gained, Math.max(1, perSecond * SAVED_SECONDS));
        filledNanos = now;
        return Math.max(0, (int) permits);
    }

    public void take(long calls) {
        int _ = available(); // or the idle time before these calls would pay for them
        permits -= (double) calls;
    }

    public long nanosToNext() {
        return available() > 0 ? 0 : (long) Math.ceil((1 - permits) / perSecond * NANOS_PER_SECOND);
    }
}
