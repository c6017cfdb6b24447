package io.revtree.internal.tree.node;

import io.revtree.ConfigException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.key.KeyShape;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.proto.wire.Texts;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.prolly.ChunkForm;
import io.revtree.internal.tree.prolly.LeafValue;
import io.revtree.internal.tree.prolly.ProllyMap;
import io.revtree.internal.tree.prolly.RootLocation;
import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * One stored node, decoded on its own, so that a verification can check it without the rest of the tree. Creating it
 * proves that the node can be read; {@link #check} finds out whether it has the one form that its content may have.
 * Immutable.
 */
public final class StoredNode {

    private final Node node;
    private final byte[] own;

    private StoredNode(Node node) {
        this.node = node;
        this.own = node.own();
    }

    /** Decodes the node in an object; throws CorruptObjectException if it does not have this type. */
    public static StoredNode of(TreeContext context, NodeType type, StoredObject object) {
        return new StoredNode(NodeBody.ofObject(context.codec(type), object));
    }

    /**
     * Decodes the node stored inside entry i of a chunk of level 0; throws CorruptObjectException if it does not have
     * this type.
     */
    public static StoredNode inside(TreeContext context, NodeType type, ChunkForm chunk, int i) {
        return new StoredNode(chunk.inside(i, context.codec(type)));
    }

    /** Returns whether an object is small enough that it should be stored inside its parent. */
    public static boolean shouldStandInside(StoredObject object) {
        return object.linkCount() == 0 && object.bodyTo() - object.bodyFrom() <= LeafValue.INSIDE_BYTES_MAX;
    }

    /** Reports the faults of the node's own fields, one sentence each. */
    public void check(Consumer<String> faults) {
        try {
            boolean canonical = Arrays.equals(Canonical.encode(node.type().shape(), own), own);
            if (!canonical && !Canonical.mayBeOfAnotherSchema(own)) {
                faults.accept("the own fields are not in canonical form");
            }
            // Canonical fields can always be parsed, except for strings that are not UTF-8. Parsing them would take
            // most of the time.
            if (!canonical || !Texts.areUtf8(node.type().shape(), own)) {
                var _ = node.type().parse(own);
            }
        } catch (ConfigException e) {
            faults.accept("the own fields cannot be read: " + e.getMessage());
        }
    }

    /** Reports if the node's own fields result in another key than the one that it is stored under. */
    public void checkKey(KeyShape shape, Key key, Consumer<String> faults) {
        try {
            Key made = shape.keyOf(own, "its key");
            if (!made.equals(key)) {
                faults.accept("its fields make the key " + made + ", but it is stored under " + key);
            }
        } catch (ConfigException e) {
            faults.accept("its key cannot be read: " + e.getMessage());
        }
    }

    /** Receiver of the content of the child fields. */
    public interface Children {

        /** Receives a single child that is stored inside this node. */
        void inside(ChildField field, StoredNode child);

        /** Receives a single child that is an object of its own. */
        void linked(ChildField field, BlobId child);

        /** Receives a container whose root chunk is stored inside this node. */
        void rootInside(ChildField field, ChunkForm root);

        /** Receives a container whose root chunk is an object of its own. */
        void rootLinked(ChildField field, BlobId root);

        /** Receives a child field that the schema does not know, with its links. */
        void unknown(int number, List<BlobId> links);
    }

    /** Passes the child fields to a receiver, in ascending order of their numbers. Reads nothing from the store. */
    public void forEachChild(Children to) {
        for (Child child : node.childArray()) {
            if (child instanceof Child.Single single) {
                BlobId linked = single.linkedId();
                if (linked == null) {
                    to.inside(single.field(), new StoredNode(single.node()));
                } else {
                    to.linked(single.field(), linked);
                }
            } else if (child instanceof Child.Many many) {
                ProllyMap<Node> map = many.container().stored();
                ChunkForm inside = map.insideForm();
                if (inside == null) {
                    to.rootLinked(many.field(), rootId(map));
                } else {
                    to.rootInside(many.field(), inside);
                }
            } else if (child instanceof Child.Unknown unknown) {
                to.unknown(unknown.number(), unknown.links());
            }
        }
    }

    private static BlobId rootId(ProllyMap<Node> map) {
        if (map.rootLocation() instanceof RootLocation.Linked linked) {
            return linked.id();
        }
        throw new CorruptObjectException("a container has no root chunk");
    }

    /** Returns the name of the node's type, for messages. */
    @Override
    public String toString() {
        return node.type().fullName();
    }
}
