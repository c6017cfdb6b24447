package io.revtree.store.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.BlobId;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUrl;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The keys of a tree in etcd")
class EtcdKeysTest {

    private static final List<String> PREFIXES =
            List.of("a", "ab", "a/b", "a/b/c", "b", "a/blobs", "a/refs", "refs", "a%2Fb%2Fc%2Fd", "\u00E4", "a ", "A");

    @Test
    @DisplayName("never begin like those of another tree, even if one prefix begins with the other")
    void neverShareAPrefixWithAnotherTree() {
        for (String one : PREFIXES) {
            for (String other : PREFIXES) {
                if (!one.equals(other)) {
                    assertThat(keys(one).root()).doesNotStartWith(keys(other).root());
                }
            }
        }
    }

    @Test
    @DisplayName("are readable, and can be parsed back into ids and names")
    void areReadableAndParsedBack() {
        EtcdKeys keys = keys("stock/inventory");
        BlobId id = BlobId.of(1, 2, 3, -4);
        assertThat(keys.blob(id).toStringUtf8()).isEqualTo("stock/inventory//blobs/" + id);
        assertThat(keys.parseBlob(keys.blob(id))).isEqualTo(id);
        assertThat(keys.ref("heads/main").toStringUtf8()).isEqualTo("stock/inventory//refs/heads/main");
        assertThat(keys.parseRef(keys.ref("heads//\u20AC"))).isEqualTo("heads//\u20AC");
    }

    @Test
    @DisplayName("are the same with and without a slash at the end of the prefix")
    void aSlashAtTheEndOfThePrefixIsIgnored() {
        assertThat(keys("a/b/").root()).isEqualTo(keys("a/b").root());
    }

    @Test
    @DisplayName("that another program has written among the blobs are reported by name")
    void unknownKeysAreReported() {
        EtcdKeys keys = keys("a");
        assertThatThrownBy(() -> keys.parseBlob(keys.segment(0).concat(keys.ref("x"))))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("a//blobs/a//refs/x")
                .hasMessageContaining("etcdctl del");
    }

    @Test
    @DisplayName("of blobs are all in segments, in the order of their ids")
    void blobsFallIntoSegments() {
        EtcdKeys keys = keys("a");
        for (int first = 0; first < EtcdKeys.SEGMENTS; first++) {
            for (long rest : new long[] {0, -1}) {
                BlobId id = BlobId.of(((long) first << 56) | (rest >>> 8), rest, rest, rest);
                assertThat(keys.blob(id).toStringUtf8())
                        .isGreaterThanOrEqualTo(keys.segment(first).toStringUtf8())
                        .isLessThan(keys.segment(first + 1).toStringUtf8());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "/a//b", "//a", "/a//", "/a%0Ab", "/a%2F%2Fb"})
    @DisplayName("cannot have a prefix that is empty, or has an empty segment or a control character")
    void invalidPrefixesAreRefused(String path) {
        assertThatThrownBy(() -> EtcdKeys.fromUrl(StoreUrl.parse("etcd://localhost" + path)))
                .isInstanceOf(InvalidStoreUrlException.class)
                .hasMessageContaining("prefix");
    }

    @Test
    @DisplayName("cannot have a prefix that is too long")
    void longPrefixesAreRefused() {
        assertThat(keys("x".repeat(255)).root()).hasSize(257);
        assertThatThrownBy(() -> keys("x".repeat(256))).isInstanceOf(InvalidStoreUrlException.class);
    }

    private static EtcdKeys keys(String prefix) {
        return EtcdKeys.fromUrl(StoreUrl.parse("etcd://localhost/" + prefix));
    }
}
