package io.revtree.protovalidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.protovalidate.samples.ProxyProtos.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of protoc-gen-validate keep their meaning, also where protovalidate has another one for their names. */
class PgvRulesTest {

    private static final Proxy VALID =
            proxy("host: 'aa' timeout { seconds: 2 } draft { } fallback { prefix: '/' } routes { prefix: '/' }");

    private static final ConfigRoot TREE = Samples.treeWithRules(VALID);

    private static Proxy proxy(String text) {
        return (Proxy) Samples.parse(Proxy.getDefaultInstance(), text);
    }

    @AfterAll
    static void close() {
        TREE.close();
    }

    @Test
    void requiredHoldsForOneofsDurationsAndSkippedMessages() {
        assertThat(Samples.brokenBy(TREE, Proxy.getDefaultInstance()))
                .containsExactlyInAnyOrder(
                        "target required",
                        "timeout required",
                        "draft required",
                        "fallback required",
                        "routes repeated.min_items");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            route { }                       | route.prefix string.min_len
            routes { }                      | prefix string.min_len
            host: 'a'                       | host string.min_len
            host: ''                        |
            timeout { seconds: 1 }          | timeout duration.gt
            port: 9                         | port uint32.gte
            port: 23                        | port uint32.not_in
            retries { value: 1 }            | retries uint32.gte
            retries { }                     |
            header: 'a b'                   | header string.well_known_regex.header_name
            loose_header: 'a b'             |
            loose_header: 'a\\nb'           | loose_header string.pattern
            names: ['', 'a']                | names[1] string.min_len
            drafts { }                      |
            disabled { route { } }          |
            ignored { }                     |
            both: 'a'                       | both string.min_len
            both: 'bbb'                     | both string.prefix
            """)
    void aValueIsJudgedAsPgvJudgesIt(String fields, @Nullable String broken) {
        assertThat(Samples.brokenBy(
                        TREE, VALID.toBuilder().mergeFrom(proxy(fields)).build()))
                .isEqualTo(broken == null ? List.of() : List.of(broken));
    }
}
