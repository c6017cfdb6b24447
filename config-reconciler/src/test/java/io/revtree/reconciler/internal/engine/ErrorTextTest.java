package io.revtree.reconciler.internal.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorTextTest {

    private static final int[] ALPHABET =
            "abfnuxAZ0147 +%&=;#/\\\"'<>~*-_\n\tüß€😀".codePoints().toArray();

    private static String without(String secret, String error) {
        ErrorText errors = new ErrorText();
        errors.hide(ByteString.copyFromUtf8(secret));
        return errors.of(error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            blue sky 42 | blue%20sky%2042
            a b+c/ü     | a+b%2bc/%c3%bc
            Grüße-2024  | Gr\\u00fc\\u00DFe-2024
            Grüße-2024  | Gr\\xfc\\xdfe-2024
            Grüße-2024  | Gr\\xc3\\xbc\\xc3\\x9fe-2024
            a&b=c/12    | a\\u0026b=c\\/12
            a😀b😀      | a\\U0001f600b\\u{1f600}
            a<b&"ü      | a&lt;b&amp;&quot;&#xFC;
            it's $5     | it'\\''s $5
            it's $5     | it\\'s\\ \\$5
            a"b'c       | a""b'c
            ???>>>      | Pz8_Pj4-
            pw          | cHc
            """)
    void theSpellingsOfOtherEncodersAreRemoved(String secret, String spelling) {
        assertThat(without(secret, "bad (" + spelling + ") given")).isEqualTo("bad ([secret]) given");
    }

    @Test
    @Tag("ci")
    void anyThreeEncodingsWithinEachOtherAreRemoved() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            String secret = text(random, 3 + random.nextInt(20));
            String encoded = secret;
            for (int layer = random.nextInt(3); layer >= 0; layer--) {
                encoded = encode(encoded, random);
            }
            assertThat(without(secret, "code (" + encoded + ") died"))
                    .as("seed %d: %s", seed, encoded)
                    .isEqualTo("code ([secret]) died");
        }
    }

    private static String text(Random random, int length) {
        return new String(
                random.ints(length, 0, ALPHABET.length).map(i -> ALPHABET[i]).toArray(), 0, length);
    }

    private static String encode(String text, Random random) {
        byte[] bytes = text.getBytes(UTF_8);
        return switch (random.nextInt(7)) {
            case 0 ->
                escapeSome(
                        text,
                        random,
                        '%',
                        c -> HexFormat.of()
                                .withPrefix("%")
                                .formatHex(Character.toString(c).getBytes(UTF_8)));
            case 1 ->
                escapeSome(
                        text,
                        random,
                        '\\',
                        c -> Character.toString(c)
                                .chars()
                                .mapToObj("\\u%04X"::formatted)
                                .collect(Collectors.joining()));
            case 2 -> escapeSome(text, random, '&', c -> "&#" + c + ";");
            case 3 -> URLEncoder.encode(text, UTF_8);
            case 4 -> TextFormat.escapeBytes(bytes);
            case 5 -> Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
            default ->
                Base64.getMimeEncoder(16, "\r\n".getBytes(UTF_8))
                        .withoutPadding()
                        .encodeToString(bytes);
        };
    }

    /** Encoders differ in the characters that they leave alone. */
    private static String escapeSome(String text, Random random, char always, IntFunction<String> escape) {
        return text.codePoints()
                .mapToObj(c -> c == always || random.nextInt(3) == 0 ? escape.apply(c) : Character.toString(c))
                .collect(Collectors.joining());
    }

    @Test
    void theLastLinesOfLongerBase64KeepAtMostFourBytes() {
        String secret = text(new Random(1), 64);
        for (int before = 0; before < 57; before++) {
            String encoded = Base64.getMimeEncoder().encodeToString((".".repeat(before) + secret).getBytes(UTF_8));
            assertThat(without(secret, "exit code 1: " + encoded.substring(encoded.lastIndexOf('\n') + 1)))
                    .matches("exit code .{0,3}(\\[secret]|[^=]{2,6})=*");
        }
    }

    @Test
    void aSecretThatIsWrappedOrCutIsRemoved() {
        assertThat(without("blue sky 42", "bad blue%2\r\n  0sky%2042!")).isEqualTo("bad [secret]!");
        assertThat(without("blue sky 42", "ue sky 42 is bad")).isEqualTo("[secret] is bad");
    }

    @Test
    void otherTextStaysAsItIsEvenWithBrokenEscapes() {
        String error = "100% of C:\\users\\x \\ud83d \\UFFFFFFFF \\777 &#9999999; &x; a%20b\n  QUJD 😀\\";
        for (String secret : new String[] {"", " ", "q", "zz", "blue sky 42"}) {
            assertThat(without(secret, error)).isEqualTo(error);
        }
    }

    @Test
    void aHugeSecretLeavesTheWordsAroundIt() {
        String secret = IntStream.range(0, 20_000).mapToObj(i -> "/" + i).collect(Collectors.joining());
        assertThat(without(secret, "bad " + URLEncoder.encode(secret, UTF_8) + " given"))
                .isEqualTo("bad [secret] given");
    }
}
