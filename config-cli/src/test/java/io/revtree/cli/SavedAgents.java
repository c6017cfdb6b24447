package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import io.revtree.ConfigRoot;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.status.TargetStatus;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * A store, and the folders of three hosts whose agents have {@code --out} and {@code --fall-back}. A release saves them as
 * {@code agents.zip}. All hosts have acknowledged VLAN 1. {@code idle} has had no further call, {@code killed} has ended during the
 * call for VLAN 2, and {@code unreported} has applied that and then found no server.
 */
final class SavedAgents implements AutoCloseable {

    private static final String FILE = "agents.zip";
    private static final List<String> HOSTS = List.of("idle", "killed", "unreported");

    private final Path folder;
    private final KvStore store;
    private final ConfigRoot root;

    private SavedAgents(Path folder) {
        this.folder = folder;
        this.store = KvStores.open("rocksdb:" + new CommandLineRun(folder).store());
        this.root = ConfigRoot.builder(store).author("anna").load();
    }

    /** Opens a copy of the files that a release saved. */
    static SavedAgents unpack(EarlierRelease release, Path folder) throws IOException {
        ZipFiles.unpack(release.folder().resolve(FILE), folder);
        return new SavedAgents(folder);
    }

    /** Runs the agents of this build, and saves their files for a release. */
    static void create(Path folder, EarlierRelease release) throws IOException {
        CommandLineRun revtree = new CommandLineRun(folder).init();
        for (String host : HOSTS) {
            revtree.run("add", "/devices", "id=" + host, "vlan=1").commit();
            Files.writeString(
                    ZipFiles.privateFile(folder.resolve(host + "/agent.sh")),
                    CommandLineRun.resource("release/agent.sh"));
        }
        assertThat(revtree.run("reconcile", "web", "/devices/*", "--agents", "--timeout=1h")
                        .code())
                .isZero();
        revtree.file("token", new TokenFile(folder.resolve("tokens")).add("hosts", Role.ADMIN));
        Map<String, byte[]> duringCall;
        try (SavedAgents agents = new SavedAgents(folder)) {
            duringCall = agents.interruptCalls();
        }
        SortedMap<String, byte[]> files = ZipFiles.readFolder(folder);
        files.keySet().removeIf(name -> name.startsWith("killed/"));
        duringCall.forEach((name, content) -> files.put("killed/" + name, content));
        files.keySet().removeIf(name -> name.matches(".*/(LOG[^/]*|REVTREE.owner|calls|hang)|.*\\.desc"));
        ZipFiles.write(release.folder().resolve(FILE), files);
    }

    /** Stops the server during two calls, and returns the files of {@code killed} at that time. */
    @SuppressWarnings("try") // the agents only have to run
    private Map<String, byte[]> interruptCalls() throws IOException {
        try (RevtreeServer server = serve();
                RunningCommand idle = start("idle", server);
                RunningCommand killed = start("killed", server);
                RunningCommand unreported = start("unreported", server)) {
            HOSTS.forEach(this::awaitApplied);
            List<Path> hangs = new ArrayList<>();
            for (String host : List.of("killed", "unreported")) {
                hangs.add(Files.createFile(folder.resolve(host + "/hang")));
                setVlan(host, 2);
                RunningCommand.await(() -> calls(host).size() == 2, () -> "a call for " + host);
            }
            server.close();
            Map<String, byte[]> duringCall = ZipFiles.readFolder(folder.resolve("killed"));
            for (Path hang : hangs) {
                Files.delete(hang);
            }
            return duringCall;
        }
    }

    RevtreeServer serve() throws IOException {
        return TestServers.builder(root)
                .tokens(new TokenFile(folder.resolve("tokens")))
                .port(0)
                .start();
    }

    RunningCommand start(String host, RevtreeServer server) {
        return start(host, "http://" + server.uri().getAuthority(), "10m");
    }

    RunningCommand start(String host, String server, String fallBack) {
        Path home = folder.resolve(host);
        CommandLineRun revtree = new CommandLineRun(home);
        revtree.file("calls", "");
        return revtree.with("PATH", Objects.requireNonNull(System.getenv("PATH")))
                .with("STATE_DIRECTORY", home.resolve("state").toString())
                .start(
                        "agent",
                        "web",
                        "/devices/" + host,
                        "--server=" + server,
                        "--token-file=" + folder.resolve("token"),
                        "--out=" + out(host),
                        "--fall-back=" + fallBack,
                        "--",
                        // An agent remembers its command, so that must not name the folder of the recording.
                        "sh",
                        "-c",
                        "exec \"$STATE_DIRECTORY/../agent.sh\"");
    }

    void setVlan(String host, int vlan) {
        root.setField("/devices/" + host, "vlan", vlan);
    }

    void awaitApplied(String host) {
        Supplier<TargetStatus> status =
                () -> Objects.requireNonNull(root.reconcilers().target("web", "/devices/" + host));
        RunningCommand.await(
                () -> status.get().state() == TargetStatus.State.APPLIED,
                () -> status.get().toString());
    }

    Path out(String host) {
        return folder.resolve(host + "/device.yaml");
    }

    /** Returns the inputs of a host's program since the start of its agent. */
    List<String> calls(String host) {
        return linesOf(folder.resolve(host + "/calls"));
    }

    @Override
    public void close() {
        try (store) {
            root.close();
        }
    }
}
