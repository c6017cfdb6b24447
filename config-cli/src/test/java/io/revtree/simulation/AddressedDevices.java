package io.revtree.simulation;

import com.google.protobuf.Message;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.reconciler.Driver;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Target;
import io.revtree.reconciler.TargetAbsent;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The simulated devices, and a driver that finds them by their addresses. */
final class AddressedDevices implements Driver<Message> {
    /** The VLAN that every device refuses. */
    static final String BAD_VLAN = "666";

    private static final List<String> FIELDS = List.of("name", "vlan", "note", "pw", "pin");

    final HarmedDevices harmed = new HarmedDevices();

    private final Scheduler scheduler;
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, Map<String, String>> configurations = new TreeMap<>();
    private final Set<List<String>> received = new HashSet<>();
    private final Set<String> readers = new HashSet<>();
    private final Set<String> unreachable = new HashSet<>();

    /** The addresses that two nodes have had at once. Only a reconciler with an identity can know of them. */
    private final Set<String> contested = new HashSet<>();

    private boolean hasIdentity;
    private boolean refusesBadVlan = true;
    private Values served = Values.NONE;

    AddressedDevices(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    @Override
    public void apply(Target<Message> target) throws IOException {
        Message node =
                !target.isRemoved() ? target.wanted() : target.applied() != null ? target.applied() : target.tried();
        if (node == null || (target.movedTo() != null && isSparedOnMoves(node))) {
            return;
        }
        String address = Values.text(node, "ip");
        if (target.isRemoved()) {
            readers.remove(target.path());
        }
        // A driver may connect before it reads its input, or afterwards, as revtree reconcile does.
        if (target.path().startsWith(User.B.site()) && unreachable.contains(address)) {
            throw new TargetAbsent(address + " is off");
        }
        String profile = "/profs/" + Values.text(node, "prof");
        Values input = Values.of(target.path(), node)
                .with(new Cell(profile, "mtu"), Values.text(target.view().get(profile), "mtu"));
        if (!target.isRemoved()) {
            readers.add(target.path());
        }
        scheduler.rest(scheduler.random().nextLong(TimeUnit.MILLISECONDS.toNanos(5)));
        connect(address);
        addresses.put(target.path(), address);
        harmed.receives(address, target.isRemoved() ? "" : Values.text(node, "vlan"), () -> served);
        if (target.isRemoved()) {
            configurations.remove(address);
            return;
        }
        if (refusesBadVlan && Values.text(node, "vlan").equals(BAD_VLAN)) {
            throw new PermanentFailure(address + " refuses " + node);
        }
        Map<String, String> configuration = configuration(input, target.path());
        configurations.put(address, configuration);
        configuration.forEach((field, value) -> received.add(List.of(address, field, value)));
    }

    void check(List<String> targets) throws IOException {
        if (targets.stream().anyMatch(path -> harmed.isHarmed(addresses.getOrDefault(path, "")))) {
            throw new IOException("packets are lost");
        }
    }

    boolean isReachable(String address) {
        return !unreachable.contains(address);
    }

    private void connect(String address) throws IOException {
        if (unreachable.contains(address)) {
            throw new IOException(address + " does not answer");
        }
    }

    /** Half of the devices are wiped at any removal, as by a driver that knows nothing of moves. */
    private static boolean isSparedOnMoves(Message device) {
        return Values.text(device, "prof").equals("core");
    }

    private static Map<String, String> configuration(Values tree, String path) {
        Map<String, String> configuration = new TreeMap<>();
        cellsOf(tree, path).forEach(cell -> configuration.put(cell.field(), tree.get(cell)));
        return configuration;
    }

    /** Returns the cells whose values a device gets. */
    static List<Cell> cellsOf(Values tree, String path) {
        return Stream.concat(
                        Stream.concat(FIELDS.stream().map(field -> new Cell(path, field)), tree.inheritedBy(path)),
                        Stream.of(new Cell("/profs/" + tree.get(path, "prof"), "mtu")))
                .toList();
    }

    void disconnect(String address) {
        unreachable.add(address);
    }

    void connectAll() {
        unreachable.clear();
    }

    void acceptAll() {
        refusesBadVlan = false;
        harmed.stopWatching();
    }

    /** Returns the targets that have read their profiles. A change of a profile waits for no others. */
    Set<String> readers() {
        return Set.copyOf(readers);
    }

    boolean hasReceived(String address, String field, String value) {
        return received.contains(List.of(address, field, value));
    }

    /** Notes a state that the served branch has had. */
    void noteAddresses(Values tree) {
        served = tree;
        if (!hasIdentity) {
            tree.sharingAnAddress().forEach(path -> contested.add(tree.get(path, "ip")));
        }
    }

    void checkSharedAddresses() {
        hasIdentity = true;
    }

    void checkSecrets() {
        received.forEach(
                value -> Promise.SECRETS_ARE_KEPT.check(!SealedText.isSealed(value.get(2)), "a device got", value));
    }

    void checkApplied(Values tree, String path) {
        String address = tree.get(path, "ip");
        Map<String, String> actual = configurations.getOrDefault(address, Map.of());
        Map<String, String> wanted = configuration(tree, path);
        Promise.APPLIED_IS_TRUE.check(
                actual.equals(wanted) || ProductExemption.SHARED_ADDRESS.excuses(contested.contains(address)),
                path,
                "is",
                wanted,
                "but its device has",
                actual);
    }

    void checkEqual(Values tree) {
        Set<String> left = new TreeSet<>(configurations.keySet());
        for (String path : tree.devices()) {
            checkApplied(tree, path);
            left.remove(tree.get(path, "ip"));
        }
        Promise.APPLIED_IS_TRUE.check(left.isEmpty(), "these removed devices were not wiped:", left);
    }
}
