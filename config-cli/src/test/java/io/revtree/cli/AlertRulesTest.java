package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.micrometer.core.instrument.MockClock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigEditor;
import io.revtree.ConfigRoot;
import io.revtree.MergeConflictException;
import io.revtree.Registration;
import io.revtree.Retention;
import io.revtree.ScheduledPruning;
import io.revtree.UnknownCommitException;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Network;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.metrics.DeadlineMetrics;
import io.revtree.metrics.ReconcilerMetrics;
import io.revtree.metrics.RevtreeMetrics;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.ServerMetrics;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnacknowledgedWriteException;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each alert of the manual fires on the metrics of a server that has its fault, and at no other time. */
@Tag("ci")
class AlertRulesTest {

    private static final String ADAPTER = "/adapters/a";
    private static final String RULES = "rules: [{who: ['token:anna'], read: ['/**']}]";
    private static final String MAIN = "heads/main";

    private final AlertTimeline timeline = new AlertTimeline();
    private final MockClock clock = new MockClock();
    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), clock);
    private final KvStore store = KvStores.open("memory:");

    /** Another process, which runs the reconciler. */
    private final ConfigRoot worker = ConfigRoot.builder(store).follow(false).open(Network.getDefaultInstance());

    /** Gets the name of each method that the server calls on its store, and may throw. */
    private volatile Consumer<String> fault = call -> {};

    private final ConfigRoot served = ConfigRoot.builder((KvStore) Proxy.newProxyInstance(
                    KvStore.class.getClassLoader(), new Class<?>[] {KvStore.class}, (proxy, method, arguments) -> {
                        fault.accept(method.getName());
                        return method.invoke(store, arguments);
                    }))
            .follow(false)
            .observer(new RevtreeMetrics(registry))
            .load(Network.getDefaultInstance());

    @BeforeAll
    static void findPromtool() {
        assumeTrue(
                "all".equals(System.getProperty("revtree.it.require"))
                        || Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool"))),
                "promtool is not installed");
    }

    @Test
    @SuppressWarnings("try") // the resources only have to be open
    void eachAlertFiresForItsFault(@TempDir Path folder) throws Exception {
        Path access = Files.writeString(folder.resolve("access.yaml"), RULES);
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        tokens.add("anna", Role.READ);
        clock.add(Duration.ofMillis(System.currentTimeMillis()));
        try (store;
                worker;
                served;
                ReconcilerMetrics reconcilers = new ReconcilerMetrics(served, registry);
                DeadlineMetrics deadlines = new DeadlineMetrics(served, registry);
                RevtreeServer server = TestServers.builder(served)
                        .tokens(tokens)
                        .access(AccessFile.open(access, served))
                        .metrics(new ServerMetrics(registry))
                        .keepDeadlines(false)
                        .port(0)
                        .start()) {
            change(served);
            expect("reconcilers 0.0");
            troubleAReconciler();
            missADeadline();
            loseACommit();
            conflict();
            blockAListener();
            failToPrune();
            Files.writeString(access, "rules: 7");
            expect("server_access_broken 1.0", "RevtreeAccessFileBroken");
            Files.writeString(access, RULES);
            expect("server_access_broken 0.0");
            refuseANotification(folder);
            loseAnAnswer();
            loseTheStore();
            expect("reconcilers 0.0");
        }
        timeline.check(Files.readString(Path.of("../docs/operations/metrics.md")), folder);
    }

    /** Uses a tree of its own, so that the other faults do not fail its notifications. */
    @SuppressWarnings("try") // the server only has to run
    private void refuseANotification(Path folder) throws IOException {
        @SuppressWarnings("InlineFormatString") // the text would bury the list of resources
        String text =
                "{page: 'https://config.example', receivers: {ops: {url: '%s', format: slack, events: [commit]}}}";
        try (WebhookInbox inbox = new WebhookInbox();
                ConfigRoot other = ConfigRoot.builder(KvStores.open("memory:"))
                        .follow(false)
                        .open(Network.getDefaultInstance());
                RevtreeServer server = TestServers.builder(other)
                        .notifications(Files.writeString(folder.resolve("notify.yaml"), text.formatted(inbox.url("/"))))
                        .metrics(new ServerMetrics(registry))
                        .start()) {
            inbox.status = post -> 503;
            change(other);
            expect("server_notify_failing{receiver=\"ops\"} 1.0", "RevtreeNotificationsFail");
            inbox.status = post -> 204;
            expect("server_notify_failing{receiver=\"ops\"} 0.0");
        }
    }

    private void troubleAReconciler() {
        ConfigBranch lab = worker.branch("lab", "main");
        try (Reconciler push = Reconciler.builder(worker, "push", "/adapters/*", Adapter.class)
                .branch("lab")
                .start(target -> {})) {
            RunningCommand.await(
                    () -> worker.reconcilers().status(push.name()).due() == 0, () -> "the target is applied");
            expect("reconciler_running{reconciler=\"push\"} 1.0");
            worker.reconcilers().pause("push", "anna");
            expect("reconciler_paused{reconciler=\"push\"} 1.0", "RevtreeReconcilerPaused");
            worker.reconcilers().resume("push");
        }
        expect("reconciler_running{reconciler=\"push\"} 0.0", "RevtreeReconcilerNotRunning");
        Bridge.CORE
                .register(worker, "push", "/adapters/*", "lab", Adapter.class, InstanceOptions.STORED, null)
                .edit(
                        true,
                        edit -> edit.drift()
                                .observations("", 1, path -> false)
                                .forEach(look -> edit.drift().observed(look, "edited by hand", false)));
        expect("reconciler_drifted{reconciler=\"push\"} 1.0", "RevtreeReconcilerNotRunning", "RevtreeTargetDrifted");
        change(lab);
        clock.add(Duration.ofHours(1));
        expect("reconciler_due{reconciler=\"push\"} 1.0", "RevtreeReconcilerNotRunning", "RevtreeTargetOverdue");
        haltARollout();

        worker.deleteBranch("lab");
        expect(
                "reconciler_problem{reconciler=\"push\"} 1.0",
                "RevtreeReconcilerNotRunning",
                "RevtreeTargetOverdue",
                "RevtreeReconcilerProblem");
        worker.reconcilers().forget("push");
        RunningCommand.await(() -> !scrape().contains("\"push\""), this::scrape);
        expect("reconcilers 0.0", "RevtreeReconcilerForgotten");
    }

    private void haltARollout() {
        Bridge.CORE
                .register(
                        worker,
                        "push",
                        "/adapters/*",
                        "lab",
                        Adapter.class,
                        InstanceOptions.STORED.withWaves("1"),
                        null)
                .edit(true, LedgerEdit::advanceRollouts);
        expect("reconciler_rollouts{reconciler=\"push\"} 1.0", "RevtreeReconcilerNotRunning");

        worker.reconcilers().stopRollouts("push", "anna");
        clock.add(Duration.ofDays(1));
        expect(
                "reconciler_held{reconciler=\"push\"} 1.0",
                "RevtreeReconcilerNotRunning",
                "RevtreeRolloutHalted",
                "RevtreeTargetHeld");
        worker.reconcilers().free("push", "/");
    }

    private void missADeadline() {
        try (ConfigRoot earlier = ConfigRoot.builder(store)
                .follow(false)
                .clock(Clock.offset(Clock.systemUTC(), Duration.ofHours(-1)))
                .load(Network.getDefaultInstance())) {
            change(earlier.with(CommitOptions.standard().confirmWithin(Duration.ofMinutes(10))));
        }
        expect("unconfirmed_overdue 1.0", "RevtreeCommitOverdue");
        damageTheDeadlines();
        served.confirmations().settle();
        expect("unconfirmed_overdue 0.0", "RevtreeCommitTakenBack");
    }

    private void damageTheDeadlines() {
        byte[] sound = replace("heads/~deadlines", new byte[] {-1});
        expect("unconfirmed_overdue NaN", "RevtreeDeadlinesUnknown");
        replace("heads/~deadlines", sound);
    }

    private void loseACommit() {
        byte[] before = Objects.requireNonNull(store.readRef(MAIN));
        change(served);
        replace(MAIN, before);
        served.refresh();
        expect("store_setbacks_total 1.0", "RevtreeStoreLostWrites");
    }

    private void conflict() {
        served.branch("rival", "main");
        change(served.branch("rival"));
        change(served);
        for (int i = 0; i < 120; i++) {
            assertThatThrownBy(() -> served.merge("rival", "main")).isInstanceOf(MergeConflictException.class);
        }
        expect("conflicts_total 120.0", "RevtreeManyConflicts");
    }

    private void blockAListener() {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        Registration watch = served.watch(ADAPTER, event -> released.join());
        try (watch) {
            IntStream.range(0, 115).forEach(i -> change(served));
            expect("listeners_behind_commits 11", "RevtreeListenerBehind");
            released.complete(true);
            expect("listeners_behind_commits 0.0");
        }
    }

    private void failToPrune() {
        ScheduledPruning pruning =
                ScheduledPruning.start(served, () -> Retention.since(Instant.MAX), Duration.ofMillis(50));
        try (pruning) {
            RunningCommand.await(() -> !scrape().contains("cleaning_failures_total 0.0"), this::scrape);
        }
        expect("cleaning_failures_total", "RevtreeCleaningFailed");
    }

    private void loseAnAnswer() {
        fault = call -> {
            if (call.equals("publish")) {
                throw new UnacknowledgedWriteException("no replica has answered", null);
            }
        };
        assertThatThrownBy(() -> change(served)).isInstanceOf(UnknownCommitException.class);
        expect("commits_seconds_count{outcome=\"outcome_unknown\"} 1", "RevtreeCommitOutcomeUnknown");
    }

    private void loseTheStore() {
        fault = call -> {
            throw new StoreUnavailableException("the store is away");
        };
        assertThatThrownBy(served::refresh).isInstanceOf(StoreUnavailableException.class);
        expect("reconcilers NaN", "RevtreeStatusUnknown", "RevtreeDeadlinesUnknown");
        for (int i = 0; i < 20; i++) {
            assertThatThrownBy(served::refresh).isInstanceOf(StoreUnavailableException.class);
        }
        expect("reconcilers NaN", "RevtreeStatusUnknown", "RevtreeDeadlinesUnknown", "RevtreeStoreFailing");
        fault = call -> {};
    }

    private static void change(ConfigEditor editor) {
        editor.put(
                ADAPTER,
                Adapter.newBuilder()
                        .setId("a")
                        .setVendor(UUID.randomUUID().toString())
                        .build());
    }

    private byte[] replace(String ref, byte[] value) {
        byte[] old = Objects.requireNonNull(store.readRef(ref));
        assertThat(store.compareAndSetRef(ref, old, value)).isTrue();
        return old;
    }

    /** Returns the body of {@code GET /metrics}, at a time when no earlier read of the store is shown any more. */
    private String scrape() {
        clock.add(Duration.ofMinutes(5));
        return registry.scrape();
    }

    /** Waits for a scrape that has a sample, and whose reads did not time out, and expects alerts for it. */
    private void expect(String sample, String... alerts) {
        List<String> names = List.of(alerts);
        AtomicReference<String> last = new AtomicReference<>("");
        RunningCommand.await(
                () -> {
                    String scrape = scrape();
                    last.set(scrape);
                    return scrape.contains("revtree_" + sample)
                            && scrape.contains("revtree_reconcilers NaN") == names.contains("RevtreeStatusUnknown")
                            && scrape.contains("revtree_unconfirmed_overdue NaN")
                                    == names.contains("RevtreeDeadlinesUnknown");
                },
                () -> sample + " in " + last.get());
        timeline.add(Objects.requireNonNull(last.get()), alerts);
    }
}
