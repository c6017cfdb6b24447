package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of {@code plan} and {@code apply}, with a store and through a server. */
@SuppressWarnings("NullAway.Init") // each test begins with a tree
class PlanScenarioTest {

    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private @Nullable ServedTree served;

    /** Creates a tree with the devices a, b and c, and the folder {@code config} that has applied them. */
    private void begin(String door) throws IOException {
        if (door.equals("server")) {
            served = new ServedTree(folder, "main");
            revtree = served.client();
        } else {
            revtree = new CommandLineRun(folder).init();
        }
        revtree.file("config/revtree.yaml", "name: config\npatterns: ['/devices/*']\n");
        Stream.of("a", "b", "c").forEach(id -> device(id, "vlan: 1"));
        assertThat(run("apply config --exact --prune").code()).isZero();
    }

    @AfterEach
    void stopServer() {
        if (served != null) {
            served.close();
        }
    }

    private void device(String id, String fields) {
        revtree.file("config/devices/" + id + ".yaml", "id: " + id + "\n" + fields + "\n");
    }

    private Result run(String command) {
        return run(command.split(" "));
    }

    /** Runs a command whose files are in the folder of the test, and leaves that folder out of its output. */
    private Result run(String[] words) {
        Result result = revtree.run(Stream.of(words)
                .map(word -> word.equals("config") || word.endsWith(".plan")
                        ? folder.resolve(word).toString()
                        : word)
                .toArray(String[]::new));
        String prefix = folder + folder.getFileSystem().getSeparator();
        return new Result(
                result.command(),
                result.code(),
                result.out().replace(prefix, ""),
                result.err().replace(prefix, ""));
    }

    private String vlan(String id) {
        return run("get /devices/" + id + " --field vlan").succeeds().out().strip();
    }

    private String head() {
        return run("log -n 1 --long").succeeds().out().substring(0, 64);
    }

    private void deleteFolder() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("config"))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "server"})
    void aHotfixAfterThePlanIsNotUndone(String door) throws IOException {
        begin(door);
        device("a", "vlan: 2");
        run("plan config --out change.plan")
                .previews(
                        "Changes:",
                        "~ /devices/a vlan: 1 -> 2",
                        "",
                        "Plan for config on main: 0 to add, 1 to change, 0 to remove.");
        run("set /devices/b vlan=99").commit();

        Result applied = run("apply change.plan -m reviewed");

        assertThat(applied.out()).isEqualTo(head() + "\n");
        assertThat(applied.err()).isEqualTo("revtree: drift stays in 1 node; revtree plan lists it [keeps-drift]\n");
        assertThat(run("log -n 1").out()).contains("reviewed");
        assertThat(List.of(vlan("a"), vlan("b"))).containsExactly("2", "99");
        CommandLineRun.Result after = run("plan config --exit-code");
        assertThat(after.code()).isZero();
        assertThat(after.out().lines())
                .containsExactly(
                        "Drift that stays (from the files to the tree):",
                        "~ /devices/b vlan: 1 -> 99",
                        "",
                        "Plan for config on main: no changes; 1 node with drift.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "server"})
    void aPlanWhoseNodesHaveChangedCommitsNothing(String door) throws IOException {
        begin(door);
        device("a", "vlan: 2");
        String planned = run("plan config --out change.plan").changeId();
        String hotfix = run("set /devices/a vendor=Acme").commit();

        for (String command : List.of("apply change.plan", "apply change.plan --dry-run")) {
            Result refused = run(command);
            assertThat(refused.code()).isOne();
            assertThat(refused.out()).isEqualTo("~ /devices/a vlan: 1 -> 2\n");
            assertThat(refused.changeId()).isNotEqualTo(planned);
            assertThat(refused.err()).contains("change.plan is out of date", "plan again");
        }
        assertThat(head()).isEqualTo(hotfix);

        run("set /devices/a vlan=99").commit();
        Result conflict = run("apply change.plan");
        conflict.isConflict("! /devices/a vlan: base 1, ours 99, theirs 2");
        assertThat(conflict.err()).contains("plan again").doesNotContain("--take");
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "server"})
    void aPlanLandsOnceButTheSameChangeCanBePlannedAgain(String door) throws IOException {
        begin(door);
        device("a", "vlan: 2");
        String id = run("plan config --out first.plan").changeId();
        String commit = run("apply first.plan").commit();
        run("set /devices/a vlan=1").commit();
        assertThat(run("plan config --exact --out second.plan").changeId()).isEqualTo(id);
        deleteFolder();

        for (String command : List.of("apply first.plan", "apply first.plan --dry-run")) {
            Result again = run(command);
            assertThat(again.code()).isZero();
            assertThat(again.out()).isEmpty();
            assertThat(again.err()).contains("already applied, by commit " + commit);
        }
        assertThat(vlan("a")).isEqualTo("1");

        run("apply second.plan").commit();
        assertThat(vlan("a")).isEqualTo("2");
    }

    @Test
    @Tag("ci")
    void aPlanThatWasTakenBackComesAgain() throws IOException {
        begin("server");
        device("a", "vlan: 2");
        run("plan config --out change.plan").changeId();
        assertThat(run("apply change.plan --confirm-within 10m").code()).isZero();
        assertThat(run("apply change.plan --confirm-within 10m").err()).contains("already applied");
        assertThat(run("rollback").code()).isZero();
        assertThat(vlan("a")).isEqualTo("1");

        CommandLineRun.Result again = run("apply change.plan");
        assertThat(again.code()).isZero();
        assertThat(again.out()).matches("[0-9a-f]{64}\n");
        assertThat(again.err()).hasLineCount(1).contains("repeats commit", "by anna", "rolled back");

        assertThat(vlan("a")).isEqualTo("2");
    }

    @Test
    void conflictsAndViolationsHaveTheirLinesAndSaveNoPlan() throws IOException {
        begin("server");
        device("a", "vlan: 2");
        run("set /devices/a vlan=99").commit();

        Result conflict = run("plan config --out change.plan --exit-code");

        assertThat(conflict.code()).isOne();
        assertThat(conflict.out())
                .contains("! config/devices/a.yaml:2:7: /devices/a vlan: base 1, ours 99, theirs 2\n");
        assertThat(conflict.err()).contains("1 conflict; change.plan was not written", "--take");
        assertThat(run("apply config").out())
                .isEqualTo("! config/devices/a.yaml:2:7: /devices/a vlan: base 1, ours 99, theirs 2\n");

        device("b", "# too high\nvlan: 5000");
        Result violation = run("plan config --out change.plan --take theirs");

        assertThat(violation.code()).isOne();
        assertThat(violation.out()).contains("! config/devices/b.yaml:3:7: /devices/b vlan: a VLAN is at most 4094");
        assertThat(folder.resolve("change.plan")).doesNotExist();
        assertThat(run("apply config --take theirs").out()).startsWith("! config/devices/b.yaml:3:7: ");

        device("b", "vlan: 1");
        run("plan config --out change.plan --take theirs:/devices/a").changeId();
        run("apply change.plan").commit();
        assertThat(vlan("a")).isEqualTo("2");
        assertThat(run("apply change.plan").err()).contains("already applied");
    }

    @Test
    void removalsAreListedUntilTheyAreAskedFor() throws IOException {
        begin("store");
        Files.delete(folder.resolve("config/devices/c.yaml"));
        CommandLineRun.Result plan = run("plan config --exit-code");
        assertThat(plan.code()).isZero();
        assertThat(plan.err()).contains("1 node without a file stays", "[keeps-drift]");
        assertThat(plan.out().lines())
                .containsExactly(
                        "Removals that need --prune:",
                        "- /devices/c",
                        "",
                        "Plan for config on main: no changes; 1 removal not made.");
        assertThat(run("apply config").err()).contains("1 node without a file stays");
        assertThat(run("plan config --prune --out change.plan --exit-code").code())
                .isEqualTo(4);
        assertThat(run("apply change.plan --prune").err()).contains("/devices/c", "[removes-nodes]");
        run("ls /devices").prints("a", "b");

        Files.delete(folder.resolve("config/devices/a.yaml"));
        Files.delete(folder.resolve("config/devices/b.yaml"));
        assertThat(run("plan config --prune").out())
                .contains("need --allow-empty:", "- /devices/*\n")
                .doesNotContain("--prune");
        assertThat(run("apply config --prune").err()).contains("--allow-empty");
        run("ls /devices").prints("a", "b");
        assertThat(run("apply config --prune --allow-empty").err()).contains("removes 2 nodes");
        run("ls /devices").prints();
    }

    @Test
    void aReaderFindsDriftByTheExitCodeAndCannotApply() throws IOException {
        begin("server");
        ServedTree tree = Objects.requireNonNull(served);
        List<Integer> codes = new ArrayList<>();
        for (String edit : List.of(
                "set / name=uncovered",
                "set /devices/a vlan=9",
                "set /devices/a vlan=1",
                "add /devices id=stranger",
                "rm /devices/stranger",
                "rm /devices/c")) {
            revtree.with("REVTREE_TOKEN", tree.writer());
            run(edit).commit();
            revtree.with("REVTREE_TOKEN", tree.reader());
            codes.add(run("plan config --exact --prune --exit-code").code());
        }

        assertThat(codes).containsExactly(0, 4, 0, 4, 0, 4);
        run("apply config --exact").fails(1, "rita has the role read");
    }

    @Test
    void aSavedPlanIsRefusedWhereItWasNotMeant() throws IOException {
        begin("store");
        device("a", "vlan: 2");
        run("plan config --out change.plan").changeId();
        String saved = Files.readString(folder.resolve("change.plan"));
        run("branch lab").prints();
        String head = head();

        for (String option : List.of("--prune", "--exact", "--allow-empty", "--take ours", "--expect " + head)) {
            run("apply change.plan " + option).fails(2, "change.plan was planned ", option.split(" ", -1)[0]);
        }
        run("apply change.plan --branch lab").fails(1, "for the branch main, not for lab");
        new CommandLineRun(folder.resolve("other"))
                .init()
                .run("apply", folder.resolve("change.plan").toString())
                .fails(1, "a plan for another tree");
        for (String text :
                List.of(saved.replace("\"vlan\":2", "\"vlan\":3"), saved.substring(0, 200), saved.substring(0, 20))) {
            revtree.file("odd.plan", text);
            run("apply odd.plan").fails(1, "odd.plan is damaged");
        }
        revtree.file("odd.plan", saved.replace("revtree plan 1", "revtree plan 2"));
        run("apply odd.plan").fails(1, "a newer Revtree");
        revtree.file("odd.plan", "vlan: 2");
        run("apply odd.plan").fails(1, "neither a folder nor a saved plan");
        run("apply absent.plan").fails(1, "absent.plan cannot be read");
        assertThat(head()).isEqualTo(head);

        revtree.file("windows.plan", saved.replace("\n", "\r\n"));
        run("apply windows.plan").commit();
    }

    @Test
    void aSavedPlanHasSealedSecretsAndNoPlainOne() throws IOException {
        begin("store");
        String key = folder.resolve("tree.key").toString();
        revtree.run("keygen", key);
        assertThat(revtree.run("schema", "--secret", "access.Device.snmp_community", "--seal-with", key)
                        .code())
                .isZero();
        device("a", "vlan: 1\nsnmp_community: correct-horse");

        Result refused = run("plan config --out change.plan");

        assertThat(refused.err()).contains("revtree seal");
        assertThat(refused.toString()).doesNotContain("correct-horse");
        assertThat(folder.resolve("change.plan")).doesNotExist();

        String sealed = revtree.runWith("correct-horse", "seal", "/devices/a", "snmp_community")
                .out();
        device("a", "vlan: 1\nsnmp_community: " + sealed);
        assertThat(run("plan config --out change.plan").out()).contains("snmp_community: secret set");
        assertThat(folder.resolve("change.plan")).content().doesNotContain("correct-horse");
        run("apply change.plan").commit();
        assertThat(run("get /devices/a --reveal --key-file " + key).out()).contains("correct-horse");
    }

    @Test
    void theManualShowsWhatTheCommandsDo() throws IOException {
        begin("store");
        device("a", "vlan: 2");
        run("set /devices/b vlan=99").commit();
        Files.delete(folder.resolve("config/devices/c.yaml"));
        String page = Files.readString(Path.of("../docs/guides/files.md"));

        List<Result> results = page.substring(0, page.indexOf("## New fields"))
                .lines()
                .filter(line -> line.matches("revtree (plan|apply) .*"))
                .map(line -> run(ShownCommand.arguments(line)))
                .toList();

        assertThat(results).extracting(Result::code).containsExactly(0, 0, 4);
        assertThat(page).contains("```\n" + results.get(0).out() + "```");
        run("ls /devices").prints("a", "b", "c");
    }

    @Test
    void aLongRunShowsItsProgressOnStderr() throws IOException {
        begin("store");
        revtree.withConstantProgress();

        Result plan = run("plan config");

        assertThat(plan.err()).contains("revtree: compared 3 of 3 files\n");
        assertThat(plan.out()).isEqualTo("Plan for config on main: no changes.\n");
    }

    @Test
    void aDocumentInPlaceOfTheFileOfANodeIsRefused() throws IOException {
        begin("store");
        revtree.file("config/devices/notes.txt", "hello");
        revtree.file("config/devices/a.md", "hello");
        Files.move(folder.resolve("config/devices/b.yaml"), folder.resolve("config/devices/b.txt"));

        assertThat(run("apply config --prune").err()).contains("b.txt: the file of a node ends in", "has 1 error");
    }

    @Test
    void aPartOfAFolderLeadsToTheWhole() throws IOException {
        begin("store");
        for (String part : List.of("config/devices", "config/devices/a.yaml")) {
            for (String command : List.of("plan", "apply")) {
                run(new String[] {command, folder.resolve(part).toString()})
                        .fails(1, "name config, which has revtree.yaml");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "server"})
    @Tag("ci")
    void onlyTheFolderItselfExportsOtherPatternsUnderItsName(String door) throws IOException {
        begin(door);
        Path look = folder.resolve("look/config");

        revtree.run("export", "--dir", look.toString(), "--split", "/").fails(1, "other patterns", "--name");

        assertThat(look).doesNotExist();
        revtree.run("export", "--dir", look.toString(), "--split", "/devices/*").succeeds();
        assertThat(run("export --dir config --split /devices/a").succeeds().err())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "server"})
    void aNodeThatIsLeftToAnotherFolderIsNamed(String door) throws IOException {
        begin(door);
        revtree.file("second/revtree.yaml", "name: second\npatterns: [/devices/b]\n");
        revtree.file("second/devices/b.yaml", "vlan: 2");
        revtree.run("apply", folder.resolve("second").toString(), "--exact").commit();
        Files.delete(folder.resolve("config/devices/b.yaml"));

        assertThat(run("plan config --prune").out()).contains("  /devices/b\n", "1 node left to another folder");
        assertThat(run("apply config --prune").err()).contains("another folder has applied 1 node without a file");
        assertThat(vlan("b")).isEqualTo("2");
    }
}
