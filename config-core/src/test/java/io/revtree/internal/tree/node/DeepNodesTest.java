package io.revtree.internal.tree.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigPath;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.path.Tree;
import io.revtree.sample.Region;
import io.revtree.store.BlobId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes nested deeper than any path can be, which only a damaged or forged store has. */
class DeepNodesTest {

    private static final int DEPTH = 50_000;

    /** No own fields, and one child field: number 4, {@code backup}, a linked single child. */
    private static final byte[] WITH_BACKUP = {0, 1, 4, NodeBody.SINGLE_LINKED};

    @Test
    void readingTooDeepNodesIsDamageAndNotAStackOverflow() {
        Trees trees = Trees.of(Region.getDefaultInstance());
        ObjectBatch batch = new ObjectBatch();
        StoredObject node = StoredObject.encode(ObjectKind.NODE, List.of(), new byte[] {0, 0});
        node.addTo(batch);
        for (int i = 0; i < DEPTH; i++) {
            BlobId below = node.id();
            node = StoredObject.encode(ObjectKind.NODE, List.of(below), WITH_BACKUP);
            node.addTo(batch);
        }
        trees.store().limits().cut(batch.blobs()).forEach(trees.store()::writeBlobs);
        Tree tree = Tree.load(trees.freshContext(), node.id(), null);
        assertThatThrownBy(() -> tree.read(ConfigPath.ROOT, -1))
                .isInstanceOf(CorruptObjectException.class)
                .hasMessageContaining("deeper");
    }
}
