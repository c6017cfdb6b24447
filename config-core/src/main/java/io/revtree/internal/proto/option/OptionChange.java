package io.revtree.internal.proto.option;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.internal.proto.descriptor.AnyTypes;
import java.util.Arrays;
import java.util.List;

/**
 * The options of a declaration in two versions of a schema, in protobuf's text format. A stored schema has custom options without their
 * declarations, so they appear by number.
 */
public record OptionChange(String was, String now) {

    /** Revtree's annotations, which {@code SchemaChanges} describes in words, and the option of {@link AnyTypes}. */
    private static final List<Integer> OWN_OPTIONS = List.of(7761772, 7761773, 7761774, 7761775);

    /** Compares two messages of options, such as {@code EnumOptions}. */
    public static OptionChange of(Message was, Message now) {
        return new OptionChange(text(was), text(now));
    }

    /** Compares the options of a field. Its default and its JSON name are written as options too. */
    public static OptionChange ofField(FieldDescriptorProto was, FieldDescriptorProto now) {
        return new OptionChange(fieldText(was), fieldText(now));
    }

    public boolean isEmpty() {
        return was.equals(now);
    }

    private static String fieldText(FieldDescriptorProto field) {
        FieldDescriptorProto.Builder pseudo = FieldDescriptorProto.newBuilder();
        if (field.hasDefaultValue()) {
            pseudo.setDefaultValue(field.getDefaultValue());
        }
        if (field.hasJsonName()) {
            pseudo.setJsonName(field.getJsonName());
        }
        return (text(pseudo.build()) + " " + text(field.getOptions())).strip();
    }

    private static String text(Message options) {
        try {
            // Parsed without a registry, so that generated classes and descriptor sets give the same text.
            Message plain = options.getParserForType().parsePartialFrom(options.toByteString());
            UnknownFieldSet.Builder custom = plain.getUnknownFields().toBuilder();
            OWN_OPTIONS.forEach(custom::clearField);
            Arrays.stream(OwnerOption.values())
                    .filter(option -> option.standsIn(plain))
                    .filter(option -> option.decode(plain.getUnknownFields().getField(option.number)) != null)
                    .forEach(option -> custom.clearField(option.number));
            return TextFormat.printer()
                    .emittingSingleLine(true)
                    .printToString(plain.toBuilder().setUnknownFields(custom.build()))
                    .strip();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }
}
