package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.revtree.Rounds;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Projects of users, which have only the published artifacts. {@code -Drevtree.it.repository} names the folder that
 * {@code mvn deploy} or {@code install} has filled. Only the full tier builds all projects.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ConsumersIT {

    private static final Path PROJECTS = Path.of(System.getProperty("basedir", "."), "consumers");
    private static final int MINUTES = 15;
    private static final int LAST_LINES = 20;

    /** Jars, POMs and SBOMs, with their signatures and checksums, and Maven's lists of versions. */
    private static final String PUBLISHED =
            "(maven-metadata\\.xml|.*(\\.pom|\\.jar|-cyclonedx\\.(json|xml))(\\.asc)?)(\\.(md5|sha1|sha256|sha512))?";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    private static Path published() {
        @Nullable String repository = System.getProperty("revtree.it.repository");
        assumeThat(repository)
                .as("-Drevtree.it.repository=FOLDER, which mvn deploy has filled")
                .isNotNull();
        return Path.of(Objects.requireNonNull(repository)).toAbsolutePath();
    }

    @Test
    @Tag("full")
    void nothingOfTheTestsIsPublished() throws IOException {
        try (Stream<Path> files = Files.walk(published())) {
            assertThat(files.filter(Files::isRegularFile)
                            .map(file -> file.getFileName().toString()))
                    .isNotEmpty()
                    .allMatch(name -> name.matches(PUBLISHED) && !name.contains("-tests."));
        }
    }

    @Test
    void projectsOfUsersCompileCommitAndRead() throws Exception {
        Path published = published();
        Path projects = copyProjects();
        List<String> command = new ArrayList<>(List.of("mvn", "-B", "-ntp", "-fae", "test"));
        // Only downloads are shared with other builds. A Revtree that one of them installed would be tested otherwise.
        command.add("-Daether.lrm.enhanced.split=true");
        command.add("-Daether.lrm.enhanced.remotePrefix=.");
        command.add("-Daether.lrm.enhanced.localPrefix=" + published);
        if (!Rounds.areFull()) {
            command.addAll(List.of("-pl", "all,modules", "-am"));
        }
        command.add("-Drevtree.repository=" + published);
        command.add("-Drevtree.version=" + version(published));
        for (Topology topology :
                List.of(Topology.REDIS, Topology.CASSANDRA, Topology.CONSUL, Topology.ETCD, Topology.POSTGRES)) {
            command.add("-D" + topology.label() + "=" + Stand.shared(topology).url("{tree}"));
        }
        Path log = folder.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(command);
        // Neither Maven nor the tests run for long enough to gain from the optimizing compiler.
        // Without it, the default code cache has only a fifth of its size, and a JVM that fills it can fail.
        builder.environment()
                .merge("JAVA_TOOL_OPTIONS", " -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m", String::concat);
        Process maven = builder.directory(projects.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(maven.waitFor(MINUTES, TimeUnit.MINUTES))
                    .as("ends within %d minutes", MINUTES)
                    .isTrue();
        } finally {
            maven.descendants().forEach(ProcessHandle::destroyForcibly);
            maven.destroyForcibly();
        }
        if (maven.exitValue() != 0) {
            throw new AssertionError("Maven ended with " + maven.exitValue() + ":\n" + errors(log));
        }
    }

    /** Copies the projects out of the checkout, whose settings Maven would use otherwise. */
    private Path copyProjects() throws IOException {
        Path copy = folder.resolve("projects");
        try (Stream<Path> files = Files.walk(PROJECTS)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(PROJECTS.relativize(file).toString()));
            }
        }
        return copy;
    }

    private static String version(Path repository) throws IOException {
        try (Stream<Path> versions = Files.list(repository.resolve("io/revtree/revtree-bom"))) {
            return versions.filter(Files::isDirectory)
                    .map(version -> version.getFileName().toString())
                    .reduce((one, other) -> {
                        throw new IllegalStateException(repository + " has several versions: " + one + ", " + other);
                    })
                    .orElseThrow();
        }
    }

    /** Returns Maven's errors, or the end of its output if it crashed or was killed without one. */
    private static String errors(Path log) throws IOException {
        List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
        List<String> errors =
                lines.stream().filter(line -> line.contains("[ERROR]")).toList();
        return String.join(
                "\n", errors.isEmpty() ? lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()) : errors);
    }
}
