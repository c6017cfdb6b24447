package io.revtree.it.reconciler;

import static io.revtree.it.reconciler.PushProgram.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Retention;
import io.revtree.Rounds;
import io.revtree.it.Clients;
import io.revtree.it.reconciler.FileDevices.Fault;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Servers;
import io.revtree.reconciler.Reconciler;
import io.revtree.sample.Adapter;
import io.revtree.sample.LogLevel;
import io.revtree.sample.Voltha;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;

/** The steps of {@link ReconcilerProcessesIT} on one server. Each ends with all devices in the newest state. */
final class ProcessHistory implements AutoCloseable {

    private static final List<String> DEVICES = List.of("a", "b", "c", "d", "e", "f", "g", "h");
    private static final int EDITS = Rounds.of(100);

    /** Twice the 20 seconds that are promised, for a busy machine. */
    private static final Duration AFTER_EXPIRY = Duration.ofSeconds(40);

    /** No lease can expire in this time: that takes 15 seconds from a renewal, which is at most 3 seconds old. */
    private static final Duration BEFORE_EXPIRY = Duration.ofSeconds(11);

    private final Servers servers;
    private final Path folder;
    private final Random random;
    private final String url;
    private final FileDevices devices;
    private final KvStore store;
    private final ConfigRoot root;
    private final Map<String, PushProcess> processes = new TreeMap<>();

    ProcessHistory(Servers servers, Path folder, long seed) {
        this.servers = servers;
        this.folder = folder;
        random = new Random(seed);
        url = servers.url("push-" + UUID.randomUUID());
        devices = new FileDevices(folder);
        Clients.load(url);
        store = KvStores.open(url);
        root = ConfigRoot.create(store, Voltha.getDefaultInstance());
    }

    void startThreeInstances() throws IOException {
        DEVICES.forEach(device -> set(device, "first"));
        for (String name : List.of("one", "two", "three")) {
            processes.put(
                    name, new PushProcess(name, url, servers.nodes().get(0).port(), folder));
        }
        for (PushProcess process : processes.values()) {
            process.awaitStart();
        }
        assertArrival();
    }

    void editWhileCallsFailAndHang() throws IOException {
        devices.plan("a", Fault.FAILS);
        devices.plan("b", Fault.HANGS);
        editAtRandom();
        root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
        root.collectGarbage();
        editAtRandom();
        DEVICES.forEach(device -> set(device, "second"));
        assertArrival();
        assertThat(devices.isPlanned("a", Fault.FAILS) || devices.isPlanned("b", Fault.HANGS))
                .isFalse();
    }

    void killTheServerBetweenEdits() throws IOException {
        editAtRandom();
        servers.restart();
        Eventually.holds("the writer has the store again", () -> root.refresh() != null);
        editAtRandom();
        assertArrival();
    }

    /** The call of the former holder reaches its device after the successor's. */
    void cutOffTheHolderDuringACall() throws IOException {
        beginLateCall("c", "stale");
        String cutOff = holder();
        process(cutOff).gate.shut();
        set("c", "fresh");
        awaitSuccessor(cutOff, AFTER_EXPIRY);
        assertArrival();

        devices.release("c");
        Eventually.holds(
                "the device refuses the late call", () -> devices.events().contains("fenced c"));
        process(cutOff).gate.open();
        assertArrival();
    }

    /** The tree returns to the applied state, but the device has taken the one in between. */
    void killTheHolderDuringACall() throws IOException {
        set("d", "before");
        assertArrival();
        beginLateCall("d", "between");
        String killed = holder();
        Objects.requireNonNull(processes.remove(killed)).close();
        set("d", "before");
        assertThat(devices.state("d")).startsWith("between");
        editAtRandom(List.of("e", "f", "g", "h"));
        awaitSuccessor(killed, AFTER_EXPIRY);
        assertArrival();
    }

    void stopTheHolderInOrder() throws IOException, InterruptedException {
        String stopped = holder();
        process(stopped).stop();
        awaitSuccessor(stopped, BEFORE_EXPIRY);
        editAtRandom();
        assertArrival();
    }

    /** One change shows that the new instance has looked at the tree. */
    void restartWithNothingDue() throws IOException, InterruptedException {
        process(holder()).stop();
        assertThat(root.reconcilers().status(NAME).instance()).isNull();
        int before = devices.events().size();
        try (KvStore otherStore = KvStores.open(url);
                ConfigRoot other = ConfigRoot.load(otherStore, Voltha.getDefaultInstance());
                Reconciler restarted = PushProgram.start(other, devices, "four")) {
            Eventually.holds("the new instance works", BEFORE_EXPIRY, restarted::isActive);
            set("a", "last");
            assertArrival();
        }
        assertThat(devices.events().stream().skip(before)).containsOnly("call a");
        assertThat(Maintenance.verify(root).faults()).isEmpty();
    }

    private void editAtRandom() throws IOException {
        root.update(
                "/",
                Voltha.newBuilder()
                        .setLogLevel(LogLevel.forNumber(random.nextInt(2)))
                        .build());
        editAtRandom(DEVICES);
    }

    /** There are only three states and absence, so many edits return to an earlier one. */
    private void editAtRandom(List<String> among) throws IOException {
        for (int i = 0; i < EDITS; i++) {
            String device = among.get(random.nextInt(among.size()));
            if (random.nextInt(5) == 0) {
                devices.plan(device, Fault.FAILS);
            }
            if (random.nextInt(6) == 0 && root.exists("/adapters/" + device)) {
                root.remove("/adapters/" + device);
            } else {
                set(device, "v" + random.nextInt(3));
            }
        }
    }

    private void set(String device, String version) {
        root.put(
                "/adapters/" + device,
                Adapter.newBuilder().setId(device).setVersion(version).build());
    }

    private void beginLateCall(String device, String version) throws IOException {
        devices.plan(device, Fault.IS_LATE);
        set(device, version);
        Eventually.holds("the late call has begun", () -> !devices.isPlanned(device, Fault.IS_LATE));
    }

    private String holder() {
        return Objects.requireNonNull(root.reconcilers().status(NAME).instance(), "no instance holds the lease");
    }

    private PushProcess process(String name) {
        return Objects.requireNonNull(processes.get(name));
    }

    private void awaitSuccessor(String former, Duration limit) {
        Eventually.holds("another instance follows " + former, limit, () -> !holder().equals(former));
    }

    /** The devices are compared without a wait: when the status says that all has arrived, it must be so. */
    private void assertArrival() {
        Eventually.holds("the status has all targets applied", () -> {
            assertThat(root.reconcilers().targets(NAME, TargetQuery.PENDING)).isEmpty();
            return root.reconcilers().status(NAME).hasArrived();
        });
        for (String device : DEVICES) {
            String path = "/adapters/" + device;
            assertThat(devices.state(device))
                    .as(path)
                    .isEqualTo(
                            root.exists(path)
                                    ? PushProgram.state(root.get(path, Adapter.class), root)
                                    : FileDevices.BLANK);
        }
        assertThat(root.reconcilers().targets(NAME, TargetQuery.ALL))
                .extracting(TargetStatus::path)
                .isEqualTo(root.keys("/adapters").map(key -> "/adapters/" + key).toList());
    }

    /** Returns what the instances have logged. */
    String logs() throws IOException {
        StringBuilder logs = new StringBuilder();
        for (Map.Entry<String, PushProcess> process : processes.entrySet()) {
            logs.append("\nThe log of ").append(process.getKey()).append(":\n");
            logs.append(process.getValue().log());
        }
        return logs.toString();
    }

    @Override
    public void close() {
        processes.values().forEach(PushProcess::close);
        root.close();
        store.close();
    }
}
