package io.revtree.protovalidate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import build.buf.validate.FieldRules;
import build.buf.validate.StringRules;
import build.buf.validate.ValidateProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.ConfigRoot;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.protovalidate.samples.FaultyProtos.Children;
import io.revtree.protovalidate.samples.FaultyProtos.Holder;
import io.revtree.protovalidate.samples.FaultyProtos.Part;
import io.revtree.protovalidate.samples.FaultyProtos.Readings;
import io.revtree.protovalidate.samples.FaultyProtos.Values;
import io.revtree.protovalidate.samples.ProxyProtos.Sparse;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A schema is refused with all rules that cannot be enforced. */
class UnenforceableRulesTest {

    private static List<String> problemsOf(Message root) {
        InvalidSchemaException refusal = catchThrowableOfType(
                InvalidSchemaException.class, () -> Samples.treeWithRules(root).close());
        assertThat(refusal).isNotNull();
        return Stream.of(String.valueOf(refusal.getMessage()).split("(^|[;:] )values\\.\\w+\\.(?=[\\w.]+: )"))
                .skip(1)
                .toList();
    }

    private static void assertBegin(List<String> problems, String... beginnings) {
        assertThat(problems)
                .zipSatisfy(
                        List.of(beginnings),
                        (problem, beginning) -> assertThat(problem).startsWith(beginning));
    }

    @Test
    void mistakesInRulesAreListedWithTheirFields() {
        assertBegin(
                problemsOf(Values.getDefaultInstance()),
                "Values: Failed to compile expression misspelt: 1:5: undefined field 'nmae'",
                "Values: its oneof rule names missing, which is not a field",
                "Values.name: rules for int32 do not fit it; use those for string",
                "Values.syntax: Failed to compile expression syntax: 1:8: mismatched input",
                "Values.result: Expression outputs, wanted either bool or string",
                "Values.pattern: error parsing regexp",
                "Values.matches: error parsing regexp",
                "Values.items: rules for string do not fit its elements; use those for int32",
                "Values.keys: error parsing regexp",
                "Values.wrapper: rules for uint32 do not fit it; use those for int32",
                "Values.meaningless: the rule values.legacy.without_meaning has no expression",
                "Values.words: Failed to compile expression repeated.positive",
                "Values.parts: Failed to compile expression repeated.unique");
    }

    @Test
    void aRuleCannotReadChildren() {
        assertBegin(
                problemsOf(Children.getDefaultInstance()),
                "Children: rule loop reads the children in parts; use only size(this.parts) and has(this.parts)",
                "Children: rule inside reads the children in part;",
                "Children: rule whole uses this as a whole",
                "Children.parts: rule first reads the children in parts; use only size(this)",
                "Children.part: rule name reads the children in part; use only required",
                "Children.items: the rules of its items read the children",
                "Children.zero: IGNORE_IF_ZERO_VALUE on its items reads the children");
    }

    @Test
    void theSameRulesHoldInAPlainMessageAndTypesThatAreNeverCheckedDoNotCount() {
        Holder unnamed = Holder.newBuilder()
                .setPlain(Children.newBuilder().addItems(Part.getDefaultInstance()))
                .build();

        try (ConfigRoot tree = Samples.treeWithRules(Holder.getDefaultInstance())) {
            assertThat(Samples.brokenBy(tree, unnamed))
                    .containsExactlyInAnyOrder("plain inside", "plain.items[0] this.name != ''");
        }
    }

    @Test
    void aRuleCannotReadRealTimeFields() {
        assertBegin(
                problemsOf(Readings.getDefaultInstance()),
                "Readings: rule direct reads values.faulty.Readings.load, which is REAL_TIME",
                "Readings: rule nested reads values.faulty.Readings.Sensor.heat, which is REAL_TIME",
                "Readings: its rule counts load, which is REAL_TIME",
                "Readings.load: it is REAL_TIME");
    }

    @Test
    void noSparseHasNoTranslation() {
        assertBegin(problemsOf(Sparse.getDefaultInstance()), "Sparse.routes: no_sparse has no counterpart");
    }

    @Test
    void rulesThatTheLibraryDoesNotKnowAreRefused() {
        UnknownFieldSet.Field on =
                UnknownFieldSet.Field.newBuilder().addVarint(1).build();
        UnknownFieldSet newer = UnknownFieldSet.newBuilder().addField(900, on).build();
        UnknownFieldSet predefined =
                UnknownFieldSet.newBuilder().addField(1900, on).build();
        DescriptorProto.Builder type = DescriptorProto.newBuilder().setName("Future");
        addField(type, "a", FieldRules.newBuilder().setUnknownFields(newer));
        addField(
                type,
                "b",
                FieldRules.newBuilder().setString(StringRules.newBuilder().setUnknownFields(newer)));
        addField(
                type,
                "c",
                FieldRules.newBuilder().setString(StringRules.newBuilder().setUnknownFields(predefined)));
        FileDescriptorProto file = FileDescriptorProto.newBuilder()
                .setName("future.proto")
                .setPackage("values.future")
                .addDependency(ValidateProto.getDescriptor().getName())
                .addMessageType(type)
                .build();
        Descriptor future = BareTypes.link(file, List.of(ValidateProto.getDescriptor()))
                .getMessageTypes()
                .get(0);

        assertBegin(
                problemsOf(DynamicMessage.getDefaultInstance(future)),
                "Future.a: this release does not know the rule with number 900 in buf.validate.FieldRules",
                "Future.b: this release does not know the rule with number 900 in buf.validate.StringRules",
                "Future.c: the schema does not declare the predefined rule 1900 of buf.validate.StringRules");
    }

    private static void addField(DescriptorProto.Builder type, String name, FieldRules.Builder rules) {
        type.addField(FieldDescriptorProto.newBuilder()
                .setName(name)
                .setNumber(type.getFieldCount() + 1)
                .setType(FieldDescriptorProto.Type.TYPE_STRING)
                .setOptions(FieldOptions.newBuilder().setExtension(ValidateProto.field, rules.build())));
    }
}
