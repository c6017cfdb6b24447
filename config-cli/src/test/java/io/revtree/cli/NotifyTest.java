package io.revtree.cli;

import static io.revtree.cli.WebhookInbox.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.VersionOne;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.path.Tree;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.ServerMetrics;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUrl;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code serve --notify} over HTTP. {@code NotifierTest} has the events themselves. */
@SuppressWarnings("try") // the servers only have to run
class NotifyTest {

    @TempDir
    private Path folder;

    @AutoClose
    private final WebhookInbox inbox = new WebhookInbox();

    private final KvStore store = KvStores.open("memory:");

    @AutoClose
    private final ConfigRoot root = ConfigRoot.builder(store)
            .author("anna")
            .pollInterval(Duration.ofMillis(10))
            .open(Network.newBuilder()
                    .addDevices(Device.newBuilder().setId("olt-1"))
                    .build());

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private Path receiver(String events) throws IOException {
        return file(
                "notify.yaml",
                "{page: 'https://config.example/', receivers: {ops: {url: '%s', secret: %s, events: [%s]}}}"
                        .formatted(inbox.url("/hunter2"), SECRET, events));
    }

    private static String inGuide(String language) throws IOException {
        return Files.readString(Path.of("../docs/guides/notifications.md"))
                .split("```" + language, 2)[1]
                .split("```", 2)[0];
    }

    @Test
    void theFileOfTheGuideGivesSignedEventsAndLiteralLinesForSlack() throws IOException {
        String newer = "whsec_" + "bmV3".repeat(8);
        file("inventory.secret", SECRET + " " + newer + "\n");
        Files.writeString(folder.resolve("slack.url"), inbox.url("/slack\r\n"), StandardCharsets.UTF_16);
        Path file = file("notify.yaml", inGuide("yaml").replace("https://inventory.example", inbox.url("")));
        try (RevtreeServer server =
                TestServers.builder(root).notifications(file).start()) {
            root.with(CommitOptions.standard()
                            .message("<!channel> *é* & <a|b>\u2028c\nd")
                            .confirmWithin(Duration.ofHours(1)))
                    .setField("/devices/olt-1", "vlan", 7);
            String link = "https://config.example/commit/"
                    + root.confirmations().rollback(null).commit();

            JsonObject data = inbox.first("/hooks/revtree").verified(SECRET);
            inbox.first("/hooks/revtree").verified(newer);
            assertThat(data.keySet())
                    .isEqualTo(JsonParser.parseString(inGuide("json"))
                            .getAsJsonObject()
                            .getAsJsonObject("data")
                            .keySet());
            assertThat(data.get("link").getAsString()).isEqualTo(link);
            assertThat(inbox.first("/slack").json()).isEqualTo(JsonParser.parseString("""
                    {"text": "`Rollback on main: &lt;!channel&gt; *é* &amp; &lt;a|b&gt; c — anna; rolled back by anna (/devices/olt-1)` %1$s",
                     "mrkdwn": false, "parse": "none", "unfurl_links": false, "unfurl_media": false,
                     "blocks": [{"type": "rich_text", "elements": [{"type": "rich_text_section", "elements": [
                       {"type": "text", "text": "Rollback on main: <!channel> *é* & <a|b> c — anna; rolled back by anna (/devices/olt-1) "},
                       {"type": "link", "url": "%1$s", "text": "config.example"}]}]}]}""".formatted(link)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 307, 401})
    void aRedirectOrARefusalFailsAndShowsInTheMetric(int status) throws IOException {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        inbox.status = post -> status;
        try (RevtreeServer server = TestServers.builder(root)
                .notifications(receiver("commit"))
                .metrics(new ServerMetrics(registry))
                .start()) {
            root.remove("/devices/olt-1");
            RunningCommand.await(
                    () -> registry.scrape().contains("notify_failing{receiver=\"ops\"} 1"), registry::scrape);
            inbox.status = post -> 204;
            RunningCommand.await(
                    () -> registry.scrape().contains("notify_failing{receiver=\"ops\"} 0"), registry::scrape);
            assertThat(inbox.posts).extracting(WebhookInbox.Post::path).containsOnly("/hunter2");
        }
    }

    @Test
    void allMistakesOfAFileAreListedWithoutItsSecrets() throws IOException {
        Path file = file("bad.yaml", """
                page: config.example
                receivers:
                  a: {url: "ftp://host/hunter2", secret: whsec_hunter2, events: [comit]}
                  b: {url-file: missing, events: halt, paths: /devics/*, format: teams}
                  c/: {url:https://host/hunter2, secret:whsec_hunter2, event: halt}
                  d: {url: "https://u:hunter2@host", secret: x, secret-file: whsec_hunter2, events: []}
                  e: {events: halt, paths-for: proposal}
                  f: {events: halt, paths: /devices/*, paths-for: halt}
                  g: {events: halt, paths: /devices/*, paths-for: proposal}
                """);
        assertThatThrownBy(() -> TestServers.builder(root).notifications(file))
                .hasMessageContainingAll(
                        ":1: this is not a URL",
                        ":3: this is not a URL",
                        ":3: a secret is whsec_ and",
                        "whsec_$(openssl",
                        ":3: there is no kind of event comit",
                        "missing: there is no such file",
                        ":4: the receiver b lacks secret",
                        ":4: paths selects only commits",
                        "devics",
                        ":4: there is no format teams",
                        ":5: the name of a receiver",
                        "did you mean events?",
                        ":6: a login in a URL",
                        "has both secret and",
                        ":6: events is empty",
                        ":7: paths-for needs paths",
                        ":8: a halt or a brake",
                        ":9: paths-for names none")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aTreeOfTheFirstFormatIsRefused() {
        try (ConfigRoot old = VersionOne.create(KvStores.open("memory:"), Network.getDefaultInstance())) {
            assertThatThrownBy(() -> TestServers.builder(old)
                            .notifications(receiver("commit"))
                            .start())
                    .hasMessageContaining("run revtree upgrade");
        }
    }

    @Test
    @Tag("ci")
    void theCommandRefusesABrokenFileAndAStoreThatIsReadOnly() throws IOException {
        CommandLineRun revtree = new CommandLineRun(folder).init();
        assertThat(revtree.run("serve", "--notify", receiver("all").toString()).err())
                .contains("notify.yaml:1:", "does not start");
        revtree.run(
                        "serve",
                        "--notify",
                        receiver("commit").toString(),
                        "--store",
                        "rocksdb:" + revtree.store() + "?readonly=true")
                .fails(2, "read-only");
    }

    @Test
    @Tag("ci")
    void aBrakeThatRelease03HasStoredWithoutAnAlarmIsSent() throws Exception {
        TestServers.builder(root).notifications(receiver("brake")).start().close();
        try (Reconciler push = Reconciler.builder(root, "push", "/devices/*", Message.class)
                .pauseAfterFailures(1)
                .start(call -> {
                    throw new IllegalStateException("down");
                })) {
            RunningCommand.await(() -> root.reconcilers().status("push").paused() != null, () -> "a brake");
        }
        Method repository = ConfigBranch.class.getDeclaredMethod("repository");
        repository.setAccessible(true);
        Tree _ = new SideBranch<Tree>(
                        (Repository) repository.invoke(root),
                        "~reconciler/push",
                        Header.getDefaultInstance(),
                        tree -> tree,
                        (edited, stored) -> edited)
                .commit(tree -> Tree.of(
                        tree.context(),
                        ((Header) tree.read(ConfigPath.ROOT, -1))
                                .toBuilder().clearAlarms().clearRaised().build()));

        try (RevtreeServer server =
                TestServers.builder(root).notifications(receiver("brake")).start()) {
            RunningCommand.await(() -> inbox.posts.size() == 1, inbox.posts::toString);
        }
    }

    @Test
    @Tag("ci")
    void eachServerThatIsKilledDuringADeliveryIsFollowedByAnother() throws IOException {
        Path file = receiver("commit, rollback");
        List<Process> servers = new CopyOnWriteArrayList<>();
        try (RevtreeServer shared =
                TestServers.builder(root).store(store).withoutLogin("anna").start()) {
            try {
                servers.add(serve(shared, file));
                servers.add(serve(shared, file));
                for (Process server : servers) {
                    assertThat(server.inputReader().lines().anyMatch(line -> line.startsWith("http://")))
                            .isTrue();
                }
                inbox.status = post -> {
                    if (inbox.posts.size() == 5 || inbox.posts.size() == 13) {
                        String lease = new String(
                                Objects.requireNonNull(store.readRef("leases/notify/ops")),
                                StandardCharsets.ISO_8859_1);
                        servers.stream()
                                .filter(server -> lease.contains("process " + server.pid()))
                                .forEach(NotifyTest::kill);
                    }
                    return 204;
                };
                List<String> commits = new ArrayList<>();
                for (int vlan = 1; vlan <= 20; vlan++) {
                    root.setField("/devices/olt-1", "vlan", vlan);
                    commits.add(root.head().commit().id().toString());
                }

                RunningCommand.await(() -> servers.stream().noneMatch(Process::isAlive), inbox.posts::toString);
                servers.add(serve(shared, file));
                RunningCommand.await(
                        () -> inbox.posts.stream().anyMatch(post -> post.body().contains(commits.get(19))),
                        inbox.posts::toString);
                assertThat(inbox.posts).as("with the two unanswered ones again").hasSizeGreaterThanOrEqualTo(22);
                assertThat(inbox.posts.stream()
                                .map(post -> post.verified(SECRET).get("commit").getAsString())
                                .distinct())
                        .isEqualTo(commits);
                assertThat(inbox.posts.stream()
                                .map(post -> post.headers().get("webhook-id"))
                                .distinct())
                        .hasSize(20);
            } finally {
                servers.forEach(NotifyTest::kill);
            }
        }
    }

    private static void kill(Process server) {
        server.destroyForcibly().onExit().join();
    }

    private Process serve(RevtreeServer shared, Path file) throws IOException {
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                Main.class.getName(),
                "serve",
                "--listen=0",
                "--store=" + shared.uri(),
                "--notify=" + file);
        java.environment().keySet().removeIf(name -> name.startsWith("REVTREE_"));
        java.environment()
                .putAll(Map.of(
                        "CLASSPATH", System.getProperty("java.class.path"), "XDG_CONFIG_HOME", folder.toString()));
        return java.redirectErrorStream(true).start();
    }

    @Test
    void eventsNameTheirOrigin() throws IOException {
        try (RevtreeServer server = TestServers.builder(root)
                .notifications(receiver("commit"), StoreUrl.parse("postgres://anna:hunter2@db/copy"))
                .treeName("staging")
                .start()) {
            root.remove("/devices/olt-1");

            assertThat(inbox.first("/hunter2").body())
                    .contains("\"tree\":\"staging\"", "\"store\":\"postgres://db/copy\"");
        }
    }

    @Test
    void aProposalIsAnnouncedOnceForEachApprovalThatMakesItReady() throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        Map<String, CommandLineRun> shells = new HashMap<>();
        Path access = file("access.yaml", """
                rules: [{who: ["token:anna", "token:ben", "token:carla", "token:dora"], write: /**, approve: /**}]
                protect: [{branch: main, paths: /devices/**, approvals: 2}]
                """);
        Path receivers = file("notify.yaml", """
                page: https://config.example
                receivers:
                  chat: {url: '%s', format: slack, events: [ready]}
                  ops: {url: '%s', secret: %s, events: [ready, proposal]}
                """.formatted(inbox.url("/slack"), inbox.url("/ops"), SECRET));
        try (RevtreeServer server = TestServers.builder(root)
                .tokens(tokens)
                .access(AccessFile.open(access, root))
                .notifications(receivers)
                .start()) {
            for (String name : List.of("anna", "ben", "carla", "dora")) {
                shells.put(
                        name,
                        new CommandLineRun(folder)
                                .with("REVTREE_STORE", "")
                                .with("REVTREE_SERVER", server.uri().toString())
                                .with("REVTREE_TOKEN", tokens.add(name, Role.WRITE)));
            }
            CommandLineRun anna = Objects.requireNonNull(shells.get("anna"));
            root.branch("work", "main").setField("/devices/olt-1", "vlan", 7);
            assertThat(anna.run("propose", "work", "-m", "VLAN 7").code()).isZero();
            inbox.first("/ops");
            Consumer<String> approve = name -> {
                String expect = anna.run("proposals", "1").out().replaceFirst("(?s).*\nchange (\\w+).*", "--expect=$1");
                assertThat(Objects.requireNonNull(shells.get(name))
                                .run("approve", "1", expect)
                                .code())
                        .isZero();
                awaitTwoRounds(anna);
            };

            // Too few approvals, enough, the last one again, and a surplus one.
            Stream.of("ben", "carla", "carla", "dora").forEach(approve);
            root.branch("work").setField("/devices/olt-1", "vlan", 8);
            Stream.of("dora", "ben").forEach(approve);

            assertThat(toOps("proposal.ready"))
                    .map(data -> data.get("reason").getAsString() + " "
                            + data.get("link").getAsString())
                    .containsExactly(
                            "approved by carla https://config.example/proposals/1",
                            "approved by ben https://config.example/proposals/1");
            assertThat(inbox.first("/slack").json().toString())
                    .contains("Proposal 1 is ready to land: VLAN 7 — anna; approved by carla (/devices/olt-1)");
        }
    }

    /** The kinds of a receiver take turns, so between two further events of one kind it has read the records of all others. */
    private void awaitTwoRounds(CommandLineRun shell) {
        for (int round = 0; round < 2; round++) {
            int opened = toOps("proposal.opened").size();
            assertThat(shell.run("set", "/", "name=n" + opened, "--propose").code())
                    .isZero();
            RunningCommand.await(() -> toOps("proposal.opened").size() > opened, inbox.posts::toString);
        }
    }

    private List<JsonObject> toOps(String type) {
        return inbox.posts.stream()
                .filter(post -> post.path().equals("/ops")
                        && post.json()
                                .getAsJsonObject()
                                .get("type")
                                .getAsString()
                                .equals(type))
                .map(post -> post.verified(SECRET))
                .toList();
    }
}
