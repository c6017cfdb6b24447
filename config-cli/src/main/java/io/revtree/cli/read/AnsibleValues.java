package io.revtree.cli.read;

import com.google.gson.JsonPrimitive;
import com.google.protobuf.Message;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.service.text.Text;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The translation of native values into the JSON of Ansible, which evaluates every text that lacks a mark, and obeys keys that begin
 * with {@code __ansible_}. Errors quote no value.
 *
 * @param allowsTemplates true to leave texts unmarked
 * @param isRevealed true if the secrets were asked for in the clear
 * @param omitted gets the names of the variables that are left out for their secrets; null to refuse these
 * @param onTemplate gets the place of each text that looks like a template, and is marked as plain
 */
record AnsibleValues(
        boolean allowsTemplates,
        boolean isRevealed,
        @Nullable Set<String> omitted,
        Consumer<String> onTemplate) {

    /** Returns the variables of a node as a JSON object. */
    String variables(String path, Message node, JsonCodec codec) {
        Set<String> withSecrets = new HashSet<>();
        Supplier<String> json = () -> codec.line(node, out -> new HostVariables(this, path, withSecrets, out));
        String first = json.get();
        if (omitted == null || withSecrets.isEmpty()) {
            return first;
        }
        omitted.addAll(withSecrets);
        return json.get(); // the first pass meets a secret only after the beginning of its variable
    }

    static boolean looksLikeTemplate(String text) {
        return text.contains("{{") || text.contains("{%") || text.contains("{#") || text.startsWith("#jinja2:");
    }

    /** Returns the name of a host or a group, which can have no mark. */
    static String name(String place, String name) {
        if (name.isEmpty() || looksLikeTemplate(name)) {
            throw refusal(place, "the name of a host or group is empty or looks like a template; rename it");
        }
        return name;
    }

    static CommandFault refusal(String place, String problem) {
        return new CommandFault(Text.plain(place + ": " + problem));
    }

    static boolean isSealed(JsonPrimitive text) {
        return text.getAsString().startsWith(SealedText.PREFIX)
                || text.getAsString().startsWith(SealedText.PREFIX_BASE64);
    }

    /** Returns a value unless it is a sealed secret. */
    JsonPrimitive unsealed(String place, JsonPrimitive text) {
        if (isSealed(text)) {
            throw refusal(
                    place,
                    isRevealed
                            ? "this secret stays sealed; revtree get --effective --reveal tells why, or set it again"
                            : "Ansible would take this sealed secret for its value; add --reveal, which needs the right reveal, or --omit-secrets");
        }
        return text;
    }
}
