package io.revtree.server.http;

import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.revtree.ConfigPath;
import io.revtree.server.transport.SchemaCosts;
import io.revtree.service.yaml.YamlWeight;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Estimate of the heap that a JSON body needs from its parsing to its commit, made by a scan that builds nothing. A value
 * of two bytes becomes a JSON element, a message and perhaps a node, so the number of values counts for more than their
 * size. The prices are measured, and {@code SmallHeapTest} holds them against a real heap. Not thread-safe.
 */
public final class JsonCost {

    /** The body, and its decoded text. */
    private static final int PER_BYTE = 4;

    /** The same for YAML, with the buffers of its parser and the names of its anchors. */
    static final int PER_BYTE_OF_YAML = 32;

    /** The further copies of a string: in the elements and the message, for the store, and in the answer. */
    private static final int PER_BYTE_OF_STRING = 6;

    /** Java keeps a text in two bytes for each character as soon as one is not Latin-1. */
    private static final double WIDE = 1.6;

    /** Base64 in {@code @unknown} and {@code @base64} is parsed as fields, each of which can have two bytes. */
    private static final int PER_BYTE_OF_ENCODED_FIELDS = 250;

    /** The string of a FieldMask is cut at its commas. */
    private static final int PER_COMMA_IN_STRING = 60;

    /** The depth of the members of an edit in a commit. */
    private static final int EDIT_DEPTH = 3;

    /** The longest path, with each character escaped. */
    private static final int PATH_BYTES_MAX = 6 * ConfigPath.LENGTH_MAX;

    private static final int NAME_BYTES_MAX = 1 << 10;

    /** Prices of values, and what a value costs more as the member of an object. */
    private record Prices(int scalar, int array, int object, int member) {}

    private static final Prices TYPED = new Prices(220, 500, 850, 0);
    private static final Prices FREE_FORM = new Prices(850, 1_500, 1_500, 600);

    private final byte[] json;
    private final @Nullable SchemaCosts types;
    private final Consumer<String> editedPaths;
    private long cost;
    private long stringBytes;
    private boolean isWide;
    private boolean isMalformed;
    private int depth;

    /** True if an edit has a field path, which can lead into free JSON. */
    private boolean hasFieldPath;

    private Consumer<String> movedPaths = path -> {};

    /** The path of the edit that is scanned; null until it is found. */
    private @Nullable String editedPath;

    /** True if the edit that is scanned has a new path. */
    private boolean isMove;

    /** The depth of the member whose value is free-form; greater than all outside of such a value. */
    private int freeFormDepth = Integer.MAX_VALUE;

    /** The name of the last member. */
    private String member = "";

    /** True if the object has named a type that the schema does not have, so that its bytes are not parsed. */
    private boolean isOpaque;

    private JsonCost(byte[] json, @Nullable SchemaCosts types, Consumer<String> editedPaths) {
        this.json = json;
        this.types = types;
        this.editedPaths = editedPaths;
    }

    /**
     * Returns the estimate in bytes. For a text that is not JSON, it covers what a strict parser builds before it notices.
     *
     * @param types those of the schema; null for the worst that any schema has
     */
    public static long of(byte[] json, @Nullable SchemaCosts types) {
        AtomicBoolean editsFreeFormNode = new AtomicBoolean();
        Consumer<String> check =
                path -> editsFreeFormNode.compareAndSet(false, types != null && types.leadsToFreeForm(path));
        JsonCost scan = new JsonCost(json, types, check);
        long cost = scan.scan();
        return editsFreeFormNode.get() || (scan.hasFieldPath && types != null) ? of(json, null) : cost;
    }

    /**
     * Returns the estimate in bytes for a YAML text, with its aliases written out. It is the worst that any schema has.
     * {@link #PER_BYTE_OF_YAML} must be reserved for the estimate itself.
     */
    static long ofYaml(String yaml) {
        AtomicBoolean hasEncodedFields = new AtomicBoolean();
        long cost = YamlWeight.of(yaml, FREE_FORM.object, scalar -> {
            hasEncodedFields.compareAndSet(false, scalar.equals("@unknown") || scalar.equals("@base64"));
            return FREE_FORM.scalar
                    + (long) (scalar.length() * PER_BYTE_OF_STRING * WIDE)
                    + scalar.chars().filter(c -> c == ',').count() * PER_COMMA_IN_STRING;
        });
        // An alias can make any text the value of such a member.
        long encoded = hasEncodedFields.get()
                ? YamlWeight.of(yaml, 0, scalar -> (long) scalar.length() * PER_BYTE_OF_ENCODED_FIELDS)
                : 0;
        return cost + encoded + (long) yaml.length() * PER_BYTE_OF_YAML;
    }

    /** Passes on the path of each edit in the body of a commit. That of a move goes to both consumers. */
    static void forEachEditedPath(byte[] json, Consumer<String> edited, Consumer<String> moved) {
        JsonCost body = new JsonCost(json, null, edited);
        body.movedPaths = moved;
        long _ = body.scan();
    }

    private long scan() {
        boolean isInWord = false;
        for (int at = 0; at < json.length && !isMalformed; at++) {
            byte next = json[at];
            Prices prices = types == null || depth >= freeFormDepth ? FREE_FORM : TYPED;
            boolean wasInWord = isInWord;
            isInWord = false;
            switch (next) {
                case '"' -> at = string(at + 1, prices);
                case '{', '[' -> {
                    cost += next == '{' ? prices.object : prices.array;
                    depth++;
                    isOpaque = false;
                }
                case '}', ']' -> {
                    if (depth == EDIT_DEPTH) {
                        endEdit();
                    }
                    depth--;
                    isOpaque = false;
                }
                case ',', ':', ' ', '\t', '\n', '\r' -> {}
                default -> {
                    cost += wasInWord ? 0 : prices.scalar;
                    isInWord = true;
                }
            }
            if (depth < freeFormDepth) {
                freeFormDepth = Integer.MAX_VALUE;
            }
        }
        return cost + (long) (((long) json.length * PER_BYTE + stringBytes * PER_BYTE_OF_STRING) * (isWide ? WIDE : 1));
    }

    private void endEdit() {
        if (isMove && editedPath != null) {
            movedPaths.accept(editedPath);
        }
        isMove = false;
        editedPath = null;
    }

    /** Counts a name or a string value, and returns where its closing quote is. */
    private int string(int start, Prices prices) {
        int end = start;
        while (end < json.length && json[end] != '"') {
            boolean isEscape = json[end] == '\\' && end + 1 < json.length;
            isWide |= json[end] < 0 || (isEscape && json[end + 1] == 'u');
            cost += json[end] == ',' ? PER_COMMA_IN_STRING : 0;
            end += isEscape ? 2 : 1;
        }
        int length = end - start;
        if (isBeforeColon(end + 1)) {
            member = length > NAME_BYTES_MAX ? "" : text(start, length);
            cost += prices.member;
            if (depth <= freeFormDepth) {
                freeFormDepth = types == null || types.isFreeForm(member) ? depth : Integer.MAX_VALUE;
            }
            // The key of a map is kept as a value is, and a name that is too long stands in an error.
            stringBytes += prices.equals(FREE_FORM) || length > NAME_BYTES_MAX ? length : 0;
            return end;
        }
        if (member.equals("@type")) {
            isOpaque = types != null && length <= NAME_BYTES_MAX && types.isOpaque(text(start, length));
        }
        if (member.equals("path") && depth == EDIT_DEPTH && length <= PATH_BYTES_MAX) {
            editedPath = text(start, length);
            editedPaths.accept(editedPath);
        }
        isMove |= member.equals("to") && depth == EDIT_DEPTH;
        hasFieldPath |= member.equals("field") && depth == EDIT_DEPTH;
        boolean isEncoded = member.equals("@unknown") || (member.equals("@base64") && !isOpaque);
        cost += prices.scalar + (isEncoded ? (long) length * PER_BYTE_OF_ENCODED_FIELDS : 0);
        stringBytes += length;
        return end;
    }

    /** Returns a short string without its escapes; an empty one if it is malformed. */
    private String text(int start, int length) {
        String text = new String(json, start, length, StandardCharsets.UTF_8);
        if (text.indexOf('\\') < 0) {
            return text;
        }
        try {
            return JsonParser.parseString('"' + text + '"').getAsString();
        } catch (JsonParseException | NumberFormatException e) {
            isMalformed = true;
            return "";
        }
    }

    private boolean isBeforeColon(int from) {
        int at = from;
        while (at < json.length && json[at] >= 0 && json[at] <= ' ') {
            at++;
        }
        return at < json.length && json[at] == ':';
    }
}
