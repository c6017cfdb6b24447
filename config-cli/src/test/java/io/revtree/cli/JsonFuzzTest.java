package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.Message;
import io.revtree.examples.access.Network;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputException;
import io.revtree.service.text.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;

/** Fuzzes the JSON that {@code import} reads. */
@Tag("ci")
class JsonFuzzTest {

    private static final Json JSON = new Json(new JsonCodec(Network.getDescriptor()));

    @FuzzTest
    void printedJsonIsReadBackAsTheSameMessage(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        Message read;
        try {
            read = JSON.parse(Format.JSON.source(text), Network.getDescriptor(), "net.json");
        } catch (InputException e) {
            assertThat(e.getMessage()).startsWith("net.json");
            return;
        }
        assertThat(JSON.parse(Format.JSON.source(JSON.pretty(read, Format.JSON)), Network.getDescriptor(), "pretty"))
                .isEqualTo(read);
        assertThat(JSON.parse(Format.JSON.source(JSON.line(read)), Network.getDescriptor(), "line"))
                .isEqualTo(read);
    }
}
