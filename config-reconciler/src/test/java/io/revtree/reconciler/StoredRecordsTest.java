package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Retention;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.proto.schema.SchemaBody;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.path.Tree;
import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Policy;
import io.revtree.ledger.LedgerProtos.Stage;
import io.revtree.ledger.LedgerProtos.Staging;
import io.revtree.status.Rollout;
import io.revtree.status.TargetStatus;
import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored form of a reconciler's records: those that earlier releases have left, and the features that they require. */
class StoredRecordsTest extends Campuses {

    private static final String RECORDS = SideRefs.RECONCILER + "push";
    private static final long ROLLOUT = 7;

    private final ConfigRoot root = create(3);
    private final Repository repository = new TreeOpener(store, TreeSettings.standard()).load(null);

    private void editRecords(Consumer<Header.Builder> edit) {
        SideBranch.ofTree(repository, RECORDS, Header.getDefaultInstance()).commit(tree -> {
            Header.Builder header = ((Header) tree.read(ConfigPath.ROOT, -1)).toBuilder();
            edit.accept(header);
            return Tree.of(tree.context(), header.build());
        });
    }

    private List<String> requiredFeatures() {
        String ref = HeadRef.PREFIX + RECORDS;
        BlobId head =
                HeadRef.parse(ref, Objects.requireNonNull(store.readRef(ref))).commit();
        StoredObject schema =
                repository.reader().read(repository.commits().read(head).schema());
        return SchemaBody.parse(Arrays.copyOfRange(schema.body(), schema.bodyFrom(), schema.bodyTo()))
                .required();
    }

    /** Leaves a roll-out to VLAN 2 as release 0.4 has stored it: an admin has stopped it before any call, and has freed s2. */
    private void leaveStoppedRolloutOfRelease04() {
        Reconciler plain = start(root);
        arrived(root);
        plain.close();
        root.transactVoid(tx -> List.of("s0", "s1", "s2").forEach(name -> tx.setField(path(name), "vlan", 2)));
        root.prune(Retention.lastCommits(10)); // makes the targets pending in the records
        Commit head = root.head().commit();

        editRecords(header -> {
            header.setStaging(Staging.newBuilder()
                    .setPolicy(Policy.newBuilder().setWaves("1").setWaveTimeout(TimeUnit.MICROSECONDS.convert(HANG)))
                    .setCount(ROLLOUT)
                    .addRollouts(OpenRollout.newBuilder()
                            .setNumber(ROLLOUT)
                            .setCommit(ByteString.fromHex(head.id().toString()))
                            .setSequence(head.sequence())
                            .setStop("stopped by carol")));
            for (Pending.Builder row : header.getPendingBuilderList()) {
                if (row.getKey().equals(path("s2"))) {
                    row.setStage(Stage.newBuilder().setExempt(true));
                } else {
                    row.setStage(Stage.newBuilder().setRollout(ROLLOUT));
                    header.addMembers(Member.newBuilder()
                            .setKey(HexFormat.of().toHexDigits(ROLLOUT) + row.getKey())
                            .setWave(header.getMembersCount())
                            .setSince(row.getSince())
                            .setCounts(true));
                }
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"an instance", "a prune", "a retry"})
    void aStoppedRolloutOfRelease04KeepsItsHaltAndItsFreedTarget(String takenOverBy) {
        leaveStoppedRolloutOfRelease04();
        root.reconcilers().pause("push", "anna");
        root.reconcilers().resume("push");
        assertThat(requiredFeatures()).containsExactly("rollouts");

        switch (takenOverBy) {
            case "a prune" -> root.prune(Retention.lastCommits(10));
            case "a retry" -> root.reconcilers().retry("push", path("s1"));
            default -> start(root);
        }

        await(() -> requiredFeatures().contains("waves"));
        start(root);
        awaitState(root, "s2", TargetStatus.State.APPLIED);
        assertThat(calls()).containsExactly("s2");
        assertThat(rollouts(root).halted()).contains("stopped by carol");
        Rollout rollout = rollouts(root).open().getFirst();
        assertThat(rollout.number()).isEqualTo(ROLLOUT);

        root.reconcilers().passWave("push", ROLLOUT, rollout.wave());
        assertThat(arrived(root)).containsExactly("s0", "s1");
        assertThat(Maintenance.verify(root).faults()).isEmpty();
    }

    @Test
    void aBrakeOfRelease03GetsItsAlarmOnce() {
        Reconciler braked = start(push(root).pauseAfterFailures(1), target -> {
            throw new PermanentFailure("no such VLAN");
        });
        await(() -> status(root).paused() != null);
        braked.close();
        editRecords(header -> header.clearAlarms().clearRaised());

        List<Alarm> alarms = Bridge.CORE.events(root).alarms("push");

        assertThat(alarms).singleElement().matches(Alarm::getIsBrake);
        assertThat(Bridge.CORE.events(root).alarms("push")).isEqualTo(alarms);
    }

    @Test
    void theRecordsRequireTheFeaturesOfTheirOptions() {
        start(push(root).waves("1").canaryPer("profile").identity("vlan"), target -> {})
                .close();
        assertThat(requiredFeatures()).containsExactly("canary_kinds", "identity", "rollouts", "waves");

        root.reconcilers().forget("push");
        push(root).nativeForm(true).registerForAgents(List.of(), false);
        assertThat(requiredFeatures()).containsExactly("agents", "native");
    }
}
