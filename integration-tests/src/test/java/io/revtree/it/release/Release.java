package io.revtree.it.release;

import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

/**
 * Files of a release, which later releases are checked against. {@code releases/README.md} describes them.
 *
 * @param folder the folder of the release, named after its version
 */
record Release(Path folder) {

    /** The time at which tests open the saved trees: after their commits, and before their deadlines. */
    static final Clock CLOCK = Clock.fixed(Instant.parse("2026-06-01T12:00:00Z"), ZoneOffset.UTC);

    /** The file with the keys of the saved tree's secrets. */
    static final String KEYS = "tree-keys.json";

    private static final Path ALL = Path.of(System.getProperty("basedir", "."), "releases")
            .toAbsolutePath()
            .normalize();

    /** Returns all recorded releases, the oldest first. */
    static List<Release> all() {
        try (Stream<Path> folders = Files.list(ALL)) {
            return folders.filter(Files::isDirectory).sorted().map(Release::new).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the release of a version and all later ones, the oldest first. */
    static List<Release> since(String version) {
        return all().stream().filter(release -> release.isAtLeast(version)).toList();
    }

    /** Returns the newest release. Only it has files of its protocols and URLs. */
    static Release latest() {
        return all().getLast();
    }

    /** Returns the release of a version, which may have no files yet. */
    static Release of(String version) {
        return new Release(ALL.resolve(version));
    }

    /** Returns whether this is the release of a version, or a later one. */
    boolean isAtLeast(String version) {
        return toString().compareTo(version) >= 0;
    }

    /** Returns a builder for a copy of the saved tree, with its keys and {@link #CLOCK}. */
    ConfigRoot.Builder builder(KvStore store, Path temporary) throws IOException {
        ConfigRoot.Builder builder = ConfigRoot.builder(store).clock(CLOCK);
        return isAtLeast("0.3") ? builder.keyring(Keyring.read(privateCopy(KEYS, temporary))) : builder;
    }

    /** Copies a file so that only its owner can read it, as files of keys and tokens require. */
    Path privateCopy(String file, Path temporary) throws IOException {
        return Files.write(Files.createTempFile(temporary, file, ""), read(file));
    }

    byte[] read(String file) {
        try {
            return Files.readAllBytes(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> readLines(String file) {
        try {
            return Files.readAllLines(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(String file, byte[] content) {
        try {
            Files.createDirectories(folder);
            Files.write(folder.resolve(file), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void writeLines(String file, List<String> lines) {
        write(file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return folder.getFileName().toString();
    }
}
