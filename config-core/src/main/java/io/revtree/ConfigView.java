package io.revtree;

import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Read access to a tree, by {@linkplain ContainerPath typed paths} or by strings. {@link ConfigPath} describes the syntax of these.
 *
 * <p>Messages are of the generated classes that the root was opened with, otherwise {@code DynamicMessage}. The
 * children of a keyed container come in key order: integers by value, strings by unsigned UTF-8 bytes, composite keys
 * by their parts. An unset single child reads as its default instance, but reads with depth leave it out;
 * {@link #exists(String) exists} tells whether it is set.
 *
 * <p>Streams are lazy and show the state of the moment in which they were created. Close a stream that is not read to
 * its end.
 *
 * <p>Every read can throw {@link InvalidPathException} for a malformed path, {@link NodeNotFoundException} if nothing
 * is there, {@link TypeMismatchException} for a container where a node is expected, {@link ConfigException} for
 * the reverse and for damage, and the exceptions of the store. A path or a pattern that the schema cannot have throws too, also from
 * {@code exists}, {@code getIfPresent} and {@code find}.
 */
public interface ConfigView {

    /** Largest result of {@code list} and of reads with depth, in bytes of encoded fields: 64 MiB. */
    long READ_BYTES_MAX = 64L << 20;

    /**
     * Returns a node without its children.
     *
     * @param path the path of the node
     * @return the node's own fields
     * @throws NodeNotFoundException if there is no such node
     */
    Message get(String path);

    /**
     * Returns a node with some levels of its children.
     *
     * @param path the path of the node
     * @param depth how many levels of children to read; -1 for all
     * @return the node and its children in one message
     * @throws NodeNotFoundException if there is no such node
     * @throws ConfigException if the result is larger than {@link #READ_BYTES_MAX}
     */
    Message get(String path, int depth);

    /**
     * Returns a node with everything below it.
     *
     * @param path the path of the node
     * @return the whole subtree in one message
     * @throws NodeNotFoundException if there is no such node
     * @throws ConfigException if the result is larger than {@link #READ_BYTES_MAX}
     */
    default Message getDeep(String path) {
        return get(path, -1);
    }

    /**
     * Returns a node without its children, as a message of a given class.
     *
     * @param <M> the type of the message
     * @param path the path of the node
     * @param type the generated class of the node
     * @return the node's own fields
     * @throws NodeNotFoundException if there is no such node
     * @throws TypeMismatchException if the node has another type
     */
    <M extends Message> M get(String path, Class<M> type);

    /**
     * Returns a node with some levels of its children, as a message of a given class.
     *
     * @param <M> the type of the message
     * @param path the path of the node
     * @param depth how many levels of children to read; -1 for all
     * @param type the generated class of the node
     * @return the node and its children in one message
     * @throws NodeNotFoundException if there is no such node
     * @throws TypeMismatchException if the node has another type
     * @throws ConfigException if the result is larger than {@link #READ_BYTES_MAX}
     */
    <M extends Message> M get(String path, int depth, Class<M> type);

    /**
     * Returns a node with everything below it, as a message of a given class.
     *
     * @param <M> the type of the message
     * @param path the path of the node
     * @param type the generated class of the node
     * @return the whole subtree in one message
     * @throws NodeNotFoundException if there is no such node
     * @throws TypeMismatchException if the node has another type
     * @throws ConfigException if the result is larger than {@link #READ_BYTES_MAX}
     */
    default <M extends Message> M getDeep(String path, Class<M> type) {
        return get(path, -1, type);
    }

    /**
     * Returns a node without its children, or null if it does not exist. An unset single child does not exist.
     *
     * @param <M> the type of the message
     * @param path the path of the node
     * @param type the generated class of the node
     * @return the node's own fields, or null
     * @throws TypeMismatchException if the node has another type
     */
    <M extends Message> @Nullable M getIfPresent(String path, Class<M> type);

    /**
     * Returns one value at any depth of the own fields of a node.
     *
     * <pre>{@code
     * Object tag = root.getField("/listeners/web", "routes[name=api].cluster").value();
     * }</pre>
     *
     * @param path the path of the node
     * @param field a {@link FieldPath}
     * @return the value, which is unset if a field, entry or member on the way is absent. Its own path names elements by their positions
     * @throws NodeNotFoundException if there is no such node
     * @throws InvalidPathException if a type has no such field, or a list has no such element
     */
    FieldValue getField(String path, String field);

    /**
     * Returns all children of a container, without the children below them.
     *
     * @param container the path of the container
     * @return the own fields of each child
     * @throws ConfigException if the path does not name a container, or the result is larger than {@link #READ_BYTES_MAX}
     */
    List<Message> list(String container);

    /**
     * Returns all children of a container, each with some levels below it.
     *
     * @param container the path of the container
     * @param depth how many levels to read below each child; -1 for all
     * @return a message for each child
     * @throws ConfigException if the path does not name a container, or the result is larger than {@link #READ_BYTES_MAX}
     */
    List<Message> list(String container, int depth);

    /**
     * Returns all children of a container as messages of a given class, without the children below them.
     *
     * @param <M> the type of the messages
     * @param container the path of the container
     * @param type the generated class of the children
     * @return the own fields of each child
     * @throws ConfigException if the path does not name a container, or the result is larger than {@link #READ_BYTES_MAX}
     * @throws TypeMismatchException if the children have another type
     */
    <M extends Message> List<M> list(String container, Class<M> type);

    /**
     * Returns all children of a container as messages of a given class, each with some levels below it.
     *
     * @param <M> the type of the messages
     * @param container the path of the container
     * @param depth how many levels to read below each child; -1 for all
     * @param type the generated class of the children
     * @return a message for each child
     * @throws ConfigException if the path does not name a container, or the result is larger than {@link #READ_BYTES_MAX}
     * @throws TypeMismatchException if the children have another type
     */
    <M extends Message> List<M> list(String container, int depth, Class<M> type);

    /**
     * Returns one page of the children of a container, without the children below them.
     *
     * @param container the path of the container
     * @param page where the page begins, and its size
     * @return the own fields of each child on the page
     * @throws ConfigException if the path does not name a container
     */
    List<Message> list(String container, PageRequest page);

    /**
     * Returns one page of the children of a container as messages of a given class, without the children below them.
     *
     * @param <M> the type of the messages
     * @param container the path of the container
     * @param page where the page begins, and its size
     * @param type the generated class of the children
     * @return the own fields of each child on the page
     * @throws ConfigException if the path does not name a container
     * @throws TypeMismatchException if the children have another type
     */
    <M extends Message> List<M> list(String container, PageRequest page, Class<M> type);

    /**
     * Streams the children of a container of any size, without the children below them.
     *
     * @param container the path of the container
     * @return the own fields of each child; close the stream if it is not read to the end
     * @throws ConfigException if the path does not name a container
     */
    Stream<Message> stream(String container);

    /**
     * Streams the children of a container of any size as messages of a given class, without the children below them.
     *
     * @param <M> the type of the messages
     * @param container the path of the container
     * @param type the generated class of the children
     * @return the own fields of each child; close the stream if it is not read to the end. Reading it throws
     *     {@link TypeMismatchException} if a child has another type
     * @throws ConfigException if the path does not name a container
     */
    <M extends Message> Stream<M> stream(String container, Class<M> type);

    /**
     * Streams the keys of all children of a container, written as in a path. A container without keys has positions
     * instead. The keys are encoded already, so append them to a path as they are; {@link #find(NodePattern)} returns typed paths.
     *
     * @param container the path of the container
     * @return the keys; close the stream if it is not read to the end
     * @throws ConfigException if the path does not name a container
     */
    Stream<String> keys(String container);

    /**
     * Returns the keys of one page of the children of a container, written as in a path.
     *
     * @param container the path of the container
     * @param page where the page begins, and its size
     * @return the keys
     * @throws ConfigException if the path does not name a container
     */
    default List<String> keys(String container, PageRequest page) {
        try (Stream<String> all = keys(container)) {
            String after = page.after();
            return all.dropWhile(key -> after != null && !key.equals(after))
                    .skip(after == null ? 0 : 1)
                    .filter(key -> ConfigPath.decode(key, key).startsWith(page.beginning()))
                    .limit(page.limit())
                    .toList();
        }
    }

    /**
     * Returns the number of children of a container.
     *
     * @param container the path of the container
     * @return how many children there are
     * @throws ConfigException if the path does not name a container
     */
    long count(String container);

    /**
     * Returns whether there is a node at a path, or a container of an existing node.
     *
     * @param path the path of a node or a container
     * @return false also for an unset single child
     * @throws NodeNotFoundException if the schema cannot have the path
     * @throws InvalidPathException if the path is malformed
     */
    boolean exists(String path);

    /**
     * Finds all nodes whose paths match a pattern; parents come before their children.
     *
     * @param pattern a path in which {@code *} stands for one segment and {@code **} for any number of them, including
     *     none
     * @return the nodes; close the stream if it is not read to the end
     * @throws InvalidPathException if the pattern is malformed
     */
    Stream<FoundNode> find(String pattern);

    // Typed paths

    /**
     * Returns a node without its children, or after {@link NodePath#deep deep()} with them.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @return the node's own fields
     * @throws NodeNotFoundException if there is no such node
     */
    default <M extends Message> M get(NodePath<M> node) {
        String path = CheckedPath.text(this, node.segments);
        return node.segments.isDeep() ? getDeep(path, node.type()) : get(path, node.type());
    }

    /**
     * Returns a node with some levels of its children.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @param depth how many levels of children to read; -1 for all
     * @return the node and its children in one message
     * @throws NodeNotFoundException if there is no such node
     */
    default <M extends Message> M get(NodePath<M> node, int depth) {
        return get(CheckedPath.text(this, node.segments), depth, node.type());
    }

    /**
     * Returns one value in the own fields of a node, as {@link #getField(String, String)} does.
     *
     * @param node the path of the node
     * @param field a {@link FieldPath}
     * @return the value
     * @throws NodeNotFoundException if there is no such node
     */
    default FieldValue getField(NodePath<?> node, String field) {
        return getField(CheckedPath.ofOwnFields(this, node), field);
    }

    /**
     * Returns a node with everything below it.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @return the whole subtree in one message
     * @throws NodeNotFoundException if there is no such node
     * @throws ConfigException if the result is larger than {@link #READ_BYTES_MAX}
     */
    default <M extends Message> M getDeep(NodePath<M> node) {
        return getDeep(CheckedPath.text(this, node.segments), node.type());
    }

    /**
     * Returns a node without its children, if it exists. An unset single child does not exist.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @return the node's own fields, or empty
     */
    default <M extends Message> Optional<M> getIfPresent(NodePath<M> node) {
        if (node.segments.isDeep()) {
            return exists(node) ? Optional.of(getDeep(node)) : Optional.empty();
        }
        return Optional.ofNullable(getIfPresent(CheckedPath.text(this, node.segments), node.type()));
    }

    /**
     * Returns whether a node exists.
     *
     * @param node the path of the node
     * @return false also for an unset single child
     */
    default boolean exists(NodePath<?> node) {
        return exists(CheckedPath.text(this, node.segments));
    }

    /**
     * Returns all children of a container, without the children below them.
     *
     * @param <M> the type of the children
     * @param container the path of the container
     * @return the own fields of each child
     * @throws ConfigException if the result is larger than {@link #READ_BYTES_MAX}
     */
    default <M extends Message> List<M> list(ContainerPath<M> container) {
        return list(container, container.segments.depth());
    }

    /**
     * Returns all children of a container, each with some levels below it.
     *
     * @param <M> the type of the children
     * @param container the path of the container
     * @param depth how many levels to read below each child; -1 for all
     * @return a message for each child
     */
    default <M extends Message> List<M> list(ContainerPath<M> container, int depth) {
        return list(CheckedPath.text(this, container.segments), depth, container.type());
    }

    /**
     * Returns one page of the children of a container, without the children below them.
     *
     * @param <M> the type of the children
     * @param container the path of the container
     * @param page where the page begins, and its size
     * @return the own fields of each child on the page
     */
    default <M extends Message> List<M> list(ContainerPath<M> container, PageRequest page) {
        String path = CheckedPath.text(this, container.segments);
        return container.segments.isDeep()
                ? keys(path, page).stream()
                        .map(key -> getDeep(path + "/" + key, container.type()))
                        .toList()
                : list(path, page, container.type());
    }

    /**
     * Streams the children of a container of any size, without the children below them.
     *
     * @param <M> the type of the children
     * @param container the path of the container
     * @return the own fields of each child; close the stream if it is not read to the end
     */
    default <M extends Message> Stream<M> stream(ContainerPath<M> container) {
        return container.segments.isDeep()
                ? find(container).map(Map.Entry::getValue)
                : stream(CheckedPath.text(this, container.segments), container.type());
    }

    /**
     * Streams the keys of all children of a container, written as in a path. {@link #find(NodePattern)} returns typed paths instead.
     *
     * @param container the path of the container
     * @return the encoded keys; close the stream if it is not read to the end
     */
    default Stream<String> keys(ContainerPath<?> container) {
        return keys(CheckedPath.text(this, container.segments));
    }

    /**
     * Returns the keys of one page of the children of a container, written as in a path.
     *
     * @param container the path of the container
     * @param page where the page begins, and its size
     * @return the encoded keys
     */
    default List<String> keys(ContainerPath<?> container, PageRequest page) {
        return keys(CheckedPath.text(this, container.segments), page);
    }

    /**
     * Returns the number of children of a container.
     *
     * @param container the path of the container
     * @return how many children there are
     */
    default long count(ContainerPath<?> container) {
        return count(CheckedPath.text(this, container.segments));
    }

    /**
     * Finds all nodes that match a typed pattern, with their paths.
     *
     * @param <M> the type of the nodes
     * @param nodes the pattern, such as {@link ContainerPath#each}
     * @return the path and the own fields of each node; close the stream if it is not read to the end
     */
    default <M extends Message> Stream<Map.Entry<NodePath<M>, M>> find(NodePattern<M> nodes) {
        CheckedPath<M> pattern = CheckedPath.of(this, nodes.segments.nodes());
        return find(pattern.toString())
                .map(node -> Map.entry(
                        pattern.pathOf(ConfigPath.parse(node.path())),
                        pattern.isDeep()
                                ? getDeep(node.path(), nodes.type())
                                : nodes.type().cast(node.message())));
    }

    /**
     * Returns the child of a container that has a value in a {@code unique} field. An index answers in logarithmic time; its first use in a
     * process reads all nodes that have such fields. A transaction conflicts if others give the value to another node meanwhile, or change
     * the node that was found.
     *
     * <pre>{@code
     * Optional<Tenant> owner = root.findBy(TENANTS, "spec.vni", 4711);
     * }</pre>
     *
     * @param <M> the type of the children
     * @param container the path of the container
     * @param field the proto name of the field, with dots for sub-messages; for a list, any element counts
     * @param value the value as its getter returns it
     * @return the child; empty if none has the value. An unset field has no value
     * @throws InvalidPathException if the children have no such field, or it is not unique
     * @throws TypeMismatchException if the value does not fit the field
     */
    <M extends Message> Optional<M> findBy(ContainerPath<M> container, String field, Object value);
}
