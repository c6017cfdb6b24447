package io.revtree.internal.workflow.reconciler.plan;

/** The hash of changes and their groups: the finalizer of SplitMix64 after each character. Its results are stored, so it must never change. */
public final class StableHash {

    private StableHash() {}

    public static long of(long seed, String text) {
        long hash = of(seed);
        for (int i = 0; i < text.length(); i++) {
            hash = of(hash ^ text.charAt(i));
        }
        return hash;
    }

    static long of(long value) {
        long bits = value + 0x9E3779B97F4A7C15L;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }
}
