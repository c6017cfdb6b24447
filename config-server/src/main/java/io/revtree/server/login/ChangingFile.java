package io.revtree.server.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A value that is read from a file, and read again when the file changes. A look at an unchanged file costs one {@code stat}, so each
 * request can take one. Links are followed each time. Thread-safe.
 *
 * <p>A {@code WatchService} would miss swapped links and changes on network file systems, and report other changes late.
 *
 * @param <T> the type of the value
 */
public final class ChangingFile<T> {

    /** Longest tick of a file system's clock. Two changes within one tick can leave the file with the same version. */
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(2);

    /**
     * A file up to this size is read at each look during the tick after a change. That would stall all requests for a larger one, which
     * is read again only after the tick, so a second change that keeps its inode, size and times is noticed that late.
     */
    private static final long SMALL_BYTES_MAX = 64 << 10;

    private final Path path;
    private final String attributes;
    private final LongSupplier nanos;
    private final Reader<T> reader;
    private volatile @Nullable Content<T> content;

    /** Reads the value, also of a file that is missing. One thread calls it at a time. */
    @FunctionalInterface
    public interface Reader<T> {

        /**
         * Returns the value of the file as it is now.
         *
         * @param isNew whether the attributes of the file differ from those at the last successful call
         */
        T read(boolean isNew) throws IOException;
    }

    /**
     * Content of the file when it was read.
     *
     * @param version tells one content from the next
     * @param seenNanos when this version was first seen
     * @param isSettled whether it was read a tick later, so that every further change gives another version
     */
    private record Content<T>(Object version, long seenNanos, boolean isSettled, T value) {}

    /** Creates a view of a file, which need not exist yet. */
    public ChangingFile(Path path, LongSupplier nanos, Reader<T> reader) {
        boolean isUnix = path.getFileSystem().supportedFileAttributeViews().contains("unix");
        this.path = path;
        this.attributes = isUnix ? "unix:fileKey,lastModifiedTime,size,ctime" : "fileKey,lastModifiedTime,size";
        this.nanos = nanos;
        this.reader = reader;
    }

    /**
     * Returns the value of the file as it is now.
     *
     * @throws IOException if the reader does; the next call tries again
     */
    public T get() throws IOException {
        Content<T> known = content;
        return known != null && isCurrent(known) ? known.value : readUnlessCurrent();
    }

    /** Many requests meet a change at once, and only the first has to read it. */
    private synchronized T readUnlessCurrent() throws IOException {
        Content<T> known = content;
        return known != null && isCurrent(known) ? known.value : read();
    }

    private boolean isCurrent(Content<T> known) {
        boolean isLarge = known.version instanceof Map<?, ?> stat
                && stat.get("size") instanceof Long size
                && size > SMALL_BYTES_MAX;
        return (known.isSettled || (isLarge && nanos.getAsLong() - known.seenNanos <= TICK_NANOS))
                && known.version.equals(version());
    }

    /** Reads the value, whether or not the file has changed. */
    public synchronized T read() throws IOException {
        Content<T> known = content;
        Object version = version();
        long now = nanos.getAsLong();
        boolean isSame = known != null && known.version.equals(version);
        long seen = known != null && isSame ? known.seenNanos : now;
        T value = reader.read(!isSame);
        content = new Content<>(version, seen, now - seen > TICK_NANOS, value);
        return value;
    }

    /** Returns a value that differs after a change, unless the clock of the file system has not ticked since the last. */
    private Object version() {
        try {
            return Files.readAttributes(path, attributes);
        } catch (IOException e) {
            return e.getClass(); // the reader meets the same fault, and decides what it means
        }
    }
}
