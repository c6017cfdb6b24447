package io.revtree.internal.workflow.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.apply.FolderProtos;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.pattern.PatternState;
import io.revtree.internal.tree.pattern.PatternTrie;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The patterns of a folder, resolved by a schema. A node that matches one has a file; any other node belongs to the file of its
 * nearest ancestor that has one, or else is not covered. Thread-safe.
 */
public final class Coverage {

    static final int PATTERNS_MAX = 100;

    /** One step of a pattern: to a single child, to one child of a container, or, without a key, to each of them. */
    record Step(ChildField field, @Nullable Key key) {}

    /** A pattern in the tree's own spelling, with its steps. */
    record Route(String pattern, List<Step> steps) {

        boolean overlaps(Route other) {
            return IntStream.range(0, Math.min(steps.size(), other.steps.size()))
                    .allMatch(i -> {
                        Step one = steps.get(i);
                        Step two = other.steps.get(i);
                        return one.field.number() == two.field.number()
                                && (one.key == null || two.key == null || one.key.equals(two.key));
                    });
        }
    }

    /**
     * A place in the tree with the patterns that match it or can match below it.
     *
     * @param state has the indexes of the routes as values
     * @param isInFile whether a node above it has a file
     */
    record Position(PatternState<Integer> state, List<Route> routes, boolean isInFile) {

        Position below(ChildField field, @Nullable Key key) {
            PatternState<Integer> inField = state.below(field);
            return new Position(key == null ? inField : inField.below(field, key), routes, isCovered());
        }

        /** Returns whether a node in a child field, or below one, can have a file. */
        boolean leadsInto(ChildField field) {
            return !state.below(field).isEmpty();
        }

        /** Returns the keys that the patterns name in a container; null if one of them takes all. */
        @Nullable
        Set<Key> keysIn(ChildField field) {
            PatternState<Integer> inField = state.below(field);
            return inField.belowOthers().isEmpty() ? inField.namedKeys(field) : null;
        }

        /** Returns the first pattern that matches this place; null if it has no file. */
        @Nullable
        String pattern() {
            List<Integer> matching = new ArrayList<>();
            state.forEachMatch(matching::add);
            return matching.isEmpty() ? null : routes.get(Collections.min(matching)).pattern;
        }

        boolean isFile() {
            return state.isMatch();
        }

        boolean isCovered() {
            return isInFile || isFile();
        }

        boolean isCoveredOrAbove() {
            return isInFile || state.isMatch() || state.leadsOn();
        }
    }

    private final NodeType root;
    private final List<Route> routes;

    /** Made on first use, since the patterns of other folders are mostly just compared. A race makes it twice. */
    private volatile @Nullable Position start;

    /** Resolves patterns; throws InvalidPathException or NodeNotFoundException for one that no folder can have. */
    public Coverage(NodeType root, List<String> patterns) {
        if (patterns.isEmpty() || patterns.size() > PATTERNS_MAX) {
            throw new InvalidPathException(
                    "/", "a folder has 1 to " + PATTERNS_MAX + " patterns, not " + patterns.size());
        }
        this.root = root;
        this.routes = patterns.stream().map(this::route).distinct().toList();
    }

    private Coverage(List<Route> routes, NodeType root) {
        this.root = root;
        this.routes = routes;
    }

    /** Returns the patterns of a record, without those that lead into fields which the schema lacks. */
    static Coverage of(NodeType root, List<FolderProtos.Pattern> patterns) {
        List<Route> routes = new ArrayList<>();
        for (FolderProtos.Pattern pattern : patterns) {
            List<Step> steps = decode(root, pattern.getStepsList());
            if (steps != null) {
                routes.add(new Route(pattern.getText(), steps));
            }
        }
        return new Coverage(routes, root);
    }

    /** Returns the patterns with the names that their fields have in this schema, which those of a record may lack. */
    Stream<String> inPresentNames() {
        return routes.stream().map(route -> path(route.steps).toString());
    }

    /** Returns the patterns as a record has them. */
    List<FolderProtos.Pattern> encoded() {
        return routes.stream()
                .map(route -> FolderProtos.Pattern.newBuilder()
                        .setText(route.pattern)
                        .addAllSteps(encode(route.steps))
                        .build())
                .toList();
    }

    static List<FolderProtos.Step> encode(List<Step> steps) {
        return steps.stream()
                .map(step -> FolderProtos.Step.newBuilder()
                        .setField(step.field.number())
                        .setKey(step.key == null ? ByteString.EMPTY : ByteString.copyFrom(step.key.bytes()))
                        .setIsAnyKey(step.key == null && step.field.isContainer())
                        .build())
                .toList();
    }

    /** Returns the steps of a record; null if the schema lacks one of their fields. */
    static @Nullable List<Step> decode(NodeType root, List<FolderProtos.Step> encoded) {
        List<Step> steps = new ArrayList<>();
        for (FolderProtos.Step step : encoded) {
            ChildField field = type(root, steps).child(step.getField());
            if (field == null) {
                return null;
            }
            boolean hasKey = field.isContainer() && !step.getIsAnyKey();
            steps.add(new Step(field, hasKey ? Key.of(step.getKey().toByteArray()) : null));
        }
        return steps;
    }

    /** Returns the type of the node to which steps lead. */
    static NodeType type(NodeType root, List<Step> steps) {
        return steps.isEmpty() ? root : steps.get(steps.size() - 1).field.type();
    }

    /** Returns the path of the node to which steps lead, with {@code *} for a step to each child. */
    static ConfigPath path(List<Step> steps) {
        ConfigPath path = ConfigPath.ROOT;
        for (Step step : steps) {
            path = path.field(step.field.name());
            if (step.field.isContainer()) {
                path = path.with(
                        step.key == null ? PathPattern.ONE : step.field.key().format(step.key));
            }
        }
        return path;
    }

    private Route route(String text) {
        PathPattern pattern = PathPattern.parse(text);
        var _ = Tree.types(root, pattern); // explains a pattern that matches nothing
        List<String> segments = pattern.segments();
        List<Step> steps = new ArrayList<>();
        NodeType type = root;
        for (int i = 0; i < segments.size(); i++) {
            ChildField field = type.child(segments.get(i));
            if (field == null || segments.contains(PathPattern.ANY)) {
                throw new InvalidPathException(
                        text, "a pattern of files names each field, and has * only for a key, as in /sites/*");
            }
            if (field.form() == ChildField.Form.LISTED) {
                throw new InvalidPathException(
                        text,
                        "the children of " + field.name() + " have no keys that could name files; they belong to the"
                                + " file of the node above them");
            }
            Key key = null;
            if (field.isContainer()) {
                String segment = segments.get(++i);
                key = segment.equals(PathPattern.ONE) ? null : field.key().parse(segment);
            }
            steps.add(new Step(field, key));
            type = field.type();
        }
        return new Route(path(steps).toString(), steps);
    }

    /** Returns the patterns in the tree's own spelling, each once. */
    public List<String> patterns() {
        return routes.stream().map(Route::pattern).toList();
    }

    /** Returns whether a node can be covered by both. */
    boolean overlaps(Coverage other) {
        return routes.stream().anyMatch(route -> other.routes.stream().anyMatch(route::overlaps));
    }

    Position at(LazyPath place) {
        return place.isRoot() ? start() : at(place.parent()).below(place.field(), place.key());
    }

    Position start() {
        Position known = start;
        if (known == null) {
            PatternTrie<Integer> trie = new PatternTrie<>();
            for (int i = 0; i < routes.size(); i++) {
                trie.add(PathPattern.parse(path(routes.get(i).steps).toString()), i);
            }
            known = new Position(trie.boundTo(root), routes, false);
            start = known;
        }
        return known;
    }

    /** Returns the steps to a node; null if the schema has no node at the path. */
    @Nullable
    List<Step> steps(ConfigPath path) {
        List<String> segments = path.segments();
        List<Step> steps = new ArrayList<>();
        NodeType type = root;
        for (int i = 0; i < segments.size(); i++) {
            ChildField field = type.child(segments.get(i));
            if (field == null) {
                return null;
            }
            Key key = null;
            if (field.isContainer()) {
                key = ++i < segments.size() ? field.key().parse(segments.get(i)) : null;
                if (key == null) {
                    return null;
                }
            }
            steps.add(new Step(field, key));
            type = field.type();
        }
        return steps;
    }

    Position at(List<Step> steps) {
        Position position = start();
        for (Step step : steps) {
            position = position.below(step.field, step.key);
        }
        return position;
    }

    /** Returns whether the node at a path has a file. */
    public boolean isFile(ConfigPath path) {
        List<Step> steps = steps(path);
        return steps != null && at(steps).isFile();
    }

    /**
     * Returns a node without the descendants that have files of their own.
     *
     * @param leftOut receives the path of each topmost node that is left out
     */
    public Message content(ConfigPath path, Message node, Consumer<ConfigPath> leftOut) {
        List<Step> steps = steps(path);
        if (steps == null) {
            throw new InvalidPathException(path.toString(), "is not the path of a node");
        }
        return content(path, type(root, steps), at(steps), node, leftOut);
    }

    private static Message content(
            ConfigPath path, NodeType type, Position position, Message node, Consumer<ConfigPath> leftOut) {
        Message.Builder kept = null;
        for (ChildField field : type.children()) {
            FieldDescriptor given = node.getDescriptorForType().findFieldByNumber(field.number());
            if (given == null || !position.leadsInto(field)) {
                continue;
            }
            List<?> children = given.isRepeated()
                    ? (List<?>) node.getField(given)
                    : node.hasField(given) ? List.of(node.getField(given)) : List.of();
            if (children.isEmpty()) {
                continue;
            }
            kept = (kept == null ? node.toBuilder() : kept).clearField(given);
            ConfigPath within = path.field(field.name());
            for (Object each : children) {
                Message child = (Message) each;
                Key key = field.isContainer() ? field.keyOf(child, within.toString()) : null;
                ConfigPath place =
                        key == null ? within : within.with(field.key().format(key));
                Position below = position.below(field, key);
                if (below.isFile()) {
                    leftOut.accept(place);
                } else if (key == null) {
                    kept.setField(given, content(place, field.type(), below, child, leftOut));
                } else {
                    kept.addRepeatedField(given, content(place, field.type(), below, child, leftOut));
                }
            }
        }
        return kept == null ? node : kept.buildPartial();
    }
}
