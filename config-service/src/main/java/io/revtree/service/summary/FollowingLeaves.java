package io.revtree.service.summary;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.proto.value.ChangedLeaf;
import io.revtree.internal.proto.value.NestedValue;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tests for leaves that change only because a node moves: its key, and the references to it. */
final class FollowingLeaves {

    private FollowingLeaves() {}

    /** Returns whether a leaf of a moved node changes from a part of the old key to a part of the new one. */
    static boolean isKey(Schema schema, ChangedLeaf leaf, String from, String to) {
        return declaredContainer(schema, leaf) == null && isKeyPart(leaf.before(), from) && isKeyPart(leaf.after(), to);
    }

    private static boolean isKeyPart(@Nullable NestedValue value, String path) {
        return value == null
                || Stream.of(key(path).split(",", -1))
                        .anyMatch(part -> ConfigPath.decode(part, path).equals(value.text()));
    }

    /**
     * Returns the move that a reference follows; null if the leaf is not such a reference.
     *
     * @param moves the moves by their new paths
     */
    static @Nullable ChangeGroup followedMove(Schema schema, ChangedLeaf leaf, Map<String, ChangeGroup> moves) {
        String declared = declaredContainer(schema, leaf);
        NestedValue was = leaf.before();
        NestedValue now = leaf.after();
        if (declared == null || was == null || now == null) {
            return null;
        }
        String container = resolve(leaf.path(), declared);
        return keysFor(now)
                .map(key -> moves.get(container + "/" + key))
                .filter(move -> move != null && keysFor(was).anyMatch(key(move.path())::equals))
                .findFirst()
                .orElse(null);
    }

    /** Returns the keys that a value can name. One of several fields is written as in a path already. */
    private static Stream<String> keysFor(NestedValue reference) {
        String text = reference.text();
        return text.contains(",") ? Stream.of(ConfigPath.encode(text), text) : Stream.of(ConfigPath.encode(text));
    }

    private static @Nullable String declaredContainer(Schema schema, ChangedLeaf leaf) {
        NestedValue value = leaf.subject();
        FieldDescriptor field = (value.isEntry() ? Objects.requireNonNull(value.above()) : value).field();
        return field == null ? null : schema.references().get(field.getFullName());
    }

    private static String resolve(String node, String declared) {
        if (declared.startsWith("/")) {
            return declared;
        }
        ConfigPath path = ConfigPath.parse(node);
        for (String segment : declared.split("/", -1)) {
            path = segment.equals("..") && !path.isRoot() ? path.above() : path.with(segment);
        }
        return path.toString();
    }

    private static String key(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
