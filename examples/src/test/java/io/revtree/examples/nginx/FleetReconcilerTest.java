package io.revtree.examples.nginx;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.reconciler.Reconciler;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.TargetStatus;
import io.revtree.status.TargetStatus.State;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example with real nginx processes, which are asked over HTTP. */
@Tag("ci")
class FleetReconcilerTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final String ONE_HOUR = "Cache-Control: max-age=3600";
    private static final String ONE_DAY = "Cache-Control: max-age=86400";

    private final Path folder;
    private final KvStore store;
    private final ConfigRoot root;
    private final Reconciler reconciler;

    FleetReconcilerTest(@TempDir Path folder) {
        if (Nginx.program().isEmpty()) {
            assertThat(System.getProperty("revtree.it.require"))
                    .as("nginx is not installed")
                    .isNotEqualTo("all");
            Assumptions.abort("nginx is not installed");
        }
        this.folder = folder;
        store = KvStores.open("memory:" + UUID.randomUUID());
        root = ConfigRoot.create(store, Fleet.getDefaultInstance());
        reconciler = FleetReconciler.start(root, folder);
    }

    @BeforeEach
    void startServers() throws Exception {
        root.add("/profiles", profile("public", "1h"));
        root.add(
                "/profiles",
                profile("private", "1h").toBuilder()
                        .putHeaders("X-Staff", "yes")
                        .build());
        try (ServerSocket shop = freePort();
                ServerSocket blog = freePort();
                ServerSocket admin = freePort()) {
            root.reconcilers().pause("nginx", "test"); // until the ports are free again
            root.add("/servers", server("shop", shop.getLocalPort(), "public"));
            root.add("/servers", server("blog", blog.getLocalPort(), "public"));
            root.add("/servers", server("admin", admin.getLocalPort(), "private"));
        }
        root.reconcilers().resume("nginx");
        awaitArrival();
    }

    @AfterEach
    void stopServers() throws Exception {
        reconciler.close();
        for (String name : List.of("shop", "blog", "admin")) {
            new Nginx(folder, "/servers/" + name).stop();
        }
        root.close();
        store.close();
    }

    @Test
    void aChangeOfAProfileReachesJustTheServersThatUseIt() throws Exception {
        String adminConfig = get(port("admin"), NginxConfig.ID_PATH).replaceFirst("(?s).*\r\n", "");

        root.update("/profiles/public", profile("public", "1d"));
        awaitArrival();

        assertThat(get("shop")).contains(ONE_DAY).endsWith("This is shop\n");
        assertThat(get("blog")).contains(ONE_DAY).endsWith("This is blog\n");
        assertThat(get("admin")).contains(ONE_HOUR, "X-Staff: yes");
        assertThat(get(port("admin"), NginxConfig.ID_PATH)).endsWith(adminConfig);
    }

    @Test
    void aRefusedConfigurationShowsWithTheWordsOfNginxAndLeavesTheServerRunning() throws Exception {
        root.update("/profiles/public", profile("public", "soon"));

        assertThat(await("blog", State.FAILED).error()).contains("\"expires\" directive invalid value");
        assertThat(await("shop", State.DUE).held()).contains("halt");
        assertThat(List.of(get("shop"), get("blog"))).allMatch(answer -> answer.contains(ONE_HOUR));

        root.update("/profiles/public", profile("public", "1d"));
        awaitArrival();

        assertThat(get("shop")).contains(ONE_DAY);
    }

    @Test
    void aRefusedConfigurationIsTakenBackAlsoFromTheServerThatAcceptedIt() throws Exception {
        DeadlineStatus end = changeBothProfiles("soon");

        assertThat(end.state()).isEqualTo(DeadlineStatus.State.TAKEN_BACK);
        assertThat(root.head().commit().message()).startsWith("nginx failed permanently: ");
        assertThat(List.of(get("shop"), get("blog"), get("admin"))).allMatch(answer -> answer.contains(ONE_HOUR));
        // A server that had not accepted the commit would have needed no call for the way back.
        assertThat(await("admin", State.APPLIED).appliedCommit()).isEqualTo(end.result());
    }

    @Test
    void anAcceptedConfigurationIsConfirmedByTheServers() throws Exception {
        DeadlineStatus end = changeBothProfiles("1d");

        assertThat(end.state()).isEqualTo(DeadlineStatus.State.CONFIRMED);
        assertThat(List.of(get("shop"), get("blog"), get("admin"))).allMatch(answer -> answer.contains(ONE_DAY));
    }

    @Test
    void anAcceptedConfigurationThatFailsTheCheckIsTakenBackFromItsCanary() throws Exception {
        TargetStatus shop = await("shop", State.APPLIED);

        DeadlineStatus end = change(edits -> edits.setField("/profiles/public", "headers.Content-Encoding", "gzip"));

        assertThat(end.state()).isEqualTo(DeadlineStatus.State.TAKEN_BACK);
        assertThat(end.reason()).contains("a browser cannot read the page of /servers/blog");
        assertThat(get("blog")).doesNotContain("gzip");
        assertThat(await("shop", State.APPLIED)).isEqualTo(shop);
    }

    private DeadlineStatus changeBothProfiles(String publicExpires) throws InterruptedException {
        return change(edits -> {
            edits.setField("/profiles/public", "expires", publicExpires);
            edits.setField("/profiles/private", "expires", "1d");
        });
    }

    /** Makes a commit that the servers are to confirm, and returns its outcome once that has arrived. */
    private DeadlineStatus change(Consumer<ConfigTransaction> edits) throws InterruptedException {
        root.reconcilers().pause("nginx", "test"); // until the id of the commit is known
        Deadline deadline = new Deadline(Duration.ofMinutes(5), "nginx");
        root.with(CommitOptions.standard().deadline(deadline)).transactVoid(edits);
        String commit = root.head().commit().id().toString();
        root.reconcilers().resume("nginx");
        long began = System.nanoTime();
        while (!root.confirmations().status(commit).hasEnded()) {
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(PATIENCE);
            LockSupport.parkNanos(10_000_000);
        }
        awaitArrival();
        return root.confirmations().status(commit);
    }

    @Test
    void aRemovedServerIsStopped() throws Exception {
        int port = port("blog");
        long pid = pid("blog");

        root.remove("/servers/blog");
        awaitArrival();

        assertThat(ProcessHandle.of(pid).flatMap(master -> master.info().command()))
                .isEmpty();
        assertThatThrownBy(() -> get(port, "/")).isInstanceOf(ConnectException.class);
        assertThat(get("shop")).contains(ONE_HOUR);
    }

    @Test
    void serversThatSwapTheirNamesKeepRunning() throws Exception {
        List<Long> before = List.of(pid("shop"), pid("blog"));

        ConfigBranch swap = root.branch("swap", "main"); // on main, each move would have to wait for the one before
        swap.move("/servers/shop", "/servers/spare");
        swap.move("/servers/blog", "/servers/shop");
        swap.move("/servers/spare", "/servers/blog");
        root.merge("swap", "main");
        awaitArrival();

        assertThat(List.of(pid("blog"), pid("shop"))).isEqualTo(before);
        assertThat(get("blog")).endsWith("This is shop\n");
    }

    @Test
    void aReloadThatFailsIsNotASuccessAndIsTriedAgain() throws Exception {
        int before = port("shop");
        try (ServerSocket taken = freePort()) {
            root.update("/servers/shop", server("shop", taken.getLocalPort(), "private"));

            assertThat(await("shop", State.RETRYING).error()).contains("bind() to 127.0.0.1:" + taken.getLocalPort());
            assertThat(get(before, "/")).doesNotContain("X-Staff");
        }
        awaitArrival();

        assertThat(get("shop")).contains("X-Staff");
    }

    @Test
    void aTextCannotAddDirectives() throws Exception {
        String text = "\\\"; add_header X-Added yes; #\n}";

        root.update(
                "/servers/shop",
                server("shop", port("shop"), "public").toBuilder().setText(text).build());
        awaitArrival();

        assertThat(get("shop")).endsWith("\r\n\r\n" + text + "\n").doesNotContain("X-Added:");
    }

    private void awaitArrival() throws InterruptedException {
        assertThat(root.reconcilers().await("nginx", "main", PATIENCE).isComplete())
                .as(() -> root.reconcilers().status("nginx").toString())
                .isTrue();
    }

    private TargetStatus await(String server, State state) {
        long began = System.nanoTime();
        while (true) {
            TargetStatus status = Objects.requireNonNull(root.reconcilers().target("nginx", "/servers/" + server));
            if (status.state() == state) {
                return status;
            }
            assertThat(Duration.ofNanos(System.nanoTime() - began))
                    .as("the wait for %s of %s", state, status)
                    .isLessThan(PATIENCE);
            LockSupport.parkNanos(10_000_000);
        }
    }

    private int port(String server) {
        return root.get("/servers/" + server, Server.class).getPort();
    }

    private long pid(String server) throws IOException {
        return Long.parseLong(Files.readString(folder.resolve("servers-" + server + "/nginx.pid"))
                .strip());
    }

    private String get(String server) throws IOException {
        return get(port(server), "/");
    }

    /** Returns the whole answer, with its headers. */
    private static String get(int port, String path) throws IOException {
        try (Socket socket = new Socket(LOOPBACK, port)) {
            socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static ServerSocket freePort() throws IOException {
        return new ServerSocket(0, 1, LOOPBACK);
    }

    private static Profile profile(String name, String expires) {
        return Profile.newBuilder().setName(name).setExpires(expires).build();
    }

    private static Server server(String name, int port, String profile) {
        return Server.newBuilder()
                .setName(name)
                .setPort(port)
                .setProfile(profile)
                .setText("This is " + name)
                .build();
    }
}
