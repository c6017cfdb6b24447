package io.revtree.service.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class YamlWeightTest {

    private static long timesCounted(String yaml) {
        return YamlWeight.of(yaml, 0, scalar -> scalar.equals("member") ? 1 : 0);
    }

    @Test
    void aMergedAliasCountsAsIfItWereWrittenOut() {
        assertThat(timesCounted("{a: &a {member: 1}, b: {<<: *a}, c: {<<: [*a]}, d: {<<: [*a]}}"))
                .isEqualTo(4);
    }

    @Test
    void nestedMergesCountTheMembersThatEachOfThemCopies() {
        assertThat(timesCounted("&m {<<: ".repeat(400) + "{member: 1}" + "}".repeat(400)))
                .isEqualTo(400);
        assertThat(timesCounted("{<<: [".repeat(100) + "{member: 1}" + "]}".repeat(100)))
                .isEqualTo(100);
    }
}
