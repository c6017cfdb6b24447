package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.sample.Everything;
import io.revtree.store.KvStore;
import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Java's getters return the upper half of an unsigned type as negative numbers. Paths and values take both spellings. */
@Timeout(300)
class UnsignedNumbersTest {

    private static final String EVERYTHING = "/inventory/everything";

    private final KvStore store = Sample.store();

    @AfterEach
    void close() {
        store.close();
    }

    private static Schema peers(String type, String key) {
        return new ProtoFile("proto3")
                .message("Peer", "string vrf = 1", type + " ip = 2", "string label = 3")
                .message("Root", "repeated .t.Peer peers = 1")
                .schema()
                .child("t.Root.peers", key)
                .build();
    }

    private ConfigRoot withPeer(Schema schema, Object ip) {
        ConfigRoot root = ConfigRoot.builder(store, schema).create(DynamicMessage.getDefaultInstance(schema.root()));
        var type = schema.root().findFieldByName("peers").getMessageType();
        Message peer = DynamicMessage.newBuilder(type)
                .setField(type.findFieldByName("vrf"), "-1")
                .setField(type.findFieldByName("ip"), ip)
                .build();
        root.add("/peers", peer);
        return root;
    }

    @ParameterizedTest
    @CsvSource({
        "fixed32, ip, -1062731775, 3232235521",
        "uint32, ip, -2147483648, 2147483648",
        "uint64, ip, -1, 18446744073709551615",
        "fixed64, ip, -9223372036854775808, 9223372036854775808",
        "uint32, 'vrf,ip', -1, 4294967295"
    })
    void aKeyIsFoundByItsNegativeSpelling(String type, String key, long signed, String unsigned) throws Exception {
        String start = key.equals("ip") ? "/peers/" : "/peers/-1,";
        String path = start + signed;
        Object ip = type.endsWith("32") ? (Object) (int) signed : (Object) signed;
        try (ConfigRoot root = withPeer(peers(type, key), ip)) {
            BlockingQueue<ConfigEvent> events = new LinkedBlockingQueue<>();
            Registration _ = root.watch(path, events::add);

            root.setField(path, "label", "edge");

            assertThat(root.get(path)).isEqualTo(root.get(start + unsigned));
            assertThat(root.find(path)).extracting(FoundNode::path).containsExactly(start + unsigned);
            assertThat(root.history(path)).hasSize(2);
            assertThat(root.log(path)).hasSize(2);
            assertThat(root.head().within(root.head().region(List.of(path))).count("/peers"))
                    .isOne();
            assertThat(((Committed) events.take()).changes())
                    .extracting(ConfigChange::path)
                    .containsExactly(start + unsigned);
        }
    }

    @Test
    void aNumberOutsideBothRangesIsNotAKey() {
        try (ConfigRoot root = withPeer(peers("uint32", "ip"), 1)) {
            for (String key : List.of("-2147483649", "4294967296", "-0", "-01")) {
                assertThatThrownBy(() -> root.exists("/peers/" + key)).isInstanceOf(InvalidPathException.class);
            }
        }
    }

    @Test
    void aFieldTakesItsUnsignedValue() {
        try (ConfigRoot root = ConfigRoot.create(store, Sample.base())) {
            root.setField(EVERYTHING, "a_uint32", 4_200_000_001L);
            root.setField(EVERYTHING, "a_fixed64", new BigInteger("18446744073709551615"));

            Everything stored = root.get(EVERYTHING, Everything.class);
            assertThat(Integer.toUnsignedLong(stored.getAUint32())).isEqualTo(4_200_000_001L);
            assertThat(stored.getAFixed64()).isEqualTo(-1);
            assertThatThrownBy(() -> root.setField(EVERYTHING, "a_uint32", 1L << 32))
                    .isInstanceOf(TypeMismatchException.class);
            assertThatThrownBy(() -> root.setField(EVERYTHING, "a_uint64", BigInteger.ONE.shiftLeft(64)))
                    .isInstanceOf(TypeMismatchException.class);
            assertThatThrownBy(() -> root.setField(EVERYTHING, "an_int32", 4_200_000_001L))
                    .isInstanceOf(TypeMismatchException.class);
        }
    }

    @Test
    void aFieldPathTakesTheNegativeSpellingOfAMapKeyAndOfASelector() {
        try (ConfigRoot root = ConfigRoot.create(store, Sample.base())) {
            root.setField(EVERYTHING, "by_fixed32[-1]", 0.5);
            root.setField(EVERYTHING, "several[+].a_uint32", -2);

            assertThat(root.getField(EVERYTHING, "by_fixed32[4294967295]").value())
                    .isEqualTo(0.5);
            assertThat(root.getField(EVERYTHING, "several[a_uint32=-2].a_uint32")
                            .value())
                    .isEqualTo(-2);
        }
    }
}
