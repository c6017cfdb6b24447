package io.revtree.service;

import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.util.memory.WorkMemory;

/** A bound on each structure of some work, which takes nothing from the memory of others. Immutable. */
public final class FixedMemory extends WorkMemory {

    private final long bytesMax;

    /** Creates a bound, beyond which work fails with {@link LimitExceededException}. */
    public FixedMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    @Override
    protected void reserve(long bytes) {
        if (bytes > bytesMax) {
            throw new LimitExceededException(
                    "/", "more than " + bytesMax + " bytes of memory are needed; read smaller parts");
        }
    }

    @Override
    public boolean isForListeners() {
        return true;
    }
}
