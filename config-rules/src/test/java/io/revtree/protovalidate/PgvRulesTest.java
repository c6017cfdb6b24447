package io.revtree.protovalidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.protovalidate.samples.ProxyProtos.Proxy;
import java.util.Collections;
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
            spare { }                       | spare.prefix string.min_len
            mail: 'a@b.example'             |
            mail: 'Jo Li <a@b.example>'     |
            mail: '"Li, Jo" <a@b.example>'  |
            mail: '"a b"@b.example'         |
            mail: 'a@b.example (Jo)'        |
            mail: 'Jo <a@b.example'         | mail string.email
            mail: 'a..b@b.example'          | mail string.email
            mail: 'a@-b.example'            | mail string.email
            mail: 'a'                       | mail string.email
            mail: ''                        | mail string.email_empty
            copies: ['', 'J <a@b>', 'a']    | copies[2] string.email
            sender { value: 'J <a@b>' }     |
            sender { value: 'a' }           | sender string.email
            """)
    void aValueIsJudgedAsPgvJudgesIt(String fields, @Nullable String broken) {
        assertThat(Samples.brokenBy(
                        TREE, VALID.toBuilder().mergeFrom(proxy(fields)).build()))
                .isEqualTo(broken == null ? List.of() : List.of(broken));
    }

    @ParameterizedTest
    @CsvSource({"64, 63, 1, true", "65, 1, 1, false", "1, 64, 1, false", "62, 63, 3, true", "63, 63, 3, false"})
    void theLengthsInAnEmailAddressAreLimited(int local, int label, int labels, boolean isValid) {
        String address = "x".repeat(local) + "@" + String.join(".", Collections.nCopies(labels, "y".repeat(label)));

        for (String mail : List.of(address, "Jo <" + address + ">")) {
            assertThat(Samples.brokenBy(TREE, VALID.toBuilder().setMail(mail).build()))
                    .isEqualTo(isValid ? List.of() : List.of("mail string.email"));
        }
    }
}
