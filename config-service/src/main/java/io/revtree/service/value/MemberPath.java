package io.revtree.service.value;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.service.request.RequestException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names with dots between them that lead into JSON objects, such as {@code image.tag} in {@code values.image.tag}.
 *
 * @param above the path of the outermost object, for error messages
 * @param names the names below it
 */
record MemberPath(String above, String names) {

    /** Names that are refused: the empty one, and those that other tools read as an index or an escape. */
    private static final Pattern NOT_A_NAME = Pattern.compile("^$|[\\[\\]\\\\]");

    /**
     * Sets or removes the member. Missing objects on the way are added. A name that has dots itself is found if it is the last one.
     *
     * @param present the outermost value, which is changed; null if there is none
     * @param value the new value; null to remove the member
     * @return the outermost value; null if there is still none
     */
    @Nullable
    JsonElement put(@Nullable JsonElement present, @Nullable JsonElement value) {
        JsonObject object = present instanceof JsonObject members && !isEncoded(members) ? members : null;
        boolean exists = object != null && object.has(names);
        int dot = exists ? -1 : names.indexOf('.');
        String name = dot < 0 ? names : names.substring(0, dot);
        if (!exists && NOT_A_NAME.matcher(name).find()) {
            throw RequestException.unfit(
                    above + "." + names + ": a path has only names, with one dot between them; give a list,"
                            + " or an object with other names, as JSON: " + above + "=…");
        }
        if (object == null) {
            if (value == null) {
                return present;
            }
            if (present != null && !present.isJsonNull()) {
                throw RequestException.unfit(above + " is not an object, so it has no member " + name
                        + "; give its whole value: " + above + "=…");
            }
            object = new JsonObject();
        }
        JsonElement member = dot < 0
                ? value
                : new MemberPath(above + "." + name, names.substring(dot + 1)).put(object.get(name), value);
        if (member == null) {
            object.remove(name);
        } else {
            object.add(name, member);
        }
        return object;
    }

    /** Returns whether an object stands for a value that JSON cannot express. */
    private static boolean isEncoded(JsonObject object) {
        return object.size() == 2 && object.has("@type") && object.has("@base64");
    }
}
