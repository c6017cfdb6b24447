package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The comparison of answers finds what it is meant to find. */
class JsonComparisonIT {

    private static List<String> breaks(String older, String newer) {
        return JsonComparison.breaks(JsonParser.parseString(older), JsonParser.parseString(newer));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            a lost member      | {a: [{b: 1}]}    | {a: [{}]}        | $.a[0].b is missing
            a lost free member | {a: '<any>'}     | {}               | $.a is missing
            another value      | {a: 1}           | {a: 2}           | $.a was 1 and is 2
            a fraction         | {a: 1}           | {a: 1.0}         | $.a was 1 and is 1.0
            another type       | {a: {}}          | {a: []}          | $.a was {} and is []
            a further element  | [1]              | [1, 2]           | $ was [1] and is [1,2]
            """)
    void aBreakIsFoundWithItsPlace(String what, String older, String newer, String found) {
        assertThat(breaks(older, newer)).as(what).containsExactly(found);
    }

    @Test
    void addedMembersAndOtherFreeValuesAreNoBreaks() {
        assertThat(breaks("{a: [{b: 1}], c: '<any>'}", "{c: [7], a: [{d: 2, b: 1}]}"))
                .isEmpty();
    }
}
