package io.revtree.service.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class YamlPositionsTest {

    @Test
    void anErrorBehindAnAliasIsShownAtTheAlias() {
        assertThat(new YamlText("a: &x {b: 1}\nc: *x\n").positionOf("$.c.b")).hasToString("line 2, column 4");
    }

    @Test
    void aNameWithADotIsNotTakenForAShorterOne() {
        assertThat(new YamlText("a: {c: 1}\na.b: [1, 2]\n").positionOf("$.a.b[1]"))
                .hasToString("line 2, column 10");
    }

    @Test
    void theDeepestValueHasAPosition() {
        YamlText text = new YamlText("[".repeat(1000) + "1" + "]".repeat(1000));

        assertThat(text.positionOf("$" + "[0]".repeat(1000))).hasToString("line 1, column 1001");
    }
}
