package io.revtree.internal.proto.key;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.wire.WireCursor;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The form of the keys in a container: the values of one or more fields of the children, or their positions. It
 * extracts keys from messages, parses them from paths, and formats them for paths. Immutable.
 */
public final class KeyShape {

    /** Children are addressed by their position, starting at 0. */
    public static final KeyShape POSITION = new KeyShape(List.of());

    private final KeyPart[] parts;

    /** True if a part of the key can have several spellings. */
    private final boolean hasAliases;

    private KeyShape(List<KeyPart> parts) {
        this.parts = parts.toArray(KeyPart[]::new);
        this.hasAliases = parts.stream().anyMatch(KeyPart::hasAliases);
    }

    /** Returns this shape with the names that another version of the key gives its enum values, as further spellings. */
    public KeyShape withNamesOf(KeyShape other) {
        if (isPosition() || !isSameAs(other)) {
            return this;
        }
        return new KeyShape(IntStream.range(0, parts.length)
                .mapToObj(i -> parts[i].withNamesOf(other.parts[i]))
                .toList());
    }

    /** Returns the shape for these key fields, whose types must be valid for keys. */
    public static KeyShape of(List<FieldDescriptor> fields) {
        return new KeyShape(
                fields.stream().map(field -> new KeyPart(field, Map.of())).toList());
    }

    /** Returns whether children have positions instead of keys. */
    public boolean isPosition() {
        return parts.length == 0;
    }

    /** Returns whether a key has several fields. */
    public boolean isComposite() {
        return parts.length > 1;
    }

    /** Returns whether the last field of a key is a string. */
    public boolean endsWithText() {
        return parts.length > 0 && parts[parts.length - 1].kind == KeyKind.STRING;
    }

    /** Returns the names of the key fields in their order; empty if children have positions. */
    public List<String> fieldNames() {
        return Arrays.stream(parts).map(part -> part.field.getName()).toList();
    }

    /** Returns whether both shapes give the same keys to the same children. */
    public boolean isSameAs(KeyShape other) {
        return Arrays.equals(
                parts, other.parts, (left, right) -> left.number == right.number && left.kind == right.kind ? 0 : 1);
    }

    /**
     * Returns the key of a child. An unset key field counts with its default.
     *
     * @param own the child's own fields in canonical form
     * @param place the container's path, for the message of an exception
     * @throws LimitExceededException if the encoded key is longer than 4,096 bytes
     * @throws InvalidPathException if a string is not UTF-8, and so could not be part of a path
     */
    public Key keyOf(byte[] own, String place) {
        KeyWriter key = new KeyWriter();
        for (int i = 0; i < parts.length; i++) {
            KeyPart part = parts[i];
            WireCursor found = find(part, own);
            if (part.kind != KeyKind.STRING) {
                key.number(part.kind, found == null ? part.defaultNumber() : part.number(found));
            } else if (found == null) {
                byte[] unset = part.defaultBytes();
                key.string(unset, 0, unset.length, i == parts.length - 1);
            } else {
                checkUtf8(part, own, found, place);
                key.string(own, found.from(), found.end(), i == parts.length - 1);
            }
        }
        Key made = key.toKey();
        if (made == null) {
            throw new LimitExceededException(
                    place, "the key is longer than %s bytes; use a shorter one".formatted(Key.BYTES_MAX));
        }
        return made;
    }

    /**
     * Returns the key for a segment of a path, or null if the segment does not have this shape; {@link #expected}
     * describes it.
     *
     * @throws InvalidPathException for a bad escape
     */
    public @Nullable Key parse(String segment) {
        return parse(segment, true);
    }

    /**
     * Does the same as {@link #parse} for a segment in a stored reference. It cannot spell an unsigned number as a negative one,
     * because that would change the meaning of stored references.
     */
    public @Nullable Key parseReference(String segment) {
        return parse(segment, false);
    }

    private @Nullable Key parse(String segment, boolean takesSigned) {
        if (isPosition()) {
            return position(segment);
        }
        if (parts.length == 1) {
            return segment.indexOf(',') >= 0 ? null : parse(new String[] {segment}, segment, takesSigned);
        }
        return parse(segment.split(",", -1), segment, takesSigned);
    }

    private @Nullable Key parse(String[] texts, String segment, boolean takesSigned) {
        if (texts.length != parts.length) {
            return null;
        }
        KeyWriter key = new KeyWriter();
        for (int i = 0; i < parts.length; i++) {
            String text = ConfigPath.decode(texts[i], segment);
            if (parts[i].kind == KeyKind.STRING) {
                if (!isWellFormed(text)) {
                    return null;
                }
                byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
                key.string(utf8, 0, utf8.length, i == parts.length - 1);
            } else {
                Long number = parts[i].parse(takesSigned ? KeyKind.unsignedSpelling(parts[i].field, text) : text);
                if (number == null) {
                    return null;
                }
                key.number(parts[i].kind, number);
            }
        }
        return key.toKey();
    }

    /** Returns whether each surrogate is part of a pair; a single half would be encoded as another character. */
    private static boolean isWellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return StandardCharsets.UTF_8.newEncoder().canEncode(text);
            }
        }
        return true;
    }

    private static @Nullable Key position(String segment) {
        try {
            int position = Integer.parseInt(segment);
            return position >= 0 && Integer.toString(position).equals(segment) ? Key.ofPosition(position) : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /**
     * Returns the key as it is written in a path.
     *
     * @throws io.revtree.internal.fault.CorruptObjectException if its bytes do not have this shape
     */
    public String format(Key key) {
        if (isPosition()) {
            return Integer.toString(key.position());
        }
        KeyReader reader = new KeyReader(key.bytes());
        StringBuilder segment = new StringBuilder();
        for (int i = 0; i < parts.length; i++) {
            if (i > 0) {
                segment.append(',');
            }
            KeyPart part = parts[i];
            String text = part.kind == KeyKind.STRING
                    ? reader.string(i == parts.length - 1)
                    : part.kind.format(reader.number(part.kind), part.field);
            segment.append(ConfigPath.encode(text));
        }
        reader.expectEnd();
        return segment.toString();
    }

    /** Returns the value that refers to a key: its text, or for a key of several fields its segment of a path. */
    public String reference(Key key) {
        return isComposite() ? format(key) : text(key);
    }

    /** Returns the key as people read it: as in a path, without escapes. */
    public String text(Key key) {
        String segment = format(key);
        return ConfigPath.decode(segment, segment);
    }

    /**
     * Returns the bytes with which each key begins whose {@link #text} begins with a given one. Other keys can begin with
     * them too: numbers are sorted by value, so that their beginning does not narrow the search.
     */
    public Key prefix(String beginning) {
        if (isPosition() || parts[0].kind != KeyKind.STRING) {
            return Key.of(new byte[0]);
        }
        int comma = parts.length == 1 ? -1 : beginning.indexOf(',');
        byte[] utf8 = (comma < 0 ? beginning : beginning.substring(0, comma)).getBytes(StandardCharsets.UTF_8);
        int length = 0;
        while (length < Math.min(utf8.length, Key.BYTES_MAX) && utf8[length] != 0) {
            length++; // a zero byte is stored in another way if more parts follow
        }
        return Key.of(Arrays.copyOf(utf8, length));
    }

    /**
     * Returns all texts that stand for one key in a path. There are several if an enum value in the key has several
     * names, or an unsigned number is negative in Java.
     *
     * @param segment the key as {@link #format} writes it
     */
    public List<String> spellings(String segment) {
        if (!hasAliases) {
            return List.of(segment);
        }
        if (parts.length == 1) {
            return parts[0].spellings(segment);
        }
        String[] texts = segment.split(",", -1);
        List<String> spellings = List.of("");
        for (int i = 0; i < parts.length; i++) {
            List<String> names = parts[i].spellings(texts[i]);
            String comma = i == 0 ? "" : ",";
            spellings = spellings.stream()
                    .flatMap(start -> names.stream().map(name -> start + comma + name))
                    .toList();
        }
        return spellings;
    }

    /** Returns a segment with names for the enum values that it gives by number. */
    public String withEnumNames(String segment) {
        return respelled(segment, KeyPart::enumName);
    }

    /** Returns a segment with its unsigned numbers as Java's getters return them. */
    public String withSignedNumbers(String segment) {
        return respelled(segment, KeyPart::signedSpelling);
    }

    private String respelled(String segment, BiFunction<KeyPart, String, String> spelling) {
        String[] texts = segment.split(",", -1);
        if (texts.length != parts.length) {
            return segment;
        }
        Arrays.setAll(texts, i -> spelling.apply(parts[i], texts[i]));
        return String.join(",", texts);
    }

    /** Returns a description of valid keys in a path, for messages. */
    public String expected() {
        if (isPosition()) {
            return "a position from 0";
        }
        return Arrays.stream(parts).map(KeyPart::expected).collect(Collectors.joining(", then a comma and "))
                + ", in at most %s bytes; a comma in it is written %%2C".formatted(Key.BYTES_MAX);
    }

    /** Returns the names of the key fields as an annotation has them. */
    @Override
    public String toString() {
        return isPosition() ? "position" : String.join(",", fieldNames());
    }

    private static @Nullable WireCursor find(KeyPart part, byte[] own) {
        WireCursor cursor = new WireCursor(own, 0, own.length);
        while (cursor.next() && cursor.number() <= part.number) {
            if (cursor.number() == part.number && cursor.wireType() == wireType(part)) {
                return cursor;
            }
        }
        return null;
    }

    private static int wireType(KeyPart part) {
        return switch (part.field.getType()) {
            case STRING -> WireFormat.WIRETYPE_LENGTH_DELIMITED;
            case FIXED32, SFIXED32 -> WireFormat.WIRETYPE_FIXED32;
            case FIXED64, SFIXED64 -> WireFormat.WIRETYPE_FIXED64;
            default -> WireFormat.WIRETYPE_VARINT;
        };
    }

    private static void checkUtf8(KeyPart part, byte[] own, WireCursor at, String place) {
        for (int i = at.from(); i < at.end(); i++) {
            if (own[i] < 0) {
                try {
                    var _ = StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(own, at.from(), at.end() - at.from()));
                    return;
                } catch (CharacterCodingException e) {
                    throw new InvalidPathException(
                            place, "the key field %s must be UTF-8".formatted(part.field.getName()), e);
                }
            }
        }
    }
}
