package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.Keyring;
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

/** A server for the teams north and south, which cannot read each other's host. Both hosts inherit from the group all. */
final class TwoTeams implements AutoCloseable {

    private static final String ACCESS = """
            rules:
              - who: ["token:north", "token:north2"]
                write: ["/hosts/n1/**", "/hosts/n2/**"]
                reveal: ["/hosts/n1/**"]
                approve: ["/hosts/n1/**"]
                propose: ["/groups/*"]
                extend: true
              - who: ["token:south", "token:south2"]
                write: ["/hosts/s1/**"]
                reveal: ["/hosts/s1/**"]
                approve: ["/hosts/s1/**"]
                read: ["/groups/*"]
                extend: true
              - {who: ["token:ops"], write: ["/**"]}
              - {who: ["token:ci"], propose: ["/**"]}
            protect:
              - {branch: main, paths: ["/hosts/n1/**", "/hosts/s1/**"]}
            """;

    final InferShell shell;
    final ConfigRoot root;
    private final Map<String, String> tokens = new HashMap<>();
    private final KvStore store;
    private final RevtreeServer server;

    /** Serves a tree that is inferred from files. */
    static TwoTeams inferred(Path folder) throws IOException {
        InferShell shell = new InferShell(folder);
        shell.revtree.file("groups/all.yaml", "ntp: pool\n");
        shell.revtree.file("hosts/n1.yaml", "groups: [all]\nmtu: 1500\n");
        shell.revtree.file("hosts/n2.yaml", "groups: [all]\nmtu: 1400\n");
        shell.revtree.file("hosts/s1.yaml", "groups: [all]\nmtu: 9000\ndb_password: south-only\n");
        shell.adopt("hosts groups --inherits Host=groups");
        return new TwoTeams(folder, shell);
    }

    /** Serves the tree that a shell has made, with its key in {@code net.key}. */
    TwoTeams(Path folder, InferShell shell) throws IOException {
        this.shell = shell;
        TokenFile file = new TokenFile(folder.resolve("tokens"));
        for (String name : List.of("north", "north2", "south", "south2", "ops", "ci", "admin")) {
            tokens.put(name, file.add(name, name.equals("admin") ? Role.ADMIN : Role.WRITE));
        }
        store = KvStores.open("rocksdb:" + shell.revtree.store());
        root = ConfigRoot.builder(store)
                .keyring(Keyring.read(folder.resolve("net.key")))
                .load();
        server = TestServers.builder(root)
                .port(0)
                .tokens(file)
                .access(AccessFile.open(shell.revtree.file("access.yaml", ACCESS), root))
                .start();
        shell.revtree
                .with("REVTREE_STORE", "")
                .with("REVTREE_SERVER", server.uri().toString());
    }

    Result attempt(String caller, String arguments) {
        shell.revtree.with("REVTREE_TOKEN", tokens.getOrDefault(caller, ""));
        return shell.attempt("revtree " + arguments);
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(String caller, String arguments) {
        Result result = attempt(caller, arguments);
        assertThat(result.code()).as("%s", result).isZero();
        return result.out().strip();
    }

    /** Runs a command that must fail, and returns its error. */
    String refusal(String caller, String arguments) {
        Result result = attempt(caller, arguments);
        assertThat(result.code()).as("%s", result).isOne();
        return result.err();
    }

    /** Approves the change that a proposal has now. */
    void approve(String caller, String id) {
        run(
                caller,
                "approve " + id + " --expect "
                        + run(caller, "proposals " + id).replaceFirst("(?s).*\nchange (\\w+).*", "$1"));
    }

    @Override
    public void close() {
        server.close();
        root.close();
        store.close();
    }
}
