package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.tree.object.Envelope;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a whole sealed text, as "Sealed texts" in docs/format.md defines them.
 *
 * @param keyId the id of the key
 * @param label the beginning of the hash of the context; it shows a mistaken copy, and proves nothing
 * @param payload the ciphertext in base64url
 */
record SealedForm(String keyId, String label, String payload) {

    private static final int LABEL_BYTES = 4;
    private static final Pattern TEXT =
            Pattern.compile(SealedText.PREFIX + "([0-9a-f]{8}):([0-9a-f]{8}):([1-9][0-9]{0,8}):([A-Za-z0-9_-]+)");

    static SealedForm of(String keyId, ByteString context, byte[] ciphertext) {
        return new SealedForm(
                keyId, labelOf(context), Base64.getUrlEncoder().withoutPadding().encodeToString(ciphertext));
    }

    /** Returns the parts of a text; null if it is malformed, or has not the length that it states. */
    static @Nullable SealedForm parse(ByteString text) {
        Matcher parts = TEXT.matcher(text.toString(StandardCharsets.ISO_8859_1));
        if (!parts.matches()) {
            return null;
        }
        int length = parts.end(4) - parts.start(4);
        boolean isWhole = length == Integer.parseInt(parts.group(3)) && length % 4 != 1;
        return isWhole ? new SealedForm(parts.group(1), parts.group(2), parts.group(4)) : null;
    }

    private static String labelOf(ByteString context) {
        return HexFormat.of().formatHex(Envelope.newDigest().digest(context.toByteArray()), 0, LABEL_BYTES);
    }

    boolean isFor(ByteString context) {
        return label.equals(labelOf(context));
    }

    byte[] ciphertext() {
        return Base64.getUrlDecoder().decode(payload);
    }

    ByteString text() {
        return ByteString.copyFromUtf8(
                SealedText.PREFIX + keyId + ":" + label + ":" + payload.length() + ":" + payload);
    }
}
