package io.revtree.it.release.program;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.GeneratedMessage.GeneratedExtension;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.options.Options;
import io.revtree.options.RulesProto;
import java.util.List;
import java.util.function.Function;

/** The part of {@link SampleProgram} that leaves the branch {@code files}: a profile's file is a list, and a VLAN's has two documents. */
final class FileFormsProgram {

    private FileFormsProgram() {}

    static void run(Function<Schema, ConfigRoot.Builder> builder, Schema plain) {
        Schema lists = MigrationProgram.change(
                plain,
                "Profile",
                profile -> profile.addField(
                                list("file_items", RulesProto.fileItems).setType(FieldDescriptorProto.Type.TYPE_STRING))
                        .getFieldBuilder(0)
                        .getOptionsBuilder()
                        .setExtension(Options.fileName, true));
        Schema documents = MigrationProgram.change(
                lists,
                "Vlan",
                vlan -> vlan.addField(list("next_documents", RulesProto.nextDocuments)
                        .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                        .setTypeName(".release.Vlan")));
        try (ConfigRoot root = builder.apply(documents).branch("files").load()) {
            root.upgradeSchema("add the forms of files");
            root.transactVoid(tx -> {
                tx.add("/profiles", Profile.newBuilder().setName("tasks").build());
                tx.setField("/profiles/tasks", "file_items", List.of("first", "second"));
                tx.add(
                        "/vlans",
                        Vlan.newBuilder().setNumber(1).setPurpose("first").build());
                tx.setField(
                        "/vlans/1",
                        "next_documents",
                        List.of(Vlan.newBuilder().setPurpose("second").build()));
            });
        }
    }

    private static FieldDescriptorProto.Builder list(String name, GeneratedExtension<FieldOptions, Boolean> form) {
        return FieldDescriptorProto.newBuilder()
                .setName(name)
                .setNumber(20)
                .setLabel(FieldDescriptorProto.Label.LABEL_REPEATED)
                .setOptions(FieldOptions.newBuilder().setExtension(form, true));
    }
}
