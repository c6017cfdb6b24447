package io.revtree.store.consul;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import okio.Buffer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A transaction")
class TransactionTest {

    private static final long SEED = 7;
    private static final List<ConsulOperation> NONE = List.of();

    @Test
    @DisplayName("is JSON with binary values, and as long as its operations say")
    void isJson() throws IOException {
        Random random = new Random(SEED);
        for (int length = 0; length < 20; length++) {
            byte[] value = new byte[length];
            random.nextBytes(value);
            List<ConsulOperation> operations = List.of(
                    ConsulOperation.set("a/b", Long.MAX_VALUE, value),
                    ConsulOperation.cas("a/c", 12, value),
                    ConsulOperation.deleteCas("a/d", 13),
                    ConsulOperation.getTree("a/e"));
            Buffer json = json(operations);
            assertThat(json.size()).isEqualTo(1 + bytes(operations));
            JsonNode read = new ObjectMapper().readTree(json.readByteArray());
            assertThat(read).hasSize(4);
            assertThat(read.at("/0/KV/Value").binaryValue()).isEqualTo(value);
            assertThat(read.at("/0/KV/Flags").longValue()).isEqualTo(Long.MAX_VALUE);
            assertThat(read.at("/1/KV/Index").longValue()).isEqualTo(12);
            assertThat(read.at("/2/KV/Verb").textValue()).isEqualTo("delete-cas");
            assertThat(read.at("/3/KV/Key").textValue()).isEqualTo("a/e");
        }
    }

    @Test
    @DisplayName("has room for the longest blob below the longest prefix, and for the longest value of a ref")
    void hasRoomForTheLongestBlob() throws IOException {
        String key = "x".repeat(3 * 512 + 80); // of dots, of which each becomes three characters
        byte[] longest = new byte[(int) ConsulStore.LIMITS.blobBytesMax()];
        assertThat(json(List.of(ConsulOperation.set(key, Long.MAX_VALUE, longest)))
                        .size())
                .isLessThanOrEqualTo(Transaction.BYTES_MAX);
        String longestName = "~00".repeat(255);
        assertThat(json(List.of(ConsulOperation.cas(key + longestName, Long.MAX_VALUE, new byte[64 * 1024])))
                        .size())
                .isLessThanOrEqualTo(Transaction.BYTES_MAX);
    }

    @Test
    @DisplayName("is cut within both limits, in order, the last operations together in the last run")
    void isCut() throws IOException {
        Random random = new Random(SEED);
        List<ConsulOperation> last = List.of(ConsulOperation.checkIndex("r", 1), ConsulOperation.deleteCas("r", 1));
        for (int round = 0; round < 200; round++) {
            int longest = random.nextBoolean() ? 300_000 : 1_000;
            List<ConsulOperation> operations = new ArrayList<>();
            for (int i = random.nextInt(150); i > 0; i--) {
                operations.add(ConsulOperation.set("b", i, new byte[random.nextInt(longest)]));
            }
            List<List<ConsulOperation>> runs = Transaction.split(operations, last);
            List<ConsulOperation> all = new ArrayList<>(operations);
            all.addAll(last);
            assertThat(runs.stream().flatMap(List::stream).toList())
                    .as("seed %d round %d", SEED, round)
                    .isEqualTo(all);
            assertThat(runs.get(runs.size() - 1)).endsWith(last.toArray(ConsulOperation[]::new));
            for (List<ConsulOperation> run : runs) {
                assertThat(run).isNotEmpty().hasSizeLessThanOrEqualTo(Transaction.OPERATIONS_MAX);
                assertThat(1 + bytes(run)).isLessThanOrEqualTo(Transaction.BYTES_MAX);
            }
        }
    }

    @Test
    @DisplayName("that fits is one, and one operation more is two")
    void thatFitsIsOne() {
        List<ConsulOperation> last = List.of(ConsulOperation.checkIndex("r", 1));
        List<ConsulOperation> full = new ArrayList<>();
        for (int i = 1; i < Transaction.OPERATIONS_MAX; i++) {
            full.add(ConsulOperation.getTree("b"));
        }
        assertThat(Transaction.split(full, last)).hasSize(1);
        full.add(ConsulOperation.getTree("b"));
        assertThat(Transaction.split(full, last)).hasSize(2);
        assertThat(Transaction.split(full, NONE)).hasSize(1);
        assertThat(Transaction.split(NONE, last)).containsExactly(last);
        assertThat(Transaction.split(NONE, NONE)).isEmpty();
    }

    @Test
    @DisplayName("names namespace and partition in each operation, and is still within the limit")
    void namesThePlaceOfEachOperation() throws IOException {
        String name = "x".repeat(64);
        ConsulUrl.Location place = new ConsulUrl.Location("east", name, name);
        List<ConsulOperation> operations = new ArrayList<>();
        for (int i = 0; i < 2 * Transaction.OPERATIONS_MAX; i++) {
            operations.add(ConsulOperation.set("b", i, new byte[6_000]));
        }
        for (List<ConsulOperation> run : Transaction.split(operations, NONE)) {
            Transaction transaction = Transaction.writing(run, place);
            assertThat(transaction.contentLength()).isLessThanOrEqualTo(Transaction.BYTES_MAX);
            Buffer json = new Buffer();
            transaction.writeTo(json);
            JsonNode read = new ObjectMapper().readTree(json.readByteArray());
            assertThat(read)
                    .allMatch(operation ->
                            operation.at("/KV/Namespace").textValue().equals(name)
                                    && operation.at("/KV/Partition").textValue().equals(name));
        }
    }

    private static Buffer json(List<ConsulOperation> operations) throws IOException {
        Buffer json = new Buffer();
        Transaction transaction = Transaction.writing(operations, new ConsulUrl.Location(null, null, null));
        transaction.writeTo(json);
        assertThat(transaction.contentLength()).isEqualTo(json.size());
        return json;
    }

    private static int bytes(List<ConsulOperation> operations) {
        return operations.stream().mapToInt(ConsulOperation::bytes).sum();
    }
}
