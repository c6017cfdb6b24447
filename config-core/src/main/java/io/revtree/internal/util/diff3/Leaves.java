package io.revtree.internal.util.diff3;

import java.util.HashMap;
import java.util.Map;

/**
 * The values within an element, as hashes of their places and contents. Elements that share most of them resemble each
 * other. Each leaf has a weight, so that a long list within the element does not outweigh its other fields. Not
 * thread-safe.
 */
public final class Leaves {

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    final Map<Long, Double> weights = new HashMap<>();
    double totalWeight;

    /** Adds a leaf. A field weighs 1, and the leaves in a list share the weight of their field. */
    public void add(long hash, double weight) {
        weights.merge(hash, weight, Double::sum);
        totalWeight += weight;
    }

    /** Adds other leaves, which together get a weight. */
    public void addAll(Leaves others, double weight) {
        others.weights.forEach((hash, share) -> add(hash, weight * share / others.totalWeight));
    }

    /** Returns a hash extended by a number. */
    public static long hash(long hash, long next) {
        long mixed = (hash + next + 1) * GOLDEN_RATIO;
        return mixed ^ (mixed >>> Integer.SIZE);
    }

    /** Returns a hash extended by bytes. */
    public static long hash(long hash, byte[] next) {
        long extended = hash(hash, next.length);
        for (byte each : next) {
            extended = hash(extended, each);
        }
        return extended;
    }

    public boolean isEmpty() {
        return weights.isEmpty();
    }

    int size() {
        return weights.size();
    }
}
