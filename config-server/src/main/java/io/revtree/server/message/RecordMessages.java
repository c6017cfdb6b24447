package io.revtree.server.message;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.Conflict;
import io.revtree.service.TreeService;
import io.revtree.service.bind.Adapter;
import io.revtree.service.bind.Member;
import io.revtree.service.bind.NextPage;
import io.revtree.service.bind.RecordType;
import io.revtree.v1.TreeProtos;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writer of records into the messages of {@code tree.proto}, by the names of their members. Thread-safe.
 *
 * @param tree finds the leaves of changes; null for records that show none
 */
public record RecordMessages(@Nullable TreeService tree) {

    /** Sets the fields of a message to the members of a record, and returns its builder. */
    public static <B extends Message.Builder> B filled(B message, Record record) {
        new RecordMessages(null).fill(message, record);
        return message;
    }

    /** Returns the answer of an operation as a message, with the request for its next page. */
    public Message answer(Message.Builder message, Record answer, Message request) {
        fill(message, answer);
        if (answer instanceof NextPage.Paged page && page.next() != null) {
            FieldDescriptor next = message.getDescriptorForType().findFieldByName("next");
            message.setField(next, filled(request.toBuilder(), page.next()).build());
        }
        return message.build();
    }

    /** Returns the empty instance of a generated message that a method of {@code tree.proto} takes or returns. */
    public static Message prototype(Descriptor type) {
        try {
            return type.equals(Empty.getDescriptor())
                    ? Empty.getDefaultInstance()
                    : (Message) Class.forName(TreeProtos.class.getName() + "$" + type.getName())
                            .getMethod("getDefaultInstance")
                            .invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type.getFullName() + " is not a message of tree.proto", e);
        }
    }

    private void fill(Message.Builder message, Object record) {
        for (Member member : RecordType.of(record.getClass()).members()) {
            Object value = member.has(Adapter.NO_PROTO) ? null : member.of(record);
            if (value == null || value instanceof NextPage) {
                continue;
            }
            if (member.field() == null) {
                fill(message, value);
            } else {
                FieldDescriptor field = message.getDescriptorForType().findFieldByName(member.field());
                message.setField(field, value(message, field, member, value));
            }
        }
    }

    private Object value(Message.Builder owner, FieldDescriptor field, Member member, Object value) {
        if (value instanceof List<?> items) {
            return list(owner, field, member, items);
        } else if (value instanceof Map<?, ?> map) {
            return list(owner, field, member, List.copyOf(map.entrySet()));
        } else if (value instanceof Instant time) {
            return TreeMessages.time(time);
        } else if (value instanceof Duration time) {
            return com.google.protobuf.Duration.newBuilder()
                    .setSeconds(time.toSeconds())
                    .setNanos(time.toNanosPart())
                    .build();
        } else if (value instanceof Message node) {
            return Any.pack(node);
        } else if (value instanceof ConfigChange change) {
            return TreeMessages.change(change);
        } else if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return field.getJavaType() == FieldDescriptor.JavaType.STRING ? value.toString() : value;
        }
        Message.Builder nested = owner.newBuilderForField(field);
        if (value instanceof Map.Entry<?, ?> entry) {
            List<FieldDescriptor> pair = field.getMessageType().getFields();
            nested.setField(pair.get(0), entry.getKey());
            nested.setField(pair.get(1), value(nested, pair.get(1), member, entry.getValue()));
        } else {
            fill(nested, value);
        }
        return nested.build();
    }

    /** Lists of changes and of conflicts have nodes, whose number in one message is bounded. */
    @SuppressWarnings("unchecked") // the member has the type of the items
    private List<?> list(Message.Builder owner, FieldDescriptor field, Member member, List<?> items) {
        if (member.has(Adapter.WITH_LEAVES)) {
            TreeService leaves = Objects.requireNonNull(tree);
            return ((List<ConfigChange>) items)
                    .stream()
                            .map(change -> LeafMessages.withLeaves(TreeMessages.change(change), leaves.leaves(change)))
                            .toList();
        } else if (member.itemType() == ConfigChange.class) {
            return TreeMessages.changes((List<ConfigChange>) items);
        } else if (member.itemType() == Conflict.class) {
            return TreeMessages.conflicts((List<Conflict>) items).toList();
        }
        return items.stream().map(item -> value(owner, field, member, item)).toList();
    }
}
