package io.revtree.reconciler.internal.engine;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The search for secrets in a program's output. Encoders differ in what they escape, so it decodes the output in every known way.
 * Output may be cut anywhere, so it looks for short pieces of each secret. The time is linear in the text and in the secrets.
 */
final class SecretSearch {

    /** The most encodings within each other, such as JSON in base64 in a URL. */
    private static final int LAYERS_MAX = 3;

    /** The most pieces in memory. Further ones take another pass over the text. */
    private static final int PIECES_MAX = 50_000;

    /** Shorter pieces would hide ordinary words. */
    private static final int PIECE_BYTES = 8;

    /** Ordinary words give noise as base64, in which only the shortest pieces occur by chance. */
    private static final int BASE64_PIECE_BYTES = 5;

    private static final int BASE64_SECRET_BYTES_MIN = 3;
    private static final int BASE64_ALIGNMENTS = 4;

    private final DecodedText text;
    private final BitSet found = new BitSet();

    // The pieces by their lengths, each packed into a number.
    private final Map<Integer, Set<Long>> plainPieces = new HashMap<>();
    private final Map<Integer, Set<Long>> base64Pieces = new HashMap<>();
    private int pieceCount;

    private SecretSearch(String text) {
        this.text = DecodedText.of(text);
    }

    /** Returns the positions of the characters that belong to a secret. */
    static BitSet find(Collection<ByteString> secrets, String text) {
        if (secrets.isEmpty()) {
            return new BitSet();
        }
        SecretSearch search = new SecretSearch(text);
        secrets.stream().flatMap(SecretSearch::forms).forEach(search::add);
        search.flush();
        return search.found;
    }

    /** Returns a secret and its lines. Latin-1 is among the forms, since Python and YAML escape characters as others escape bytes. */
    private static Stream<ByteString> forms(ByteString secret) {
        String text = secret.toStringUtf8();
        boolean isLatin1 = text.chars().allMatch(c -> c <= 0xff);
        return Stream.concat(
                        Stream.of(
                                secret,
                                secret.size() < BASE64_SECRET_BYTES_MIN ? base64(secret) : secret,
                                ByteString.copyFrom(
                                        text, isLatin1 ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8)),
                        text.lines().map(String::strip).map(ByteString::copyFromUtf8))
                .filter(form -> !form.toStringUtf8().isBlank())
                .distinct();
    }

    private static ByteString base64(ByteString secret) {
        return ByteString.copyFrom(Base64.getEncoder().withoutPadding().encode(secret.toByteArray()));
    }

    private void add(ByteString secret) {
        addPieces(secret, PIECE_BYTES, plainPieces);
        if (secret.size() >= BASE64_SECRET_BYTES_MIN) {
            addPieces(secret, BASE64_PIECE_BYTES, base64Pieces);
        }
    }

    private void addPieces(ByteString secret, int lengthMax, Map<Integer, Set<Long>> pieces) {
        int length = Math.min(secret.size(), lengthMax);
        long piece = 0;
        for (int end = 1; end <= secret.size(); end++) {
            piece = slide(piece, secret.byteAt(end - 1) & 0xff, length);
            if (end >= length
                    && pieces.computeIfAbsent(length, key -> new HashSet<>()).add(piece)
                    && ++pieceCount == PIECES_MAX) {
                flush();
            }
        }
    }

    /** Moves a piece on by one byte. A plus equals a space, as in the query of a URL. */
    private static long slide(long piece, int next, int length) {
        return ((piece << Byte.SIZE) | (next == '+' && length > 1 ? ' ' : next))
                & (-1L >>> (Long.SIZE - length * Byte.SIZE));
    }

    private void flush() {
        search(text, plainPieces, 0);
        plainPieces.clear();
        base64Pieces.clear();
        pieceCount = 0;
    }

    private void search(DecodedText decoded, Map<Integer, Set<Long>> pieces, int layers) {
        pieces.forEach((length, some) -> mark(decoded, length, some));
        if (layers == LAYERS_MAX) {
            return;
        }
        for (Escaping escaping : Escaping.values()) {
            DecodedText inner = decoded.unescape(escaping);
            if (inner.size() < decoded.size()) {
                search(inner, pieces, layers + 1);
            }
        }
        for (int skipped = 0; skipped < BASE64_ALIGNMENTS; skipped++) {
            search(decoded.fromBase64(skipped), base64Pieces, layers + 1);
        }
    }

    private void mark(DecodedText decoded, int length, Set<Long> pieces) {
        long piece = 0;
        for (int end = 1; end <= decoded.size(); end++) {
            piece = slide(piece, decoded.byteAt(end - 1), length);
            if (end >= length && pieces.contains(piece)) {
                decoded.mark(end - length, length, found);
            }
        }
    }
}
