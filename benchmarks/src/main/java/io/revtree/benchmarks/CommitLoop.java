package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.FoundNode;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.benchmarks.proto.Unit;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;

/**
 * A tree in memory that commits a given number of updates of random children. {@link CheckedCommits} loads it once for
 * each side, also with the library of an earlier release, and so knows it only by interfaces of the JDK.
 */
public final class CommitLoop implements IntConsumer, AutoCloseable {

    private final KvStore store = KvStores.open(FreshStore.MEMORY);
    private final SplittableRandom random = new SplittableRandom(1);
    private final Units units;
    private final boolean inTransactions;
    private final ConfigRoot root;
    private long version;

    /**
     * Creates and fills the tree.
     *
     * @param inTransactions whether each update is a transaction, or a single edit
     * @param checked whether the root has a check, which reads each changed child
     */
    public CommitLoop(int children, boolean inTransactions, boolean checked) {
        this.units = new Units(children, 1);
        this.inTransactions = inTransactions;
        ConfigRoot.Builder builder = ConfigRoot.builder(store);
        this.root = (checked ? PortsCheck.addTo(builder) : builder).create(Fleet.getDefaultInstance());
        units.fill(root);
    }

    @Override
    public void accept(int commits) {
        for (int i = 0; i < commits; i++) {
            int chosen = random.nextInt(units.count());
            Unit unit = units.unit(chosen, ++version);
            if (inTransactions) {
                root.transactVoid(tx -> tx.update(units.path(chosen), unit));
            } else {
                root.update(units.path(chosen), unit);
            }
        }
    }

    @Override
    public void close() {
        root.close();
        store.close();
    }

    /** The check, in a class that is not loaded with a release without checks. */
    private static final class PortsCheck {

        private PortsCheck() {}

        static ConfigRoot.Builder addTo(ConfigRoot.Builder builder) {
            return builder.check((commit, out) -> {
                for (FoundNode node : commit.changed(Units.CONTAINER + "/*")) {
                    if (((Unit) node.message()).getPorts() == 0) {
                        out.add(node.path(), "ports", "has-ports", "a unit has at least one port");
                    }
                }
            });
        }
    }
}
