package io.revtree.internal.upkeep.verify;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.StoredNode;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.prolly.ChunkForm;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Check of one object, with the nodes and chunks inside it, that also finds the objects that it links to. It reads
 * nothing from the store. For one use by one thread. Recursion is shallow, because an object inside another one has
 * at most 192 bytes.
 */
final class ObjectCheck {

    private final BiConsumer<TreePosition, String> faults;
    private final List<ExpectedObject> links = new ArrayList<>();

    /**
     * Creates a check.
     *
     * @param faults gets each fault with its position in the tree
     */
    ObjectCheck(BiConsumer<TreePosition, String> faults) {
        this.faults = faults;
    }

    /**
     * Checks an object and returns the objects that it links to, with what is expected of them.
     *
     * @throws CorruptObjectException if the object cannot be read as what is expected
     */
    List<ExpectedObject> of(ExpectedObject expected, StoredObject object) {
        if (expected instanceof ExpectedObject.ToNode node) {
            ofNode(node, object);
        } else if (expected instanceof ExpectedObject.ToChunk chunk) {
            ChunkForm form = ChunkForm.of(object, chunk.schema().rules());
            ofChunk(form, chunk.position(), chunk.schema(), chunk.container(), chunk.due(), true);
        } else {
            for (BlobId linked : object.links()) {
                links.add(new ExpectedObject.ToAny(linked, expected.position()));
            }
        }
        return links;
    }

    private void ofNode(ExpectedObject.ToNode expected, StoredObject object) {
        if (!expected.isRoot() && StoredNode.shouldStandInside(object)) {
            faults.accept(expected.position(), "it is a node so small that it should stand inside its parent");
        }
        StoredNode node = StoredNode.of(expected.schema().context(), expected.type(), object);
        ofNode(node, expected.position(), expected.schema());
        if (expected.container() != null && expected.key() != null) {
            checkKey(node, expected.position(), expected.container(), expected.key());
        }
    }

    private void checkKey(StoredNode node, TreePosition position, ChildField container, Key key) {
        if (!container.key().isPosition()) {
            node.checkKey(container.key(), key, problem -> faults.accept(position, problem));
        }
    }

    private void ofNode(StoredNode node, TreePosition position, SchemaContext schema) {
        node.check(problem -> faults.accept(position, problem));
        if (position.isTooDeep()) {
            throw new CorruptObjectException("it is deeper in the tree than a path can be");
        }
        node.forEachChild(new StoredNode.Children() {
            @Override
            public void inside(ChildField field, StoredNode child) {
                ofNode(child, position.to(field), schema);
            }

            @Override
            public void linked(ChildField field, BlobId child) {
                links.add(
                        new ExpectedObject.ToNode(child, position.to(field), schema, field.type(), null, null, false));
            }

            @Override
            public void rootInside(ChildField field, ChunkForm root) {
                ofChunk(root, position.to(field), schema, field, ChunkForm.Due.ROOT, false);
            }

            @Override
            public void rootLinked(ChildField field, BlobId root) {
                links.add(new ExpectedObject.ToChunk(root, position.to(field), schema, field, ChunkForm.Due.ROOT));
            }

            @Override
            public void unknown(int number, List<BlobId> unknown) {
                unknown.forEach(id -> links.add(new ExpectedObject.ToAny(id, position.toUnknown(number))));
            }
        });
    }

    private void ofChunk(
            ChunkForm chunk,
            TreePosition position,
            SchemaContext schema,
            ChildField container,
            ChunkForm.Due due,
            boolean linked) {
        chunk.check(
                due,
                linked,
                container.key().isPosition(),
                problem -> faults.accept(position, "the " + chunk + ": " + problem));
        for (int i = 0; i < chunk.count(); i++) {
            if (chunk.level() > 0) {
                links.add(
                        new ExpectedObject.ToChunk(chunk.linkOf(i), position, schema, container, chunk.below(i, due)));
            } else {
                ofValue(chunk, i, position.to(container, chunk.key(i)), schema, container);
            }
        }
    }

    private void ofValue(ChunkForm chunk, int i, TreePosition position, SchemaContext schema, ChildField container) {
        Key key = chunk.key(i);
        if (chunk.isLinked(i)) {
            links.add(new ExpectedObject.ToNode(
                    chunk.linkOf(i), position, schema, container.type(), container, key, false));
            return;
        }
        try {
            StoredNode node = StoredNode.inside(schema.context(), container.type(), chunk, i);
            ofNode(node, position, schema);
            checkKey(node, position, container, key);
        } catch (CorruptObjectException e) {
            faults.accept(position, "its node inside the chunk cannot be read: " + e.getMessage());
        }
    }
}
