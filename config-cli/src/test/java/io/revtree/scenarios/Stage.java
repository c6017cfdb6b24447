package io.revtree.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.service.access.AccessPolicy;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A tree in memory with its doors. The server starts when a door first needs it. The callers are anna and ben, who may write,
 * rita, who may read, and the admin ada; the token of any other is unknown.
 */
final class Stage implements AutoCloseable {

    private final Path folder;
    private final String url = "memory:" + UUID.randomUUID();
    private final KvStore store = KvStores.open(url);
    private final UnaryOperator<ConfigRoot.Builder> program;
    private @Nullable Served served;

    /** The private key that the server and the shells of ada and admin have; null for a tree without secrets. */
    private @Nullable Path keyFile;

    /** The rights of the server's callers; null for a server that goes by roles. */
    private volatile @Nullable AccessPolicy policy;

    private record Served(ConfigRoot root, RevtreeServer server, ManagedChannel channel, Map<String, String> tokens) {}

    private Stage(Path folder, UnaryOperator<ConfigRoot.Builder> program) {
        this.folder = folder;
        this.program = program;
    }

    /** Returns the tree of {@code app.proto} and {@code start.yaml}, in two commits by admin. */
    static Stage sample(Path folder) {
        Stage stage = new Stage(folder, UnaryOperator.identity());
        stage.administer("init", "--schema", stage.file("app.proto", resource("app.proto")), "--root", "app.Root");
        stage.administer("import", stage.file("start.yaml", resource("start.yaml")), "-m", "start");
        return stage;
    }

    /**
     * Returns the tree of {@code ruled.proto} and {@code ruled.yaml}. Its branch {@code strict} allows no VLAN above 100, and port b
     * has got VLAN 200 on the main branch since.
     */
    static Stage withRules(Path folder) {
        Stage stage = new Stage(folder, UnaryOperator.identity());
        String proto = resource("ruled.proto");
        stage.administer("init", "--schema", stage.file("ruled.proto", proto), "--root", "ruled.Root");
        stage.administer("import", stage.file("ruled.yaml", resource("ruled.yaml")));
        stage.administer("branch", "strict");
        stage.administer(
                "schema", "--schema", stage.file("ruled.proto", proto.replace("4094", "100")), "--branch", "strict");
        stage.administer("set", "/ports/b", "vlan=200", "-m", "start");
        return stage;
    }

    /** Returns the tree of {@code vault.proto} and {@code vault.yaml}, whose secrets all begin with hunter. */
    static Stage withSecrets(Path folder) {
        return sealed(folder, "vault");
    }

    /** Returns the tree of {@code heirs.proto} and {@code heirs.yaml}, whose last host alone has a group. */
    static Stage withHeirs(Path folder) {
        return sealed(folder, "heirs");
    }

    /** Returns the tree of {@code hazards.proto} and {@code hazards.yaml}, which has no hosts yet. */
    static Stage forHazards(Path folder) {
        return sealed(folder, "hazards");
    }

    private static Stage sealed(Path folder, String name) {
        Stage stage = new Stage(folder, UnaryOperator.identity());
        stage.keyFile = Keyring.generate(folder.resolve(name + ".key")).file();
        stage.administer(
                "init",
                "--schema",
                stage.file(name + ".proto", resource(name + ".proto")),
                "--root",
                name + ".Root",
                "--seal-with",
                stage.keyFile.toString());
        stage.administer("import", stage.file(name + ".yaml", resource(name + ".yaml")), "-m", "start");
        return stage;
    }

    /**
     * Returns an exact copy of a store, with its deleted branches and unreachable objects.
     *
     * @param settings the settings of the program that serves the copy
     */
    static Stage copyOf(KvStore original, Path folder, UnaryOperator<ConfigRoot.Builder> settings) {
        Stage copy = new Stage(folder, settings);
        try (Stream<BlobId> blobs = original.scanBlobs()) {
            copy.store.writeBlobs(original.readBlobs(blobs.toList()));
        }
        original.listRefs("").forEach((name, value) -> copy.store.compareAndSetRef(name, null, value));
        return copy;
    }

    Stage copy(UnaryOperator<ConfigRoot.Builder> settings) {
        Stage copy = copyOf(store, folder, settings);
        copy.keyFile = keyFile;
        return copy;
    }

    /** Takes the private key from the server, which has not started yet, and from the shells. */
    void loseKey() {
        keyFile = null;
    }

    /** Puts a policy in force. The first one must come before the server starts. */
    void access(AccessPolicy inForce) {
        assertThat(served == null || policy != null)
                .as("the server has started without a policy")
                .isTrue();
        policy = inForce;
    }

    Door door(Door.Kind kind, String caller) {
        return switch (kind) {
            case STORE_SHELL -> new ShellDoor(kind, storeShell(caller));
            case SERVER_SHELL -> new ShellDoor(kind, serverShell(caller));
            case HTTP -> new HttpDoor(served().server().uri(), token(caller));
            case GRPC -> new GrpcDoor(served().channel(), token(caller));
        };
    }

    CommandLineRun storeShell(String caller) {
        return new CommandLineRun(folder)
                .with("REVTREE_STORE", url)
                .with("REVTREE_AUTHOR", caller)
                .with(
                        "REVTREE_KEY_FILE",
                        keyFile != null && List.of("ada", "admin").contains(caller) ? keyFile.toString() : "");
    }

    CommandLineRun serverShell(String caller) {
        return new CommandLineRun(folder)
                .with("REVTREE_STORE", "")
                .with("REVTREE_AUTHOR", "")
                .with("REVTREE_SERVER", served().server().uri().toString())
                .with("REVTREE_TOKEN", token(caller));
    }

    /** Runs a command on the store itself, and returns when the server has seen its result. */
    void administer(String... command) {
        Result result = storeShell("admin").run(command);
        assertThat(result.code()).as(result.err()).isZero();
        if (served != null) {
            served.root().refresh();
        }
    }

    /** Gives a branch a newer schema, in which a service has a further field. */
    void addField(String branch, String declaration) {
        administer("schema", "--schema", file("app.proto", schemaWith(declaration)), "--branch", branch);
    }

    /** Returns {@code app.proto} with further fields of a service. */
    static String schemaWith(String declarations) {
        return resource("app.proto").replace("// later fields", declarations);
    }

    /** Runs a reconciler until it has called each due target, and stops it. Some targets fail for good with an error. */
    void reconcile(String name, String pattern, String error, String... failing) {
        try (ConfigRoot root = open();
                Reconciler running = Reconciler.builder(root, name, pattern, Message.class)
                        .start(target -> {
                            if (List.of(failing).contains(target.path())) {
                                throw new PermanentFailure(error);
                            }
                        })) {
            long began = System.nanoTime();
            while (!root.reconcilers().targets(name, TargetQuery.PENDING).stream()
                    .allMatch(target -> target.state() == TargetStatus.State.FAILED)) {
                assertThat(Duration.ofNanos(System.nanoTime() - began))
                        .as("%s", running.problem())
                        .isLessThan(Duration.ofMinutes(2));
                LockSupport.parkNanos(2_000_000);
            }
        }
    }

    /** Runs a reconciler with waves until a command has halted its roll-out, and stops it. Its devices refuse the number 666. */
    void haltRollout(String name, String pattern, String... command) {
        try (ConfigRoot root = open();
                Reconciler running = Reconciler.builder(root, name, pattern, Message.class)
                        .waves("1,100%")
                        .start(target -> {
                            if (String.valueOf(target.wanted()).contains("666")) {
                                throw new PermanentFailure("refused");
                            }
                        })) {
            assertThat(root.reconcilers()
                            .await(running.name(), "main", Duration.ofMinutes(2))
                            .isComplete())
                    .isTrue();
            administer(command);
            root.refresh();
            assertThat(root.reconcilers()
                            .await(running.name(), "main", Duration.ofMinutes(2))
                            .halted())
                    .isPositive();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Leaves the records of a reconciler that has begun a roll-out, and made no call. */
    void beginRollout(String name, String pattern, String waves) {
        try (ConfigRoot root = open()) {
            Bridge.CORE
                    .register(
                            root,
                            name,
                            pattern,
                            root.name(),
                            Message.class,
                            InstanceOptions.STORED.withWaves(waves),
                            null)
                    .edit(true, LedgerEdit::advanceRollouts);
        }
    }

    /** Starts the server, and waits until others see that it keeps deadlines. */
    void awaitKeeper() {
        ConfigRoot root = served().root();
        long began = System.nanoTime();
        while (root.confirmations().keeper() == null) {
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(2));
            LockSupport.parkNanos(2_000_000);
        }
    }

    /** Opens the tree as a program does. */
    ConfigRoot open() {
        return ConfigRoot.load(store);
    }

    ConfigRoot open(ConfigObserver observer) {
        return ConfigRoot.builder(store).observer(observer).load();
    }

    ConfigRoot openWithKey() {
        return ConfigRoot.builder(store)
                .keyring(Keyring.read(Objects.requireNonNull(keyFile)))
                .load();
    }

    /** Returns the branches and tags as the store has them. */
    List<Object> refs() {
        return List.of(store.listRefs("heads/"), store.listRefs("tags/"));
    }

    /** Writes a file into a folder of its own, and returns its path. */
    private String file(String name, String content) {
        return directory(Map.of(name, content), UTF_8).resolve(name).toString();
    }

    /** Writes files into a new directory. */
    Path directory(Map<String, String> files, Charset encoding) {
        try {
            Path directory = Files.createTempDirectory(folder, null);
            for (Map.Entry<String, String> each : files.entrySet()) {
                Path file = directory.resolve(each.getKey());
                Files.createDirectories(file.getParent());
                Files.writeString(file, each.getValue(), encoding);
            }
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String resource(String name) {
        try (InputStream stream = Objects.requireNonNull(Stage.class.getResourceAsStream(name), name)) {
            return new String(stream.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String token(String caller) {
        return served().tokens().getOrDefault(caller, "unknown");
    }

    private Served served() {
        if (served == null) {
            try {
                served = serve();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return served;
    }

    private Served serve() throws IOException {
        TokenFile file = new TokenFile(Files.createTempDirectory(folder, null).resolve("tokens"));
        Map<String, String> tokens = Map.of(
                "anna", file.add("anna", Role.WRITE),
                "ben", file.add("ben", Role.WRITE),
                "ada", file.add("ada", Role.ADMIN),
                "rita", file.add("rita", Role.READ));
        ConfigRoot.Builder builder = program.apply(ConfigRoot.builder(store));
        ConfigRoot root = (keyFile == null ? builder : builder.keyring(Keyring.read(keyFile))).load();
        RevtreeServer.Builder settings = TestServers.builder(root).port(0).tokens(file);
        RevtreeServer server =
                (policy == null ? settings : settings.access(() -> Objects.requireNonNull(policy))).start();
        URI uri = server.uri();
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        uri.getHost(), uri.getPort(), InsecureChannelCredentials.create())
                .build();
        return new Served(root, server, channel, tokens);
    }

    @Override
    public void close() {
        if (served != null) {
            served.channel().shutdownNow();
            served.server().close();
            served.root().close();
        }
        store.close();
    }
}
