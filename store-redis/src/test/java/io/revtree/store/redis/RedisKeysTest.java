package io.revtree.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.BlobId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The keys of a tree")
class RedisKeysTest {

    @ParameterizedTest(name = "{0} is in slot {1}")
    @CsvSource({"123456789, 12739", "foo, 12182", "user1000, 3443"})
    @DisplayName("are in the slot that servers compute:")
    void areInTheirSlot(String prefix, int slot) {
        assertThat(new RedisKeys(prefix).slot()).isEqualTo(slot);
    }

    @Test
    @DisplayName("have a tag that ends where the prefix ends, whatever its characters")
    void haveATagThatEndsWhereThePrefixEnds() {
        for (String prefix : List.of("a", "a}b", "{a}", "a{", "}", "%7D", "a\nb", "é", "*[?]\\")) {
            String tag = new RedisKeys(prefix).tag();
            assertThat(tag.indexOf('}')).as(tag).isEqualTo(tag.length() - 1);
            assertThat(tag.lastIndexOf('{')).as(tag).isZero();
        }
        assertThat(new RedisKeys("}").tag()).isNotEqualTo(new RedisKeys("%7D").tag());
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"a", "a}b", "{a}", "}{", "%7D"})
    @DisplayName("are in one slot, whether a server takes the first or the outermost braces for the tag:")
    @Tag("ci")
    void areInOneSlotOnEveryServer(String prefix) {
        long seed = Long.getLong("revtree.seed", 1);
        Random random = new Random(seed);
        RedisKeys keys = new RedisKeys(prefix);
        Stream<byte[]> blobs = Stream.generate(
                        () -> BlobId.of(random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong()))
                .limit(10_000)
                .map(keys::blob);
        Stream<byte[]> all = Stream.concat(Stream.of(keys.refs(), keys.meta(), keys.moments(), keys.unused()), blobs);
        all.map(key -> new String(key, StandardCharsets.ISO_8859_1)).forEach(key -> {
            assertThat(key.substring(keys.tag().length()))
                    .as("%s, seed %d", key, seed)
                    .doesNotContain("{", "}");
            assertThat(tag("[^{]*\\{(.*?)}.*", key))
                    .as("%s, seed %d", key, seed)
                    .isEqualTo(tag(".*\\{(.*)}.*", key))
                    .isEqualTo(keys.tag().substring(1, keys.tag().length() - 1));
        });
    }

    /** Returns the part of a key that a server hashes, by a rule that has this part as its group. */
    private static String tag(String rule, String key) {
        return Pattern.compile(rule, Pattern.DOTALL).matcher(key).replaceFirst("$1");
    }

    @Test
    @DisplayName("are parsed to the id of a blob, and to null for any other key")
    void areParsedToAnId() {
        RedisKeys keys = new RedisKeys("a");
        BlobId id = BlobId.of(1, 2, 3, -4);
        assertThat(keys.parseBlob(keys.blob(id))).isEqualTo(id);
        assertThat(keys.parseBlob(keys.refs())).isNull();
        assertThat(keys.parseBlob(new RedisKeys("b").blob(id))).isNull();
        assertThat(keys.parseBlob(Arrays.copyOf(keys.blob(id), keys.blob(id).length + 1)))
                .isNull();
        assertThat(keys.parseBlob(Command.utf8("{a}:b:" + "x".repeat(2 * BlobId.BYTES))))
                .isNull();
    }

    @Test
    @DisplayName("contain the digits of an id, or its bytes in a tree of release 0.1")
    void containDigitsOrBytes() {
        RedisKeys keys = new RedisKeys("a");
        BlobId id = BlobId.of(1, 2, 3, -4);
        byte[] meta = {1, 2, 3};
        assertThat(keys.blob(id)).asString().isEqualTo("{a}:b:" + id);
        assertThat(keys.forMeta(Objects.requireNonNull(keys.markMeta(meta)))).isSameAs(keys);

        RedisKeys old = keys.forMeta(meta);
        assertThat(old.blob(id))
                .startsWith("{a}:b:".getBytes(StandardCharsets.UTF_8))
                .endsWith(id.toBytes());
        assertThat(old.parseBlob(old.blob(id))).isEqualTo(id);
        assertThat(old.parseBlob(keys.blob(id))).isNull();
        assertThat(keys.parseBlob(old.blob(id))).isNull();
        assertThat(old.markMeta(meta)).isEqualTo(meta);
        assertThat(old.forMeta(meta)).isSameAs(old);
    }

    @Test
    @DisplayName("are scanned with a pattern in which only the last star is a wildcard")
    void areScannedWithAnEscapedPattern() {
        assertThat(new String(new RedisKeys("a*[b]?\\^-").blobPattern(), StandardCharsets.UTF_8))
                .isEqualTo("{a\\*\\[b\\]\\?\\\\\\^\\-}:b:*");
    }
}
