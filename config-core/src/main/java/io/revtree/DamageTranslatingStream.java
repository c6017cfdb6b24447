package io.revtree;

import io.revtree.internal.fault.CorruptObjectException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Spliterator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Stream wrapper that reports a missing object as a pruned commit, if its commit was pruned meanwhile.
 * Exceptions from the user's own code pass unchanged. Not thread-safe.
 */
final class DamageTranslatingStream<T> implements Spliterator<T> {

    private final Spliterator<T> steps;
    private final Function<CorruptObjectException, RuntimeException> translation;

    /** The element that the last step produced; empty at the end. */
    private final Queue<T> produced = new ArrayDeque<>(1);

    private DamageTranslatingStream(
            Spliterator<T> steps, Function<CorruptObjectException, RuntimeException> translation) {
        this.steps = steps;
        this.translation = translation;
    }

    /** Wraps a stream, which must be read in order. */
    static <T> Stream<T> of(Stream<T> stream, Function<CorruptObjectException, RuntimeException> translation) {
        return StreamSupport.stream(new DamageTranslatingStream<>(stream.spliterator(), translation), false)
                .onClose(stream::close);
    }

    @Override
    public boolean tryAdvance(Consumer<? super T> action) {
        boolean advanced;
        try {
            advanced = steps.tryAdvance(produced::add);
        } catch (CorruptObjectException e) {
            throw translation.apply(e);
        }
        if (advanced) {
            action.accept(produced.remove());
        }
        return advanced;
    }

    /** Returns null: the stream is read in order and cannot be split. */
    @Override
    @SuppressWarnings("NullAway") // null is the documented answer
    public Spliterator<T> trySplit() {
        return null;
    }

    @Override
    public long estimateSize() {
        return steps.estimateSize();
    }

    @Override
    public int characteristics() {
        return steps.characteristics();
    }
}
