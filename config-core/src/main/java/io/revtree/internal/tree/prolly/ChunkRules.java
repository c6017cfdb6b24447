package io.revtree.internal.tree.prolly;

import io.revtree.internal.util.collection.SipHash;

/**
 * Rules for where chunks end. They are chosen when a tree is created, stored with it, and never change.
 *
 * @param leaf the rule for level 0
 * @param inner the rule for the levels above
 * @param salt0 the first eight bytes of the salt, little-endian
 * @param salt1 the last eight bytes of the salt, little-endian
 */
public record ChunkRules(Cut leaf, Cut inner, long salt0, long salt1) {

    /**
     * Greatest number of entries in a chunk. With more, the largest keys and bodies would not fit into an object
     * without parts.
     */
    public static final int ENTRIES_MAX = 60;

    /** The rules for new trees, unless others are chosen. */
    public static final ChunkRules DEFAULT = new ChunkRules(new Cut(8, 10, 32), new Cut(8, 10, 32), 0, 0);

    /**
     * The rule for one kind of level.
     *
     * @param min least number of entries, except for the last chunk of a level; at least 2
     * @param rate one key in this many ends a chunk that has enough entries; at least 1
     * @param max greatest number of entries; at most {@link #ENTRIES_MAX}
     */
    public record Cut(int min, int rate, int max) {

        public Cut {
            if (min < 2 || rate < 1 || max < min || max > ENTRIES_MAX) {
                throw new IllegalArgumentException("chunks of min " + min + ", rate " + rate + ", max " + max
                        + " are not possible; needed are 2 <= min <= max <= " + ENTRIES_MAX + " and 1 <= rate");
            }
        }
    }

    Cut cut(int level) {
        return level == 0 ? leaf : inner;
    }

    /** Returns whether the hash of a key allows a chunk of this level to end after it. */
    boolean endsAfter(int level, byte[] key, int from, int to) {
        // hash < 2^64 / rate, in whole numbers
        long hash = SipHash.hash(salt0, salt1, level, key, from, to);
        return Long.compareUnsigned(hash, Long.divideUnsigned(-1, cut(level).rate)) <= 0;
    }
}
