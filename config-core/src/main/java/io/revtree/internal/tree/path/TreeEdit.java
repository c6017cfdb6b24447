package io.revtree.internal.tree.path;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.DuplicateKeyException;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.fault.KeyChangeException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.key.KeyShape;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.wire.Fields;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.FieldFilter;
import io.revtree.internal.tree.node.MessageSplitter;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.util.collection.EditOwner;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out one edit of a tree. It copies the nodes from the root down to the edited one, and shares the rest. If
 * nothing changes, it returns the same root. If it is refused, it throws and has changed nothing.
 */
final class TreeEdit {

    /** Function from the node at the end of a path to its new state; returns the same node if nothing changes. */
    private interface Change {
        Node of(Node node);
    }

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.tree.TreeEdit");

    private static final String RESTORE_ABOVE = "; restore that node instead";

    private final TreeContext context;
    private final ResolvedPath route;
    private final MessageSplitter splitter;

    /** The editor that may change in place the nodes that it created; null for nobody. */
    private final @Nullable EditOwner editOwner;

    /** True if the node at the end of the path is an unset single child, which does not exist yet. */
    private boolean unset;

    /** The remedy if a node above the edited place is missing; empty if the edit needs the place itself to exist. */
    private String remedy = "";

    TreeEdit(
            TreeContext context,
            ConfigPath path,
            boolean strict,
            @Nullable EditOwner editOwner,
            @Nullable FieldFilter filter) {
        this.context = context;
        this.editOwner = editOwner;
        this.route = ResolvedPath.of(context.rootType(), path);
        this.splitter = new MessageSplitter(context, strict, filter);
    }

    Node update(Node root, Message message) {
        route.toNode();
        byte[] own = splitter.own(route.type(), message, route.path());
        return change(
                root, route.length(), node -> owned(node, splitter.updated(node, message.getDescriptorForType(), own)));
    }

    Node update(Node root, Message message, FieldMask mask) {
        route.toNode();
        byte[] own = splitter.own(route.type(), message, route.path());
        return change(
                root,
                route.length(),
                node -> owned(node, splitter.updated(node, message.getDescriptorForType(), own, mask, route.path())));
    }

    private Node owned(Node node, byte[] given) {
        byte[] own = splitter.admitted(node, given, route.path());
        if (node.ownEquals(own)) {
            return node;
        }
        checkKey(own);
        if (!unset) {
            splitter.checkReadOnly(node, own, route.path());
        }
        if (!node.type().children().isEmpty()) {
            warnOfLostChildren(node, own);
        }
        return node.withOwn(own);
    }

    private void warnOfLostChildren(Node node, byte[] own) {
        String field = Fields.embeddedChild(node.type().shape(), node.own());
        if (field != null && Fields.embeddedChild(node.type().shape(), own) == null) {
            LOG.warn(
                    "{}: this update drops the children in field {}, which a program without that field has stored. To keep them, put the result of getDeep on the earlier commit",
                    route.path(),
                    field);
        }
    }

    /** Checks that the new fields of a keyed child have the key by which the path names it. */
    private void checkKey(byte[] own) {
        int last = route.length() - 1;
        Key key = last < 0 ? null : route.key(last);
        if (key == null || route.field(last).form() != ChildField.Form.KEYED) {
            return;
        }
        KeyShape shape = route.field(last).key();
        Key now = shape.keyOf(own, route.path().toString());
        if (now.equals(key)) {
            return;
        }
        String fields = String.join(" and ", shape.fieldNames());
        throw new KeyChangeException(
                route.path().toString(),
                now.equals(shape.keyOf(new byte[0], route.path().toString()))
                        ? "the message lacks its key; set " + fields + " to '" + shape.format(key)
                                + "', as the path says"
                        : "the message has the key '" + shape.format(now) + "', not that of the path; set " + fields
                                + " to what the path says, or rename the child, as revtree mv does");
    }

    Node add(Node root, Message message) {
        ChildField field = route.toContainer();
        remedy = "; add that node first";
        return change(root, route.length(), owner -> {
            Container container = owner.containerOrEmpty(field);
            Node child = splitter.added(field, container, message, route.path());
            if (field.form() == ChildField.Form.LISTED) {
                return owner.with(field, container.insert(nextPosition(container), child, editOwner));
            }
            Key key = field.key().keyOf(child.own(), route.path().toString());
            Container longer = container.insertIfAbsent(key, child, editOwner);
            if (longer == null) {
                ConfigPath at = route.path().with(field.key().format(key));
                throw new DuplicateKeyException(at.toString(), "is there already; change it, or remove it first");
            }
            return owner.with(field, longer);
        });
    }

    private Key nextPosition(Container container) {
        if (container.size() >= Integer.MAX_VALUE) {
            throw new LimitExceededException(
                    route.path().toString(),
                    "a container without keys holds at most " + Integer.MAX_VALUE + " children");
        }
        return Key.ofPosition((int) container.size());
    }

    Node put(Node root, Message message) {
        route.toNode();
        remedy = "; put that node first, or put it with this one inside";
        int last = route.length() - 1;
        Key key = last < 0 ? null : route.key(last);
        if (key == null) {
            return change(
                    root,
                    route.length(),
                    node -> splitter.node(route.type(), message, unset ? null : node, route.path()));
        }
        ChildField field = route.field(last);
        return change(root, last, owner -> {
            Container container = owner.containerOrEmpty(field);
            Node existing = container.get(key);
            if (existing == null && field.form() == ChildField.Form.LISTED && key.position() != container.size()) {
                throw new NodeNotFoundException(
                        route.path().toString(),
                        "is past the end of a container of " + container.size() + "; add appends to it");
            }
            Node child = splitter.node(field.type(), message, existing, route.path());
            checkKey(child.own());
            if (existing == null) {
                return owner.with(field, container.insert(key, child, editOwner));
            }
            return child == existing ? owner : owner.with(field, container.replace(key, child, editOwner));
        });
    }

    Node remove(Node root) {
        route.toChild();
        int last = route.length() - 1;
        return change(root, last, owner -> {
            Node rest = without(owner, last);
            if (rest == owner) {
                throw route.absent(last);
            }
            return rest;
        });
    }

    /** Returns the owner without the child that a step leads to, or the same owner if there is no such child. */
    private Node without(Node owner, int step) {
        ChildField field = route.field(step);
        Key key = route.key(step);
        if (key == null) {
            return owner.without(field.number());
        }
        Container container = owner.container(field);
        if (container == null || container.get(key) == null) {
            return owner;
        }
        boolean keyed = field.form() == ChildField.Form.KEYED;
        return owner.with(
                field, keyed ? container.remove(key, editOwner) : container.removeAt(key.position(), editOwner));
    }

    /** Returns the owner with the child that a step leads to. */
    private Node with(Node owner, int step, Node child) {
        ChildField field = route.field(step);
        Key key = route.key(step);
        if (key == null) {
            return owner.with(field, child);
        }
        Container container = owner.containerOrEmpty(field);
        if (container.get(key) != null) {
            return owner.with(field, container.replace(key, child, editOwner));
        }
        return owner.with(field, container.insert(key, child, editOwner));
    }

    /** Restores a node with everything below it, or a whole container, to its state in {@code other}. */
    Node restore(Node root, Node other) {
        Node was = route.find(other);
        ChildField container = route.container();
        return container == null
                ? set(root, was)
                : set(root, container, was == null ? context.empty(container) : was.containerOrEmpty(container));
    }

    /** Gives the container at the end of the path other children, without any check. */
    Node set(Node root, ChildField field, Container children) {
        remedy = RESTORE_ABOVE;
        if (route.find(root) == null && children.isEmpty()) {
            return root;
        }
        return change(root, route.length(), node -> node.with(field, children));
    }

    /** Replaces the node at the end of the path, without any check; null removes it. */
    Node set(Node root, @Nullable Node node) {
        remedy = RESTORE_ABOVE;
        int last = route.length() - 1;
        if (last < 0) {
            return Objects.requireNonNull(node);
        }
        if (node == null && route.find(root) == null) {
            return root;
        }
        return change(root, last, owner -> node == null ? without(owner, last) : with(owner, last, node));
    }

    /** Inserts the element of a list in {@code other} at a position, or at the end of a shorter list. */
    Node reinsert(Node root, Node other, int position) {
        remedy = RESTORE_ABOVE;
        int last = route.length() - 1;
        ChildField field = route.field(last);
        Node was = Objects.requireNonNull(route.find(other));
        return change(root, last, owner -> {
            Container container = owner.containerOrEmpty(field);
            int end = nextPosition(container).position();
            return owner.with(field, container.insertAt(Math.min(position, end), was, editOwner));
        });
    }

    /**
     * Copies the nodes down to the one that {@code steps} steps lead to. They must exist, but single children on the
     * way may be unset, and become set.
     */
    private Node change(Node root, int steps, Change change) {
        return change(root, 0, steps, change);
    }

    private Node change(Node node, int step, int steps, Change change) {
        if (step == steps) {
            return change.of(node);
        }
        ChildField field = route.field(step);
        Key key = route.key(step);
        if (key == null) {
            Node child = node.single(field);
            unset = child == null;
            Node now = change(child == null ? context.unset(field.type()) : child, step + 1, steps, change);
            return now == child ? node : node.with(field, now);
        }
        Container container = node.container(field);
        Node child = container == null ? null : container.get(key);
        if (container == null || child == null) {
            throw route.absent(step, remedy);
        }
        unset = false;
        Node now = change(child, step + 1, steps, change);
        return now == child ? node : node.with(field, container.replace(key, now, editOwner));
    }
}
