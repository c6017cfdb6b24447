package io.revtree.internal.proto.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.Message;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.proto.wire.Texts;
import io.revtree.sample.old.Old;
import io.revtree.sample.wellknown.WellKnown;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;

/** Tests that an export and an import preserve the content of a tree built from arbitrary bytes. */
@Tag("ci")
class JsonCodecFuzzTest {

    private static final NodeType WELL_KNOWN = type(WellKnown.getDefaultInstance());
    private static final NodeType OLD = type(Old.getDefaultInstance());

    private static NodeType type(Message prototype) {
        return TreeSchema.compile(prototype, Declarations.NONE).root();
    }

    private static void assertReadsBack(NodeType type, byte[] own) {
        JsonCodec codec = new JsonCodec(type.descriptor());
        Message message = type.parse(own);
        for (String text : new String[] {codec.line(message), codec.pretty(message)}) {
            byte[] read = codec.read(text, type.descriptor()).toByteArray();
            assertThat(Canonical.encode(type.shape(), read)).as(text).isEqualTo(own);
        }
    }

    @FuzzTest
    void anyMessageIsWrittenAndReadBack(byte[] wire) {
        for (NodeType type : new NodeType[] {WELL_KNOWN, OLD}) {
            byte[] own;
            try {
                own = Canonical.encode(type.shape(), wire);
                type.parse(own);
            } catch (CorruptObjectException e) {
                continue;
            }
            if (Texts.areUtf8(type.shape(), own)) {
                assertReadsBack(type, own);
            }
        }
    }

    @FuzzTest
    void anyTextIsReadOrRefused(byte[] input) {
        JsonCodec codec = new JsonCodec(WELL_KNOWN.descriptor());
        byte[] read;
        try {
            read = codec.read(new String(input, StandardCharsets.UTF_8), WELL_KNOWN.descriptor())
                    .toByteArray();
        } catch (InvalidJsonException e) {
            assertThat(e.getMessage()).startsWith("line ");
            return;
        }
        assertReadsBack(WELL_KNOWN, Canonical.encode(WELL_KNOWN.shape(), read));
    }
}
