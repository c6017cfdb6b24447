package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for the shell as the client of a server, which serves the branch live. Each test changes other nodes. */
@Tag("ci")
class ServerOptionTest {

    private static final String OLT = "/devices/olt-1";

    @TempDir
    private static Path folder;

    private static ServedTree served;

    private CommandLineRun revtree;

    @BeforeAll
    static void serve() throws IOException {
        served = new ServedTree(folder, "live");
    }

    @BeforeEach
    void connect() {
        revtree = served.client().with("TMPDIR", folder.toString());
    }

    @AfterAll
    static void stop() {
        served.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get /devices --deep --format yaml",
                "get /devices/none",
                "get / --at none",
                "ls /devices/olt-1",
                "find /devices/* kind=ONU",
                "find /devices/* kind",
                "export",
                "log --long",
                "show",
                "diff main~1 /devices",
                "diff main~1 --json-patch",
                "blame /devices/olt-1",
                "schema",
                "branch",
                "watch /notes/* --state -n 3",
                "watch /notes/* --from main~1 -n 1"
            })
    void aReadTokenGetsTheOutputAndExitCodeOfTheStore(String command) {
        String[] words = (command + " --branch main").split(" ");
        assertThat(revtree.with("REVTREE_TOKEN", served.reader()).run(words))
                .isEqualTo(served.direct().run(words));
    }

    @Test
    void aServerTakesNoKeyFileFromItsCaller() {
        revtree.with("REVTREE_KEY_FILE", folder.resolve("absent.key").toString());

        revtree.run("set", "/", "name=keyless", "--dry-run", "--key-file", "absent.key")
                .fails(2, "leave out --key-file");
        assertThat(revtree.run("set", "/", "name=keyless", "--dry-run").err())
                .startsWith("change ")
                .hasLineCount(1);
    }

    @Test
    void aReadTokenCannotCommit() {
        revtree.with("REVTREE_TOKEN", served.reader()).run("set", "/", "name=x").fails(1, "write");
    }

    @Test
    void editRefusesAReadTokenBeforeTheUserTypes() {
        Path opened = folder.resolve("opened");
        revtree.with("REVTREE_TOKEN", served.reader()).with("EDITOR", "touch '" + opened + "'");

        revtree.run("edit", OLT).fails(1, "rita has the role read");

        assertThat(opened).doesNotExist();
    }

    @Test
    void theCallerIsTheAuthor() {
        revtree.run("set", "/", "name=mine").commit();

        assertThat(revtree.run("log", "-n", "1").out()).endsWith("\tanna\tset / name\n");
        revtree.run("set", "/", "name=x", "--author", "eve").fails(2, "leave out --author");
        revtree.run("edit", "/", "--author", "eve", "--dry-run").fails(2, "leave out --author");
    }

    @Test
    void withoutTheOptionBranchTheServedOneIsMeant() {
        String id = revtree.run("add", "/devices", "id=served").commit();

        served.direct().run("get", "/devices/served", "--branch", "live").succeeds();
        revtree.run("get", "/devices/served", "--branch", "main").fails(1, "/devices/served");
        assertThat(revtree.run("show").out()).startsWith("commit " + id);
        assertThat(revtree.run("diff", "main").out()).contains("+ /devices/served");
        revtree.run("tag", "--branch", "none").fails(1, "none");
    }

    @Test
    void anUnexpectedChangeIsPrintedAsItWouldBe() {
        CommandLineRun.Result refused = revtree.run("set", OLT, "model=m", "--expect", "0".repeat(64));

        assertThat(refused.out()).isEqualTo("~ /devices/olt-1 model: unset -> \"m\"\n");
        assertThat(refused.code()).isEqualTo(1);
        revtree.run("set", OLT, "model=m", "--expect", refused.changeId()).commit();
    }

    @Test
    void editShowsConflictsInPlace() {
        revtree.with("EDITOR", "sed -i s/Söhne/mine/");
        String kept =
                revtree.run("edit", "/adapters/xgs", "--dry-run").err().replaceAll("(?s).*--resume (\\S+).*", "$1");
        revtree.run("set", "/adapters/xgs", "vendor=theirs").commit();

        revtree.onTerminal().with("EDITOR", "sed -i '/^<<<<<<< live/,/^=======/d; /^>>>>>>>/d'");
        revtree.run("edit", "--resume", kept).commit();

        assertThat(revtree.run("get", "/adapters/xgs").out()).contains("mine");
    }

    @Test
    void storeAndServerAreRefusedTogetherUnlessAnOptionChooses() {
        String store = "rocksdb:" + served.direct().store();
        revtree.run("ls", "--store", store, "--server", served.url()).fails(2, "either --store or --server");
        revtree.with("REVTREE_STORE", store).run("ls").fails(2, "REVTREE_STORE and REVTREE_SERVER are both set");

        revtree.with("REVTREE_STORE", "nothing:")
                .run("ls", "--server", served.url())
                .succeeds();
        revtree.with("REVTREE_SERVER", "nothing:").run("ls", "--store", store).succeeds();
        revtree.run("ls", "--store", store, "--token-file", "token").fails(2, "--token-file works only with --server");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "init --schema a.proto --root A",
                "backup somewhere",
                "copy --from memory: --to memory:",
                "prune --last 1",
                "gc",
                "verify",
                "compress",
                "upgrade",
                "serve --listen 0"
            })
    void aCommandThatNeedsTheStoreSaysSo(String command) {
        revtree.run((command + " --server " + served.url()).split(" "))
                .fails(2, "needs the store", "--server", "--store https://HOST");
    }

    @Test
    void theVariableIsNamedIfItChoseTheServer() {
        revtree.run("gc").fails(2, "gc needs the store itself", "REVTREE_SERVER");
    }

    @Test
    void aTokenFileIsReadAsPeopleSaveItAndWinsOverTheVariable() throws IOException {
        Path file = folder.resolve("token");
        revtree.with("REVTREE_TOKEN", "wrong");
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.writeString(file, "\uFEFF" + served.reader() + " \r\n\r\n", charset);
            revtree.run("ls", "--token-file", file.toString()).succeeds();
        }
    }

    @Test
    void aFileWithMoreOrLessThanATokenIsRefusedAndNotShown() {
        for (String content : List.of("\n", "# anna\n" + served.writer())) {
            CommandLineRun.Result refused = revtree.run(
                    "ls", "--token-file", revtree.file("odd", content).toString());
            refused.fails(2, "odd must hold one token");
            assertThat(refused.err()).doesNotContain(served.writer());
        }
        revtree.run("ls", "--token-file", folder.resolve("absent").toString()).fails(1, "absent cannot be read");
    }

    @Test
    void aSuggestedCommandHasTheServerAndNoToken() {
        revtree.run("branch", "gone").prints();
        revtree.run("branch", "-d", "gone").prints();
        assertThat(revtree.run("branch", "--deleted")).isEqualTo(served.direct().run("branch", "--deleted"));
        assertThat(revtree.run("branch", "--deleted", "--server", served.url()).out())
                .endsWith(" --server " + served.url() + "\n");

        Path file = revtree.file("anna", served.writer());
        revtree.with("EDITOR", "sed -i s/first/1st/");
        assertThat(revtree.run("edit", "/notes/0", "--dry-run", "--token-file", file.toString())
                        .err())
                .endsWith(" --server " + served.url() + " --token-file " + file + "\n")
                .doesNotContain(served.writer());
    }

    @Test
    void completionAsksTheServer() {
        revtree.run("__complete", "--", "words", "get", OLT + "/ports/1").prints(OLT + "/ports/1", OLT + "/ports/10");

        String file = revtree.file("rita", served.reader()).toString();
        revtree.with("REVTREE_SERVER", "")
                .with("REVTREE_TOKEN", "")
                .run("__complete", "--", "words", "merge", "--server", served.url(), "--token-file", file, "li")
                .prints("live");
    }

    @Test
    void theStartLoadsNoClassOfAnEngine() throws Exception {
        Path log = folder.resolve("classes");
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Xlog:class+load:file=" + log + ":none"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of("set", "/devices/onu%2F2", "vlan=9", "--server", served.url()));

        ProgramRun.of(folder, command, Map.of("REVTREE_TOKEN", served.writer())).succeeds();

        assertThat(Files.readAllLines(log).stream().map(line -> line.split(" ", 2)[0]))
                .contains("io.revtree.service.client.ServerClient")
                .doesNotContain("io.revtree.ConfigRoot", "io.revtree.store.KvStores")
                .filteredOn(name -> name.matches(
                        "(io.revtree.store.(memory|rocksdb|redis|cassandra|consul|etcd|postgres)|io.revtree.server"
                                + "|org.rocksdb|redis|com.datastax|io.grpc|io.netty|org.eclipse.jetty)\\..*"))
                .isEmpty();
    }

    @Test
    void theExampleOfTheManualCommits() throws IOException {
        revtree.run("add", "/devices", "id=olt-01").commit();
        String page = Files.readString(Path.of("../docs/reference/command-line.md"));
        int start = page.indexOf("export REVTREE_SERVER=");
        List<String> commands = page.substring(start, page.indexOf("```", start))
                .lines()
                .filter(line -> line.startsWith("revtree "))
                .map(line -> line.replaceAll("^revtree | +#.*", ""))
                .toList();

        String id = "";
        for (String command : commands) {
            CommandLineRun.Result result =
                    revtree.run(command.replace("CHANGE", id).split(" "));
            assertThat(result.code()).as("%s: %s", command, result.err()).isZero();
            id = command.contains("--dry-run") ? result.changeId() : id;
        }
        assertThat(revtree.run("get", "/devices/olt-01").out()).contains("\"vlan\": 7");
    }
}
