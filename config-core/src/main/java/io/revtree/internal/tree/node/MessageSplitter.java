package io.revtree.internal.tree.node;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.DuplicateKeyException;
import io.revtree.TypeMismatchException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.fault.ReadOnlyFieldException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.OlderVersion;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.proto.wire.Fields;
import io.revtree.internal.proto.wire.MessageShape;
import io.revtree.internal.tree.prolly.MapEntry;
import io.revtree.internal.util.collection.EditOwner;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Splits a user's messages into nodes. It works on the encoded bytes: so nothing of the user's is kept, and generated
 * and dynamic messages are treated alike. Stored fields that this program's schema does not know are kept.
 */
public final class MessageSplitter {

    private final TreeContext context;
    private final boolean strict;
    private final @Nullable FieldFilter filter;
    private final boolean isForWrite;

    public MessageSplitter(TreeContext context, boolean strict, @Nullable FieldFilter filter) {
        this(context, strict, filter, true);
    }

    private MessageSplitter(TreeContext context, boolean strict, @Nullable FieldFilter filter, boolean isForWrite) {
        this.isForWrite = isForWrite;
        this.filter = filter;
        this.context = context;
        this.strict = strict;
    }

    /** Returns a splitter for nodes that never join a tree. Children that the program lacks stay in them as unknown fields. */
    public static MessageSplitter detached(TreeContext context) {
        return new MessageSplitter(context, false, null, false);
    }

    /** Returns the own fields of a message, which must not contain children. */
    public byte[] own(NodeType type, Message message, ConfigPath at) {
        Canonical.Split split = split(type, message, at);
        if (!split.children().isEmpty()) {
            ChildField child = type.child(split.children().get(0).number());
            throw new TypeMismatchException(
                    at.toString(),
                    "the message contains children" + (child == null ? "" : " in '" + child.name() + "'")
                            + ", but only the node's own fields are changed here; change children at their own paths");
        }
        return bounded(split.own(), at);
    }

    private Canonical.Split split(NodeType type, Message message, ConfigPath at) {
        if (!type.accepts(message)) {
            throw new TypeMismatchException(
                    at.toString(),
                    "a " + type.fullName() + " belongs here, not a "
                            + message.getDescriptorForType().getFullName());
        }
        return split(type, message.getDescriptorForType(), message.toByteArray(), at);
    }

    private Canonical.Split split(NodeType type, Descriptor given, byte[] wire, ConfigPath at) {
        NodeCodec codec = context.codec(type);
        OlderVersion older = codec.olderVersion(given);
        MessageShape shape = older == null ? type.shape() : older.shape();
        Canonical.Split split = Canonical.split(shape, wire);
        String unknown = Fields.unknownChild(shape, older == null ? codec.shape() : older.joined(), split.own());
        if (unknown != null && isForWrite) {
            throw new TypeMismatchException(
                    at.toString(),
                    "the message contains children in field " + unknown
                            + ", which the tree's schema has and this program's lacks;"
                            + " write it by a program whose schema has them");
        }
        return split;
    }

    private static byte[] bounded(byte[] own, ConfigPath at) {
        if (own.length > Node.OWN_BYTES_MAX) {
            throw new LimitExceededException(
                    at.toString(),
                    "fields of " + own.length + " bytes are over the bound of " + Node.OWN_BYTES_MAX
                            + " for one node; spread them over several");
        }
        return own;
    }

    /** Returns the node's fields after an update with {@code own}, which is from a message of the given type. */
    public byte[] updated(Node node, Descriptor given, byte[] own) {
        OlderVersion older = node.codec().olderVersion(given);
        if (older != null) {
            return Fields.updated(older.shape(), older.joined(), node.own(), own);
        }
        return node.isReplacedByUpdate() ? own : Fields.updated(node.type().shape(), node.shape(), node.own(), own);
    }

    /** Returns the node's fields after an update with {@code own} that is limited to the masked fields. */
    public byte[] updated(Node node, Descriptor given, byte[] own, FieldMask mask, ConfigPath at) {
        OlderVersion older = node.codec().olderVersion(given);
        return Fields.masked(
                older == null ? node.type().shape() : older.shape(),
                older == null ? node.shape() : older.joined(),
                node.own(),
                own,
                mask.getPathsList(),
                at.toString());
    }

    /** Returns the new fields of a node after they have passed the filter. */
    public byte[] admitted(Node node, byte[] own, ConfigPath at) {
        return filter == null || node.ownEquals(own)
                ? own
                : bounded(filter.admit(context.rootType(), at, node.own(), own), at);
    }

    /** Refuses a change of READ_ONLY fields of an existing node, if strict. */
    public void checkReadOnly(Node node, byte[] own, ConfigPath at) {
        if (!strict) {
            return;
        }
        List<String> changed = Fields.readOnlyChanges(node.type().shape(), node.own(), own);
        if (!changed.isEmpty()) {
            throw new ReadOnlyFieldException(
                    at.toString(), "a strict edit cannot change READ_ONLY fields: " + String.join(", ", changed));
        }
    }

    /**
     * Returns the node for a message, with its children.
     *
     * @param existing the node that is at the path now; it is returned if nothing differs
     */
    public Node node(NodeType type, Message message, @Nullable Node existing, ConfigPath at) {
        return node(type, message.getDescriptorForType(), split(type, message, at), existing, at);
    }

    /** Returns the node for a message that is added to a container. */
    public Node added(ChildField field, Container container, Message message, ConfigPath within) {
        Canonical.Split split = split(field.type(), message, within);
        ConfigPath at = within;
        if (filter != null) { // only a filter needs the child's own path
            Key key = field.form() == ChildField.Form.LISTED
                    ? Key.ofPosition((int) container.size())
                    : field.key().keyOf(split.own(), within.toString());
            at = within.with(field.key().format(key));
        }
        return node(field.type(), message.getDescriptorForType(), split, null, at);
    }

    private Node node(NodeType type, Descriptor given, byte[] wire, @Nullable Node existing, ConfigPath at) {
        return node(type, given, split(type, given, wire, at), existing, at);
    }

    private Node node(NodeType type, Descriptor given, Canonical.Split split, @Nullable Node existing, ConfigPath at) {
        byte[] own = bounded(split.own(), at);
        boolean present = existing != null;
        if (existing == null) {
            existing = context.unset(type);
        }
        own = isForWrite ? admitted(existing, updated(existing, given, own), at) : own;
        Node node = existing;
        if (!existing.ownEquals(own)) {
            if (present) {
                checkReadOnly(existing, own, at);
            }
            node = existing.withOwn(own);
        }
        if (split.children().isEmpty() && existing.childArray().length == 0) {
            return node;
        }
        boolean isOlder = existing.codec().olderVersion(given) != null;
        for (ChildField field : type.children()) {
            FieldDescriptor known = isOlder ? given.findFieldByNumber(field.number()) : field.descriptor();
            if (known == null) {
                continue;
            }
            List<byte[]> messages = messages(split, field);
            if (!messages.isEmpty()) {
                checkDepth(field, at);
            }
            if (field.isContainer()) {
                node = withContainer(node, field, known.getMessageType(), messages, at);
            } else if (messages.isEmpty()) {
                node = node.without(field.number());
            } else {
                Node child = existing.single(field);
                Node now = node(field.type(), known.getMessageType(), messages.get(0), child, at.field(field.name()));
                node = now == child ? node : node.with(field, now);
            }
        }
        return node;
    }

    /** Refuses children that no path could lead to. */
    private static void checkDepth(ChildField field, ConfigPath at) {
        int segments = at.segments().size() + (field.isContainer() ? 2 : 1);
        if (segments > ConfigPath.SEGMENTS_MAX) {
            throw new LimitExceededException(
                    at.toString(),
                    "nodes are nested deeper than a path of " + ConfigPath.SEGMENTS_MAX
                            + " segments; use fewer levels");
        }
    }

    private static List<byte[]> messages(Canonical.Split split, ChildField field) {
        for (Canonical.Children children : split.children()) {
            if (children.number() == field.number()) {
                return children.messages();
            }
        }
        return List.of();
    }

    private Node withContainer(Node node, ChildField field, Descriptor given, List<byte[]> messages, ConfigPath at) {
        Container before = node.containerOrEmpty(field);
        if (messages.isEmpty()) {
            return node.without(field.number());
        }
        Container after = before;
        EditOwner owner = new EditOwner();
        ConfigPath within = at.field(field.name());
        Map<Key, byte[]> messagesByKey = byKey(field, messages, within);
        for (Key gone : missing(before, messagesByKey)) {
            after = after.remove(gone, owner);
        }
        Iterable<Map.Entry<Key, byte[]>> entries = filter == null
                ? messagesByKey.entrySet()
                : filter.ahead(messagesByKey.entrySet(), (rest, rehearsal) -> {
                    MessageSplitter splitter = new MessageSplitter(context, strict, rehearsal);
                    rest.forEach(entry -> splitter.child(field, given, entry, before.get(entry.getKey()), within));
                });
        for (Map.Entry<Key, byte[]> entry : entries) {
            Key key = entry.getKey();
            Node child = before.get(key);
            Node now = child(field, given, entry, child, within);
            if (child == null) {
                after = after.insert(key, now, owner);
            } else if (now != child) {
                after = after.replace(key, now, owner);
            }
        }
        return after == before ? node : node.with(field, after);
    }

    private Node child(
            ChildField field,
            Descriptor given,
            Map.Entry<Key, byte[]> entry,
            @Nullable Node existing,
            ConfigPath within) {
        return node(
                field.type(),
                given,
                entry.getValue(),
                existing,
                within.with(field.key().format(entry.getKey())));
    }

    private static Map<Key, byte[]> byKey(ChildField field, List<byte[]> messages, ConfigPath at) {
        Map<Key, byte[]> byKey = new TreeMap<>();
        int position = 0;
        for (byte[] message : messages) {
            Key key = field.form() == ChildField.Form.LISTED
                    ? Key.ofPosition(position++)
                    : field.key().keyOf(Canonical.encode(field.type().shape(), message), at.toString());
            if (byKey.put(key, message) != null) {
                String names = String.join(" and ", field.key().fieldNames());
                throw new DuplicateKeyException(
                        at.with(field.key().format(key)).toString(),
                        key.equals(field.key().keyOf(new byte[0], at.toString()))
                                ? "occurs twice in the message, because two children lack their key; give each child its own "
                                        + names
                                : "occurs twice in the message; give each key once");
            }
        }
        return byKey;
    }

    private static List<Key> missing(Container before, Map<Key, byte[]> byKey) {
        List<Key> missing = new ArrayList<>();
        Iterator<MapEntry<Node>> entries = before.entries(null);
        while (entries.hasNext()) {
            Key key = entries.next().key();
            if (!byKey.containsKey(key)) {
                missing.add(key);
            }
        }
        return missing;
    }
}
