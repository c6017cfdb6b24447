package io.revtree.service.text;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys of the children in a text. The tree refuses two children with one key, but has only their messages; this class finds them in
 * the text, and throws {@link InvalidJsonException} with their positions.
 */
public final class ChildKeys {

    private final JsonSource text;
    private final Json json;
    private final ConfigPath path;
    private final PathDeclaration declared;

    /** Creates the keys of a text that is meant for a path. */
    public ChildKeys(Json json, PathDeclaration declared, ConfigPath path, JsonSource text) {
        this.text = text;
        this.json = json;
        this.path = path;
        this.declared = declared;
    }

    /** Checks the node that was read from the text. */
    public void checkNode(Message node) {
        check(declared, node, text.parse(), "$", path);
    }

    /** Checks the children that were read from the text. */
    public void checkChildren(List<Message> children) {
        check(declared, children, text.parse().getAsJsonArray(), "$", path);
    }

    private void check(PathDeclaration parent, Message node, JsonElement written, String place, ConfigPath at) {
        if (!(written instanceof JsonObject object)) {
            return;
        }
        object.asMap().forEach((member, value) -> {
            FieldDescriptor named = json.field(node.getDescriptorForType(), member);
            PathDeclaration child = named == null ? null : parent.child(named.getName());
            if (named == null || child == null) {
                return;
            }
            Object held = node.getField(named);
            if (held instanceof Message single) {
                check(child, single, value, place + "." + member, at.field(child.name()));
            } else if (value instanceof JsonArray list) {
                check(child, (List<?>) held, list, place + "." + member, at.field(child.name()));
            }
        });
    }

    private void check(PathDeclaration container, List<?> children, JsonArray written, String place, ConfigPath at) {
        Map<String, String> places = new HashMap<>();
        for (int i = 0; i < children.size(); i++) {
            Message child = (Message) children.get(i);
            String childPlace = place + "[" + i + "]";
            String key = container.keyOf(child, i, childPlace);
            ConfigPath childPath = at.with(key);
            String other = places.putIfAbsent(key, childPlace);
            if (other != null) {
                throw InvalidJsonException.at(
                        text.positionOf(childPlace),
                        childPlace,
                        problem(
                                container,
                                child,
                                written.get(i),
                                text.positionOf(other) + ", and both would be " + childPath));
            }
            check(container, child, written.get(i), childPlace, childPath);
        }
    }

    private String problem(PathDeclaration container, Message child, JsonElement written, String other) {
        List<String> names = container.keyFields();
        String fields = String.join(" and ", names);
        boolean isMissing = written.getAsJsonObject().entrySet().stream()
                .filter(member -> !member.getValue().isJsonNull())
                .map(member -> json.field(container.type(), member.getKey()))
                .noneMatch(given -> given != null && names.contains(given.getName()));
        String problem = !isMissing
                ? "has the same " + fields + " '" + container.keyText(child) + "' as the child at "
                : (names.size() == 1 ? "the key field " + fields + " is" : "the key fields " + fields + " are")
                        + " missing, so it has the same key as the child at ";
        return problem + other + "; give each child its own " + fields;
    }
}
