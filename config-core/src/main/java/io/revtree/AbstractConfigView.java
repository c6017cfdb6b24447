package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.check.rules.UniqueValue;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.diff.ReadSet;
import io.revtree.internal.tree.diff.TrackedRead;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.PathMistakes;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Base class for {@link ConfigView}: each read uses the tree as it was when the read began. As thread-safe as
 * {@link #tree} is.
 */
abstract class AbstractConfigView implements ConfigView {

    /** Returns the tree to read; throws if this view is closed. */
    abstract Tree tree();

    /** Runs a read. Subclasses override it to find out whether an object is missing because the tree was pruned. */
    <R extends @Nullable Object> R reading(Supplier<R> reading) {
        return reading.get();
    }

    /**
     * Returns what turns a missing object, found while a stream is being read, into the exception to throw:
     * {@link PrunedRevisionException} if the present tree was pruned, otherwise the damage itself. A stream cannot
     * start again on a newer tree.
     */
    Function<CorruptObjectException, RuntimeException> explaining() {
        return damage -> damage;
    }

    /** Returns the read hooks that change what readers get, or null if there are none. */
    @Nullable
    ReadHooks readHooks() {
        return null;
    }

    /** Returns the reads of the transaction that this view belongs to now; null outside of one. */
    @Nullable
    ReadSet reads() {
        return null;
    }

    /**
     * Returns the path of the node that has a unique value in the tree of this view, or in one that others have made of it.
     *
     * @return null if no node has the value
     */
    abstract @Nullable ConfigPath lookUp(Tree tree, UniqueValue wanted);

    /** Returns the types in which the program spells typed paths, given those of the tree. */
    NodeType programTypes(NodeType stored) {
        return stored;
    }

    /** Tells the transaction, if there is one, of a read. */
    final void note(String path, Function<String, TrackedRead> read) {
        ReadSet reads = reads();
        if (reads != null) {
            reads.add(read.apply(fromRoot(path)));
        }
    }

    final void noteContent(String path, int depth) {
        ReadSet reads = reads();
        if (reads != null) {
            reads.add(new TrackedRead.Content(fromRoot(path), depth));
        }
    }

    /** Returns the node to which the paths of this view are relative. */
    ConfigPath place() {
        return ConfigPath.ROOT;
    }

    /** Returns the absolute path for a path of this view. */
    final ConfigPath absolute(String path) {
        return path.equals("/") ? place() : ConfigPath.parse(fromRoot(path));
    }

    /** Returns the absolute path or pattern for one of this view; one without a leading slash is returned unchanged. */
    final String fromRoot(String path) {
        ConfigPath place = place();
        if (place.isRoot() || !path.startsWith("/")) {
            return path;
        }
        return path.length() == 1 ? place.toString() : place + path;
    }

    @Override
    public Message get(String path) {
        noteContent(path, 0);
        return reading(() -> {
            Tree tree = tree();
            ReadHooks hooks = readHooks();
            return hooks == null ? tree.readOwn(fromRoot(path)) : tree.read(absolute(path), 0, hooks);
        });
    }

    @Override
    public Message get(String path, int depth) {
        noteContent(path, depth);
        return reading(() -> tree().read(absolute(path), depth, readHooks()));
    }

    @Override
    public <M extends Message> M get(String path, Class<M> type) {
        return cast(path, get(path), type);
    }

    @Override
    public <M extends Message> M get(String path, int depth, Class<M> type) {
        return cast(path, get(path, depth), type);
    }

    @Override
    public <M extends Message> @Nullable M getIfPresent(String path, Class<M> type) {
        noteContent(path, 0);
        ConfigPath place = absolute(path);
        return this.<@Nullable M>reading(() -> {
            Tree tree = tree();
            return PathMistakes.exists(tree, place) ? cast(path, tree.read(place, 0, readHooks()), type) : null;
        });
    }

    /** Reads one state, which a concurrent removal cannot come between. */
    @Override
    public <M extends Message> Optional<M> getIfPresent(NodePath<M> node) {
        String path = CheckedPath.text(this, node.segments);
        int depth = node.segments.depth();
        noteContent(path, depth);
        ConfigPath place = absolute(path);
        return reading(() -> {
            Tree tree = tree();
            return tree.exists(place)
                    ? Optional.of(cast(path, tree.read(place, depth, readHooks()), node.type()))
                    : Optional.empty();
        });
    }

    @Override
    public <M extends Message> List<M> list(ContainerPath<M> container, PageRequest page) {
        String path = CheckedPath.text(this, container.segments);
        int depth = container.segments.depth();
        noteContent(path, depth);
        return cast(path, reading(() -> tree().list(absolute(path), page, depth, readHooks())), container.type());
    }

    /** Reads the descendants from the state in which it has found their node. */
    @Override
    public <M extends Message> Stream<Map.Entry<NodePath<M>, M>> find(NodePattern<M> nodes) {
        CheckedPath<M> pattern = CheckedPath.of(this, nodes.segments.nodes());
        note(pattern.changing(), TrackedRead.Matches::new);
        return steps(() -> {
            Tree tree = tree();
            ReadHooks hooks = readHooks();
            return tree.find(PathPattern.parse(fromRoot(pattern.toString())), pattern.isDeep() ? null : hooks)
                    .map(node -> {
                        ConfigPath path = ConfigPath.parse(node.path());
                        Message message = pattern.isDeep() ? tree.read(path, -1, hooks) : node.message();
                        return Map.entry(pattern.pathOf(path), cast(node.path(), message, nodes.type()));
                    });
        });
    }

    @Override
    public <M extends Message> Optional<M> findBy(ContainerPath<M> container, String field, Object value) {
        ConfigPath place = absolute(CheckedPath.text(this, container.segments));
        int depth = container.segments.depth();
        return reading(() -> {
            Tree tree = tree();
            UniqueValue wanted = UniqueValue.of(tree.context().rootType(), place, field, value);
            ConfigPath found = lookUp(tree, wanted);
            ReadSet reads = reads();
            if (reads != null) {
                reads.add(new TrackedRead.Lookup(other -> lookUp(other, wanted)));
                reads.add(
                        found == null
                                ? new TrackedRead.Presence(place.toString())
                                : new TrackedRead.Content(found.toString(), depth));
            }
            return Optional.ofNullable(found)
                    .map(path -> cast(path.toString(), tree.read(path, depth, readHooks()), container.type()));
        });
    }

    @Override
    public FieldValue getField(String path, String field) {
        FieldPath place = FieldPath.parse(field);
        Message node = get(path);
        return NestedValue.of(valueTypes(), node).refusingChildren(place).at(place);
    }

    /** Returns the types for field paths. Merge keys only change how paths are printed, and a tree does not know them. */
    final ValueTypes valueTypes() {
        return new ValueTypes(tree().context().rootType(), list -> null);
    }

    @Override
    public List<Message> list(String container) {
        noteContent(container, 0);
        return reading(() -> tree().list(absolute(container), 0, readHooks()));
    }

    @Override
    public List<Message> list(String container, int depth) {
        noteContent(container, depth);
        return reading(() -> tree().list(absolute(container), depth, readHooks()));
    }

    @Override
    public <M extends Message> List<M> list(String container, Class<M> type) {
        return cast(container, list(container), type);
    }

    @Override
    public <M extends Message> List<M> list(String container, int depth, Class<M> type) {
        return cast(container, list(container, depth), type);
    }

    @Override
    public List<Message> list(String container, PageRequest page) {
        noteContent(container, 0);
        return reading(() -> tree().list(absolute(container), page, 0, readHooks()));
    }

    @Override
    public <M extends Message> List<M> list(String container, PageRequest page, Class<M> type) {
        return cast(container, list(container, page), type);
    }

    @Override
    public Stream<Message> stream(String container) {
        noteContent(container, 0);
        return steps(() -> tree().stream(absolute(container), readHooks()));
    }

    @Override
    public <M extends Message> Stream<M> stream(String container, Class<M> type) {
        return stream(container).map(message -> cast(container, message, type));
    }

    @Override
    public Stream<String> keys(String container) {
        note(container, TrackedRead.Keys::new);
        return steps(() -> tree().keys(absolute(container)));
    }

    @Override
    public List<String> keys(String container, PageRequest page) {
        note(container, TrackedRead.Keys::new);
        return reading(() -> tree().keys(absolute(container), page));
    }

    @Override
    public long count(String container) {
        note(container, TrackedRead.Keys::new);
        return reading(() -> tree().count(absolute(container)));
    }

    @Override
    public boolean exists(String path) {
        note(path, TrackedRead.Presence::new);
        return reading(() -> PathMistakes.exists(tree(), absolute(path)));
    }

    @Override
    public Stream<FoundNode> find(String pattern) {
        note(pattern, TrackedRead.Matches::new);
        Stream<FoundNode> found = steps(() -> tree().find(examined(pattern), readHooks()));
        int above = place().isRoot() ? 0 : place().toString().length();
        return above == 0 ? found : found.map(node -> new FoundNode(below(node.path(), above), node.message()));
    }

    /** Returns the absolute pattern for one of this view, or throws if it can match nothing. */
    final PathPattern examined(String pattern) {
        return PathMistakes.checked(tree(), PathPattern.parse(fromRoot(pattern)));
    }

    final <T> Stream<T> steps(Supplier<Stream<T>> begin) {
        Function<CorruptObjectException, RuntimeException> explaining = explaining();
        return DamageTranslatingStream.of(reading(begin), explaining);
    }

    private static String below(String path, int above) {
        return path.length() == above ? "/" : path.substring(above);
    }

    private <M extends Message> List<M> cast(String path, List<Message> messages, Class<M> type) {
        return messages.stream().map(message -> cast(path, message, type)).toList();
    }

    final <M extends Message> M cast(String path, Message message, Class<M> type) {
        if (type.isInstance(message)) {
            return type.cast(message);
        }
        Message converted = inProgramClasses(path, message);
        if (type.isInstance(converted)) {
            return type.cast(converted);
        }
        throw new TypeMismatchException(
                fromRoot(path),
                "holds " + message.getDescriptorForType().getFullName() + " as "
                        + message.getClass().getName() + ", which is not a "
                        + type.getName()
                        + "; read it with its actual class; to get generated classes, open the root with a generated message");
    }

    /** Returns a node, or a child of a container, as the program has it, if a migration lies between this view and the program. */
    Message inProgramClasses(String path, Message message) {
        return message;
    }
}
