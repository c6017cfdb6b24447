package io.revtree.internal.proto.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NonStringLiteralsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2032-02-29",
                "2031-1-3 4:05:06.7 -5",
                "2031-01-03T23:59:59+05:30",
                "2031-01-03t00:00:00Z",
                "0x_f",
                "1:30",
                "no"
            })
    void aLiteralWithAValueNeedsNoQuotes(String text) {
        assertThat(NonStringLiterals.isValidLiteral(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2031-02-30",
                "2031-13-01",
                "0000-01-01",
                "2031-01-01 24:00:00",
                "2031-01-01T23:59:60Z",
                "2031-01-01 1:00:00 +25:00",
                "0x_",
                "-0b_"
            })
    void aLiteralThatPyYamlRejectsNeedsQuotes(String text) {
        assertThat(NonStringLiterals.isLiteral(text)).isTrue();
        assertThat(NonStringLiterals.isValidLiteral(text)).isFalse();
    }
}
