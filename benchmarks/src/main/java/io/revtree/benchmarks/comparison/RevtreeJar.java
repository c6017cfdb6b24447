package io.revtree.benchmarks.comparison;

import io.revtree.benchmarks.CommandStarts;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One version of Revtree, as a jar with the library, the command line and all that they need. */
record RevtreeJar(String name, Path file) {

    private static final Path CHECKOUT = CommandStarts.own();

    static RevtreeJar ofThisBuild() {
        return new RevtreeJar("this build", CHECKOUT.resolve("config-cli/target/revtree.jar"));
    }

    /** Starts a JVM with this version of the library, for the {@link LibraryWorkloads}. It compiles them, as a user would for another release. */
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
                        CHECKOUT.resolve("benchmarks/src/main/java/"
                                        + LibraryWorkloads.class.getName().replace('.', '/') + ".java")
                                .toString()),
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
