package io.revtree.internal.proto.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.revtree.sample.wellknown.WellKnown;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Merge patches of messages. The tests write ' for " and T/ for the beginning of a type's URL. */
class MergePatchTest {

    private static final JsonCodec CODEC = new JsonCodec(WellKnown.getDescriptor());

    private static final String PUMP = "'@type':'T/sample.wellknown.Pump'";
    private static final String KNOWN = "'@type':'T/sample.wellknown.WellKnown'";

    private static String json(String text) {
        return text.replace('\'', '"').replace("T/", "type.googleapis.com/");
    }

    private static String patched(String target, String patch) {
        Message message = CODEC.read(json(target), WellKnown.getDescriptor());
        return CODEC.line(CODEC.patch(message, JsonPart.parse("the patch", json(patch), Map.of(), () -> false)));
    }

    private static void assertPatched(String target, String patch, String result) {
        assertThat(JsonParser.parseString(patched(target, patch))).isEqualTo(JsonParser.parseString(json(result)));
    }

    private static void assertRefused(String target, String patch, String... message) {
        assertThatThrownBy(() -> patched(target, patch))
                .isInstanceOf(InvalidJsonException.class)
                .hasMessageContainingAll(message);
    }

    @Test
    void freeJsonIsPatchedAsTheRfcSays() {
        assertPatched(
                "{'struct':{'a':'b','c':{'d':'e','f':'g'},'l':[1,2],'s':'x'}}",
                "{'struct':{'a':'z','c':{'f':null},'l':[null],'s':{'t':{'u':null}}}}",
                "{'struct':{'a':'z','c':{'d':'e'},'l':[null],'s':{'t':{}}}}");
        assertPatched("{'value':1,'text':'a'}", "{'value':null}", "{'text':'a'}");
    }

    @Test
    void wholeNumbersKeepAllTheirDigits() {
        assertThat(patched("{'int64_value':'9007199254740993'}", "{'uint64Value':18446744073709551615}"))
                .contains("9007199254740993", "18446744073709551615");
    }

    @Test
    void aMemberOfAOneofDisplacesTheOthers() {
        assertPatched("{'text':'a'}", "{'boxed':'b'}", "{'boxed':'b'}");
        assertPatched("{'text':'a'}", "{'boxed':'b','text':null}", "{'boxed':'b'}");
        assertPatched("{'text':'a'}", "{'boxed':null}", "{'text':'a'}");
        assertPatched("{'free':{'a':1}}", "{'free':{'b':2}}", "{'free':{'a':1,'b':2}}");
        assertPatched("{'any':{" + KNOWN + ",'text':'a'}}", "{'any':{'free':1}}", "{'any':{" + KNOWN + ",'free':1}}");
        assertRefused("{'text':'a'}", "{'boxed':'b','text':'c'}", "$.text", "is set together with boxed");
    }

    @Test
    void aFieldHasEitherOfItsNamesButOnce() {
        assertPatched("{'bool_value':true}", "{'boolValue':null}", "{}");
        assertRefused("{}", "{'bool_value':true,'boolValue':null}", "given twice");
    }

    @Test
    void aNullForANameThatMeansNothingIsRefused() {
        assertRefused("{}", "{'txet':null}", "has no field txet");
        assertRefused("{}", "{'@text':null}", "has no field @text");
        assertRefused("{'empty':{}}", "{'empty':{'a':null}}", "has no field a");
        assertRefused("{'any':{" + PUMP + "}}", "{'any':{'knid':null}}", "$.any.knid", "has no field");
        assertRefused("{}", "{'value_by_number':{'one':null}}", "$.value_by_number.one", "whole number");
    }

    @Test
    void aKeyOfAMapIsFoundInAnySpellingButOnce() {
        assertPatched(
                "{'value_by_number':{'1':1,'2':2}}", "{'value_by_number':{'1.0':null}}", "{'value_by_number':{'2':2}}");
        assertRefused("{}", "{'value_by_number':{'1':1,'1.0':2}}", "same key");
    }

    @Test
    void theFieldsOfAnAnyAreThoseOfItsType() {
        String target = "{'any_by_name':{'a':{" + KNOWN + ",'bool_value':true,'int32_value':1}}}";
        assertPatched(
                target,
                "{'anyByName':{'a':{'boolValue':null,'int32Value':5}}}",
                "{'any_by_name':{'a':{" + KNOWN + ",'int32_value':5}}}");
        String nested = "{'any':{'@type':'T/google.protobuf.Any','value':{" + KNOWN + "%s}}}";
        assertPatched(
                nested.formatted(",'bool_value':true"), "{'any':{'value':{'boolValue':null}}}", nested.formatted(""));
    }

    @Test
    void anAnyThatGetsAnotherTypeKeepsTheFieldsThatBothHave() {
        String target = "{'any':{" + PUMP + ",'kind':'k'}}";
        assertPatched(target, "{'any':{" + KNOWN + ",'text':'t'}}", "{'any':{" + KNOWN + ",'text':'t'}}");
        assertPatched(target, "{'any':{'kind':null," + KNOWN + "}}", "{'any':{" + KNOWN + "}}");
        assertPatched(target, "{'any':{'kind':null,'@type':null}}", "{'any':{}}");
        assertRefused(target, "{'any':{'@type':null}}", "needs its type");
        assertRefused(target, "{'any':{'@type':'T/sample.Pmup'}}", "no type");
        assertPatched(
                "{'any':{'@type':'T/google.protobuf.Api','name':'n','version':'1'}}",
                "{'any':{'@type':'T/google.protobuf.Method'}}",
                "{'any':{'@type':'T/google.protobuf.Method','name':'n'}}");
    }

    @Test
    void theBytesBesideTheFieldsOfAnAnyDoNotOutliveThem() {
        // The field kind twice: "a", then "b".
        assertPatched("{'any':{" + PUMP + ",'@base64':'EgFhEgFi'}}", "{'any':{'kind':null}}", "{'any':{" + PUMP + "}}");
    }

    @Test
    void newBytesReplaceTheFieldsOfAnAny() {
        assertPatched(
                "{'any':{" + PUMP + ",'kind':'k'}}", "{'any':{'@base64':'EgFi'}}", "{'any':{" + PUMP + ",'kind':'b'}}");
    }

    @Test
    void aValueThatIsOnlyBytesIsReplacedAsAWhole() {
        String target = "{'any':{'@type':'T/other.Thing','@base64':'CAE='}}";
        assertRefused(target, "{'any':{'size':null}}", "$.any", "bytes");
        assertRefused(target, "{'any':{" + PUMP + ",'kind':'k'}}", "$.any", "bytes");
        assertPatched(target, "{'any':{" + PUMP + ",'kind':'k','@base64':null}}", "{'any':{" + PUMP + ",'kind':'k'}}");
        assertPatched(target, "{'any':{'@base64':'CAI='}}", target.replace("CAE=", "CAI="));
    }
}
