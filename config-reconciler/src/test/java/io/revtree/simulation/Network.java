package io.revtree.simulation;

import io.revtree.Commit;
import io.revtree.ConfigBranch;
import io.revtree.ConfigTransaction;
import io.revtree.ConfigView;
import io.revtree.sample.Adapter;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.LogicalPort;
import io.revtree.sample.Voltha;
import java.util.List;
import java.util.Random;

/**
 * The simulated tree: a few devices with a port, and adapters as their shared profiles. Every field has few values, so that edits
 * often return to an earlier state.
 */
final class Network {

    static final String PATTERN = "/logical_devices/*";
    static final List<String> DEVICES = List.of("/logical_devices/a", "/logical_devices/b", "/logical_devices/c");

    /** The configuration of a device that the tree does not have. */
    static final String BLANK = "blank";

    private static final String PROFILES = "/adapters";
    private static final List<String> READS = List.of("nothing", "p", "q", "list", "find", "peer");

    private Network() {}

    static Voltha initial() {
        return Voltha.newBuilder()
                .addLogicalDevices(device("a").setRootDeviceId("p"))
                .addLogicalDevices(device("b").setRootDeviceId("list"))
                .addAdapters(Adapter.newBuilder().setId("p"))
                .build();
    }

    /** No two devices are alike, so that no commit is a move. */
    private static LogicalDevice.Builder device(String key) {
        return LogicalDevice.newBuilder().setId(key).setDatapathId(2L * (key.charAt(0) - 'a'));
    }

    /** Returns the configuration that a state of the tree wants for a device. */
    static String configuration(String path, ConfigView view) {
        return view.exists(path) ? configuration(view.getDeep(path, LogicalDevice.class), view) : BLANK;
    }

    /** Returns a text with the node and all that it reads, so that the text changes exactly if the device needs a call. */
    static String configuration(LogicalDevice device, ConfigView view) {
        Object read = switch (device.getRootDeviceId()) {
            case "nothing" -> "";
            case "list" ->
                view.list(PROFILES, Adapter.class).stream().map(Network::text).toList();
            case "find" ->
                view.find(PROFILES + "/*")
                        .map(found -> text((Adapter) found.message()))
                        .toList();
            case "peer" ->
                view.exists(DEVICES.get(0)) ? text(view.getDeep(DEVICES.get(0), LogicalDevice.class)) : "absent";
            default -> {
                Adapter profile = view.getIfPresent(PROFILES + "/" + device.getRootDeviceId(), Adapter.class);
                yield profile == null ? "absent" : text(profile);
            }
        };
        return text(device) + read;
    }

    /** Returns the beginning of a configuration, which has the node alone. */
    static String text(LogicalDevice device) {
        return device.getDatapathId() + "/" + device.getPortsCount() + " " + device.getRootDeviceId() + ":";
    }

    private static String text(Adapter profile) {
        return profile.getId() + profile.getVersion();
    }

    /** Commits one random change. */
    static void edit(ConfigBranch branch, Random random) {
        if (random.nextInt(4) == 0) {
            List<Commit> newest = branch.refresh().log().limit(2).toList();
            Commit _ = branch.restore("/", newest.get(newest.size() - 1).id().toString());
        } else {
            branch.transactVoid(edits -> {
                do {
                    editOne(edits, random);
                } while (random.nextInt(3) == 0);
            });
        }
    }

    private static void editOne(ConfigTransaction edits, Random random) {
        boolean isProfile = random.nextInt(3) == 0;
        String path = isProfile ? PROFILES + (random.nextBoolean() ? "/p" : "/q") : any(DEVICES, random);
        String key = path.substring(path.lastIndexOf('/') + 1);
        if (edits.exists(path) && random.nextInt(4) == 0) {
            edits.remove(path);
        } else if (isProfile) {
            edits.put(
                    path,
                    Adapter.newBuilder()
                            .setId(key)
                            .setVersion(any(List.of("", "2"), random))
                            .build());
        } else if (!edits.exists(path) || random.nextInt(3) == 0) {
            edits.put(path, device(key).setRootDeviceId(any(READS, random)).build());
        } else if (random.nextBoolean()) {
            LogicalDevice _ = edits.edit(
                    path,
                    LogicalDevice.class,
                    old -> old.toBuilder()
                            .setDatapathId(1 ^ old.getDatapathId())
                            .build());
        } else if (edits.exists(path + "/ports/1")) {
            edits.remove(path + "/ports/1");
        } else {
            edits.add(path + "/ports", LogicalPort.newBuilder().setId("1").build());
        }
    }

    static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
