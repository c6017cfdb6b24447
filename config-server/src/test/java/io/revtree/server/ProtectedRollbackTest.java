package io.revtree.server;

import static io.revtree.server.LayeredFleet.COMMIT;
import static io.revtree.server.LayeredFleet.DRY_RUN;
import static io.revtree.server.LayeredFleet.node;
import static io.revtree.server.LayeredFleet.set;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.revtree.DeadlineException;
import io.revtree.FieldPath;
import io.revtree.Schema;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.TreeService;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Protection;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Patch;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.Deadline;
import io.revtree.store.BlobId;
import io.revtree.store.tck.ForwardingStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing refuses a rollback, so the writes are refused after which it would change the protected host without a review. */
class ProtectedRollbackTest {
    private static final String HOST = "/hosts/h1";
    private static final WriteOptions WAITING = COMMIT.confirming(new Deadline(Duration.ofHours(1), null));

    private final AtomicReference<@Nullable Runnable> beforeDeadlineRecord = new AtomicReference<>();
    private final LayeredFleet fleet;
    private final TreeService ann;

    ProtectedRollbackTest(@TempDir Path folder) {
        fleet = new LayeredFleet(folder, new ForwardingStore(ServedNetwork.memory()) {
            @Override
            public boolean publish(
                    Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
                Runnable action = ref.endsWith("~deadlines") ? beforeDeadlineRecord.getAndSet(null) : null;
                if (action != null) {
                    action.run();
                }
                return super.publish(blobs, ref, expected, next);
            }
        });
        for (String group : List.of("spare", "weak")) {
            fleet.write(add("/groups/" + group, node("Group", "id: '" + group + "' mtu: 68")), COMMIT);
        }
        fleet.protections.add(new Protection("main", List.of(HOST, "/hosts/new"), 1));
        ann = fleet.as("ann", new Grant(List.of(), List.of("/**"), List.of("/**"), List.of(), Grant.ALL_BRANCHES));
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private static Write add(String path, Message node) {
        return Write.Edits.of(new Edit.Put(path, node, true));
    }

    private static Write clearMtu(String path) {
        return Write.Edits.of(new Edit.Update(path, new Patch.Value(FieldPath.parse("mtu"), null)));
    }

    private static String id(Outcome outcome) {
        return requireNonNull(outcome.commit()).id().toString();
    }

    private String write(Write write, WriteOptions options) {
        return id(ann.head("main").write(write, options));
    }

    private long approved(Write write, WriteOptions options) {
        long id = requireNonNull(ann.head("main")
                        .write(write, options.by(Passage.PROPOSAL))
                        .proposal())
                .id();
        fleet.admin().proposals().approve(id, requireNonNull(review(id).change().changeId()), 0);
        return id;
    }

    private Review review(long id) {
        return fleet.admin().proposals().review(id, 0);
    }

    private String land(long id) {
        return id(ann.proposals().land(id, null, 0));
    }

    private Object mtu() {
        Message host = fleet.root.refresh().effective().get(HOST);
        return host.getField(host.getDescriptorForType().findFieldByName("mtu"));
    }

    private static void assertWaitsFor(String commit, ThrowingCallable write) {
        assertThatThrownBy(write)
                .isInstanceOf(DeadlineException.class)
                .hasMessageContainingAll(commit, "without a review");
    }

    @Test
    void aLandingThatGivesTheHostAWaitingValueWaitsForTheConfirmation() {
        String waiting = write(set("/groups/spare", "mtu=1500"), WAITING);
        long id = approved(set(HOST, "groups=[\"spare\"]"), COMMIT);

        assertWaitsFor(waiting, () -> land(id));
        assertThat(review(id).proposal().status()).isEqualTo(Proposal.Status.BLOCKED);
        assertThat(review(id).whyNotLand()).contains(waiting, HOST);

        ann.confirmations().confirm(waiting);
        land(id);
        assertThat(mtu()).isEqualTo(1500);
    }

    @Test
    void theValueThatHidesAWaitingOneStays() {
        fleet.commit(HOST, "groups=[\"weak\",\"core\"]");
        String waiting = write(set("/groups/weak", "mtu=1500"), WAITING);

        assertWaitsFor(waiting, () -> write(clearMtu("/groups/core"), COMMIT));
        assertWaitsFor(waiting, () -> ann.head("main").write(clearMtu("/groups/core"), DRY_RUN));
        assertWaitsFor(waiting, () -> fleet.write(clearMtu("/groups/core"), COMMIT));
        assertThat(fleet.write(clearMtu("/groups/core"), COMMIT.by(Passage.OVERRIDE))
                        .isCommitted())
                .isTrue();
    }

    @Test
    void theValueThatAWaitingOneHidesStays() {
        fleet.commit(HOST, "groups=[\"core\",\"spare\"]");
        fleet.write(clearMtu("/groups/spare"), COMMIT.by(Passage.OVERRIDE));
        String waiting = write(set("/groups/spare", "mtu=1500"), WAITING);

        assertWaitsFor(waiting, () -> write(set("/groups/core", "mtu=68"), COMMIT));
    }

    @Test
    void theLayerToWhichARollbackReturnsTheHostStays() {
        String waiting = land(approved(set(HOST, "groups=[\"spare\"]"), WAITING));

        assertWaitsFor(waiting, () -> write(set("/groups/core", "mtu=69"), COMMIT));

        ann.confirmations().rollback(waiting);
        assertThat(mtu()).isEqualTo(1500);
    }

    @Test
    void twoRollbacksAreJudgedTogether() {
        fleet.write(clearMtu("/groups/spare"), COMMIT);
        fleet.commit(HOST, "groups=[\"weak\",\"spare\",\"core\"]");
        write(set("/groups/weak", "mtu=1500"), WAITING);
        write(set("/groups/spare", "mtu=1500"), WAITING);

        assertWaitsFor("commit", () -> write(clearMtu("/groups/core"), COMMIT));
    }

    @Test
    void aRollbackThatPassesAnEarlierOneIsJudgedByItsTrueResult() {
        fleet.commit(HOST, "groups=[\"weak\",\"core\"]");
        String first = write(set("/groups/weak", "mtu=1500"), WAITING);
        String second = write(set("/groups/weak", "mtu=9000"), WAITING);
        String third = write(set("/groups/weak", "mtu=1500"), WAITING);
        ann.confirmations().rollback(first);
        ann.confirmations().rollback(second);

        assertWaitsFor(third, () -> write(clearMtu("/groups/core"), COMMIT));
    }

    @Test
    void aHostThatAnEditWouldKeepPastItsRollbackKeepsItsValues() {
        Write.Edits both = Write.Edits.of(
                new Edit.Put("/hosts/new", node("Host", "id: 'new' groups: 'spare'"), true),
                new Edit.Update("/groups/spare", new Patch.Assigned(List.of("mtu=1500"))));
        String waiting = land(approved(both, WAITING));
        long id = approved(set("/hosts/new", "note=keep"), COMMIT);

        assertWaitsFor(waiting, () -> land(id));
    }

    @Test
    void aWriteThatFollowsBeforeTheDeadlineIsRecordedIsRefusedToo() {
        fleet.commit(HOST, "groups=[\"weak\",\"core\"]");
        FutureTask<String> second = new FutureTask<>(() -> write(clearMtu("/groups/core"), COMMIT));
        beforeDeadlineRecord.set(() -> {
            Thread writer = new Thread(second);
            writer.start();
            while (writer.getState() == Thread.State.RUNNABLE) { // until its draft waits behind the first one
                Thread.onSpinWait();
            }
        });

        String waiting = write(set("/groups/weak", "mtu=1500"), WAITING);

        assertThat(beforeDeadlineRecord.get()).isNull();
        assertThatThrownBy(second::get).hasMessageContaining(waiting);
    }

    @Test
    void inheritanceDoesNotBeginWhileAValueOfTheLayerWaits() {
        changeLayers(COMMIT.by(Passage.OVERRIDE));
        fleet.write(clearMtu("/groups/core"), COMMIT);
        String waiting = write(set("/groups/core", "mtu=9000"), WAITING);
        long id = requireNonNull(
                        changeLayers(COMMIT.by(Passage.PROPOSAL), "groups").proposal())
                .id();

        assertThat(review(id).whyNotLand()).contains(waiting, HOST);
    }

    private Outcome changeLayers(WriteOptions options, String... layers) {
        Schema stored = fleet.root.refresh().schema();
        Schema next = SchemaWrite.builder(stored, stored.files(), null)
                .inherits("estate.Host", layers)
                .build();
        return fleet.admin()
                .head("main")
                .changeSchema(new SchemaWrite(next, null), options, count -> {})
                .outcome();
    }

    @Test
    void writesThatLeaveTheRollbackAsItWasReviewedPass() {
        String waiting = land(approved(set("/groups/core", "mtu=9000"), WAITING));

        write(set("/hosts/h2", "groups=[\"spare\"]"), COMMIT);
        write(set("/groups/spare", "mtu=69"), WAITING);
        land(approved(set("/groups/core", "dns=[\"b\"]"), COMMIT));
        land(approved(set(HOST, "note=new"), WAITING));
        String later = land(approved(set("/groups/core", "mtu=9100"), WAITING));

        ann.confirmations().rollback(waiting);
        ann.confirmations().rollback(later);
        assertThat(mtu()).isEqualTo(1500);
    }

    @Test
    void aWriteThatMakesTheWaitingValueLastPasses() {
        fleet.commit(HOST, "groups=[\"weak\",\"core\"]");
        String waiting = write(set("/groups/weak", "mtu=9000"), WAITING);
        write(set("/groups/weak", "mtu=1500"), COMMIT);

        write(clearMtu("/groups/core"), COMMIT);

        ann.confirmations().rollback(waiting);
        assertThat(mtu()).isEqualTo(1500);
    }

    @Test
    void theRefusalNamesNoHiddenHost() {
        fleet.commit(HOST, "groups=[\"weak\",\"core\"]");
        write(set("/groups/weak", "mtu=1500"), WAITING);

        assertThatThrownBy(() -> fleet.as("bob", Grant.writing("/groups/*"))
                        .head("main")
                        .write(clearMtu("/groups/core"), COMMIT))
                .hasMessageContaining("a protected node")
                .hasMessageNotContaining("h1");
    }

    @Test
    void tooManyWaitingLayersHoldUpOnlyTheWritesThatCanMeetThem() {
        for (int i = 1; i <= 7; i++) {
            write(set("/groups/spare", "mtu=" + i), WAITING);
        }

        assertThatThrownBy(() -> write(set("/groups/weak", "mtu=1"), COMMIT)).hasMessageContaining("more than 6");
        write(set("/hosts/h2", "mtu=1"), COMMIT);
        land(approved(set(HOST, "note=new"), COMMIT));
    }
}
