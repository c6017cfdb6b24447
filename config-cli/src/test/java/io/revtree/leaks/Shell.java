package io.revtree.leaks;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.leaks.Attempt.Fate;
import io.revtree.leaks.Evidence.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The doors of the shell, with {@code --store} or {@code --server}. Each command prints its stack trace too. */
final class Shell {

    private static final Pattern RESUME = Pattern.compile("--resume (\\S+) --unlock (\\w+)");

    private final CommandLineRun cli;
    private final Path temporary;
    private final Evidence evidence;

    Shell(CommandLineRun cli, Path temporary, Evidence evidence) {
        this.cli = cli.with("TMPDIR", temporary.toString());
        this.temporary = temporary;
        this.evidence = evidence;
    }

    /** Returns the doors. Only {@code edit} has a base, and so conflicts. */
    List<Door> doors() {
        Stream<Door> atOnce = Stream.of(
                Door.changing("set FIELD=VALUE", it -> write(it, "", List.of("set", it.path()), it.assignments())),
                Door.changing("set --json", it -> write(it, "", "set", it.path(), "--json", it.json())),
                Door.changing("set < yaml", it -> write(it, it.yaml(), "set", it.path(), "--format", "yaml")),
                Door.changing(
                        "set --field",
                        it -> it.singleValues().stream()
                                .allMatch(value -> write(
                                        it, value.json().toString(), "set", it.path(), "--field", value.field()))),
                Door.adding(
                        "add FIELD=VALUE",
                        it -> write(it, "", List.of("add", "/devices", "id=" + it.id()), it.assignments())),
                Door.adding("add --yaml", it -> write(it, "", "add", "/devices", "--yaml", it.yaml())),
                Door.changing("import json", it -> write(it, it.json(), "import", "-", it.path())),
                Door.adding(
                        "import yaml",
                        it -> write(
                                it,
                                "",
                                "import",
                                cli.file("device.yaml", it.yaml()).toString(),
                                it.path())),
                Door.changing("seal", this::sealAndImport));
        return Stream.concat(
                        atOnce.map(door -> door.without(Fate.CONFLICTING)),
                        Stream.of(Door.changing("edit", this::edit)))
                .toList();
    }

    private boolean sealAndImport(Attempt attempt) {
        Result sealed = run(attempt.password(), "seal", attempt.path(), "password");
        String text = attempt.json()
                .replace(
                        "\"password\":\"" + attempt.password(),
                        "\"password\":\"" + sealed.out().strip());
        return sealed.code() == 0 && write(attempt, text, "import", "-", attempt.path());
    }

    private boolean edit(Attempt attempt) {
        if (attempt.fate() != Fate.CONFLICTING) {
            type(attempt.yaml());
            return write(attempt, "", "edit", attempt.path(), "--format", "yaml");
        }
        Result kept = editing(attempt.yaml(), attempt.path(), "--dry-run");
        run("", "set", attempt.path(), "password=newer").commit();
        return resume(kept, "true").code() == 0;
    }

    /** Runs {@code edit} with an editor that saves a text of YAML. */
    Result editing(String text, String... arguments) {
        type(text);
        return run(
                "",
                Stream.concat(Stream.of("edit", "--format", "yaml"), Stream.of(arguments))
                        .toList());
    }

    private void type(String text) {
        cli.with("EDITOR", "cp " + cli.file("typed", text));
    }

    /** Checks that a kept text is for its owner alone, and does not open without its key. */
    void checkLocked(Result kept) throws IOException {
        Matcher advice = advice(kept);
        String file = advice.group(1);
        assertThat(Files.getPosixFilePermissions(Path.of(file)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(run("", "edit", "--resume", file).err())
                .contains("is encrypted, since it may have a secret; add --unlock");
        assertThat(run("", "edit", "--resume", file, "--unlock", "0".repeat(32)).err())
                .contains("was locked with another key");
    }

    private static Matcher advice(Result kept) {
        Matcher found = RESUME.matcher(kept.err());
        assertThat(found.find()).as(kept.err()).isTrue();
        return found;
    }

    /** Continues an edit as its command has advised. */
    Result resume(Result kept, String editor) {
        Matcher advice = advice(kept);
        cli.with("EDITOR", editor);
        return run("", "edit", "--resume", advice.group(1), "--unlock", advice.group(2));
    }

    /** Makes one in so many slips with the device {@code a}. */
    void slip(int step) {
        every(step, Slips.JSON).forEach(text -> refused(text, List.of("import", "-", "/devices/a")));
        every(step, Slips.YAML).forEach(text -> refused(text, List.of("set", "/devices/a", "--format", "yaml")));
        every(step, Slips.ASSIGNMENTS)
                .forEach(assignments -> refused(
                        "",
                        Stream.concat(Stream.of("set", "/devices/a"), assignments.stream())
                                .toList()));
    }

    private static <T> Stream<T> every(int step, List<T> all) {
        return IntStream.range(0, all.size()).filter(index -> index % step == 0).mapToObj(all::get);
    }

    /** Makes the slips that only a command line can have. */
    void slipInCommands() {
        Slips.COMMANDS.forEach(arguments -> refused("{}", arguments));
        refused("[" + Slips.JSON.get(0) + "]", List.of("import", "-", "/devices"));
        assertThat(editing(Slips.YAML.get(0), "/devices/a").code()).isOne();
    }

    /**
     * Exports a folder, and applies a new secret of the device {@code a} by a saved plan. Before that, its file has plain secrets and one
     * in so many slips.
     */
    void useFolder(Path folder, int step) throws IOException {
        Files.createDirectory(folder);
        String config = folder.resolve("config").toString();
        String plan = folder.resolve("plan").toString();
        Path file = Path.of(config, "devices", "a.yaml");
        assertThat(run("", "export", "--dir", config, "--split", "/devices/*").code())
                .isZero();

        Files.writeString(file, new Attempt("a", Fate.COMMITTED, "main").yaml());
        refused("", List.of("apply", config));
        refused("", List.of("export", "--dir", config));
        refused("", List.of("plan", config, "--out", plan));
        for (String slip : every(step, Slips.YAML).toList()) {
            Files.writeString(file, slip);
            refused("", List.of("plan", config, "--out", plan));
        }

        Files.writeString(
                file,
                "password: "
                        + run(Attempt.SECRET, "seal", "/devices/a", "password").out());
        assertThat(run("", "plan", config, "--out", plan, "--format", "markdown")
                        .out())
                .contains("password");
        run("", "apply", plan).commit();
        evidence.add(Place.EXPORTS, Contents.of(folder));
    }

    private void refused(String stdin, List<String> arguments) {
        assertThat(run(stdin, arguments).code()).as("%s < %s", arguments, stdin).isIn(1, 2);
    }

    private boolean write(Attempt attempt, String stdin, String... arguments) {
        return write(attempt, stdin, List.of(arguments), List.of());
    }

    private boolean write(Attempt attempt, String stdin, List<String> command, List<String> assignments) {
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(assignments);
        if (attempt.fate() == Fate.PREVIEWED) {
            arguments.add("--dry-run");
        } else if (attempt.fate() == Fate.UNEXPECTED) {
            arguments.addAll(List.of("--expect", Attempt.OTHER_CHANGE));
        }
        return run(stdin, arguments).code() == 0;
    }

    Result run(String stdin, String... arguments) {
        return run(stdin, List.of(arguments));
    }

    private Result run(String stdin, List<String> arguments) {
        Result result = cli.runWith(
                stdin,
                Stream.concat(arguments.stream(), Stream.of("--stacktrace")).toArray(String[]::new));
        String origin = result.command() + " < " + stdin;
        evidence.add(Place.STDOUT, origin, result.out());
        evidence.add(Place.STDERR, origin, result.err());
        if (arguments.get(0).equals("edit")) {
            evidence.add(Place.TEMPORARY_FILES, Contents.of(temporary));
        }
        return result;
    }
}
