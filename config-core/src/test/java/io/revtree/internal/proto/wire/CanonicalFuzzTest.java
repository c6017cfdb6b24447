package io.revtree.internal.proto.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.sample.Everything;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;

/** Protobuf messages from arbitrary bytes. */
@Tag("ci")
class CanonicalFuzzTest {

    private static final NodeType TYPE = TreeSchema.compile(Everything.getDefaultInstance(), Declarations.NONE)
            .root();

    @FuzzTest
    void theCanonicalFormIsStableAndHasTheSameMeaning(byte[] wire) {
        byte[] own;
        try {
            own = Canonical.encode(TYPE.shape(), wire);
        } catch (CorruptObjectException | LimitExceededException e) {
            return;
        }
        assertThat(Canonical.encode(TYPE.shape(), own)).isEqualTo(own);
        assertThat(Canonical.rewrite(TYPE.shape(), own).own()).isEqualTo(own);
        Message message;
        try {
            message = Everything.parseFrom(own);
        } catch (InvalidProtocolBufferException e) {
            // Protobuf refuses strings with invalid UTF-8; canonical bytes keep them.
            assertThat(Texts.areUtf8(TYPE.shape(), own)).isFalse();
            return;
        }
        assertThat(Texts.areUtf8(TYPE.shape(), own)).isTrue();
        assertThat(Canonical.encode(TYPE.shape(), message.toByteArray())).isEqualTo(own);
    }

    /** Numbers and strings can be read only in the form in which they are written. */
    @FuzzTest
    void aValueThatIsReadIsWrittenAlike(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes);
        ByteWriter writer = new ByteWriter();
        int whole = 0;
        try {
            while (!reader.atEnd()) {
                whole = reader.position();
                int kind = reader.u8();
                writer.u8(kind);
                switch (kind % 4) {
                    case 0 -> writer.uvarint(reader.uvarint());
                    case 1 -> writer.svarint(reader.svarint());
                    case 2 -> writer.bytes(reader.bytes());
                    default -> writer.string(reader.string());
                }
                whole = reader.position();
            }
        } catch (CorruptObjectException e) {
            assertThat(e).hasMessageContaining("offset");
        }
        assertThat(writer.size()).isGreaterThanOrEqualTo(whole);
        assertThat(Arrays.copyOf(writer.toByteArray(), whole)).isEqualTo(Arrays.copyOf(bytes, whole));
    }
}
