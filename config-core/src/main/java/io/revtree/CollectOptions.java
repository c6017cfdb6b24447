package io.revtree;

import java.util.function.Consumer;

/**
 * Speed and progress of a garbage collection, and whether it only counts.
 *
 * @param dryRun whether to count only, without changing the store
 * @param objectsPerSecondMax limit for objects read, examined or deleted per second; 0 for no limit
 * @param progress called in the collecting thread after each batch; must be quick and not throw
 */
public record CollectOptions(boolean dryRun, long objectsPerSecondMax, Consumer<CollectProgress> progress) {

    public CollectOptions {
        if (objectsPerSecondMax < 0) {
            throw new IllegalArgumentException(
                    "the limit of objects per second cannot be negative: " + objectsPerSecondMax);
        }
    }

    /**
     * Returns the defaults: delete, at full speed, without reporting the progress.
     *
     * @return the options
     */
    public static CollectOptions standard() {
        return new CollectOptions(false, 0, progress -> {});
    }

    /**
     * Returns these options with another choice between deleting and counting only.
     *
     * @param dry whether to count only
     * @return the changed options
     */
    public CollectOptions withDryRun(boolean dry) {
        return new CollectOptions(dry, objectsPerSecondMax, progress);
    }

    /**
     * Returns these options with another speed limit.
     *
     * @param max limit for objects read, examined or deleted per second; 0 for no limit
     * @return the changed options
     */
    public CollectOptions withObjectsPerSecondMax(long max) {
        return new CollectOptions(dryRun, max, progress);
    }

    /**
     * Returns these options with another consumer of the progress.
     *
     * @param consumer called in the collecting thread after each batch; must be quick and not throw
     * @return the changed options
     */
    public CollectOptions withProgress(Consumer<CollectProgress> consumer) {
        return new CollectOptions(dryRun, objectsPerSecondMax, consumer);
    }
}
