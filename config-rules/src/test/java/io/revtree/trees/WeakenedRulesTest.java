package io.revtree.trees;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warning at a changed rule on values. */
class WeakenedRulesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            uint32 {lte: 9}            | uint32 {lte: 10}                      | true
            uint32 {lte: 9}            | uint32 {lte: 4000000000}              | true
            uint32 {lte: 9}            | uint32 {gte: 1, lte: 8}               | false
            uint32 {lte: 9}            | uint32 {gte: 10, lte: 9}              | true
            uint32 {gte: 2, lte: 9}    | uint32 {lte: 9}                       | true
            uint32 {gte: 2}            | uint32 {gte: 1}                       | true
            uint32 {gte: 2}            | uint32 {gte: 3} required: true        | false
            uint32 {gte: 2}            | uint32 {gte: 2} ignore: IGNORE_ALWAYS | true
            uint32 {in: [1, 2]}        | uint32 {in: [1]}                      | false
            uint32 {in: [1]}           | uint32 {in: [1, 2]}                   | true
            uint32 {not_in: [1]}       | uint32 {not_in: [1, 2]}               | false
            uint32 {not_in: [1, 2]}    | uint32 {not_in: [1]}                  | true
            cel {expression: "this>1"} | cel {expression: "true"}              | true
            """)
    void onlyARuleThatIsCertainlyAsStrictHasNone(String was, String now, boolean weakens) {
        assertThat(with(was, true).changesTo(with(now, true)))
                .map(line -> line.contains("weaken"))
                .containsExactly(weakens);
    }

    @Test
    void aRuleThatIsOffHasNone() {
        assertThat(with("uint32 {lte: 9}", false).changesTo(with("uint32 {lte: 10}", false)))
                .singleElement()
                .asString()
                .doesNotContain("weaken");
    }

    private static Schema with(String rule, boolean isOn) {
        return new EstateVersion()
                .rule("Estate.floors", rule)
                .schema()
                .rules(isOn)
                .build();
    }
}
