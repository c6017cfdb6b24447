package io.revtree.histories;

import com.google.protobuf.FieldMask;
import io.revtree.ConfigEditor;
import io.revtree.DuplicateKeyException;
import io.revtree.NodeNotFoundException;
import io.revtree.PageRequest;
import io.revtree.sample.Adapter;
import io.revtree.sample.Device;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.LogicalPort;
import io.revtree.sample.Note;
import java.util.List;
import java.util.Random;

/**
 * A function of a transaction that follows from a seed, and from the data that it reads. It uses few keys and values, so that concurrent
 * functions often make equal changes, or write the value that is there already. Each adds a device with its seed as key, and so commits.
 *
 * @param needsSerializable false if the function reads only the data that it changes
 */
record RandomFunction(long seed, boolean needsSerializable) {

    private static final String DEVICES = "/logical_devices";
    private static final FieldMask NUMBER =
            FieldMask.newBuilder().addPaths("datapath_id").build();

    /** Reads and edits a tree that has the adapter 0. */
    void run(ConfigEditor editor) {
        Random random = new Random(seed);
        if (needsSerializable) {
            int seen = 0;
            for (int steps = random.nextInt(1, 6); steps > 0; steps--) {
                try {
                    seen = 31 * seen
                            + String.valueOf(random.nextBoolean() ? read(editor, random) : write(editor, random, seen))
                                    .hashCode();
                } catch (NodeNotFoundException | DuplicateKeyException e) {
                    seen++;
                }
            }
            mark(editor, seen);
        } else {
            mark(editor, readAndChange(editor, random));
        }
    }

    private void mark(ConfigEditor editor, int seen) {
        editor.add(
                "/devices",
                Device.newBuilder().setId(toString()).setParentPortNo(seen).build());
    }

    /** Adds 1 to the length of one of two fields. */
    private static int readAndChange(ConfigEditor editor, Random random) {
        Adapter.Builder adapter = editor.get("/adapters/0", Adapter.class).toBuilder();
        boolean isVendor = random.nextBoolean();
        String longer = (isVendor ? adapter.getVendor() : adapter.getVersion()) + "+";
        editor.update("/adapters/0", (isVendor ? adapter.setVendor(longer) : adapter.setVersion(longer)).build());
        return longer.length();
    }

    private static Object read(ConfigEditor editor, Random random) {
        String device = DEVICES + "/" + key(random);
        return switch (random.nextInt(13)) {
            case 0 -> editor.get(device);
            case 1 -> editor.getDeep(device);
            case 2 -> editor.getField(device, "datapath_id").json();
            case 3 -> editor.exists(device + "/ports/" + key(random));
            case 4 -> editor.keys(DEVICES).toList();
            case 5 -> editor.count(device + "/ports");
            case 6 -> editor.list(DEVICES, random.nextInt(2));
            case 7 -> editor.list(DEVICES, PageRequest.first(1));
            case 8 -> editor.find(DEVICES + "/*/ports/" + key(random)).toList();
            case 9 -> editor.get("/notes/" + key(random));
            case 10 -> editor.get("/adapters/0");
            case 11 -> editor.reveal(device, LogicalDevice.class);
            default -> editor.stream(device + "/ports").toList();
        };
    }

    private static Object write(ConfigEditor editor, Random random, int seen) {
        String key = key(random);
        String path = DEVICES + "/" + key;
        int value = Math.floorMod(seen + random.nextInt(2), 2);
        LogicalDevice device =
                LogicalDevice.newBuilder().setId(key).setDatapathId(value).build();
        LogicalPort port = LogicalPort.newBuilder()
                .setId(key(random))
                .setDevicePortNo(value)
                .build();
        List<Runnable> edits = List.of(
                () -> editor.update(path, device),
                () -> editor.update(path, device, NUMBER),
                () -> editor.setField(path, "root_device_id", "v" + value),
                () -> editor.edit(
                        path,
                        LogicalDevice.class,
                        old -> old.toBuilder()
                                .setDatapathId(1 - old.getDatapathId())
                                .build()),
                () -> editor.replaceSubtree(path, device),
                () -> editor.add(DEVICES, device),
                () -> editor.remove(path),
                () -> editor.put(path + "/ports/" + port.getId(), port),
                () -> editor.add(path + "/ports", port),
                () -> editor.remove(path + "/ports/" + port.getId()),
                () -> editor.add(
                        "/notes", Note.newBuilder().setText("v" + value).build()),
                () -> editor.remove("/notes/" + key));
        edits.get(random.nextInt(edits.size())).run();
        return "written";
    }

    private static String key(Random random) {
        return String.valueOf(random.nextInt(2));
    }

    @Override
    public String toString() {
        return (needsSerializable ? "any-" : "own-") + seed;
    }
}
