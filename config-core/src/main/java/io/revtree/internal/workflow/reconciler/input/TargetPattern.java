package io.revtree.internal.workflow.reconciler.input;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.TypeMismatchException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.diff.PatternScope;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The pattern of a reconciler's targets. Children of a container without keys are never targets: a position identifies no device. */
public record TargetPattern(PathPattern pattern) {

    public static TargetPattern parse(String text) {
        PathPattern pattern = PathPattern.parse(text);
        if (pattern.segments().contains(PathPattern.ANY)) {
            throw new InvalidPathException(text, "targets cannot be within each other; write * for each key, not **");
        }
        return new TargetPattern(pattern);
    }

    /** Checks that the pattern fits the schema of a tree. Otherwise all targets would seem to be removed. */
    public void check(Tree tree) {
        if (tree.types(pattern).isEmpty()) {
            throw new InvalidPathException(toString(), "names a container; end the pattern with /* for its children");
        }
        NodeType type = tree.context().rootType();
        for (Iterator<String> segments = pattern.segments().iterator(); segments.hasNext(); ) {
            String name = segments.next();
            ChildField field = type.child(name);
            if (field == null) {
                return; // a wildcard
            }
            if (!field.name().equals(name)) {
                throw new InvalidPathException(toString(), name + " is renamed to " + field.name() + "; use that name");
            }
            if (field.form() == ChildField.Form.LISTED) {
                throw new InvalidPathException(
                        toString(), name + " has no keys, so its children cannot be targets; use the node above it");
            }
            if (field.isContainer()) {
                segments.next(); // the key
            }
            type = field.type();
        }
    }

    /**
     * Returns the pattern up to its last literal key if that matches no node, as after a typing error; otherwise null. The pattern must have
     * passed {@link #check}.
     */
    public @Nullable String unmatchedKey(Tree tree) {
        List<String> segments = pattern.segments();
        NodeType type = tree.context().rootType();
        int end = 0;
        for (int at = 0; at < segments.size(); ) {
            ChildField field = type.child(segments.get(at));
            if (field == null) {
                break; // a wildcard
            }
            at += field.isContainer() ? 2 : 1;
            if (field.isContainer() && !segments.get(at - 1).equals(PathPattern.ONE)) {
                end = at;
            }
            type = field.type();
        }
        String upToKey = "/" + String.join("/", segments.subList(0, end));
        return end == 0 || tree.find(PathPattern.parse(upToKey), null).findAny().isPresent() ? null : upToKey;
    }

    /** Checks that a program's pattern has the stored names of its fields. Otherwise it would match nothing, and all would seem applied. */
    public void checkNames(NodeType program, NodeType stored) {
        NodeType own = program;
        NodeType theirs = stored;
        List<String> segments = pattern.segments();
        for (int at = 0; at < segments.size(); ) {
            String name = segments.get(at);
            ChildField field = own.child(name);
            ChildField same = field == null ? null : theirs.child(field.number());
            if (field == null || same == null) {
                return;
            }
            if (!same.name().equals(name)) {
                throw new InvalidPathException(
                        toString(),
                        name + " is called " + same.name()
                                + " in the stored schema; store the program's name with upgradeSchema or revtree schema");
            }
            at += field.isContainer() ? 2 : 1;
            own = field.type();
            theirs = same.type();
        }
    }

    /** Checks that all targets are of a class. */
    public void checkType(Tree tree, Class<? extends Message> wanted) {
        var matched = tree.types(pattern);
        for (NodeType type : NodeWalk.typesFrom(tree.context().rootType())) {
            if (matched.contains(type.descriptor()) && !wanted.isInstance(type.defaultInstance())) {
                throw new TypeMismatchException(
                        toString(),
                        "matches " + type.fullName() + " as "
                                + type.defaultInstance().getClass().getName() + ", which is not a " + wanted.getName()
                                + "; give that class, and open the root with a generated message");
            }
        }
    }

    /** Returns the targets that both this and another pattern match, with the keys before its first wildcard spelled as a tree does. */
    public ConfigPath narrowed(String other, Tree tree) {
        List<String> own = pattern.segments();
        List<String> given = parse(other).pattern.segments();
        ConfigPath both = ConfigPath.ROOT;
        for (int i = 0; i < own.size() && given.size() == own.size(); i++) {
            both = both.with(given.get(i).equals(PathPattern.ONE) ? own.get(i) : given.get(i));
            both = both.segments().contains(PathPattern.ONE) ? both : tree.spelled(both);
        }
        if (given.size() != own.size() || !matches(both)) {
            throw new InvalidPathException(other, "is not a target; give a path or a pattern within " + this);
        }
        return both;
    }

    private boolean matches(ConfigPath path) {
        List<String> own = pattern.segments();
        return IntStream.range(0, own.size())
                .allMatch(i -> own.get(i).equals(PathPattern.ONE)
                        || own.get(i).equals(path.segments().get(i)));
    }

    /** Passes on the targets that may differ between two trees of one context. The cost follows the difference. */
    public void differing(Tree from, Tree to, Consumer<String> targets) {
        Consumer<ConfigPath> paths = path -> targets.accept(path.toString());
        TreeDiff.between(from, to, PatternScope.ofRoot(pattern, paths));
    }

    @Override
    public String toString() {
        return pattern.toString();
    }

    /**
     * Returns the place of a field in each type of the targets.
     *
     * @throws InvalidPathException if a type lacks it
     */
    public List<NestedValue> places(FieldPath field, TreeSchema schema) {
        return Tree.types(schema.root(), pattern()).stream()
                .map(type -> NestedValue.of(ValueTypes.of(schema), DynamicMessage.getDefaultInstance(type))
                        .refusingChildren(field)
                        .at(field))
                .toList();
    }

    /**
     * Returns the place of a single value in each type of the targets.
     *
     * @param purpose completes "cannot" in the message
     * @throws InvalidPathException if a type lacks it, or has a secret or several values there
     */
    public List<NestedValue> scalars(String name, TreeSchema schema, String purpose) {
        List<NestedValue> places = places(FieldPath.parse(name), schema);
        if (places.stream()
                .anyMatch(place ->
                        place.isSecret() || place.isWholeList() || (place.messageType() != null && !place.isFree()))) {
            throw new InvalidPathException(
                    name, "cannot " + purpose + "; name a single number, text or enum value that is not a secret");
        }
        return places;
    }
}
