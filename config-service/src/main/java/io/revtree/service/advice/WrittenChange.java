package io.revtree.service.advice;

import io.revtree.ConfigDiff;
import io.revtree.service.TreeState;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The change of one write as its caller may read it: that of a dry run, or of a commit. Each part is read once, on request. Not thread-safe. */
public final class WrittenChange {

    private final Supplier<TreeState> before;
    private final Supplier<TreeState> after;
    private final Supplier<ConfigDiff> diff;
    private final boolean mergesSchema;

    /** @param mergesSchema whether the write is a merge that may bring another schema */
    public WrittenChange(
            Supplier<TreeState> before, Supplier<TreeState> after, Supplier<ConfigDiff> diff, boolean mergesSchema) {
        this.before = once(before);
        this.after = once(after);
        this.diff = once(diff);
        this.mergesSchema = mergesSchema;
    }

    private static <T> Supplier<T> once(Supplier<T> read) {
        AtomicReference<@Nullable T> known = new AtomicReference<>();
        return () -> Objects.requireNonNull(known.updateAndGet(value -> value == null ? read.get() : value));
    }

    /** Returns the state that the change starts from. */
    public TreeState before() {
        return before.get();
    }

    /** Returns the state that the change leaves. That of a dry run has no commit or history of its own. */
    public TreeState after() {
        return after.get();
    }

    boolean mergesSchema() {
        return mergesSchema;
    }

    public ConfigDiff diff() {
        return diff.get();
    }
}
