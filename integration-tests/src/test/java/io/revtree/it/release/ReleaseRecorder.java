package io.revtree.it.release;

import io.revtree.ConfigRoot;
import io.revtree.it.release.program.SampleProgram;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.ForwardingStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes the files of a release from the classes of this build. It runs only on request, as {@code releases/README.md}
 * shows.
 */
class ReleaseRecorder {

    private static final Path PROJECT = Path.of(System.getProperty("basedir", "."), "..");

    private final Release release = Release.of(System.getProperty("revtree.it.release", "next"));

    @Test
    void recordTheRelease(@TempDir Path folder) throws IOException, InterruptedException {
        release.write("api.jar", PublicApi.ofThisBuild());
        release.writeLines("urls.txt", StoreUrls.ofThisBuild());
        release.write("programs.jar", programs());
        List<KvStore> stores = new ArrayList<>();
        TreeBackup.all().forEach(engine -> stores.add(KvStores.open(engine.url(TreeBackup.SAVED))));
        try (KvStore store = new MirroredStore(stores)) {
            release.writeLines("program.txt", new SampleProgram().apply(store));
            leavePendingRefs(store);
            try (ConfigRoot root = ConfigRoot.load(store)) {
                release.writeLines("history.txt", TreeRecord.history(root));
                release.write("contents.zip", Zip.write(TreeRecord.contents(root, store)));
            }
        }
        TreeBackup.all().forEach(engine -> release.write(engine.file(), engine.save()));
        ServerRecorder.record(release, folder);
    }

    /** Leaves a pending tag and a pending branch that expired long ago, as a process does that dies. */
    private static void leavePendingRefs(KvStore store) {
        KvStore dying = new ForwardingStore(store) {
            @Override
            public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
                if (expected != null) {
                    throw new IllegalStateException("the process dies here");
                }
                return super.compareAndSetRef(name, null, next);
            }
        };
        Clock longAgo = Clock.fixed(Instant.parse("2000-01-01T00:00:00Z"), ZoneOffset.UTC);
        try (ConfigRoot root = ConfigRoot.builder(dying).clock(longAgo).load()) {
            for (Runnable half :
                    List.<Runnable>of(() -> root.tag("half made"), () -> root.branch("half made", "main"))) {
                try {
                    half.run();
                } catch (IllegalStateException e) {
                    // expected
                }
            }
        }
    }

    /** Returns the sample program and the smallest store that keeps the contract, with their tests and sources. */
    private static byte[] programs() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        for (String module : List.of("integration-tests", "config-persistence-tck")) {
            Path root = PROJECT.resolve(module);
            for (String part : List.of("target/test-classes", "src/test/java", "src/test/proto")) {
                addPrograms(root.resolve(part), files);
            }
        }
        return Zip.write(files);
    }

    private static void addPrograms(Path root, Map<String, byte[]> files) throws IOException {
        if (Files.notExists(root)) {
            return;
        }
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.filter(Files::isRegularFile).toList()) {
                String name = root.relativize(path).toString();
                if (name.matches(
                        "io/revtree/it/release/program/.*|io/revtree/store/tck/TinyStore.*|release/.*\\.proto")) {
                    files.put(name, Files.readAllBytes(path));
                }
            }
        }
    }
}
