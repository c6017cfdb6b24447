package io.revtree.leaks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.Keyring;
import io.revtree.ProposedCommit;
import io.revtree.Registration;
import io.revtree.Rounds;
import io.revtree.Violation;
import io.revtree.Violations;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.RunningCommand;
import io.revtree.internal.history.index.SpanSizes;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.leaks.Attempt.Fate;
import io.revtree.leaks.Evidence.Place;
import io.revtree.metrics.RevtreeMetrics;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.ServerMetrics;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The writes through every door of one tree in RocksDB, with each of their fates, and the collection of all that they leave behind. */
final class Tour {

    /** True if each door meets each fate, and the shell makes each slip. */
    private static final boolean IS_LONG = Rounds.areFull();

    /** The number of devices that exist at the beginning: one for each door. */
    private static final int DEVICES = 60;

    /** The shell has the readers of HTTP, which makes all slips, so the short form leaves most of them out. */
    private static final int SHORT_STEP = 7;

    private static final String VETOED = "vetoed";

    private final Path folder;
    private final Path temporary;
    private final Path keyFile;
    private final Evidence evidence;
    private final CommandLineRun cli;
    private final Shell storeShell;
    private final List<Attempt> committed = new ArrayList<>();
    private final Map<Attempt, JsonElement> revealed = new LinkedHashMap<>();
    private int doors;

    Tour(Path folder, Evidence evidence) throws IOException {
        this.folder = folder;
        this.temporary = Files.createDirectory(folder.resolve("temporary"));
        this.keyFile = folder.resolve("key");
        this.evidence = evidence;
        this.cli = new CommandLineRun(folder);
        this.storeShell = new Shell(cli, temporary, evidence);
    }

    /** Returns each committed write, with its device as the key reveals it. */
    Map<Attempt, JsonElement> revealed() {
        return revealed;
    }

    void run() throws IOException {
        String first = create();
        // A program's check does not run in the shell, and only one process writes to RocksDB.
        for (Door door : storeShell.doors()) {
            pass("store shell", door.without(Fate.VETOED), path -> {});
        }
        storeShell.slipInCommands();
        keepEdits();

        PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (KvStore store = KvStores.open("rocksdb:" + cli.store());
                ConfigRoot root = ConfigRoot.builder(store)
                        .keyring(Keyring.read(keyFile))
                        .observer(new RevtreeMetrics(metrics))
                        .check(Tour::veto)
                        .load()) {
            Registration _ = root.watch("/**", event -> evidence.add(Place.EVENTS, "listener", event.toString()));
            serve(root, metrics, first);
            root.log()
                    .forEach(commit ->
                            evidence.add(Place.COMMIT_MESSAGES, commit.id().toString(), commit.message()));
            committed.forEach(attempt -> reveal(root.head(), attempt));
        }
        reconcile();
        collect();
    }

    /** Creates the tree with its devices, and returns its first commit. */
    private String create() {
        storeShell.run("", "keygen", keyFile.toString());
        Path proto = cli.file("site.proto", CommandLineRun.resource("/io/revtree/leaks/site.proto"));
        String first = storeShell
                .run(
                        "",
                        "init",
                        "--schema",
                        proto.toString(),
                        "--root",
                        "site.Root",
                        "--compress",
                        "--seal-with",
                        keyFile.toString())
                .commit();
        String devices = IntStream.range(0, DEVICES)
                .mapToObj(number -> "{id: d" + number + "}, ")
                .collect(Collectors.joining("", "devices: [", "{id: a}, {id: " + VETOED + "}]"));
        storeShell.run(devices, "import", "-", "--format", "yaml").commit();
        return first;
    }

    /** Refuses all changes of some devices, in words that have all that a check can see. */
    private static void veto(ProposedCommit commit, Violations out) {
        commit.diff().changes().stream()
                .filter(change -> change.path().contains(VETOED))
                .forEach(change -> out.add(
                        new Violation(change.path(), "", "veto", Fate.VETOED.sign + " to " + change + change.after())));
    }

    /** Leaves the text of an edit without a secret behind, and commits one with a syntax error after mending it. */
    private void keepEdits() throws IOException {
        storeShell.editing("{id: a, label: " + Attempt.PUBLIC + "}", "/devices/a", "--dry-run");

        Attempt attempt = new Attempt("d" + doors++, Fate.COMMITTED, "main");
        CommandLineRun.Result kept = storeShell.editing(attempt.yaml() + "\n]]]", attempt.path());
        storeShell.checkLocked(kept);
        storeShell.resume(kept, "sed -i /]]]/d").commit();
        committed.add(attempt);
    }

    private void serve(ConfigRoot root, PrometheusMeterRegistry metrics, String first) throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String token = tokens.add("anna", Role.WRITE);
        String adminToken = tokens.add("ada", Role.ADMIN);
        Library library = new Library(root, evidence);
        try (RevtreeServer server = TestServers.builder(root)
                        .port(0)
                        .tokens(tokens)
                        .metrics(new ServerMetrics(metrics))
                        .start();
                Rpc rpc = new Rpc(server.uri(), token, library::device, evidence)) {
            Http http = new Http(server.uri(), token, evidence);
            Shell shell = new Shell(
                    new CommandLineRun(folder)
                            .with("REVTREE_STORE", "")
                            .with("REVTREE_AUTHOR", "")
                            .with("REVTREE_SERVER", server.uri().toString())
                            .with("REVTREE_TOKEN", token),
                    temporary,
                    evidence);
            Consumer<String> other = path -> root.setField(path, "password", "other");
            library.doors().forEach(door -> pass("library", door, other));
            shell.doors().forEach(door -> pass("server shell", door, other));
            http.doors().forEach(door -> pass("HTTP", door, other));
            rpc.doors().forEach(door -> pass("gRPC", door, other));
            shell.slip(IS_LONG ? 1 : SHORT_STEP);
            if (IS_LONG) {
                shell.slipInCommands();
            }
            shell.useFolder(folder.resolve("git"), IS_LONG ? 1 : SHORT_STEP);
            http.slip();
            rpc.slip(new Attempt("a", Fate.COMMITTED, "main"));
            createOthers(library);
            // The server logs this read, whose answer alone has the secret.
            Http admin = new Http(server.uri(), adminToken, evidence);
            assertThat(admin.get("/v1/tree/devices/d0?reveal=true")).contains(Attempt.SECRET);

            // The log has the paths of requests, default messages have paths, and an error quotes a value that is not
            // secret.
            shell.run(
                            "",
                            "import",
                            cli.file("empty.json", "{\"id\": \"" + Attempt.PUBLIC + "\"}")
                                    .toString(),
                            "/devices/" + Attempt.PUBLIC)
                    .commit();
            evidence.add(Place.EXPORTS, "GET", http.get("/v1/tree/devices/" + Attempt.PUBLIC));
            shell.run("", "set", "/devices/a", "vlan=" + Attempt.PUBLIC);

            root.setField("/", "counter", 1);
            String last = root.head().commit().id().toString();
            evidence.add(Place.EVENTS, "GET /v1/watch", http.events(first, last));
            rpc.watch(first, last);
            evidence.add(Place.EXPORTS, "GET", http.get("/v1/tree?depth=all"));
            evidence.add(Place.METRICS, "GET /metrics", http.get("/metrics"));
            // The index of history, a side branch, begins with its first whole span.
            for (long count = root.log().count(); count <= SpanSizes.STANDARD.smallest(); count++) {
                root.setField("/", "counter", (int) count);
            }
        }
    }

    /**
     * Writes through a door with each of its fates. Only the last write commits.
     *
     * @param other changes the password of a device, as another writer
     */
    private void pass(String frontEnd, Door door, Consumer<String> other) {
        String id = (door.adds() ? "new" : "d") + doors++;
        for (Fate fate : fatesOf(door)) {
            Attempt attempt = new Attempt(
                    fate != Fate.VETOED ? id : door.adds() ? VETOED + id : VETOED,
                    fate,
                    fate == Fate.CONFLICTING ? "main~1" : "main");
            if (fate == Fate.CONFLICTING) {
                other.accept(attempt.path());
            }
            String _ = evidence.takeRecent();
            boolean isAccepted = door.write().test(attempt);
            String answer = evidence.takeRecent();
            assertThat(isAccepted)
                    .as("%s, %s, %s: %s", frontEnd, door.name(), fate, answer)
                    .isEqualTo(fate.succeeds());
            assertThat(answer).as("%s, %s, %s", frontEnd, door.name(), fate).containsIgnoringCase(fate.sign);
            if (fate == Fate.COMMITTED) {
                committed.add(attempt);
            }
        }
    }

    /** Returns the fates to try, with the commit last. In the short form, the doors take turns with three of them. */
    private List<Fate> fatesOf(Door door) {
        List<Fate> shared = List.of(Fate.PREVIEWED, Fate.UNEXPECTED, Fate.VETOED);
        return door.fates().stream()
                .filter(fate -> IS_LONG || !shared.contains(fate) || fate == shared.get(doors % shared.size()))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Creates trees whose first commit has secrets. */
    private void createOthers(Library library) {
        for (Fate fate : List.of(Fate.COMMITTED, Fate.AGAINST_RULES, Fate.VETOED)) {
            Attempt attempt = new Attempt(fate == Fate.VETOED ? VETOED : "first", fate, "main");
            library.createTree(attempt, (builder, initial) -> {
                try (ConfigRoot root =
                        builder.keyring(Keyring.read(keyFile)).check(Tour::veto).create(initial)) {
                    reveal(root.head(), attempt);
                }
            });
        }
    }

    private void reveal(ConfigSnapshot head, Attempt attempt) {
        JsonCodec codec = new JsonCodec(head.schema().root(), head.schema().anyTypes());
        JsonObject device = codec.element(head.revealed().get(attempt.path())).getAsJsonObject();
        device.remove("vlan"); // at which a hook writes
        revealed.put(attempt, device);
    }

    /** Runs a reconciler whose command echoes its input, with all revealed secrets of a device, and fails. */
    private void reconcile() {
        String path = committed.get(0).path();
        String input = folder.resolve("input").toString();
        try (RunningCommand push = cli.start(
                "reconcile",
                "push",
                path,
                "--key-file",
                keyFile.toString(),
                "--stacktrace",
                "--",
                "sh",
                "-c",
                "tee \"$0\" >&2; exit 65",
                input)) {
            push.awaitPrinted("exit code 65");
            evidence.add(Place.STDERR, "reconcile", push.printed());
        }
        assertThat(Path.of(input)).content().contains(Attempt.SECRET);
        assertThat(storeShell.run("", "status", "push", "--pending").out()).contains("exit code 65: {\"path\"");
    }

    /** Collects what the store and its commands show when the server has ended. */
    private void collect() {
        storeShell.run("", "upgrade");
        evidence.add(
                Place.EXPORTS,
                "export",
                storeShell.run("", "export", "--format", "yaml").succeeds().out());
        evidence.add(
                Place.EXPORTS,
                "diff",
                storeShell.run("", "diff", "main~200", "main").succeeds().out());
        Path backup = folder.resolve("backup");
        assertThat(storeShell.run("", "backup", backup.toString()).code()).isZero();
        evidence.add(Place.BACKUP, Contents.of(backup));
        evidence.add(Place.STORE_FILES, Contents.of(cli.store()));
        evidence.add(Place.TEMPORARY_FILES, Contents.of(temporary));
        try (KvStore store = KvStores.open("rocksdb:" + cli.store());
                KvStore copy = KvStores.open("rocksdb:" + backup)) {
            evidence.add(Place.OBJECTS, Contents.of(store));
            evidence.add(Place.BACKUP, Contents.of(copy));
        }
    }
}
