package io.revtree.it.stand;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Cassandra as a process: its own JVM 17 with the artifact from Maven, whose dependencies stay off the class path of
 * the tests.
 */
final class CassandraJvm {

    private static final String FEATURE = "17";
    private static final int MAVEN_MINUTES = 10;
    private static final Path POM = Path.of(System.getProperty("basedir", "."), "cassandra", "pom.xml");
    private static final Path CLASS_PATH = Path.of(System.getProperty("basedir", "."), "target", "cassandra.classpath");

    private CassandraJvm() {}

    static List<String> command(Launch launch) throws IOException, MissingServerException {
        String java = java().toString();
        String classPath = classPath();
        String agent = Stream.of(classPath.split(File.pathSeparator))
                .filter(jar -> Path.of(jar).getFileName().toString().startsWith("jamm-"))
                .findFirst()
                .orElseThrow();
        resource("jvm17.options", launch.home());
        resource("logback.xml", launch.home());
        String heap = Objects.requireNonNull(launch.environment().get("MAX_HEAP_SIZE"));
        List<String> command = new ArrayList<>(List.of(java, "@" + launch.home() + "/jvm17.options"));
        command.addAll(List.of("-Xms" + heap, "-Xmx" + heap, "-javaagent:" + agent));
        command.addAll(List.of(Objects.requireNonNull(launch.environment().get("JVM_EXTRA_OPTS"))
                .split(" ")));
        command.addAll(List.of(
                "-Dlogback.configurationFile=file:" + launch.home() + "/logback.xml",
                "-Dcassandra.storagedir=" + launch.home(),
                "-Dcassandra.logdir=" + launch.home(),
                "-Dcassandra-foreground=yes",
                "-cp",
                classPath,
                "org.apache.cassandra.service.CassandraDaemon"));
        return command;
    }

    private static void resource(String name, String home) throws IOException {
        try (InputStream in = Objects.requireNonNull(CassandraJvm.class.getResourceAsStream("/cassandra/" + name))) {
            Files.write(Path.of(home, name), in.readAllBytes());
        }
    }

    /** Returns an installed JVM that Cassandra supports. */
    private static Path java() throws MissingServerException, IOException {
        String home = Settings.of("java17");
        @Nullable Path found = home == null ? null : Path.of(home);
        Path installed = Path.of("/usr/lib/jvm");
        if (found == null && Files.isDirectory(installed)) {
            try (Stream<Path> jvms = Files.list(installed)) {
                found = jvms.filter(jvm -> jvm.getFileName().toString().contains(FEATURE))
                        .filter(jvm -> Files.isExecutable(jvm.resolve("bin/java")))
                        .findFirst()
                        .orElse(null);
            }
        }
        if (found == null || !Files.isExecutable(found.resolve("bin/java"))) {
            throw new MissingServerException("Cassandra needs a JVM 17: -Drevtree.it.java17 can name its home");
        }
        return found.resolve("bin/java");
    }

    /** Returns the class path that Maven resolves. The first download takes a while. */
    private static synchronized String classPath() throws MissingServerException, IOException {
        if (!Files.exists(CLASS_PATH)) {
            // Other JVMs of this test run read the file as soon as it exists.
            Path unfinished = CLASS_PATH.resolveSibling(
                    CLASS_PATH.getFileName() + "." + ProcessHandle.current().pid());
            List<String> command =
                    new ArrayList<>(List.of(Processes.onPath("mvn").toString(), "-q", "-B", "-f", POM.toString()));
            command.addAll(List.of("dependency:build-classpath", "-Dmdep.outputFile=" + unfinished.toAbsolutePath()));
            Path log = CLASS_PATH.resolveSibling("cassandra-maven.log");
            Process maven = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                maven.getOutputStream().close();
                if (!maven.waitFor(MAVEN_MINUTES, TimeUnit.MINUTES)) {
                    maven.destroyForcibly();
                }
            } catch (InterruptedException e) {
                maven.destroyForcibly();
                Thread.currentThread().interrupt();
            }
            if (!Files.exists(unfinished)) {
                throw new MissingServerException("Maven cannot get Cassandra's artifact: " + log + " says why");
            }
            Files.move(unfinished, CLASS_PATH, StandardCopyOption.ATOMIC_MOVE);
        }
        return Files.readString(CLASS_PATH).strip();
    }
}
