package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.EarlierLibrary;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The review across teams of docs/reference/proposals.md in the shell, also beside releases 0.4 and 0.5. */
@Tag("ci")
class TeamReviewTest {
    /** An access file from before the teams were told apart. */
    private static final String OLDER_ACCESS = """
            rules: [{who: ["token:anna", "token:north", "token:south", "token:ci"], write: /**, approve: /**}]
            protect: [{branch: main, paths: /devices/**}]
            """;

    private final Path folder;
    private final String manual = Files.readString(Path.of("../docs/reference/proposals.md"));
    private final String access = manual.split("```yaml\n", -1)[1].split("```", -1)[0];
    private final Map<String, String> tokens = new HashMap<>();
    private final KvStore store;
    private final ConfigRoot root;
    private final RevtreeServer server;
    private @Nullable Process earlier;

    /** Runs once, before the next commit of an earlier release reaches the store. */
    private final AtomicReference<Runnable> beforeSharedWrite = new AtomicReference<>(() -> {});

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
                .store(intercepted())
                .tokens(file)
                .access(AccessFile.open(direct.file("access.yaml", withoutRequired()), root))
                .start();
        succeed("anna", "propose", "work", "-m", "VLAN 70");
    }

    @AfterEach
    void close() throws InterruptedException {
        if (earlier != null) {
            earlier.destroyForcibly().waitFor();
        }
        try (store;
                root) {
            server.close();
        }
    }

    private KvStore intercepted() {
        return (KvStore) Proxy.newProxyInstance(
                KvStore.class.getClassLoader(), new Class<?>[] {KvStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("publish")) {
                        Objects.requireNonNull(beforeSharedWrite.getAndSet(() -> {}))
                                .run();
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNullElse(e.getCause(), e);
                    }
                });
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

    private String sharedStore() {
        return "--store=http://" + server.uri().getAuthority() + "?token=" + tokens.get("admin");
    }

    private List<String> serveCommand(String release, Path accessFile) {
        return EarlierLibrary.commandLine(
                release,
                "serve",
                "--listen=0",
                sharedStore(),
                "--tokens=" + folder.resolve("tokens"),
                "--access=" + accessFile);
    }

    /** Starts a server of a release on the same store, and returns the option that leads to it. */
    private String serveEarlier(String release) throws IOException {
        Path older = Files.writeString(folder.resolve("older.yaml"), OLDER_ACCESS);
        ProcessBuilder builder = new ProcessBuilder(serveCommand(release, older));
        builder.environment().keySet().removeIf(name -> name.startsWith("REVTREE_"));
        earlier = builder.redirectError(folder.resolve("err").toFile()).start();
        return "--server=http://" + URI.create(earlier.inputReader().readLine()).getAuthority();
    }

    private ProgramRun runEarlier(String... arguments) throws IOException, InterruptedException {
        return ProgramRun.of(
                folder,
                EarlierLibrary.commandLine(
                        "0.4",
                        Stream.concat(Stream.of(arguments), Stream.of(sharedStore()))
                                .toArray(String[]::new)),
                Map.of());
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
    void teamsTalkInSharedCommentsWhichRelease05KeepsAndDoesNotTake() throws IOException {
        String old = serveEarlier("0.5");
        succeed("ci", "comment", "1", "both pass");
        as("north").run("comment", "1", "fine here").fails(1, "--shared");
        succeed("north", "comment", "1", "fine here", "--shared");

        as("north").run("comment", "1", "lost", "--shared", old).fails(1, "no shared comments", "upgrade the server");
        succeed("anna", "comment", "1", "by the earlier server", old);

        assertThat(succeed("anna", "proposals", "1", old)).contains("both pass", "fine here");
        assertThat(succeed("south", "proposals", "1"))
                .contains("shared comment by north", "fine here", "(2 comments that you may not read)")
                .doesNotContain("both pass", "earlier server");
    }

    @Test
    void release05LandsNothingOnTheApprovalOfARevokedToken() throws Exception {
        String old = serveEarlier("0.5");
        succeed("north", "approve", "1", expect());
        TokenFile file = new TokenFile(folder.resolve("tokens"));
        file.remove("north");
        tokens.put("north", file.add("north", Role.WRITE));
        as("anna").run("land", "1", old).fails(1, "approval");

        succeed("north", "approve", "1", expect(), old);
        succeed("south", "approve", "1", expect(), old);
        succeed("anna", "land", "1");
    }

    @Test
    void release05LandsNothingOnAnApprovalThatIsWithdrawnDuringItsLanding() throws Exception {
        String old = serveEarlier("0.5");
        succeed("north", "approve", "1", expect(), old);
        assertThat(succeed("anna", "proposals", "1", old)).contains("ready to land");
        as("north").run("approve", "1", "--withdraw", old).fails(3, "upgrade the server");

        beforeSharedWrite.set(() -> succeed("north", "approve", "1", "--withdraw"));
        as("anna").run("land", "1", old).fails(1, "requires withdrawals");

        assertThat(review()).contains("cannot land").doesNotContain("approved by");
        succeed("anna", "set", "/", "name=other", old);
        succeed("anna", "reject", "1");
        succeed("anna", "propose", "work", "-m", "again", old);
    }

    @ParameterizedTest
    @ValueSource(strings = {"propose: /devices/**", "steer: push", "extend: true"})
    void release05RefusesAnAccessFileWithALaterRight(String right) throws Exception {
        Path file = Files.writeString(folder.resolve("later.yaml"), "rules: [{who: 'token:anna', " + right + "}]");
        succeed("anna", "access", "check", file.toString());

        ProgramRun run = ProgramRun.of(folder, serveCommand("0.5", file), Map.of());

        assertThat(run.code()).isNotZero();
        assertThat(run.err()).contains("a rule has no key " + right.substring(0, right.indexOf(':')));
    }

    @Test
    void release05RevertsNoneOfSeveralCommits() throws Exception {
        String old = serveEarlier("0.5");
        String before = as("admin").run("log", "-n", "1").succeeds().out().substring(0, 12);

        as("admin").run("revert", "main", "main~1", old).fails(1, "only one commit at a time");

        assertThat(as("admin").run("log", "-n", "1").out()).startsWith(before);
    }

    @Test
    void release04CountsNoPartialApprovalAndLosesNothing() throws Exception {
        String old = serveEarlier("0.4");
        succeed("north", "approve", "1", expect());
        succeed("ci", "comment", "1", "fine here");
        as("anna").run("land", "1", old).fails(1, "needs 1 more approval");
        as("anna").run("comment", "1", "hello", old).fails(3, "upgrade the server");

        succeed("ci", "approve", "1", expect(), old);
        assertThat(review()).contains("approved by north", "approved by ci", "ready to land");
        succeed("anna", "land", "1", old);
        assertThat(runEarlier("prune", "--last=1", "--grace=0s").code()).isZero();
        assertThat(runEarlier("gc").code()).isZero();
        assertThat(runEarlier("verify").code()).isZero();
        assertBackupByEarlierHas("fine here");
    }

    private void assertBackupByEarlierHas(String text) throws IOException, InterruptedException {
        ProgramRun backup = runEarlier("backup", folder.resolve("backup").toString());
        assertThat(backup.code()).as(backup.err()).isZero();
        assertThat(new CommandLineRun(folder)
                        .run("proposals", "1", "--store=rocksdb:" + folder.resolve("backup"))
                        .out())
                .contains(text);
    }

    @Test
    void release04LandsNothingWhileApproversAreRequired() throws Exception {
        String old = serveEarlier("0.4");
        succeed("north", "approve", "1", expect(), old);
        enforce(access);
        as("anna").run("land", "1", old).fails(1, "required_approvers");
        assertThat(runEarlier("land", "1").err()).contains("required_approvers");
        succeed("anna", "set", "/", "name=other", old);
        assertBackupByEarlierHas("approved by north");

        enforce(withoutRequired());
        as("anna").run("land", "1", old).fails(1, "required_approvers");
        succeed("anna", "reject", "1");
        enforce(OLDER_ACCESS);
        succeed("anna", "propose", "work", "-m", "again", old);
    }
}
