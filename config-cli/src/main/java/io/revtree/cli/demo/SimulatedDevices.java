package io.revtree.cli.demo;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** The simulated devices of both demonstrations, and the reconcilers that bring changes to them. Thread-safe. */
final class SimulatedDevices {

    /** The device that answers only the fourth call for each change. */
    private static final String UNRELIABLE = "/devices/onu-07-11";

    /** The highest VLAN that the devices take. The tree's rules allow more. */
    static final int VLAN_MAX = 4000;

    /** The most retries that leave a device healthy. It accepts more. */
    static final int RETRIES_MAX = 100;

    static final String WAVES = "1,10%,100%";
    static final String NAME = "simulated-devices";

    private static final int FAILING_ATTEMPTS = 3;
    private static final int CALL_MILLIS_MIN = 2_000;
    private static final int CALL_MILLIS_MAX = 4_000;
    private static final Duration SOAK = Duration.ofSeconds(8);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Map<String, Integer> vlans = new ConcurrentHashMap<>();
    private final Map<String, Boolean> overloaded = new ConcurrentHashMap<>();

    /** Gives all devices the present state without delay, so that later changes have an applied state to differ from. */
    void install(ConfigRoot root) {
        try (Reconciler reconciler = builder(root).concurrency(256).start(this::apply)) {
            awaitArrival(root, reconciler);
        }
    }

    /** Waits until all devices have the present state. */
    static void awaitArrival(ConfigRoot root, Reconciler reconciler) {
        try {
            if (!root.reconcilers()
                    .await(reconciler.name(), root.name(), PATIENCE)
                    .isComplete()) {
                throw new CommandFault("the demonstration failed: the simulated devices did not get their first state");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFault("the demonstration was interrupted", e);
        }
    }

    /** Starts a reconciler for devices that answer at once. */
    Reconciler startQuick(ConfigRoot root) {
        return inWaves(root).start(this::apply);
    }

    /** Starts a reconciler for devices that a person can watch: each call takes some seconds, and some calls fail. */
    Reconciler start(ConfigRoot root) {
        return inWaves(root).soak(SOAK).tolerate(1).start(this::applySlowly);
    }

    private Reconciler.Builder<Message> inWaves(ConfigRoot root) {
        return builder(root).concurrency(32).waves(WAVES).check(this::check);
    }

    private static Reconciler.Builder<Message> builder(ConfigRoot root) {
        return Reconciler.builder(root, NAME, "/devices/*", Message.class)
                .instance("revtree demo")
                .backoff(Duration.ofSeconds(5), Duration.ofSeconds(20))
                .collectGarbage(false);
    }

    /** Returns the VLAN that a device has accepted last. */
    @Nullable
    Integer vlanOf(String path) {
        return vlans.get(path);
    }

    /** Returns the devices that have ever been overloaded, with whether they still are. */
    Map<String, Boolean> overloaded() {
        return Map.copyOf(overloaded);
    }

    private void applySlowly(Target<Message> target) throws IOException, InterruptedException {
        Thread.sleep(ThreadLocalRandom.current().nextLong(CALL_MILLIS_MIN, CALL_MILLIS_MAX));
        if (target.path().equals(UNRELIABLE) && target.attempt() <= FAILING_ATTEMPTS) {
            throw new IOException("simulated device: no answer on the management channel");
        }
        apply(target);
    }

    private void apply(Target<Message> target) {
        if (target.isRemoved()) {
            return;
        }
        int vlan = (Integer) field(target.wanted(), "vlan");
        if (vlan > VLAN_MAX) {
            throw new PermanentFailure("simulated device: VLAN " + vlan + " is reserved; choose one up to " + VLAN_MAX);
        }
        vlans.put(target.path(), vlan);
        if (retries(target) > RETRIES_MAX) {
            overloaded.put(target.path(), true);
        } else {
            overloaded.replace(target.path(), false);
        }
    }

    private void check(List<String> paths) throws IOException {
        if (paths.stream().anyMatch(path -> overloaded.getOrDefault(path, false))) {
            throw new IOException("retries flood the line");
        }
    }

    /** Returns the retries of a device, which it inherits from its adapter unless it has a config of its own. */
    private static int retries(Target<Message> target) {
        return (Integer) field((Message) field(target.wanted(), "config"), "retries");
    }

    private static Object field(Message message, String name) {
        return message.getField(message.getDescriptorForType().findFieldByName(name));
    }
}
