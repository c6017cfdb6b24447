package io.revtree.sealing;

import static io.revtree.sealing.Fleets.A;
import static io.revtree.sealing.Fleets.PLAIN;
import static io.revtree.sealing.Fleets.device;
import static io.revtree.sealing.Fleets.everywhere;
import static io.revtree.sealing.Fleets.login;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.ConfigBranch;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.MergeChoice;
import io.revtree.Schema;
import io.revtree.SecretException;
import io.revtree.sealing.fleet.Device;
import io.revtree.sealing.fleet.Fleet;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded random histories against a tree without secrets, and random bytes for the parts that read an encoding. */
@Tag("ci")
class RandomSecretsTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final int ROUNDS = Integer.getInteger("revtree.rounds", 1);
    private static final boolean IS_FULL = ROUNDS >= 16;

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + ROUNDS * (IS_FULL ? 7L : 2L));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aKeyHolderSeesTheHistoryOfATreeWithoutSecrets(long seed, @TempDir Path folder) {
        Random random = new Random(seed);
        try (Fleets fleets = new Fleets(folder);
                KvStore store = KvStores.open("memory:")) {
            Message first = fleets.createUnmarked().get("/", -1);
            ConfigRoot model = fleets.kept(ConfigRoot.builder(store, Schema.of(Fleet.getDefaultInstance()))
                    .create(first));
            ConfigRoot root = fleets.keyHolder();
            model.branch("side", "main");
            root.branch("side", "main");
            for (int step = 0; step < 40; step++) {
                if (step == 5) {
                    fleets.with(fleets.marked(), true).upgradeSchema("mark");
                } else if (step > 5 && random.nextInt(12) == 0) {
                    fleets.rekey();
                }
                String branch = random.nextBoolean() ? "main" : "side";
                Consumer<ConfigBranch> change = change(random, branch.equals("main") ? "side" : "main");
                String where = "seed " + seed + ", step " + step;
                root.branch(branch).refresh();

                Throwable expected = catchThrowable(() -> change.accept(model.branch(branch)));
                Throwable actual = catchThrowable(() -> change.accept(root.branch(branch)));

                assertThat(String.valueOf(actual)).as(where).isEqualTo(String.valueOf(expected));
                assertThat(root.at(branch).revealed().get("/", -1))
                        .as(where)
                        .isEqualTo(model.at(branch).get("/", -1));
                if (!root.at(branch).schema().secretFields().isEmpty()) {
                    assertThat(root.at(branch).get("/", -1).toString())
                            .as(where)
                            .doesNotContain(PLAIN);
                }
            }
        }
    }

    private static Consumer<ConfigBranch> change(Random random, String other) {
        String name = "" + (char) ('a' + random.nextInt(3));
        String path = "/devices/" + name;
        String value = PLAIN + random.nextInt(1 << 30);
        Device small = device(name)
                .setPassword(value)
                .addSpares(login("x", value))
                .addUsers(login("y", value))
                .build();
        String target = "/devices/" + (char) ('a' + random.nextInt(3));
        return switch (random.nextInt(8)) {
            case 0 -> branch -> branch.put(path, small);
            case 1 -> branch -> branch.setField(path, "password", value);
            case 2 -> branch -> branch.setField(path, "communities[+]", value);
            case 3 -> branch -> branch.transactVoid(edits -> edits.add(path + "/spares", login("z", value)));
            case 4 -> branch -> branch.remove(path);
            case 5 -> branch -> branch.move(path, target);
            default -> branch -> branch.merge(other, conflict -> MergeChoice.THEIRS);
        };
    }

    @Test
    void damagedBytesInAnAnyAreStoredOrRefusedAndComeBackAsTheyWere(@TempDir Path folder) {
        try (Fleets fleets = new Fleets(folder)) {
            fleets.create();
            ConfigRoot root = fleets.keyHolder();
            byte[] whole = everywhere("x", "s").toBuilder()
                    .clearKey()
                    .clearCommunities()
                    .build()
                    .toByteArray();
            int stored = 0;
            for (int seed = FIRST_SEED; seed < FIRST_SEED + ROUNDS * (IS_FULL ? 320 : 60); seed++) {
                Random random = new Random(seed);
                byte[] bytes = whole.clone();
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(128);
                Any any = Any.newBuilder()
                        .setTypeUrl("x/fleet.Device")
                        .setValue(ByteString.copyFrom(bytes))
                        .build();

                Throwable refusal = catchThrowable(
                        () -> root.update(A, device("a").setExtension(any).build()));

                if (refusal == null) {
                    stored++;
                    assertThat(root.reveal(A, Device.class).getExtension())
                            .as("seed %d", seed)
                            .isEqualTo(any);
                } else {
                    assertThat(refusal).as("seed %d", seed).isInstanceOf(ConfigException.class);
                }
            }
            assertThat(stored).isPositive();
        }
    }

    @Test
    void damagedBytesThatEqualTheStoredSecretAreRefused(@TempDir Path folder) {
        try (Fleets fleets = new Fleets(folder)) {
            fleets.create();
            ConfigRoot root = fleets.keyHolder();
            Any whole = Any.pack(Device.newBuilder().putTokens("api", "s").build());
            root.update(A, device("a").setExtension(whole).build());
            byte[] bytes = whole.getValue().toByteArray();
            bytes[bytes.length - 2] = 0; // the length of the secret, which then stands outside its field
            Any damaged = whole.toBuilder().setValue(ByteString.copyFrom(bytes)).build();

            assertThat(catchThrowable(() ->
                            root.update(A, device("a").setExtension(damaged).build())))
                    .isInstanceOf(SecretException.class)
                    .hasMessageContaining("tokens");
        }
    }
}
