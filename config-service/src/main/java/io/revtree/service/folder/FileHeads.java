package io.revtree.service.folder;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.service.text.Format;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The parts of a file that an export keeps when it rewrites the values: the opening comments, {@code $schema} and the line ends. */
final class FileHeads {

    private static final Pattern WITHOUT_VALUE = Pattern.compile("(?:---(?!\\S))?\\s*(?:#.*)?");
    private static final Pattern SCHEMA_OR_DIRECTIVE = Pattern.compile("%.*|[\"']?\\$schema[\"']?\\s*:.*");

    private FileHeads() {}

    /** Returns the new text of a file with these parts of its old one. */
    static String kept(Format format, String before, String text) {
        String comments = format == Format.JSON
                ? ""
                : before.lines()
                        .filter(SCHEMA_OR_DIRECTIVE.asMatchPredicate().negate())
                        .takeWhile(WITHOUT_VALUE.asMatchPredicate())
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
        return (comments + withSchema(format, before, text)).replace("\n", before.contains("\r\n") ? "\r\n" : "\n");
    }

    private static String withSchema(Format format, String before, String text) {
        String name = NodeParser.EDITOR_SCHEMA;
        try {
            if (before.contains(name)
                    && format.source(before).parse() instanceof JsonObject old
                    && old.get(name) instanceof JsonPrimitive schema
                    && format.source(text).parse() instanceof JsonObject values
                    && !values.has(name)) {
                return format == Format.JSON
                        ? "{\n  \"" + name + "\": " + schema + (values.isEmpty() ? "\n}\n" : "," + text.substring(1))
                        : name + ": " + schema + "\n" + (values.isEmpty() ? "" : text);
            }
        } catch (InvalidJsonException e) {
            // --force overwrites a file that cannot be parsed.
        }
        return text;
    }
}
