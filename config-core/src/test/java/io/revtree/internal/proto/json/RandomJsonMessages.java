package io.revtree.internal.proto.json;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.NullValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.Value;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Messages of any type with random content: what protobuf's JSON can say, or odd things among it too. */
public final class RandomJsonMessages {

    private static final int DEPTH_MAX = 3;

    private final Random random;
    private final boolean odd;
    private final List<Message> packed;

    /** An Any holds one of {@code packed}, with other content. */
    public RandomJsonMessages(long seed, boolean odd, List<Message> packed) {
        this.random = new Random(seed);
        this.odd = odd;
        this.packed = packed;
    }

    public Message message(Message prototype) {
        return message(prototype.newBuilderForType(), 0);
    }

    private boolean oddly() {
        return odd && random.nextInt(6) == 0;
    }

    private Message message(Message.Builder builder, int depth) {
        Message known = wellKnown(builder.getDescriptorForType(), depth);
        if (known != null) {
            try {
                return builder.mergeFrom(known.toByteString()).buildPartial();
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }
        for (FieldDescriptor field : builder.getDescriptorForType().getFields()) {
            boolean deep = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && depth >= DEPTH_MAX;
            if (deep || (random.nextInt(3) > 0 && !field.isRequired())) {
                continue;
            }
            if (field.isMapField()) {
                entries(builder, field, depth);
            } else if (field.isRepeated()) {
                for (int i = random.nextInt(4); i > 0; i--) {
                    builder.addRepeatedField(field, value(builder, field, depth));
                }
            } else {
                builder.setField(field, value(builder, field, depth));
            }
        }
        if (oddly()) {
            builder.setUnknownFields(unknown());
        }
        return builder.buildPartial();
    }

    private void entries(Message.Builder builder, FieldDescriptor field, int depth) {
        FieldDescriptor key = field.getMessageType().findFieldByNumber(1);
        FieldDescriptor value = field.getMessageType().findFieldByNumber(2);
        Map<Object, Object> entries = new TreeMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            Message.Builder entry = builder.newBuilderForField(field);
            entries.put(value(entry, key, depth), value(entry, value, depth));
        }
        entries.forEach((name, held) -> builder.addRepeatedField(
                field,
                builder.newBuilderForField(field)
                        .setField(key, name)
                        .setField(value, held)
                        .build()));
    }

    private Object value(Message.Builder owner, FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case INT -> (int) number();
            case LONG -> number();
            case FLOAT -> oddly() ? Float.intBitsToFloat(0x7fc00001) : (float) decimal();
            case DOUBLE -> oddly() ? Double.longBitsToDouble(0x7ff8000000000001L) : decimal();
            case BOOLEAN -> random.nextBoolean();
            case STRING -> text();
            case BYTE_STRING -> ByteString.copyFromUtf8(text());
            case ENUM -> enumValue(field);
            case MESSAGE -> message(owner.newBuilderForField(field), depth + 1);
        };
    }

    private double decimal() {
        return switch (random.nextInt(8)) {
            case 0 -> 0;
            case 1 -> odd ? -0.0 : 1;
            case 2 -> Double.NaN;
            case 3 -> Double.NEGATIVE_INFINITY;
            case 4 -> random.nextInt();
            default -> random.nextGaussian();
        };
    }

    private EnumValueDescriptor enumValue(FieldDescriptor field) {
        List<EnumValueDescriptor> values = field.getEnumType().getValues();
        boolean isNull = field.getEnumType().getFullName().equals("google.protobuf.NullValue");
        return !field.getEnumType().isClosed() && (isNull ? oddly() : random.nextInt(4) == 0)
                ? field.getEnumType().findValueByNumberCreatingIfUnknown(77 + random.nextInt(5))
                : values.get(random.nextInt(values.size()));
    }

    private long number() {
        return switch (random.nextInt(5)) {
            case 0 -> 0;
            case 1 -> random.nextInt(200) - 100;
            case 2 -> random.nextInt();
            case 3 -> Long.MIN_VALUE >> random.nextInt(64);
            default -> random.nextLong();
        };
    }

    private String text() {
        return random.ints(random.nextInt(8), 0, 0x3000)
                .filter(c -> !Character.isSurrogate((char) c))
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private UnknownFieldSet unknown() {
        UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
        switch (random.nextInt(3)) {
            case 0 -> field.addVarint(random.nextLong()).addVarint(3);
            case 1 -> field.addFixed64(random.nextLong()).addFixed32(5);
            default -> field.addLengthDelimited(ByteString.copyFromUtf8(text()));
        }
        return UnknownFieldSet.newBuilder()
                .addField(1000 + random.nextInt(5000), field.build())
                .build();
    }

    private @Nullable Message wellKnown(Descriptor type, int depth) {
        return switch (type.getFullName()) {
            case "google.protobuf.Timestamp" ->
                Timestamp.newBuilder()
                        .setSeconds(oddly() ? 1_767_323_045_000L : random.nextInt())
                        .setNanos(oddly() ? -1 : random.nextInt(2) * random.nextInt(1_000_000_000))
                        .build();
            case "google.protobuf.Duration" -> {
                int sign = random.nextBoolean() ? 1 : -1;
                yield Duration.newBuilder()
                        .setSeconds((long) sign * random.nextInt(3))
                        .setNanos((oddly() ? -sign : sign) * random.nextInt(1_000_000_000))
                        .build();
            }
            case "google.protobuf.FieldMask" -> {
                FieldMask.Builder mask = FieldMask.newBuilder();
                List<String> names = odd
                        ? List.of("vlan", "line_2", "a__b", "Vlan", "", "a,b", "_x", "config.log_level")
                        : List.of("vlan", "config.log_level", "ether_type");
                for (int i = random.nextInt(3); i > 0; i--) {
                    mask.addPaths(names.get(random.nextInt(names.size())));
                }
                yield mask.build();
            }
            case "google.protobuf.Struct" -> free(depth).getStructValue();
            case "google.protobuf.ListValue" -> free(depth).getListValue();
            case "google.protobuf.Value" -> free(depth);
            case "google.protobuf.Any" -> any(depth);
            default -> null;
        };
    }

    private Value free(int depth) {
        Value.Builder value = Value.newBuilder();
        if (oddly()) {
            switch (random.nextInt(4)) {
                case 0 -> value.setNumberValue(Double.NaN);
                case 1 -> value.setNullValueValue(4);
                case 2 -> value.setUnknownFields(unknown());
                default -> value.clear();
            }
            return value.build();
        }
        switch (random.nextInt(depth >= DEPTH_MAX ? 4 : 6)) {
            case 0 -> value.setNullValue(NullValue.NULL_VALUE);
            case 1 -> value.setBoolValue(random.nextBoolean());
            case 2 -> value.setStringValue(text());
            case 3 -> value.setNumberValue(random.nextBoolean() ? random.nextInt(9000) : random.nextGaussian());
            case 4 -> {
                ListValue.Builder list = ListValue.newBuilder();
                for (int i = random.nextInt(3); i > 0; i--) {
                    list.addValues(free(depth + 1));
                }
                value.setListValue(list);
            }
            default -> {
                Struct.Builder struct = Struct.newBuilder();
                for (int i = random.nextInt(3); i > 0; i--) {
                    struct.putFields(i == 1 ? OpaqueForm.TYPE : text(), free(depth + 1));
                }
                if (oddly()) {
                    struct.clear()
                            .putFields(OpaqueForm.TYPE, text("type.googleapis.com/google.protobuf.Value"))
                            .putFields(OpaqueForm.BYTES, text("AA=="));
                }
                value.setStructValue(struct);
            }
        }
        return value.build();
    }

    private static Value text(String text) {
        return Value.newBuilder().setStringValue(text).build();
    }

    private Any any(int depth) {
        Message content = message(packed.get(random.nextInt(packed.size())).newBuilderForType(), depth + 1);
        Any any = Any.pack(content);
        if (!oddly()) {
            return any;
        }
        return switch (random.nextInt(5)) {
            case 0 -> Any.getDefaultInstance();
            case 1 -> any.toBuilder().setTypeUrl("type.googleapis.com/no.Such").build();
            case 2 -> any.toBuilder().setTypeUrl("").build();
            case 3 -> any.toBuilder().setUnknownFields(unknown()).build();
            default -> any.toBuilder().setValue(twice(any.getValue())).build();
        };
    }

    /** Other bytes: all fields stand twice, of which the second one counts, or both of lists. */
    private static ByteString twice(ByteString message) {
        return message.concat(message);
    }
}
