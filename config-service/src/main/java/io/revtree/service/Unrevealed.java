package io.revtree.service;

import io.revtree.Violation;
import java.util.ArrayList;
import java.util.List;

/** The values that stayed sealed in the reads of one request: the first ones, and the number of all. Not thread-safe. */
public final class Unrevealed {

    /** The number of values that are named. They must fit a header of HTTP. */
    private static final int NAMED_MAX = 10;

    private final List<Violation> first = new ArrayList<>();
    private long count;

    /** Creates an empty collection. */
    public Unrevealed() {}

    /** Adds a value, with its place and the reason. */
    public void add(Violation value) {
        add(List.of(value), 1);
    }

    /** Adds a number of values, of which some are named. */
    public void add(List<Violation> named, long number) {
        first.addAll(named.subList(0, Math.min(named.size(), NAMED_MAX - first.size())));
        count += number;
    }

    /** Returns the first values. */
    public List<Violation> first() {
        return List.copyOf(first);
    }

    /** Returns the number of all values. */
    public long count() {
        return count;
    }
}
