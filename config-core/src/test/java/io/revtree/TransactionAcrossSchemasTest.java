package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.store.KvStore;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random transactions that are open while the schema changes, compared with those of a program that has the newer one. */
class TransactionAcrossSchemasTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final Schema OLDER = schema(false);
    private static final Schema NEWER = schema(true);

    /** Returns nodes with keyed, listed and single children. The newer version has one more container. */
    private static Schema schema(boolean isNewer) {
        Schema.Builder schema = new ProtoFile("proto3")
                .message(
                        "Root",
                        List.of(
                                        "string id = 1",
                                        "string text = 2",
                                        "repeated .t.Root keyed = 3",
                                        "repeated .t.Root listed = 4",
                                        ".t.Root single = 5",
                                        "repeated .t.Root added = 6")
                                .subList(0, isNewer ? 6 : 5)
                                .toArray(String[]::new))
                .schema()
                .child("t.Root.keyed", "id")
                .child("t.Root.listed")
                .child("t.Root.single");
        return (isNewer ? schema.child("t.Root.added", "id") : schema).build();
    }

    private static Message node(Schema schema, String id, Random random) {
        Descriptor type = schema.root();
        return DynamicMessage.newBuilder(type)
                .setField(type.findFieldByName("id"), id)
                .setField(type.findFieldByName("text"), "x".repeat(random.nextInt(4) == 0 ? 3000 : random.nextInt(9)))
                .build();
    }

    private static void edit(ConfigTransaction transaction, Random random) {
        for (int i = 0; i < 200; i++) {
            String id = "k" + random.nextInt(60);
            String path = "/keyed/" + id;
            if (!transaction.exists(path)) {
                transaction.add("/keyed", node(OLDER, id, random));
                continue;
            }
            switch (random.nextInt(6)) {
                case 0 -> transaction.remove(path);
                case 1 -> transaction.update(path, node(OLDER, id, random));
                case 2 -> transaction.update(path + "/single/single", node(OLDER, "", random));
                case 3 -> transaction.put(path + "/keyed/" + i % 3, node(OLDER, "" + i % 3, random));
                default -> {
                    transaction.add(path + "/listed", node(OLDER, "" + i, random));
                    if (transaction.count(path + "/listed") > 2) {
                        transaction.remove(path + "/listed/" + random.nextInt(2));
                    }
                }
            }
        }
    }

    /** Runs the same history by a root without a schema, or by one with the newer schema; returns the content's hash. */
    private static RevisionId outcome(long seed, boolean followsSchemas) {
        Random random = new Random(seed);
        try (KvStore store = Sample.store()) {
            try (ConfigRoot first = ConfigRoot.builder(store, OLDER).create(node(OLDER, "", random))) {
                first.transactVoid(transaction -> edit(transaction, random));
                first.branch("ahead", "main");
                try (ConfigRoot ahead =
                        ConfigRoot.builder(store, NEWER).branch("ahead").load()) {
                    ahead.add("/keyed", node(NEWER, "brought", random));
                    ahead.add("/keyed/brought/added", node(NEWER, "unknown at first", random));
                }
                first.restore("/keyed/brought", "ahead");
            }
            try (ConfigRoot newer = ConfigRoot.builder(store, NEWER).load();
                    ConfigRoot root = followsSchemas
                            ? ConfigRoot.load(store)
                            : ConfigRoot.builder(store, NEWER).load();
                    ConfigTransaction transaction = root.begin()) {
                edit(transaction, random);
                transaction.update("/keyed/brought", node(OLDER, "brought", random));
                newer.add("/added", node(NEWER, "meanwhile", random));
                transaction.commit();

                assertThat(root.count("/keyed/brought/added")).isEqualTo(1);
                assertThat(Maintenance.verify(root).faults()).isEmpty();
                return root.head().revision();
            }
        }
    }

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + 8);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theResultIsThatOfAProgramWithTheNewerSchema(long seed) {
        assertThat(outcome(seed, true)).isEqualTo(outcome(seed, false));
    }
}
