package io.revtree.reconciler.internal.engine;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes the texts of one call fit for the records and the log: bounded, and without the secrets that it was given. Thread-safe. */
public final class ErrorText {

    public static final int CHARS_MAX = 2_000;

    private static final int CAUSES_MAX = 5;
    private static final int BASE64_BITS = 6;
    private static final int BASE64_CHARS_MIN = 4;
    private static final String HIDDEN = "[secret]";

    /** The parts of a secret that no way of quoting changes. Shorter ones would hide ordinary words. */
    private static final Pattern PLAIN_PART = Pattern.compile("[A-Za-z0-9]{8,}");

    private final Set<ByteString> secrets = ConcurrentHashMap.newKeySet();

    public void hide(ByteString secret) {
        secrets.add(secret);
    }

    /** Returns the messages of an exception and of its causes. */
    public String of(Throwable fault) {
        StringBuilder text = new StringBuilder();
        Throwable each = fault;
        for (int i = 0; each != null && i < CAUSES_MAX; i++, each = each.getCause()) {
            String message = each.getMessage();
            String part = message == null || message.isBlank() ? each.getClass().getName() : message;
            if (text.indexOf(part) < 0) {
                text.append(text.isEmpty() ? "" : ": ").append(part);
            }
        }
        return of(text.toString());
    }

    /** Returns a text that is not empty. Secrets go before the text is cut, so that no half of one stays. */
    public String of(String raw) {
        BitSet hidden = new BitSet();
        secrets.stream().flatMap(ErrorText::spellings).distinct().forEach(secret -> {
            for (int at = raw.indexOf(secret); at >= 0; at = raw.indexOf(secret, at + 1)) {
                hidden.set(at, at + secret.length());
            }
        });
        StringBuilder clean = new StringBuilder();
        int from = 0;
        for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(from)) {
            clean.append(raw, from, at).append(HIDDEN);
            from = hidden.nextClearBit(at);
        }
        String text = clean.append(raw, from, raw.length()).toString().strip();
        if (text.length() > CHARS_MAX) {
            // Programs tell the reason at the beginning or at the end.
            text = text.substring(0, CHARS_MAX / 2 - 1) + "…" + text.substring(text.length() - CHARS_MAX / 2);
        }
        // The round trip replaces halves of surrogate pairs.
        return text.isEmpty() ? "no message" : ByteString.copyFromUtf8(text).toStringUtf8();
    }

    /** Returns a secret as drivers and devices usually print it: as it is, line by line, quoted, in a URL, and in base64. */
    private static Stream<String> spellings(ByteString secret) {
        String text = secret.toStringUtf8();
        Stream<String> whole = Stream.of(
                text,
                TextFormat.escapeBytes(secret),
                json(text, ""),
                json(text, "<>&='"),
                URLEncoder.encode(text, StandardCharsets.UTF_8),
                Base64.getEncoder().withoutPadding().encodeToString(secret.toByteArray()),
                withinBase64(secret, 0),
                withinBase64(secret, 1),
                withinBase64(secret, 2));
        Matcher parts = PLAIN_PART.matcher(text);
        return Stream.of(whole, text.lines().map(String::strip), parts.results().map(part -> part.group()))
                .flatMap(some -> some)
                .filter(spelling -> !spelling.isBlank());
    }

    /** Returns the characters that a secret alone decides within a longer text, such as "user:password", at an offset modulo 3. */
    private static String withinBase64(ByteString secret, int offset) {
        byte[] shifted = ByteString.copyFrom(new byte[offset]).concat(secret).toByteArray();
        int from = (offset * Byte.SIZE + BASE64_BITS - 1) / BASE64_BITS;
        int to = shifted.length * Byte.SIZE / BASE64_BITS;
        return to - from < BASE64_CHARS_MIN
                ? ""
                : Base64.getEncoder().encodeToString(shifted).substring(from, to);
    }

    /** @param alsoEscaped characters that some printers write by their numbers */
    private static String json(String text, String alsoEscaped) {
        StringBuilder quoted = new StringBuilder();
        text.chars().forEach(c -> {
            int common = "\"\\\b\f\n\r\t".indexOf(c);
            if (common >= 0) {
                quoted.append('\\').append("\"\\bfnrt".charAt(common));
            } else if (c < ' ' || alsoEscaped.indexOf(c) >= 0) {
                quoted.append("\\u%04x".formatted(c));
            } else {
                quoted.append((char) c);
            }
        });
        return quoted.toString();
    }
}
