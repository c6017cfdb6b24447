package io.revtree.leaks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.service.text.Json;
import java.util.Base64;
import java.util.List;

/**
 * One write of a device, with the marked secret in each kind of field, and the marked label beside it.
 *
 * @param id the key of the device
 * @param fate how the write is meant to end
 * @param base the revision that the writer has read
 */
record Attempt(String id, Fate fate, String base) {

    /** The text that must be nowhere. */
    static final String SECRET = "hunter2Xq7Zw";

    /** The text in fields that are not secret, which the same search must find. */
    static final String PUBLIC = "visible8Kp3Yv";

    /** The id of a change that no write makes. */
    static final String OTHER_CHANGE = "0".repeat(64);

    enum Fate {
        COMMITTED(""),
        PREVIEWED(""),
        /** The password is longer than its rule allows. */
        AGAINST_RULES("max_len"),
        /** The writer expects another change. */
        UNEXPECTED(OTHER_CHANGE.substring(0, 8)),
        /** A check of the program refuses the device. */
        VETOED("a check says no"),
        /** Another writer has changed the password since the base. */
        CONFLICTING("conflict");

        /** A part of the answer that tells this end from the others. */
        final String sign;

        Fate(String sign) {
            this.sign = sign;
        }

        boolean succeeds() {
            return this == COMMITTED || this == PREVIEWED;
        }
    }

    /**
     * One value of the device.
     *
     * @param field its field path
     * @param json the value
     */
    record Value(String field, JsonElement json) {

        String assignment() {
            return field + "=" + (json.isJsonPrimitive() ? json.getAsString() : json);
        }
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    String path() {
        return "/devices/" + id;
    }

    String password() {
        return fate == Fate.AGAINST_RULES ? SECRET.repeat(4) : SECRET;
    }

    JsonObject object() {
        return JsonParser.parseString("""
                {"id": "%1$s", "password": "%2$s", "label": "%3$s", "key": "%5$s", "communities": ["%4$s"],
                 "tokens": {"a": "%4$s"}, "login": {"phrase": "%4$s", "seed": "%5$s"},
                 "plugin": {"@type": "type.googleapis.com/site.Plugin", "token": "%4$s"}}
                """.formatted(id, password(), PUBLIC, SECRET, base64(SECRET)))
                .getAsJsonObject();
    }

    String json() {
        return object().toString();
    }

    String yaml() {
        return Json.yaml(object());
    }

    /** Returns the values but the key. */
    List<Value> values() {
        return object().entrySet().stream()
                .skip(1)
                .map(member -> new Value(member.getKey(), member.getValue()))
                .toList();
    }

    /** Returns the values for a door that commits one at a time: all, or only the password if nothing is to land. */
    List<Value> singleValues() {
        return fate == Fate.COMMITTED ? values() : values().subList(0, 1);
    }

    List<String> assignments() {
        return values().stream().map(Value::assignment).toList();
    }
}
