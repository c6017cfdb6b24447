package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.bridge.WrappingView;
import io.revtree.internal.fault.NotAContainerException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.PathTranslation;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A typed path or pattern that was checked against the schema of a view. The check reads no node. Immutable once it is returned. */
final class CheckedPath<M extends Message> {

    private final TypedSegments<M> wanted;

    /** The segments as the string methods take them, with enum values by name. */
    private final List<String> spelled;

    /** The field that each checked segment names, or whose child it names. */
    private final List<ChildField> fields = new ArrayList<>();

    private CheckedPath(TypedSegments<M> wanted) {
        this.wanted = wanted;
        this.spelled = new ArrayList<>(wanted.path().segments());
    }

    /** Checks a path. A view of the program's own has no schema, and leaves the check to its string methods. */
    static <M extends Message> CheckedPath<M> of(ConfigView view, TypedSegments<M> wanted) {
        if (view instanceof WrappingView wrapping) {
            return of(wrapping.wrapped(), wanted);
        }
        CheckedPath<M> checked = new CheckedPath<>(wanted);
        if (view instanceof AbstractConfigView own) {
            NodeType stored = own.tree().context().rootType();
            NodeType program = own.programTypes(stored);
            checked.check(own, ResolvedPath.of(program, own.place()).type(), wanted);
            if (program != stored) {
                PathTranslation.rename(checked.spelled, program, stored);
            }
        }
        return checked;
    }

    /** Checks a path, and returns it for the string methods. */
    static String text(ConfigView view, TypedSegments<?> wanted) {
        return of(view, wanted).toString();
    }

    /** Does the same for a method that works on the own fields of a node alone. */
    static String ofOwnFields(ConfigView view, NodePath<?> node) {
        if (node.segments.isDeep()) {
            throw new InvalidPathException(
                    node.segments.path().toString(),
                    "this method works on the own fields of a node; leave out deep(), and call it for each descendant that you need");
        }
        return text(view, node.segments);
    }

    /** Returns the typed path of a place in a tree, with its keys spelled as {@link ContainerPath#child} would. */
    static <M extends Message> NodePath<M> located(NodeType root, ConfigPath found, Class<M> type) {
        ConfigPath path = ConfigPath.ROOT;
        NodeType owner = root;
        for (Iterator<String> segments = found.segments().iterator(); segments.hasNext(); ) {
            ChildField field = ResolvedPath.field(owner, segments.next(), found);
            path = path.field(field.name());
            if (field.isContainer() && segments.hasNext()) {
                path = path.with(field.key().withSignedNumbers(segments.next()));
            }
            owner = field.type();
        }
        return new NodePath<>(new TypedSegments<>(path, type, false, false, null));
    }

    /** Checks the paths that one was derived from, then its own segments, and then its claims. */
    private void check(AbstractConfigView view, NodeType start, TypedSegments<?> part) {
        if (part.above() != null) {
            check(view, start, part.above());
        }
        ConfigPath absolute = view.place().resolve(part.path());
        for (int i = fields.size(); i < part.path().segments().size(); i++) {
            ChildField container = container();
            if (container != null && !spelled.get(i).equals(PathPattern.ONE)) {
                spelled.set(i, container.key().withEnumNames(spelled.get(i)));
                var _ = ResolvedPath.key(container, spelled.get(i), absolute);
            }
            fields.add(container != null ? container : ResolvedPath.field(type(start), spelled.get(i), absolute));
        }
        if (part.isContainer() && container() == null) {
            throw new NotAContainerException(
                    absolute.toString(), "is a node, not a container; use NodePath.of, or single()");
        }
        if (!part.isContainer() && container() != null) {
            throw new TypeMismatchException(
                    absolute.toString(), "is a container, not a node; use ContainerPath.of, or children()");
        }
        Message _ = view.cast(part.path().toString(), type(start).defaultInstance(), part.type());
    }

    private NodeType type(NodeType start) {
        return fields.isEmpty() ? start : fields.get(fields.size() - 1).type();
    }

    /** Returns the container at which the checked segments end; null at a node. */
    private @Nullable ChildField container() {
        return isAtContainer(fields.size()) ? fields.get(fields.size() - 1) : null;
    }

    /** A recursive type repeats its field, so names and keys are told apart by counting. */
    private boolean isAtContainer(int length) {
        return length > 0 && fields.get(length - 1).isContainer() && !isAtContainer(length - 1);
    }

    Class<M> type() {
        return wanted.type();
    }

    boolean isDeep() {
        return wanted.isDeep();
    }

    /** Returns the pattern of all nodes whose changes count. These must be the segments of {@link TypedSegments#nodes}. */
    String changing() {
        return isDeep() ? ConfigPath.parse(toString()).with(PathPattern.ANY).toString() : toString();
    }

    /** Returns the field of each segment; empty for a view without a schema. */
    List<ChildField> fields() {
        return fields;
    }

    /**
     * Returns the typed path of a node that matches. It is spelled like this pattern, and its wildcards are filled as
     * {@link ContainerPath#child} would, so that it equals the path which the caller would build.
     *
     * @param found the path of the node in the tree's spelling, which may begin above the view's node
     */
    NodePath<M> pathOf(ConfigPath found) {
        List<String> own = wanted.path().segments();
        int above = found.segments().size() - own.size();
        ConfigPath path = ConfigPath.ROOT;
        for (int i = 0; i < own.size(); i++) {
            String segment = own.get(i);
            if (segment.equals(PathPattern.ONE)) {
                String key = found.segments().get(above + i);
                segment = fields.isEmpty() ? key : fields.get(i).key().withSignedNumbers(key);
            }
            path = path.with(segment);
        }
        return new NodePath<>(new TypedSegments<>(path, type(), false, false, null));
    }

    @Override
    public String toString() {
        return spelled.equals(wanted.path().segments()) ? wanted.path().toString() : "/" + String.join("/", spelled);
    }
}
