package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.FieldPath.Each;
import io.revtree.FieldPath.Index;
import io.revtree.FieldPath.Match;
import io.revtree.FieldPath.Name;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldPathTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final String CHARACTERS = "ab0.[]\"\\=* \nü\u2028";

    @Test
    void aPathHasNamesPositionsKeysAndMatches() {
        String text = "hosts[0].routes[name=web].overrides[\"a.b/c\"].tags[*]";

        assertThat(FieldPath.parse(text).steps())
                .containsExactly(
                        new Name("hosts"),
                        new Index(0),
                        new Name("routes"),
                        new Match("name", "web"),
                        new Name("overrides"),
                        new FieldPath.Key("a.b/c"),
                        new Name("tags"),
                        new Each());
        assertThat(FieldPath.parse(text)).hasToString(text);
        assertThat(FieldPath.parse("")).isEqualTo(FieldPath.NODE);
    }

    @Test
    void aKeyWhoseQuotesTheShellHasTakenIsTheSameKey() {
        assertThat(FieldPath.parse("labels[a.b/c]")).isEqualTo(FieldPath.parse("labels[\"a.b/c\"]"));
        assertThat(FieldPath.parse("ports[99999999999]").steps()).endsWith(new FieldPath.Key("99999999999"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a..b|a name is missing at character 3",
                "a[1|] is missing at character 4",
                "a[]|a position or a key is missing at character 3",
                "a[1]b|a dot or [ is missing at character 5",
                "a[\"b]|the quote is not closed at character 3",
                "a[\"\\q\"]|an escape that JSON does not have"
            })
    void aMalformedPathIsRefusedWithItsPlace(String text, String problem) {
        assertThatThrownBy(() -> FieldPath.parse(text))
                .isInstanceOf(InvalidPathException.class)
                .hasMessageContainingAll(problem, "write a field path as in");
    }

    @Test
    void theNumberOfStepsIsBounded() {
        assertThatThrownBy(() -> FieldPath.parse("a" + "[0]".repeat(1000))).hasMessageContaining("at most 1000 steps");
    }

    @Test
    void everyKeyAndValueIsPrintedSoThatItIsParsed() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + 3000; seed++) {
            Random random = new Random(seed);
            FieldPath path = new FieldPath(
                    List.of(new FieldPath.Key(text(random)), new Match("name", text(random)), new Name("a")));

            assertThat(FieldPath.parse(path.toString())).as("seed %d", seed).isEqualTo(path);
        }
    }

    @Test
    void anyTextIsRefusedOrPrintsAsAPathThatStays() {
        int parsed = 0;
        for (int seed = FIRST_SEED; seed < FIRST_SEED + 20_000; seed++) {
            String printed;
            try {
                printed = FieldPath.parse(text(new Random(seed))).toString();
            } catch (InvalidPathException e) {
                continue;
            }
            parsed++;
            assertThat(FieldPath.parse(printed)).as("seed %d", seed).hasToString(printed);
        }
        assertThat(parsed).isGreaterThan(1000);
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(9), 0, CHARACTERS.length()).forEach(i -> text.append(CHARACTERS.charAt(i)));
        return text.toString();
    }
}
