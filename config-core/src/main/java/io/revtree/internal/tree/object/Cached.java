package io.revtree.internal.tree.object;

/**
 * A decoded object together with its cache handle.
 *
 * @param value the decoded object, which this record keeps in memory
 * @param handle leads to the object for as long as the cache or someone else keeps it in memory
 */
public record Cached<T>(T value, CacheHandle<T> handle) {}
