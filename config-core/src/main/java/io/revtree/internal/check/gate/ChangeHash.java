package io.revtree.internal.check.gate;

import io.revtree.ChangeId;
import io.revtree.ConfigPath;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes the id of a change, as "Change id" in docs/format.md defines it. The cost follows the change. */
public final class ChangeHash {

    private static final byte[] EMPTY = new byte[0];

    private final MessageDigest digest = Envelope.newDigest();

    private ChangeHash() {}

    /**
     * Returns the id of a commit's change.
     *
     * @param trees its two states with the types of the schema that it links, in which every program finds the same nodes
     */
    static ChangeId of(String storeId, Candidate commit, EffectiveChange trees) {
        Tree before = trees.before();
        Tree after = trees.after();
        ChangeHash hash = new ChangeHash();
        hash.add("revtree change 1");
        hash.add(storeId);
        hash.add(commit.branch());
        BlobId replaced = commit.schemaBefore();
        boolean isSameSchema = commit.schemaAfter().equals(replaced);
        hash.add(isSameSchema || replaced == null ? EMPTY : replaced.toBytes());
        hash.add(isSameSchema ? EMPTY : commit.schemaAfter().toBytes());
        TreeDiff.between(before, after, change -> {
            hash.add(change.path().toString());
            hash.add(change.kind().name());
            hash.add(content(change, change.before(), before));
            hash.add(content(change, change.after(), after));
        });
        trees.forEachHeir(heir -> {
            if (!heir.keepsOwn()) {
                hash.add(heir.place().toString());
                hash.add("EFFECTIVE");
                hash.add(EffectiveChange.changedFields(heir.reversed()));
                hash.add(EffectiveChange.changedFields(heir));
            }
        });
        return new ChangeId(BlobId.of(hash.digest.digest()));
    }

    /**
     * Returns a digest of the earlier values that a check has tested a change with, and that its change id lacks: all those of the heirs
     * that change, and those at some paths.
     *
     * @throws io.revtree.NodeNotFoundException if the schema lacks a field of a path
     */
    public static String ofInputs(EffectiveChange trees, List<ConfigPath> reads) {
        ChangeHash hash = new ChangeHash();
        trees.forEachHeir(heir -> {
            if (!heir.keepsOwn()) {
                hash.add(heir.ownBefore());
            }
        });
        Tree before = trees.before();
        for (ConfigPath path : reads) {
            before.check(path);
            hash.add(before.exists(path) ? before.contentId(path, -1).toBytes() : EMPTY);
        }
        // All layers stand in for the inherited values there, since layers are far fewer than heirs.
        EffectiveTree earlier = trees.layersBefore();
        if (earlier != null && !reads.isEmpty()) {
            earlier.forEachLayer(layer -> hash.add(layer.own()));
        }
        return BlobId.of(hash.digest.digest()).toString();
    }

    /** Returns one side of a change: the own fields of a node, or the hash of a whole container without keys. */
    private static byte[] content(NodeChange change, @Nullable Node node, Tree tree) {
        if (node == null) {
            return EMPTY;
        }
        return change.list() == null
                ? node.own()
                : tree.contentId(change.path(), -1).toBytes();
    }

    private void add(String text) {
        add(text.getBytes(StandardCharsets.UTF_8));
    }

    private void add(byte[] part) {
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
        digest.update(part);
    }
}
