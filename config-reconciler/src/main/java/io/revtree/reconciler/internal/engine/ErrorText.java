package io.revtree.reconciler.internal.engine;

import com.google.protobuf.ByteString;
import java.util.BitSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Makes the texts of one call fit for the records and the log: bounded, and without the secrets that it was given. Thread-safe. */
public final class ErrorText {

    public static final int CHARS_MAX = 2_000;

    private static final int CAUSES_MAX = 5;
    private static final int SEARCHED_CHARS_MAX = 8 * CHARS_MAX;
    private static final int SEAM_CHARS = 100;
    private static final String HIDDEN = "[secret]";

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

    /** Returns a text that is not empty. Secrets go before the text gets its final length, so that no half of one stays. */
    public String of(String raw) {
        String searched = ends(raw, SEARCHED_CHARS_MAX);
        BitSet hidden = SecretSearch.find(secrets, searched);
        if (searched.length() < raw.length() && !hidden.isEmpty()) {
            // The first cut shows only if secrets fill the text, and may then have split one.
            hidden.set(SEARCHED_CHARS_MAX / 2 - SEAM_CHARS, SEARCHED_CHARS_MAX / 2 + SEAM_CHARS);
        }
        StringBuilder clean = new StringBuilder();
        int from = 0;
        for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(from)) {
            clean.append(searched, from, at).append(HIDDEN);
            from = hidden.nextClearBit(at);
        }
        String text =
                ends(clean.append(searched, from, searched.length()).toString().strip(), CHARS_MAX);
        // The round trip replaces halves of surrogate pairs.
        return text.isEmpty() ? "no message" : ByteString.copyFromUtf8(text).toStringUtf8();
    }

    /**
     * Returns the description of a drift, unless it quotes a secret. Such a text compares the secret with the device's own value, which may be
     * an earlier secret that this call does not know.
     */
    public String ofDrift(String raw) {
        return SecretSearch.find(secrets, ends(raw, SEARCHED_CHARS_MAX)).isEmpty()
                ? of(raw)
                : "the device differs from the tree; the output is left out, since it quotes a secret and may show an earlier one too";
    }

    /** Programs tell the reason at the beginning or at the end. */
    private static String ends(String text, int charsMax) {
        return text.length() <= charsMax
                ? text
                : text.substring(0, charsMax / 2 - 1) + "…" + text.substring(text.length() - charsMax / 2);
    }
}
