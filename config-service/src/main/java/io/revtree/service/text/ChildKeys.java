package io.revtree.service.text;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.Key;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.service.value.PathDeclaration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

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
        check(declared.type(), node, text.parse(), "$", path);
    }

    /** Checks the children that were read from the text. */
    public void checkChildren(List<Message> children) {
        check(Objects.requireNonNull(declared.field()), children, text.parse().getAsJsonArray(), "$", path);
    }

    private void check(NodeType nodeType, Message node, JsonElement written, String place, ConfigPath at) {
        if (!(written instanceof JsonObject object)) {
            return;
        }
        object.asMap().forEach((member, value) -> {
            FieldDescriptor named = json.field(node.getDescriptorForType(), member);
            ChildField child = named == null ? null : nodeType.child(named.getNumber());
            if (named == null || child == null) {
                return;
            }
            Object held = node.getField(named);
            if (held instanceof Message single) {
                check(child.type(), single, value, place + "." + member, at.field(child.name()));
            } else if (value instanceof JsonArray list) {
                check(child, (List<?>) held, list, place + "." + member, at.field(child.name()));
            }
        });
    }

    private void check(ChildField container, List<?> children, JsonArray written, String place, ConfigPath at) {
        Map<Key, String> places = new HashMap<>();
        for (int i = 0; i < children.size(); i++) {
            Message child = (Message) children.get(i);
            String childPlace = place + "[" + i + "]";
            Key key = PathDeclaration.keyOf(container, child, i, childPlace);
            ConfigPath childPath = at.with(container.key().format(key));
            String other = places.putIfAbsent(key, childPlace);
            if (other != null) {
                throw InvalidJsonException.at(
                        text.positionOf(childPlace),
                        childPlace,
                        problem(
                                container,
                                key,
                                written.get(i),
                                text.positionOf(other) + ", and both would be " + childPath));
            }
            check(container.type(), child, written.get(i), childPlace, childPath);
        }
    }

    private String problem(ChildField container, Key key, JsonElement written, String other) {
        List<String> names = container.key().fieldNames();
        String fields = String.join(" and ", names);
        boolean isMissing = written.getAsJsonObject().entrySet().stream()
                .filter(member -> !member.getValue().isJsonNull())
                .map(member -> json.field(container.type().descriptor(), member.getKey()))
                .noneMatch(given -> given != null && names.contains(given.getName()));
        String problem = !isMissing
                ? "has the same " + fields + " '" + container.key().text(key) + "' as the child at "
                : (names.size() == 1 ? "the key field " + fields + " is" : "the key fields " + fields + " are")
                        + " missing, so it has the same key as the child at ";
        return problem + other + "; give each child its own " + fields;
    }
}
