package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.VersionOne;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for format versions, and for what commands show of side branches. */
class UpgradeTest {

    @TempDir
    private Path folder;

    private static void inStore(CommandLineRun cli, Consumer<KvStore> action) {
        try (KvStore store = KvStores.open("rocksdb:" + cli.store())) {
            action.accept(store);
        }
    }

    private CommandLineRun initVersionOne() {
        CommandLineRun cli = new CommandLineRun(folder).init();
        inStore(cli, VersionOne::mark);
        return cli;
    }

    @Test
    void aTreeOfVersionOneIsUpgradedOnce() {
        CommandLineRun cli = initVersionOne();
        cli.run("upgrade", "--dry-run").prints("the tree has format version 1");

        CommandLineRun.Result upgraded = cli.run("upgrade");

        assertThat(upgraded.code()).isZero();
        assertThat(upgraded.err()).contains("indexing history");
        assertThat(upgraded.out()).contains("format version 2 now");
        assertThat(cli.run("upgrade").out()).contains("format version 2 already");
        cli.run("upgrade", "--dry-run").prints("the tree has format version 2");
    }

    @Test
    void aTreeIsUpgradedThroughTheServerThatHasItOpen() throws IOException {
        CommandLineRun cli = initVersionOne();
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String admin = tokens.add("anna", Role.ADMIN);
        try (KvStore store = KvStores.open("rocksdb:" + cli.store());
                ConfigRoot root = ConfigRoot.load(store);
                RevtreeServer server = TestServers.builder(root)
                        .store(store)
                        .tokens(tokens)
                        .port(0)
                        .start()) {
            String url = "http://" + server.uri().getAuthority() + "?token=" + admin;

            assertThat(cli.run("upgrade", "--store", url).out()).contains("format version 2 now");

            assertThat(ConfigRoot.formatVersion(store)).isEqualTo(2);
        }
    }

    @Test
    void sideBranchesAreNeitherListedNorCounted() {
        CommandLineRun cli = new CommandLineRun(folder).init();
        inStore(
                cli,
                store -> SideBranch.ofTree(
                                new TreeOpener(store, TreeSettings.standard()).load(null),
                                "~records",
                                StringValue.of(""))
                        .commit(tree -> tree.update(ConfigPath.ROOT, StringValue.of("record"), false)));

        assertThat(cli.run("branch").succeeds().out()).contains("main").doesNotContain("~");
        assertThat(cli.run("verify").succeeds().out()).startsWith("1 commit, ");
        assertThat(cli.run("backup", folder.resolve("backup").toString())
                        .succeeds()
                        .out())
                .startsWith("1 branch and 0 tags: ");
    }

    @Test
    void aDamagedIndexIsReportedAsHarmlessAndDeletedOnRequest() {
        CommandLineRun cli = new CommandLineRun(folder).init();
        inStore(cli, store -> new RefWriter(store).set("heads/~history", new byte[] {-1}));

        assertThat(cli.run("verify").succeeds().out())
                .contains(
                        "heads/~history is damaged",
                        "harmless",
                        "revtree verify --repair deletes it",
                        "all data is sound");
        assertThat(cli.run("verify", "--repair").succeeds().out()).contains("it was deleted");
        assertThat(cli.run("verify").lines()).singleElement().asString().endsWith("all is sound");
    }
}
