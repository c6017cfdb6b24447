package io.revtree.internal.tree.node;

import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.prolly.MapEntry;
import io.revtree.internal.tree.prolly.RootLocation;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.store.BlobId;
import java.util.Iterator;
import java.util.List;

/**
 * Hash of a node or of a container's children, down to a given depth. It is the id of an
 * object with exactly this content, so equal content has an equal hash wherever it stands. With all levels it costs no
 * reads of what is below.
 */
public final class ContentId {

    private ContentId() {}

    /**
     * Returns the hash of a node.
     *
     * @param depth how many levels of children count; -1 for all
     */
    public static BlobId of(Node node, int depth) {
        return cut(node, depth).hash().id();
    }

    /**
     * Returns the hash of the children of a container.
     *
     * @param depth how many levels below each child count; -1 for all
     */
    public static BlobId of(Container container, int depth) {
        Container hashed = cut(container, depth).hash();
        if (hashed.isEmpty()) {
            return StoredObject.encode(ObjectKind.CHUNK, List.of(), new byte[0]).id();
        }
        RootLocation location = hashed.stored().rootLocation();
        if (location instanceof RootLocation.Inside inside) {
            return StoredObject.encode(ObjectKind.CHUNK, inside.links(), inside.body())
                    .id();
        }
        return ((RootLocation.Linked) location).id();
    }

    /** Returns a node without what is deeper. */
    private static Node cut(Node node, int depth) {
        if (depth < 0 || node.childArray().length == 0) {
            return node;
        }
        if (depth == 0) {
            return node.withChildren(Node.NO_CHILDREN);
        }
        Node shallow = node;
        for (Child child : node.childArray()) {
            if (child instanceof Child.Single single) {
                shallow = shallow.with(single.field(), cut(single.node(), depth - 1));
            } else if (child instanceof Child.Many many) {
                shallow = shallow.with(many.field(), cut(many.container(), depth - 1));
            }
        }
        return shallow;
    }

    private static Container cut(Container container, int depth) {
        if (depth < 0) {
            return container;
        }
        Container shallow = container instanceof VisibleChildren ? container.hash() : container;
        EditOwner owner = new EditOwner();
        WorkMemory.Tally memory = new WorkMemory.Tally();
        Iterator<MapEntry<Node>> entries = shallow.entries(null);
        while (entries.hasNext()) {
            MapEntry<Node> entry = entries.next();
            Node child = cut(entry.value(), depth);
            if (child != entry.value()) {
                Node hashed = child.hash();
                memory.add(2 * hashed.heapBytes());
                shallow = shallow.replace(entry.key(), hashed, owner);
            }
        }
        return shallow;
    }
}
