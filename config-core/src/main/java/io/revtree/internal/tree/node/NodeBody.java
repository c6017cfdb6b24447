package io.revtree.internal.tree.node;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.wire.ByteReader;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.prolly.LeafValue;
import io.revtree.internal.tree.prolly.ProllyMap;
import io.revtree.internal.tree.prolly.RootLocation;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.List;

/** Encoder and decoder of node bodies, as {@code docs/format.md} specifies in 2.4. */
final class NodeBody {

    static final int SINGLE_INSIDE = 1;
    static final int SINGLE_LINKED = 2;
    static final int KEYED_INSIDE = 3;
    static final int KEYED_LINKED = 4;
    static final int LISTED_INSIDE = 5;
    static final int LISTED_LINKED = 6;

    private NodeBody() {}

    /** Hashes a node with everything below it, and encodes its body. */
    static Node hash(Node unhashed) {
        boolean hasChildren = unhashed.childArray().length > 0;
        Child[] children = hasChildren ? unhashed.childArray().clone() : Node.NO_CHILDREN;
        List<BlobId> links = hasChildren ? new ArrayList<>() : List.of();
        byte[] own = unhashed.own();
        // The exact size for a node without children, which is most of them.
        ByteWriter body = new ByteWriter(ByteWriter.uvarintSize(own.length) + own.length + 1 + 64 * children.length);
        body.bytes(own);
        int ownTo = body.size();
        body.uvarint(children.length);
        for (int i = 0; i < children.length; i++) {
            children[i] = hash(children[i], body, links);
        }
        if (links.isEmpty() && body.size() <= LeafValue.INSIDE_BYTES_MAX) {
            byte[] inside = body.take();
            return new Node(unhashed.codec(), inside, ownTo - own.length, ownTo, children, inside);
        }
        if (body.size() > Envelope.BODY_BYTES_MAX) {
            throw new LimitExceededException(
                    unhashed.type().fullName(),
                    "a node of " + body.size() + " bytes is over the bound of " + Envelope.BODY_BYTES_MAX);
        }
        StoredObject object = StoredObject.encode(ObjectKind.NODE, links, body);
        int from = object.bodyFrom();
        return new Node(unhashed.codec(), object.body(), from + ownTo - own.length, from + ownTo, children, object);
    }

    private static Child hash(Child child, ByteWriter body, List<BlobId> links) {
        body.uvarint(child.number());
        if (child instanceof Child.Single single) {
            Node node = single.node().hash();
            byte[] inside = node.insideBody();
            if (inside != null) {
                body.u8(SINGLE_INSIDE);
                body.bytes(inside);
            } else {
                body.u8(SINGLE_LINKED);
                links.add(node.linkId());
            }
            return node == single.node() ? single : new Child.Single(single.field(), node.codec(), node);
        }
        if (child instanceof Child.Many many) {
            Container container = many.container().hash();
            RootLocation root = container.stored().rootLocation();
            boolean keyed = many.field().form() == ChildField.Form.KEYED;
            if (root instanceof RootLocation.Inside inside) {
                body.u8(keyed ? KEYED_INSIDE : LISTED_INSIDE);
                body.bytes(inside.body());
                links.addAll(inside.links());
            } else if (root instanceof RootLocation.Linked linked) {
                body.u8(keyed ? KEYED_LINKED : LISTED_LINKED);
                links.add(linked.id());
            }
            return container == many.container() ? many : new Child.Many(many.field(), container);
        }
        Child.Unknown unknown = (Child.Unknown) child;
        body.u8(unknown.form());
        if (isInside(unknown.form())) {
            body.bytes(unknown.content());
        }
        links.addAll(unknown.links());
        return unknown;
    }

    /** Counts the children in an unknown field. That decodes none of them, so any codec will do. */
    static long count(NodeCodec codec, Child.Unknown field) {
        byte[] body = field.content();
        return switch (field.form()) {
            case SINGLE_INSIDE, SINGLE_LINKED -> 1;
            case KEYED_INSIDE, LISTED_INSIDE ->
                ProllyMap.inside(codec.maps(), body, 0, body.length, field.links())
                        .size();
            default -> ProllyMap.linked(codec.maps(), field.links().get(0)).size();
        };
    }

    private static boolean isInside(int form) {
        return form == SINGLE_INSIDE || form == KEYED_INSIDE || form == LISTED_INSIDE;
    }

    /** Decodes a node that is stored inside another object; it keeps the array. */
    static Node inside(NodeCodec codec, byte[] body) {
        if (body.length > LeafValue.INSIDE_BYTES_MAX) {
            throw new CorruptObjectException(
                    "a node of " + body.length + " bytes is stored inside another object, where at most "
                            + LeafValue.INSIDE_BYTES_MAX + " are allowed");
        }
        return new Reading(codec, new ByteReader(body), List.of()).node(body, body);
    }

    /** Decodes a node that is an object of its own. */
    static Node ofObject(NodeCodec codec, StoredObject object) {
        return new Reading(codec, object.bodyReader(), object.links()).node(object.body(), object);
    }

    /** A body that is being decoded, and the links that are not used yet. */
    private static final class Reading {

        private final NodeCodec codec;
        private final ByteReader reader;
        private final List<BlobId> links;
        private int linksUsed;

        Reading(NodeCodec codec, ByteReader reader, List<BlobId> links) {
            this.codec = codec;
            this.reader = reader;
            this.links = links;
        }

        Node node(byte[] bytes, Object form) {
            int ownLength = reader.length();
            int ownFrom = reader.position();
            reader.skip(ownLength);
            int count = reader.length();
            Child[] children = count == 0 ? Node.NO_CHILDREN : new Child[count];
            long last = 0;
            for (int i = 0; i < count; i++) {
                long number = reader.uvarint();
                if (number <= last || number > Integer.MAX_VALUE) {
                    throw reader.damage("the child field " + number + " follows " + last);
                }
                last = number;
                children[i] = child((int) number);
            }
            reader.expectEnd();
            if (linksUsed != links.size()) {
                throw reader.damage("a node uses " + linksUsed + " of its " + links.size() + " links");
            }
            return new Node(codec, bytes, ownFrom, ownFrom + ownLength, children, form);
        }

        private Child child(int number) {
            int form = reader.u8();
            if (form < SINGLE_INSIDE || form > LISTED_LINKED) {
                throw reader.damage("the child field " + number + " has the unknown form " + form);
            }
            ChildField field = codec.type().child(number);
            if (field == null) {
                return unknown(number, form);
            }
            if (form != formOf(field, isInside(form))) {
                throw reader.damage(
                        "the child field " + field.name() + " has the form " + form + ", which contradicts the schema");
            }
            NodeCodec child = codec.context().codec(field.type());
            return switch (form) {
                case SINGLE_INSIDE -> new Child.Single(field, child, inside(child, reader.bytes()));
                case SINGLE_LINKED -> new Child.Single(field, child, take(1).get(0));
                case KEYED_INSIDE, LISTED_INSIDE -> {
                    byte[] body = reader.bytes();
                    List<BlobId> taken = take(ProllyMap.linksTakenBy(body, 0, body.length));
                    yield new Child.Many(
                            field, Container.of(ProllyMap.inside(child.maps(), body, 0, body.length, taken)));
                }
                default -> new Child.Many(field, Container.of(ProllyMap.linked(child.maps(), take(1).get(0))));
            };
        }

        private static int formOf(ChildField field, boolean inside) {
            if (!field.isContainer()) {
                return inside ? SINGLE_INSIDE : SINGLE_LINKED;
            }
            if (field.form() == ChildField.Form.KEYED) {
                return inside ? KEYED_INSIDE : KEYED_LINKED;
            }
            return inside ? LISTED_INSIDE : LISTED_LINKED;
        }

        private Child unknown(int number, int form) {
            if (!isInside(form)) {
                return new Child.Unknown(number, form, new byte[0], take(1));
            }
            byte[] content = reader.bytes();
            int taken = form == SINGLE_INSIDE ? 0 : ProllyMap.linksTakenBy(content, 0, content.length);
            return new Child.Unknown(number, form, content, take(taken));
        }

        private List<BlobId> take(int count) {
            if (count > links.size() - linksUsed) {
                throw reader.damage("a node needs more links than the " + links.size() + " that it has");
            }
            List<BlobId> taken = links.subList(linksUsed, linksUsed + count);
            linksUsed += count;
            return List.copyOf(taken);
        }
    }
}
