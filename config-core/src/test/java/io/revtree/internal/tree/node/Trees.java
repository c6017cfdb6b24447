package io.revtree.internal.tree.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Trees of one store for tests, with checks that hold for every tree. */
public final class Trees {

    private static final Map<Message, NodeType> TYPES = new ConcurrentHashMap<>();

    private final KvStore store = KvStores.open("memory:");
    private final NodeType type;
    private final ChunkRules rules;

    public Trees(Message prototype, ChunkRules rules) {
        this.type = TYPES.computeIfAbsent(
                prototype, root -> TreeSchema.compile(root, Declarations.NONE).root());
        this.rules = rules;
    }

    public static Trees of(Message prototype) {
        return new Trees(prototype, ChunkRules.DEFAULT);
    }

    public KvStore store() {
        return store;
    }

    /** Opens a tree as a new process does, with an empty cache. */
    public TreeContext freshContext() {
        return new TreeContext(type, new ObjectReader(store, 1 << 20), rules);
    }

    /** Hashes a tree and writes the objects that an already written tree lacks. */
    public Tree write(Tree tree, @Nullable Tree beside) {
        Tree hashed = tree.hash();
        ObjectBatch batch = new ObjectBatch();
        hashed.collectNew(beside, batch);
        store.limits().cut(batch.blobs()).forEach(store::writeBlobs);
        batch.stored();
        return hashed;
    }

    /** Returns every object that a written tree needs, found through links. Fails if one is missing. */
    public Set<BlobId> reachable(Tree tree) {
        ObjectReader reader = new ObjectReader(store, 0);
        Set<BlobId> found = new HashSet<>();
        Deque<BlobId> open = new ArrayDeque<>();
        open.add(tree.id());
        while (!open.isEmpty()) {
            BlobId id = open.pop();
            if (found.add(id)) {
                open.addAll(reader.read(id).links());
            }
        }
        assertThat(found).isNotEmpty();
        return found;
    }
}
