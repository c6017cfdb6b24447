package io.revtree.reconciler.internal.engine;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A set of paths, sorted by a number that each one has. Not thread-safe. */
public final class Ranking {

    public record Ranked(long rank, String path) {}

    private final NavigableSet<Ranked> sorted =
            new TreeSet<>(Comparator.comparingLong(Ranked::rank).thenComparing(Ranked::path));
    private final Map<String, Ranked> byPath = new HashMap<>();

    /** Adds a path that the set does not have. */
    public void add(String path, long rank) {
        Ranked next = new Ranked(rank, path);
        sorted.add(next);
        byPath.put(path, next);
    }

    public boolean contains(String path) {
        return byPath.containsKey(path);
    }

    public void remove(String path) {
        Ranked old = byPath.remove(path);
        if (old != null) {
            sorted.remove(old);
        }
    }

    /** Returns the lowest rank; {@link Long#MAX_VALUE} for an empty set. */
    public long lowest() {
        return sorted.isEmpty() ? Long.MAX_VALUE : sorted.first().rank;
    }

    public String removeLowest() {
        String path = sorted.first().path;
        remove(path);
        return path;
    }

    public Stream<Ranked> ascending() {
        return sorted.stream();
    }
}
