package io.revtree.service.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests for the forms of YAML that other programs write: tags, escapes, keys, anchors and empty documents. */
class YamlFormsTest {

    private static final Descriptor FREE = Struct.getDescriptor();
    private static final Descriptor DEVICE = Device.getDescriptor();
    private static final Descriptor NETWORK = Network.getDescriptor();

    private final JsonCodec codec = new JsonCodec(NETWORK);

    private String read(String yaml, Descriptor type) {
        return codec.line(codec.read(new YamlText(yaml), type));
    }

    /** Checks that YAML reads as JSON, which is written with single quotes. */
    private void assertReads(String yaml, Descriptor type, String expected) {
        assertThat(read(yaml, type)).as(yaml).isEqualTo(expected.replace('\'', '"'));
    }

    private void assertRefused(String yaml, Descriptor type, String... parts) {
        assertThatThrownBy(() -> read(yaml, type))
                .as(yaml.substring(0, Math.min(yaml.length(), 200)))
                .isInstanceOf(InvalidJsonException.class)
                .hasMessageContainingAll(parts);
    }

    @Test
    void aLongNumberInFreeJsonIsRefusedInEveryNotation() {
        for (String number :
                List.of("9007199254740993", "+9007199254740993.", "0x20000000000001", "!!int '9007199254740993'")) {
            assertRefused("a: " + number, FREE, "line 1, column 4, $.a", "in quotes");
        }
    }

    @Test
    void aTagGivesItsTypeToAValueInAnyStyle() {
        assertReads(
                "[!!int '8080', !!float \"1.5\", !!float '2', !!bool 'true', !!null '', !!null '~', !!int '0x10', !!str 5, ! 5]",
                ListValue.getDescriptor(),
                "[8080,1.5,2,true,null,null,16,'5','5']");
        assertReads("a: !!int |\n  8080\nb: !!bool >\n  False\n", FREE, "{'a':8080,'b':false}");
        assertReads("vendor: !!null ~\nmodel: !!float '1.10'\nlabels: !!map", DEVICE, "{'model':'1.10'}");
        assertRefused("a: !!int '010'", FREE, "010 means one thing");
    }

    @Test
    void aValueThatContradictsItsTagIsRefused() {
        for (String value : List.of(
                "!!int abc",
                "!!int 1.5",
                "!!int ''",
                "!!int true",
                "!!float 'x'",
                "!!bool 1",
                "!!null x",
                "!!map x",
                "!!seq ''",
                "!!map []",
                "!!seq {}",
                "!!str []",
                "!!int {}",
                "!!null {}",
                "!!set []",
                "!!omap {}",
                "!!binary '?'",
                "!!timestamp soon",
                "!!merge x")) {
            String problem = "the value does not fit its tag " + value.substring(0, value.indexOf(' '));
            assertRefused("a: " + value, FREE, "line 1, column 4: " + problem);
            assertRefused("? " + value + "\n: a", FREE, "line 1, column 3: " + problem);
        }
        assertRefused("a: !!python/tuple [1]", FREE, "the tag !!python/tuple has no meaning here");
        assertRefused("a: !<int> 1", FREE, "the tag int has no meaning here");
    }

    @Test
    void theOtherTagsOfYamlAreReadAsTheirValues() {
        assertReads(
                "installed: !!timestamp '2026-01-31 12:00:00+00:00'\nimage_sha256: !!binary |\n  AAEC\n  Aw==\n",
                DEVICE,
                "{'installed':'2026-01-31T12:00:00Z','image_sha256':'AAECAw=='}");
        assertReads(
                "{a: !!set {x}, b: !!omap [x: 1], c: !!pairs [x: 1], d: !!value =, e: !!binary 1234, f: !!timestamp 2026-01-31}",
                FREE,
                "{'a':{'x':null},'b':[{'x':1}],'c':[{'x':1}],'d':'=','e':'1234','f':'2026-01-31'}");
    }

    @Test
    void theTagOfAKeyDecidesWhetherItMerges() {
        assertReads("{!!merge <<: {a: 1}}", FREE, "{'a':1}");
        assertReads("{'<<': 2, !!merge '<<': {a: 1}}", FREE, "{'<<':2,'a':1}");
        assertReads("{!!str <<: {a: 1}}", FREE, "{'<<':{'a':1}}");
    }

    @Test
    void twoMergeKeysMustNotDifferBecauseReadersDoOnWhichOneCounts() {
        assertReads("{<<: {a: 1, b: 1, c: x}, <<: {a: 2, c: x, d: 2}, a: 3}", FREE, "{'a':3,'b':1,'c':'x','d':2}");
        assertRefused("{<<: {a: 1}, <<: {a: 2}}", FREE, "column 18: \"a\" comes from two <<", "<<: [");
    }

    @Test
    void emptyDocumentsArePassedOver() {
        for (String yaml : List.of(
                "name: a\n---\n",
                "---\n---\nname: a",
                "---\n# Source: x\n---\nname: a\n...\n---\n# end\n...\n",
                "name: a\n--- null\n--- ~\n")) {
            assertReads(yaml, NETWORK, "{'name':'a'}");
        }
        assertRefused("---\n---\nnam: a\n---\n", NETWORK, "line 3, column 6, $.nam");
        assertRefused("---\n---\n[]\n---\n", NETWORK, "line 3, column 1, $ of");
        assertRefused("name: a\n---\n---\n{}", NETWORK, "line 3, column 1: a second document begins");
        assertRefused("name: a\n--- ''", NETWORK, "a second document begins");
    }

    @Test
    void aTextWithoutAValueIsRefusedAsEmpty() {
        for (String yaml : List.of("", " \n\n", "---\n", "---\n...\n---\n")) {
            assertRefused(yaml, NETWORK, "it is empty; write {} for a node without fields");
        }
        assertRefused("---\n# name: a\n", NETWORK, "nothing but comments");
    }

    private String text(String scalar) {
        return codec.read(new YamlText("name: " + scalar), NETWORK)
                .getField(NETWORK.findFieldByName("name"))
                .toString();
    }

    @Test
    void allEscapesAreReadBetweenDoubleQuotes() {
        assertThat(text("\"\\0\\a\\b\\t\\\t\\n\\v\\f\\r\\e\\ \\\"\\/\\\\\\N\\_\\L\\P\\x41\\u00e9\\U0001F600\\\n  z\""))
                .isEqualTo("\0\7\b\t\t\n\13\f\r\33 \"/\\\u0085\u00a0\u2028\u2029Aé😀z");
        assertThat(text("\"a \\L b\n  \\P\n  \\\\L\\\\\\L\\\n  \\L\\\t\n  c\""))
                .isEqualTo("a \u2028 b \u2029 \\L\\\u2028\u2028\t c");
        assertReads("{😀😀: \"\\L\", \"\\P\":1}", FREE, "{'😀😀':'\\u2028','\\u2029':1}");
    }

    @Test
    void aBackslashOutsideOfDoubleQuotesIsText() {
        assertThat(text("C:\\Logs\\Programs # \"\\L")).isEqualTo("C:\\Logs\\Programs");
        assertThat(text("'\"\\L\"'")).isEqualTo("\"\\L\"");
        assertThat(text("a \"\\L\"")).isEqualTo("a \"\\L\"");
        assertThat(text("|\n  \"\\P\\\t\"\n")).isEqualTo("\"\\P\\\t\"\n");
        assertThat(text("&a\\L # \"\\L\n  \"\\L\"")).isEqualTo("\u2028");
    }

    @Test
    void aFaultBehindAnEscapeHasItsOwnPositionAndCause() {
        assertRefused("{name: \"\\L\\L\", nam: a}", NETWORK, "line 1, column 21, $.nam");
        assertRefused("name: \"\\L\\q\"", NETWORK, "unknown escape character q", "single quotes");
        assertRefused("name: \"\\UFFFFFFFF\"", NETWORK, "line 1, column 10: not YAML: this escape is not");
        assertRefused("name: \"\\L", NETWORK, "end of stream");
    }

    @Test
    void aMemberAtTheTopCanHoldAnchorsAlone() {
        assertReads(
                "x-olt: &olt {vlan: 7}\n.more: {vendor: &v Acme}\ndevices: [{<<: *olt, vendor: *v}]",
                NETWORK,
                "{'devices':[{'vendor':'Acme','vlan':7}]}");
        assertReads("x-a: &a 1\nb: *a", FREE, "{'x-a':1,'b':1}");
        assertRefused("x-olt: {vlan: 7}", NETWORK, "has no field x-olt");
        assertRefused("devices: [{x-olt: &olt {vlan: 7}}]", NETWORK, "has no field x-olt");
        assertRefused("olt: &olt {vlan: 7}", NETWORK, "has no field olt", "name it x-olt");
    }

    @Test
    void anAliasMeansTheAnchorOfItsNameThatBeganLast() {
        assertReads("{a: &x [&x 1], b: *x}", FREE, "{'a':[1],'b':1}");
        assertRefused("{a: &x 1, b: &x [*x]}", FREE, "no anchor &x is complete before");
    }

    @Test
    void aliasesCannotNestDeeperThanATextCan() {
        StringBuilder yaml = new StringBuilder("a0: &a0 x\n");
        for (int i = 1; i < 30; i++) {
            yaml.append("a%d: &a%d %s*a%d%s\n".formatted(i, i, "[".repeat(600), i - 1, "]".repeat(600)));
        }
        assertRefused(yaml.toString(), NETWORK, "line 3", "nest deeper than 1000");
    }

    @Test
    void aShortTextCannotStandForMillionsOfValues() {
        StringBuilder yaml = new StringBuilder("x-0: &a0 []\n");
        for (int i = 1; i < 8; i++) {
            yaml.append("x-%d: &a%d [%s]\n".formatted(i, i, ("*a" + (i - 1) + ",").repeat(10)));
        }
        assertRefused(yaml.toString(), NETWORK, "aliases repeat more than");
    }

    @Test
    @Tag("ci")
    void longScalarsAreReadWhateverTheyResemble() {
        for (String text :
                List.of("1" + ":11".repeat(100_000) + "x", "1" + "_".repeat(300_000) + "x", "QUJD".repeat(1 << 20))) {
            assertThat(read("a: " + text, FREE)).hasSize(text.length() + "{'a':''}".length());
        }
    }

    @Test
    void aBlockAtTheEndOfATextGainsNoLineBreak() {
        Map.of(
                        "|\n  😀",
                        "😀",
                        ">\n  a\n  b",
                        "a b",
                        "|+\n  a",
                        "a",
                        "|-\n  a",
                        "a",
                        "|\n  a\n",
                        "a\n",
                        "|\n  a\n  ",
                        "a\n",
                        "|\n  a\n# end",
                        "a\n",
                        "|\n  a  ",
                        "a  ",
                        "|\n  a\n   ",
                        "a\n ",
                        "|+\n  a\n\n ",
                        "a\n\n")
                .forEach((block, value) -> assertThat(new YamlText("v: " + block)
                                .parse()
                                .getAsJsonObject()
                                .get("v")
                                .getAsString())
                        .as(block)
                        .isEqualTo(value));
    }
}
