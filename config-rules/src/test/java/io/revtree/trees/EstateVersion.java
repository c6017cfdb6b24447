package io.revtree.trees;

import build.buf.validate.FieldRules;
import build.buf.validate.PredefinedRules;
import build.buf.validate.Rule;
import build.buf.validate.ValidateProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.Schema;
import io.revtree.trees.changing.EstateProtos.Estate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Editor that derives another version of {@code changing/estate.proto}. Fields are named {@code Message.field}. */
final class EstateVersion {

    private static final FileDescriptorSet NEWEST =
            Schema.of(Estate.getDefaultInstance()).files();

    private final FileDescriptorSet.Builder files = NEWEST.toBuilder();
    private final FileDescriptorProto.Builder file = files.getFileBuilder(files.getFileCount() - 1);

    /** Replaces the rules of a field by those in texts, each of which is encoded by itself. */
    EstateVersion rule(String field, String... parts) {
        UnknownFieldSet.Field.Builder rules = UnknownFieldSet.Field.newBuilder();
        try {
            for (String part : parts) {
                rules.addLengthDelimited(
                        TextFormat.parse(part, FieldRules.class).toByteString());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        field(field)
                .setOptions(FieldOptions.newBuilder()
                        .setUnknownFields(UnknownFieldSet.newBuilder()
                                .addField(ValidateProto.FIELD_FIELD_NUMBER, rules.build())
                                .build()));
        return this;
    }

    /** Replaces the expression of the predefined rule. */
    EstateVersion predefined(String expression) {
        PredefinedRules rules = PredefinedRules.newBuilder()
                .addCel(Rule.newBuilder().setId("even").setExpression(expression))
                .build();
        file.getExtensionBuilder(0).setOptions(FieldOptions.newBuilder().setExtension(ValidateProto.predefined, rules));
        return this;
    }

    EstateVersion without(String field) {
        DescriptorProto.Builder message = message(field);
        message.removeField(message.getFieldList().indexOf(field(field).build()));
        return this;
    }

    /** Removes the type that only an Any holds. */
    EstateVersion withoutAlarm() {
        file.removeMessageType(file.getMessageTypeCount() - 1);
        return this;
    }

    EstateVersion renumbered(String field, int number) {
        field(field).setNumber(number);
        return this;
    }

    EstateVersion widened(String field) {
        field(field).setType(FieldDescriptorProto.Type.TYPE_UINT64);
        return this;
    }

    EstateVersion renamed(String field, String name) {
        field(field).setName(name);
        return this;
    }

    /** Removes all rules, the predefined one and the file of protovalidate. */
    EstateVersion bare() {
        for (DescriptorProto.Builder message : file.getMessageTypeBuilderList()) {
            message.clearOptions().getOneofDeclBuilderList().forEach(OneofDescriptorProto.Builder::clearOptions);
            message.getFieldBuilderList().stream()
                    .filter(field -> field.getLabel() != FieldDescriptorProto.Label.LABEL_REPEATED)
                    .forEach(FieldDescriptorProto.Builder::clearOptions);
        }
        List<String> imports = new ArrayList<>(file.getDependencyList());
        imports.remove(ValidateProto.getDescriptor().getName());
        file.clearExtension().clearDependency().addAllDependency(imports);
        return this;
    }

    Schema.Builder schema() {
        return Schema.builder(files.build(), "changing.Estate");
    }

    private DescriptorProto.Builder message(String field) {
        return file.getMessageTypeBuilderList().stream()
                .filter(message -> field.startsWith(message.getName() + "."))
                .findFirst()
                .orElseThrow();
    }

    private FieldDescriptorProto.Builder field(String name) {
        return message(name).getFieldBuilderList().stream()
                .filter(field -> name.endsWith("." + field.getName()))
                .findFirst()
                .orElseThrow();
    }
}
