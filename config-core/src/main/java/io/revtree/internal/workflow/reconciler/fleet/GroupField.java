package io.revtree.internal.workflow.reconciler.fleet;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.inherit.EffectiveNode;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The field by which one caller groups targets, in one state of the tree. Immutable. */
final class GroupField {

    static final String UNSET = "unset";
    private static final String HIDDEN = "hidden";
    private static final int VALUE_CHARS_MAX = 200;

    private final FieldPath field;
    private final CommitState head;
    private final Tree own;
    private final ValueTypes types;
    private final NodeSet readable;

    /** @throws InvalidPathException unless the field can group the targets of one of the patterns */
    GroupField(String name, List<TargetPattern> patterns, CommitState head, NodeSet readable) {
        this.field = FieldPath.parse(name);
        this.head = head;
        this.own = head.own().tree();
        this.types = ValueTypes.of(head.nextSchema());
        this.readable = readable;
        if (patterns.stream().noneMatch(pattern -> canGroup(name, pattern, head))) {
            check(name, patterns.get(0), head);
        }
    }

    private static void check(String name, TargetPattern pattern, CommitState head) {
        var _ = pattern.scalars(name, head.nextSchema(), "group targets");
    }

    private static boolean canGroup(String name, TargetPattern pattern, CommitState head) {
        try {
            check(name, pattern, head);
            return true;
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** Returns the top-level fields that can group the targets of a pattern, given one of these. A key would give each its own group. */
    static Stream<String> choices(TargetPattern pattern, String target, CommitState head) {
        ResolvedPath path = ResolvedPath.of(head.tree().context().rootType(), ConfigPath.parse(target));
        ChildField container = path.child();
        List<String> key = container == null ? List.of() : container.key().fieldNames();
        return path.type().descriptor().getFields().stream()
                .filter(each -> each.getType() != FieldDescriptor.Type.BYTES && !holdsJson(each))
                .map(FieldDescriptor::getName)
                .filter(name -> !key.equals(List.of(name)) && canGroup(name, pattern, head));
    }

    private static boolean holdsJson(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.MESSAGE
                && field.getMessageType().getFile().getName().equals("google/protobuf/struct.proto");
    }

    /** Returns the id of an existing target's group. With a hidden layer, the caller may know only the target's own value. */
    String groupOf(String target) {
        return head.unlessUnreadable(
                () -> {
                    ConfigPath path = ConfigPath.parse(target);
                    boolean hasHiddenLayer = readable != NodeSet.ALL && !isReadable(head.heir(path));
                    String value = valueIn(hasHiddenLayer ? own : head.tree(), path);
                    return !value.isEmpty() ? "=" + cut(value) : hasHiddenLayer ? HIDDEN : UNSET;
                },
                UNSET);
    }

    private boolean isReadable(@Nullable EffectiveNode heir) {
        return heir == null || heir.isReadableIn(readable);
    }

    private String valueIn(Tree tree, ConfigPath path) {
        try {
            NestedValue place = NestedValue.of(types, tree.read(path, 0)).at(field);
            // The field may be a secret in the targets of another pattern.
            boolean isPlain =
                    !place.isSecret() && !place.isWholeList() && (place.messageType() == null || place.isFree());
            return isPlain && place.value() != null ? place.text() : "";
        } catch (InvalidPathException e) {
            return ""; // another type, or free JSON of another shape
        }
    }

    private static String cut(String value) {
        return value.codePointCount(0, value.length()) <= VALUE_CHARS_MAX
                ? value
                : value.substring(0, value.offsetByCodePoints(0, VALUE_CHARS_MAX)) + "…";
    }
}
