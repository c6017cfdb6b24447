package io.revtree.client;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Internal;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses values with a generated class, and refuses those that a program would misread. Used by one thread at a time. */
final class LiveDecoder<M extends Message> {
    private static final String SEALED = "revtree:sealed:";

    private final Class<M> type;
    private final Descriptor descriptor;
    private final Parser<? extends Message> parser;
    private final ClientSettings.Secrets secrets;
    private final ByteString fingerprint;

    /** The comparison with the newest types, which change far less often than values. */
    private @Nullable TypeFit fit;

    LiveDecoder(Class<M> type, ClientSettings.Secrets secrets) {
        Message prototype;
        try {
            // A module must export its messages to protobuf anyway, and so need not export them to this one.
            prototype = Internal.getDefaultInstance(type);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    type.getName() + " is not a class that protoc has generated, or is not exported", e);
        }
        this.type = type;
        this.descriptor = prototype.getDescriptorForType();
        this.parser = prototype.getParserForType();
        this.secrets = secrets;
        this.fingerprint = CacheFile.sha256(declarations(descriptor, new HashSet<>()));
    }

    private static ByteString declarations(Descriptor message, Set<Descriptor> seen) {
        ByteString all = message.toProto().toByteString();
        for (FieldDescriptor field : message.getFields()) {
            if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                all = all.concat(field.getEnumType().toProto().toByteString());
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && seen.add(field.getMessageType())) {
                all = all.concat(declarations(field.getMessageType(), seen));
            }
        }
        return all;
    }

    /** Returns a hash that tells this version of the class from others. */
    ByteString fingerprint() {
        return fingerprint;
    }

    /** @param last the newest value that this version of the class has received, and whose meaning it is known to understand */
    M decode(ReceivedValue next, @Nullable ReceivedValue last) throws IOException {
        TypeFit types = fit;
        if (types == null || !types.storedTypes.equals(next.types())) {
            types = new TypeFit(descriptor, next.types());
            types.warnOfOtherNames();
            fit = types;
        }
        Message whole = parser.parseFrom(next.bytes());
        if (last != null && !last.types().equals(next.types())) {
            // A migration that has left this node's values alone does not concern the program.
            Message earlier = parser.parseFrom(last.bytes());
            for (FieldDescriptor field : types.convertedSince(new TypeFit(descriptor, last.types()))) {
                if (!valuesOf(field, earlier).equals(valuesOf(field, whole))) {
                    throw new IOException("a migration has converted or dropped values of " + field.getFullName()
                            + "; once the program is ready for that, start it again, with an empty cache");
                }
            }
        }
        // A field that the class lacks must not make two values differ.
        return type.cast(
                check(whole, types) ? DiscardUnknownFieldsParser.wrap(parser).parseFrom(next.bytes()) : whole);
    }

    private static List<?> elements(Object value) {
        return value instanceof List<?> list ? list : List.of(value);
    }

    /** Returns the values of a field in a message, and in all that it has inside. */
    private static List<Object> valuesOf(FieldDescriptor wanted, Message message) {
        List<Object> values = new ArrayList<>();
        message.getAllFields().forEach((field, value) -> {
            for (Object each : elements(value)) {
                if (field.equals(wanted)) {
                    values.add(each);
                } else if (each instanceof Message inner) {
                    values.addAll(valuesOf(wanted, inner));
                }
            }
        });
        return values;
    }

    /** Refuses the values that the class would misread, and returns whether the message has any unknown field. */
    private boolean check(Message message, TypeFit types) throws IOException {
        boolean hasUnknown = false;
        for (int number : message.getUnknownFields().asMap().keySet()) {
            types.checkUnknown(message.getDescriptorForType(), number);
            hasUnknown = true;
        }
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            for (Object value : elements(field.getValue())) {
                if (value instanceof Message inner) {
                    hasUnknown |= check(inner, types);
                } else if (value instanceof EnumValueDescriptor named && named.getIndex() < 0) {
                    throw TypeFit.misfit(field.getKey(), TypeFit.UNKNOWN_VALUE);
                } else if (secrets != ClientSettings.Secrets.KEEP_SEALED && isSealed(value)) {
                    String name = message instanceof Any any
                            ? "a field of " + any.getTypeUrl()
                            : field.getKey().getFullName();
                    throw new IOException(name + " is a sealed secret; "
                            + (secrets == ClientSettings.Secrets.REVEAL
                                    ? "give the token the right to reveal it, and the server its key; if it has lost its mark, set it again"
                                    : "call reveal(), or keepSealed() if the program does not use it"));
                }
            }
        }
        return hasUnknown;
    }

    /** Bytes are searched whole, since those of an Any are a message. */
    private static boolean isSealed(Object value) {
        return (value instanceof String text && text.startsWith(SEALED))
                || (value instanceof ByteString bytes
                        && bytes.toString(StandardCharsets.ISO_8859_1).contains(SEALED));
    }
}
