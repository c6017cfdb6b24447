package io.revtree.internal.tree.pattern;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Check that a pattern can match at least one path that the schema allows. It tells patterns that match nothing yet
 * from those that never will. For one search.
 */
public final class PatternCheck {

    /** The end of the error for an unknown field that may be the rest of the key before it. */
    public static final String SLASH_HINT = "; if a key contains /, write it as %2F";

    private static final int NAMES_SHOWN_MAX = 20;

    /**
     * A node type, or a container of one, and the state of the pattern there.
     *
     * @param container null for a node
     */
    private record State(NodeType type, @Nullable ChildField container, PatternState<?> state) {}

    private final PathPattern pattern;
    private final Set<State> visited = new HashSet<>();
    private final Deque<State> open = new ArrayDeque<>();
    private final Set<Descriptor> types = new LinkedHashSet<>();

    public PatternCheck(PathPattern pattern) {
        this.pattern = pattern;
    }

    /**
     * Returns the types of the nodes that the pattern can match, the highest first.
     *
     * @throws NodeNotFoundException if it can match neither a node nor a container without keys, which changes as a whole; with the names that are near
     */
    public List<Descriptor> types(NodeType root) {
        if (!canMatch(root)) {
            throw mismatch();
        }
        return List.copyOf(types);
    }

    /** Returns the pattern for the children if a pattern names only containers with keys; otherwise the same pattern. */
    public static PathPattern orChildren(PathPattern pattern, NodeType root) {
        PatternCheck check = new PatternCheck(pattern);
        boolean namesContainers =
                !check.canMatch(root) && check.visited.stream().anyMatch(reached -> reached.state.isMatch());
        return namesContainers ? PathPattern.parse(pattern + "/" + PathPattern.ONE) : pattern;
    }

    private boolean canMatch(NodeType root) {
        boolean canMatch = false;
        visit(new State(root, null, pattern.start()));
        while (!open.isEmpty()) {
            State reached = open.remove();
            ChildField container = reached.container;
            boolean changes = container == null || container.form() == ChildField.Form.LISTED;
            if (changes && reached.state.isMatch()) {
                canMatch = true;
                if (container == null) {
                    types.add(reached.type.descriptor());
                }
            }
            if (container != null) {
                visit(new State(container.type(), null, reached.state.belowAny(container)));
                continue;
            }
            for (ChildField field : reached.type.children()) {
                visit(new State(field.type(), field.isContainer() ? field : null, reached.state.below(field)));
            }
        }
        return canMatch;
    }

    private void visit(State reached) {
        if (!reached.state.isEmpty() && visited.add(reached)) {
            open.add(reached);
        }
    }

    /** Explains the mismatch by the places that match the longest part of the pattern. */
    private NodeNotFoundException mismatch() {
        int matched = visited.stream()
                .mapToInt(reached -> reached.state.depth())
                .max()
                .orElse(0);
        List<State> farthest = visited.stream()
                .filter(reached -> reached.state.depth() == matched)
                .toList();
        List<String> segments = pattern.segments();
        if (matched == segments.size()) { // all of it led to containers with keys
            return fault("is a container, not a node; " + pattern + "/" + PathPattern.ONE + " matches its children");
        }
        String wanted = segments.get(matched);
        Set<String> names = new TreeSet<>();
        farthest.stream()
                .filter(reached -> reached.container == null)
                .flatMap(reached -> reached.type.children().stream())
                .forEach(field -> names.add(field.name()));
        String near = Misspelling.nearest(wanted, names);
        if (near != null) {
            List<String> corrected = new ArrayList<>(segments);
            corrected.set(matched, near);
            return fault("there is no child field '" + wanted + "'; did you mean " + text(corrected) + "?");
        }
        for (State reached : farthest) {
            if (reached.container != null) {
                return fault("'" + wanted + "' is not a key of " + reached.container.name() + "; expected "
                        + reached.container.key().expected());
            }
            if (reached.type.descriptor().findFieldByName(wanted) != null) {
                return fault("'" + wanted + "' is a plain field, which belongs to its node, "
                        + text(segments.subList(0, matched)));
            }
        }
        boolean followsKey = matched > 1 && !segments.get(matched - 1).contains(PathPattern.ONE);
        return fault("there is no child field '" + wanted + "'; "
                + (names.isEmpty()
                        ? "the nodes there have no children"
                        : "there are " + names.stream().limit(NAMES_SHOWN_MAX).collect(Collectors.joining(", ")))
                + (followsKey ? SLASH_HINT : ""));
    }

    private NodeNotFoundException fault(String problem) {
        return new NodeNotFoundException(pattern.toString(), problem);
    }

    private static String text(List<String> segments) {
        return "/" + String.join("/", segments);
    }
}
