package io.revtree.scenarios;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Keyring;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.CommandLineRun.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the shell does with {@code --server} what it does with {@code --store}. Each line of a script runs through a server,
 * and on a copy of the tree as it was before. Exit code, stdout, stderr, written files and resulting refs must be equal, apart
 * from the id of a new commit.
 *
 * <p>A line is the expected exit code and the arguments, or {@code admin} and a command that prepares the store, or {@code served} and
 * one that does so through the server. {@code $DIR} is a
 * folder with the {@link #inputs}, and the argument after {@code <} is stdin.
 */
@Tag("ci")
class ShellParityTest {

    private static final List<String> SCRIPTS = List.of(
            "reading",
            "writing",
            "merging",
            "values",
            "schemas",
            "upgrading",
            "pruned",
            "large",
            "rules",
            "secrets",
            "effective",
            "inventory",
            "reconcilers",
            "folders",
            "proposing",
            "commenting",
            "confirming");

    /** The commands that need the store itself, or no tree at all, or that describe the door. */
    private static final Set<String> OTHER_COMMANDS = Set.of(
            "infer",
            "init",
            "reconcile",
            "agent",
            "serve",
            "token",
            "login",
            "logout",
            "whoami",
            "access",
            "keygen",
            "rekey",
            "copy",
            "backup",
            "prune",
            "gc",
            "verify",
            "folders",
            "compress",
            "upgrade",
            "demo",
            "completion",
            "help");

    /** The options that choose a door or its caller, or that a command does not act on itself. */
    private static final Set<String> OTHER_OPTIONS =
            Set.of("--store", "--server", "--token-file", "--key-file", "--author", "--help", "--stacktrace");

    /** The options that many commands have from one place, so that a line with any of these commands covers them. */
    private static final Set<String> SHARED_OPTIONS = Set.of(
            "--color",
            "--fail-on",
            "--branch",
            "--message",
            "--ignore-rules",
            "--confirm-within",
            "--confirm-when-applied",
            "--propose",
            "--override",
            "--detach");

    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");
    private static final String EDITOR = "sed -i s/Optics/Edited/";

    @RegisterExtension
    private static final Stages STAGES = new Stages();

    @TempDir
    private Path folder;

    private Stage stage = STAGES.next(UnaryOperator.identity());
    private String caller = "anna";
    private final Map<String, String> inputs = new TreeMap<>(Map.of(
            "web.yaml",
            "id: web\nvendor: no\nports: [{number: 1}]\n",
            "services/web.yaml",
            "vendor: acme\n",
            "nothing/.gitkeep",
            "",
            "services.csv",
            "ID;Replicas\nt-1;1\nt-2;2\n",
            "notes.csv",
            "Text\nlater\n",
            "ports.csv",
            "_path,number,replicas\n/services/t-1,,0\n/services/t-1/ports/81,81,\n",
            "owner/app.proto",
            Stage.schemaWith("string owner = 20;"),
            "renamed/app.proto",
            Stage.schemaWith("string team = 20; repeated Note remarks = 21;"),
            "extra.proto",
            "syntax = 'proto3'; package extra; message Extra { string text = 1; }"));

    /** The change id that the last dry run has told, for {@code $CHANGE}. */
    private String changeId = "";

    @ParameterizedTest
    @ValueSource(strings = {"reading", "merging", "values", "schemas", "pruned", "confirming"})
    void bothShellsRunAScriptAlike(String script) throws IOException {
        run(script);
    }

    @Test
    void bothShellsTreatRulesAlike() throws IOException {
        stage = STAGES.nextWithRules(UnaryOperator.identity());
        caller = "ada";
        run("rules");
    }

    @Test
    void bothShellsProposeAndLandAlike() throws IOException {
        caller = "ada";
        run("proposing");
    }

    @Test
    void bothShellsCommentAlike() throws IOException {
        caller = "ada";
        run("commenting");
    }

    @Test
    void bothShellsUpgradeAndMigrateAlike() throws IOException {
        inputs.put("one.pub", Keyring.generate(folder.resolve("one.key")).publicKey());
        inputs.put("two.pub", Keyring.generate(folder.resolve("two.key")).publicKey());
        inputs.put(
                "next/app.proto",
                Stage.schemaWith("string owner = 20; message Scale { int32 weight = 1; } Scale scale = 21;")
                        .replace("package app;", "package next;")
                        .replace("string vendor = 5;", "")
                        .replace("int32 replicas", "string replicas")
                        .replace("double weight = 12;", ""));
        caller = "ada";
        run("upgrading");
    }

    @Test
    void bothShellsReadEffectiveValuesAlike() throws IOException {
        stage = STAGES.nextWithHeirs();
        caller = "ada";
        run("effective");
    }

    @Test
    void bothShellsPrintTheSameInventory() throws IOException {
        stage = STAGES.nextWithHeirs();
        caller = "ada";
        run("inventory");
    }

    @Test
    void bothShellsTreatSecretsAlike() throws IOException {
        stage = STAGES.nextWithSecrets();
        caller = "ada";
        run("secrets");
    }

    @Test
    void bothShellsShowAndSteerReconcilersAlike() throws IOException {
        stage.reconcile("push", "/services/*", "refused\nin line 2", "/services/db");
        stage.reconcile("audit", "/services/*/ports/*", "");
        stage.beginRollout("staged", "/services/*", "1,2");
        caller = "ada";
        run("reconcilers");
    }

    @Test
    void bothShellsPlanAndApplyAlike() throws IOException {
        for (String name : List.of("first", "second")) {
            inputs.put(name + "/revtree.yaml", "name: shop\npatterns: ['/services/*']\n");
            inputs.put(name + "/services/web.yaml", "replicas: " + name.length() + "\n");
        }
        inputs.put("first/services/cache.yaml", "replicas: 1\n");
        List<String> plan = List.of("plan", "$DIR/first", "--exact", "--out", "$DIR/saved.plan");
        inputs.putAll(effects(stage, stage.serverShell(caller), plan).files());
        run("folders");
    }

    @Test
    void bothShellsWriteAndResumeAnEditAlike() throws IOException {
        Path kept = Files.createDirectory(folder.resolve("kept"));
        stage.storeShell("anna")
                .with("EDITOR", "sed -i s/5432/5433/")
                .with("TMPDIR", kept.toString())
                .run("edit", "/services/db", "--dry-run");
        inputs.put("kept.json", String.join("", files(kept).values()));
        run("writing");
    }

    @Test
    void bothShellsPrintMoreThanAThousandChildrenChangesAndCommits() throws IOException {
        inputs.put(
                "ports.yaml",
                IntStream.rangeClosed(1, 1_010)
                        .mapToObj(n -> "- number: " + n + "\n")
                        .collect(joining()));
        try (ConfigRoot root = stage.open()) {
            ConfigBranch branch = root.branch("long", "main");
            for (int n = 0; n < 1_010; n++) {
                try (ConfigTransaction edit = branch.begin()) {
                    edit.restore("/notes", n % 2 == 0 ? "main~1" : "main");
                    edit.commit();
                }
            }
        }
        run("large");
    }

    @Test
    void theScriptsHaveEveryCommandAndOption() {
        List<List<String>> lines = SCRIPTS.stream()
                .flatMap(ShellParityTest::lines)
                .filter(words -> words.get(0).equals("0"))
                .toList();
        CommandLineRun shell = stage.storeShell("anna");
        SoftAssertions softly = new SoftAssertions();
        for (String command :
                matches("(?m)(?<=^  )[a-z][a-z-]+", shell.run("--help").out())) {
            if (!OTHER_COMMANDS.contains(command)) {
                for (String option : matches(
                        "(?m)(?<=^  |^      |^  -\\w, )--?[a-z][a-z-]*+(?!,)",
                        shell.run(command, "--help").out())) {
                    softly.assertThat(OTHER_OPTIONS.contains(option)
                                    || lines.stream()
                                            .anyMatch(words -> words.contains(option)
                                                    && (words.get(1).equals(command)
                                                            || SHARED_OPTIONS.contains(option)
                                                            || (command.equals("migrate")
                                                                    && words.get(1)
                                                                            .equals("schema")))))
                            .as("a script has %s %s", command, option)
                            .isTrue();
                }
                softly.assertThat(lines)
                        .as("a script has %s", command)
                        .anyMatch(words -> words.get(1).equals(command));
            }
        }
        softly.assertAll();
    }

    private void run(String script) throws IOException {
        for (List<String> line : lines(script).toList()) {
            List<String> words = line.subList(1, line.size());
            if (line.get(0).equals("admin")) {
                stage.administer(arguments(words, inputFolder(words)));
                continue;
            }
            if (line.get(0).equals("served")) {
                Result result = stage.serverShell(caller).run(words.toArray(String[]::new));
                assertThat(result.code()).as(result.err()).isZero();
                continue;
            }
            try (Stage twin = stage.copy(UnaryOperator.identity())) {
                Effects expected = effects(twin, twin.storeShell(caller), words);
                Effects actual = effects(stage, stage.serverShell(caller), words);
                String name = String.join(" ", words);
                assertThat(expected.code()).as("%s: %s", name, expected.err()).hasToString(line.get(0));
                assertThat(actual).as(name).isEqualTo(expected);
                matches("(?<=change )[0-9a-f]{64}", expected.err()).forEach(id -> changeId = id);
            }
        }
    }

    private record Effects(int code, String out, String err, Map<String, String> files, List<String> movedRefs) {}

    private Effects effects(Stage tree, CommandLineRun shell, List<String> words) throws IOException {
        Path own = inputFolder(words);
        int redirection = words.indexOf("<");
        List<Object> before = tree.refs();
        Result result = shell.with("EDITOR", EDITOR)
                .with("TMPDIR", folder.toString())
                .runWith(
                        redirection < 0 ? "" : words.get(redirection + 1),
                        arguments(redirection < 0 ? words : words.subList(0, redirection), own));
        List<String> moved = new ArrayList<>();
        String out = result.out().replace(own.toString(), "$DIR");
        if (words.get(0).equals("seal")) {
            out = out.replaceFirst(":[^:]+$", ":<random>");
        }
        if (!tree.refs().equals(before)) {
            try (ConfigRoot root = tree.open()) {
                Stream.of(root.branches(), root.tags())
                        .flatMap(refs -> refs.entrySet().stream())
                        .map(ref -> List.<Object>of(
                                ref.getKey(),
                                ref.getValue().parents(),
                                ref.getValue().revision(),
                                ref.getValue().author(),
                                ref.getValue().message()))
                        .forEach(ref -> moved.add(ref.toString().replace(own.toString(), "$DIR")));
            }
            out = out.replaceAll("(?m)^[0-9a-f]{64}$", "<commit>");
        }
        String err = result.err()
                .replaceAll(
                        "(?<=will be rolled back in |rolled back (by \\w{1,20} )?in commit |]\\n  revtree revert )\\w+",
                        "<new>")
                .replace(own.toString(), "$DIR")
                .replaceAll(Pattern.quote(folder.toString()) + "\\S*", "<file>");
        return new Effects(result.code(), out, err, files(own), moved);
    }

    private String[] arguments(List<String> words, Path own) {
        return words.stream()
                .map(word -> word.replace("$DIR", own.toString()).replace("$CHANGE", changeId))
                .toArray(String[]::new);
    }

    /** Returns a new folder, which has the inputs if the words name it. */
    private Path inputFolder(List<String> words) throws IOException {
        Path own = Files.createTempDirectory(folder, null);
        if (words.stream().anyMatch(word -> word.contains("$DIR"))) {
            for (Map.Entry<String, String> input : inputs.entrySet()) {
                Path file = own.resolve(input.getKey());
                Files.createDirectories(file.getParent());
                Files.writeString(file, input.getValue(), ISO_8859_1);
            }
        }
        return own;
    }

    /** Returns the bytes of all files below a folder, by their names. */
    private static Map<String, String> files(Path top) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> found = Files.walk(top)) {
            for (Path file : found.filter(Files::isRegularFile).toList()) {
                files.put(top.relativize(file).toString(), Files.readString(file, ISO_8859_1));
            }
        }
        return files;
    }

    private static Stream<List<String>> lines(String script) {
        return Stage.resource("scripts/" + script + ".txt")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> WORD.matcher(line)
                        .results()
                        .map(word -> word.group().replaceAll("^'|'$", ""))
                        .toList());
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
