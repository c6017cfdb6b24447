package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the events of a watch into {@link TypedEvent}s. */
final class TypedListener<M extends Message> implements ConfigListener {

    private final CheckedPath<M> pattern;
    private final String absolute;
    private final Consumer<TypedEvent<M>> listener;

    TypedListener(AbstractConfigView view, NodePattern<M> nodes, Consumer<TypedEvent<M>> listener) {
        this.pattern = CheckedPath.of(view, nodes.segments);
        this.absolute = view.fromRoot(pattern.toString());
        this.listener = listener;
        List<ChildField> fields = pattern.fields();
        boolean isBelowElement = view.tree().isInList(view.place())
                || fields.subList(0, Math.max(0, fields.size() - 2)).stream()
                        .anyMatch(field -> field.form() == ChildField.Form.LISTED);
        if (isBelowElement) {
            throw new InvalidPathException(
                    absolute,
                    "lies within an element of a container without keys, which changes as a whole;"
                            + " watch that container by its string path");
        }
    }

    /** Returns the pattern to watch, relative to the view. */
    String pattern() {
        return pattern.toString();
    }

    @Override
    public void changed(ConfigEvent event) {
        if (event instanceof Resync resync) {
            try (Stream<FoundNode> nodes = resync.snapshot().find(absolute)) {
                listener.accept(new TypedEvent<>(
                        event,
                        nodes.map(node -> change(ConfigPath.parse(node.path()), null, node.message()))
                                .toList()));
            }
            return;
        }
        List<ConfigChange> all = event instanceof Committed one ? one.changes() : ((Skipped) event).changes();
        List<TypedChange<M>> changes = all.stream()
                .flatMap(change -> change.kind() == ChangeKind.LIST
                        ? ofElements(change)
                        : Stream.of(change(ConfigPath.parse(change.path()), change.before(), change.after())))
                .toList();
        if (!changes.isEmpty()) {
            listener.accept(new TypedEvent<>(event, changes));
        }
    }

    /** Returns the watched positions of a container without keys at which the own fields differ. */
    private Stream<TypedChange<M>> ofElements(ConfigChange change) {
        List<Message> before = elements(change.before());
        List<Message> after = elements(change.after());
        ConfigPath list = ConfigPath.parse(change.path());
        String watched = absolute.substring(absolute.lastIndexOf('/') + 1);
        return IntStream.range(0, Math.max(before.size(), after.size()))
                .filter(position -> watched.equals(PathPattern.ONE) || watched.equals(Integer.toString(position)))
                .mapToObj(position -> change(list.key(position), at(before, position), at(after, position)))
                .filter(element -> !element.before().equals(element.after()));
    }

    /** Returns the elements in an owner that has only this list, without their children. */
    private List<Message> elements(@Nullable Message owner) {
        if (owner == null) {
            return List.of();
        }
        return owner.getAllFields().values().stream()
                .flatMap(list -> ((List<?>) list).stream())
                .map(element -> ownFields((Message) element))
                .toList();
    }

    /** Fields go by number, since a root without a schema of its own has other descriptors for each stored schema. */
    private Message ownFields(Message element) {
        NodeType type = pattern.fields().get(pattern.fields().size() - 1).type();
        Message.Builder own = element.toBuilder();
        element.getAllFields().keySet().stream()
                .filter(field -> type.child(field.getNumber()) != null)
                .forEach(own::clearField);
        return own.buildPartial();
    }

    private static @Nullable Message at(List<Message> elements, int position) {
        return position < elements.size() ? elements.get(position) : null;
    }

    private TypedChange<M> change(ConfigPath path, @Nullable Message before, @Nullable Message after) {
        return new TypedChange<>(
                pattern.pathOf(path),
                Optional.ofNullable(before).map(pattern.type()::cast),
                Optional.ofNullable(after).map(pattern.type()::cast));
    }
}
