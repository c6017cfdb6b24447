package io.revtree.behaviours;

import io.revtree.Commit;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Retention;
import io.revtree.sample.Adapter;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Program that commits, and on a full disk also cleans up, until its disk or heap runs out. It prints the child of each
 * acknowledged commit and each exception, one a line.
 */
final class StarvingProgram {

    private static final int PIECE_BYTES = 32 * 1024;

    private final ConfigRoot root;
    private final PrintStream out;
    private @Nullable List<byte[]> ballast;
    private int made;

    private StarvingProgram(ConfigRoot root, PrintStream out) {
        this.root = root;
        this.out = out;
    }

    /** {@code args}: the URL of the tree, the resource that runs out ({@code disk} or {@code heap}), a seed and the rounds. */
    public static void main(String[] args) {
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        try (KvStore store = KvStores.open(args[0]);
                ConfigRoot root = ConfigRoot.open(store, TreeTestBase.base())) {
            StarvingProgram starving = new StarvingProgram(root, out);
            if (args[1].equals("disk")) {
                starving.untilTheDiskIsFull();
            } else {
                starving.whileTheHeapIsFull(new Random(Long.parseLong(args[2])), Integer.parseInt(args[3]));
            }
        }
    }

    /** Retention for the cleaned tree: all commits of main, and the newest one of "other". */
    static Retention rule() {
        return Retention.lastCommits(1_000_000)
                .on("other", Retention.latestAndTagged())
                .grace(Duration.ZERO);
    }

    private void untilTheDiskIsFull() {
        ConfigBranch other = root.branch("other", "main");
        for (int i = 0; i < 5; i++) {
            other.update("/adapters/0", TreeTestBase.adapter("0", "other " + i));
        }
        root.branch("gone", "main").update("/adapters/1", TreeTestBase.adapter("1", "gone"));
        root.deleteBranch("gone", Duration.ZERO);
        Random random = new Random(1);
        byte[] noise = new byte[25_000]; // a text that compresses well would take thousands of commits
        while (true) {
            try {
                random.nextBytes(noise);
                add(HexFormat.of().formatHex(noise));
            } catch (RuntimeException e) {
                out.println("fault " + e);
                break;
            }
        }
        // Acknowledged commits must stay readable, and refusals must be clear.
        out.println("reads " + root.count("/adapters"));
        printFault(() -> add(10));
        printFault(() -> root.prune(rule()));
        printFault(() -> root.collectGarbage());
    }

    private void printFault(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            out.println("fault " + e);
        }
    }

    private void whileTheHeapIsFull(Random random, int rounds) {
        // A lambda or class whose first use runs out of heap stays unusable for the life of the JVM.
        add(100);
        add(50_000);
        for (int round = 0; round < rounds; round++) {
            int pieces = random.nextInt(12);
            fillHeap(pieces);
            boolean starved = false;
            try {
                while (ballast != null && made % 40 != 39) {
                    add(2_000 + random.nextInt(50_000));
                }
            } catch (OutOfMemoryError | RuntimeException e) {
                starved = true;
            } finally {
                ballast = null;
            }
            made++;
            out.println((starved ? "starved" : "fed") + " with " + pieces + " pieces");
            add(100);
        }
    }

    /** Fills the heap except for so many pieces. */
    private void fillHeap(int pieces) {
        List<byte[]> filled = new ArrayList<>(10_000);
        try {
            while (true) {
                filled.add(new byte[PIECE_BYTES]);
            }
        } catch (OutOfMemoryError e) {
            for (int i = 0; i < pieces && !filled.isEmpty(); i++) {
                filled.remove(filled.size() - 1);
            }
            ballast = filled;
        }
    }

    private void add(int bytes) {
        add("v".repeat(bytes));
    }

    private void add(String vendor) {
        String child = "a" + made++;
        try (ConfigTransaction transaction = root.begin()) {
            Adapter adapter =
                    Adapter.newBuilder().setId(child).setVendor(vendor).build();
            transaction.add("/adapters", adapter);
            Commit commit = transaction.commit();
            out.println("added " + child + " " + commit.id());
        }
    }
}
