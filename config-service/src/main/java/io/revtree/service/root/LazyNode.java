package io.revtree.service.root;

import com.google.protobuf.AbstractMessage;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.util.memory.PagedList;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.service.FixedMemory;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The message of a node with its descendants, which are read from the tree each time that they are visited. Writing it takes the memory
 * of a page for each level, whatever its size. Used by one thread.
 */
final class LazyNode extends AbstractMessage {

    private static final WorkMemory SMALL = new FixedMemory(WorkMemory.FREE_BYTES);

    /** Encoded bytes are copied into an answer, and from there into the buffers of the connection. */
    private static final long COPIES = 3;

    private final ConfigSnapshot snapshot;

    /** The child fields of the types that the read has met. */
    private final Map<Descriptor, List<FieldDescriptor>> childFields;

    private final ConfigPath path;
    private final Message own;
    private final int depth;

    private LazyNode(
            ConfigSnapshot snapshot,
            Map<Descriptor, List<FieldDescriptor>> childFields,
            ConfigPath path,
            Message own,
            int depth) {
        this.snapshot = snapshot;
        this.childFields = childFields;
        this.path = path;
        this.own = own;
        this.depth = depth;
    }

    /** Returns a node as the snapshot does, but a lazy one if it is large and the memory of this thread is limited. */
    static Message ifLarge(ConfigSnapshot snapshot, String path, int depth) {
        if (depth == 0 || WorkMemory.current() == null) {
            return snapshot.get(path, depth);
        }
        try {
            return WorkMemory.call(SMALL, () -> snapshot.get(path, depth));
        } catch (LimitExceededException e) {
            return of(snapshot, path, depth);
        }
    }

    /** Reads a node with its descendants and keeps nothing, for the faults that this brings out. */
    static void readThrough(ConfigSnapshot snapshot, String path, int depth) {
        int _ = (depth == 0 ? snapshot.get(path, 0) : of(snapshot, path, depth)).getSerializedSize();
    }

    /** @param depth the levels of children, or -1 for all; not 0 */
    static LazyNode of(ConfigSnapshot snapshot, String path, int depth) {
        return new LazyNode(snapshot, new HashMap<>(), snapshot.canonicalPath(path), snapshot.get(path, 0), depth);
    }

    @Override
    public Map<FieldDescriptor, Object> getAllFields() {
        Map<FieldDescriptor, Object> fields = new TreeMap<>(own.getAllFields());
        for (FieldDescriptor field : childFields(path, own)) {
            ConfigPath place = path.field(field.getName());
            if (field.isRepeated()) {
                int count = Math.toIntExact(snapshot.count(place.toString()));
                if (count > 0) {
                    fields.put(field, new PagedList<>(() -> children(place), count));
                }
            } else if (snapshot.exists(place.toString())) {
                fields.put(field, child(place, snapshot.get(place.toString(), 0)));
            }
        }
        return fields;
    }

    private Stream<PagedList.Element<Message>> children(ConfigPath container) {
        Iterator<String> keys = snapshot.keys(container.toString()).iterator();
        return snapshot.stream(container.toString()).map(fields -> {
            Message child = child(container.with(keys.next()), fields);
            // A node that is parsed already only ends its page.
            long bytes = Math.min(WorkMemory.ofMessage(fields.getSerializedSize()), WorkMemory.FREE_BYTES);
            return new PagedList.Element<>(bytes, () -> child);
        });
    }

    private Message child(ConfigPath place, Message fields) {
        return depth == 1 || childFields(place, fields).isEmpty()
                ? fields
                : new LazyNode(snapshot, childFields, place, fields, depth - 1);
    }

    private List<FieldDescriptor> childFields(ConfigPath place, Message node) {
        if (place.segments().size() == ConfigPath.SEGMENTS_MAX) {
            return List.of();
        }
        return childFields.computeIfAbsent(
                node.getDescriptorForType(),
                type -> type.getFields().stream()
                        .filter(field -> SnapshotState.isPlace(
                                snapshot, place.field(field.getName()).toString()))
                        .toList());
    }

    @Override
    public ByteString toByteString() {
        WorkMemory.need(COPIES * Integer.toUnsignedLong(getSerializedSize()));
        return super.toByteString();
    }

    @Override
    public boolean hasField(FieldDescriptor field) {
        return getAllFields().containsKey(field);
    }

    @Override
    public Object getField(FieldDescriptor field) {
        return getAllFields().getOrDefault(field, own.getField(field));
    }

    @Override
    public int getRepeatedFieldCount(FieldDescriptor field) {
        return ((List<?>) getField(field)).size();
    }

    @Override
    public Object getRepeatedField(FieldDescriptor field, int index) {
        return ((List<?>) getField(field)).get(index);
    }

    @Override
    public UnknownFieldSet getUnknownFields() {
        return own.getUnknownFields();
    }

    @Override
    public Descriptor getDescriptorForType() {
        return own.getDescriptorForType();
    }

    @Override
    public Message getDefaultInstanceForType() {
        return own.getDefaultInstanceForType();
    }

    @Override
    public Parser<? extends Message> getParserForType() {
        return own.getParserForType();
    }

    @Override
    public Message.Builder newBuilderForType() {
        return own.newBuilderForType();
    }

    @Override
    public Message.Builder toBuilder() {
        return snapshot.get(path.toString(), Math.max(depth, -1)).toBuilder();
    }
}
