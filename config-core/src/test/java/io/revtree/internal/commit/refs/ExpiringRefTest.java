package io.revtree.internal.commit.refs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Names of refs that keep commits for a limited time. */
class ExpiringRefTest {

    @Test
    void namesHaveAsciiDigitsInEveryLocale() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
        try {
            String name = ExpiringRef.name(1_764_259_200_000_000L);
            assertThat(name).startsWith("expiring/0001764259200000000/");
            assertThat(ExpiringRef.until(name)).isEqualTo(1_764_259_200_000_000L);
        } finally {
            Locale.setDefault(before);
        }
    }
}
