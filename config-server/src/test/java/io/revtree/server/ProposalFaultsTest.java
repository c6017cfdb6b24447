package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.Retention;
import io.revtree.UnexpectedChangeException;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Proposals;
import io.revtree.service.TreeService;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.FaultyStore.Fault;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Landings among other servers, crashes and lost answers. */
@Tag("ci")
class ProposalFaultsTest {

    private static final String DEVICE = "/devices/olt-1";

    private static TreeService service(ConfigRoot root, String caller) {
        return new RootService(root, false).as(caller);
    }

    private static void propose(ConfigRoot root, int vlan) {
        service(root, "anna")
                .head(null)
                .write(
                        Write.Edits.of(new Edit.Update(DEVICE, new Patch.Assigned(List.of("vlan=" + vlan)))),
                        new WriteOptions("raise the vlan", false, null, Choices.NONE, 0, null).by(Passage.PROPOSAL));
    }

    /** One proposal, and a second server whose store can fail. */
    private static final class Servers implements AutoCloseable {
        final KvStore shared = KvStores.open("memory:" + UUID.randomUUID());
        final FaultyStore store = FaultyStore.over(shared, 1);
        final ConfigRoot root = ConfigRoot.builder(shared)
                .follow(false)
                .create(Network.newBuilder()
                        .addDevices(Device.newBuilder().setId("olt-1").setVlan(1))
                        .build());
        final ConfigRoot second = ConfigRoot.builder(store).follow(false).load(Network.getDefaultInstance());
        final Proposals faulty = service(second, "anna").proposals();
        final Proposals sound = service(root, "bob").proposals();

        Servers() {
            propose(root, 100);
            approve();
        }

        void approve() {
            sound.approve(1, Objects.requireNonNull(sound.review(1, 0).change().changeId()), 0);
        }

        /** Withdraws the approval on the first server; returns false if the proposal has landed. */
        boolean tryWithdrawing() {
            try {
                return sound.withdrawApproval(1, 0).approvals().isEmpty();
            } catch (ConfigException e) {
                assertThat(e).hasMessageContaining("was landed");
                assertThat(sound.review(1, 0).approvals()).hasSize(1);
                return false;
            }
        }

        int vlan() {
            return root.refresh().get(DEVICE, Device.class).getVlan();
        }

        /** Lands on the second server; returns false if that fails. */
        boolean tryLanding() {
            try {
                return faulty.land(1, null, 0).kind() == Outcome.Kind.COMMITTED;
            } catch (StoreException | ConfigException e) {
                return false;
            }
        }

        /** Rejects on the first server; returns false if the proposal has landed. */
        boolean tryRejecting() {
            try {
                return sound.reject(1, null).state() == Proposal.State.REJECTED;
            } catch (ConfigException e) {
                assertThat(e).hasMessageContaining("was landed");
                return false;
            }
        }

        void assertEnded(boolean hasLanded) {
            Proposal proposal = sound.review(1, 0).proposal();
            root.refresh();
            assertThat(proposal.state()).isEqualTo(hasLanded ? Proposal.State.LANDED : Proposal.State.REJECTED);
            assertThat(root.log().count()).isEqualTo(hasLanded ? 2 : 1);
            assertThat(proposal.commit())
                    .isEqualTo(hasLanded ? root.head().commit().id() : null);
            assertThat(root.branches()).containsOnlyKeys("main");
        }

        @Override
        public void close() {
            second.close();
            root.close();
            shared.close();
        }
    }

    private record StoreWrite(Call call, long nth) {}

    /** Runs a scenario for each write that a landing makes. */
    private static void atEachWrite(BiConsumer<Servers, StoreWrite> scenario) {
        List<StoreWrite> writes = new ArrayList<>();
        try (Servers servers = new Servers()) {
            servers.faulty.land(1, null, 0);
            for (Call call : List.of(Call.PUBLISH, Call.COMPARE_AND_SET_REF)) {
                for (long nth = 1; nth <= servers.store.calls(call); nth++) {
                    writes.add(new StoreWrite(call, nth));
                }
            }
        }
        assertThat(writes).hasSizeGreaterThan(3).allSatisfy(write -> {
            try (Servers servers = new Servers()) {
                scenario.accept(servers, write);
            }
        });
    }

    @Test
    void twoLandingsAtOnceMakeOneCommit() {
        atEachWrite((servers, write) -> {
            AtomicReference<Outcome> other = new AtomicReference<>();
            servers.store.before(write.call, write.nth, () -> other.set(servers.sound.land(1, null, 0)));

            Outcome own = servers.faulty.land(1, null, 0);

            assertThat(List.of(own.kind(), other.get().kind()))
                    .containsExactlyInAnyOrder(Outcome.Kind.COMMITTED, Outcome.Kind.UNCHANGED);
            servers.assertEnded(true);
        });
    }

    @Test
    void ofALandingAndARejectionAtOnceOneWinsAndBothKnowIt() {
        atEachWrite((servers, write) -> {
            AtomicBoolean isRejected = new AtomicBoolean();
            servers.store.before(write.call, write.nth, () -> isRejected.set(servers.tryRejecting()));

            boolean hasLanded = servers.tryLanding();

            assertThat(hasLanded).isNotEqualTo(isRejected.get());
            servers.assertEnded(hasLanded);
        });
    }

    @Test
    void ofALandingAndAWithdrawalAtOnceOneWinsAndBothKnowIt() {
        atEachWrite((servers, write) -> {
            AtomicBoolean isWithdrawn = new AtomicBoolean();
            servers.store.before(write.call, write.nth, () -> isWithdrawn.set(servers.tryWithdrawing()));

            boolean hasLanded = servers.tryLanding();

            assertThat(hasLanded).isNotEqualTo(isWithdrawn.get()).isEqualTo(servers.vlan() == 100);
        });
    }

    @Test
    void aCommitThatIsStillOnItsWayDoesNotLandAfterAWithdrawal() {
        atEachWrite((servers, write) -> {
            servers.store.before(write.call, write.nth, () -> servers.store.downFrom(1));
            servers.store.fail(write.call, write.nth, Fault.LANDS_LATE);
            servers.tryLanding();

            boolean isWithdrawn = servers.tryWithdrawing();
            servers.store.heal().landLate();

            assertThat(servers.vlan()).isEqualTo(isWithdrawn ? 1 : 100);
        });
    }

    @Test
    void anApprovalThatIsRepeatedDoesNotStopALanding() {
        try (Servers servers = new Servers()) {
            servers.store.before(Call.PUBLISH, 1, servers::approve);

            assertThat(servers.tryLanding()).isTrue();
        }
    }

    @Test
    void aLandingThatDiesIsFinishedByTheNext() {
        atEachWrite((servers, write) -> {
            servers.store.before(write.call, write.nth, () -> servers.store.downFrom(1));
            servers.store.fail(write.call, write.nth, Fault.LOST_REQUEST);
            servers.tryLanding();

            assertThat(servers.sound.list(false).isEmpty()).isEqualTo(servers.vlan() == 100);
            servers.sound.land(1, null, 0);
            servers.assertEnded(true);
        });
    }

    @Test
    void aLostAnswerChangesNothing() {
        atEachWrite((servers, write) -> {
            servers.store.fail(write.call, write.nth, Fault.LOST_ANSWER);

            assertThat(servers.faulty.land(1, null, 0).kind()).isEqualTo(Outcome.Kind.COMMITTED);
            servers.assertEnded(true);
        });
    }

    @Test
    void aCommitThatIsStillOnItsWayDoesNotLandAfterARejection() {
        atEachWrite((servers, write) -> {
            servers.store.before(write.call, write.nth, () -> servers.store.downFrom(1));
            servers.store.fail(write.call, write.nth, Fault.LANDS_LATE);
            servers.tryLanding();

            boolean isRejected = servers.tryRejecting();
            servers.store.heal().landLate();

            servers.assertEnded(!isRejected);
        });
    }

    @Test
    void aLandingThatIsOvertakenOnItsWayDoesNotLand() {
        try (Servers servers = new Servers()) {
            servers.store.before(Call.PUBLISH, 1, () -> servers.root.setField(DEVICE, "firmware_version", "9"));

            assertThatThrownBy(() -> servers.faulty.land(1, null, 0)).isInstanceOf(UnexpectedChangeException.class);

            assertThat(servers.vlan()).isEqualTo(1);
            assertThat(servers.sound.list(false)).hasSize(1);
        }
    }

    @Test
    void aCommitThatReachesTheBranchDuringTheLandingIsNotMerged() {
        try (Servers servers = new Servers()) {
            servers.store.before(
                    Call.PUBLISH, 1, () -> servers.root.branch("proposals/1").setField(DEVICE, "vlan", 666));

            servers.faulty.land(1, null, 0);

            assertThat(servers.vlan()).isEqualTo(100);
        }
    }

    @Test
    void aPruneSettlesALandingBeforeItDropsItsCommit() {
        try (Servers servers = new Servers()) {
            ConfigRoot root = servers.root;
            servers.store.before(Call.PUBLISH, 2, () -> servers.store.downFrom(1));
            servers.tryLanding();
            assertThat(servers.vlan()).isEqualTo(100);
            root.setField(DEVICE, "vlan", 1);
            root.setField(DEVICE, "vlan", 2);

            root.prune(Retention.lastCommits(1).grace(Duration.ZERO));
            root.collectGarbage();

            assertThat(servers.sound.review(1, 0).proposal().state()).isEqualTo(Proposal.State.LANDED);
        }
    }

    @Test
    void theBranchOfAProposedWriteThatDiedIsRemovedLater() {
        try (Servers servers = new Servers();
                ConfigRoot dying = ConfigRoot.builder(servers.store)
                        .follow(false)
                        .check((commit, out) -> {
                            if (commit.branch().equals("proposals/2")) {
                                servers.store.downFrom(1);
                            }
                        })
                        .load();
                ConfigRoot later = ConfigRoot.builder(servers.shared)
                        .follow(false)
                        .clock(Clock.offset(Clock.systemUTC(), Duration.ofHours(2)))
                        .load()) {
            assertThatThrownBy(() -> propose(dying, 101)).isInstanceOf(StoreException.class);
            assertThat(servers.sound.list(true)).hasSize(1);
            assertThat(servers.root.branches()).containsKey("proposals/2");

            assertThat(service(later, "bob").proposals().list(true)).hasSize(1);

            assertThat(servers.root.branches()).containsOnlyKeys("main", "proposals/1");
        }
    }
}
