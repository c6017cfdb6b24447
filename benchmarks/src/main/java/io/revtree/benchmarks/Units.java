package io.revtree.benchmarks;

import com.google.protobuf.ByteString;
import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.benchmarks.proto.Unit;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Test data of the benchmarks: records of about 100 bytes with random keys of 16 hex digits, sorted by key.
 *
 * <p>The same seed gives the same records. Thread-safe.
 */
public final class Units {

    /** Path of the container that holds the records. */
    public static final String CONTAINER = "/units";

    private static final int FILL_COMMIT_UNITS = 20_000;
    private static final HexFormat HEX = HexFormat.of();

    private final long[] ids;

    public Units(int count, long seed) {
        ids = new SplittableRandom(seed).longs().distinct().limit(count).toArray();
        // Keys sort as unsigned numbers do.
        for (int i = 0; i < count; i++) {
            ids[i] ^= Long.MIN_VALUE;
        }
        Arrays.sort(ids);
        for (int i = 0; i < count; i++) {
            ids[i] ^= Long.MIN_VALUE;
        }
    }

    int count() {
        return ids.length;
    }

    public String path(int index) {
        return CONTAINER + "/" + HEX.toHexDigits(ids[index]);
    }

    /** Returns a record. Each version has different content. */
    public Unit unit(int index, long version) {
        long id = ids[index];
        SplittableRandom random = new SplittableRandom(id + version);
        byte[] fingerprint = new byte[32];
        random.nextBytes(fingerprint);
        return Unit.newBuilder()
                .setId(HEX.toHexDigits(id))
                .setSerialNumber("SN" + HEX.toHexDigits(id, 12))
                .setAddress("10." + (id & 127) + "." + (id >>> 8 & 255) + "." + (id >>> 16 & 255))
                .setSite("site-" + HEX.toHexDigits(id >>> 20, 4))
                .setPorts(64)
                .setChanges(version + 1)
                .setFingerprint(ByteString.copyFrom(fingerprint))
                .build();
    }

    /** Returns the first version of all records, in random order. */
    public List<Unit> shuffled() {
        List<Unit> units = new ArrayList<>();
        for (int i = 0; i < ids.length; i++) {
            units.add(unit(i, 0));
        }
        Collections.shuffle(units, new Random(1));
        return units;
    }

    /** Creates a tree with all records, in commits that fit into a small heap. */
    public ConfigRoot fill(KvStore store) {
        ConfigRoot root = ConfigRoot.create(store, Fleet.getDefaultInstance());
        fill(root);
        return root;
    }

    /** Adds all records to an empty tree, in commits that fit into a small heap. */
    public void fill(ConfigRoot root) {
        for (int from = 0; from < ids.length; from += FILL_COMMIT_UNITS) {
            int begin = from;
            int end = Math.min(ids.length, from + FILL_COMMIT_UNITS);
            root.transactVoid(transaction -> {
                for (int i = begin; i < end; i++) {
                    transaction.add(CONTAINER, unit(i, 0));
                }
            });
        }
    }
}
