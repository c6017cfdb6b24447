package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.server.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Gives the stream of {@code export --git} to the installed Git. */
@DisabledOnOs(OS.WINDOWS)
class GitExportTest {

    private static final String SCHEMA = """
            syntax = "proto3";
            package net;
            import "google/protobuf/struct.proto";
            message Root { string title = 1; repeated Dev devs = 2; }
            message Dev { string id = 1; string mtu = 2; string pw = 3; string note = 4; google.protobuf.Struct env = 5; }
            """;

    private static final String[] SPLIT = {"--split", "/", "--split", "/devs/*"};

    @TempDir
    private Path folder;

    private CommandLineRun shell = new CommandLineRun(Path.of(""));

    @BeforeEach
    void init() {
        shell = new CommandLineRun(folder);
        Keyring.generate(folder.resolve("key"));
        run("init --root net.Root --child net.Root.devs=id --schema " + proto(SCHEMA));
    }

    private String proto(String text) {
        return shell.file("net.proto", text).toString();
    }

    /** Runs the words of a line and further arguments, and returns the output. */
    private String run(String line, String... more) {
        Result result = attempt(line, more);
        assertThat(result.code()).as("%s: %s", line, result.err()).isZero();
        return result.out().strip();
    }

    private Result attempt(String line, String... more) {
        return shell.run(
                Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new));
    }

    private void add(String key, String... more) {
        run("add /devs", Stream.concat(Stream.of("id=" + key), Stream.of(more)).toArray(String[]::new));
    }

    private void mark(String field) {
        run("schema --secret " + field + " --seal-with " + folder.resolve("key"));
    }

    private GitRepository exported(String... options) throws IOException {
        return GitRepository.of(folder, attempt("export --git", options));
    }

    /** Checks that an export is refused for a plain value, and returns the commit that it offers. */
    private String offeredAfter(String place, String... options) {
        Result refused = attempt("export --git", options);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.out()).isEqualTo("feature done\n");
        assertThat(refused.err())
                .contains("secrets in plain text, such as " + place)
                .doesNotContain("hunter");
        return refused.err().replaceFirst("(?s).*--from (\\w+).*", "$1");
    }

    @Test
    void eachCommitOfAHistoryWithMergesAMigrationSecretsAPruneAndOddKeysHasTheFilesOfItsExport() throws IOException {
        mark("net.Dev.pw");
        add("a");
        run("set /devs/a mtu=1500 pw=hunter2");
        run("tag first");
        for (String key : List.of("A", ".git", "git~1", "a/b c", "Söhne", "con", "revtree", "x".repeat(200))) {
            add(key);
        }
        run("tag odd");
        run("set / title=pruned");
        run("set / title=too");
        run("branch side");
        run("set /devs/a mtu=9000 --branch side");
        run("rm /devs/A");
        run("merge side");
        run("branch -d side");
        run("migrate --schema " + proto(SCHEMA.replace("string mtu", "uint32 mtu")));
        run("rm /devs/" + "x".repeat(200));
        run("prune --last 5");

        Result export = attempt("export --git", SPLIT);
        GitRepository git = GitRepository.of(folder, export);

        List<String> commits = GitRepository.commitsOf(shell);
        git.assertHasFilesOf(shell, commits, SPLIT);
        assertThat(export.err()).contains("11 commits were pruned");
        assertThat(export.out()).contains("revtree:sealed:").doesNotContain("hunter2");
        assertThat(git.git("rev-list", "--merges", "main")).isEmpty();
        assertThat(git.git("show", "first:config/devs/a.yaml")).contains("mtu: \"1500\"");
        assertThat(git.git("show", "main:config/devs/a.yaml")).contains("mtu: 9000");
        assertThat(git.git("show", "first:schema/net.proto")).contains("  string mtu = 2;");
        assertThat(git.git("show", "main:schema/net.proto")).contains("  uint32 mtu = 2;");
    }

    @Test
    void aCheckoutPlansAsUnchangedAndIsEnoughForANewTree() throws IOException {
        add("a");
        run("set /devs/a mtu=1500");
        run("set / title=lab");

        Path checkout = exported().checkout("main");

        run("plan --exact --prune --exit-code " + checkout.resolve("config"));
        CommandLineRun other = new CommandLineRun(folder.resolve("other"));
        other.run(
                        "init",
                        "--root",
                        "net.Root",
                        "--schema",
                        checkout.resolve("schema/net.proto").toString(),
                        "--include",
                        checkout.resolve("schema").toString())
                .commit();
        assertThat(other.run("apply", "--exact", checkout.resolve("config").toString())
                        .code())
                .isZero();
        assertThat(other.run("export").out().strip()).isEqualTo(run("export"));
    }

    @Test
    void aCommitSendsOnlyItsChangedFilesAndTheManifest() {
        add("a");
        add("b");
        run("set /devs/a mtu=1500");

        String stream = run("export --git");

        assertThat(stream.substring(stream.lastIndexOf("commit refs/heads/main"))
                        .lines()
                        .filter(line -> line.matches("[MD] .*|deleteall")))
                .containsExactly("M 100644 inline config/devs/a.yaml", "M 100644 inline config/revtree.yaml");
    }

    @Test
    void authorsTimesAndMessagesArrive() throws IOException {
        add("a", "--author", "Anna Söhne <anna@example.org>", "-m", "Größe\n\ndone\ndata 3\nApproved-by: ben");
        add("b", "--author", "ben@example.org", "-m", "");
        add("c", "--author", "a <b\nc", "-m", "#");

        GitRepository git = exported();

        assertThat(git.git("log", "-3", "--format=%an|%ae|%cn|%s", "main"))
                .containsExactly(
                        "a %3Cb%0Ac||a %3Cb%0Ac|#",
                        "ben@example.org|ben@example.org|ben@example.org|",
                        "Anna Söhne|anna@example.org|Anna Söhne|Größe");
        assertThat(git.git("log", "-1", "--format=%b", "main~2")).startsWith("done", "data 3", "Approved-by: ben");
        assertThat(run("show main~2"))
                .contains(git.git("log", "-1", "--format=%aI", "main~2").get(0).substring(0, 19));
    }

    @Test
    void tagsThatGitForbidsAreEscapedAndThoseOfOtherBranchesAreNamed() throws IOException {
        Map<String, String> tags = Map.of(
                "v1", "v1",
                "v1/rc", "v1%2Frc",
                "team/größe 100%", "team/größe%20100%",
                "a..b.lock", "a.%2Eb%2Elock",
                ".a/.b.", "%2Ea/%2Eb%2E",
                "/a//b/", "%2Fa/%2Fb%2F",
                "a@{1}^:?*[\\", "a@%7B1}%5E%3A%3F%2A%5B%5C",
                "a b", "a%20b",
                "a%20b", "a%2520b");
        tags.keySet().forEach(tag -> run("tag", tag));
        run("tag", ":".repeat(200));
        run("branch side");
        add("a", "--branch", "side");
        run("tag elsewhere side");

        Result export = attempt("export --git");

        assertThat(GitRepository.of(folder, export).git("tag"))
                .hasSize(tags.size() + 1)
                .containsAll(tags.values());
        assertThat(export.err()).contains("'a b' is a%20b", "their commits are not exported: elsewhere");
        assertThat(exported("--branch", "side").git("rev-parse", "refs/heads/side", "elsewhere"))
                .hasSize(2)
                .satisfies(ids -> assertThat(ids.get(0)).isEqualTo(ids.get(1)));
    }

    @Test
    void aServerGivesTheSameStreamToAReaderOfEverythingAndALaterExportContinuesIt() throws IOException {
        mark("net.Dev.pw");
        add("a");
        run("set /devs/a pw=hunter2 env.port=22");
        GitRepository git = exported();
        List<String> before = git.git("rev-list", "main");
        add("A");
        run("migrate --schema " + proto(SCHEMA.replace("string mtu", "uint32 mtu")));
        run("set / title=lab");
        Result direct = attempt("export --git");
        Path access = shell.file("access.yaml", """
                rules:
                - {who: ["token:rita"], read: ["/**"]}
                - {who: ["token:tom"], read: ["/devs/**"]}
                """);

        try (ServedStore served = new ServedStore(shell, access)) {
            Result ofReader = served.shell("rita", Role.READ).run("export", "--git");
            assertThat(ofReader.code()).as(ofReader.err()).isZero();
            assertThat(ofReader.out()).isEqualTo(direct.out());
            assertThat(ofReader.err()).isEqualTo(direct.err());
            Result partial = served.shell("tom", Role.READ).run("export", "--git", "--split", "/devs/*");
            assertThat(partial.err()).contains("needs the right to read /**");
            assertThat(new GitRepository(folder).fastImport(partial).code()).isNotZero();
        }
        git.fastImport(direct).succeeds();
        assertThat(git.git("rev-list", "main~3")).isEqualTo(before);
    }

    @Test
    void patternsFollowARenamedContainerAndSkipTheTimeBeforeItExisted() throws IOException {
        add("a");
        run("schema --child net.Root.spares=id --schema "
                + proto(SCHEMA.replace("devs = 2;", "hosts = 2; repeated Dev spares = 3;")));

        Result hosts = attempt("export --git --split /hosts/*");

        GitRepository git = GitRepository.of(folder, hosts);
        assertThat(git.git("ls-tree", "-r", "--name-only", "main~1", "config")).contains("config/devs/a.yaml");
        assertThat(git.git("ls-tree", "-r", "--name-only", "main", "config"))
                .containsExactly("config/hosts/a.yaml", "config/revtree.yaml");
        assertThat(hosts.err()).contains("add --split / for the rest");
        assertThat(exported("--split", "/spares/*").git("ls-tree", "--name-only", "main~1"))
                .containsExactly("schema");
        assertThat(attempt("export --git --split /hots/*").err()).contains("hots");
    }

    @Test
    void plainValuesBeforeAMarkAreRefusedAndTheOfferedExportHasNone() throws IOException {
        add("a");
        run("set /devs/a pw=hunter2");
        run("set / title=lab");
        mark("net.Dev.pw");
        add("b");

        String first = offeredAfter("/devs/a pw");

        Result export = attempt("export --git --from", first);
        assertThat(export.out()).doesNotContain("hunter2");
        assertThat(export.err().lines()).singleElement().asString().contains("1 sealed secret");
        GitRepository.of(folder, export)
                .assertHasFilesOf(shell, GitRepository.commitsOf(shell).subList(4, 6), SPLIT);
        assertThat(offeredAfter("/devs/a pw", "--from", first + "~1")).isEqualTo(first);
        assertThat(run("export --git --from " + first + "~1 --split /devs/b")).doesNotContain("hunter2");
    }

    @Test
    void aSecretThatAMigrationHasDroppedStillCountsUntilThen() {
        add("a");
        run("set /devs/a pw=hunter2");
        run("branch old");
        mark("net.Dev.pw");
        String dropped = SCHEMA.replace("string pw = 3;", "");
        run("migrate --drop Dev.pw --schema " + proto(dropped));
        run("schema --schema " + proto(dropped.replace("string note", "string pw = 9; string note")));
        run("set /devs/a pw=vault:a");

        assertThat(run("export --git --from " + offeredAfter("/devs/a pw")))
                .contains("vault:a")
                .doesNotContain("hunter2");
        assertThat(offeredAfter("/devs/a pw", "--branch", "old")).contains("mark the field on this branch");
    }

    @Test
    void aMergeNamesTheAuthorsOfTheCommitsThatItBrings() throws IOException {
        add("a", "--author", "early");
        run("branch side");
        add("b", "--branch", "side", "--author", "ben");
        add("c", "--author", "on-main");
        run("merge main --branch side --author anna");
        add("d", "--branch", "side", "--author", "Cleo <cleo@example.org>");
        add("e");
        run("merge side --author anna", "-m", "Land\n\nApproved-by: dora");

        assertThat(exported().git("log", "-1", "--format=%an%n%(trailers)", "main"))
                .containsExactly(
                        "anna",
                        "Approved-by: dora",
                        "Co-authored-by: Cleo <cleo@example.org>",
                        "Co-authored-by: ben <>",
                        "");
    }

    @Test
    void branchesWhoseNamesClashInGitFitIntoOneRepository() throws IOException {
        run("branch old");
        run("branch old/fix");
        GitRepository git = exported("--branch", "old");

        Result second = attempt("export --git --branch old/fix");

        git.fastImport(second).succeeds();
        assertThat(second.err()).contains("'old/fix' is old%2Ffix");
    }

    @Test
    void theExportCountsTheSealedSecretsOfItsNewestCommit() {
        mark("net.Dev.pw");
        add("a");
        assertThat(attempt("export --git").err()).isEmpty();

        Stream.of("b", "c", "d", "e").forEach(key -> add(key, "pw=hunter2"));
        run("set /devs/b pw=hunter3");
        run("set /devs/c pw=");
        run("rm /devs/d");

        assertThat(attempt("export --git").err()).contains("has 2 sealed secrets", "--reveal");
        assertThat(attempt("export --git --split /").err()).contains("has 2 sealed secrets");
    }

    @Test
    void theGuideShowsTheRefusal() throws IOException {
        run("schema --schema " + proto(SCHEMA.replace("devs", "devices").replace("string pw", "string password")));
        run("add /devices id=olt-01 password=hunter2");
        mark("net.Dev.password");
        ShownSession.Step shown =
                ShownSession.below("guides/leaving.md", "## Secrets").steps().get(0);

        Result refused = shown.run(shell, command -> command);

        assertThat(shown.matches(new Result("", 1, "", refused.err())))
                .as(refused.err())
                .isTrue();
        assertThat(new GitRepository(folder).fastImport(refused).err()).contains("stream ends early");
    }

    @Test
    void aPlainValueIsFoundAfterItsRemovalARenameAndAMove() {
        add("a");
        run("set /devs/a pw=hunter2");
        String cleared = run("set /devs/a pw=");
        String renamed = SCHEMA.replace("string pw", "string password");
        run("schema --schema " + proto(renamed));
        mark("net.Dev.password");
        assertThat(cleared).startsWith(offeredAfter("/devs/a password"));

        run("set /devs/a note=hunter3");
        run("migrate --move Dev.note=login.token --schema "
                + proto(renamed.replace("string note = 4;", "Login login = 6;")
                        + "message Login { string token = 1; }"));
        String moved = run("set /devs/a login.token=");
        mark("net.Login.token");
        assertThat(moved).startsWith(offeredAfter("/devs/a login.token"));
    }

    @Test
    void aPlainValueThatOnlyAMigrationLeadsToASecretIsFound() {
        add("a");
        run("set /devs/a note=hunter2");
        String cleared = run("set /devs/a note=");
        run("migrate --move Dev.note=login.token --schema "
                + proto(SCHEMA.replace("string note = 4;", "Login login = 6;")
                        + "message Login { string token = 1; }"));
        mark("net.Login.token");

        assertThat(cleared).startsWith(offeredAfter("/devs/a login.token"));
    }

    @Test
    void aNumberInSecretFreeJsonAndABranchWithoutTheMarkAreRefused() {
        add("a");
        run("set /devs/a env.pin=1234");
        run("branch old");
        run("set /devs/a env=null");
        mark("net.Dev.env");

        assertThat(offeredAfter("/devs/a env.pin")).matches("[0-9a-f]{12}");
        assertThat(offeredAfter("/devs/a env.pin", "--branch", "old")).contains("mark the field on this branch");
    }

    @Test
    void optionsThatCannotApplyAreRefused() {
        run("branch side");
        add("a", "--branch", "side");

        attempt("export --git --reveal").fails(2, "keeps secrets sealed");
        attempt("export --git --at main").fails(2, "--branch and --from");
        attempt("export --git --dir out").fails(2, "writes no folder");
        attempt("export --from main").fails(2, "add --git");
        assertThat(attempt("export --git --from side").err()).contains("is not in the log of main");
        shell.onTerminal().run("export", "--git").fails(2, "| git -C DIR fast-import");
    }
}
