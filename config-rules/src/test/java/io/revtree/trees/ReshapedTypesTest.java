package io.revtree.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.evolution.CombinedSchemas;
import io.revtree.internal.proto.evolution.SchemaCompatibility;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Stored rules under programs whose types have another shape. A field is {@code name}, {@code name?} or {@code name:Type}. */
class ReshapedTypesTest {

    private static final DescriptorProto LIMITS = message("Limits", "cpu");
    private static final TreeSchema STORED = ruled(file("root", message("Root", "limits:Limits"), LIMITS));

    private static DescriptorProto message(String name, String... fields) {
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(name);
        for (String text : fields) {
            String[] parts = text.split("[:?]", -1);
            FieldDescriptorProto.Builder field = message.addFieldBuilder()
                    .setName(parts[0])
                    .setNumber(message.getFieldCount())
                    .setType(FieldDescriptorProto.Type.TYPE_INT32);
            if (text.contains(":")) {
                field.setType(FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName(".t." + parts[1]);
            } else if (text.endsWith("?")) {
                field.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName("_" + parts[0]);
            }
        }
        return message.build();
    }

    private static FileDescriptorProto.Builder file(String name, DescriptorProto... messages) {
        return FileDescriptorProto.newBuilder()
                .setName(name)
                .setPackage("t")
                .setSyntax("proto3")
                .addAllMessageType(List.of(messages));
    }

    private static TreeSchema schema(OwnerOptions options, FileDescriptorProto.Builder... files) {
        FileDescriptorSet.Builder set = FileDescriptorSet.newBuilder();
        List.of(files).forEach(set::addFile);
        return TreeSchema.compile(
                TreeSchema.find(set.build(), "t.Root"),
                new Declarations(Map.of(), Map.of(), Map.of(), options, false, false));
    }

    private static TreeSchema ruled(FileDescriptorProto.Builder... files) {
        return schema(OwnerOptions.NONE.withUnique("t.Limits.cpu", true), files);
    }

    private static TreeSchema program(DescriptorProto... messages) {
        return schema(OwnerOptions.NONE, file("root", messages));
    }

    @Test
    void aRuleFollowsAFieldIntoAnotherTypeWhileItsOwnTypeRemains() {
        TreeSchema program = program(message("Root", "limits:Copy", "more"), LIMITS, message("Copy", "cores"));

        assertThat(CombinedSchemas.withOptionsOf(program, STORED).uniqueFields())
                .containsExactly("t.Copy.cores", "t.Limits.cpu");
        assertThat(CombinedSchemas.withMergedOptions(program, List.of(STORED), STORED, STORED)
                        .uniqueFields())
                .contains("t.Copy.cores");
    }

    @Test
    void typesWithDifferentRulesCannotBecomeOne() {
        TreeSchema stored = ruled(file("root", message("Root", "a:Limits", "b:Free"), LIMITS, message("Free", "cpu")));

        assertThatThrownBy(() -> CombinedSchemas.withOptionsOf(
                        program(message("Root", "a:Limits", "b:Limits", "more"), LIMITS), stored))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining("t.Free and t.Limits");
    }

    @Test
    void onlyAnUpgradeMakesAFieldWithARuleOptional() {
        TreeSchema optional = program(message("Root", "limits:Limits"), message("Limits", "cpu?"));

        assertThat(SchemaCompatibility.replaces(optional, STORED)).isFalse();
        assertThatThrownBy(() -> CombinedSchemas.withOptionsOf(optional, STORED))
                .hasMessageContainingAll("t.Limits.cpu", "optional");
        assertThat(CombinedSchemas.upgraded(STORED, optional).uniqueFields()).containsExactly("t.Limits.cpu");
        assertThat(SchemaCompatibility.haveSameRules(CombinedSchemas.upgraded(STORED, optional), STORED))
                .isFalse();
    }

    @Test
    void newFieldsAndNamesLeaveTheRulesTheSameUnlessTheyReachARule() {
        TreeSchema plain = program(message("Root", "bounds:Limits", "more"), message("Limits", "cores"));
        TreeSchema reaching = program(message("Root", "limits:Limits", "more:Limits"), LIMITS);
        TreeSchema wrapping = program(message("Root", "limits:Limits"), LIMITS, message("Box", "limits:Limits"));

        assertThat(SchemaCompatibility.haveSameRules(CombinedSchemas.withOptionsOf(plain, STORED), STORED))
                .isTrue();
        for (TreeSchema other : List.of(
                plain,
                CombinedSchemas.withOptionsOf(reaching, STORED),
                CombinedSchemas.withOptionsOf(wrapping, STORED))) {
            assertThat(SchemaCompatibility.haveSameRules(other, STORED)).isFalse();
        }
    }

    @Test
    void aTypeWithoutRulesStaysIfItHoldsOneWithRules() {
        TreeSchema stored = ruled(
                file("limits", LIMITS),
                file("box", message("Box", "limits:Limits")).addDependency("limits"),
                file("root", message("Root", "limits:Limits"))
                        .addDependency("limits")
                        .addDependency("box"));
        TreeSchema program = schema(
                OwnerOptions.NONE,
                file("limits", LIMITS),
                file("root", message("Root", "limits:Limits", "more")).addDependency("limits"));

        assertThat(CombinedSchemas.withOptionsOf(program, stored).root().anyTypes())
                .containsKey("t.Box");
    }
}
