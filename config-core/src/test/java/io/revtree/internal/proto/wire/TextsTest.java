package io.revtree.internal.proto.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.sample.Everything;
import io.revtree.sample.edition.Modern;
import io.revtree.sample.old.Old;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Check of the strings in canonical bytes, compared with protobuf's parser, which checks everything. */
@Tag("ci")
class TextsTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final int MESSAGES = 600;
    private static final int FLIPS = 20;

    private static final List<Message> PROTOTYPES =
            List.of(Everything.getDefaultInstance(), Modern.getDefaultInstance(), Old.getDefaultInstance());

    @Test
    void aValidCanonicalMessageCanBeParsed() {
        int harmed = 0;
        for (Message prototype : PROTOTYPES) {
            NodeType type = TreeSchema.compile(prototype, Declarations.NONE).root();
            for (int seed = FIRST_SEED; seed < FIRST_SEED + MESSAGES; seed++) {
                byte[] own = Canonical.encode(
                        type.shape(),
                        new RandomMessages(seed).message(prototype).toByteArray());
                assertThat(Texts.areUtf8(type.shape(), own)).as("seed %d", seed).isTrue();
                harmed += flip(type, own, seed);
            }
        }
        assertThat(harmed).isPositive();
    }

    /** Counts the bit flips that gave canonical bytes which protobuf refuses. */
    private static int flip(NodeType type, byte[] own, int seed) {
        Random random = new Random(seed);
        int refused = 0;
        for (int i = 0; i < FLIPS && own.length > 0; i++) {
            byte[] flipped = own.clone();
            flipped[random.nextInt(own.length)] ^= (byte) (1 << random.nextInt(8));
            if (isCanonical(type, flipped) && !canBeParsed(type, flipped)) {
                assertThat(Texts.areUtf8(type.shape(), flipped))
                        .as("seed %d, flip %d", seed, i)
                        .isFalse();
                refused++;
            }
        }
        return refused;
    }

    private static boolean isCanonical(NodeType type, byte[] bytes) {
        try {
            return Arrays.equals(Canonical.encode(type.shape(), bytes), bytes);
        } catch (CorruptObjectException | LimitExceededException e) {
            return false;
        }
    }

    private static boolean canBeParsed(NodeType type, byte[] bytes) {
        try {
            var _ = type.parse(bytes);
            return true;
        } catch (CorruptObjectException e) {
            return false;
        }
    }
}
