package io.revtree.internal.proto.wire;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.internal.fault.CorruptObjectException;
import java.nio.charset.StandardCharsets;

/** The texts by which field paths name the keys of maps and the merge keys of lists. Stateless. */
public final class KeyTexts {

    private KeyTexts() {}

    /** Returns the text of a message's key as JSON has it, without quotes; empty if it has presence and is unset. */
    public static String of(FieldDescriptor key, Message message) {
        if (key.hasPresence() && !message.hasField(key)) {
            return "";
        }
        Object value = message.getField(key);
        return switch (key.getType()) {
            case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
            case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
            case ENUM -> {
                EnumValueDescriptor named = (EnumValueDescriptor) value;
                yield named.getIndex() < 0 ? Integer.toString(named.getNumber()) : named.getName();
            }
            default -> value.toString();
        };
    }

    /** Returns the text of the key in an encoded message. */
    static String of(FieldShape key, Slice message) {
        Slice run = message.runs().get(key.number);
        if (key.isString) {
            // No parser, since an Any can hold a text that is not UTF-8.
            return run == null || run.elements(key).isEmpty()
                    ? ""
                    : new String(run.elements(key).get(0).toByteArray(), StandardCharsets.UTF_8);
        }
        try {
            return of(
                    key.descriptor,
                    DynamicMessage.newBuilder(key.descriptor.getContainingType())
                            .mergeFrom((run == null ? Slice.EMPTY : run).toByteArray())
                            .buildPartial());
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("the key " + key.descriptor.getFullName() + " cannot be read", e);
        }
    }
}
