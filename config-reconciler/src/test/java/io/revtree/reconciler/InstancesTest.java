package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.TypeMismatchException;
import io.revtree.VersionOne;
import io.revtree.campus.Campus;
import io.revtree.campus.Profile;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.status.TargetStatus.State;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Starts, orderly stops, and several instances. The simulation has those that die. */
class InstancesTest extends Campuses {

    @Test
    void oneOfTwoInstancesWorksAndTheOtherTakesOverAfterItsStop() {
        ConfigRoot root = create(2);
        Reconciler first = start(push(root).instance("first"), target -> {});
        assertThat(arrived(root)).hasSize(2);
        ConfigRoot other = closing(ConfigRoot.load(store, Campus.getDefaultInstance()));
        Reconciler second = start(push(other).instance("second"), target -> {});
        setVlan(other, "s0", 2);
        assertThat(arrived(other)).containsExactly("s0");
        assertThat(second.isActive()).isFalse();
        assertThat(status(root).instance()).isEqualTo("first");

        first.close();
        setVlan(root, "s1", 2);

        assertThat(arrived(root)).containsExactly("s1");
        assertThat(status(root).instance()).isEqualTo("second");
        second.close();
        assertThat(status(root).instance()).isNull();
        assertThat(status(root).lastSeen()).isNotNull();
    }

    @Test
    void aStopWaitsForAnOpenCallAndRecordsIt() throws Exception {
        ConfigRoot root = create(1);
        CountDownLatch release = new CountDownLatch(1);
        Reconciler push = start(push(root), target -> release.await());
        nextCall();

        CompletableFuture<Void> stopping =
                CompletableFuture.runAsync(() -> push.stop(HANG), Thread.ofPlatform()::start);
        release.countDown();
        stopping.join();

        assertThat(status(root, "s0").state()).isEqualTo(State.APPLIED);
    }

    @Test
    void aCallThatAStopInterruptsIsDueAgainAndHasNotFailed() throws Exception {
        ConfigRoot root = create(1);
        Reconciler push = start(push(root), target -> new CountDownLatch(1).await());
        nextCall();

        push.stop(Duration.ZERO);

        start(root);
        assertThat(status(root).failing()).isZero();
        assertThat(arrived(root)).containsExactly("s0");
    }

    @Test
    void closingTheRootReleasesTheLease() {
        ConfigRoot root = create(1);
        Reconciler push = start(root);
        arrived(root);

        root.close();

        assertThat(push.isActive()).isFalse();
        assertThat(status(closing(ConfigRoot.load(store))).instance()).isNull();
    }

    @Test
    void aNameKeepsItsPatternAndBranchUntilItIsForgotten() {
        ConfigRoot root = create(1);
        root.branch("other", "main");
        Reconciler push = start(root);
        arrived(root);
        Reconciler.Builder<Profile> profiles = Reconciler.builder(root, "push", "/profiles/*", Profile.class);

        assertThatThrownBy(() -> profiles.start(target -> {}))
                .isInstanceOf(ReconcilerException.class)
                .hasMessageContaining("has the pattern /sites/*/switches/* on the branch main")
                .hasMessageContaining("--forget push");
        assertThatThrownBy(() -> start(push(root).branch("other"), target -> {}))
                .isInstanceOf(ReconcilerException.class);
        assertThatThrownBy(() -> root.reconcilers().forget("push")).hasMessageContaining("stop it first");

        push.close();
        root.reconcilers().forget("push");
        assertThat(root.reconcilers().list()).isEmpty();
        assertThat(store.listRefs("leases/reconciler/")).isEmpty();
        closing(profiles.start(target -> {}));
        arrived(root);
        assertThat(status(root).targets()).isEqualTo(2);
    }

    @Test
    void aDescriptionThatCannotWorkIsRefusedBeforeAnythingIsWritten() {
        ConfigRoot root = create(1);

        assertThatThrownBy(() -> startWith(root, "a/b", SWITCHES)).isInstanceOf(InvalidNameException.class);
        assertThatThrownBy(() -> startWith(root, "push", "/sites/*/swiches/*"))
                .isInstanceOf(NodeNotFoundException.class);
        assertThatThrownBy(() -> startWith(root, "push", "/sites/**")).isInstanceOf(InvalidPathException.class);
        assertThatThrownBy(() -> startWith(root, "push", "/sites/*/spare_ports/*"))
                .hasMessageContaining("has no keys");
        assertThatThrownBy(() -> Reconciler.builder(root, "push", SWITCHES, Profile.class)
                        .start(target -> {}))
                .isInstanceOf(TypeMismatchException.class);
        assertThat(store.listRefs("leases/reconciler/")).isEmpty();
        assertThat(root.reconcilers().list()).isEmpty();
    }

    @Test
    void aTreeOfVersionOneHasNoReconcilers() {
        ConfigRoot root = closing(VersionOne.create(store, campus(1)));

        assertThatThrownBy(() -> start(root))
                .isInstanceOf(UnreadableTreeException.class)
                .hasMessageContaining("revtree upgrade");
        assertThat(store.listRefs("leases/reconciler/")).isEmpty();
        assertThat(root.reconcilers().list()).isEmpty();
    }

    @Test
    void theRootCanBeTheOnlyTarget() {
        ConfigRoot root = create(1);
        startWith(root, "push", "/");
        arrived(root);
        var first = root.reconcilers().target("push", "/");

        setVlan(root, "s0", 2);
        arrived(root);

        assertThat(root.reconcilers().target("push", "/")).isNotNull().isNotEqualTo(first);
    }

    private void startWith(ConfigRoot root, String name, String pattern) {
        closing(Reconciler.builder(root, name, pattern, Message.class).start(target -> {}));
    }
}
