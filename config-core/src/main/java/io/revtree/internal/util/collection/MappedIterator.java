package io.revtree.internal.util.collection;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The results of a function that are not null. It is lazy, and not thread-safe. */
public final class MappedIterator<S, T> implements Iterator<T> {

    private final Iterator<S> sources;
    private final Function<S, @Nullable T> function;
    private @Nullable T next;

    public MappedIterator(Iterator<S> sources, Function<S, @Nullable T> function) {
        this.sources = sources;
        this.function = function;
    }

    @Override
    public boolean hasNext() {
        while (next == null && sources.hasNext()) {
            next = function.apply(sources.next());
        }
        return next != null;
    }

    @Override
    public T next() {
        T result = hasNext() ? next : null;
        if (result == null) {
            throw new NoSuchElementException();
        }
        next = null;
        return result;
    }
}
