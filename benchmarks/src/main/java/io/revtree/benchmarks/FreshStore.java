package io.revtree.benchmarks;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Empty store for a benchmark, deleted afterwards.
 *
 * <p>{@code rocksdb:} gets a new folder below the one that the environment variable REVTREE_BENCHMARKS names, or below
 * the folder for temporary files; options may follow it. Any other URL, such as {@code memory:}, is opened as it is, and its store should be
 * empty.
 */
public final class FreshStore implements AutoCloseable {

    static final String MEMORY = "memory:";
    static final String ROCKSDB = "rocksdb:";

    private static final int READ_BATCH = 1_000;

    private final @Nullable Path folder;
    private final String url;
    private KvStore store;

    private FreshStore(@Nullable Path folder, String url) {
        this.folder = folder;
        this.url = url;
        this.store = KvStores.open(url);
    }

    static FreshStore open(String url) {
        if (!url.startsWith(ROCKSDB)) {
            return new FreshStore(null, url);
        }
        Path folder = newFolder();
        String options = url.substring(ROCKSDB.length());
        return new FreshStore(folder, ROCKSDB + folder.resolve("store") + options);
    }

    /** Creates a new folder for the files of a benchmark. */
    public static Path newFolder() {
        String parent = System.getenv("REVTREE_BENCHMARKS");
        try {
            return Files.createTempDirectory(
                    Files.createDirectories(Path.of(parent == null ? System.getProperty("java.io.tmpdir") : parent)),
                    "revtree");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void delete(Path folder) {
        try (Stream<Path> found = Files.walk(folder)) {
            List<Path> files = found.sorted(Comparator.reverseOrder()).toList();
            for (Path file : files) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    KvStore store() {
        return store;
    }

    /** Returns the size of all objects. */
    long bytes() {
        return bytes(store);
    }

    /** Returns the size of all objects in any store. */
    static long bytes(KvStore store) {
        try (Stream<BlobId> scanned = store.scanBlobs()) {
            List<BlobId> ids = scanned.toList();
            long bytes = 0;
            for (int i = 0; i < ids.size(); i += READ_BATCH) {
                List<BlobId> some = ids.subList(i, Math.min(ids.size(), i + READ_BATCH));
                bytes += store.readBlobs(some).values().stream()
                        .mapToLong(blob -> blob.length)
                        .sum();
            }
            return bytes;
        }
    }

    /** Closes the store but keeps its content, for {@link #reopen}. */
    void closeStore() {
        store.close();
    }

    /** Opens the store again after {@link #closeStore}. */
    KvStore reopen() {
        store = KvStores.open(url);
        return store;
    }

    @Override
    public void close() {
        store.close();
        if (folder != null) {
            delete(folder);
        }
    }
}
