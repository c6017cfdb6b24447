package io.revtree.upgrade;

import static org.assertj.core.api.Assertions.contentOf;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The processes that work on one tree in etcd: the servers {@code a} and {@code b}, the instances of the reconciler {@code push} for
 * the switches, and an agent for each host. Starting one of them again replaces it.
 */
final class Deployment {

    static final List<String> SERVERS = List.of("a", "b");
    static final List<String> SWITCHES = List.of("s1", "s2", "s3");
    static final List<String> HOSTS = List.of("h1", "h2");

    private static final String SCHEMA = """
            syntax = "proto3";
            import "revtree/options.proto";
            message Fleet {
              repeated Node switches = 1 [(revtree.child_node) = {key: "name"}];
              repeated Node hosts = 2 [(revtree.child_node) = {key: "name"}];
              repeated Node settings = 3 [(revtree.child_node) = {key: "name"}];
            }
            message Node { string name = 1; int32 value = 2; }
            """;

    private static final String TREE = """
            switches: [{name: s1, value: 1}, {name: s2, value: 1}, {name: s3, value: 1}]
            hosts: [{name: h1, value: 1}, {name: h2, value: 1}]
            settings: [{name: counter, value: 1}, {name: confirmed, value: 1}, {name: rolled-back, value: 1}, {name: reviewed, value: 1}]
            """;

    private static final String ACCESS = """
            rules:
              - {who: ["token:anna", "token:ben"], write: ["/**"], approve: ["/**"]}
              - {who: ["token:host-{name}"], drive: {web: ["/hosts/{name}"]}}
            protect:
              - {branch: main, paths: ["/settings/reviewed"], approvals: 1}
            """;

    final String store;
    final LoadBalancer balancer;
    private final String etcd;
    private final Path folder;
    private final Processes processes;
    private final List<Integer> ports;

    /** Creates the tree with a release, and starts the servers and agents of that release. */
    Deployment(Path folder, Processes processes, Release release) throws IOException, InterruptedException {
        this.folder = folder;
        this.processes = processes;
        etcd = startEtcd();
        store = url("fleet");
        createTree(release);
        ports = List.of(processes.freePort(), processes.freePort());
        for (String server : SERVERS) {
            startServer(server, release);
        }
        SERVERS.forEach(this::awaitReady);
        balancer = new LoadBalancer(folder, processes, port("a"), port("b"));
        for (String host : HOSTS) {
            startAgent(host, release);
        }
    }

    private String startEtcd() throws IOException, InterruptedException {
        int port = processes.freePort();
        String clients = "http://127.0.0.1:" + port;
        String peers = "http://127.0.0.1:" + processes.freePort();
        processes.start(
                "etcd",
                List.of(
                        Processes.installed("etcd"),
                        "--data-dir=etcd",
                        "--listen-client-urls=" + clients,
                        "--advertise-client-urls=" + clients,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=default=" + peers),
                Map.of());
        processes.awaitOk(port, "/health");
        return "etcd://127.0.0.1:" + port;
    }

    /** Returns the URL of a tree. On a busy machine, a JVM that starts can need more than the default timeouts. */
    String url(String tree) {
        return etcd + "/" + tree + "?connectTimeout=60s&requestTimeout=60s";
    }

    private void createTree(Release release) throws IOException {
        Map<String, String> admin = Map.of("REVTREE_STORE", store, "REVTREE_AUTHOR", "admin");
        release.output(admin, "init", "--root=Fleet", "--schema=" + write("fleet.proto", SCHEMA));
        release.output(admin, "import", write("fleet.yaml", TREE));
        release.output(admin, "reconcile", "web", "/hosts/*", "--agents");
        write("access.yaml", ACCESS);
        for (String name : List.of("anna", "ben", "host-h1", "host-h2")) {
            write(
                    name + ".token",
                    release.output(Map.of(), "token", name, "--role=write", "--tokens=" + folder.resolve("tokens")));
        }
    }

    private String write(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content).toString();
    }

    /** Returns the environment of a user, whose commands go through the load balancer. */
    Map<String, String> user(String name) {
        return Map.of(
                "REVTREE_SERVER",
                balancer.url,
                "REVTREE_TOKEN",
                contentOf(folder.resolve(name + ".token").toFile()));
    }

    void startServer(String name, Release release) throws IOException, InterruptedException {
        processes.start(
                name,
                release.commandLine(
                        "serve", "--listen=127.0.0.1:" + port(name), "--tokens=tokens", "--access=access.yaml"),
                Map.of("REVTREE_STORE", store));
    }

    private int port(String server) {
        return ports.get(SERVERS.indexOf(server));
    }

    void awaitReady(String server) {
        processes.awaitOk(port(server), "/readyz");
    }

    /** Starts an instance of the reconciler, and waits until it is active or stands by. */
    void startReconciler(String name, Release release) throws IOException, InterruptedException {
        int port = processes.freePort();
        processes.start(
                name,
                release.commandLine(
                        "reconcile",
                        "push",
                        "/switches/*",
                        "--waves=1,2,100%",
                        "--check=./check",
                        "--timeout=5m",
                        "--listen=127.0.0.1:" + port,
                        "--",
                        "./driver"),
                Map.of("REVTREE_STORE", store, "RELEASE", release.name()));
        processes.awaitOk(port, "/readyz");
    }

    void startAgent(String host, Release release) throws IOException, InterruptedException {
        processes.start(
                host,
                release.commandLine(
                        "agent",
                        "web",
                        "/hosts/" + host,
                        "--out=hosts/" + host + ".json",
                        "--server=" + balancer.url,
                        "--token-file=host-" + host + ".token"),
                Map.of(
                        "STATE_DIRECTORY",
                        Files.createDirectories(folder.resolve("hosts/" + host)).toString()));
    }

    /** Returns the value in the file that an agent writes for the node of its host, or 0 before its first call. */
    int valueAtAgent(String path) {
        Path file = folder.resolve(path.substring(1) + ".json");
        return Files.exists(file)
                ? JsonParser.parseString(contentOf(file.toFile()))
                        .getAsJsonObject()
                        .get("value")
                        .getAsInt()
                : 0;
    }
}
