package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.CommitOptions;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ContainerPath;
import io.revtree.Migration;
import io.revtree.Schema;
import io.revtree.campus.Profile;
import io.revtree.campus.SecondRelease.Device;
import io.revtree.campus.SecondRelease.Network;
import io.revtree.campus.Switch;
import io.revtree.reconciler.Reconciler.OnDrift;
import io.revtree.status.Arrival;
import io.revtree.status.Deadline;
import io.revtree.status.TargetStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The Java examples of reconcilers and of releasing an application in docs/guides. */
class ManualTest extends Campuses {

    private static final class Devices {

        private final Map<String, Integer> vlans = new ConcurrentHashMap<>();
        private final Map<String, Integer> mtus = new ConcurrentHashMap<>();

        void push(Switch device, Profile profile) {
            vlans.put(path(device.getName()), device.getVlan());
            mtus.put(path(device.getName()), profile.getMtu());
        }

        void wipe(String path) {
            vlans.remove(path);
        }

        void requireHealthy(String path) {
            if (mtus.getOrDefault(path, 0) < 1280) {
                throw new IllegalStateException(path + " does not answer");
            }
        }

        int vlan(String path) {
            return vlans.getOrDefault(path, 0);
        }
    }

    private final Devices devices = new Devices();

    @Test
    void theFirstExampleBringsAChangeToItsDevice() throws Exception {
        ConfigRoot root = create(1);
        root.setField(path("s0"), "profile", "office");

        Reconciler push = Reconciler.builder(root, "push", "/sites/*/switches/*", Switch.class)
                .concurrency(16)
                .timeout(Duration.ofSeconds(30))
                .start(target -> {
                    if (target.movedTo() != null) {
                        return; // only renamed: a call for the new path follows
                    }
                    if (target.isRemoved()) {
                        devices.wipe(target.path());
                    } else {
                        String profile = ConfigPath.format(
                                "/profiles/{}", target.wanted().getProfile());
                        devices.push(target.wanted(), target.view().get(profile, Profile.class));
                    }
                });

        root.setField("/sites/a/switches/s0", "vlan", 20);
        Arrival arrival = root.reconcilers().await("push", "main", Duration.ofMinutes(5));
        push.close();

        assertThat(arrival.isComplete()).isTrue();
        assertThat(devices.vlan(path("s0"))).isEqualTo(20);
        assertThat(devices.mtus).containsEntry(path("s0"), 1500);
        assertIsInTheManual("drivers.md", "## Java");
    }

    @Test
    void aDeadlineIsConfirmedByItsDevice() {
        ConfigRoot root = create(1);
        start(root);

        Deadline deadline = new Deadline(Duration.ofMinutes(5), "push");
        root.with(CommitOptions.standard().deadline(deadline)).setField("/sites/a/switches/s0", "vlan", 20);

        await(() -> root.confirmations().unconfirmed().isEmpty());
        assertThat(root.get(path("s0"), Switch.class).getVlan()).isEqualTo(20);
    }

    @Test
    void theExampleOfWavesRollsABadValueBackFromFivePercent() throws Exception {
        ConfigRoot root = create(40);
        root.transactVoid(tx -> IntStream.range(0, 40).forEach(i -> tx.setField(path("s" + i), "profile", "office")));
        Duration soak = Duration.ofMillis(1);
        Set<String> harmed = ConcurrentHashMap.newKeySet();
        Driver<Switch> driver = target -> {
            Profile profile = target.view().get("/profiles/office", Profile.class);
            if (profile.getMtu() == 90) {
                harmed.add(target.path());
            }
            devices.push(target.wanted(), profile);
        };

        Reconciler push = Reconciler.builder(root, "push", "/sites/*/switches/*", Switch.class)
                .waves("5%,100%")
                .soak(soak)
                .check(paths -> paths.forEach(devices::requireHealthy)) // an exception halts the roll-out
                .start(driver);
        root.reconcilers().await("push", "main", Duration.ofHours(1));

        Deadline deadline = new Deadline(Duration.ofHours(1), "push");
        root.with(CommitOptions.standard().deadline(deadline)).setField("/profiles/office", "mtu", 90);

        try (push) {
            await(() ->
                    root.confirmations().unconfirmed().isEmpty() && status(root).hasArrived());
        }
        assertThat(harmed).hasSize(2);
        assertThat(devices.mtus.values()).hasSize(40).containsOnly(1500);
        assertIsInTheManual("rollouts.md", "## Java");
    }

    @Test
    void theExampleOfDriftReportsIt() throws IOException {
        ConfigRoot root = create(1);
        Reconciler.Builder<Switch> builder = push(root);
        Duration interval = Duration.ofMillis(5);

        builder.observe(interval, OnDrift.REPORT, target -> {
            int vlan = devices.vlan(target.path());
            return vlan == target.wanted().getVlan() ? null : "has the VLAN " + vlan;
        });

        start(builder, target -> {});
        assertThat(awaitState(root, "s0", State.DRIFTED).error()).isEqualTo("has the VLAN 0");
        assertIsInTheManual("reconcilers.md", "## Drift");
    }

    @Test
    void theExamplesOfAReleaseCopyTheValuesAndDropTheOldField() throws IOException {
        Network network = Network.newBuilder()
                .addDevices(Device.newBuilder().setId("a/1").setVlan(7))
                .build();
        try (ConfigRoot root = ConfigRoot.create(store, network)) {
            ContainerPath<Device> devices = ContainerPath.of("/devices", Device.class);
            root.transactVoid(tx -> {
                for (Device device : tx.list(devices)) {
                    tx.setField(devices.child(device.getId()), "segment", String.valueOf(device.getVlan()));
                }
            });
        }
        Schema schema = without(network, Device.getDescriptor(), "vlan");
        Message initial = DynamicMessage.getDefaultInstance(schema.root());

        ConfigRoot root = ConfigRoot.builder(store, schema)
                .migration(Migration.to(schema).drop("Device.vlan").named("drop-vlan"))
                .load(initial);

        assertThat(closing(root).get("/devices/a%2F1").toByteString())
                .isEqualTo(
                        Device.newBuilder().setId("a/1").setSegment("7").build().toByteString());
        assertIsInTheManual("releasing.md", "### Copying the values");
        assertIsInTheManual("releasing.md", "### Removing the old field");
    }

    @Test
    void theCopyForALargeTreeHasTheDevicesOfOtherInstances() throws IOException {
        ContainerPath<Device> devices = ContainerPath.of("/devices", Device.class);
        try (ConfigRoot root = ConfigRoot.create(store, Network.getDefaultInstance());
                ConfigRoot other = ConfigRoot.load(store, Network.getDefaultInstance())) {
            other.add(devices, Device.newBuilder().setId("late/1").setVlan(7).build());

            root.refresh()
                    .find(devices.each())
                    .forEach(found -> root.edit(
                            found.getKey(),
                            device -> device.toBuilder()
                                    .setSegment(String.valueOf(device.getVlan()))
                                    .build()));

            assertThat(other.refresh().list(devices))
                    .extracting(Device::getSegment)
                    .containsExactly("7");
        }
        assertIsInTheManual("releasing.md", "In a large or busy tree");
    }

    private static void assertIsInTheManual(String guide, String heading) throws IOException {
        String example = Files.readString(Path.of("../docs/guides", guide))
                .split(heading, -1)[1]
                .split("```java", -1)[1]
                .split("```", -1)[0];
        assertThat(Files.readString(Path.of("src/test/java/io/revtree/reconciler/ManualTest.java")))
                .containsIgnoringWhitespaces(example);
    }
}
