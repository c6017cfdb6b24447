package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.BoolValue;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.revtree.Rounds;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.RandomJsonMessages;
import io.revtree.sample.Everything;
import io.revtree.sample.edition.Modern;
import io.revtree.sample.old.Old;
import io.revtree.sample.wellknown.Pump;
import io.revtree.sample.wellknown.WellKnown;
import io.revtree.service.folder.JsonSchema;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JSON Schema for editors, judged by an independent validator and compared with the codec's own reader. */
class JsonSchemaTest {

    private static final int MESSAGES = Rounds.of(240);
    private static final SchemaRegistry VALIDATORS = SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_7,
            registry -> registry.schemaLoader(loader -> loader.fetchRemoteResources(false)));

    private static final Descriptor TYPE = WellKnown.getDescriptor();
    private static final JsonCodec CODEC = new JsonCodec(TYPE);
    private static final Schema PLAIN = schemaOf(CODEC, Set.of(), TYPE, List.of());
    private static final Schema SECRET = schemaOf(
            CODEC,
            TYPE.getFields().stream().map(field -> field.getFullName()).collect(Collectors.toSet()),
            TYPE,
            List.of());

    private static Schema schemaOf(
            JsonCodec codec, Set<String> secrets, Descriptor type, List<List<String>> elsewhere) {
        return VALIDATORS.getSchema(
                JsonSchema.of(codec, secrets, type, elsewhere).toString());
    }

    private static List<?> errors(Schema schema, String json) {
        return schema.validate(json(json), InputFormat.JSON);
    }

    private static String json(String text) {
        return text.replace('\'', '"').replace("URL/", "type.googleapis.com/");
    }

    static List<Message> prototypes() {
        return List.of(
                Everything.getDefaultInstance(),
                Old.getDefaultInstance(),
                Modern.getDefaultInstance(),
                WellKnown.getDefaultInstance(),
                Pump.getDefaultInstance());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("prototypes")
    void everyWrittenMessageIsValid(Message prototype) {
        JsonCodec codec = new JsonCodec(prototype.getDescriptorForType());
        Schema schema = schemaOf(codec, Set.of(), prototype.getDescriptorForType(), List.of());
        List<Message> packed = List.of(
                prototype,
                Struct.getDefaultInstance(),
                Duration.getDefaultInstance(),
                BoolValue.getDefaultInstance(),
                Empty.getDefaultInstance());
        for (int seed = 0; seed < MESSAGES; seed++) {
            String json = codec.whole(new RandomJsonMessages(seed, true, packed).message(prototype));
            assertThat(schema.validate(json, InputFormat.JSON))
                    .as("seed %d: %s", seed, json)
                    .isEmpty();
        }
    }

    @Test
    void theSchemaFollowsDraft7() {
        // The validator has this document in its jar.
        Schema draft = VALIDATORS.getSchema(SchemaLocation.of("http://json-schema.org/draft-07/schema#"));

        assertThat(draft.validate(
                        JsonSchema.of(CODEC, Set.of(), TYPE, List.of()).toString(), InputFormat.JSON))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'int64Value': 5, 'uint64_value': '18446744073709551615', 'int32_value': '-7'}",
                "{'double_value': '-Infinity', 'float_value': '1e3', 'bool_value': 'true'}",
                "{'string_value': 1.10, 'text': true}",
                "{'bytes_value': '-_8'}",
                "{'text': null, 'boxed': 'b'}",
                "{'timestamp': '2026-01-31 12:00:00.5+01:00', 'duration': '-0.25s', 'fieldMask': 'a,bC'}",
                "{'any': null, 'anys': null, 'any_by_name': null, 'duration': null, 'empty': null, 'text': null}",
                "{'value_by_number': {'-1': [null, {}]}, 'null_value_by_bool': {'true': 'NULL_VALUE'}}",
                "{'any': {'@type': 'example.org/sample.wellknown.Pump', 'category': 'a'}}",
                "{'any': {'@type': 'URL/no.Such', '@base64': 'AA=='}}",
            })
    void otherSpellingsThatTheReaderTakesAreValid(String json) {
        assertThat(CODEC.read(json(json), TYPE)).isNotNull();
        assertThat(errors(PLAIN, json)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'txet': 'a'}",
                "{'empty': {'x-a': 1}}",
                "{'text': ['a', 'b']}",
                "{'text': 'a', 'boxed': 'b'}",
                "{'int32_value': 2147483648}",
                "{'int32Value': 1.5}",
                "{'uint32_value': -1}",
                "{'uint64_value': '-1'}",
                "{'double_value': 'fast'}",
                "{'bool_value': 'yes'}",
                "{'bytes_value': 'not base64'}",
                "{'null_value': 'NUL_VALUE'}",
                "{'duration': '5m'}",
                "{'duration': {'seconds': 5}}",
                "{'timestamp': '2026-01-31'}",
                "{'timestamps': '2026-01-31T12:00:00Z'}",
                "{'struct': []}",
                "{'list': {}}",
                "{'value_by_number': {'one': 1}}",
                "{'any': {'kind': 'a'}}",
                "{'any': {'@type': 'URL/sample.wellknown.Pmup'}}",
                "{'any': {'@type': 'sample.wellknown.Pump'}}",
                "{'any': {'@type': 'URL/sample.wellknown.Pump', 'backup': {'knid': 'a'}}}",
                "{'any': {'@type': 'URL/google.protobuf.Duration', 'value': '5m'}}",
            })
    void mistakesThatTheReaderRefusesAreInvalid(String json) {
        assertThatThrownBy(() -> CODEC.read(json(json), TYPE)).isInstanceOf(InvalidJsonException.class);
        assertThat(errors(PLAIN, json)).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'text': '%s'}",
                "{'stringValue': '%s'}",
                "{'struct': {'a': [1, {'b': '%s'}]}}",
                "{'any': {'@type': 'URL/sample.wellknown.Pump', 'backup': {'kind': '%s'}}, 'field_mask': 'a'}",
            })
    void textsAtAndBelowASecretFieldMustBeSealedOrEmpty(String json) {
        assertThat(errors(SECRET, json.formatted("revtree:sealed:2c370bbb:5e1d4a3d:4:Pssa")))
                .isEmpty();
        assertThat(errors(SECRET, json.formatted(""))).isEmpty();
        assertThat(errors(SECRET, json.formatted("hunter2"))).isNotEmpty();
        assertThat(errors(PLAIN, json.formatted("hunter2"))).isEmpty();
    }

    @Test
    void secretBytesMustBeTheBase64OfASealedText() {
        assertThat(errors(SECRET, "{'bytes_value': 'cmV2dHJlZTpzZWFsZWQ6MmMz'}"))
                .isEmpty();
        assertThat(errors(SECRET, "{'bytes_value': 'aHVudGVyMg=='}")).isNotEmpty();
    }

    @Test
    void aFieldThatStandsElsewhereIsInvalidAtItsPlaceAlone() {
        Schema schema = schemaOf(CODEC, Set.of(), Pump.getDescriptor(), List.of(List.of("backup", "kind")));

        assertThat(errors(schema, "{'kind': 'a', 'backup': {'backup': {'kind': 'a'}}}"))
                .isEmpty();
        assertThat(errors(schema, "{'backup': {'kind': 'a'}}")).isNotEmpty();
    }

    @Test
    void theMergeKeyOfYamlIsValidAmongNumbers() {
        assertThat(errors(PLAIN, "{'value_by_number': {'<<': {}, '1': 1}}")).isEmpty();
    }

    @Test
    void nullBesideAMemberOfAOneofIsValidUnlessItIsAValue() {
        for (var member : TYPE.findFieldByName("text").getRealContainingOneof().getFields()) {
            String json = "{'text': 'a', '" + member.getName() + "': null}";
            if (!member.getName().equals("text")) {
                assertThat(errors(PLAIN, json).isEmpty())
                        .as(json)
                        .isEqualTo(catchThrowable(() -> CODEC.read(json(json), TYPE)) == null);
            }
        }
    }
}
