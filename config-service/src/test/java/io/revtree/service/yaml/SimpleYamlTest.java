package io.revtree.service.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that the fast reader agrees with the full parser on every text that it takes. */
class SimpleYamlTest {

    private static final String USUAL = """
            # a comment
            id: olt-1 # another
            name: "a: b"
            town: Köln am Rhein
            ports:
            - no: -1
              tags:
                - 'x'
                - a:b#c
              none:

            - {}
            labels:
              a.b/c: []
              7: null
            """;

    private static final List<String> PIECES = List.of(
            " ", "  ", "\n", "\r\n", "\r", "\n  ", "\n    ", "\t", "#", " #", ":", ": ", "-", "- ", "\n- ", "---",
            "...", "\"", "'", "\\", "a", "id: 1\n", "{}", "[]", "[", ",", "&a ", "*a", "!", "|", ">", "?", "<<", "~",
            "%", "@", "`", "null", "\u00a0", "\u0085", "\u201c", "é");

    @Test
    void usualFilesAreTaken() {
        assertThat(agrees(USUAL)).isTrue();
        assertThat(agrees(USUAL.replace("\n", "\r\n"))).isTrue();
    }

    @Test
    void aChangedFileIsReadAlikeOrLeftToTheParser() {
        Random random = new Random(Long.getLong("revtree.seed", 1));
        int runs = Integer.getInteger("revtree.yaml.runs", 5_000);
        int taken = 0;
        for (int run = 0; run < runs; run++) {
            StringBuilder text = new StringBuilder(USUAL);
            for (int edits = 1 + random.nextInt(4); edits > 0; edits--) {
                int at = random.nextInt(text.length() + 1);
                int removed = random.nextInt(random.nextInt(5) == 0 ? 30 : 2);
                text.replace(at, at + removed, random.nextInt(4) == 0 ? "" : PIECES.get(random.nextInt(PIECES.size())));
            }
            taken += agrees(text.toString()) ? 1 : 0;
        }
        assertThat(taken).isBetween(runs / 20, runs / 2);
    }

    /** Compares both readers, and returns whether the fast one has taken the text. */
    private static boolean agrees(String text) {
        JsonObject simple = SimpleYaml.read(text);
        if (simple != null) {
            assertThat(text)
                    .satisfies(same -> assertThat(typed(simple))
                            .isEqualTo(typed(new YamlText(same).document().value())));
        }
        return simple != null;
    }

    /** Returns a value with the order of its members, and with the difference between plain and quoted scalars. */
    private static Object typed(JsonElement value) {
        if (value instanceof JsonObject object) {
            return List.of(
                    "mapping",
                    object.entrySet().stream()
                            .map(member -> List.of(member.getKey(), typed(member.getValue())))
                            .toList());
        }
        if (value instanceof JsonArray list) {
            return List.of(
                    "list", list.asList().stream().map(SimpleYamlTest::typed).toList());
        }
        return value instanceof JsonPrimitive scalar ? scalar.isString() + " " + scalar.getAsString() : "null";
    }
}
