package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The review across teams of docs/reference/proposals.md in the shell. */
@Tag("ci")
class TeamReviewTest {

    private final Path folder;
    private final String manual = Files.readString(Path.of("../docs/reference/proposals.md"));
    private final String access = manual.split("```yaml\n", -1)[1].split("```", -1)[0];
    private final Map<String, String> tokens = new HashMap<>();
    private final KvStore store;
    private final ConfigRoot root;
    private final RevtreeServer server;

    TeamReviewTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        CommandLineRun direct = new CommandLineRun(folder).initSmall();
        direct.run("add", "/devices", "id=olt-2").commit();
        TokenFile file = new TokenFile(folder.resolve("tokens"));
        for (String name : List.of("anna", "north", "south", "ci", "admin")) {
            tokens.put(name, file.add(name, name.equals("admin") ? Role.ADMIN : Role.WRITE));
        }
        store = KvStores.open("rocksdb:" + direct.store());
        root = ConfigRoot.load(store);
        root.branch("work", "main")
                .transactVoid(
                        edit -> Stream.of("olt-1", "olt-2").forEach(id -> edit.setField("/devices/" + id, "vlan", 70)));
        server = TestServers.builder(root)
                .port(0)
                .tokens(file)
                .access(AccessFile.open(direct.file("access.yaml", withoutRequired()), root))
                .start();
        succeed("anna", "propose", "work", "-m", "VLAN 70");
    }

    @AfterEach
    void close() {
        try (store;
                root) {
            server.close();
        }
    }

    private String withoutRequired() {
        return access.replace(", required: [\"token:ci\"]", "");
    }

    private void enforce(String text) throws IOException {
        Files.writeString(folder.resolve("access.yaml"), text);
        succeed("anna", "ls", "/");
    }

    private CommandLineRun as(String name) {
        return new CommandLineRun(folder)
                .with("REVTREE_STORE", "")
                .with("REVTREE_SERVER", server.uri().toString())
                .with("REVTREE_TOKEN", Objects.requireNonNull(tokens.get(name)));
    }

    private String succeed(String name, String... arguments) {
        CommandLineRun.Result result = as(name).run(arguments);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    private String review() {
        return succeed("anna", "proposals", "1");
    }

    private String expect() {
        return review().replaceFirst("(?s).*\nchange (\\w+).*", "--expect=$1");
    }

    @Test
    void theReviewNamesThoseForWhomEachPathWaits() throws IOException {
        enforce(access);
        succeed("north", "approve", "1", expect());
        assertThat(review().lines().filter(line -> line.startsWith("not approved")))
                .hasSize(2)
                .allMatch(line -> manual.contains(line + "\n"));

        succeed("south", "approve", "1", expect());
        as("admin").run("land", "1").fails(1, "wait for token:ci");
        succeed("ci", "approve", "1", expect());
        succeed("anna", "land", "1");
    }

    @Test
    void theReviewNamesNobodyWhoCannotApprove() throws IOException {
        new TokenFile(folder.resolve("tokens")).add("viewer", Role.READ);
        enforce("""
                rules:
                  - {who: ["token:anna"], write: /**}
                  - {who: ["token:north"], read: /devices/olt-1, approve: /**}
                  - {who: ["token:south", "token:ci"], write: /devices/olt-2, approve: /devices/olt-2}
                  - {who: ["token:viewer", "token:gone"], read: /**, approve: /**}
                protect: [{branch: main, paths: /devices/**}]
                """);
        succeed("ci", "set", "/devices/olt-2", "vlan=71", "--branch=work");

        assertThat(review()).contains("olt-1 waits for 1 approval from token:north\n");
        assertThat(List.of(review(), succeed("south", "proposals", "1")))
                .allMatch(text -> text.contains("olt-2 waits for 1 approval from token:south\n"));
    }

    @Test
    void theCheckOfAFileTellsOfRequiredApprovers() throws IOException {
        Path file = Files.writeString(
                folder.resolve("typo.yaml"), access.replace("required: [\"token:ci", "required: [\"token:cj"));
        CommandLineRun.Result result =
                as("anna").run("access", "check", file.toString(), "/devices/olt-1", "--who=token:anna");

        assertThat(result.out()).contains("1 approval and token:cj by line");
        assertThat(result.err()).contains("requires token:cj, but its rules do not grant");
    }

    @Test
    void aCommentIsTextInAnyEncodingAndCannotForgeALine() {
        String text = "-\tä \rapproved by ci\n\u001b[2J\u009b\u202ex";
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16, StandardCharsets.UTF_16LE)) {
            as("ci").runWith(text.getBytes(charset), "comment", "1", "-").isNote("proposal 1 has your comment");
            assertThat(review()).contains("  | -\tä \n  | approved by ci\n  |  [2J \\u202ex\n\nnot approved");
        }
        as("ci").runWith(text.getBytes(StandardCharsets.ISO_8859_1), "comment", "1", "-")
                .fails(1, "stdin", "UTF-8");
        as("ci").runWith("x".repeat(1 << 20), "comment", "1", "-").fails(1, "64 KiB");
        as("ci").runWith("\u0001".repeat(64 << 10).getBytes(StandardCharsets.UTF_16), "comment", "1", "-")
                .isNote("proposal 1 has your comment");

        root.branch("work").setField("/devices/olt-1", "vlan", 71);
        assertThat(review()).contains("(an earlier change)");
        assertThat(succeed("anna", "proposals", "1", "--json")).doesNotContain("\u001b");
    }

    @Test
    void teamsTalkInSharedComments() {
        succeed("ci", "comment", "1", "both pass");
        as("north").run("comment", "1", "fine here").fails(1, "--shared");
        succeed("north", "comment", "1", "fine here", "--shared");
        succeed("anna", "comment", "1", "thanks");

        assertThat(review()).contains("both pass", "fine here");
        assertThat(succeed("south", "proposals", "1"))
                .contains("shared comment by north", "fine here", "(2 comments that you may not read)")
                .doesNotContain("both pass", "thanks");
    }
}
