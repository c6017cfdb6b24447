package io.revtree.leaks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The search itself, on which the absence of a secret rests. */
class MarkedTextTest {

    /** Its base64 differs between the alphabets at each alignment. */
    private static final String TEXT = "pass???>>>word";

    @Test
    void aTextIsFoundInEachEncodingWhateverStandsAroundIt() {
        for (String before : List.of("", "a", "ab", "abc")) {
            for (String form : forms(before + TEXT + "z")) {
                assertThat(new MarkedText(TEXT).isIn(form.getBytes(UTF_8)))
                        .as(form)
                        .isTrue();
            }
            for (String form : forms(before + "pass???<<<word")) {
                assertThat(new MarkedText(TEXT).isIn(form.getBytes(UTF_8)))
                        .as(form)
                        .isFalse();
            }
        }
    }

    private static List<String> forms(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return List.of(
                text,
                HexFormat.of().formatHex(bytes),
                HexFormat.of().withUpperCase().formatHex(bytes),
                Base64.getEncoder().encodeToString(bytes),
                Base64.getUrlEncoder().encodeToString(bytes));
    }
}
