package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WindowsArgumentsTest {

    @Test
    void charactersAndWildcardsStayAsTheyAre() {
        assertThat(WindowsArguments.split(" set\t/sites/*  city=東京 ")).containsExactly("set", "/sites/*", "city=東京");
        assertThat(WindowsArguments.split("")).isEmpty();
    }

    @Test
    void quotesGroupWords() {
        assertThat(WindowsArguments.split("\"a b\" \"\" d\"e f\"g \"h\"\" i"))
                .containsExactly("a b", "", "de fg", "h\" i");
    }

    @Test
    void backslashesAreSpecialOnlyBeforeAQuote() {
        assertThat(WindowsArguments.split("a\\\\b\\ a\\\\\\\"b \"c:\\d e\\\\\" f"))
                .containsExactly("a\\\\b\\", "a\\\"b", "c:\\d e\\", "f");
    }
}
