package io.revtree.leaks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.revtree.internal.tree.object.Compression;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The bytes of a store or a folder by their names, for a {@link MarkedText} to search. */
public final class Contents {

    private Contents() {}

    /** Returns all refs of a store, and all its objects decompressed: those of side branches and unreachable ones too. */
    public static Map<String, byte[]> of(KvStore store) {
        Map<String, byte[]> all = new TreeMap<>();
        try (Stream<BlobId> ids = store.scanBlobs()) {
            store.readBlobs(ids.toList()).forEach((id, stored) -> all.put("object " + id, Compression.plain(stored)));
        }
        store.listRefs("").forEach((name, value) -> {
            all.put("ref " + name, value);
            all.put("name of ref " + name, name.getBytes(UTF_8));
        });
        return all;
    }

    /** Returns all files at any depth of a folder, which nothing may write meanwhile. */
    public static Map<String, byte[]> of(Path folder) {
        Map<String, byte[]> all = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                all.put(file.toString(), Files.readAllBytes(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }
}
