package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.proto.Protoc;
import io.revtree.cli.proto.SchemaSources;
import io.revtree.cli.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs commands in this JVM, on a store in a temporary folder, and records their output. */
public final class CommandLineRun {

    private static final String SMALL = """
            {"name": "small",
             "health": {"state": "HEALTHY"},
             "adapters": [{"id": "xgs", "vendor": "Söhne", "config": {"log_level": "DEBUG", "retries": 0}}],
             "devices": [
               {"id": "olt-1", "kind": "OLT", "vlan": 5, "labels": {"site": "Faro"},
                "ports": [{"port_no": 1, "label": "a"}, {"port_no": 10, "label": "b"}, {"port_no": 2}]},
               {"id": "onu/2", "kind": "ONU", "parent_id": "olt-1"}],
             "logical_devices": [{"id": "l", "ports": [{"device_id": "onu/2", "port_no": 7}]}],
             "notes": [{"text": "first"}, {"text": "second"}]}
            """;

    /** The example schema without its rules. They would be off, but every command would read their 53 KB of declarations. */
    static final String NETWORK_SOURCE = resource("/access/network.proto")
            .replace("import \"buf/validate/validate.proto\";", "")
            .replaceAll("(?s)option \\(buf\\.validate\\.message\\).*?};", "")
            .replaceAll(" \\[\\(buf\\.validate\\.field\\).*];", ";");

    private static final byte[] NETWORK = compiled(NETWORK_SOURCE);

    private final Path folder;
    private final Map<String, String> environment = new HashMap<>();
    private Duration progressInterval = Duration.ofHours(1);
    private boolean interactive;

    public CommandLineRun(Path folder) {
        this.folder = folder;
        environment.put("REVTREE_STORE", "rocksdb:" + store());
        environment.put("REVTREE_AUTHOR", "tester");
    }

    public Path store() {
        return folder.resolve("store");
    }

    public CommandLineRun with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Makes long commands print every step of their progress. */
    public CommandLineRun withConstantProgress() {
        progressInterval = Duration.ZERO;
        return this;
    }

    /** Makes later commands print to a terminal, without a pager. */
    public CommandLineRun onTerminal() {
        interactive = true;
        return with("TERM", "xterm").with("PAGER", "cat");
    }

    /** Creates an empty tree with the example schema. */
    public CommandLineRun init() {
        try {
            Files.createDirectories(folder);
            Path schema = Files.write(folder.resolve("network.desc"), NETWORK);
            run("init", "--schema", schema.toString(), "--root", "access.Network")
                    .commit();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates a small tree with every type of node and container. */
    public CommandLineRun initSmall() {
        init();
        run("import", file("small.json", SMALL).toString(), "-m", "small").succeeds();
        return this;
    }

    public Path file(String name, String content) {
        try {
            Path file = folder.resolve(name);
            Files.createDirectories(file.getParent());
            return Files.writeString(file, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] compiled(String text) {
        try {
            Path source = Files.createTempFile("network", ".proto");
            try {
                Files.writeString(source, text);
                return new SchemaSources(new Protoc(Map.of()))
                        .read(List.of(source), List.of())
                        .toByteArray();
            } finally {
                Files.delete(source);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String resource(String name) {
        try (InputStream stream = CommandLineRun.class.getResourceAsStream(name)) {
            assertThat(stream).as(name).isNotNull();
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Result run(String... args) {
        return runWith("", args);
    }

    /** Starts a command that runs until it is closed. */
    public RunningCommand start(String... args) {
        return new RunningCommand(Map.copyOf(environment), args);
    }

    /** Runs a command with text on stdin. */
    public Result runWith(String stdin, String... args) {
        return runWith(stdin.getBytes(StandardCharsets.UTF_8), args);
    }

    public Result runWith(byte[] stdin, String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(stdin), out, err, Map.copyOf(environment), progressInterval, interactive);
        int code = Main.run(terminal, args);
        return new Result(
                String.join(" ", args),
                code,
                out.toString(StandardCharsets.UTF_8),
                err.toString(StandardCharsets.UTF_8));
    }

    public record Result(String command, int code, String out, String err) {

        public Result succeeds() {
            assertThat(code).as("%s: %s", command, err).isZero();
            assertThat(err).as(command).isEmpty();
            return this;
        }

        /** Checks the exit code, that stderr has one line with these parts, and that stdout is empty. */
        public void fails(int expectedCode, String... parts) {
            assertThat(err).as(command).startsWith("revtree: ").endsWith("\n");
            List.of(parts).forEach(part -> assertThat(err).as(command).contains(part));
            assertThat(err.strip().lines()).as(command).hasSize(1);
            assertThat(code).as(command + ": " + err).isEqualTo(expectedCode);
            assertThat(out).as(command).isEmpty();
        }

        /** Checks that the command printed these conflicts alone, and was refused. */
        public void isConflict(String... lines) {
            assertThat(out.lines()).as(command).containsExactly(lines);
            assertThat(err).as(command).contains("nothing was committed");
            assertThat(code).as(command).isEqualTo(1);
        }

        /** Checks that the command succeeded with a note instead of results. */
        public void isNote(String text) {
            assertThat(err).as(command).isEqualTo("revtree: " + text + "\n");
            assertThat(out).as(command).isEmpty();
            assertThat(code).as(command).isZero();
        }

        public void prints(String... lines) {
            succeeds();
            assertThat(out.lines()).as(command).containsExactly(lines);
        }

        /** Checks that a dry run printed these changes alone, and returns the id that it told. */
        public String previews(String... lines) {
            assertThat(out.lines()).as(command).containsExactly(lines);
            assertThat(code).as("%s: %s", command, err).isZero();
            assertThat(err.lines()).as(command).hasSize(1);
            return changeId();
        }

        /** Returns the id of the change that the command told on stderr. */
        public String changeId() {
            List<String> told = err.lines()
                    .filter(line -> line.matches("change [0-9a-f]{64}"))
                    .toList();
            assertThat(told).as("%s: %s", command, err).hasSize(1);
            return told.get(0).substring("change ".length());
        }

        /** Returns the id that a successful command printed for its commit. */
        public String commit() {
            succeeds();
            assertThat(out).as(command).matches("[0-9a-f]{64}\n");
            return out.strip();
        }

        /** Checks that an import has made a commit, and that its only note tells of removed nodes with these words. */
        public void removesNodes(String... parts) {
            assertThat(code).as("%s: %s", command, err).isZero();
            assertThat(out).as(command).matches("[0-9a-f]{64}\n");
            assertThat(err)
                    .as(command)
                    .hasLineCount(2)
                    .startsWith("revtree: this change removes ")
                    .endsWith("[removes-nodes]\n  revtree revert " + out.substring(0, 12) + "\n");
            List.of(parts).forEach(part -> assertThat(err).contains(part));
        }

        public List<String> lines() {
            succeeds();
            return out.lines().toList();
        }
    }
}
