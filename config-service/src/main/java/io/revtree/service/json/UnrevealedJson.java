package io.revtree.service.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.revtree.Violation;
import io.revtree.service.Unrevealed;

/** The JSON of the values that stayed sealed: an object with {@code count} and the first {@code values}. */
public final class UnrevealedJson {

    /** The header that has this JSON in an answer which is a node or a value. */
    public static final String HEADER = "Revtree-Unrevealed";

    /** The member that has it in a page of children. */
    public static final String MEMBER = "unrevealed";

    /** With the other headers, this length fits the 4 KiB that nginx has for them. */
    private static final int CHARS_MAX = 3_000;

    private UnrevealedJson() {}

    /** Returns the JSON, with as many of the values as fit a header. */
    public static String of(Unrevealed unrevealed) {
        JsonArray values = new JsonArray();
        for (Violation each : unrevealed.first()) {
            JsonObject value = new JsonObject();
            value.addProperty("path", each.path());
            value.addProperty("field", each.field());
            value.addProperty("rule", each.rule());
            value.addProperty("message", each.message());
            values.add(value);
            if (AsciiJson.of(values).length() > CHARS_MAX) {
                values.remove(values.size() - 1);
            }
        }
        JsonObject json = new JsonObject();
        json.addProperty("count", unrevealed.count());
        json.add("values", values);
        return AsciiJson.of(json);
    }
}
