package io.revtree.internal.proto.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.FieldMask;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import io.revtree.sample.Everything;
import io.revtree.sample.Flow;
import io.revtree.sample.LogLevel;
import io.revtree.sample.old.Old;
import io.revtree.sample.old.OldProto;
import io.revtree.sample.old.Tone;
import io.revtree.sample.wellknown.Pump;
import io.revtree.sample.wellknown.WellKnown;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests values that have no JSON representation, or several. */
class JsonCodecTest {

    private static final String URL = "type.googleapis.com/";

    private static final JsonCodec CODEC = new JsonCodec(WellKnown.getDescriptor());
    private static final JsonCodec OLD = new JsonCodec(Old.getDescriptor());

    private static final UnknownFieldSet MORE = UnknownFieldSet.newBuilder()
            .addField(100, UnknownFieldSet.Field.newBuilder().addVarint(7).build())
            .build();

    private static void assertShown(Message message, String json) {
        JsonCodec codec = new JsonCodec(message.getDescriptorForType());
        assertThat(codec.line(message)).isEqualTo(json);
        assertThat(codec.element(message)).hasToString(json);
        assertThat(codec.read(json, message.getDescriptorForType()).toByteString())
                .isEqualTo(message.toByteString());
    }

    private static void assertShown(WellKnown.Builder message, String json) {
        assertShown(message.build(), json);
    }

    private static String opaque(String type, ByteString bytes) {
        return "{\"@type\":\"" + type + "\",\"@base64\":" + Scalars.json(bytes) + "}";
    }

    private static String opaque(Message message) {
        return opaque(URL + message.getDescriptorForType().getFullName(), message.toByteString());
    }

    @Test
    void aTimeOutOfRangeIsShownByItsTypeAndBytesBesideSoundValues() {
        Timestamp milliseconds =
                Timestamp.newBuilder().setSeconds(1_767_323_045_000L).build();
        Timestamp sound = Timestamp.newBuilder().setSeconds(1_767_323_045L).build();
        assertShown(
                WellKnown.newBuilder().addTimestamps(milliseconds).addTimestamps(sound),
                "{\"timestamps\":[" + opaque(milliseconds) + ",\"2026-01-02T03:04:05Z\"]}");
    }

    @Test
    void aTimeIsReadAsProtobufReadsIt() throws InvalidProtocolBufferException {
        for (String time : List.of(
                "0001-01-01T00:00:00Z",
                "9999-12-31T23:59:59.999999999Z",
                "2024-02-29T12:00:00.5+05:30",
                "1969-12-31T23:59:59.000001-01:00")) {
            String json = "{\"timestamp\": \"" + time + "\"}";
            WellKnown.Builder expected = WellKnown.newBuilder();
            JsonFormat.parser().merge(json, expected);
            assertThat(CODEC.read(json, WellKnown.getDescriptor()).toByteString())
                    .isEqualTo(expected.build().toByteString());
        }
    }

    @Test
    void aValueThatJsonLacksIsWrittenAsBytes() {
        Value nan = Value.newBuilder().setNumberValue(Double.NaN).build();
        Value port = Value.newBuilder().setNumberValue(8080).build();
        Value nothing = Value.getDefaultInstance();
        assertShown(
                WellKnown.newBuilder()
                        .setStruct(Struct.newBuilder()
                                .putFields("load", nan)
                                .putFields("port", port)
                                .putFields("x", nothing)),
                "{\"struct\":{\"load\":" + opaque(nan) + ",\"port\":8080,\"x\":" + opaque(nothing) + "}}");
    }

    @Test
    void aWholeNumberInFreeJsonHasNoFraction() {
        for (Map.Entry<Double, String> number : Map.of(
                        8080.0,
                        "8080",
                        -3.0,
                        "-3",
                        0.5,
                        "0.5",
                        -0.0,
                        "-0.0",
                        9_007_199_254_740_991.0,
                        "9007199254740991",
                        1e300,
                        "1.0E300")
                .entrySet()) {
            Value value = Value.newBuilder().setNumberValue(number.getKey()).build();
            assertShown(WellKnown.newBuilder().setValue(value), "{\"value\":" + number.getValue() + "}");
        }
    }

    @Test
    void freeJsonThatLooksLikeTheFormOfAnotherValueIsNotMistakenForOne() {
        Struct struct = Struct.newBuilder()
                .putFields(
                        "@type",
                        Value.newBuilder()
                                .setStringValue(URL + "google.protobuf.Value")
                                .build())
                .putFields("@base64", Value.newBuilder().setStringValue("AA==").build())
                .build();
        assertShown(WellKnown.newBuilder().setStruct(struct), "{\"struct\":" + opaque(struct) + "}");
    }

    @Test
    void aFreeListWithUnknownFieldsStaysAList() {
        ListValue list = ListValue.newBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().mergeVarintField(9, 1).build())
                .build();
        Struct.Builder struct = Struct.newBuilder()
                .putFields("a", Value.newBuilder().setListValue(list).build());
        assertShown(WellKnown.newBuilder().setStruct(struct), "{\"struct\":{\"a\":" + opaque(list) + "}}");
    }

    @Test
    void namesInAFieldMaskAreNotChanged() {
        assertShown(masked("ether_type", "vlan"), "{\"field_mask\":\"etherType,vlan\"}");
        assertShown(masked("line_2", "vlan"), "{\"field_mask\":\"line_2,vlan\"}");
        assertShown(masked("Vlan"), "{\"field_mask\":" + opaque(masked("Vlan").getFieldMask()) + "}");
    }

    private static WellKnown.Builder masked(String... paths) {
        return WellKnown.newBuilder().setFieldMask(FieldMask.newBuilder().addAllPaths(List.of(paths)));
    }

    @Test
    void anAnyShowsItsContentOfWhateverWellKnownType() {
        assertShown(
                WellKnown.newBuilder().setAny(Any.pack(StringValue.of("hello"))),
                "{\"any\":{\"@type\":\"" + URL + "google.protobuf.StringValue\",\"value\":\"hello\"}}");
    }

    @Test
    void anAnyOfATypeThatTheSchemaLacksShowsItsBytes() {
        Any stranger = Any.newBuilder()
                .setTypeUrl(URL + "no.Such")
                .setValue(ByteString.copyFromUtf8("?"))
                .build();
        assertShown(
                WellKnown.newBuilder().setAny(stranger),
                "{\"any\":" + opaque(URL + "no.Such", stranger.getValue()) + "}");
    }

    @Test
    void anAnyWrittenInAnotherOrderShowsItsContentAndKeepsItsBytesUntilAFieldIsEdited()
            throws InvalidProtocolBufferException {
        ByteString first = Flow.newBuilder().setCookie(1).build().toByteString();
        ByteString second = Flow.newBuilder().setPriority(2).build().toByteString();
        Everything message = Everything.newBuilder()
                .setAny(Any.newBuilder().setTypeUrl(URL + "sample.Flow").setValue(second.concat(first)))
                .build();
        String json = "{\"any\":{\"@type\":\"" + URL + "sample.Flow\",\"cookie\":\"1\",\"priority\":2,\"@base64\":"
                + Scalars.json(second.concat(first)) + "}}";
        assertShown(message, json);

        JsonCodec codec = new JsonCodec(Everything.getDescriptor());
        assertThat(any(codec, json.replace("\"priority\":2", "\"priority\":3")))
                .isEqualTo(
                        Any.pack(Flow.newBuilder().setCookie(1).setPriority(3).build()));
        String sorted = json.replace("\"cookie\":\"1\",\"priority\":2", "\"priority\":2.0,\"cookie\":\"1\"");
        assertThat(any(codec, sorted)).isEqualTo(message.getAny());
    }

    private static Any any(JsonCodec codec, String json) throws InvalidProtocolBufferException {
        return Everything.parseFrom(codec.read(json, Everything.getDescriptor()).toByteString())
                .getAny();
    }

    @Test
    void anysWithinAnysWithoutEndAreShownAsFarAsPeopleRead() {
        Any any = Any.getDefaultInstance();
        for (int i = 0; i < 2_000; i++) {
            any = Any.pack(any);
        }
        WellKnown message = WellKnown.newBuilder().setAny(any).build();
        assertThat(CODEC.line(message)).contains("\"@base64\"").hasSizeLessThan(500_000);
        assertThat(CODEC.element(message).toString()).isEqualTo(CODEC.line(message));
    }

    @Test
    void messagesThatNestAsDeeplyAsATreeAllowsReadBack() {
        Everything message = Everything.getDefaultInstance();
        for (int i = 0; i < 99; i++) {
            message = Everything.newBuilder().addSeveral(message).build();
        }
        assertShown(message, "{\"several\":[".repeat(99) + "{}" + "]}".repeat(99));
    }

    @Test
    void fieldsThatTheSchemaLacksAreKeptInListsToo() {
        Pump pump = Pump.newBuilder().setType("a").setUnknownFields(MORE).build();
        assertShown(pump, "{\"type\":\"a\",\"@unknown\":\"oAYH\"}");
        assertShown(
                Everything.newBuilder()
                        .addSeveral(Everything.newBuilder().setAnInt32(5).setUnknownFields(MORE))
                        .build(),
                "{\"several\":[{\"an_int32\":5,\"@unknown\":\"oAYH\"}]}");
    }

    @Test
    void extensionsAreKeptWithoutAName() {
        Old old = Old.newBuilder()
                .setCount(1)
                .setExtension(OldProto.remark, "x")
                .setUnknownFields(MORE.toBuilder()
                        .clear()
                        .addField(
                                150,
                                UnknownFieldSet.Field.newBuilder().addVarint(7).build())
                        .build())
                .build();
        Message read = OLD.read(OLD.line(old), Old.getDescriptor());
        assertThat(read.getUnknownFields().asMap()).containsOnlyKeys(100, 150);
        assertThat(read.toByteString()).isEqualTo(old.toByteString());
    }

    @Test
    void aMapEntryWithAValueThatItsEnumDoesNotKnowIsKeptBesideTheOthers() throws InvalidProtocolBufferException {
        // tone_by_name: {"a": 5}
        ByteString odd = ByteString.copyFrom(new byte[] {0x3a, 5, 0x0a, 1, 'a', 0x10, 5});
        ByteString wire = Old.newBuilder()
                .setCount(1)
                .putToneByName("b", Tone.TONE_LOW)
                .build()
                .toByteString()
                .concat(odd);
        Message old = com.google.protobuf.DynamicMessage.newBuilder(Old.getDescriptor())
                .mergeFrom(wire)
                .buildPartial();
        String json = "{\"count\":1,\"tone_by_name\":{\"b\":\"TONE_LOW\"},\"@unknown\":" + Scalars.json(odd) + "}";
        assertThat(OLD.line(old)).isEqualTo(json);
        assertThat(OLD.read(json, Old.getDescriptor()).toByteString()).isEqualTo(wire);
    }

    @Test
    void aNumberThatIsNoneKeepsItsBits() {
        double other = Double.longBitsToDouble(0x7ff8000000000001L);
        assertShown(
                Everything.newBuilder().addDoubles(Double.NaN).addDoubles(other).build(),
                "{\"doubles\":[\"NaN\",{\"@type\":\"double\",\"@base64\":\"AQAAAAAA+H8=\"}]}");
    }

    @Test
    void requiredFieldsMayBeMissingAsInATree() {
        assertShown(
                Old.newBuilder()
                        .setText("x")
                        .putOlds(1, Old.newBuilder().setText("y").buildPartial())
                        .buildPartial(),
                "{\"text\":\"x\",\"olds\":{\"1\":{\"text\":\"y\"}}}");
    }

    @Test
    void aWholeMessageHasItsRequiredFieldsOrNullForThem() {
        Old old = Old.newBuilder()
                .setText("x")
                .putOlds(1, Old.newBuilder().setCount(5).buildPartial())
                .buildPartial();
        String json = OLD.whole(old);
        assertThat(JsonParser.parseString(json))
                .isEqualTo(JsonParser.parseString("{\"text\":\"x\",\"olds\":{\"1\":{\"count\":5}},\"count\":null}"));
        assertThat(OLD.readWhole(json, Old.getDescriptor()).toByteString()).isEqualTo(old.toByteString());
        assertThatThrownBy(() -> OLD.readWhole("{\"count\":5,\n\"olds\":{\"1\":{}}}", Old.getDescriptor()))
                .isInstanceOf(InvalidJsonException.class)
                .hasMessage("line 2, $.olds.1 of sample.old.Old: the required field count is missing; "
                        + "give it, or null to leave it unset");
    }

    @Test
    void usersTextIsEscapedWhereJsonDemandsIt() {
        assertShown(
                Everything.newBuilder()
                        .setAString("http://h/?a=1&b='<2>'\"\\\n\u0001é😀")
                        .build(),
                "{\"a_string\":\"http://h/?a=1&b='<2>'\\\"\\\\\\n\\u0001é😀\"}");
        assertThat(CODEC.line(Everything.newBuilder()
                        .setAString("\uD83D \uDE00\u2028")
                        .build()))
                .isEqualTo("{\"a_string\":\"\\ud83d \\ude00\\u2028\"}");
    }

    @Test
    void prettyTextIsLaidOutAsProtobufDoesIt() throws InvalidProtocolBufferException {
        Everything message = Everything.newBuilder()
                .setAnInt32(1)
                .setNested(Everything.getDefaultInstance())
                .addStrings("a")
                .addStrings("b")
                .addSeveral(Everything.newBuilder().setABool(true))
                .addSeveral(Everything.newBuilder().putLabels("a", "b").putLabels("c", "d"))
                .addLevels(LogLevel.ERROR)
                .build();
        assertThat(CODEC.pretty(message))
                .isEqualTo(JsonFormat.printer().preservingProtoFieldNames().print(message));
    }

    @Test
    void aProtoNameGoesBeforeAnotherFieldsJsonName() {
        assertShown(
                Pump.newBuilder()
                        .setType("a")
                        .setKind("b")
                        .setBackup(Pump.newBuilder().setType("c"))
                        .build(),
                "{\"type\":\"a\",\"kind\":\"b\",\"backup\":{\"type\":\"c\"}}");
        assertThat(CODEC.read("{\"category\": \"T\"}", Pump.getDescriptor()).toByteString())
                .isEqualTo(Pump.newBuilder().setType("T").build().toByteString());
    }

    private static void assertRefused(Message type, String json, String... parts) {
        assertThatThrownBy(() -> CODEC.read(json, type.getDescriptorForType()))
                .as(json)
                .isInstanceOf(InvalidJsonException.class)
                .hasMessageContainingAll(parts);
    }

    @Test
    void duplicatesAreRefused() {
        assertRefused(
                Pump.getDefaultInstance(),
                "{\"type\": \"a\",\n\"category\": \"b\"}",
                "line 2, $.category of sample.wellknown.Pump: the field type is given twice");
        assertRefused(Pump.getDefaultInstance(), "{\"type\": \"a\", \"@unknown\": \"CgFi\"}", "$.type", "given twice");
        assertRefused(
                Everything.getDefaultInstance(), "{\"name\": \"a\", \"code\": 5}", "$.code", "together with name");
        assertRefused(
                Everything.getDefaultInstance(),
                "{\"nested\":\n{\"a_string\": \"a\", \"a_string\": \"b\"}}",
                "line 2: \"a_string\" occurs twice");
    }

    @Test
    void aKeyThatStandsTwiceInAMapOrInFreeJsonIsRefused() {
        Everything every = Everything.getDefaultInstance();
        assertRefused(every, "{\"labels\": {\"a\": \"x\",\n\"a\": \"y\"}}", "line 2: \"a\" occurs twice");
        for (String one : List.of("1.0", "01", "+1", "1e0")) {
            assertRefused(
                    every,
                    "{\"by_fixed32\": {\"1\": 5,\n\"" + one + "\": 6}}",
                    "line 2, $.by_fixed32." + one,
                    "is the same key as \"1\"; give each key once");
        }
        WellKnown known = WellKnown.getDefaultInstance();
        assertRefused(known, "{\"struct\": {\"a\": 1, \"a\": 2}}", "\"a\" occurs twice");
        assertRefused(known, "{\"value\": [{\"b\": {\"a\": 1, \"a\": 2}}]}", "\"a\" occurs twice");
    }

    @Test
    void anUnfitValueIsRefusedWithItsPlaceAndTheExpectedForm() {
        Everything every = Everything.getDefaultInstance();
        assertRefused(
                every,
                "{\"several\": [{}, {\"colour\": 1}]}",
                "$.several[1].colour",
                "no field colour; it has an_int32,");
        assertRefused(every, "{\"a_uint32\": -1}", "$.a_uint32", "-1 is not a whole number from 0 to 4294967295");
        assertRefused(every, "{\"an_int32\": 1e999999999}", "$.an_int32", "not a whole number");
        assertRefused(every, "{\"a_double\": \"1d\"}", "$.a_double", "\"1d\" is not a number");
        assertRefused(every, "{\"a_double\": 1e999}", "$.a_double", "not a number that a double can hold");
        assertRefused(every, "{\"a_bool\": \"yes\"}", "$.a_bool", "neither true nor false");
        assertRefused(every, "{\"an_enum\": \"LOUD\"}", "$.an_enum", "it has DEBUG, INFO,");
        assertRefused(every, "{\"some_bytes\": \"???\"}", "$.some_bytes", "not base64");
        assertRefused(every, "{\"a_string\": \"\\ud800\"}", "$.a_string", "half a character");
        assertRefused(every, "{\"a_string\": {}}", "$.a_string", "a single value belongs");
        assertRefused(every, "{\"strings\": \"a\"}", "$.strings", "a list belongs");
        assertRefused(every, "{\"strings\": [\"a\", null]}", "$.strings[1]", "null");
        assertRefused(every, "{\"nested\": 5}", "$.nested", "an object belongs");
        assertRefused(every, "{\"@unknown\": \"CA==\"}", "$.@unknown", "bytes that are not protobuf fields");

        WellKnown known = WellKnown.getDefaultInstance();
        assertRefused(known, "{\"timestamp\": \"yesterday\"}", "$.timestamp", "2026-01-31T12:00:00Z");
        assertRefused(known, "{\"timestamp\": \"2026-02-30T12:00:00Z\"}", "$.timestamp", "is not a time");
        assertRefused(known, "{\"duration\": 5}", "$.duration", "\"5s\"");
        assertRefused(known, "{\"struct\": {\"a\": [1e999]}}", "$.struct.a[0]", "double");
        assertRefused(
                known,
                "{\"struct\": " + "{\"a\":".repeat(40) + "1" + "}".repeat(41),
                "$.struct ",
                "33 nested objects of free JSON");
        assertRefused(
                known,
                "{\"struct\": " + "{\"a\":".repeat(900) + "1" + "}".repeat(901),
                "$.struct.a.a",
                "33 nested objects");
        assertRefused(known, "{\"any\": {\"@type\": \"x/no.Such\"}}", "$.any", "no type for x/no.Such");
        assertRefused(known, "{\"any\": {\"value\": 5}}", "$.any", "\"@type\"");
        assertRefused(
                known,
                "{\"any\": {\"@type\": \"" + URL + "sample.wellknown.Pump\", \"type\": [1, 2]}}",
                "$.any.type",
                "a single value belongs");
    }
}
