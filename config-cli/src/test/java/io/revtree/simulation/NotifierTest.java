package io.revtree.simulation;

import static io.revtree.service.notify.EventKind.BRAKE;
import static io.revtree.service.notify.EventKind.COMMIT;
import static io.revtree.service.notify.EventKind.HALT;
import static io.revtree.service.notify.EventKind.PROPOSAL;
import static io.revtree.service.notify.EventKind.ROLLBACK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Region;
import io.revtree.Retention;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.Proposals;
import io.revtree.service.notify.EventKind;
import io.revtree.service.notify.EventReceiver;
import io.revtree.service.notify.Notifier;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.root.RootService;
import io.revtree.status.Deadline;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The events of a tree reach their receivers, in simulated time. The servers are other processes than the writer. */
@SuppressWarnings("NullAway.Init") // the root must be opened in the simulation
class NotifierTest {

    private final Scheduler scheduler = new Scheduler(new Random(1), 0.5);
    private final KvStore store = KvStores.open("memory:");
    private final RecordingReceiver ops = new RecordingReceiver();
    private final Deque<Runnable> toClose = new ArrayDeque<>();
    private ConfigRoot root;

    private void run(Runnable test) throws InterruptedException {
        scheduler.run(() -> {
            root = open(store);
            root.transactVoid(edits -> IntStream.range(0, 12).forEach(i -> edits.add("/devices", device("d" + i))));
            test.run();
            toClose.forEach(Runnable::run);
        });
    }

    private static Device device(String id) {
        return Device.newBuilder().setId(id).build();
    }

    private ConfigRoot open(KvStore on) {
        ConfigRoot opened = ConfigRoot.builder(on)
                .follow(false)
                .author("anna")
                .clock(new SimulatedClock(
                        () -> Instant.parse("2030-01-01T00:00:00Z").plusNanos(scheduler.now())))
                .open(Network.getDefaultInstance());
        toClose.push(opened::close);
        return opened;
    }

    private Notifier serve(EventKind... kinds) {
        return serve(store, new EventReceiver("ops", Set.of(kinds), Region.ALL, ops));
    }

    private Notifier serve(KvStore on, EventReceiver... receivers) {
        Notifier notifier = new Notifier(open(on), List.of(receivers));
        toClose.push(notifier::close);
        notifier.start();
        return notifier;
    }

    private Reconciler push(UnaryOperator<Reconciler.Builder<Device>> options) {
        Reconciler push = options.apply(Reconciler.builder(root, "push", "/devices/*", Device.class)
                        .collectGarbage(false))
                .start(target -> {
                    if (target.wanted() != null && target.wanted().getVlan() == 666) {
                        pass(target.wanted().getFirmwareVersion().equals("slow") ? 3 : 0);
                        throw new PermanentFailure("hunter2");
                    }
                });
        toClose.push(push::close);
        pass(3);
        return push;
    }

    private void pass(int seconds) {
        scheduler.rest(TimeUnit.SECONDS.toNanos(seconds));
    }

    private void commit(String title) {
        root.with(CommitOptions.standard().message(title)).setField("/devices/d0", "firmware_version", title);
    }

    private ConfigBranch waiting() {
        return root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1)));
    }

    private static boolean isFailing(Notifier notifier) {
        return notifier.failing().values().stream().anyMatch(BooleanSupplier::getAsBoolean);
    }

    @Test
    void twoServersSendEachNewCommitOnceAndThenWriteNothing() throws InterruptedException {
        run(() -> {
            serve(EventKind.values());
            serve(EventKind.values());
            ops.status = event -> {
                pass(2);
                return 204;
            };
            commit("one\n\nmore words");
            root.branch("work", "main").setField("/devices/d1", "firmware_version", "hunter2");
            commit("two");
            root.with(CommitOptions.standard().message("merged")).merge("work");
            pass(30);
            assertThat(ops.lines("title", "author", "paths"))
                    .containsExactly("one anna [/devices/d0]", "two anna [/devices/d0]", "merged anna [/devices/d1]");
            assertThat(ops.events.toString()).doesNotContain("hunter2");
            Map<String, byte[]> refs = store.listRefs("");
            pass(10);
            assertThat(store.listRefs("")).containsExactlyInAnyOrderEntriesOf(refs);
        });
    }

    @Test
    void anIdleReceiverReadsLittleAndStillHearsAtOnce() throws InterruptedException {
        AtomicInteger calls = new AtomicInteger();
        KvStore counted = (KvStore) Proxy.newProxyInstance(
                KvStore.class.getClassLoader(), new Class<?>[] {KvStore.class}, (proxy, method, arguments) -> {
                    calls.incrementAndGet();
                    return method.invoke(store, arguments);
                });
        run(() -> {
            serve(counted, new EventReceiver("ops", Set.of(EventKind.values()), Region.ALL, ops));
            calls.set(0);
            pass(62);
            assertThat(calls).hasValueLessThan(150);
            commit("one");
            pass(2);
            assertThat(ops.lines("title")).containsExactly("one");
        });
    }

    @Test
    void aCommentIsToldWithoutItsTextToThoseWhoAsk() throws InterruptedException {
        run(() -> {
            RecordingReceiver others = new RecordingReceiver();
            serve(EventKind.COMMENT);
            serve(
                    store,
                    new EventReceiver("reviews", Set.of(EventKind.PROPOSAL), Region.ALL, others),
                    new EventReceiver(
                            "elsewhere",
                            Set.of(EventKind.COMMENT),
                            root.head().region(List.of("/devices/d2")),
                            Set.of(EventKind.COMMENT),
                            others));
            root.branch("work", "main").setField("/devices/d1", "vlan", 7);
            RootService service = new RootService(root, false);
            service.as("anna").proposals().propose("work", null, "VLAN 7", null);
            service.as("ben").proposals().comment(1, "hunter2", null);
            service.as("cleo").proposals().comment(1, "hunter2", null);
            pass(5);

            assertThat(ops.lines("type", "proposal", "author", "title"))
                    .containsExactly("comment 1 ben VLAN 7", "comment 1 cleo VLAN 7");
            assertThat(ops.events.toString()).doesNotContain("hunter2");
            assertThat(others.lines("type")).containsExactly("proposal.opened");
        });
    }

    @Test
    void patternsSelectCommitsAndTheirPaths() throws InterruptedException {
        run(() -> {
            serve(store, new EventReceiver("ops", Set.of(COMMIT), root.head().region(List.of("/devices/d1/**")), ops));
            commit("elsewhere");
            root.transactVoid(edits -> List.of("/devices/d1", "/devices/d2").forEach(edits::remove));
            pass(2);
            assertThat(ops.lines("paths", "count", "added", "removed")).containsExactly("[/devices/d1] 1 0 1");

            try (ConfigRoot other = ConfigRoot.builder(
                            store, root.head().schema().toBuilder().rules().build())
                    .follow(false)
                    .load()) {
                other.upgradeSchema("rules");
            }
            pass(2);
            assertThat(ops.lines("title", "count", "schema_changes")).endsWith("rules 0 1");
        });
    }

    @Test
    void aNewOptionalFieldConcernsOnlyThePathsThatGetAValue() throws InterruptedException {
        run(() -> {
            serve(store, new EventReceiver("ops", Set.of(COMMIT), root.head().region(List.of("/devices/d1/**")), ops));
            FileDescriptorSet.Builder files = root.head().schema().files().toBuilder();
            DescriptorProto.Builder device = files.getFileBuilderList().stream()
                    .flatMap(file -> file.getMessageTypeBuilderList().stream())
                    .filter(type -> type.getName().equals("Device"))
                    .findFirst()
                    .orElseThrow();
            device.addFieldBuilder()
                    .setName("zone")
                    .setNumber(900)
                    .setType(FieldDescriptorProto.Type.TYPE_STRING)
                    .setProto3Optional(true)
                    .setOneofIndex(device.getOneofDeclCount());
            device.addOneofDeclBuilder().setName("_zone");
            try (ConfigRoot other = ConfigRoot.builder(
                            store,
                            SchemaWrite.builder(root.head().schema(), files.build(), null)
                                    .build())
                    .follow(false)
                    .load()) {
                other.upgradeSchema("zone");
                other.remove("/devices/d1");
            }
            pass(2);

            assertThat(ops.lines("paths", "schema_changes")).containsExactly("[/devices/d1] 0");
        });
    }

    @Test
    @Tag("ci")
    void aBulkCommitIsOneSmallEvent() throws InterruptedException {
        run(() -> {
            serve(COMMIT);
            root.with(CommitOptions.standard().message("€".repeat(9_000)))
                    .transactVoid(edits -> IntStream.range(0, 10_001)
                            .forEach(i -> edits.add("/devices", device(i < 30 ? i + "€".repeat(1_000) : "n" + i))));
            pass(2);
            assertThat(ops.lines("count", "truncated")).containsExactly("10000 true");
            assertThat(ops.events.toString().getBytes(StandardCharsets.UTF_8)).hasSizeBetween(10_000, 16_000);
        });
    }

    @Test
    void aDeadReceiverHoldsNothingBackAndIsToldOfTheGap() throws InterruptedException {
        run(() -> {
            RecordingReceiver alive = new RecordingReceiver();
            Notifier notifier = serve(
                    store,
                    new EventReceiver("ops", Set.of(COMMIT), Region.ALL, ops),
                    new EventReceiver("alive", Set.of(COMMIT), Region.ALL, alive));
            ops.status = event -> {
                pass(15);
                return 503;
            };
            BlobId first = root.head().commit().id().blob();
            IntStream.range(0, 600).forEach(i -> commit("c" + i));
            pass(3);
            assertThat(alive.lines("title"))
                    .isEqualTo(IntStream.range(0, 600).mapToObj(i -> "c" + i).toList());
            pass(20);
            assertThat(isFailing(notifier)).isTrue();
            assertThat(ops.attempts).hasSize(2).containsOnly(ops.attempts.get(0));

            root.prune(Retention.lastCommits(2).grace(Duration.ZERO));
            root.collectGarbage();
            assertThat(store.readBlobs(List.of(first))).isEmpty();
            ops.status = event -> 204;
            pass(20);
            assertThat(ops.lines("kind", "title", "count"))
                    .containsExactly("commit commits were pruned, or the branch was replaced", "c598", "c599 1");
            assertThat(isFailing(notifier)).isFalse();
            assertThat(Maintenance.verify(root).faults()).isEmpty();
        });
    }

    @Test
    void aBranchThatWasSetBackGivesAGap() throws InterruptedException {
        run(() -> {
            root.branch("old", "main");
            commit("lost");
            serve(COMMIT);
            try (ConfigRoot other =
                    ConfigRoot.builder(store).follow(false).branch("old").load()) {
                other.deleteBranch("main");
                ConfigBranch main = other.branch("main", "old");
                pass(3);
                main.remove("/devices/d1");
            }
            pass(3);
            assertThat(ops.lines("type")).containsExactly("gap", "commit");
        });
    }

    @Test
    void aRefusedEventIsOnlyGivenUpForAGapThatIsAccepted() throws InterruptedException {
        run(() -> {
            serve(COMMIT);
            ops.status = event -> 400;
            commit("kept");
            pass(200);
            ops.status = event -> event.toString().contains("poison") ? 500 : 204;
            commit("poison");
            commit("next");
            pass(200);
            assertThat(ops.lines("type")).containsExactly("commit", "gap", "commit");
            assertThat(ops.lines("title")).startsWith("kept").endsWith("next");
        });
    }

    @Test
    void aReceiverThatIsGoneGetsNothingUntilARestart() throws InterruptedException {
        run(() -> {
            Notifier notifier = serve(COMMIT);
            ops.status = event -> 410;
            commit("one");
            pass(60);
            assertThat(isFailing(notifier)).isTrue();
            ops.status = event -> 204;
            serve(COMMIT);
            pass(2);
            assertThat(ops.attempts).hasSize(2).containsOnly(ops.lines("id").get(0));
        });
    }

    @Test
    void proposalsThatCameAndWentWithoutAServerAreSent() throws InterruptedException {
        run(() -> {
            Proposals proposals = new RootService(root, false).as("bob").proposals();
            List.of("d1", "d2", "d3").forEach(id -> root.branch(id, "main").remove("/devices/" + id));
            proposals.propose("d1", null, "early", null);
            serve(PROPOSAL).close();
            proposals.reject(proposals.propose("d2", null, "brief", null).id(), "no");
            proposals.land(1, null, 0);
            proposals.propose("d3", null, "waits", null);
            serve(PROPOSAL);
            pass(3);
            assertThat(ops.lines("type", "title", "author", "paths", "link"))
                    .containsExactly(
                            "proposal.opened brief bob [/devices/d2] https://page/proposals/2",
                            "proposal.rejected brief bob [/devices/d2] https://page/proposals/2",
                            "proposal.landed early bob [/devices/d1] https://page/proposals/1",
                            "proposal.opened waits bob [/devices/d3] https://page/proposals/3");
        });
    }

    @Test
    void haltsThatEndedByTheirRollbacksAreSentWithoutTheDriversError() throws InterruptedException {
        run(() -> {
            push(push -> push.waves("1").soak(Duration.ZERO));
            serve(EventKind.values()).close();
            for (int i = 0; i < 2; i++) {
                root.with(CommitOptions.standard().deadline(new Deadline(Duration.ofHours(1), "push")))
                        .setField("/devices/d1", "vlan", 666);
                pass(5);
            }
            assertThat(root.reconcilers().status("push").hasArrived()).isTrue();
            serve(EventKind.values());
            pass(3);
            assertThat(ops.lines("type"))
                    .containsExactlyInAnyOrder(
                            "halt", "halt", "rollback", "rollback", "commit", "commit", "commit", "commit");
            assertThat(ops.lines("paths", "count")).containsOnly("[/devices/d1] 1");
            assertThat(ops.lines("type", "link")).contains("halt https://page/reconcilers?name=push");
            assertThat(ops.attempts).doesNotHaveDuplicates();
            assertThat(ops.events.toString()).doesNotContain("hunter2");
        });
    }

    @Test
    void aFailedCheckAndAStopAreHaltsAndAHeldRollbackIsNot() throws InterruptedException {
        run(() -> {
            waiting().setField("/devices/d1", "vlan", 2);
            push(push -> push).close();
            serve(HALT);
            commit("fails");
            push(push -> push.waves("1").soak(Duration.ZERO).check(targets -> {
                throw new IllegalStateException("hunter2");
            }));
            root.reconcilers().stopRollouts("push", "bob");
            root.setField("/devices/d1", "firmware_version", "2");
            pass(2);
            root.confirmations().rollback(null);
            pass(3);
            assertThat(ops.lines("title"))
                    .containsExactly(
                            "roll-out 1 of firmware_version: the check failed",
                            "roll-out 1 of firmware_version: stopped by bob");
            assertThat(ops.events.toString()).doesNotContain("hunter2");
        });
    }

    @Test
    void aHaltOfSeveralRolloutsNamesAllWithTheirCommitsAndItsFirstRemedy() throws InterruptedException {
        run(() -> {
            push(push -> push.waves("100%"));
            serve(HALT);
            root.reconcilers().pause("push", "bob");
            commit("good");
            waiting()
                    .transactVoid(
                            edits -> List.of("d0", "d1").forEach(id -> edits.setField("/devices/" + id, "vlan", 666)));
            String bad = root.head().commit().id().toString();
            root.reconcilers().resume("push");
            pass(3);

            assertThat(ops.lines("title", "suspect_count", "remedy"))
                    .last()
                    .asString()
                    .matches("roll-outs 2, 3 of firmware_version, vlan: .* 2 revtree rollback " + bad.substring(0, 12));
            assertThat(ops.events.toString())
                    .contains("\"rollouts\":[2,3]", "\"commit\":\"" + bad, "\"title\":\"good\"");
        });
    }

    @Test
    void aHaltThatGainsARolloutIsSentAgain() throws InterruptedException {
        run(() -> {
            push(push -> push.waves("100%"));
            serve(HALT);
            root.reconcilers().pause("push", "bob");
            root.transactVoid(
                    edits -> List.of("d0", "d1").forEach(id -> edits.setField("/devices/" + id, "vlan", 666)));
            root.setField("/devices/d1", "firmware_version", "slow");
            root.reconcilers().resume("push");
            pass(10);

            assertThat(ops.lines("title"))
                    .containsExactly(
                            "roll-out 2 of vlan: 1 target failed",
                            "roll-outs 2, 3 of firmware_version, vlan: 2 targets failed");
        });
    }

    @Test
    void brakesAreSentAndPausesAreNot() throws InterruptedException {
        run(() -> {
            serve(BRAKE);
            push(push -> push.pauseAfterFailures(1));
            root.reconcilers().pause("push", "bob");
            root.reconcilers().resume("push");
            root.setField("/devices/d1", "vlan", 666);
            pass(2);
            root.reconcilers().resume("push");
            root.transactVoid(edits -> IntStream.range(2, 12).forEach(i -> edits.remove("/devices/d" + i)));
            pass(2);
            assertThat(ops.lines("title", "count"))
                    .containsExactly(
                            "too many targets have failed 1", "more than half of its targets would be removed 10");
        });
    }

    @Test
    @Tag("ci")
    void recordsThatWereReplacedGiveGaps() throws InterruptedException {
        run(() -> {
            push(push -> push.pauseAfterFailures(1));
            serve(BRAKE, ROLLBACK).close();
            for (int i = 0; i < 102; i++) {
                waiting().setField("/devices/d1", "vlan", 666);
                pass(1);
                root.confirmations().rollback(null);
                root.reconcilers().resume("push");
                pass(1);
            }
            serve(BRAKE, ROLLBACK);
            pass(3);
            assertThat(ops.lines("type", "kind")).hasSize(202).containsOnlyOnce("gap brake", "gap rollback");
        });
    }

    @Test
    void aCopyStartsAtThePresent() throws InterruptedException {
        run(() -> {
            serve(COMMIT).close();
            commit("before");
            KvStore copy = KvStores.open("memory:");
            Maintenance.copy(store, copy, progress -> {});
            serve(copy, new EventReceiver("ops", Set.of(COMMIT), Region.ALL, ops));
            open(copy).remove("/devices/d1");
            pass(2);
            assertThat(ops.lines("title")).containsExactly("remove /devices/d1");
        });
    }

    @Test
    void aPauseBindsAllKindsAndAllServers() throws InterruptedException {
        run(() -> {
            List<Notifier> servers = List.of(serve(COMMIT, ROLLBACK), serve(COMMIT, ROLLBACK));
            ops.status = event -> 429;
            ops.pause = Duration.ofSeconds(60);
            waiting().remove("/devices/d1");
            root.confirmations().rollback(null);
            pass(59);
            assertThat(ops.attempts).hasSize(1);
            assertThat(servers).anyMatch(NotifierTest::isFailing);

            List<Long> nanos = new ArrayList<>();
            ops.status = event -> {
                nanos.add(scheduler.now());
                return 204;
            };
            ops.pause = Duration.ofSeconds(1);
            pass(10);
            assertThat(ops.lines("type")).containsExactlyInAnyOrder("commit", "commit", "rollback");
            assertThat(List.of(nanos.get(1) - nanos.get(0), nanos.get(2) - nanos.get(1)))
                    .allMatch(gap -> gap >= ops.pause.toNanos());
        });
    }

    @Test
    void patternsSelectProposalsAndRollbacksOnlyOnRequest() throws InterruptedException {
        run(() -> {
            RecordingReceiver all = new RecordingReceiver();
            Set<EventKind> kinds = Set.of(PROPOSAL, ROLLBACK);
            Region own = root.head().region(List.of("/devices/d1/**"));
            serve(store, new EventReceiver("ops", kinds, own, kinds, ops), new EventReceiver("all", kinds, own, all));
            Proposals proposals = new RootService(root, false).as("bob").proposals();
            for (String id : List.of("d1", "d2")) {
                waiting().remove("/devices/" + id);
                root.confirmations().rollback(null);
                root.branch("bad-" + id, "main").remove("/devices/" + id);
                proposals.reject(proposals.propose("bad-" + id, null, id, null).id(), "no");
                root.branch(id, "main").remove("/devices/" + id);
                long proposal = proposals.propose(id, null, id, null).id();
                pass(3);
                proposals.land(proposal, null, 0);
            }
            pass(3);
            assertThat(ops.lines("paths")).hasSize(5).containsOnly("[/devices/d1]");
            assertThat(all.events).hasSize(10);
        });
    }
}
