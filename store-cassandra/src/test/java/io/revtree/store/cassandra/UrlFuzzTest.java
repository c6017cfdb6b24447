package io.revtree.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreUrl;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;

/** Fuzz test: any text after the scheme is either parsed into settings or refused with a message. */
@Tag("ci")
class UrlFuzzTest {

    @FuzzTest
    void theSettingsAreReadOrWhatIsWrongIsSaid(byte[] input) {
        String text = "cassandra://" + new String(input, StandardCharsets.UTF_8);
        // The fuzzer must not read files of this machine.
        if (text.contains("${file:")) {
            return;
        }
        try {
            CassandraSettings settings = CassandraSettings.of(StoreUrl.parse(text));
            assertThat(CassandraSettings.of(StoreUrl.parse(text)).hosts()).isEqualTo(settings.hosts());
        } catch (InvalidStoreUrlException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }
}
