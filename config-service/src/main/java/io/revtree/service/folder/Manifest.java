package io.revtree.service.folder;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.Schema;
import io.revtree.folder.Folder;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.internal.proto.json.ValuePositions;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.Json;
import io.revtree.service.text.TextInput;
import io.revtree.service.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code revtree.yaml}, which says what a folder covers.
 *
 * @param name the name under which the tree remembers what the folder has applied
 * @param patterns the nodes that have files of their own
 * @param commit the id of the commit that was exported; null in a folder that was written by hand
 * @param exportedPatterns the patterns of that export. The folder never had the nodes of a pattern that was added later
 * @param longKeys the keys, as paths have them, that are too long for the name of a file
 * @param mappings the hash of the steps that had given values another spelling or place before that export; null if there were none
 */
public record Manifest(
        String name,
        List<String> patterns,
        @Nullable String commit,
        List<String> exportedPatterns,
        List<String> longKeys,
        @Nullable String mappings) {

    /** The name of the file. */
    public static final String FILE = "revtree.yaml";

    private static final List<String> KEYS =
            List.of("name", "patterns", "commit", "exported_patterns", "long_keys", "mappings");
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    static final String HEADER =
            "# The nodes that match these patterns have files in this folder. See: revtree plan --help\n";

    /** Returns whether a directory has a valid manifest. In any other, a file of that name belongs to a node with the key revtree. */
    public static boolean isIn(Path directory) {
        Path file = directory.resolve(FILE);
        try {
            return Files.isRegularFile(file) && parse(TextInput.read(file), FILE, new InputFaults()) != null;
        } catch (IOException | InputException e) {
            return false;
        }
    }

    /** Reads a manifest, and returns null after adding its errors. */
    static @Nullable Manifest parse(String text, String file, InputFaults faults) {
        YamlText yaml = new YamlText(text);
        JsonObject members;
        try {
            members = yaml.parse() instanceof JsonObject object ? object : new JsonObject();
        } catch (InvalidJsonException e) {
            faults.add(file, e);
            return null;
        }
        ValuePositions written = yaml.positions();
        List<String> wrong = new ArrayList<>();
        BiConsumer<String, String> refuse = (key, problem) -> {
            TextPosition at = written.members().getOrDefault(key, written).position();
            faults.add(file, at.line(), 0, problem);
            wrong.add(key);
        };
        members.keySet().stream()
                .filter(key -> !KEYS.contains(key))
                .forEach(key ->
                        refuse.accept(key, "there is no key '" + key + "'; the keys are " + String.join(", ", KEYS)));
        String name = text(members.get("name"));
        if (name == null || name.isEmpty()) {
            refuse.accept("name", "the folder needs a name, as in name: network");
        } else {
            try {
                Folder.checkName(name);
            } catch (InvalidNameException e) {
                refuse.accept("name", String.valueOf(e.getMessage()));
            }
        }
        List<String> patterns = texts(members.get("patterns"));
        if (patterns == null || patterns.isEmpty()) {
            refuse.accept("patterns", "the folder needs a list of patterns, as in patterns: ['/sites/*']");
        }
        String commit = text(members.get("commit"));
        if (!isAbsent(members.get("commit"))
                && (commit == null || !HASH.matcher(commit).matches())) {
            refuse.accept("commit", "the commit is not a whole id of 64 digits; restore the line, or remove it");
        }
        List<String> exported = members.has("exported_patterns") ? texts(members.get("exported_patterns")) : patterns;
        if (members.has("exported_patterns") && (exported == null || exported.isEmpty())) {
            refuse.accept("exported_patterns", "exported_patterns is not a list of patterns; restore it");
        }
        List<String> longKeys = texts(members.get("long_keys"));
        if (longKeys == null) {
            refuse.accept("long_keys", "long_keys is not a list of keys; restore it");
        }
        String mappings = text(members.get("mappings"));
        if (mappings != null && !HASH.matcher(mappings).matches()) {
            refuse.accept("mappings", "mappings is not a hash of 64 digits; restore it");
        }
        return wrong.isEmpty()
                ? new Manifest(
                        Objects.requireNonNull(name),
                        Objects.requireNonNull(patterns),
                        commit,
                        Objects.requireNonNull(exported),
                        Objects.requireNonNull(longKeys),
                        mappings)
                : null;
    }

    private static boolean isAbsent(@Nullable JsonElement value) {
        return value == null || value.isJsonNull();
    }

    private static @Nullable String text(@Nullable JsonElement value) {
        return value != null && value.isJsonPrimitive() ? value.getAsString() : null;
    }

    private static @Nullable List<String> texts(@Nullable JsonElement value) {
        if (isAbsent(value)) {
            return List.of();
        }
        return value instanceof JsonArray list && list.asList().stream().allMatch(JsonElement::isJsonPrimitive)
                ? list.asList().stream().map(JsonElement::getAsString).toList()
                : null;
    }

    /** Returns whether the name of a file matches a pattern by its spelling alone, for patterns that the schema no longer has. */
    boolean matches(String file) {
        String stem = Objects.requireNonNullElse(FileNames.withoutEnding(file), "");
        String[] parts = (stem.equals(FileNames.ROOT) ? "/" : "/" + stem).split("/", -1);
        return !file.equals(FILE)
                && patterns.stream()
                        .map(pattern -> pattern.split("/", -1))
                        .filter(segments -> segments.length == parts.length)
                        .anyMatch(segments -> IntStream.range(0, parts.length)
                                .allMatch(i -> segments[i].equals("*")
                                        || segments[i].equals(FileNames.segmentOf(parts[i]))
                                        || FileNames.of(segments[i]).contains(parts[i])));
    }

    /** Returns whether the files were exported across a mapping or a move of values, so that an unedited one would undo that. */
    boolean isOutdatedFor(Schema schema) {
        return commit != null && !Objects.equals(mappings, Bridge.mappingsHash(schema));
    }

    /** Returns the text of the file. */
    String text() {
        JsonObject members = new JsonObject();
        members.addProperty("name", name);
        members.add("patterns", list(patterns));
        if (commit != null) {
            members.addProperty("commit", commit);
            members.add("exported_patterns", list(exportedPatterns));
        }
        if (mappings != null) {
            members.addProperty("mappings", mappings);
        }
        if (!longKeys.isEmpty()) {
            members.add("long_keys", list(longKeys));
        }
        return Json.yaml(members) + "\n";
    }

    private static JsonArray list(List<String> texts) {
        JsonArray list = new JsonArray();
        texts.forEach(list::add);
        return list;
    }
}
