package io.revtree.server;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.Target;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.openqa.selenium.support.ui.FluentWait;

/** Devices whose reconciler refuses a VLAN above 4000, a broken adapter, and any call of a dead device. */
final class FailingFleet {
    static final String ADAPTER = "/adapters/xgs";

    final Set<String> dead = ConcurrentHashMap.newKeySet();
    private final ConfigRoot root;

    FailingFleet(ConfigRoot root) {
        this.root = root;
    }

    static Network network(int devices) {
        Network.Builder tree =
                Network.newBuilder().addAdapters(Adapter.newBuilder().setId("xgs"));
        IntStream.rangeClosed(1, devices)
                .forEach(i -> tree.addDevices(Device.newBuilder().setId("olt-%02d".formatted(i))));
        return tree.build();
    }

    static String path(int device) {
        return "/devices/olt-%02d".formatted(device);
    }

    /** Starts the reconciler, and waits until all targets are applied. */
    Reconciler start(UnaryOperator<Reconciler.Builder<Device>> settings) {
        Reconciler push = settings.apply(Reconciler.builder(root, "push", "/devices/*", Device.class)
                        .concurrency(64))
                .start(this::push);
        await(status -> status.hasArrived()
                && (status.rollouts() == null || status.rollouts().open().isEmpty()));
        return push;
    }

    private void push(Target<Device> target) {
        if (dead.contains(target.path())) {
            throw new PermanentFailure("no answer");
        } else if (target.view().get(ADAPTER, Adapter.class).getVendor().equals("broken")
                || target.wanted().getVlan() > 4000) {
            throw new PermanentFailure(target.wanted().getId() + " <b>refuses</b>");
        }
    }

    void await(Predicate<ReconcilerStatus> condition) {
        boolean _ = new FluentWait<>(root.reconcilers())
                .pollingEvery(Duration.ofMillis(5))
                .withTimeout(Duration.ofMinutes(1))
                .until(all -> condition.test(all.status("push")));
    }

    /** Waits until each call has ended. */
    void settle() {
        await(status -> root.reconcilers().targets("push", new TargetQuery("/", true, null, 1_000)).stream()
                .allMatch(target -> target.state() == TargetStatus.State.FAILED));
    }

    void setVlan(String message, int vlan, int... devices) {
        by(message).transactVoid(edit -> {
            for (int device : devices) {
                Device _ = edit.edit(
                        path(device),
                        Device.class,
                        old -> old.toBuilder().setVlan(vlan).build());
            }
        });
    }

    void setVendor(String message, String vendor) {
        Adapter _ = by(message)
                .edit(
                        ADAPTER,
                        Adapter.class,
                        old -> old.toBuilder().setVendor(vendor).build());
    }

    ConfigBranch by(String message) {
        return root.with(CommitOptions.standard().author("Anna").message(message));
    }
}
