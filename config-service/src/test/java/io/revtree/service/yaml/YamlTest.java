package io.revtree.service.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.NullValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.Value;
import io.revtree.examples.Inventory;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.XgsSettings;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Tests for reading and printing YAML with dynamic messages. */
class YamlTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private final JsonCodec codec = new JsonCodec(Network.getDescriptor());

    private Message read(String yaml, Descriptor type) {
        return codec.read(new YamlText(yaml), type);
    }

    private String printed(Message message) {
        YamlWriter yaml = new YamlWriter();
        codec.write(message, false, yaml);
        return yaml + "\n";
    }

    private void assertReads(String yaml, Message expected) {
        assertThat(read(yaml, expected.getDescriptorForType()).toByteString())
                .as(yaml)
                .isEqualTo(expected.toByteString());
    }

    private void assertRefused(String yaml, Descriptor type, String... parts) {
        assertThatThrownBy(() -> read(yaml, type))
                .as(yaml.substring(0, Math.min(yaml.length(), 200)))
                .isInstanceOf(InvalidJsonException.class)
                .hasMessageStartingWith("line ")
                .hasMessageContainingAll(parts);
    }

    @Test
    @Tag("ci")
    void theInventoryIsPrintedAndReadWithoutLoss() {
        Message inventory = Inventory.network();
        assertReads(printed(inventory), inventory);
    }

    @Test
    void aNodeIsPrintedInTheUsualLayout() {
        Message device = codec.read(JsonSource.ofJson("""
                {"id": "olt-01", "kind": "OLT", "vlan": 7, "labels": {"site": "Faro", "on": "1.10"},
                 "installed": "2026-01-31T12:00:00Z", "vendor": "first line\\nsecond: line",
                 "ports": [{"port_no": 1, "label": "a b"}, {"port_no": 2}, {}]}
                """), Device.getDescriptor());
        assertThat(printed(device)).isEqualTo("""
                id: olt-01
                kind: OLT
                vendor: |-
                  first line
                  second: line
                vlan: 7
                labels:
                  site: Faro
                  "on": "1.10"
                installed: "2026-01-31T12:00:00Z"
                ports:
                - port_no: 1
                  label: a b
                - port_no: 2
                - {}
                """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "no",
                "yes",
                "on",
                "y",
                "true",
                "1.10",
                "0777",
                "0x1F",
                "1e3",
                "1_000",
                "11:22:33:44:55:10",
                "2026-01-02",
                "~",
                "Null",
                ".inf",
                "a: b",
                "<<",
                "=",
                "- a",
                "# a",
                "*a",
                "&a",
                "!a",
                "%a",
                "@a",
                "|",
                "[a]",
                "{a}",
                " a",
                "a ",
                "\"a\"",
                "'a'",
                "?",
                "a #b",
                "a:",
                "---",
                "...",
                "\t",
                "a\n",
                "a\n\n",
                "\na",
                "a\n b\n",
                "a \nb",
                "a\r\nb",
                "\u0085",
                "\u2028",
                "\ufeff",
                "\u00a0",
                "\u007f",
                "\u0001",
                "é",
                "😀",
                "“a”",
                "\uffff"
            })
    void aTextStaysTheSameForAllReaders(String text) {
        Device device = Device.newBuilder()
                .setVendor(text)
                .putLabels(text, text)
                .putLabels("x", text)
                .build();
        String yaml = printed(device);
        assertReads(yaml, device);
        assertThat(readByAnother(yaml))
                .as(yaml)
                .isEqualTo(Map.of("vendor", text, "labels", Map.of(text, text, "x", text)));
    }

    /** Reads YAML 1.1, as most programs do, from a file with an end of its last line. */
    private static Object readByAnother(String yaml) {
        return new Yaml(new SafeConstructor(new LoaderOptions())).load(yaml);
    }

    @Test
    void aTextWithoutQuotesIsReadAsItIsWritten() {
        assertReads(
                """
                id: no
                vendor: 1.10
                serial_number: 0777
                mac_address: 11:22:33:44:55:10
                labels:
                  1: ~
                  null: 2026-01-02
                  yes: True
                  x: 1e3
                  y: # nothing is no text, so that the entry needs quotes
                    ""
                """,
                Device.newBuilder()
                        .setId("no")
                        .setVendor("1.10")
                        .setSerialNumber("0777")
                        .setMacAddress("11:22:33:44:55:10")
                        .putLabels("1", "~")
                        .putLabels("null", "2026-01-02")
                        .putLabels("yes", "True")
                        .putLabels("x", "1e3")
                        .putLabels("y", "")
                        .build());
    }

    @Test
    void otherFieldsTakeWhatAllVersionsOfYamlAgreeOn() {
        assertReads(
                "vlan: 0x1F\nvendor: null\nserial_number:",
                Device.newBuilder().setVlan(31).build());
        assertReads("vlan: ~\nkind: ~\ninstalled: ~", Device.getDefaultInstance());
        assertReads(
                "installed: 2026-01-31 12:00:00Z",
                Device.newBuilder()
                        .setInstalled(Timestamp.newBuilder().setSeconds(1_769_860_800L))
                        .build());
        assertReads(
                "strict_ranging: True",
                XgsSettings.newBuilder().setStrictRanging(true).build());
        assertRefused("strict_ranging: yes", XgsSettings.getDescriptor(), "yes means one thing in YAML 1.1", "true");
        assertRefused("vlan: 0777", Device.getDescriptor(), "line 1, column 7, $.vlan of access.Device: 0777 means");
        assertRefused("vlan: 1_000", Device.getDescriptor(), "1_000 means");
        assertRefused("vlan: many", Device.getDescriptor(), "\"many\" is not a whole number");
    }

    @Test
    void freeJsonHasTheTypesOfYaml() {
        assertThat(codec.line(read(
                        "{a: 1.10, b: true, c: text, d: ~, e: 2026-01-02, f: \"5\", g: .5, h: 0x10, i: False, j: 12e3}",
                        Struct.getDescriptor())))
                .isEqualTo(
                        "{\"a\":1.1,\"b\":true,\"c\":\"text\",\"d\":null,\"e\":\"2026-01-02\",\"f\":\"5\",\"g\":0.5,\"h\":16,"
                                + "\"i\":false,\"j\":12000}");
        for (String ambiguous : List.of("no", "Off", "0777", "0o17", "1_000", "12:30:45", "0b11")) {
            assertRefused("a: " + ambiguous, Struct.getDescriptor(), "$.a of", ambiguous + " means one thing");
        }
        assertRefused("a: .inf", Struct.getDescriptor(), "$.a of", "free JSON");
    }

    @Test
    @Tag("ci")
    void jsonIsReadAsYaml() {
        assertReads(Inventory.json(), Inventory.network());
        assertReads(
                "{\n\t\"name\":\"a\\/\\u00e9\"\n}",
                Network.newBuilder().setName("a/é").build());
    }

    @Test
    void aliasesAreCopiesAndTheMergeKeyAddsTheirMembers() {
        assertReads(
                """
                # Both get the same VLAN.
                devices:
                - &olt
                  id: a
                  vlan: 7
                  labels: {site: Faro}
                - <<: *olt
                  id: b
                - {<<: [*olt, {id: x, vendor: v}], id: c, vlan: 8}
                """,
                Network.newBuilder()
                        .addDevices(device("a").setVlan(7))
                        .addDevices(device("b").setVlan(7))
                        .addDevices(device("c").setVlan(8).setVendor("v"))
                        .build());
        assertRefused("name: *a", Network.getDescriptor(), "line 1, column 7: no anchor &a");
        assertRefused("devices: &a [*a]", Network.getDescriptor(), "no anchor &a is complete before");
        assertRefused("<<: 5", Network.getDescriptor(), "<< takes a mapping");
        assertRefused(
                "devices:\n- &a {vlan: x}\n- *a", Network.getDescriptor(), "line 2, column 13, $.devices[0].vlan");
    }

    private static Device.Builder device(String id) {
        return Device.newBuilder().setId(id).putLabels("site", "Faro");
    }

    @Test
    void aFaultInACopyHasThePositionOfItsAlias() {
        assertRefused(
                "adapters:\n- &a {id: x, version: 1.0}\ndevices:\n- *a",
                Network.getDescriptor(),
                "line 4, column 3, $.devices[0].version of access.Network: ");
    }

    @Test
    void aliasesThatMultiplyAreRefused() {
        StringBuilder laughs = new StringBuilder("a0: &a0 " + "lol".repeat(100) + "\n");
        for (int i = 1; i < 12; i++) {
            laughs.append("a%d: &a%d [%s]\n".formatted(i, i, ("*a" + (i - 1) + ", ").repeat(9)));
        }
        assertRefused(
                laughs.toString(), Struct.getDescriptor(), "with all aliases written out, the text is over 64 MiB");
    }

    @Test
    void deepNestingIsRefused() {
        assertRefused("[".repeat(100_000), Network.getDescriptor(), "nest deeper than 1000");
        assertRefused("- ".repeat(100_000), Network.getDescriptor(), "nest deeper than 1000");
        assertRefused("{a: ".repeat(100_000), Network.getDescriptor(), "nest deeper than 1000");
    }

    @Test
    void oneFileHasOneDocument() {
        assertReads(
                "%YAML 1.1\n---\nname: a\n...\n",
                Network.newBuilder().setName("a").build());
        assertRefused("name: a\n---\nname: b\n", Network.getDescriptor(), "line 2, column 1: a second document begins");
        assertRefused("# nothing\n", Network.getDescriptor(), "nothing but comments");
    }

    @Test
    void aFaultHasItsPositionAndPath() {
        assertRefused(
                "name: n\ndevices:\n- id: a\n- id: b\n  ports:\n  - {port_no: 1, colour: red}\n",
                Network.getDescriptor(),
                "line 6, column 26, $.devices[1].ports[0].colour of access.Network: ",
                "no field colour");
        assertRefused("name: a\nname: b", Network.getDescriptor(), "line 2, column 1: \"name\" occurs twice");
        assertRefused(
                "devices:\n\t- id: a", Network.getDescriptor(), "line 2, column 1: not YAML: a tab cannot indent");
        assertRefused("name: a: b", Network.getDescriptor(), "line 1, column 8: not YAML: no value can begin here");
        assertRefused(
                "devices:\n  - id: a\n - id: b",
                Network.getDescriptor(),
                "line 3, column 2: not YAML: the indentation");
        assertRefused("name: “a”", Network.getDescriptor(), "“ is a typographic quotation mark");
        assertRefused(
                "notes:\n- text:\u00a0a\n  x: b",
                Network.getDescriptor(),
                "line 2, column 8: not YAML: the character U+00A0 does not belong here");
        assertRefused("name: !Ref a", Network.getDescriptor(), "the tag !Ref has no meaning here");
        assertRefused("[a]: b", Network.getDescriptor(), "a name is missing before the colon");
        assertRefused("name: \"a\u0001\"", Network.getDescriptor(), "line 1, column 9: not YAML: the character U+0001");
    }

    @Test
    void aFaultThatTheParserReportsWithoutAPlaceGetsOne() {
        assertThatThrownBy(() -> read("devices:\n- vendor: 'a\nb'c: d", Network.getDescriptor()))
                .isInstanceOf(InvalidJsonException.class)
                .hasMessageStartingWith("line 3, column 3: not YAML: it cannot be read here");
    }

    @Test
    @Tag("ci")
    void damagedYamlCausesNoUnexpectedException() {
        String whole = """
                %YAML 1.2
                --- # a network
                name: &a "a\\x41\\u0042\\U00000043"
                devices:
                - {id: *a, vlan: 0x1F, labels: {<<: {x: y}, ? z : !!str 5}}
                - id: >-
                    folded
                    text
                  vendor: 'it''s'
                  installed: 2026-01-31T12:00:00Z
                """;
        String pieces = "{}[]\",:0.-?|>&*!%'\\ \n\t\r\u0000\u00a0\uD800\u2028#~<=@`xU";
        int seeds = 1_250 * Integer.getInteger("revtree.rounds", 1);
        for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
            Random random = new Random(seed);
            StringBuilder damaged = new StringBuilder(whole);
            for (int times = 1 + random.nextInt(3); times > 0; times--) {
                int at = random.nextInt(damaged.length());
                char piece = pieces.charAt(random.nextInt(pieces.length()));
                switch (random.nextInt(3)) {
                    case 0 -> damaged.setCharAt(at, piece);
                    case 1 -> damaged.insert(at, piece);
                    default -> damaged.delete(at, Math.min(damaged.length(), at + 1 + random.nextInt(20)));
                }
            }
            try {
                assertThat(read(damaged.toString(), Network.getDescriptor())).isNotNull();
            } catch (InvalidJsonException e) {
                assertThat(e).as("seed %d", seed).hasMessageMatching("(?s)line \\d+, column \\d+[:,] .+");
            } catch (RuntimeException | Error e) {
                throw new AssertionError("seed " + seed + ": " + damaged, e);
            }
        }
    }

    @Test
    @Tag("ci")
    void everyTreeOfTextsReadsBackAlikeWithAnyReader() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + 3_000; seed++) {
            Struct given = object(new Random(seed), 0);
            String yaml = printed(given);
            assertThat(read(yaml, Struct.getDescriptor()).toByteString())
                    .as("seed %d:%n%s", seed, yaml)
                    .isEqualTo(given.toByteString());
            assertThat(new GsonBuilder().serializeNulls().create().toJsonTree(readByAnother(yaml)))
                    .as("seed %d:%n%s", seed, yaml)
                    .isEqualTo(JsonParser.parseString(codec.line(given)));
        }
    }

    private static Struct object(Random random, int depth) {
        Struct.Builder object = Struct.newBuilder();
        for (int i = random.nextInt(4); i > 0; i--) {
            object.putFields(text(random), value(random, depth + 1));
        }
        return object.build();
    }

    private static Value value(Random random, int depth) {
        Value.Builder value = Value.newBuilder();
        switch (random.nextInt(depth > 4 ? 5 : 8)) {
            case 0 -> value.setNullValue(NullValue.NULL_VALUE);
            case 1 -> value.setBoolValue(random.nextBoolean());
            case 2 -> value.setNumberValue(random.nextBoolean() ? random.nextInt() : random.nextGaussian() * 1e12);
            case 3, 4 -> value.setStringValue(text(random));
            case 5 -> {
                ListValue.Builder list = ListValue.newBuilder();
                for (int i = random.nextInt(4); i > 0; i--) {
                    list.addValues(value(random, depth + 1));
                }
                value.setListValue(list);
            }
            default -> value.setStructValue(object(random, depth));
        }
        return value.build();
    }

    /** Returns a text of characters that mean something in YAML, of digits, and of some others. */
    private static String text(Random random) {
        int[] characters = ("-:#\n\n  \t,[]{}&*!|>'\"%@`?~<=.+_01789abefnosxyENT/\\\r\u0085\u00a0\u2028\u0000é\ufeff😀"
                        + "truefalsenullyesno")
                .codePoints()
                .toArray();
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(random.nextInt(20) == 0 ? 1_500 : 8); i > 0; i--) {
            text.appendCodePoint(characters[random.nextInt(characters.length)]);
        }
        return text.toString();
    }
}
