package io.revtree.it.release;

import io.revtree.it.release.program.ClientProgram;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs the {@link ClientProgram} of a release in a folder, and saves and restores the cache that it leaves there. */
final class SavedClient {

    private static final String FILE = "client.zip";

    /** A cached value only serves the URL that it came from. */
    private static final String URL = "url";

    private final Release release;
    private final Path folder;

    SavedClient(Release release, Path folder) {
        this.release = release;
        this.folder = folder;
    }

    /** Writes the output of the program and its cache. The tree of the release must be saved already. */
    void record() throws IOException, ReflectiveOperationException {
        release.writeLines("client.txt", follow(SavedClient.class.getClassLoader()));
        Map<String, byte[]> files = new TreeMap<>(Map.of(URL, Files.readAllBytes(folder.resolve(URL))));
        try (Stream<Path> cached = Files.list(folder.resolve("cache"))) {
            for (Path file : cached.toList()) {
                files.put("cache/" + file.getFileName(), Files.readAllBytes(file));
            }
        }
        release.write(FILE, Zip.write(files));
    }

    /** Returns the lines of the program, with the server of this build on the saved tree. */
    List<String> follow(ClassLoader classes) throws IOException, ReflectiveOperationException {
        try (KvStore store = new RocksDbBackup().open(release);
                ServedRelease server = new ServedRelease(release, store, Release.CLOCK, false, folder)) {
            Files.writeString(folder.resolve("token"), server.token("ida"));
            Files.writeString(folder.resolve(URL), server.uri().toString());
            Runnable edit = () -> server.root().setField("/profiles/gold", "mtu", 1_280);
            Object program = program(classes);
            return lines(program.getClass().getMethod("follow", Runnable.class).invoke(program, edit));
        }
    }

    /** Returns the lines of the program on the saved cache. It has no token, so it sends nothing to the saved URL. */
    List<String> readCache(ClassLoader classes) throws IOException, ReflectiveOperationException {
        Files.createDirectories(folder.resolve("cache"));
        for (Map.Entry<String, byte[]> file : Zip.read(release.read(FILE)).entrySet()) {
            Files.write(folder.resolve(file.getKey()), file.getValue());
        }
        Object program = program(classes);
        return lines(program.getClass().getMethod("read").invoke(program));
    }

    private Object program(ClassLoader classes) throws IOException, ReflectiveOperationException {
        return classes.loadClass(ClientProgram.class.getName())
                .getConstructor(String.class, Path.class)
                .newInstance(Files.readString(folder.resolve(URL)), folder);
    }

    private static List<String> lines(Object list) {
        return ((List<?>) list).stream().map(String::valueOf).toList();
    }
}
