package io.revtree.service.advice;

import io.revtree.ConfigRoot;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The reconcilers of a tree that are worth asking for a halt. The answer ignores rights, so no advice may rest on it alone. Thread-safe. */
public final class HaltCandidates {

    /** The commits of a busy server share one lookup for this long. */
    private static final long SHARED_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private record Lookup(List<String> names, long endNanos) {}

    private final ConfigRoot root;
    private volatile @Nullable Lookup last;

    public HaltCandidates(ConfigRoot root) {
        this.root = root;
    }

    /** Returns the names for a dry run, which may decide on a commit. */
    List<String> present() {
        return root.reconcilers().halted();
    }

    /** Returns the names for a commit that has landed. */
    List<String> recent() {
        Lookup known = last;
        if (known == null || System.nanoTime() - known.endNanos() > SHARED_NANOS) {
            known = new Lookup(present(), System.nanoTime());
            last = known;
        }
        return known.names();
    }
}
