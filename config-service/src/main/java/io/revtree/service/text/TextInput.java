package io.revtree.service.text;

import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.service.yaml.Encoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the text of a file or of stdin, which must be in UTF-8 or UTF-16 and at most 64 MiB long. */
public final class TextInput {

    /** The largest input in bytes, which is also the limit of a deep read. */
    public static final int BYTES_MAX = 64 << 20;

    private TextInput() {}

    /** Returns the text of a file, or of stdin if the name is {@code -}. */
    public static String read(String file, InputStream stdin) {
        try {
            return decoded(bytes(file, stdin));
        } catch (InvalidJsonException e) {
            throw new InputException((file.equals("-") ? "stdin" : file) + ", " + e.getMessage(), e);
        }
    }

    /** Returns the bytes of a file, or of stdin if the name is {@code -}. */
    public static byte[] bytes(String file, InputStream stdin) {
        if (file.equals("-")) {
            return read(stdin, "stdin");
        }
        try (InputStream content = Files.newInputStream(Path.of(file))) {
            return read(content, file);
        } catch (IOException e) {
            throw new InputException(file + " cannot be read: " + Text.reason(e), e);
        }
    }

    /**
     * Returns the text of one of many files, whose errors the caller collects.
     *
     * @throws InvalidJsonException if the file is not a text
     */
    public static String read(Path file) throws IOException {
        if (Files.size(file) > BYTES_MAX) {
            throw new IOException("it is over " + (BYTES_MAX >> 20) + " MiB; split it by another pattern");
        }
        return decoded(Files.readAllBytes(file));
    }

    private static byte[] read(InputStream stream, String name) {
        try {
            byte[] bytes = stream.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new InputException(
                        name + " is over " + (BYTES_MAX >> 20) + " MiB; import it in parts, each with --at-path");
            }
            return bytes;
        } catch (IOException e) {
            throw new InputException(name + " cannot be read: " + Text.reason(e), e);
        }
    }

    /** Returns a text, or refuses it with the place of the first character that no editor meant. */
    private static String decoded(byte[] bytes) {
        Encoding encoding = Encoding.of(bytes);
        ByteBuffer in = ByteBuffer.wrap(bytes).position(encoding.markLength());
        CharBuffer out = CharBuffer.allocate(in.remaining());
        CoderResult result = encoding.charset().newDecoder().decode(in, out, true);
        out.flip();
        if (result.isError()) {
            String stranger = new String(bytes, in.position(), 1, Charset.forName("windows-1252"));
            throw new InvalidJsonException(
                    TextPosition.of(out, out.length()),
                    "not " + encoding.charset()
                            + (encoding.charset().equals(StandardCharsets.UTF_8)
                                    ? ", but perhaps " + stranger + " in an older encoding"
                                    : "")
                            + "; save the text as UTF-8");
        }
        String text = out.toString();
        int nul = text.indexOf('\0');
        if (nul >= 0) {
            throw new InvalidJsonException(TextPosition.of(text, nul), "a NUL character, which no text has; remove it");
        }
        return text;
    }
}
