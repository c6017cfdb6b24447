package io.revtree.internal.proto.option;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.internal.proto.descriptor.AnyTypes;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Describes changed options of a declaration, for people. A stored schema has custom options without their
 * declarations, so they are shown by number.
 */
public final class OptionChanges {

    /** Revtree's annotations, which {@code SchemaChanges} describes in words, and the option of {@link AnyTypes}. */
    private static final List<Integer> OWN_OPTIONS = List.of(7761772, 7761773, 7761774, 7761775);

    private final Consumer<String> lines;

    public OptionChanges(Consumer<String> lines) {
        this.lines = lines;
    }

    /** Adds a line if the options of a declaration differ. */
    public void compare(String declaration, Message was, Message now) {
        compare(declaration, text(was), text(now));
    }

    /** Adds a line if the options of a field differ. Its default and its JSON name are written as options too. */
    public void compareFields(String declaration, FieldDescriptorProto was, FieldDescriptorProto now) {
        compare(declaration, fieldText(was), fieldText(now));
    }

    private void compare(String declaration, String was, String now) {
        if (!was.equals(now)) {
            lines.accept("~ %s: options [%s]; were [%s]".formatted(declaration, now, was));
        }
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
