package io.revtree.internal.tree.node;

import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;

/** Copies stored objects of any kind to a batch, with everything that they link to. */
final class LinkedObjects {

    private final ObjectReader reader;
    private final ObjectBatch batch;

    LinkedObjects(ObjectReader reader, ObjectBatch batch) {
        this.reader = reader;
        this.batch = batch;
    }

    void addAll(Collection<BlobId> ids) {
        Deque<BlobId> open = new ArrayDeque<>(ids);
        while (!open.isEmpty()) {
            BlobId id = open.pop();
            if (!batch.blobs().containsKey(id)) {
                StoredObject object = reader.read(id);
                object.addTo(batch);
                open.addAll(object.links());
            }
        }
    }
}
