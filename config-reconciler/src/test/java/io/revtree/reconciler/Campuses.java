package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.PreparedCommit;
import io.revtree.Region;
import io.revtree.Schema;
import io.revtree.campus.Campus;
import io.revtree.campus.Profile;
import io.revtree.campus.Site;
import io.revtree.campus.Switch;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.OwnTargets;
import io.revtree.internal.bridge.Reach;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetStatus;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;

/** Base of tests with a tree of switches at one site, and the reconciler "push" for them. */
abstract class Campuses {

    static final String SWITCHES = "/sites/*/switches/*";

    /** A time that only a hang reaches. */
    static final Duration HANG = Duration.ofMinutes(2);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    final KvStore store = newStore();

    /** The names of the switches that were called; those of removed ones begin with a minus. */
    private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();

    @AfterEach
    final void closeAll() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    final <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    final KvStore newStore() {
        return closing(KvStores.open("memory:"));
    }

    /** Returns a campus with the switches s0, s1 and so on, and the profiles office and lab. */
    static Campus campus(int switches) {
        Site.Builder site = Site.newBuilder().setName("a");
        for (int i = 0; i < switches; i++) {
            site.addSwitches(device("s" + i, 1));
        }
        return Campus.newBuilder()
                .addSites(site)
                .addProfiles(profile("lab", 1500))
                .addProfiles(profile("office", 1500))
                .build();
    }

    final ConfigRoot create(int switches) {
        return closing(ConfigRoot.create(store, campus(switches)));
    }

    /** Returns the schema of a root without a field of one of its file's messages. */
    static Schema without(Message root, Descriptor type, String field) {
        FileDescriptorSet.Builder files = Schema.of(root).files().toBuilder();
        files.getFileBuilder(files.getFileCount() - 1)
                .getMessageTypeBuilder(type.getIndex())
                .removeField(type.findFieldByName(field).getIndex());
        return Schema.of(files.build(), root.getDescriptorForType().getFullName());
    }

    /** Opens the tree as a program whose schema lacks a field. */
    final ConfigRoot lacking(Descriptor type, String field) {
        return closing(ConfigRoot.builder(store, without(Campus.getDefaultInstance(), type, field))
                .load());
    }

    static Switch device(String name, int vlan) {
        return Switch.newBuilder().setName(name).setVlan(vlan).build();
    }

    static Profile profile(String name, int mtu) {
        return Profile.newBuilder().setName(name).setMtu(mtu).build();
    }

    static String path(String name) {
        return "/sites/a/switches/" + name;
    }

    static String name(Target<?> target) {
        return target.path().substring(target.path().lastIndexOf('/') + 1);
    }

    static void setVlan(ConfigRoot root, String name, int vlan) {
        root.put(path(name), device(name, vlan));
    }

    static Reconciler.Builder<Switch> push(ConfigRoot root) {
        return Reconciler.builder(root, "push", SWITCHES, Switch.class).timeout(HANG);
    }

    /** Starts a reconciler whose calls are noted. */
    final Reconciler start(Reconciler.Builder<Switch> builder, Driver<Switch> driver) {
        return closing(builder.start(target -> {
            calls.add((target.isRemoved() ? "-" : "") + name(target));
            driver.apply(target);
        }));
    }

    final Reconciler start(ConfigRoot root) {
        return start(push(root), target -> {});
    }

    /** Waits until everything has arrived; returns the calls since the last look, sorted. */
    final List<String> arrived(ConfigRoot root) {
        await(() -> status(root).hasArrived());
        return calls();
    }

    final List<String> calls() {
        List<String> taken = new ArrayList<>();
        calls.drainTo(taken);
        return taken.stream().sorted().toList();
    }

    final String nextCall() throws InterruptedException {
        return Objects.requireNonNull(calls.poll(HANG.toSeconds(), TimeUnit.SECONDS), "no call came");
    }

    /** Returns the ledger of "push", for tests that begin and end its calls by hand. */
    static Ledger register(ConfigRoot root, InstanceOptions policy) {
        return Bridge.CORE.register(root, "push", SWITCHES, "main", Switch.class, policy, null);
    }

    static ReconcilerStatus status(ConfigRoot root) {
        return root.reconcilers().status("push");
    }

    static Rollouts rollouts(ConfigRoot root) {
        return Objects.requireNonNull(status(root).rollouts(), "the reconciler has no waves");
    }

    static TargetStatus status(ConfigRoot root, String name) {
        return Objects.requireNonNull(root.reconcilers().target("push", path(name)), name + " is not a target");
    }

    /** Returns the reach of a change for a caller who reads a region. */
    static List<Reach> reach(ConfigRoot root, Region readable, Function<ConfigBranch, PreparedCommit> change) {
        List<Bridge.PreviewedCommit> counters = new ArrayList<>();
        var preview = change.apply(root.with(Bridge.CORE.observingPreviews(root, counters::add)))
                .preview();
        return counters.get(0).count(readable, preview.moves());
    }

    /** Commits a change, and checks the number of its targets before and afterwards. */
    static void commitReaching(int targets, ConfigRoot root, Function<ConfigBranch, PreparedCommit> change) {
        assertThat(reach(root, Region.ALL, change)).containsExactly(new Reach("push", targets, 0, 0, 0, false, false));
        var _ = change.apply(root).submit();
        assertThat(own(root, Region.ALL, "main").targets()).isEqualTo(targets);
    }

    static OwnTargets own(ConfigRoot root, Region readable, String revision) {
        var id = root.at(revision).commit().id();
        return Objects.requireNonNull(
                Bridge.CORE.ownTargets(root, readable, "push", List.of(id)).get(id));
    }

    static TargetStatus awaitState(ConfigRoot root, String name, TargetStatus.State state) {
        long began = System.nanoTime();
        TargetStatus status = status(root, name);
        for (; status.state() != state; status = status(root, name)) {
            pause(began);
        }
        return status;
    }

    static void await(BooleanSupplier condition) {
        long began = System.nanoTime();
        while (!condition.getAsBoolean()) {
            pause(began);
        }
    }

    private static void pause(long began) {
        assertThat(Duration.ofNanos(System.nanoTime() - began))
                .as("the time of waiting for a condition")
                .isLessThan(HANG);
        Retries.rest(TimeUnit.MILLISECONDS.toNanos(2));
    }

    static CallLimits withBackoff(Duration first, Duration max) {
        return new CallLimits(1, max, first, max, 1, 1, false, false);
    }
}
