package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.server.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The advice about changes of the schema, in each way that such a change can take. */
class SchemaAdviceTest {

    private static final String LAB = """
            syntax = "proto3";
            import "revtree/options.proto";
            message Lab { repeated User users = 1 [(revtree.child_node) = {key: "name"}]; }
            message Route { string to = 1; }
            message User {
              string name = 1;
              string password = 2;
              string pin = 3;
              string mail = 4;
              repeated Route routes = 5;
              string mode = 6;
            }
            """;

    private static final Pattern CODE = Pattern.compile("(?m) \\[([a-z]+(?:-[a-z]+)+)]$");

    /**
     * A change of the schema with the codes that it gets.
     *
     * @param edit a text of the stored file and its replacement, for the file {@code NEW}; empty for none
     * @param said a part of the advice
     */
    record Hazard(String command, List<String> edit, String said, List<String> codes) {}

    static Stream<Hazard> hazards() {
        return Stream.of(
                hazard("schema --no-unique User.mail", "weaken a rule or a secret of User.mail;", "weakens-schema"),
                hazard("schema --no-secret User.password", "stay sealed", "weakens-schema", "outdates-copies"),
                hazard(
                        "schema --secret User.pin",
                        "another key: old;",
                        "plain-history",
                        "outdates-copies",
                        "outdates-copies"),
                hazard("schema --merge-key User.routes=to", "merge keys of User.routes", "no-effect"),
                new Hazard(
                        "schema --schema NEW",
                        List.of("string mode", "string kind"),
                        "folder config, may have the old names",
                        List.of("outdates-copies")),
                new Hazard(
                        "schema --schema NEW",
                        List.of("= 6;", "= 6; string token = 7 [debug_redact = true];"),
                        "plain text: User.token;",
                        List.of("unmarked-secret")),
                hazard(
                        "migrate --schema NEW --map User.mode:a=b --name modes --secret User.pin",
                        "texts of --map",
                        "plain-history",
                        "migration-step",
                        "locks-out-programs",
                        "outdates-copies",
                        "outdates-copies"));
    }

    private static Hazard hazard(String command, String said, String... codes) {
        return new Hazard(command, List.of(), said, List.of(codes));
    }

    @TempDir
    private Path folder;

    private CommandLineRun local;

    @BeforeEach
    void createTree() {
        local = new CommandLineRun(folder);
        Keyring.generate(folder.resolve("key"));
        local.file("lab.proto", LAB);
        run(
                        local,
                        "init --root Lab --schema NEW --secret User.password --unique User.mail --seal-with "
                                + folder.resolve("key"))
                .succeeds();
        run(local, "add /users name=ann password=hunter2 pin=hunter3 mode=a").succeeds();
        run(local, "branch old").succeeds();
        run(local, "export --split /users/* --dir " + folder.resolve("config")).succeeds();
    }

    private Result run(CommandLineRun shell, String command) {
        return shell.run(Stream.of(command.split(" ", -1))
                .map(word -> word.equals("NEW") ? folder.resolve("lab.proto").toString() : word)
                .toArray(String[]::new));
    }

    private static List<String> codes(String printed) {
        return CODE.matcher(printed).results().map(code -> code.group(1)).toList();
    }

    private static void assertAdvised(Hazard hazard, Result result, int exitCode) {
        String printed = result.out() + result.err();
        assertThat(result.code()).as("%s", result).isEqualTo(exitCode);
        assertThat(codes(printed)).as("%s", result).containsExactlyInAnyOrderElementsOf(hazard.codes());
        assertThat(printed).contains(hazard.said()).doesNotContain("hunter");
        assertThat(result.err().lines()).doesNotHaveDuplicates();
    }

    /** Runs a dry run, and everything that {@code --fail-on} must stop. */
    private void assertStopped(CommandLineRun shell, Hazard hazard) {
        if (!hazard.edit().isEmpty()) {
            local.file(
                    "lab.proto", LAB.replace(hazard.edit().get(0), hazard.edit().get(1)));
        }
        String branches = run(shell, "branch").succeeds().out();
        assertAdvised(hazard, run(shell, hazard.command() + " --dry-run"), 0);
        for (String code : hazard.codes().stream().distinct().toList()) {
            for (String way : List.of("", " --dry-run", " --propose")) {
                Result stopped = run(shell, hazard.command() + " --fail-on " + code + way);
                assertThat(stopped.code()).as("%s", stopped).isOne();
                assertThat(stopped.err()).contains("[" + code + "]", "stopped by " + code);
            }
        }
        assertThat(run(shell, "branch").out()).isEqualTo(branches);
        assertThat(run(shell, "diff old main").out()).isEmpty();
    }

    private void assertNotRepeated(CommandLineRun shell) {
        local.file(
                "lab.proto", run(shell, "schema").out().replace("message Route {", "message Route { string via = 2;"));
        Result later = run(shell, "schema --schema NEW").succeeds();
        assertThat(later.out()).contains("Route.via");
        assertThat(codes(later.err())).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("hazards")
    void aStoreAdvisesInTheDryRunAndTheCommit(Hazard hazard) {
        assertStopped(local, hazard);

        assertAdvised(hazard, run(local, hazard.command() + " --fail-on undoes-commit"), 0);

        assertThat(run(local, "diff old main").out()).isNotEmpty();
        assertNotRepeated(local);
    }

    @ParameterizedTest
    @MethodSource("hazards")
    void aServerAdvisesTheProposerTheReviewerAndTheLander(Hazard hazard) throws IOException {
        try (ServedStore served = new ServedStore(local, null)) {
            CommandLineRun anna = served.shell("anna", Role.ADMIN);
            assertStopped(anna, hazard);

            assertAdvised(hazard, run(anna, hazard.command() + " --propose"), 0);
            assertAdvised(hazard, run(served.shell("rita", Role.READ), "proposals 1"), 0);
            assertThat(run(anna, "land 1 --fail-on " + hazard.codes().get(0)).err())
                    .contains("stopped by");
            assertAdvised(hazard, run(anna, "land 1"), 0);
        }
    }

    @Test
    void aCommitAtAServerHasTheCommandForItsBranchAndADryRunHasNone() throws IOException {
        try (ServedStore served = new ServedStore(local, null)) {
            CommandLineRun anna = served.shell("anna", Role.ADMIN);
            String command = "schema --merge-key User.routes=to --branch old";

            assertThat(run(anna, command + " --dry-run").err())
                    .contains("[no-effect]")
                    .doesNotContain("schema --deep-merge");
            assertThat(run(anna, command).err()).contains("[no-effect]", "revtree schema --deep-merge --branch old");
        }
    }

    @Test
    void aMergeThatBringsASchemaIsAdvised() {
        assertThat(run(local, "schema --no-unique User.mail --branch old").code())
                .isZero();

        assertThat(run(local, "merge old --fail-on weakens-schema").code()).isOne();
        assertThat(codes(run(local, "merge old --dry-run").err())).containsExactly("weakens-schema");
        assertThat(codes(run(local, "merge old").err())).containsExactly("weakens-schema");
    }

    @Test
    void anImportThatMarksAStoredFieldIsAdvisedOnce() {
        String file = local.file("more.yaml", "users: [{name: bob, pin: hunter4, room: a}]")
                .toString();
        String[] command = {"import", file, "--extend", "--secret", "/ users[*].pin"};

        assertThat(new CommandLineRun(folder)
                        .with("REVTREE_FAIL_ON", "plain-history")
                        .run(command)
                        .err())
                .contains("stopped by plain-history");
        assertThat(local.run(command).err()).containsOnlyOnce("keep any plain values of User.pin");
    }

    @Test
    void aRenameNamesThePatternsOfAFolderInTheirNewSpelling() {
        local.file("lab.proto", LAB.replace("User users", "User people"));

        assertThat(run(local, "schema --schema NEW").err()).contains("with --force --split '/people/*'");
    }

    @Test
    void aReviewerOfAPartLearnsNoFolder() throws IOException {
        Path access = local.file("access.yaml", "rules: [{who: [\"token:walt\"], read: [\"/users/ann\"]}]\n");
        try (ServedStore served = new ServedStore(local, access)) {
            assertThat(run(served.shell("anna", Role.ADMIN), "schema --secret User.pin --propose")
                            .err())
                    .contains("folder config");

            assertThat(run(served.shell("walt", Role.READ), "proposals 1").out())
                    .contains("[plain-history]", "exported files may have")
                    .doesNotContain("config");
        }
    }
}
