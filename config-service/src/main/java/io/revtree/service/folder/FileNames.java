package io.revtree.service.folder;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names of files and directories for the segments of paths, without endings. A name is its segment with more percent-escapes, so
 * that every disk keeps it as it is. One segment has many names, and one name has one segment.
 *
 * <p>New names are ASCII, because a JVM in the POSIX locale can create no others.
 */
final class FileNames {

    /** The name of the root's file. */
    static final String ROOT = "root";

    /** The longest name that is written. Windows limits a whole path to 260 characters. */
    static final int LENGTH_MAX = 80;

    private static final String EMPTY = "%";
    private static final List<String> ENDINGS = List.of(".yaml", ".yml", ".json");
    private static final int HASH_BYTES = 12;
    private static final Pattern SHORTENED = Pattern.compile("[\\w-]*+~[0-9a-f]{" + 2 * HASH_BYTES + "}");
    private static final Pattern WINDOWS_DEVICE =
            Pattern.compile("(?i)(?:con|prn|aux|nul|com\\d|lpt\\d) *(?:\\..*)?", Pattern.DOTALL);
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private FileNames() {}

    /**
     * Returns the names for a segment, the most readable one first. The last one differs from the last ones of all other segments in more
     * than case.
     */
    static List<String> of(String segment) {
        String plain = escaped(segment, c -> false);
        if (plain.length() > LENGTH_MAX) {
            return List.of(shortened(segment));
        }
        // The names of siblings that differ only in case must differ in their escapes.
        String lower = escaped(segment, Character::isUpperCase);
        String first = Character.isLetter(lower.charAt(0)) ? escape(lower.charAt(0)) + lower.substring(1) : lower;
        return Stream.of(plain, lower, first, escaped(segment, Character::isLetter))
                .map(name -> name.length() > LENGTH_MAX ? shortened(segment) : name)
                .toList();
    }

    /** Returns the segment of a name that is not shortened; null if an escape or a character is not valid. */
    static @Nullable String segmentOf(String name) {
        if (name.equals(EMPTY)) {
            return "";
        }
        try {
            // Some disks decompose the accents that a user has typed. Escaped ones are meant as they are.
            String typed = Normalizer.normalize(name, Normalizer.Form.NFC);
            return typed.indexOf(',') < 0
                    ? respelled(typed)
                    : Arrays.stream(typed.split(",", -1))
                            .map(FileNames::respelled)
                            .collect(Collectors.joining(","));
        } catch (InvalidPathException e) {
            return null;
        }
    }

    private static String respelled(String part) {
        return ConfigPath.encode(ConfigPath.decode(part, part));
    }

    /** Returns the name that stands for a long segment: its beginning and a hash. The manifest has the segment. */
    static String shortened(String segment) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(segment.getBytes(StandardCharsets.UTF_8));
            String start = segment.substring(0, Math.min(segment.length(), LENGTH_MAX / 2));
            return start.replaceAll("[^\\w-]", "_") + "~" + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /** Returns whether a segment is long enough for one of its names to be shortened. */
    static boolean canBeShortened(String segment) {
        return 3 * segment.getBytes(StandardCharsets.UTF_8).length > LENGTH_MAX;
    }

    /** Returns whether a written name with slashes abbreviates a segment. Any other tilde is escaped. */
    static boolean hasShortenedPart(String name) {
        return name.indexOf('~') >= 0;
    }

    static boolean isShortened(String name) {
        return name.indexOf('~') >= 0 && SHORTENED.matcher(name).matches();
    }

    /** Returns the name of a file without its ending; null if the ending is not one of YAML or JSON. */
    static @Nullable String withoutEnding(String file) {
        for (String ending : ENDINGS) {
            int start = file.length() - ending.length();
            if (file.regionMatches(true, start, ending, 0, ending.length())) {
                return file.substring(0, start);
            }
        }
        return null;
    }

    /** Returns the directory of a name with slashes; empty at the top of the folder. */
    static String parent(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    /** Returns a name as a disk that ignores case compares it. */
    static String folded(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    private static String escaped(String segment, IntPredicate isAlsoEscaped) {
        if (segment.isEmpty()) {
            return EMPTY;
        }
        byte[] bytes = segment.getBytes(StandardCharsets.UTF_8);
        boolean isDevice = WINDOWS_DEVICE.matcher(segment).matches();
        // The directory of the key a.yaml must not take the name of the file of the key a.
        int ending = withoutEnding(segment) == null ? -1 : bytes.length - (segment.length() - segment.lastIndexOf('.'));
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < bytes.length; i++) {
            char c = (char) (bytes[i] & 0xFF);
            if (c == '%') {
                name.append(new String(bytes, i, 3, StandardCharsets.US_ASCII));
                i += 2;
                continue;
            }
            boolean isInside = i > 0 && i < bytes.length - 1;
            boolean isSafe = c < 0x80
                    && (Character.isLetterOrDigit(c)
                            || "-_,+=@".indexOf(c) >= 0
                            || (isInside && (c == '.' || c == ' ')));
            boolean isKept = isSafe && i != ending && !(isDevice && i == 0) && !isAlsoEscaped.test(c);
            name.append(isKept ? String.valueOf(c) : escape(c));
        }
        return name.toString();
    }

    private static String escape(char oneByte) {
        return "%" + HEX.toHexDigits((byte) oneByte);
    }
}
