package io.revtree;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import java.util.Locale;

/**
 * A proto file written in code, one declaration a line: {@code "repeated int32 vlans = 2"}, {@code "oneof addr string
 * ip = 3"}, {@code "map<string,.t.Mode> modes = 4"}. Types are scalars, {@code .t.Name} for a message and {@code
 * enum.t.Name} for an enum. The package is {@code t}.
 */
final class ProtoFile {

    private final FileDescriptorProto.Builder file =
            FileDescriptorProto.newBuilder().setName("t.proto").setPackage("t");

    ProtoFile(String syntax) {
        file.setSyntax(syntax);
    }

    ProtoFile enumeration(String name, String... values) {
        var builder = file.addEnumTypeBuilder().setName(name);
        for (int i = 0; i < values.length; i++) {
            builder.addValueBuilder().setName(values[i]).setNumber(i);
        }
        return this;
    }

    /** Gives a value of the last enum another name. */
    ProtoFile alias(String name, int number) {
        var builder = file.getEnumTypeBuilder(file.getEnumTypeCount() - 1);
        builder.getOptionsBuilder().setAllowAlias(true);
        builder.addValueBuilder().setName(name).setNumber(number);
        return this;
    }

    ProtoFile message(String name, String... fields) {
        DescriptorProto.Builder message = file.addMessageTypeBuilder().setName(name);
        for (String field : fields) {
            add(name, message, field);
        }
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getProto3Optional()) { // synthetic oneofs must follow all declared ones
                field.setOneofIndex(oneof(message, "_" + field.getName()));
            }
        }
        return this;
    }

    private static void add(String owner, DescriptorProto.Builder message, String declaration) {
        String[] words = declaration.split("[ =]+", -1);
        int at = 0;
        FieldDescriptorProto.Builder field = FieldDescriptorProto.newBuilder().setLabel(Label.LABEL_OPTIONAL);
        if (words[0].equals("oneof")) {
            field.setOneofIndex(oneof(message, words[1]));
            at = 2;
        } else if (words[0].equals("repeated")) {
            field.setLabel(Label.LABEL_REPEATED);
            at = 1;
        } else if (words[0].equals("packed")) {
            field.setLabel(Label.LABEL_REPEATED).getOptionsBuilder().setPacked(true);
            at = 1;
        } else if (words[0].equals("optional")) {
            field.setProto3Optional(true);
            at = 1;
        }
        field.setName(words[at + 1]).setNumber(Integer.parseInt(words[at + 2]));
        String type = words[at];
        if (type.startsWith("map<")) {
            String[] entry = type.substring(4, type.length() - 1).split(",", -1);
            String entryName =
                    words[at + 1].substring(0, 1).toUpperCase(Locale.ROOT) + words[at + 1].substring(1) + "Entry";
            DescriptorProto.Builder entryType = message.addNestedTypeBuilder().setName(entryName);
            entryType.getOptionsBuilder().setMapEntry(true);
            add(entryName, entryType, entry[0] + " key = 1");
            add(entryName, entryType, entry[1] + " value = 2");
            field.setLabel(Label.LABEL_REPEATED)
                    .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                    .setTypeName(".t." + owner + "." + entryName);
        } else if (type.startsWith(".")) {
            field.setType(FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName(type);
        } else if (type.startsWith("enum.")) {
            field.setType(FieldDescriptorProto.Type.TYPE_ENUM).setTypeName(type.substring(4));
        } else {
            field.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)));
        }
        message.addField(field);
    }

    private static int oneof(DescriptorProto.Builder message, String name) {
        for (int i = 0; i < message.getOneofDeclCount(); i++) {
            if (message.getOneofDecl(i).getName().equals(name)) {
                return i;
            }
        }
        message.addOneofDecl(OneofDescriptorProto.newBuilder().setName(name));
        return message.getOneofDeclCount() - 1;
    }

    FileDescriptorProto.Builder file() {
        return file;
    }

    /** Returns the schema of trees whose root is the message {@code t.Root}. */
    Schema.Builder schema() {
        return Schema.builder(FileDescriptorSet.newBuilder().addFile(file).build(), "t.Root");
    }
}
