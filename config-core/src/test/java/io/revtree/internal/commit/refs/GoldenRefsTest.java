package io.revtree.internal.commit.refs;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.TransactionId;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.store.BlobId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bytes in which the format versions differ equal the golden files. */
class GoldenRefsTest {

    private static final BlobId ID = BlobId.of(1, 2, 3, 4);

    private static byte[] golden(String name) throws IOException {
        try (InputStream golden = GoldenRefsTest.class.getResourceAsStream("/golden/" + name)) {
            String hex = new String(Objects.requireNonNull(golden).readAllBytes(), StandardCharsets.UTF_8);
            return HexFormat.of().parseHex(hex.replaceAll("\\s", ""));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void metaHasItsFormatVersion(int version) throws IOException {
        StoreMeta meta =
                new StoreMeta(version, "000102030405060708090a0b0c0d0e0f", ChunkRules.DEFAULT, ID, "main", false);

        assertThat(meta.value()).isEqualTo(golden("meta-version-" + version + ".hex"));
        assertThat(StoreMeta.parse(meta.value())).isEqualTo(meta);
    }

    @Test
    void theTransactionOfASideCommitBeginsWithItsMark() throws IOException {
        TransactionId transaction =
                new TransactionId(CommitObject.sideTransaction().high(), 9);
        ObjectBatch batch = new ObjectBatch();
        CommitObject commit = CommitObject.write(
                ID, BlobId.of(5, 6, 7, 8), List.of(), 0, 1, new CommitInfo(transaction, "revtree", ""), null, batch);

        assertThat(commit.isSide()).isTrue();
        assertThat(batch.blobs().get(commit.id())).isEqualTo(golden("side-commit.hex"));
    }
}
