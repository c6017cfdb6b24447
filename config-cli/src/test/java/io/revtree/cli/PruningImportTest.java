package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the import of a directory does with the nodes that have no file. */
class PruningImportTest {
    private final Path folder;
    private final InferShell shell;
    private final CommandLineRun revtree;
    private final String all;
    private final String hosts;

    /** Runs once, while a server checks a commit. */
    private final AtomicReference<Runnable> colleague = new AtomicReference<>(() -> {});

    PruningImportTest(@TempDir Path folder) {
        this.folder = folder;
        shell = new InferShell(folder);
        revtree = shell.revtree;
        all = folder.resolve("in").toString();
        hosts = folder.resolve("in/hosts").toString();
        revtree.file("net.proto", """
    syntax = "proto3";
    import "revtree/options.proto";
    import "revtree/rules.proto";
    message Net {
      repeated Group groups = 1 [(revtree.child_node) = {key: "id"}];
      repeated Host hosts = 2 [(revtree.child_node) = {key: "id"}];
    }
    message Group {
      option (revtree.inherits) = "base";
      string id = 1;
      string base = 2 [(revtree.refers_to) = "/groups"];
      optional uint32 mtu = 3;
    }
    message Host {
      option (revtree.inherits) = "/groups/all,groups";
      string id = 1;
      repeated string groups = 2 [(revtree.refers_to) = "/groups"];
      optional uint32 mtu = 3;
      repeated Port ports = 4 [(revtree.child_node) = {key: "id"}];
    }
    message Port { string id = 1; Link link = 2; }
    message Link { map<string, string> peers = 1 [(revtree.refers_to) = "../../../../hosts"]; }
    """);
        revtree.file("tree.yaml", """
    groups: [{id: all}, {id: base}, {id: web, base: base}, {id: db}, {id: spare}]
    hosts: [{id: a, groups: [web]}, {id: b, groups: [db]}, {id: c/1, ports: [{id: p}]}]
    """);
        shell.run("revtree init --schema net.proto --root Net");
        shell.run("revtree import tree.yaml");
        revtree.file("in/hosts/a.yaml", "{groups: [web], mtu: 9000}");
    }

    @Test
    void withoutPruneTheNodesStayAndAreNamed() {
        Result stopped = revtree.run("import", hosts, "/hosts", "--fail-on", "keeps-nodes");
        assertThat(stopped.code()).as(stopped.err()).isEqualTo(1);

        assertThat(succeed(revtree, "import", hosts, "/hosts"))
                .isEqualTo("revtree: nodes without a file stay: /hosts/b, /hosts/c%2F1;"
                        + " --prune removes those to which nothing refers [keeps-nodes]\n");
        revtree.run("ls", "/hosts").prints("a", "b", "c%2F1");
        assertThat(succeed(revtree, "import", hosts, "/hosts")).contains("nothing changed", "[keeps-nodes]");
    }

    @Test
    void onlyTheFirstOfManyNodesAreNamed() {
        revtree.file(
                "t.csv",
                IntStream.range(100, 400).mapToObj(i -> "h" + i).collect(Collectors.joining("\n", "id\n", "")));
        shell.run("revtree import t.csv /hosts");

        assertThat(succeed(revtree, "import", hosts, "/hosts")).contains("/hosts/h102 and others;");
    }

    @Test
    void pruneRemovesThemInTheSameCommitAndNamesThem() {
        String before = revtree.run("export").out();
        Result preview = revtree.run("import", hosts, "/hosts", "--prune", "--dry-run");
        assertThat(preview.out()).contains("- /hosts/b", "/hosts/a mtu");
        assertThat(revtree.run("import", hosts, "/hosts", "--prune", "--fail-on", "removes-nodes")
                        .code())
                .isEqualTo(1);

        revtree.run("import", hosts, "/hosts", "--prune", "--expect", preview.changeId())
                .removesNodes("/hosts/b, /hosts/c%2F1");

        revtree.run("ls", "/hosts").prints("a");
        assertThat(revtree.run("ls", "/groups").lines()).hasSize(5);
        assertThat(revtree.run("export", "--at", "main~1").out()).isEqualTo(before);
        revtree.run("import", hosts, "/hosts", "--prune").isNote("nothing changed");
    }

    @Test
    void theLayersOfRemainingHeirsStay() {
        revtree.file("in/groups/new.yaml", "mtu: 1");

        assertThat(succeed(revtree, "import", all + "/groups", "/groups", "--prune"))
                .contains("refer to them: /groups/all, /groups/base, /groups/db, /groups/web;", "[keeps-nodes]");
        revtree.run("ls", "/groups").prints("all", "base", "db", "new", "web");

        succeed(revtree, "import", all, "--prune");
        revtree.run("ls", "/groups").prints("all", "base", "new", "web");
    }

    @Test
    void theFilesDecideWhatTheirNodesReferTo() {
        revtree.file("in/groups/all.yaml", "mtu: 1");
        revtree.file("in/hosts/a.yaml", "{groups: [spare], ports: [{id: p, link: {peers: {x: c/1}}}]}");

        succeed(revtree, "import", all, "--prune");

        revtree.run("ls", "/groups").prints("all", "spare");
        revtree.run("ls", "/hosts").prints("a", "c%2F1");
    }

    @Test
    void nodesThatOnlyReferToEachOtherAreRemoved() {
        revtree.run("set", "/hosts/c%2F1/ports/p", "link.peers.x=b").commit();
        revtree.run("add", "/hosts/b/ports", "id=p", "link.peers.x=c/1").commit();

        succeed(revtree, "import", hosts, "/hosts", "--prune");

        revtree.run("ls", "/hosts").prints("a");
    }

    @Test
    void aSkippedEntryWithItsNameKeepsANode() {
        revtree.file("in/hosts/c%2F1/ports/p.yaml", "{}");

        assertThat(succeed(revtree, "import", hosts, "/hosts", "--prune")).contains("[ignores-input]");

        revtree.run("ls", "/hosts").prints("a", "c%2F1");
    }

    @Test
    void aFileWithAMistypedEndingKeepsItsNode() {
        revtree.file("in/hosts/c%2F1.ymal", "{}");

        assertThat(succeed(revtree, "import", hosts, "/hosts", "--prune"))
                .contains("a skipped entry has their name: /hosts/c%2F1;");

        revtree.run("ls", "/hosts").prints("a", "c%2F1");
    }

    @Test
    void anEmptyDirectoryRemovesNodesOnlyWithAllowEmpty() {
        revtree.file("in/groups/.gitkeep", "");
        revtree.run("import", all + "/groups", "/groups", "--prune").fails(1, "has no .yaml", "--allow-empty");
        assertThat(succeed(revtree, "import", all, "--prune")).contains("changes nothing without --allow-empty");
        assertThat(revtree.run("ls", "/groups").lines()).hasSize(5);

        succeed(revtree, "import", all, "--prune", "--allow-empty", "--extend");
        revtree.run("ls", "/groups").prints("all", "base", "web");

        succeed(revtree, "import", all + "/groups", "/hosts", "--prune", "--allow-empty");
        revtree.run("ls", "/hosts").prints();
    }

    @Test
    void pruneIsRefusedForAFileOrATable() {
        revtree.run("import", hosts + "/a.yaml", "/hosts/a", "--prune").fails(2, "--prune is only for a directory");
        revtree.run("import", revtree.file("t.csv", "id\na").toString(), "/hosts", "--prune")
                .fails(2, "--prune is only for a directory");
        revtree.run("import", hosts, "/hosts", "--allow-empty").fails(2, "--allow-empty needs --prune");
    }

    @Test
    void anExtensionIsInTheSameCommit() {
        revtree.file("in/hosts/a.yaml", "{groups: [web], colour: red}");
        revtree.file("in/groups/all.yaml", "mtu: 1");
        revtree.file("in/sites/faro.yaml", "racks: 2");
        String before = revtree.run("export").out();

        assertThat(succeed(revtree, "import", all, "--prune", "--extend")).contains("[removes-nodes]", "[keeps-nodes]");

        revtree.run("ls", "/hosts").prints("a");
        revtree.run("ls", "/groups").prints("all", "base", "web");
        assertThat(revtree.run("export", "--at", "main~1").out()).isEqualTo(before);
    }

    @Test
    void anOutdatedDirectoryIsToldOfAColleaguesNode() {
        revtree.run("add", "/hosts", "id=d", "--author", "ben").commit();

        assertThat(succeed(revtree, "import", hosts, "/hosts", "--prune")).contains("by ben", "[undoes-commit]");
    }

    @Test
    void aDryRunKnowsTheCallersOwnCommits() {
        revtree.file("in/hosts/a.yaml", "mtu: 7");
        revtree.file("in/hosts/d.yaml", "mtu: 7");
        succeed(revtree, "import", hosts, "/hosts", "--prune", "--author", "ben");
        revtree.file("in/hosts/a.yaml", "groups: [web]");

        assertThat(succeed(revtree, "import", hosts, "/hosts", "--prune", "--dry-run", "--author", "ben"))
                .doesNotContain("[undoes-commit]");
        assertThat(succeed(revtree, "import", hosts, "/hosts", "--prune", "--dry-run", "--author", "eva"))
                .contains("[undoes-commit]");
    }

    @Test
    void aRollbackBringsTheNodesBack() throws IOException {
        served(as -> {
            CommandLineRun admin = as.apply("admin");
            succeed(admin, "import", hosts, "/hosts", "--prune", "--confirm-within", "1h");
            admin.run("ls", "/hosts").prints("a");

            succeed(admin, "rollback");

            admin.run("ls", "/hosts").prints("a", "b", "c%2F1");
            assertThat(succeed(admin, "import", hosts, "/hosts", "--prune")).contains("[repeats-rollback]");
        });
    }

    @Test
    void aConcurrentChangeOfARemovedNodeIsAConflict() throws IOException {
        served(as -> {
            CommandLineRun admin = as.apply("admin");
            colleague.set(() -> succeed(as.apply("admin"), "set", "/hosts/b", "mtu=1400"));

            // The option makes a dry run first, which does not hold the branch.
            Result result = admin.run("import", hosts, "/hosts", "--prune", "--fail-on", "empties-node");

            assertThat(result.code()).as(result.err()).isEqualTo(1);
            assertThat(result.out() + result.err()).contains("/hosts/b", "conflict");
            admin.run("ls", "/hosts").prints("a", "b", "c%2F1");
        });
    }

    @Test
    void hiddenNodesAreNeitherNamedNorRemoved() throws IOException {
        served(as -> {
            CommandLineRun team = as.apply("team");
            assertThat(succeed(team, "import", hosts, "/hosts"))
                    .contains("/hosts/b;")
                    .doesNotContain("c%2F1");

            succeed(as.apply("admin"), "set", "/hosts/c%2F1/ports/p", "link.peers.x=b");
            Result refused = team.run("import", hosts, "/hosts", "--prune");
            assertThat(refused.code()).as(refused.err()).isEqualTo(1);
            assertThat(refused.out() + refused.err()).doesNotContain("c%2F1");

            succeed(as.apply("admin"), "rm", "/hosts/c%2F1/ports/p");
            assertThat(succeed(team, "import", hosts, "/hosts", "--prune")).doesNotContain("c%2F1");
            as.apply("admin").run("ls", "/hosts").prints("a", "c%2F1");
        });
    }

    @Test
    void aCallerWhoSeesNoChildCanImportTheFirst() throws IOException {
        revtree.file("own/new.yaml", "mtu: 1");
        String own = folder.resolve("own").toString();
        served(as -> {
            as.apply("newcomer").run("import", own, "/hosts", "--prune").commit();

            as.apply("admin").run("ls", "/hosts").prints("a", "b", "c%2F1", "new");
        });
    }

    @Test
    void aNodeWithHiddenPartsIsNotRemoved() throws IOException {
        served(as -> {
            Result refused = as.apply("shallow").run("import", hosts, "/hosts", "--prune");

            assertThat(refused.code()).as(refused.err()).isEqualTo(1);
            assertThat(refused.out() + refused.err()).doesNotContain("ports");
            as.apply("admin").run("ls", "/hosts/c%2F1/ports").prints("p");
        });
    }

    @Test
    void aReviewNamesTheRemovedNodesButNoKeptOnesThatAreHidden() throws IOException {
        served(as -> {
            CommandLineRun admin = as.apply("admin");
            succeed(admin, "import", hosts, "/hosts", "--propose");
            succeed(admin, "import", hosts, "/hosts", "--propose", "--prune");

            assertThat(admin.run("proposals", "1").toString()).contains("c%2F1", "[keeps-nodes]");
            assertThat(as.apply("team").run("proposals", "1").toString())
                    .contains("/hosts/a mtu")
                    .doesNotContain("c%2F1");
            assertThat(admin.run("proposals", "2").toString()).contains("[removes-nodes]");
            assertThat(as.apply("team").run("proposals", "2").toString()).doesNotContain("c%2F1");
            succeed(admin, "land", "2");
            admin.run("ls", "/hosts").prints("a");
        });
    }

    /** Returns stderr. */
    private static String succeed(CommandLineRun caller, String... arguments) {
        Result result = caller.run(arguments);
        assertThat(result.code()).as("%s", result).isZero();
        return result.err();
    }

    /** Runs a test that gets the shell of each caller of a server by name. */
    private void served(Consumer<Function<String, CommandLineRun>> test) throws IOException {
        TokenFile file = new TokenFile(folder.resolve("tokens"));
        Map<String, String> tokens = new HashMap<>();
        for (String name : List.of("admin", "team", "shallow", "newcomer")) {
            tokens.put(name, file.add(name, name.equals("admin") ? Role.ADMIN : Role.WRITE));
        }
        Path access = revtree.file("access.yaml", """
    rules:
      - {who: ["token:team"], write: [/hosts/a/**, /hosts/b/**], read: [/groups/**]}
      - {who: ["token:shallow"], write: [/hosts/*], read: [/groups/**]}
      - {who: ["token:newcomer"], write: [/hosts/new/**], read: [/groups/**]}
    """);
        try (KvStore store = KvStores.open("rocksdb:" + revtree.store());
                ConfigRoot root = ConfigRoot.builder(store)
                        .check((commit, violations) -> CompletableFuture.runAsync(
                                        colleague.getAndSet(() -> {}), Thread.ofPlatform()::start)
                                .join())
                        .load();
                RevtreeServer server = TestServers.builder(root)
                        .port(0)
                        .store(store)
                        .tokens(file)
                        .access(AccessFile.open(access, root))
                        .start()) {
            test.accept(name -> new CommandLineRun(folder)
                    .with("REVTREE_STORE", "")
                    .with("REVTREE_SERVER", server.uri().toString())
                    .with("REVTREE_TOKEN", Objects.requireNonNull(tokens.get(name))));
        }
    }
}
