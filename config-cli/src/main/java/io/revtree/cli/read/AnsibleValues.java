package io.revtree.cli.read;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.SealedText;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.text.Text;
import java.util.regex.Pattern;

/**
 * The translation of native values into the JSON of Ansible, which evaluates every text that lacks a mark, and obeys keys that begin
 * with {@code __ansible_}. Errors quote no value.
 *
 * @param allowsTemplates true to leave texts unmarked
 * @param isRevealed true if the secrets were asked for in the clear
 */
record AnsibleValues(boolean allowsTemplates, boolean isRevealed) {
    private static final String UNSAFE = "__ansible_unsafe";
    private static final Pattern TEMPLATE = Pattern.compile("\\{[{%#]|^#jinja2:");

    /** Returns the variables for the native form of a node. */
    JsonObject variables(String path, JsonObject node) {
        JsonObject variables = new JsonObject();
        node.asMap().forEach((name, value) -> {
            if (!name.equals("groups")) { // Ansible hides it behind its own variable of that name
                String place = path + " " + name;
                variables.add(key(place, name), value(place, value));
            }
        });
        return variables;
    }

    /** Returns the name of a host or a group, which can have no mark. */
    static String name(String place, String name) {
        if (name.isEmpty() || TEMPLATE.matcher(name).find()) {
            throw refusal(place, "the name of a host or group is empty or looks like a template; rename it");
        }
        return name;
    }

    static CommandFault refusal(String place, String problem) {
        return new CommandFault(Text.plain(place + ": " + problem));
    }

    private JsonElement value(String place, JsonElement value) {
        if (value instanceof JsonArray list) {
            JsonArray elements = new JsonArray(list.size());
            list.forEach(element -> elements.add(value(place, element)));
            return elements;
        }
        if (value instanceof JsonObject object) {
            if (object.size() == 1 && object.get(UNSAFE) instanceof JsonPrimitive text && text.isString()) {
                return marked(unsealed(place, text));
            }
            JsonObject members = new JsonObject();
            object.asMap().forEach((name, member) -> members.add(key(place, name), value(place, member)));
            return members;
        }
        if (value instanceof JsonPrimitive text && text.isString()) {
            return allowsTemplates ? unsealed(place, text) : marked(unsealed(place, text));
        }
        return value;
    }

    private String key(String place, String key) {
        if (key.startsWith("__ansible_")) {
            throw refusal(place, "Ansible takes a key that begins with __ansible_ for an instruction; rename it");
        }
        if (!allowsTemplates && TEMPLATE.matcher(key).find()) {
            throw refusal(
                    place,
                    "a key looks like a template, and only values can be marked as plain text; rename it, or add --templates");
        }
        return key;
    }

    /** Returns a value unless it is a sealed secret. */
    JsonPrimitive unsealed(String place, JsonPrimitive text) {
        if (text.getAsString().startsWith(SealedText.PREFIX)
                || text.getAsString().startsWith(SealedText.PREFIX_BASE64)) {
            throw refusal(
                    place,
                    isRevealed
                            ? "this secret stays sealed; revtree get --effective --reveal tells why, or set it again"
                            : "Ansible would take this sealed secret for its value; add --reveal");
        }
        return text;
    }

    private static JsonObject marked(JsonPrimitive text) {
        JsonObject mark = new JsonObject();
        mark.add(UNSAFE, text);
        return mark;
    }
}
