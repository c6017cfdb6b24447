package io.revtree.internal.tree.walk;

import com.google.protobuf.ByteString;
import io.revtree.FieldPath;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.key.KeyShape;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.tree.path.Tree;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Digests of subtrees that a move between two trees does not change. They leave out references to keys that come or go, and all of a
 * sealed text but its length. Not thread-safe.
 */
final class Likeness {

    private final Tree before;
    private final Tree after;
    private final Map<String, String> containers;
    private final MarkedFields references;
    private final ValueTypes types;

    /** The children that only one tree has, each as the name of its container, a slash and the value that refers to it. */
    private @Nullable Set<String> changedKeys;

    Likeness(TreeSchema schema, Tree before, Tree after) {
        this.before = before;
        this.after = after;
        this.containers = schema.references();
        this.references = new MarkedFields(after.context().rootType(), containers.keySet());
        this.types = new ValueTypes(after.context().rootType(), list -> null);
    }

    /** Returns the digest of a node with everything below it, without some of its own fields. */
    ByteString of(Node node, List<String> ignoredFields) {
        NestedValue own = NestedValue.of(types, node.message());
        Set<FieldPath> ignored = new HashSet<>();
        ignoredFields.forEach(name -> ignored.add(FieldPath.NODE.with(new FieldPath.Name(name))));
        references.in(node).stream()
                .filter(this::mayFollow)
                .forEach(value -> ignored.add(own.at(value.path()).path()));

        MessageDigest digest = Envelope.newDigest();
        own.parts()
                .forEach(field -> field.forEachLeaf(leaf -> {
                    if (!ignored.contains(leaf.path())) {
                        addLine(digest, leaf.path() + "=" + text(leaf));
                    }
                }));
        for (ChildField field : node.type().children()) {
            addLine(digest, field.name());
            children(node, field).forEach(child -> digest.update(child.toByteArray()));
        }
        return ByteString.copyFrom(digest.digest());
    }

    /** A key that follows a move changes the order of the children. */
    private Stream<ByteString> children(Node node, ChildField field) {
        if (!field.isContainer()) {
            Node single = node.single(field);
            return single == null ? Stream.empty() : Stream.of(of(single, List.of()));
        }
        Stream<ByteString> digests =
                LazyStreams.of(node.containerOrEmpty(field).entries(null)).map(child -> of(child.value(), List.of()));
        return field.form() == ChildField.Form.KEYED
                ? digests.sorted(ByteString.unsignedLexicographicalComparator())
                : digests;
    }

    private static String text(NestedValue leaf) {
        String text = leaf.text();
        boolean isSealed = SealedText.isSealed(text) || text.startsWith(SealedText.PREFIX_BASE64);
        return text.length() + (isSealed ? " sealed" : ":" + text);
    }

    private static void addLine(MessageDigest digest, String line) {
        digest.update((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private boolean mayFollow(MarkedFields.Value reference) {
        if (changedKeys == null) {
            changedKeys = findChangedKeys();
        }
        String container =
                Objects.requireNonNull(containers.get(reference.field().getFullName()));
        return changedKeys.contains(container.substring(container.lastIndexOf('/') + 1) + "/" + reference.text());
    }

    private Set<String> findChangedKeys() {
        Set<String> keys = new HashSet<>();
        new NodeWalk(types.root(), type -> true).between(before, after, pair -> {
            LazyPath place = pair.place();
            if (place.hasKey() && (pair.before() == null || pair.after() == null)) {
                KeyShape shape = place.field().key();
                Key key = Objects.requireNonNull(place.key());
                keys.add(place.field().name() + "/" + shape.reference(key));
            }
        });
        return keys;
    }
}
