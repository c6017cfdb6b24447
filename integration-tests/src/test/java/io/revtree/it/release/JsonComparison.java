package io.revtree.it.release;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds changes of an answer that break clients written for an older one: members may be added, and nothing else. */
final class JsonComparison {

    /** Stands in a record for a value that must be there, and can be anything. */
    private static final JsonPrimitive ANY = new JsonPrimitive("<any>");

    /** Stands for a sentence for people, whose presence is promised and whose words are not. */
    private static final JsonPrimitive PROSE = new JsonPrimitive("<prose>");

    private JsonComparison() {}

    /** Replaces sentences for people by {@link #PROSE}, at every depth. An empty one stays, since it means none. */
    static void hideProse(JsonElement json) {
        if (json instanceof JsonArray array) {
            array.forEach(JsonComparison::hideProse);
        } else if (json instanceof JsonObject object) {
            object.asMap()
                    .replaceAll((name, value) -> isProse(object, name)
                                    && value instanceof JsonPrimitive text
                                    && text.isString()
                                    && !text.getAsString().isEmpty()
                            ? PROSE
                            : value);
            object.asMap().values().forEach(JsonComparison::hideProse);
        }
    }

    private static boolean isProse(JsonObject object, String member) {
        return switch (member) {
            case "error",
                    "halted",
                    "note",
                    "obstacle",
                    "open_wave",
                    "paused",
                    "problem",
                    "refusal",
                    "remedy",
                    "why_not_approve",
                    "why_not_land",
                    "why_void" -> true;
            case "message" -> object.has("rule"); // of a violation, not of a commit
            case "reason" -> object.has("overdue") || object.has("phase"); // of a deadline or a halt, not of an error
            case "held" -> object.has("state"); // of a target, not their number
            case "text" -> object.has("weakens") || object.has("code"); // of a change of the schema, or of advice
            case "command" -> object.has("code") || object.has("purpose"); // of advice, or of a remedy
            case "title" -> object.has("remedies"); // of a halt
            default -> false;
        };
    }

    /** Replaces the values of members by {@link #ANY}, at every depth. */
    static void free(JsonElement json, Set<String> members) {
        if (json instanceof JsonArray array) {
            array.forEach(element -> free(element, members));
        } else if (json instanceof JsonObject object) {
            object.asMap().replaceAll((name, value) -> members.contains(name) ? ANY : value);
            object.asMap().values().forEach(value -> free(value, members));
        }
    }

    /** Returns a line for each break, which names its place. */
    static List<String> breaks(JsonElement older, JsonElement newer) {
        List<String> breaks = new ArrayList<>();
        compare("$", older, newer, breaks);
        return breaks;
    }

    private static void compare(String place, JsonElement older, @Nullable JsonElement newer, List<String> breaks) {
        if (newer == null) {
            breaks.add(place + " is missing");
        } else if (older instanceof JsonObject before && newer instanceof JsonObject after) {
            before.asMap().forEach((name, value) -> compare(place + "." + name, value, after.get(name), breaks));
        } else if (older instanceof JsonArray before
                && newer instanceof JsonArray after
                && before.size() == after.size()) {
            for (int i = 0; i < before.size(); i++) {
                compare(place + "[" + i + "]", before.get(i), after.get(i), breaks);
            }
        } else if (!older.equals(ANY) && !older.toString().equals(newer.toString())) {
            breaks.add(place + " was " + older + " and is " + newer);
        }
    }
}
