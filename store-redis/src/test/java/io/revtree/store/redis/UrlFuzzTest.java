package io.revtree.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreUrl;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;

/** Parses any text after {@code redis://}. The result is valid settings or a clear refusal. */
@Tag("ci")
class UrlFuzzTest {

    @FuzzTest
    void anyTextIsParsedOrRefused(byte[] input) {
        String text = "redis://" + new String(input, StandardCharsets.UTF_8);
        // The fuzzer must not read files of this machine.
        if (text.contains("${file:")) {
            return;
        }
        try {
            RedisSettings settings = RedisSettings.of(StoreUrl.parse(text));
            assertThat(RedisSettings.of(StoreUrl.parse(text)).hosts()).isEqualTo(settings.hosts());
        } catch (InvalidStoreUrlException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }
}
