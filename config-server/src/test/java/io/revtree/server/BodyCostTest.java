package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.Schema;
import io.revtree.examples.access.Action;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Flow;
import io.revtree.examples.access.Network;
import io.revtree.server.grpc.MessageCost;
import io.revtree.server.http.JsonCost;
import io.revtree.server.transport.MemoryBudget;
import io.revtree.server.transport.SchemaCosts;
import io.revtree.v1.TreeProtos.Edit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Spellings that could hide values from the estimates, and bodies that are cheap although they are long. */
class BodyCostTest {

    private static final SchemaCosts TYPES = new SchemaCosts(Schema.of(Network.getDefaultInstance()));
    private static final int VALUES = 10_000;
    private static final String ZEROS = "[" + "0,".repeat(VALUES) + "0]";
    private static final Flow FLOW = Flow.newBuilder()
            .addAllActions(Collections.nCopies(VALUES, Action.getDefaultInstance()))
            .build();

    private static long json(String text) {
        return JsonCost.of(text.getBytes(StandardCharsets.UTF_8), TYPES);
    }

    private static long edit(ByteString bytes) {
        return MessageCost.of(bytes.toByteArray(), 0, Edit.getDescriptor(), TYPES::named);
    }

    private static ByteString put(Any value) {
        return Edit.newBuilder().setPut(value).build().toByteString();
    }

    private static ByteString putBytes(ByteString any) {
        return UnknownFieldSet.newBuilder()
                .addField(
                        Edit.PUT_FIELD_NUMBER,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(any)
                                .build())
                .build()
                .toByteString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"vendorSettings\": %s}",
                "{\"vendor\\u005fsettings\" \n : %s}",
                "{\"a\": \"\\\\\", \"b\": \"\\\"]}\", \"vendor_settings\": %s}",
                "{\"vendor_settings\": {\"labels\": 0, \"id\": {}, \"vlan\": %s}}",
                "{\"edits\": [{\"value\": %s, \"path\": \"/adapters/a/vendor_settings\"}]}"
            })
    void freeFormValuesCostTheSameInEverySpelling(String around) {
        assertThat(json(around.formatted(ZEROS))).isGreaterThanOrEqualTo(json("{\"labels\":" + ZEROS + "}"));
    }

    @Test
    void valuesBehindAFreeFormMemberAreTypedAgain() {
        assertThat(json("{\"labels\": {}, \"numbers\": " + ZEROS + "}"))
                .isLessThan(json("{\"labels\":" + ZEROS + "}") / 3);
    }

    @Test
    void base64CostsMuchOnlyWhereItIsParsed() {
        String form = "{\"@type\": \"x/%s\", \"@base64\": \"" + "CgAK".repeat(VALUES) + "\"}";

        assertThat(json(form.formatted("google.protobuf.ListValue")))
                .isGreaterThan(10 * json(form.formatted("vendor.Blob")));
    }

    @Test
    void anAnyCostsItsContentInEveryEncoding() {
        Any whole = Any.pack(FLOW);
        Any type = whole.toBuilder().clearValue().build();
        Any value = whole.toBuilder().clearTypeUrl().build();
        long content = MessageCost.of(FLOW.toByteArray(), 0, Flow.getDescriptor(), TYPES::named);

        assertThat(edit(put(whole))).isGreaterThan(content);
        assertThat(edit(putBytes(value.toByteString().concat(type.toByteString()))))
                .isGreaterThan(content);
        assertThat(edit(put(value).concat(put(type)))).isGreaterThan(content);
        assertThat(edit(put(whole).substring(0, VALUES))).isGreaterThan(content / 3);
    }

    @Test
    void bytesCostTheirLengthAlsoIfTheyLookLikeAMessage() {
        Message image = Device.newBuilder().setImageSha256(FLOW.toByteString()).build();

        assertThat(edit(put(Any.pack(image)))).isLessThan(20L * FLOW.getSerializedSize());
    }

    @Test
    void aNetworkOfTheGreatestSizeFitsAHeapOfOneAndAHalfGigabytes() throws IOException {
        try (InputStream example = Network.class.getResourceAsStream("/access/inventory.json")) {
            byte[] network = example.readAllBytes();

            assertThat(JsonCost.of(network, TYPES) * (16 << 20) / network.length)
                    .isLessThan(new MemoryBudget(1_536 << 20, 0, Server::new).workBytesMax());
        }
    }
}
