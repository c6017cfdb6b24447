package io.revtree.internal.util.collection;

import java.util.Arrays;

/**
 * A map from 128-bit fingerprints to ints, with open addressing over arrays of longs. It takes about 30 bytes per
 * entry, and the garbage collector has nothing to trace. It consists of segments that grow one at a time, by a quarter,
 * so that growing never needs twice the memory. Entries cannot be removed. Not thread-safe.
 *
 * <p>The slot of a fingerprint is found by multiplication (Lemire, "Fast random integer generation in an interval",
 * 2019), so that a segment can have any length.
 */
public final class FingerprintTable {

    /** Result of {@link #get} for a fingerprint that is not in the table. */
    public static final int ABSENT = -1;

    private static final int SEGMENTS = 256;
    private static final int SLOTS_AT_FIRST = 32;

    /** Greatest number of used slots out of 16. */
    private static final int TAKEN_OF_16 = 13;

    private final Segment[] segments = new Segment[SEGMENTS];
    private long size;

    private static final class Segment {

        /** High and low half of each fingerprint in turn; both are zero in a free slot. */
        private long[] keys = new long[2 * SLOTS_AT_FIRST];

        private int[] values = new int[SLOTS_AT_FIRST];
        private int size;

        int find(long high, long low) {
            int slots = values.length;
            int at = (int) Math.multiplyHigh(low & Long.MAX_VALUE, 2L * slots);
            while ((keys[2 * at] | keys[2 * at + 1]) != 0) {
                if (keys[2 * at] == high && keys[2 * at + 1] == low) {
                    return at;
                }
                at = at + 1 == slots ? 0 : at + 1;
            }
            return -at - 1;
        }

        void grow() {
            long[] oldKeys = keys;
            int[] oldValues = values;
            int slots = oldValues.length + Math.max(SLOTS_AT_FIRST, oldValues.length / 4);
            keys = new long[2 * slots];
            values = new int[slots];
            for (int i = 0; i < oldValues.length; i++) {
                if ((oldKeys[2 * i] | oldKeys[2 * i + 1]) != 0) {
                    put(
                            -find(oldKeys[2 * i], oldKeys[2 * i + 1]) - 1,
                            oldKeys[2 * i],
                            oldKeys[2 * i + 1],
                            oldValues[i]);
                }
            }
        }

        void put(int at, long high, long low, int value) {
            keys[2 * at] = high;
            keys[2 * at + 1] = low;
            values[at] = value;
        }
    }

    /** Creates an empty table. */
    public FingerprintTable() {
        Arrays.setAll(segments, i -> new Segment());
    }

    /** Returns the value of a fingerprint, or {@link #ABSENT}. */
    public int get(long high, long low) {
        Segment segment = segment(high);
        int at = segment.find(high, nonZero(low));
        return at < 0 ? ABSENT : segment.values[at];
    }

    /** Sets the value of a fingerprint; it must not be negative. */
    public void put(long high, long low, int value) {
        int at = add(high, low, value);
        if (at >= 0) {
            segment(high).values[at] = value;
        }
    }

    /** Sets the value of a fingerprint if it has none. Returns the old value, or {@link #ABSENT}. */
    public int putIfAbsent(long high, long low, int value) {
        int at = add(high, low, value);
        return at < 0 ? ABSENT : segment(high).values[at];
    }

    /** Returns the slot of a fingerprint, or a negative number if it was added just now. */
    private int add(long high, long low, int value) {
        Segment segment = segment(high);
        long stored = nonZero(low);
        int at = segment.find(high, stored);
        if (at >= 0) {
            return at;
        }
        if (16L * (segment.size + 1) > (long) TAKEN_OF_16 * segment.values.length) {
            segment.grow();
            at = segment.find(high, stored);
        }
        segment.put(-at - 1, high, stored, value);
        segment.size++;
        size++;
        return -1;
    }

    /** Returns the number of fingerprints. */
    public long size() {
        return size;
    }

    private Segment segment(long high) {
        return segments[(int) (high >>> 56)];
    }

    /**
     * Replaces zero, because the fingerprint of two zeros marks a free slot. That one is treated like its neighbour.
     */
    private static long nonZero(long low) {
        return low == 0 ? 1 : low;
    }
}
