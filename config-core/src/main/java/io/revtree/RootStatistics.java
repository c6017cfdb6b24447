package io.revtree;

import java.time.Duration;

/**
 * Figures of an open root at one moment, for monitoring. They come from memory, without a call of the store.
 *
 * @param cacheBytes roughly how many bytes of heap the cache of stored objects holds
 * @param cacheMisses how many objects were read from the store since the root was opened, because the cache did not
 *     have them
 * @param commitsBehind how many commits the slowest listener has yet to hear of; 0 without listeners
 * @param headAge the time since the store last confirmed the head of the root's branch, and so how far reads may lag. It stays near the
 *     poll interval while the root follows, and grows during an outage
 */
public record RootStatistics(long cacheBytes, long cacheMisses, long commitsBehind, Duration headAge) {}
