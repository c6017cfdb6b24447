package io.revtree.service.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.SourceContext;
import com.google.protobuf.Type;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.examples.Inventory;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Match;
import io.revtree.examples.access.Network;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.json.JsonCodec;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests for reading and printing JSON with dynamic messages. */
class JsonTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private final Json json = new Json(new JsonCodec(Network.getDescriptor()));
    private final FieldValues fields = new FieldValues(new JsonCodec(Network.getDescriptor()));

    @Test
    @Tag("ci")
    void theInventoryIsReadAndPrintedWithoutLoss() {
        Message read = json.parse(Format.JSON.source(Inventory.json()), Network.getDescriptor(), "inventory.json");
        assertThat(read.toByteString()).isEqualTo(Inventory.network().toByteString());
        assertThat(json.parse(Format.JSON.source(json.pretty(read, Format.JSON)), Network.getDescriptor(), "again"))
                .isEqualTo(read);
    }

    @Test
    void protoAndJsonNamesAreReadAndProtoNamesArePrinted() {
        Message one = json.parse(Format.JSON.source("{\"serial_number\": \"A\"}"), Device.getDescriptor(), "x");
        assertThat(json.parse(Format.JSON.source("{\"serialNumber\": \"A\"}"), Device.getDescriptor(), "x"))
                .isEqualTo(one);
        assertThat(json.line(one)).isEqualTo("{\"serial_number\":\"A\"}");
    }

    @Test
    void theErrorForAnUnknownFieldHasLineAndPath() {
        String text = """
                {
                  "name": "n",
                  "devices": [
                    {"id": "a"},
                    {"id": "b",
                     "ports": [{"port_no": 1, "colour": "red"}]}
                  ]
                }
                """;
        assertThatThrownBy(() -> json.parse(Format.JSON.source(text), Network.getDescriptor(), "net.json"))
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith("net.json, line 6, $.devices[1].ports[0].colour of access.Network: ")
                .hasMessageContaining("colour");
    }

    @Test
    void theErrorForAWrongValueHasLineAndPath() {
        assertRefused("{\n\"devices\": [\n{\"vlan\": \"many\"}]}", "line 3, $.devices[0].vlan");
        assertRefused("{\"devices\": [{\"kind\": \"TOASTER\"}]}", "$.devices[0].kind");
        assertRefused("{\"devices\": [{\"labels\": {\"site\": 5, \"rack\": {}}}]}", "$.devices[0].labels.rack");
        assertRefused("{\"devices\": 5}", "$.devices");
        assertRefused("{\"devices\": [{\"installed\": \"soon\"}]}", "$.devices[0].installed");
        assertRefused(
                "{\"adapters\": [{\"vendor_settings\": {\"@type\": \"type.googleapis.com/no.Such\"}}]}",
                "$.adapters[0].vendor_settings");
        assertRefused("{\"devices\": [{\"mac_address\": \"a\", \"ipv4_address\": \"b\"}]}", "$.devices[0]");
    }

    @Test
    void aDuplicateFieldIsRefused() {
        assertRefused("{\"name\": \"a\",\n \"name\": \"b\"}", "line 2: \"name\" occurs twice in one object");
    }

    @Test
    void theErrorForInvalidJsonHasTheLine() {
        assertRefused("", "ends too early");
        assertRefused("{\"name\": \"a\",\n", "ends too early");
        assertRefused("{\"name\": \"a\"}\n{}", "line 2, column 1: not JSON: there is a second value");
        assertRefused("{name: 'a'}", "line 1, column 2: not JSON: names are written in quotes");
        assertRefused("// hello", "not JSON");
        assertRefused("[]", "$ of access.Network");
        assertRefused("null", "$ of access.Network");
        assertRefused("17", "$ of access.Network");
    }

    @Test
    void deepNestingIsRefused() {
        assertRefused("[".repeat(1_000_000), "nest deeper than 100");
        assertRefused("{\"a\":".repeat(1_000_000), "nest deeper than 100");
    }

    @Test
    void damagedJsonCausesNoUnexpectedException() {
        String whole = json.line(Network.newBuilder(Inventory.network())
                .clearDevices()
                .addDevices(Inventory.network().getDevices(0))
                .clearLogicalDevices()
                .build());
        String pieces = "{}[]\",:0123456789.-+eE\\ \u0000\uD800ntf@";
        for (long seed = FIRST_SEED; seed < FIRST_SEED + 3_000; seed++) {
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
                assertThat(json.parse(Format.JSON.source(damaged.toString()), Network.getDescriptor(), "x"))
                        .isNotNull();
            } catch (InputException e) {
                assertThat(e).hasMessageStartingWith("x");
            } catch (RuntimeException | Error e) {
                throw new AssertionError("seed " + seed + ": " + damaged, e);
            }
        }
    }

    private void assertRefused(String text, String why) {
        assertThatThrownBy(() -> json.parse(Format.JSON.source(text), Network.getDescriptor(), "x.json"))
                .as(text.substring(0, Math.min(text.length(), 80)))
                .isInstanceOf(InputException.class)
                .hasMessageContaining(why);
    }

    @Test
    void aFieldPathSelectsTheValueToPrint() {
        Device device = Device.newBuilder()
                .setId("a")
                .putLabels("site", "x")
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                900,
                                UnknownFieldSet.Field.newBuilder().addVarint(7).build())
                        .build())
                .build();
        assertThat(fields.value(device, "id")).isEqualTo("\"a\"");
        assertThat(fields.value(device, "vendor")).isEqualTo("unset");
        assertThat(fields.value(device, "labels")).isEqualTo("{\"site\":\"x\"}");
        assertThat(fields.value(device, "labels.within")).isEqualTo("{\"site\":\"x\"}");
        assertThat(fields.value(device, "900")).isEqualTo("900: 7");
        assertThat(fields.value(device, "900.host")).isEqualTo("900: 7");
        assertThat(fields.value(device, "901")).isEqualTo("unset");
        UnknownFieldSet text = UnknownFieldSet.newBuilder()
                .addField(
                        5,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.copyFromUtf8("extra"))
                                .build())
                .build();
        assertThat(fields.value(Match.newBuilder().setUnknownFields(text).build(), "5"))
                .isEqualTo("5: \"extra\"");
    }

    @Test
    void aGoogleTypeIsPrintedAsOneValue() {
        Type type = Type.newBuilder()
                .setSourceContext(SourceContext.newBuilder().setFileName("a.proto"))
                .build();
        assertThat(fields.value(type, "source_context.file_name")).isEqualTo("{\"file_name\":\"a.proto\"}");
    }
}
