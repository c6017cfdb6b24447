package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigView;
import io.revtree.ContainerPath;
import io.revtree.Maintenance;
import io.revtree.NodeNotFoundException;
import io.revtree.NodePath;
import io.revtree.Retention;
import io.revtree.campus.Campus;
import io.revtree.campus.Port;
import io.revtree.campus.Profile;
import io.revtree.campus.Site;
import io.revtree.campus.Switch;
import io.revtree.status.TargetStatus.State;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which targets are called, and with which state. */
class DueTargetsTest extends Campuses {

    @Test
    void everyTargetIsCalledOnceAndThenOnlyTheChangedOnes() {
        ConfigRoot root = create(3);
        start(root);
        assertThat(arrived(root)).containsExactly("s0", "s1", "s2");

        setVlan(root, "s1", 2);
        root.add(path("s2") + "/ports", Port.newBuilder().setNumber(1).build());
        root.update("/sites/a", Site.newBuilder().setName("a").setNote("above").build());
        root.remove(path("s0"));

        assertThat(arrived(root)).containsExactly("-s0", "s1", "s2");
        assertThat(status(root).targets()).isEqualTo(2);
    }

    @Test
    void aCallGetsTheWantedAndTheAppliedStateWithAllBelow() {
        ConfigRoot root = create(1);
        List<String> seen = new CopyOnWriteArrayList<>();
        start(push(root), target -> {
            Switch applied = target.applied();
            seen.add((applied == null ? "none" : applied.getPortsCount()) + " to "
                    + (target.isRemoved() ? "none" : target.wanted().getPortsCount()) + " " + target.isCertain());
        });
        arrived(root);
        root.add(path("s0") + "/ports", Port.newBuilder().setNumber(1).build());
        arrived(root);
        root.remove("/sites/a");
        arrived(root);

        assertThat(seen).containsExactly("none to 0 false", "0 to 1 true", "1 to none true");
    }

    @Test
    void aSuccessCountsForTheStateThatWasGivenAndStatesBetweenAreSkipped() throws Exception {
        ConfigRoot root = create(1);
        CountDownLatch release = new CountDownLatch(1);
        List<Integer> vlans = new CopyOnWriteArrayList<>();
        start(push(root), target -> {
            release.await();
            vlans.add(target.view().get(target.path(), Switch.class).getVlan());
        });
        nextCall();
        setVlan(root, "s0", 2);
        setVlan(root, "s0", 3);
        release.countDown();

        arrived(root);
        assertThat(vlans).containsExactly(1, 3);
    }

    @Test
    void anEditThatIsUndoneBeforeItsCallNeedsNone() {
        ConfigRoot root = create(2);
        start(root);
        arrived(root);
        root.reconcilers().pause("push", "anna");

        setVlan(root, "s0", 2);
        setVlan(root, "new", 2);
        root.reconcilers().retry("push", path("s1"));
        assertThat(status(root).due()).isEqualTo(3);
        setVlan(root, "s0", 1);
        root.remove(path("new"));
        root.reconcilers().resume("push");

        assertThat(arrived(root)).containsExactly("s1");
    }

    @Test
    void eachKindOfReadMakesItsTargetDueWhenItsResultChanges() {
        Map<String, Consumer<ConfigView>> reads = Map.of(
                "s0", view -> view.get("/profiles/office"),
                "s1", view -> view.getIfPresent("/profiles/guest", Profile.class),
                "s2", view -> view.list("/profiles"),
                "s3", view -> view.keys("/profiles").close(),
                "s4", view -> view.count("/profiles"),
                "s5", view -> view.find("/profiles/*").close(),
                "s6", view -> view.exists("/sites/b/switches"),
                "s7", view -> view.get("/"),
                "s8", view -> view.getField("/profiles/l%61b", "mtu"),
                "s9", view -> view.list("/sites/a/spare_ports"));
        ConfigRoot root = create(10);
        start(push(root), target -> reads.getOrDefault(name(target), view -> {}).accept(target.view()));
        arrived(root);

        root.put("/profiles/office", profile("office", 9000));
        assertThat(arrived(root)).containsExactly("s0", "s2", "s5");
        root.put("/profiles/guest", profile("guest", 9000));
        assertThat(arrived(root)).containsExactly("s1", "s2", "s3", "s4", "s5");
        root.transactVoid(edits -> {
            edits.remove("/profiles/guest");
            edits.put("/profiles/other", profile("other", 1));
        });
        assertThat(arrived(root)).containsExactly("s1", "s2", "s3", "s5");
        root.add("/sites", Site.newBuilder().setName("b").build());
        assertThat(arrived(root)).containsExactly("s6");
        root.update("/", Campus.newBuilder().setNote("new").build());
        assertThat(arrived(root)).containsExactly("s7");
        root.put("/profiles/lab", profile("lab", 9000));
        assertThat(arrived(root)).containsExactly("s2", "s5", "s8");
        root.add("/sites/a/spare_ports", Port.getDefaultInstance());
        assertThat(arrived(root)).containsExactly("s9");
    }

    @Test
    void aTypedReadIsCheckedAndCountsAsItsStringDoes() {
        ContainerPath<Profile> profiles = ContainerPath.of("/profiles", Profile.class);
        NodePath<Profile> mistyped = NodePath.of("/profils/guest", Profile.class);
        ConfigRoot root = create(1);
        start(push(root), target -> {
            assertThatThrownBy(() -> target.view().exists(mistyped)).isInstanceOf(NodeNotFoundException.class);
            target.view().exists(profiles.child("guest"));
        });
        assertThat(arrived(root)).containsExactly("s0");

        root.put("/profiles/lab", profile("lab", 9000));
        assertThat(arrived(root)).isEmpty();
        root.add(profiles, profile("guest", 9000));
        assertThat(arrived(root)).containsExactly("s0");
    }

    @Test
    void onlyTheReadsOfTheLastCallCount() {
        ConfigRoot root = create(0);
        root.put(path("s"), device("s", 1).toBuilder().setProfile("office").build());
        start(
                push(root),
                target -> target.view().get("/profiles/" + target.wanted().getProfile()));
        arrived(root);
        root.put(path("s"), device("s", 1).toBuilder().setProfile("lab").build());
        arrived(root);

        root.put("/profiles/office", profile("office", 9000));
        assertThat(arrived(root)).isEmpty();
        root.put("/profiles/lab", profile("lab", 9000));
        assertThat(arrived(root)).containsExactly("s");
    }

    @Test
    void aPermanentFailureEndsWithAChangeOfWhatTheFailedCallMissed() {
        ConfigRoot root = create(1);
        start(push(root), target -> {
            try {
                target.view().get("/profiles/guest");
            } catch (NodeNotFoundException e) {
                throw new PermanentFailure("no profile", e);
            }
        });
        assertThat(awaitState(root, "s0", State.FAILED).error())
                .isEqualTo("no profile: /profiles/guest: there is no such node");

        root.put("/profiles/guest", profile("guest", 1));

        assertThat(arrived(root)).containsExactly("s0", "s0");
    }

    @Test
    @Tag("ci")
    void keysOfAnyLengthAndSpellingAreTargetsAndReads() {
        ConfigRoot root = create(0);
        List<String> names =
                List.of("", "a/b", "tab\t\n", "😀".repeat(1_000), "😀".repeat(999) + "x", "%".repeat(4_000));
        for (String name : names) {
            root.add("/sites/a/switches", device(name, 1));
            root.add("/profiles", profile(name, 1));
        }
        start(push(root), target -> target.view().get("/profiles/" + name(target)));
        assertThat(arrived(root)).hasSize(names.size());

        for (String name : names) {
            String key = ConfigPath.encode(name);
            root.put("/profiles/" + key, profile(name, 2));
            assertThat(arrived(root)).contains(key);
            setVlanOf(root, key, name);
            assertThat(arrived(root)).containsExactly(key);
        }
    }

    private static void setVlanOf(ConfigRoot root, String key, String name) {
        root.put(path(key), device(name, 2));
    }

    @Test
    void aRestartCallsOnlyWhatChangedMeanwhileAlsoAfterAPrune() {
        ConfigRoot root = create(4);
        Driver<Switch> reading = target -> target.view().get(name(target).equals("s3") ? "/profiles/lab" : "/");
        try (Reconciler first = start(push(root), reading)) {
            arrived(root);
            assertThat(first.isActive()).isTrue();
        }
        setVlan(root, "s0", 2);
        root.remove(path("s1"));
        root.put("/profiles/lab", profile("lab", 9000));
        root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
        root.collectGarbage();
        ConfigRoot again = closing(ConfigRoot.load(store, Campus.getDefaultInstance()));

        assertThat(status(again).due()).isEqualTo(3);
        start(push(again), reading);
        assertThat(arrived(again)).containsExactly("-s1", "s0", "s3");
        assertThat(Maintenance.verify(again).faults()).isEmpty();
    }

    @Test
    void aBranchThatIsDeletedRemovesNoTargetAndIsFollowedAgainWhenItIsBack() {
        ConfigRoot root = create(2);
        root.branch("live", "main");
        Reconciler push = start(push(root).branch("live"), target -> {});
        arrived(root);

        root.deleteBranch("live");
        await(() -> push.problem() != null);
        assertThat(status(root).problem()).contains("there is no branch 'live'");
        assertThat(status(root).hasArrived()).isFalse();
        setVlan(root, "s1", 2);
        root.branch("live", "main");

        assertThat(arrived(root)).containsExactly("s1");
    }

    @Test
    void theViewEndsWithItsCall() {
        ConfigRoot root = create(1);
        AtomicReference<ConfigView> view = new AtomicReference<>(root);
        start(push(root), target -> view.set(target.view()));
        arrived(root);

        assertThatThrownBy(() -> Objects.requireNonNull(view.get()).get("/"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("has ended");
    }

    @Test
    void aTargetThatKeepsChangingStarvesNoOther() {
        ConfigRoot root = create(6);
        AtomicInteger mtu = new AtomicInteger();
        Set<String> called = ConcurrentHashMap.newKeySet();
        start(push(root).concurrency(1), target -> {
            target.view().get("/profiles/office");
            called.add(name(target));
            if (called.size() < 6 && mtu.incrementAndGet() < 30) {
                root.put("/profiles/office", profile("office", mtu.get()));
            }
        });
        arrived(root);

        assertThat(mtu).hasValue(5);
    }

    @Test
    void aRetryOfANodeAboveTargetsCallsThemAll() {
        ConfigRoot root = create(2);
        root.add(
                "/sites",
                Site.newBuilder().setName("a2").addSwitches(device("t", 1)).build());
        start(root);
        arrived(root);

        assertThat(root.reconcilers().retry("push", "/sites/a")).isEqualTo(2);
        assertThat(arrived(root)).containsExactly("s0", "s1");
        assertThat(root.reconcilers().retry("push", "/")).isEqualTo(3);
    }
}
