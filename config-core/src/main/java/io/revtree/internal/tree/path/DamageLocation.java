package io.revtree.internal.tree.path;

import io.revtree.ConfigPath;
import io.revtree.internal.fault.CorruptObjectException;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Adds the path in the tree to a {@link CorruptObjectException}, so that users see which part is unreadable. */
public final class DamageLocation {

    private DamageLocation() {}

    /** Returns the damage with a path, unless it has one already. */
    public static CorruptObjectException at(ConfigPath path, CorruptObjectException damage) {
        return damage.path() == null ? new CorruptObjectException(path.toString(), damage) : damage;
    }

    /** Runs a read that concerns a path, and adds the path to damage that it finds. */
    public static <T extends @Nullable Object> T at(ConfigPath path, Supplier<T> step) {
        try {
            return step.get();
        } catch (CorruptObjectException e) {
            throw at(path, e);
        }
    }

    /** Wraps an iterator whose elements are at a path or below it, and adds the path to damage that it finds. */
    public static <T> Iterator<T> at(ConfigPath path, Iterator<T> elements) {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                try {
                    return elements.hasNext();
                } catch (CorruptObjectException e) {
                    throw at(path, e);
                }
            }

            @Override
            public void forEachRemaining(Consumer<? super T> action) {
                try {
                    elements.forEachRemaining(action);
                } catch (CorruptObjectException e) {
                    throw at(path, e);
                }
            }

            @Override
            public T next() {
                try {
                    return elements.next();
                } catch (CorruptObjectException e) {
                    throw at(path, e);
                }
            }
        };
    }
}
