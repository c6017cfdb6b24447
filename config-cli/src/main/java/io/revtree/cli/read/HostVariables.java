package io.revtree.cli.read;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.proto.json.JsonSink;
import java.util.Set;
import java.util.regex.Pattern;

/** The filter that turns the native form of one node into Ansible's variables while it is written. Used once. */
final class HostVariables implements JsonSink {

    static final String NO_HOST = "this node cannot be a host; give a pattern such as '/hosts/*'";

    private static final String UNSAFE = "__ansible_unsafe";

    /** The value in place of a secret. Without any, Ansible would silently take that of the group all, or a default. */
    private static final JsonPrimitive UNDEFINED =
            new JsonPrimitive("{{ undef() | mandatory('revtree has left out a secret, because of --omit-secrets') }}");

    /** Ansible evaluates its own passwords for every task, and can ask for a missing one. */
    private static final Pattern LOGIN_PASSWORD = Pattern.compile("ansible_(.*_)?pass(word|phrase)?");

    /** The last part that was written, as far as it can belong to a stored mark: an object with one text named __ansible_unsafe. */
    private enum Written {
        BRACE,
        MARK_NAME,
        MARK_TEXT,
        OTHER
    }

    private final AnsibleValues values;
    private final String path;
    private final Set<String> withSecrets;
    private final JsonSink out;
    private String variable = "";
    private String place;
    private int depth;
    private boolean isLeftOut;
    private Written last = Written.OTHER;

    /** @param withSecrets the variables to leave out; if secrets are omitted, it gets each further one that has a secret */
    HostVariables(AnsibleValues values, String path, Set<String> withSecrets, JsonSink out) {
        this.withSecrets = withSecrets;
        this.values = values;
        this.path = path;
        this.out = out;
        this.place = path;
    }

    @Override
    public void beginObject() {
        depth++;
        pass(out::beginObject);
        last = depth > 1 ? Written.BRACE : Written.OTHER;
    }

    @Override
    public void endObject() {
        last = Written.OTHER;
        isLeftOut &= depth > 1;
        pass(out::endObject);
        depth--;
    }

    @Override
    public void beginArray() {
        pass(out::beginArray);
    }

    @Override
    public void endArray() {
        pass(out::endArray);
    }

    @Override
    public void name(String name) {
        if (depth == 1) {
            variable = name;
            place = path + " " + name;
            // Ansible hides groups behind its own variable of that name.
            isLeftOut = name.equals("groups") || withSecrets.contains(name);
            if (withSecrets.contains(name) && !LOGIN_PASSWORD.matcher(name).matches()) {
                out.name(checked(name));
                out.scalar(UNDEFINED);
            }
        }
        if (last == Written.BRACE && name.equals(UNSAFE) && !isLeftOut) {
            out.name(name);
            last = Written.MARK_NAME;
        } else {
            pass(() -> out.name(checked(name)));
        }
    }

    @Override
    public void scalar(JsonElement value) {
        if (!(value instanceof JsonPrimitive text && text.isString())) {
            pass(() -> out.scalar(value));
        } else if (last == Written.MARK_NAME) {
            out.scalar(unsealed(text));
            last = Written.MARK_TEXT;
        } else {
            pass(() -> writeText(unsealed(text)));
        }
    }

    private JsonPrimitive unsealed(JsonPrimitive text) {
        if (values.omitted() != null && AnsibleValues.isSealed(text)) {
            withSecrets.add(variable);
            return UNDEFINED;
        }
        return values.unsealed(place, text);
    }

    private void writeText(JsonPrimitive text) {
        if (values.allowsTemplates()) {
            out.scalar(text);
        } else {
            if (AnsibleValues.looksLikeTemplate(text.getAsString())) {
                values.onTemplate().accept(place);
            }
            out.beginObject();
            out.name(UNSAFE);
            out.scalar(text);
            out.endObject();
        }
    }

    /** Writes a part that does not belong to a stored mark. */
    private void pass(Runnable write) {
        if (depth == 0) {
            throw AnsibleValues.refusal(path, NO_HOST);
        } else if (last == Written.MARK_NAME || last == Written.MARK_TEXT) {
            throw instruction();
        }
        last = Written.OTHER;
        if (!isLeftOut) {
            write.run();
        }
    }

    private String checked(String key) {
        if (key.startsWith("__ansible_")) {
            throw instruction();
        } else if (!values.allowsTemplates() && AnsibleValues.looksLikeTemplate(key)) {
            throw AnsibleValues.refusal(
                    place,
                    "a key looks like a template, and only values can be marked as plain text; rename it, or add --templates");
        }
        return key;
    }

    private CommandFault instruction() {
        return AnsibleValues.refusal(
                place, "Ansible takes a key that begins with __ansible_ for an instruction; rename it");
    }
}
