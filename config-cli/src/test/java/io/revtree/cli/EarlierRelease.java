package io.revtree.cli;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The files that the command line of an earlier release has stored; {@code integration-tests/releases/README.md} describes its files.
 *
 * @param folder the folder of the release, named after its version
 */
record EarlierRelease(Path folder) {

    private static final Path ALL = Path.of(System.getProperty("basedir", "."), "..", "integration-tests", "releases");

    /** Returns all recorded releases, the oldest first. */
    static List<EarlierRelease> all() throws IOException {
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

    /** Returns whether JSON holds what a release has recorded: objects may have additional members, and everything else is equal. */
    static boolean isKept(JsonElement before, @Nullable JsonElement now) {
        if (before instanceof JsonObject older && now instanceof JsonObject newer) {
            return older.entrySet().stream().allMatch(member -> isKept(member.getValue(), newer.get(member.getKey())));
        }
        if (before instanceof JsonArray older && now instanceof JsonArray newer) {
            return older.size() == newer.size()
                    && IntStream.range(0, older.size()).allMatch(i -> isKept(older.get(i), newer.get(i)));
        }
        return before.equals(now);
    }

    static EarlierRelease of(String version) {
        return new EarlierRelease(ALL.resolve(version));
    }

    /** Returns a command line that works on a copy of the tree that the release saved. */
    CommandLineRun onItsTree(Path temporary) {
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
