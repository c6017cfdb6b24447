package io.revtree.cli.read;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.proto.json.JsonSink;

/** The filter that turns the native form of one node into Ansible's variables while it is written. Used once. */
final class HostVariables implements JsonSink {

    static final String NO_HOST = "this node cannot be a host; give a pattern such as '/hosts/*'";

    private static final String UNSAFE = "__ansible_unsafe";

    /** The last part that was written, as far as it can belong to a stored mark: an object with one text named __ansible_unsafe. */
    private enum Written {
        BRACE,
        MARK_NAME,
        MARK_TEXT,
        OTHER
    }

    private final AnsibleValues values;
    private final String path;
    private final JsonSink out;
    private String place;
    private int depth;
    private boolean isLeftOut;
    private Written last = Written.OTHER;

    HostVariables(AnsibleValues values, String path, JsonSink out) {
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
            place = path + " " + name;
            isLeftOut = name.equals("groups"); // Ansible hides it behind its own variable of that name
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
            out.scalar(values.unsealed(place, text));
            last = Written.MARK_TEXT;
        } else {
            pass(() -> writeText(values.unsealed(place, text)));
        }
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
