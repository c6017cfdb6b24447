package io.revtree.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The recorded command line of an earlier release; {@code integration-tests/releases/README.md} describes its files.
 *
 * @param folder the folder of the release, named after its version
 */
public record EarlierRelease(Path folder) {

    private static final Path ALL = Path.of(System.getProperty("basedir", "."), "..", "integration-tests", "releases");

    /** Returns all recorded releases, the oldest first. */
    public static List<EarlierRelease> all() throws IOException {
        try (Stream<Path> folders = Files.list(ALL)) {
            return folders.filter(Files::isDirectory)
                    .sorted()
                    .map(EarlierRelease::new)
                    .toList();
        }
    }

    /** Returns the releases that have agents and notifications: 0.4 and later. */
    static List<EarlierRelease> withAgents() throws IOException {
        return all().stream().skip(3).toList();
    }

    public static EarlierRelease of(String version) {
        return new EarlierRelease(ALL.resolve(version));
    }

    /** Returns a command line that works on a copy of the tree that the release saved. */
    public CommandLineRun onItsTree(Path temporary) {
        CommandLineRun revtree = new CommandLineRun(temporary);
        try (InputStream file = Files.newInputStream(folder.resolve("rocksdb.zip"));
                ZipInputStream zip = new ZipInputStream(file)) {
            Files.createDirectories(revtree.store());
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.copy(zip, revtree.store().resolve(entry.getName()));
            }
            return revtree;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return String.valueOf(folder.getFileName());
    }
}
