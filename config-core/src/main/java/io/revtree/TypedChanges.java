package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.commit.repository.ComparedTrees;
import io.revtree.internal.commit.repository.ProgramClasses;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the changes of single nodes into the {@link TypedChange}s of a typed pattern, for watches, histories and diffs. Thread-safe. */
final class TypedChanges<M extends Message> {

    private final CheckedPath<M> pattern;
    private final PathPattern nodes;
    private final PathPattern changing;

    TypedChanges(AbstractConfigView view, NodePattern<M> wanted) {
        this.pattern = CheckedPath.of(view, wanted.segments.nodes());
        this.nodes = PathPattern.parse(view.fromRoot(pattern.toString()));
        this.changing = PathPattern.parse(view.fromRoot(pattern.changing()));
        List<ChildField> fields = pattern.fields();
        boolean isBelowElement = view.tree().isInList(view.place())
                || fields.subList(0, Math.max(0, fields.size() - 2)).stream()
                        .anyMatch(field -> field.form() == ChildField.Form.LISTED);
        if (isBelowElement) {
            throw new InvalidPathException(
                    nodes.toString(),
                    "lies within an element of a container without keys, which changes as a whole; use the elements of that container"
                            + " with deep()");
        }
    }

    /** Returns the absolute pattern of the nodes whose changes {@link #of} needs. */
    PathPattern changing() {
        return changing;
    }

    /** Returns all matching nodes of a state as added ones. */
    List<TypedChange<M>> ofState(Tree state) {
        try (Stream<FoundNode> found = state.find(nodes, null)) {
            return found.map(node -> {
                        ConfigPath path = ConfigPath.parse(node.path());
                        Message message = pattern.isDeep() ? state.read(path, -1) : node.message();
                        return change(path, null, message, List.of(), ProgramClasses.SAME);
                    })
                    .toList();
        }
    }

    /**
     * Returns the typed changes.
     *
     * @param trees returns the states before and after, which only a deep pattern needs
     */
    List<TypedChange<M>> of(List<ConfigChange> changes, Supplier<ComparedTrees> trees, ProgramClasses classes) {
        int length = nodes.segments().size();
        Map<ConfigPath, List<ConfigChange>> byNode = new LinkedHashMap<>();
        for (ConfigChange change : changes) {
            ConfigPath path = ConfigPath.parse(change.path());
            while (path.segments().size() > length) {
                path = path.above();
            }
            byNode.computeIfAbsent(path, first -> new ArrayList<>(1)).add(change);
        }
        ComparedTrees both = pattern.isDeep() && !changes.isEmpty() ? trees.get() : null;
        List<TypedChange<M>> typed = new ArrayList<>(byNode.size());
        byNode.forEach((path, details) -> {
            ConfigChange first = details.getFirst();
            if (path.segments().size() < length) {
                ofElements(first, classes).forEach(typed::add);
            } else if (both == null) {
                typed.add(change(path, first.before(), first.after(), details, classes));
            } else {
                typed.add(change(path, whole(both.from(), path), whole(both.to(), path), details, classes));
            }
        });
        return typed;
    }

    private static @Nullable Message whole(Tree state, ConfigPath path) {
        return state.exists(path) ? state.read(path, -1) : null;
    }

    /** Returns the wanted positions of a container without keys at which the elements differ. */
    private Stream<TypedChange<M>> ofElements(ConfigChange change, ProgramClasses classes) {
        List<Message> before = elements(change.before());
        List<Message> after = elements(change.after());
        ConfigPath list = ConfigPath.parse(change.path());
        String wanted = nodes.segments().getLast();
        return IntStream.range(0, Math.max(before.size(), after.size()))
                .filter(position -> wanted.equals(PathPattern.ONE) || wanted.equals(Integer.toString(position)))
                .filter(position -> !Objects.equals(at(before, position), at(after, position)))
                .mapToObj(position -> change(
                        list.key(position), at(before, position), at(after, position), List.of(change), classes));
    }

    /** Returns the elements in an owner that has only this list. */
    private List<Message> elements(@Nullable Message owner) {
        if (owner == null) {
            return List.of();
        }
        return owner.getAllFields().values().stream()
                .flatMap(list -> ((List<?>) list).stream())
                .map(element -> pattern.isDeep() ? (Message) element : ownFields((Message) element))
                .toList();
    }

    /** Fields go by number, since a root without a schema of its own has other descriptors for each stored schema. */
    private Message ownFields(Message element) {
        NodeType type = pattern.fields().getLast().type();
        Message.Builder own = element.toBuilder();
        element.getAllFields().keySet().stream()
                .filter(field -> type.child(field.getNumber()) != null)
                .forEach(own::clearField);
        return own.buildPartial();
    }

    private static @Nullable Message at(List<Message> elements, int position) {
        return position < elements.size() ? elements.get(position) : null;
    }

    private TypedChange<M> change(
            ConfigPath path,
            @Nullable Message before,
            @Nullable Message after,
            List<ConfigChange> details,
            ProgramClasses classes) {
        Set<String> unfit = new TreeSet<>();
        Function<Message, M> typed = message -> pattern.type()
                .cast(
                        pattern.type().isInstance(message)
                                ? message
                                : classes.convert(
                                        path,
                                        message,
                                        value -> unfit.add(value.field().replaceFirst(".*\\.", ""))));
        return new TypedChange<>(
                pattern.pathOf(path),
                Optional.ofNullable(before).map(typed),
                Optional.ofNullable(after).map(typed),
                details,
                List.copyOf(unfit));
    }
}
