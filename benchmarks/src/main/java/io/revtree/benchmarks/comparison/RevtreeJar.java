package io.revtree.benchmarks.comparison;

import io.revtree.benchmarks.CommandStarts;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One version of Revtree, as a jar with the library, the command line and all that they need. */
record RevtreeJar(String name, Path file) {

    private static final Path CHECKOUT = CommandStarts.own();

    /** The folders of the releases whose classes are kept, and of those that {@code benchmarks/compare} builds. */
    private static final List<Path> RELEASES =
            List.of(CHECKOUT.resolve("integration-tests/releases"), CHECKOUT.resolve("benchmarks/target/releases"));

    private static final Pattern OWN_ENTRY =
            Pattern.compile("/(io/revtree/|revtree/|META-INF/services/io\\.revtree\\.).*");

    static RevtreeJar ofThisBuild() {
        return new RevtreeJar("this build", CHECKOUT.resolve("config-cli/target/revtree.jar"));
    }

    /** Returns the jars with the classes of releases, by rising version. */
    static NavigableMap<String, Path> releases() throws IOException {
        NavigableMap<String, Path> jars = new TreeMap<>(Comparator.comparing(ModuleDescriptor.Version::parse));
        for (Path releases : RELEASES) {
            try (Stream<Path> folders = Files.list(releases)) {
                folders.filter(folder -> Files.exists(folder.resolve("revtree.jar")))
                        .forEach(folder -> jars.put(folder.getFileName().toString(), folder.resolve("revtree.jar")));
            }
        }
        return jars;
    }

    /** Writes a jar with the classes of a release, the third-party libraries of this build, and no class of this build. */
    static RevtreeJar ofRelease(String release, Path file) throws IOException {
        Files.copy(ofThisBuild().file(), file);
        try (FileSystem jar = FileSystems.newFileSystem(file);
                FileSystem released = FileSystems.newFileSystem(
                        Objects.requireNonNull(releases().get(release)))) {
            for (Path entry : entries(jar)) {
                if (OWN_ENTRY.matcher(entry.toString()).matches()) {
                    Files.delete(entry);
                }
            }
            for (Path entry : entries(released)) {
                Path copy = jar.getPath(entry.toString());
                Files.createDirectories(copy.getParent());
                Files.copy(entry, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return new RevtreeJar(release, file);
    }

    private static List<Path> entries(FileSystem jar) throws IOException {
        try (Stream<Path> entries = Files.walk(jar.getPath("/"))) {
            return entries.filter(Files::isRegularFile).toList();
        }
    }

    /** Starts a JVM with this version of the library, for the {@link LibraryWorkloads}. */
    Process startLibrary(Testbed testbed) throws IOException {
        String classPath = CHECKOUT.resolve("benchmarks/target/classes") + File.pathSeparator + file;
        return testbed.start(
                List.of(
                        Testbed.JAVA,
                        "-Xms3g",
                        "-Xmx3g",
                        "-XX:+UseG1GC",
                        "-XX:+AlwaysPreTouch",
                        "-cp",
                        classPath,
                        LibraryWorkloads.class.getName()),
                Map.of());
    }

    /** Starts a command on the testbed's RocksDB store. The launcher of this checkout chooses further options of the JVM. */
    Process start(Testbed testbed, String javaOptions, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("sh", CHECKOUT.resolve("dist/archives/lib/launch.sh").toString()));
        command.addAll(List.of(arguments));
        return testbed.start(
                command,
                Map.of(
                        "jar",
                        file.toString(),
                        "archive",
                        "",
                        "REVTREE_JAVA_OPTS",
                        javaOptions,
                        "REVTREE_STORE",
                        "rocksdb:store"));
    }

    /** Runs a command to its end, and returns its output. */
    String run(Testbed testbed, String javaOptions, String... arguments) throws IOException, InterruptedException {
        Process process = start(testbed, javaOptions, arguments);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw testbed.failure("revtree " + arguments[0] + " of " + name);
        }
        return output;
    }
}
