package io.revtree.server.http;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Writer of a JSON array whose items are sent while they are found, since all may not fit into memory. */
public final class StreamedList {

    private StreamedList() {}

    /** Writer of one item. */
    @FunctionalInterface
    public interface ItemWriter<T> {
        void write(JsonWriter out, T item) throws IOException;
    }

    /**
     * Writes the array, and returns the number of all items.
     *
     * @param source passes each item to a consumer
     * @param limit the number of items to write; the others are only counted
     */
    public static <T> long write(JsonWriter out, Consumer<Consumer<T>> source, long limit, ItemWriter<T> writer)
            throws IOException {
        AtomicLong count = new AtomicLong();
        out.beginArray();
        try {
            source.accept(item -> {
                try {
                    if (count.incrementAndGet() <= limit) {
                        writer.write(out, item);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        out.endArray();
        return count.get();
    }
}
