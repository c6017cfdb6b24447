package io.revtree.internal.tree.node;

import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.prolly.Difference;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Gives hashed nodes the types of another schema. Their bytes stay, and so do their ids. Nodes of two schemas are never
 * mixed in one tree, because each node decodes its children with its own schema.
 */
public final class TreeConversion {

    private TreeConversion() {}

    /** Converts a node whose children are all in the store. It decodes this node alone. */
    public static Node stored(Node node, NodeCodec codec) {
        byte[] inside = node.insideBody();
        return inside != null ? NodeBody.inside(codec, inside) : codec.decode(node.object());
    }

    /**
     * Converts a node whose children may be in memory alone, by making its edits again on the converted base. The cost
     * follows the differences to the base.
     *
     * @param base the node at the same place in a tree of the same schema that is in the store; null if there is none
     */
    public static Node edited(Node node, @Nullable Node base, NodeCodec codec) {
        if (base != null && node.isSameAs(base)) {
            return stored(base, codec);
        }
        Node convertedBase = base == null ? null : stored(base, codec);
        Node converted = new Node(codec, node.own(), Node.NO_CHILDREN);
        for (Child child : node.childArray()) {
            Child before = base == null ? null : base.child(child.number());
            Child kept = convertedBase == null ? null : convertedBase.child(child.number());
            if (kept instanceof Child.Unknown && Child.isSame(before, child)) {
                converted = converted.with(kept); // the other schema lacks the field, as after a migration
            } else if (child instanceof Child.Single single) {
                ChildField field = field(codec, single.field());
                Node was = before instanceof Child.Single old ? old.node() : null;
                converted = converted.with(field, edited(single.node(), was, codec(codec, field)));
            } else if (child instanceof Child.Many many) {
                ChildField field = field(codec, many.field());
                Container was = before instanceof Child.Many old ? old.container() : null;
                Container start = (convertedBase == null ? converted : convertedBase).containerOrEmpty(field);
                converted = converted.with(
                        field, edited(Container.differences(was, many.container()), start, codec(codec, field)));
            } else { // unknown children come from the store
                Node alone = new Node(node.codec(), new byte[0], new Child[] {child}).hash();
                converted = converted.with(stored(alone, codec).childArray()[0]);
            }
        }
        return converted;
    }

    private static Container edited(Iterator<Difference<Node>> edits, Container start, NodeCodec codec) {
        Container container = start;
        while (edits.hasNext()) {
            Difference<Node> edit = edits.next();
            Key key = edit.key();
            Node before = edit.left();
            Node after = edit.right();
            if (after == null) {
                container = container.remove(key, null);
            } else if (before == null) {
                container = container.insert(key, edited(after, null, codec), null);
            } else {
                container = container.replace(key, edited(after, before, codec), null);
            }
        }
        return container;
    }

    private static ChildField field(NodeCodec owner, ChildField other) {
        ChildField field = owner.type().child(other.number());
        if (field == null) {
            throw new SchemaMismatchException(
                    "the branch has a schema without " + other + " by now; read it again and repeat the edit");
        }
        return field;
    }

    private static NodeCodec codec(NodeCodec owner, ChildField field) {
        return owner.context().codec(field.type());
    }
}
