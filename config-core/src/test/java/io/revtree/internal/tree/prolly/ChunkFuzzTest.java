package io.revtree.internal.tree.prolly;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Chunks of keyed containers, from arbitrary bytes. */
@Tag("ci")
class ChunkFuzzTest {

    private static final int LINKS_MAX = 40;

    /** The first byte sets the number of links, the rest is the body. */
    @FuzzTest
    void aValidChunkIsTheOnlyOneForItsEntries(byte[] input) {
        if (input.length == 0) {
            return;
        }
        List<BlobId> links = Collections.nCopies((input[0] & 0xff) % LINKS_MAX, BlobId.of(1, 2, 3, 4));
        byte[] body = Arrays.copyOfRange(input, 1, input.length);
        Chunk chunk;
        try {
            chunk = ChunkParser.ofObject(StoredObject.encode(ObjectKind.CHUNK, links, body), ChunkRules.DEFAULT);
        } catch (CorruptObjectException e) {
            return;
        }
        assertThat(written(chunk)).isEqualTo(body);
        for (int i = 0; i < chunk.count(); i++) {
            assertThat(chunk.search(chunk.key(i))).as("entry %s", i).isEqualTo(i);
        }
    }

    private static byte[] written(Chunk chunk) {
        ByteWriter body = new ByteWriter();
        body.u8(chunk.level()).uvarint(chunk.count());
        for (int i = 0; i < chunk.count(); i++) {
            body.bytes(chunk.key(i).bytes());
            if (chunk.level() > 0) {
                body.uvarint(chunk.sizeOf(i));
            } else if (chunk.isLinked(i)) {
                body.uvarint(0);
            } else {
                byte[] value = Arrays.copyOfRange(chunk.stored(), chunk.insideFrom(i), chunk.insideTo(i));
                body.uvarint(value.length + 1L).raw(value);
            }
        }
        return body.toByteArray();
    }
}
