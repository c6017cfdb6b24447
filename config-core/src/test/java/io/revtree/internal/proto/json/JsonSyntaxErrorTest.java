package io.revtree.internal.proto.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Struct;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that text which is not JSON is refused with the position and the reason. */
class JsonSyntaxErrorTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final JsonCodec CODEC = new JsonCodec(Struct.getDescriptor());

    private static void assertRefused(String json, String message) {
        assertThatThrownBy(() -> CODEC.read(json, Struct.getDescriptor()))
                .as(json)
                .isInstanceOf(InvalidJsonException.class)
                .hasMessage(message);
    }

    @Test
    void aCommaTooManyOrTooFewIsNamed() {
        assertRefused("{\n  \"a\": 1,\n}", "line 2, column 9: not JSON: there is a comma before }; remove it");
        assertRefused("{\"a\": [1, 2,]}", "line 1, column 12: not JSON: there is a comma before ]; remove it");
        assertRefused("{\"a\": [1,, 2]}", "line 1, column 10: not JSON: there is a comma too many; remove it");
        assertRefused("{\"a\": 1\r\n\"b\": 2}", "line 2, column 1: not JSON: a comma is missing before this member");
        assertRefused("{\"a\": [1 2]}", "line 1, column 10: not JSON: a comma is missing before this value");
    }

    @Test
    void aCommentIsNamed() {
        assertRefused(
                "{\"a\": 1 // one\n}", "line 1, column 9: not JSON: JSON has no comments; remove it, or use YAML");
        assertRefused("# one\n{}", "line 1, column 1: not JSON: JSON has no comments; remove it, or use YAML");
    }

    @Test
    void aWrongQuotationMarkIsNamed() {
        assertRefused("{“a”: 1}", "line 1, column 2: not JSON: “ is a typographic quotation mark; write \"");
        assertRefused("{\"a”: 1}", "line 1, column 4: not JSON: ” is a typographic quotation mark; write \"");
        assertRefused(
                "{\"a\": \"b”, \"c\": 1}", "line 1, column 9: not JSON: ” is a typographic quotation mark; write \"");
        assertRefused("{'a': 1}", "line 1, column 2: not JSON: texts and names are written in \", not in '");
    }

    @Test
    void aTextWithoutQuotesIsNamed() {
        assertRefused("{a: 1}", "line 1, column 2: not JSON: names are written in quotes: \"a\"");
        assertRefused("{\"a\": OLT}", "line 1, column 7: not JSON: a text is written in quotes: \"OLT\"");
        assertRefused(
                "{\"a\": 007}",
                "line 1, column 7: not JSON: 007 is not a JSON number; a text is written in quotes: \"007\"");
        assertRefused("{\"a\": NaN}", "line 1, column 7: not JSON: a text is written in quotes: \"NaN\"");
        assertRefused("{\"a\": None}", "line 1, column 7: not JSON: None is written null");
    }

    @Test
    void anUnclosedElementIsNamed() {
        assertRefused(
                "{\n\"a\": [1,\n",
                "line 3, column 1: the JSON ends too early; the [ of line 2, column 6 is not closed");
        assertRefused("{\"a\": \"b}", "line 1, column 7: not JSON: this text has no end; close it by \"");
        assertRefused("{\"a\": [1}}", "line 1, column 9: not JSON: the [ of line 1, column 7 must be closed by ]");
        assertRefused("", "line 1, column 1: the JSON ends too early");
    }

    @Test
    void aForeignCharacterIsNamed() {
        assertRefused(
                "{\u00a0\"a\": 1}", "line 1, column 2: not JSON: the character U+00A0 does not belong here; remove it");
        assertRefused("{\"a\" = 1}", "line 1, column 6: not JSON: = has no meaning here");
        assertRefused(
                "{\"a\": \"C:\\Temp\"}",
                "line 1, column 10: not JSON: \\ begins an escape; write \\\\ for the character itself");
        assertRefused("{}\n{}", "line 2, column 1: not JSON: there is a second value after the first");
    }

    @Test
    void linesEndAsInAnyEditor() {
        assertRefused("{\r\"a\":\r'b'}", "line 3, column 1: not JSON: texts and names are written in \", not in '");
    }

    @Test
    void everyDamagedTextIsReadOrRefusedWithItsPosition() {
        String whole = "{\"a\": [1, -2.5e3, \"x\\u00e9\\n\"], \"b\": {\"c\": null, \"d\": true}}";
        String pieces = "{}[]\",:0.-eE\\ \u0000“'/#nt";
        for (long seed = FIRST_SEED; seed < FIRST_SEED + 5_000; seed++) {
            Random random = new Random(seed);
            StringBuilder text = new StringBuilder(whole);
            for (int times = 1 + random.nextInt(2); times > 0; times--) {
                int at = random.nextInt(text.length());
                char piece = pieces.charAt(random.nextInt(pieces.length()));
                if (random.nextBoolean()) {
                    text.setCharAt(at, piece);
                } else {
                    text.deleteCharAt(at);
                }
            }
            try {
                assertThat(CODEC.read(text.toString(), Struct.getDescriptor())).isNotNull();
            } catch (InvalidJsonException e) {
                assertThat(e.getMessage())
                        .as("seed %d: %s", seed, text)
                        .matches("(?s)line 1(, |: ).+(: .+| occurs twice in one object)");
            }
        }
    }
}
