package io.revtree.cli;

import io.revtree.ConfigRoot;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that errors give remedies for users of the command line, who never call methods of the library. */
@Tag("ci")
class ErrorWordsTest {

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder).initSmall();
    }

    @Test
    void aSecondInitPointsToTheTreeThatIsThere() {
        revtree.run("init", "--schema", folder.resolve("network.desc").toString(), "--root", "access.Network")
                .fails(1, "the store holds a tree already; use that tree, or", "another store");
    }

    @Test
    void rmOfASingleChildNamesTheNodeAbove() {
        revtree.run("rm", "/health").fails(1, "/health: is a single child", "replace the node above it");
    }

    @Test
    void aContainerInsteadOfANodeAsksForAChild() {
        revtree.run("rm", "/devices").fails(1, "/devices: is a container", "; name one of its children\n");
    }

    @Test
    void addOfAnExistingChildSaysThatItCanBeChanged() {
        revtree.run("add", "/devices", "id=olt-1")
                .fails(1, "/devices/olt-1: is there already; change it, or remove it first");
        revtree.run("add", "/health", "state=DYING").fails(1, "/health: is a single child", "; change it instead");
    }

    @Test
    void setOfAChildFieldNamesItsOwnPath() {
        revtree.run("set", "/devices/olt-1", "--json", "{\"ports\": [{\"port_no\": 1}]}")
                .fails(1, "contains children in 'ports'", "change children at their own paths");
    }

    @Test
    void deletingTheCurrentBranchNamesTheOptionBranch() {
        revtree.run("branch", "-d", "main").fails(1, "'main' is the branch that this command works on", "--branch");
    }

    @Test
    void numbersHaveTheSameDigitsInEveryLocale() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
        try {
            revtree.run("add", "/devices", "id=" + "x".repeat(5_000)).fails(1, "the key is longer than 4096 bytes");
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void aMissingStoreHasNoOptionsThatNobodyGave() {
        String absent = "rocksdb:" + folder.resolve("absent");
        revtree.run("log", "--store", absent)
                .fails(3, "; check the path, or create the store first, as revtree init does\n");
        revtree.run("set", "/", "name=x", "--store", absent).fails(3, "as revtree init does\n");
    }

    @Test
    void aChangeOfAKeyPointsToMv() {
        revtree.run("set", "/devices/olt-1", "id=olt-2").fails(1, "revtree mv");
    }

    @Test
    void aSlashAfterAKeyThatIsTextPointsToItsEscape() {
        revtree.run("get", "/devices/onu/2").fails(1, "no child field '2'", "write it as %2F\n");
        revtree.run("find", "/devices/onu/2/ports/*").fails(1, "no child field '2'", "write it as %2F\n");
        revtree.run("get", "/devices/olt-1/ports/1/2").fails(1, "it has no children\n");
    }

    @Test
    void aMistypedKeyGetsTheNearestOne() {
        String match = "; did you mean /devices/olt-1?\n";
        for (String command : List.of("get", "log", "rm", "edit")) {
            revtree.run(command, "/devices/otl-1").fails(1, "/devices/otl-1: there is no such node" + match);
        }
        String port = revtree.file("port.json", "{\"port_no\": 1}").toString();
        revtree.run("import", port, "/devices/otl-1/ports/1").fails(1, match);
        revtree.run("diff", "main~1", "main", "/devices/otl-1").fails(1, match);
    }

    @Test
    void setOnAMissingNodePointsToAdd() {
        revtree.run("set", "/devices/olt-1/ports/100", "label=x")
                .fails(1, "there is no such node; to create it, use revtree add /devices/olt-1/ports\n");
        revtree.run("set", "/devices/otl-1/ports/1", "label=x")
                .fails(
                        1,
                        "there is no node /devices/otl-1; did you mean /devices/olt-1? To create it, use revtree add /devices\n");
    }

    @Test
    void aNumberOrAKeyOfAnotherStateIsNotSuggested() {
        revtree.run("get", "/devices/olt-1/ports/100").fails(1, "there is no such node\n");
        revtree.run("get", "/devices/otl-1", "--at", "main~1").fails(1, "there is no such node\n");
    }

    @Test
    void aVeryLargeContainerIsNotSearchedForAMatch() {
        String devices = IntStream.range(0, 2_001)
                .mapToObj(i -> "{\"id\": \"olt-" + i + "\"}")
                .collect(Collectors.joining(",", "{\"devices\": [", "]}"));
        revtree.run("import", revtree.file("many.json", devices).toString()).removesNodes();

        revtree.run("get", "/devices/otl-1").fails(1, "there is no such node\n");
    }

    @Test
    void aMistypedRevisionGetsTheNearestBranchOrTag() {
        revtree.run("tag", "friday").succeeds();

        revtree.run("get", "/", "--at", "fridya").fails(1, "; did you mean friday?\n");
        revtree.run("diff", "mian~1", "main").fails(1, "; did you mean main?\n");
        revtree.run("diff", "main", "firday").fails(1, "; did you mean friday?\n");
        revtree.run("diff", "main...firday").fails(1, "; did you mean friday?\n");
        revtree.run("show", "main~99").fails(1, "commits before 'main'\n");
        revtree.run("merge", "firday").fails(1, "; did you mean friday?\n");
        revtree.run("branch", "next", "firday").fails(1, "; did you mean friday?\n");
        revtree.run("watch", "/**", "--from", "firday").fails(1, "; did you mean friday?\n");
        revtree.run("show", "HEAD").fails(1, "; did you mean main?\n");
        revtree.run("show", "other").fails(1, "hex digits\n");
    }

    @Test
    void aNodeThatTheCallerMayNotReadIsNotSuggested() throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String token = tokens.add("ben", Role.READ);
        Path rules = revtree.file("access.yaml", "rules: [{who: 'token:ben', read: [/devices/olt-2, /adapters/*]}]");
        try (KvStore store = KvStores.open("rocksdb:" + revtree.store());
                ConfigRoot root = ConfigRoot.load(store);
                RevtreeServer server = TestServers.builder(root)
                        .port(0)
                        .tokens(tokens)
                        .access(AccessFile.open(rules, root))
                        .start()) {
            revtree.with("REVTREE_STORE", "")
                    .with("REVTREE_SERVER", "http://" + server.uri().getAuthority())
                    .with("REVTREE_TOKEN", token);

            revtree.run("get", "/adapters/xsg").fails(1, "did you mean /adapters/xgs?\n");
            revtree.run("get", "/devices/olt-2").fails(1, "there is no such node\n");
        }
    }

    @Test
    void serveNamesOptionsAsTheUserTypesThem() {
        String tokens = folder.resolve("tokens").toString();
        revtree.run("serve", "--tokens", tokens, "--listen", "0.0.0.0:0")
                .fails(2, "--cert and --key", "--behind-proxy");
        revtree.run("serve", "--tokens", tokens, "--listen", "0", "--behind-proxy", "--no-login")
                .fails(2, "--no-login", "--unsafe");
    }
}
