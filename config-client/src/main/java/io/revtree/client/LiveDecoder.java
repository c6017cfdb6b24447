package io.revtree.client;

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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses values with a generated class, and refuses those that a program would misread. Immutable. */
final class LiveDecoder<M extends Message> {
    private static final String SEALED = "revtree:sealed:";

    private final Class<M> type;
    private final Descriptor descriptor;
    private final Parser<? extends Message> parser;
    private final ClientSettings.Secrets secrets;
    private final ByteString fingerprint;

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
        // A field that the class lacks must not make two values differ.
        this.parser = DiscardUnknownFieldsParser.wrap(prototype.getParserForType());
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
        if (last == null || !last.types().equals(next.types())) {
            TypeFit fit = new TypeFit(descriptor, next.types());
            if (last != null) {
                fit.refuseNewConversions(new TypeFit(descriptor, last.types()));
            }
            fit.warnOfOtherNames();
        }
        M message = type.cast(parser.parseFrom(next.bytes()));
        check(message);
        return message;
    }

    /** Refuses sealed texts, and the values of enums that the class lacks. */
    private void check(Message message) throws IOException {
        // The parser keeps no unknown field but the value of a closed enum, for which a getter would return the
        // default.
        for (int number : message.getUnknownFields().asMap().keySet()) {
            refuseEnum(message.getDescriptorForType().findFieldByNumber(number));
        }
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            for (Object value : field.getValue() instanceof List<?> list ? list : List.of(field.getValue())) {
                if (value instanceof Message inner) {
                    check(inner);
                } else if (value instanceof EnumValueDescriptor named && named.getIndex() < 0) {
                    refuseEnum(field.getKey());
                } else if (secrets != ClientSettings.Secrets.KEEP_SEALED && isSealed(value)) {
                    throw new IOException(field.getKey().getFullName() + " is a sealed secret; "
                            + (secrets == ClientSettings.Secrets.REVEAL
                                    ? "give the token the right to reveal it, and the server its key; if it has lost its mark, set it again"
                                    : "call reveal(), or keepSealed() if the program does not use it"));
                }
            }
        }
    }

    private static void refuseEnum(@Nullable FieldDescriptor field) throws IOException {
        if (field != null) {
            throw TypeFit.misfit(field, "has a value that its enum lacks");
        }
    }

    /** Bytes are searched whole, since those of an Any are a message. */
    private static boolean isSealed(Object value) {
        return (value instanceof String text && text.startsWith(SEALED))
                || (value instanceof ByteString bytes
                        && bytes.toString(StandardCharsets.ISO_8859_1).contains(SEALED));
    }
}
