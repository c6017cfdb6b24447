package io.revtree.spring.release;

import com.google.gson.GsonBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records the starter of a release. It runs only on request, as {@code integration-tests/releases/README.md} describes. */
class ReleaseRecorder {

    private static final Path MODULE = Path.of(System.getProperty("basedir", "."));
    private static final String APPLICATION = "io/revtree/spring/release/application";

    @Test
    void recordsTheStarter(@TempDir Path temporary) throws Exception {
        Path release = EarlierReleaseTest.RELEASES.resolve(System.getProperty("revtree.it.release", "next"));
        Files.write(Files.createDirectories(release).resolve("properties.txt"), EarlierReleaseTest.properties());

        Path jar = release.resolve("application.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            add(MODULE.resolve("target/test-classes"), APPLICATION, zip);
            add(MODULE.resolve("src/test/java"), APPLICATION, zip);
            add(MODULE.resolve("target/test-classes"), "io/revtree/spring/release/schema", zip);
            add(MODULE.resolve("src/test/proto"), "release", zip);
            add(MODULE.resolve("../examples/target/classes"), "io/revtree/examples/access", zip);
        }

        List<Object> exchanges = new ArrayList<>();
        try (ApplicationRun run = new ApplicationRun(jar, ApplicationRun.ARGUMENTS, temporary)) {
            for (String request : ApplicationRun.REQUESTS) {
                exchanges.add(new TreeMap<>(Map.of("request", request, "answer", run.send(request))).descendingMap());
            }
        }
        String json = new GsonBuilder()
                .setPrettyPrinting()
                .disableHtmlEscaping()
                .create()
                .toJson(new TreeMap<>(Map.of("arguments", ApplicationRun.ARGUMENTS, "exchanges", exchanges)));
        Files.writeString(release.resolve("application.json"), json + "\n");
    }

    private static void add(Path root, String folder, ZipOutputStream zip) throws IOException {
        try (Stream<Path> files = Files.list(root.resolve(folder))) {
            for (Path file : files.sorted().toList()) {
                ZipEntry entry = new ZipEntry(folder + "/" + file.getFileName());
                entry.setTime(0);
                zip.putNextEntry(entry);
                Files.copy(file, zip);
            }
        }
    }
}
