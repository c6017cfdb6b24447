package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Programs of this machine, which run in a folder. A test that asks for a missing one is skipped, or fails
 * where all are required.
 *
 * @param folder the working directory, and the place of generated Python modules
 */
record Programs(Path folder) {

    private static final String PROTO = "revtree/v1/tree.proto";

    /** The first is that of the user; the packages of Debian belong to the second. */
    private static final List<String> PYTHONS = List.of("python3", "/usr/bin/python3");

    /** Returns the file of a program. */
    static String find(String name) {
        String path = System.getenv("PATH") + File.pathSeparator + "/usr/sbin";
        return Stream.of(path.split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElseGet(() -> List.of("grpcurl", "pydantic-python").contains(name) // Debian has no packages of these
                        ? Assumptions.abort(name + " is not installed")
                        : missing(name + " is not installed"));
    }

    private static String missing(String reason) {
        assertThat(System.getProperty("revtree.it.require", "")).as(reason).isNotEqualTo("all");
        return Assumptions.abort(reason);
    }

    /** Returns the file of a program in {@code src/test/python}. */
    static String script(String name) {
        return Path.of("src/test/python", name).toAbsolutePath().toString();
    }

    /**
     * Runs a program.
     *
     * @return its output, which begins with the exit code if that is not 0
     */
    String run(String... command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "output", ".txt");
        ProcessBuilder program = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        program.environment().put("PYTHONPATH", folder.toString());
        Process process;
        try {
            process = program.start();
        } catch (IOException e) {
            return String.valueOf(e.getMessage()); // there is no such program
        }
        if (!process.waitFor(2, TimeUnit.MINUTES)) {
            process.destroyForcibly().waitFor();
        }
        String text = Files.readString(output, StandardCharsets.UTF_8);
        return process.exitValue() == 0 ? text : "exit code " + process.exitValue() + "\n" + text;
    }

    /** Returns a Python that has some modules. */
    String python(String modules) throws IOException, InterruptedException {
        List<String> faults = new ArrayList<>();
        for (String python : PYTHONS) {
            String fault = run(python, "-c", "import " + modules);
            if (fault.isEmpty()) {
                return python;
            }
            faults.add(fault);
        }
        return missing("no Python has the modules " + modules + ": " + faults);
    }

    /** Returns a Python that has gRPC, and generates the modules of the service with it. */
    String pythonWithService() throws IOException, InterruptedException {
        String python = python("grpc, grpc_tools, google.protobuf");
        Path copy = folder.resolve(PROTO);
        Files.createDirectories(copy.getParent());
        try (InputStream from = Programs.class.getResourceAsStream("/" + PROTO)) {
            assertThat(from).isNotNull();
            Files.write(copy, from.readAllBytes());
        }
        assertThat(run(python, "-m", "grpc_tools.protoc", "-I.", "--python_out=.", "--grpc_python_out=.", PROTO))
                .isEmpty();
        return python;
    }
}
