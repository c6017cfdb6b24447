package io.revtree.service.folder;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.revtree.ConfigPath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fuzzes the names of files, both as they are written for keys and as they are found on a disk. */
@Tag("ci")
class FileNamesFuzzTest {

    private static final List<String> PIECES = List.of(
            "a",
            "A",
            ".",
            " ",
            "%",
            "%41",
            "%ff",
            "/",
            "\\",
            ",",
            "*",
            ":",
            "~",
            "con",
            "LPT1",
            ".yaml",
            ".JSON",
            "é",
            "e\u0301",
            "\u017f",
            "\0",
            "😀",
            "x".repeat(39));

    @FuzzTest
    void aKeyHasPortableNamesAndANameHasAtMostOneKey(byte[] input) {
        check(new String(input, StandardCharsets.UTF_8));
    }

    @Test
    void soHaveTextsOfOddPieces() {
        Random random = new Random(116);
        for (int i = 0; i < 1_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(5), 0, PIECES.size()).forEach(piece -> text.append(PIECES.get(piece)));
            check(text.toString());
        }
    }

    private static void check(String text) {
        checkNames(ConfigPath.encode(text));
        String segment = FileNames.segmentOf(text);
        if (segment != null) {
            checkNames(segment);
        }
    }

    private static void checkNames(String segment) {
        for (String name : FileNames.of(segment)) {
            assertThat(name)
                    .as(segment)
                    .hasSizeBetween(1, FileNames.LENGTH_MAX)
                    .matches("[\\w%,+=@~. -]+")
                    .doesNotMatch("(?i)[. ].*|.*[. ]|(con|prn|aux|nul|com\\d|lpt\\d) *(\\..*)?|.*\\.(ya?ml|json)");
            if (FileNames.isShortened(name)) {
                assertThat(FileNames.canBeShortened(segment)).as(segment).isTrue();
            } else {
                assertThat(FileNames.segmentOf(name)).as(name).isEqualTo(segment);
            }
        }
    }
}
