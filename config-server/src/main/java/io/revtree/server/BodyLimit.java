package io.revtree.server;

/**
 * Limits for the bodies of requests.
 *
 * @param bytesMax the greatest size
 * @param bytesPerSecondMin how quickly a body must arrive at least
 */
record BodyLimit(int bytesMax, long bytesPerSecondMin) {

    /** The lowest rate by default. */
    static final long BYTES_PER_SECOND = 100;

    /** Returns this limit with a size that is not greater than the given one. */
    BodyLimit atMost(long bytes) {
        return new BodyLimit((int) Math.min(bytesMax, bytes), bytesPerSecondMin);
    }
}
