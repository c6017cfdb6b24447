package io.revtree.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.revtree.client.mall.Shop;
import io.revtree.client.mall.Tier;
import io.revtree.client.mall.Till;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parts of the client that read bytes and texts, without a server. */
class ClientInputsTest {
    private static final long SEED = Long.getLong("revtree.seed", 1);
    private static final ByteString TYPES = types(type -> {});

    private final Random random = new Random(SEED);
    private final LiveDecoder<Shop> decoder = new LiveDecoder<>(Shop.class, ClientSettings.Secrets.REFUSE);

    @TempDir
    private Path folder;

    private static ByteString types(Consumer<DescriptorProto.Builder> edit) {
        DescriptorProto.Builder shop = Shop.getDescriptor().toProto().toBuilder();
        edit.accept(shop);
        return FileDescriptorProto.newBuilder()
                .addMessageType(shop)
                .addMessageType(Till.getDescriptor().toProto().toBuilder().setName(".mall.Till"))
                .addEnumType(Tier.getDescriptor().toProto().toBuilder().setName(".mall.Tier"))
                .build()
                .toByteString();
    }

    /** Returns a value that another version of the class has received. */
    private static ReceivedValue received(ByteString types, ByteString value) {
        return new ReceivedValue("server", Instant.EPOCH, 7, types, value, ByteString.EMPTY);
    }

    private byte[] damaged(byte[] whole) {
        if (random.nextInt(4) == 0) {
            return Arrays.copyOf(whole, random.nextInt(whole.length));
        }
        byte[] bytes = whole.clone();
        bytes[random.nextInt(bytes.length)] ^= (byte) random.nextInt(1, 256);
        return bytes;
    }

    @Test
    void damagedFramesAreReadOrRefused() throws Exception {
        byte[] value = ServedMall.FIRST.toByteArray();
        byte[] whole = ByteBuffer.allocate(18 + TYPES.size() + value.length)
                .put((byte) 'T')
                .putInt(TYPES.size())
                .put(TYPES.toByteArray())
                .put((byte) 'V')
                .putInt(8 + value.length)
                .putLong(7)
                .put(value)
                .array();

        for (int round = 0; round < 1_000; round++) {
            assertThat(decoded(whole)).as("seed %d", SEED).isEqualTo(ServedMall.FIRST);
            Throwable fault = catchThrowable(() -> decoded(damaged(whole)));
            assertThat(fault == null || fault instanceof IOException)
                    .as("seed %d, round %d: %s", SEED, round, fault)
                    .isTrue();
        }
    }

    @Test
    void aClosedEnumDoesNotFallBackToItsDefault() {
        ByteString types = FileDescriptorProto.newBuilder()
                .addMessageType(FieldDescriptorProto.getDescriptor().toProto())
                .build()
                .toByteString();
        ByteString label9 = ByteString.copyFrom(new byte[] {FieldDescriptorProto.LABEL_FIELD_NUMBER << 3, 9});

        assertThatThrownBy(() -> new LiveDecoder<>(FieldDescriptorProto.class, ClientSettings.Secrets.KEEP_SEALED)
                        .decode(received(types, label9), null))
                .hasMessageContaining("label has a value that its enum lacks");
    }

    @Test
    void aTreeThatIsRestoredToBeforeAMappingIsFollowed() throws Exception {
        ReceivedValue unmapped = received(TYPES, ServedMall.FIRST.toByteString());
        ReceivedValue mapped = received(
                types(shop -> shop.getFieldBuilder(5)
                        .getOptionsBuilder()
                        .addUninterpretedOptionBuilder()
                        .setPositiveIntValue(1)),
                ServedMall.FIRST.toBuilder().setMode("b").build().toByteString());

        assertThat(decoder.decode(unmapped, mapped)).isEqualTo(ServedMall.FIRST);
        assertThatThrownBy(() -> decoder.decode(mapped, unmapped)).hasMessageContaining("values of mall.Shop.mode");
    }

    /** Parses bytes that arrive in random pieces. */
    private Shop decoded(byte[] bytes) throws IOException {
        List<LiveFrame> frames = new ArrayList<>();
        ByteString rest = ByteString.EMPTY;
        for (int from = 0, count; from < bytes.length; from += count) {
            count = Math.min(random.nextInt(1, 20), bytes.length - from);
            rest = LiveFrame.parse(rest.concat(ByteString.copyFrom(bytes, from, count)), frames::add);
        }
        return frames.size() < 2
                ? Shop.getDefaultInstance()
                : decoder.decode(received(frames.get(0).content(), frames.get(1).content()), null);
    }

    @Test
    void aMissingNodeIsToldFromAMissingRouteByAMemberAndNotByTheDetail() {
        assertThat(LiveConnector.refusal(404, "", "{\"detail\":\"no route\",\"path\":\"/a\"}"))
                .isEqualTo("no route (404)");
        assertThat(LiveConnector.refusal(404, "", "{\"detail\":\"no such node, \\\"path\\\": /a\"}"))
                .contains("has no live values");
    }

    @Test
    void anyProblemGivesAShortTextWithItsStatus() throws Exception {
        assertThat(LiveConnector.refusal(400, "", "{\"detail\": \"no \\\"x\\\"\", \"kind\": \"y\"}"))
                .isEqualTo("no \"x\" (400)");
        byte[] whole = ("{\"detail\":\"" + "a\\\"".repeat(400) + "\"}").getBytes(StandardCharsets.UTF_8);
        for (int round = 0; round < 1_000; round++) {
            assertThat(LiveConnector.refusal(400, "", new String(damaged(whole), StandardCharsets.UTF_8)))
                    .as("seed %d", SEED)
                    .contains("400")
                    .hasSizeLessThan(1_100);
        }
    }

    @Test
    void aDamagedOrForeignCacheIsRefused() throws Exception {
        CacheFile cache = new CacheFile(folder, "one");
        Path file = cache.write(received(TYPES, ServedMall.FIRST.toByteString()));
        byte[] whole = Files.readAllBytes(file);
        for (int round = 0; round < 200; round++) {
            Files.write(file, damaged(whole));
            assertThatThrownBy(() -> cache.read(file), "seed %d", SEED).hasMessageContaining("damaged");
        }
        CacheFile other = new CacheFile(folder, "other");
        Files.write(file, whole);
        assertThatThrownBy(() -> other.read(file)).hasMessageContaining("another watch");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void writersOfOneCacheLeaveOneWholePrivateFile() throws Exception {
        ReceivedValue value = received(TYPES, ServedMall.FIRST.toByteString());
        Callable<ReceivedValue> writer = () -> {
            CacheFile cache = new CacheFile(folder, "shared");
            return cache.read(cache.write(value));
        };
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            for (Future<ReceivedValue> read : threads.invokeAll(Collections.nCopies(20, writer))) {
                assertThat(read.get()).isEqualTo(value);
            }
        } finally {
            threads.shutdown();
        }
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files)
                    .singleElement()
                    .satisfies(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .isEqualTo("rw-------"));
        }
    }

    @Test
    void aNewerClassMayAddFieldsButMayNotRenumber() throws Exception {
        ReceivedValue older = received(types(shop -> shop.removeField(1)), ByteString.EMPTY);

        assertThat(decoder.decode(older, null).getMaxItems()).isZero();

        assertThatThrownBy(() -> decoder.decode(
                        received(types(shop -> shop.getFieldBuilder(1).setNumber(20)), ByteString.EMPTY), null))
                .hasMessageContaining("another number");
    }

    @Test
    void pausesGrowToALimitAndDiffer() throws Exception {
        assertThat(NodeFollower.pauseMillis(0, random)).isBetween(50L, 250L);
        assertThat(Stream.generate(() -> NodeFollower.pauseMillis(Integer.MAX_VALUE, random))
                        .limit(100)
                        .distinct())
                .hasSizeGreaterThan(50)
                .allMatch(millis -> millis >= 2_500 && millis <= 10_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "config.invalid",
                "http://config.invalid",
                "https://a:sesame@config.invalid",
                "https://config.invalid?token=sesame",
                "https:///x"
            })
    void aWrongUrlIsRefusedBeforeAnyConnection(String url) {
        assertThatThrownBy(() -> RevtreeClient.to(url))
                .hasMessageContaining("https://")
                .hasMessageNotContaining("sesame");
    }

    @Test
    void aFieldWithTheNumberOfAnotherIsRefused() {
        ByteString swapped = types(shop -> {
            shop.getFieldBuilder(0).setName("mode");
            shop.getFieldBuilder(5).setName("name");
        });

        assertThatThrownBy(() -> decoder.decode(received(swapped, ByteString.EMPTY), null))
                .hasMessageContaining("mode has another number");
    }
}
