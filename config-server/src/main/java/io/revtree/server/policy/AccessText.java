package io.revtree.server.policy;

import io.revtree.server.BrokenAccessFileException;
import io.revtree.service.yaml.Encoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;

/** The content of an access file, or another file of settings, at one moment, in UTF-8 or UTF-16. Immutable. */
public final class AccessText {

    /** Room for some 50,000 rules. */
    private static final int BYTES_MAX = 8 << 20;

    private final Path file;
    private final byte[] bytes;

    private AccessText(Path file, byte[] bytes) {
        this.file = file;
        this.bytes = bytes;
    }

    /** Reads a file. */
    public static AccessText read(Path file) throws BrokenAccessFileException {
        byte[] bytes = null;
        try {
            // A pipe would block its reader, and cannot be read again.
            if (Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
                try (InputStream in = Files.newInputStream(file)) {
                    bytes = in.readNBytes(BYTES_MAX + 1);
                }
            }
        } catch (NoSuchFileException e) {
            throw broken(file, "there is no such file; create it, or correct its name");
        } catch (AccessDeniedException e) {
            throw broken(
                    file, "the user " + System.getProperty("user.name") + " may not read it; grant the permission");
        } catch (IOException e) {
            throw broken(file, "it cannot be read: " + e.getMessage());
        }
        if (bytes == null) {
            throw broken(file, "it is a folder, a pipe or a device; name a regular file");
        }
        if (bytes.length > BYTES_MAX) {
            throw broken(file, "it is larger than 8 MiB; grant rights to groups, and to patterns with *");
        }
        return new AccessText(file, bytes);
    }

    /** Returns whether another content is the same as this one. */
    public boolean isSame(AccessText other) {
        return Arrays.equals(bytes, other.bytes);
    }

    /** Returns the text, without a byte order mark. */
    public String decode() throws BrokenAccessFileException {
        Encoding encoding = Encoding.of(bytes);
        try {
            return encoding.charset()
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, encoding.markLength(), bytes.length - encoding.markLength()))
                    .toString();
        } catch (CharacterCodingException e) {
            throw broken(file, "it is not a text in " + encoding.charset() + "; save it as UTF-8");
        }
    }

    private static BrokenAccessFileException broken(Path file, String problem) {
        Problems problems = new Problems(file);
        problems.add(0, problem);
        return problems.exception();
    }
}
