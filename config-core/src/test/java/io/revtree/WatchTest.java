package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.behaviours.RecordingListener;
import io.revtree.sample.Adapter;
import io.revtree.sample.Device;
import io.revtree.sample.HealthStatus;
import io.revtree.sample.Note;
import io.revtree.sample.Port;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which events a listener receives, from which commit on and for which patterns. */
class WatchTest {

    private final KvStore store = Sample.store();
    private ConfigRoot root = ConfigRoot.create(store, Sample.base());
    private final RecordingListener listener = new RecordingListener();

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private Commit version(String id, String version) {
        root.update("/adapters/" + id, Sample.adapter(id, version));
        return root.head().commit();
    }

    private void reopen() {
        root.close();
        root = ConfigRoot.load(store, Voltha.getDefaultInstance());
    }

    @Test
    void eachCommitIsAnEventWithTheChangesOfItsDiff() {
        root.watch("/**", listener);
        Commit before = root.head().commit();
        try (ConfigTransaction tx = root.begin()) {
            tx.update("/adapters/3", Sample.adapter("3", "2"));
            tx.add("/adapters", Sample.adapter("new"));
            tx.remove("/adapters/0");
            tx.put("/health", HealthStatus.getDefaultInstance());
            tx.message("several").commit();
        }
        Commit several = root.head().commit();
        assertThat(listener.next())
                .isEqualTo(new Committed(
                        several,
                        root.diff(before.id().toString(), several.id().toString())
                                .changes()));
        Commit next = version("1", "x");
        Committed second = listener.next(Committed.class);
        assertThat(second.commit()).isEqualTo(next);
        assertThat(second.upTo()).isEqualTo(next.id());
        assertThat(second.changes())
                .containsExactly(new ConfigChange(
                        "/adapters/1",
                        ChangeKind.UPDATE,
                        Sample.adapter("1"),
                        Sample.adapter("1", "x"),
                        List.of("version")));
        assertThat(listener.rest()).isEmpty();
    }

    @Test
    void aCommitReachesOnlyTheMatchingOnesOfTenThousandListeners() {
        AtomicInteger deliveries = new AtomicInteger();
        AtomicInteger others = new AtomicInteger();
        root.close();
        root = ConfigRoot.builder(store)
                .executor(delivery -> {
                    deliveries.incrementAndGet();
                    delivery.run();
                })
                .load(Voltha.getDefaultInstance());
        for (int i = 0; i < 10_000; i++) {
            root.watch(i % 2 == 0 ? "/adapters/x" + i : "/devices/*/ports/" + i, event -> others.incrementAndGet());
        }
        root.watch("/adapters/1", listener);
        Commit first = version("1", "when all of them have come");
        assertThat(listener.next(Committed.class).commit()).isEqualTo(first);
        int before = deliveries.get();
        for (int i = 0; i < 20; i++) {
            Commit commit = version("1", "v" + i);
            assertThat(listener.next(Committed.class).commit()).isEqualTo(commit);
        }
        assertThat(deliveries.get() - before)
                .as("at most one event for each commit")
                .isBetween(1, 20);
        assertThat(others).hasValue(0);
    }

    @Test
    void aCommitWithoutAMatchingChangeIsNotReported() {
        root.watch("/adapters/3", listener);
        version("2", "x");
        Commit told = version("3", "x");
        version("2", "y");
        Commit again = version("3", "y");
        assertThat(listener.next().upTo()).isEqualTo(told.id());
        assertThat(listener.next().upTo()).isEqualTo(again.id());
        assertThat(listener.rest()).isEmpty();
    }

    @Test
    void aListenerReceivesOnlyNewCommitsByDefault() {
        version("1", "before");
        root.watch("/**", listener);
        Commit after = version("1", "after");
        assertThat(listener.next().upTo()).isEqualTo(after.id());
    }

    @Test
    void aListenerCanReceiveTheStateFirstAndThenEachChange() {
        Commit before = version("1", "before");
        root.watchState("/adapters/*", listener);
        Commit after = version("1", "after");
        Resync state = listener.next(Resync.class);
        assertThat(state.upTo()).isEqualTo(before.id());
        assertThat(state.snapshot().get("/adapters/1")).isEqualTo(Sample.adapter("1", "before"));
        assertThat(state.snapshot().find("/adapters/*")).hasSize(5);
        assertThat(listener.next())
                .isInstanceOf(Committed.class)
                .extracting(ConfigEvent::upTo)
                .isEqualTo(after.id());
        assertThat(listener.rest()).isEmpty();
    }

    @Test
    void aListenerContinuesFromItsLastCommitAfterReopening() {
        Registration first = root.watch("/adapters/*", listener);
        Commit seen = version("1", "seen");
        assertThat(listener.next().upTo()).isEqualTo(seen.id());
        first.close();
        List<Commit> missed = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            missed.add(version("2", "missed " + i));
        }
        reopen();
        root.watch("/adapters/*", seen.id(), listener);
        for (Commit commit : missed) {
            assertThat(listener.next(Committed.class).commit()).isEqualTo(commit);
        }
        Commit live = version("3", "live");
        assertThat(listener.next(Committed.class).commit()).isEqualTo(live);
        root.watch("/adapters/*", live.id(), listener);
        assertThat(listener.rest()).isEmpty();
    }

    @Test
    void aNewListenerCanStartFurtherBackThanExistingOnes() {
        List<Commit> commits = new ArrayList<>();
        commits.add(root.head().commit());
        for (int i = 0; i < 10; i++) {
            commits.add(version("1", "early " + i));
        }
        root.watch("/**", new RecordingListener());
        for (int i = 0; i < 10; i++) {
            commits.add(version("1", "late " + i));
        }
        for (int from : new int[] {5, 15, 0}) {
            RecordingListener late = new RecordingListener();
            root.watch("/**", commits.get(from).id(), late);
            for (Commit commit : commits.subList(from + 1, commits.size())) {
                assertThat(late.next(Committed.class).commit()).isEqualTo(commit);
            }
        }
    }

    @Test
    void aListenerMoreThanAThousandCommitsBackReceivesOneDifference() {
        Commit from = root.head().commit();
        for (int i = 0; i < 1001; i++) {
            version(i % 2 == 0 ? "1" : "2", "v" + i);
        }
        version("3", "x");
        Commit to = version("3", Sample.adapter("3").getVersion());
        root.watch("/adapters/*", from.id(), listener);
        List<ConfigChange> changes =
                root.diff(from.id().toString(), to.id().toString()).changes();
        assertThat(listener.next()).isEqualTo(new Skipped(from, to, changes));
        assertThat(changes).extracting(ConfigChange::path).containsExactly("/adapters/1", "/adapters/2");
        Commit next = version("1", "next");
        assertThat(listener.next(Committed.class).commit()).isEqualTo(next);
    }

    @Test
    void aListenerFromAMissingOrUnrelatedCommitReceivesTheStateFirst() {
        root.branch("side", "main");
        root.branch("side").update("/adapters/1", Sample.adapter("1", "aside"));
        CommitId aside = root.branch("side").head().commit().id();
        Commit head = version("2", "x");
        CommitId gone = new CommitId(BlobId.parse("ab".repeat(BlobId.BYTES)));
        CommitId none = new CommitId(head.revision().blob());
        for (CommitId from : List.of(aside, gone, none)) {
            RecordingListener each = new RecordingListener();
            root.watch("/**", from, each);
            assertThat(each.next(Resync.class).snapshot().commit()).isEqualTo(head);
            assertThat(each.rest()).isEmpty();
        }
        root.watch("/**", aside, listener);
        assertThat(listener.next()).isInstanceOf(Resync.class);
        Commit next = version("2", "y");
        assertThat(listener.next(Committed.class).commit()).isEqualTo(next);
    }

    /** A program that stores the position while it works on the first state would skip that state after a crash. */
    @Test
    void aWatchHasNoPositionBeforeItsListenerHasHadTheFirstState() {
        CommitId gone = new CommitId(BlobId.parse("ab".repeat(BlobId.BYTES)));
        List<Function<Consumer<ConfigEvent>, Registration>> watches =
                List.of(each -> root.watch("/**", gone, each), each -> root.watchState("/**", each));
        for (Function<Consumer<ConfigEvent>, Registration> watch : watches) {
            RecordingListener events = new RecordingListener();
            List<@Nullable CommitId> positions = new CopyOnWriteArrayList<>();
            CompletableFuture<Registration> registration = new CompletableFuture<>();
            registration.complete(watch.apply(event -> {
                positions.add(root.position(registration.join()));
                events.accept(event);
            }));
            CommitId state = events.next(Resync.class).upTo();
            Commit next = version("1", "v" + watches.indexOf(watch));
            assertThat(events.next(Committed.class).commit()).isEqualTo(next);
            assertThat(positions).containsExactly(null, state);
        }
    }

    @Test
    void aMergeIsOneEventWithAllItsChanges() {
        ConfigBranch side = root.branch("side", "main");
        side.update("/adapters/1", Sample.adapter("1", "a"));
        side.update("/adapters/2", Sample.adapter("2", "b"));
        version("3", "c");
        root.watch("/adapters/*", listener);
        Commit merge = root.merge("side", "main");
        Committed told = listener.next(Committed.class);
        assertThat(told.commit()).isEqualTo(merge);
        assertThat(told.changes()).extracting(ConfigChange::path).containsExactly("/adapters/1", "/adapters/2");
    }

    @Test
    void aFastForwardReportsEachCommit() {
        ConfigBranch side = root.branch("side", "main");
        side.update("/adapters/1", Sample.adapter("1", "a"));
        Commit first = side.head().commit();
        side.update("/adapters/2", Sample.adapter("2", "b"));
        root.watch("/adapters/*", listener);
        Commit second = root.merge("side", "main");
        assertThat(listener.next(Committed.class).commit()).isEqualTo(first);
        assertThat(listener.next(Committed.class).commit()).isEqualTo(second);
    }

    @Test
    void restoresAndRevertsAreReportedLikeOtherCommits() {
        Commit changed = version("1", "x");
        root.watch("/adapters/1", listener);
        root.restore("/", "main~1");
        assertThat(listener.changes())
                .singleElement()
                .satisfies(change -> assertThat(change.after()).isEqualTo(Sample.adapter("1")));
        root.cherryPick(changed.id().toString());
        assertThat(Sample.after(listener.changes().get(0)).getVersion()).isEqualTo("x");
        root.revert("main");
        assertThat(listener.paths()).containsExactly("/adapters/1");
    }

    @Test
    void eachBranchHasItsOwnListeners() {
        ConfigBranch side = root.branch("side", "main");
        RecordingListener aside = new RecordingListener();
        side.watch("/**", aside);
        root.watch("/**", listener);
        Commit main = version("1", "main");
        side.update("/adapters/2", Sample.adapter("2", "side"));
        assertThat(listener.next(Committed.class).commit()).isEqualTo(main);
        assertThat(aside.next(Committed.class).commit()).isEqualTo(side.head().commit());
        assertThat(listener.rest()).isEmpty();
        assertThat(aside.rest()).isEmpty();
    }

    @Test
    void aDeletedBranchIsQuietAndReportsItsStateWhenRecreatedElsewhere() {
        try (ConfigRoot other = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            version("1", "x");
            other.refresh();
            other.branch("side", "main");
            ConfigBranch side = root.branch("side");
            Registration registration = side.watch("/adapters/*", listener);
            other.deleteBranch("side");
            other.branch("side", "main~1");
            other.branch("side").update("/adapters/2", Sample.adapter("2", "anew"));
            Commit anew = other.branch("side").head().commit();
            List<ConfigEvent> events = listener.upTo(anew.id());
            assertThat(events.get(0)).isInstanceOf(Resync.class);
            assertThat(events.stream().filter(Resync.class::isInstance)).hasSize(1);
            registration.close();
        }
    }

    @Test
    void aBranchRecreatedAtTheSameCommitContinues() {
        try (ConfigRoot other = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            other.branch("side", "main");
            root.branch("side").watch("/adapters/*", listener);
            other.deleteBranch("side");
            ConfigBranch side = other.branch("side", "main");
            side.update("/adapters/2", Sample.adapter("2", "on"));
            assertThat(listener.next(Committed.class).commit())
                    .isEqualTo(side.head().commit());
        }
    }

    @Test
    void aPatternSelectsChanges() {
        Device device = Device.newBuilder()
                .setId("d")
                .addPorts(Port.newBuilder().setPortNo(1))
                .addPorts(Port.newBuilder().setPortNo(10))
                .build();
        List<String> patterns = List.of(
                "/", "/*", "/**", "/devices/d", "/devices/*", "/devices/*/ports/*", "/devices/**", "/**/ports/10");
        List<RecordingListener> listeners = new ArrayList<>();
        for (String pattern : patterns) {
            RecordingListener each = new RecordingListener();
            listeners.add(each);
            root.watch(pattern, each);
        }
        root.add("/devices", device);
        root.transactVoid(tx -> {
            tx.update("/", Voltha.newBuilder().setInstanceId("end").build());
            tx.put(
                    "/health",
                    HealthStatus.newBuilder()
                            .setState(HealthStatus.State.OVERLOADED)
                            .build());
        });
        List<String> all = List.of("/devices/d", "/devices/d/ports/1", "/devices/d/ports/10");
        assertThat(listeners.get(0).paths()).containsExactly("/");
        assertThat(listeners.get(1).paths()).containsExactly("/health");
        assertThat(listeners.get(2).paths()).isEqualTo(all);
        assertThat(listeners.get(2).paths()).containsExactly("/", "/health");
        assertThat(listeners.get(3).paths()).containsExactly("/devices/d");
        assertThat(listeners.get(4).paths()).containsExactly("/devices/d");
        assertThat(listeners.get(5).paths()).isEqualTo(all.subList(1, 3));
        assertThat(listeners.get(6).paths()).isEqualTo(all);
        assertThat(listeners.get(7).paths()).containsExactly("/devices/d/ports/10");
        assertThat(listeners).allSatisfy(each -> assertThat(each.rest()).isEmpty());
    }

    @Test
    void aDiffAcceptsTheSamePatterns() {
        version("1", "x");
        root.add("/adapters", Sample.adapter("a*"));
        root.add("/notes", Note.newBuilder().setText("n").build());
        ConfigDiff diff = root.diff("main~3", "main");
        assertThat(diff.changes("/**")).isEqualTo(diff.changes());
        assertThat(diff.changes("/adapters/a%2a"))
                .extracting(ConfigChange::path)
                .containsExactly("/adapters/a%2A");
        assertThat(diff.changes("/health")).isEmpty();
        assertThatThrownBy(() -> diff.changes("adapters")).isInstanceOf(InvalidPathException.class);
    }

    @Test
    void aListIsOneChangeForAllPatternsThatMatchInsideIt() {
        for (String pattern : List.of("/notes", "/notes/*", "/notes/7", "/notes/**", "/**", "/*/*")) {
            RecordingListener each = new RecordingListener();
            try (Registration registration = root.watch(pattern, each)) {
                root.add("/notes", Note.newBuilder().setText("n").build());
                ConfigChange change = each.changes().get(0);
                assertThat(change.kind()).as(pattern).isEqualTo(ChangeKind.LIST);
                assertThat(change.path()).as(pattern).isEqualTo("/notes");
                assertThat(registration).isNotNull();
            }
        }
        assertThat(root.diff("main~1", "main").changes("/**/health")).isEmpty();
    }

    @Test
    void aProxyTakesRelativePatternsAndReportsAbsolutePaths() {
        root.add("/devices", Device.newBuilder().setId("d/*").build());
        ConfigProxy proxy = root.proxy("/devices/d%2F*");
        RecordingListener all = new RecordingListener();
        proxy.watch("/", listener);
        proxy.watch("/**", all);
        root.add("/devices/d%2F%2A/ports", Port.newBuilder().setPortNo(7).build());
        assertThat(all.paths()).containsExactly("/devices/d%2F%2A/ports/7");
        root.update("/adapters/1", Sample.adapter("1", "elsewhere"));
        proxy.update("/", Device.newBuilder().setId("d/*").setModel("7").build());
        assertThat(listener.paths()).containsExactly("/devices/d%2F%2A");
        CommitId seen = all.next().upTo();
        RecordingListener state = new RecordingListener();
        RecordingListener from = new RecordingListener();
        proxy.watchState("/", state);
        Registration watch = proxy.watch("/**", seen, from);
        assertThat(root.position(watch)).isEqualTo(seen);
        assertThatThrownBy(() -> root.position(proxy.after(ChangeKind.UPDATE, change -> {})))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(state.next(Resync.class).snapshot().commit().id()).isEqualTo(seen);
        proxy.update("/", Device.newBuilder().setId("d/*").setModel("8").build());
        assertThat(state.paths()).isEqualTo(from.paths()).containsExactly("/devices/d%2F%2A");
        proxy.close();
        root.update(
                "/devices/d%2F%2A",
                Device.newBuilder().setId("d/*").setModel("9").build());
        RecordingListener later = new RecordingListener();
        root.watch("/**", seen, later);
        assertThat(later.upTo(root.head().commit().id())).hasSize(2);
        assertThat(from.rest()).isEmpty();
        assertThatThrownBy(() -> proxy.watch("/", listener)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aClosedRootAndInvalidPatternsAreRefused() {
        assertThatThrownBy(() -> root.watch("adapters", listener)).isInstanceOf(InvalidPathException.class);
        assertThatThrownBy(() -> root.watch("/a*", listener)).isInstanceOf(InvalidPathException.class);
        root.close();
        assertThatThrownBy(() -> root.watch("/**", listener)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    @Tag("ci")
    void aVeryLargeCommitReachesEachListenerCompletely() {
        RecordingListener one = new RecordingListener();
        root.watch("/adapters/*", listener);
        root.watch("/adapters/*", one);
        root.watch("/adapters/new7", new RecordingListener());
        root.transactVoid(tx -> {
            for (int i = 0; i < 20_000; i++) {
                tx.add("/adapters", Adapter.newBuilder().setId("new" + i).build());
            }
        });
        assertThat(listener.changes())
                .hasSize(20_000)
                .isEqualTo(root.diff("main~1", "main").changes());
        assertThat(one.changes()).hasSize(20_000);
    }
}
