package io.revtree.internal.tree.walk;

import java.util.Iterator;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Streams that compute one element at a time. {@link Stream#flatMap} buffers each inner stream for an iterator. */
public final class LazyStreams {

    private LazyStreams() {}

    public static <T> Stream<T> of(Iterator<T> elements) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(elements, Spliterator.ORDERED), false);
    }

    public static <T, R> Stream<R> flatMap(Stream<T> outer, Function<T, Stream<R>> inner) {
        Spliterator<T> parts = outer.spliterator();
        return StreamSupport.stream(
                new Spliterators.AbstractSpliterator<R>(Long.MAX_VALUE, Spliterator.ORDERED) {
                    private Spliterator<R> current = Spliterators.emptySpliterator();

                    @Override
                    public boolean tryAdvance(Consumer<? super R> action) {
                        while (!current.tryAdvance(action)) {
                            if (!parts.tryAdvance(
                                    part -> current = inner.apply(part).spliterator())) {
                                return false;
                            }
                        }
                        return true;
                    }
                },
                false);
    }
}
