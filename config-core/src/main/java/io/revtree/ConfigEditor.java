package io.revtree;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Read and write access to a tree.
 *
 * <p>An edit that changes nothing makes no commit, and a refused edit leaves everything as it was. Messages can be of
 * generated classes or dynamic, but must have the type of the node. Their REAL_TIME fields are not stored. Stored
 * fields that this program's schema does not know are kept.
 *
 * <p>In addition to the exceptions of {@link ConfigView}, every edit can throw {@link TypeMismatchException} for a
 * message of another type, {@link RejectedChangeException} if a hook rejects it, and {@link ConfigException} for another key than
 * that of the path, for a value that is too large to store, and from a {@link #strict} editor.
 */
public interface ConfigEditor extends ConfigView {

    /**
     * Replaces the own fields of a node; its children stay. An unset single child becomes set.
     *
     * @param path the path of the node
     * @param message the new fields, without children
     * @throws NodeNotFoundException if there is no such node
     * @throws ConfigException if the message has another key than the node
     * @throws TypeMismatchException if the message has another type, or contains children
     */
    void update(String path, Message message);

    /**
     * Replaces some of the own fields of a node.
     *
     * @param path the path of the node
     * @param message the new values; a field that is unset here is cleared
     * @param mask the fields to replace, by proto name with dots for plain sub-messages ({@code config.log_level})
     * @throws NodeNotFoundException if there is no such node
     * @throws InvalidPathException if the mask is empty
     * @throws ConfigException if the key would change
     */
    void update(String path, Message message, FieldMask mask);

    /**
     * Changes the own fields of a node by a function of what they are; its children stay. No change of others is lost.
     *
     * <pre>{@code
     * root.edit("/counters/5", Counter.class, counter -> counter.toBuilder().setValue(counter.getValue() + 1).build());
     * }</pre>
     *
     * <p>Outside a transaction, the function gets the newest state. It may be called several times, each within the
     * {@code hookTimeout} of the root, and must not use the root. An exception that it throws on the newest state is
     * passed on. In a transaction it is called once, and any change of the node's own fields by others is a conflict.
     *
     * @param <M> the type of the message
     * @param path the path of the node
     * @param type the generated class of the node
     * @param change gets the own fields as they are stored, without read hooks, and returns the new ones
     * @return the message that was written
     * @throws NodeNotFoundException if there is no such node
     * @throws TypeMismatchException if the node has another type, or the new message contains children
     * @throws ConfigException if the new message has another key
     */
    default <M extends Message> M edit(String path, Class<M> type, UnaryOperator<M> change) {
        M changed = change.apply(get(path, type));
        update(path, changed);
        return changed;
    }

    /**
     * Sets one value at any depth of the own fields of a node, as {@link Schema#with} does. In a transaction, a change of that
     * field by others is a conflict. A change of another field merges, unless the transaction has read the node.
     *
     * <pre>{@code
     * root.setField("/listeners/web", "values.image.tag", "v1");
     * }</pre>
     *
     * @param path the path of the node
     * @param field a {@link FieldPath}; {@code [+]} appends an element
     * @param value the value as {@link Schema#with} takes it; null clears a field, and removes an entry or an element
     * @throws NodeNotFoundException if there is no such node
     * @throws InvalidPathException if a type has no such field, or a list has no such element
     * @throws TypeMismatchException if the value does not fit the place
     * @throws ShiftedElementException if others change a list at the same time, so that a position may name another element
     */
    void setField(String path, String field, @Nullable Object value);

    /**
     * Adds a child to a container, together with the children that the message contains. A container without keys gets
     * it at its end.
     *
     * @param container the path of the container
     * @param message the new child
     * @throws DuplicateKeyException if there is a child with this key
     * @throws ConfigException if the path does not name a container
     */
    void add(String container, Message message);

    /**
     * Inserts a node, or replaces one that loses no node below it. To change only the own fields of a node with children, use
     * {@link #edit(String, Class, UnaryOperator) edit} or {@link #update(String, Message) update}.
     *
     * @param path the path of the node
     * @param message the node with all its children
     * @throws RejectedChangeException if the message lacks a node that exists, as one from {@code get} does; nothing is changed
     * @throws DuplicateKeyException if the message contains two children with the same key
     */
    void put(String path, Message message);

    /**
     * Inserts a node, or replaces it with everything below it, so that children which the message lacks are removed. Parts that are equal stay
     * untouched.
     *
     * @param path the path of the node
     * @param message the node with all its children, such as a changed result of {@link #getDeep(String)}
     * @throws DuplicateKeyException if the message contains two children with the same key
     */
    void replaceSubtree(String path, Message message);

    /**
     * Returns the own fields of a node with plain secrets, without read hooks. In a transaction, it shows the edits and counts as a read.
     *
     * @param <M> the type of the message
     * @param path the path of a node
     * @param type the generated class of the node, or {@code Message}
     * @return the node
     * @throws SecretException if the root lacks the key, or a secret is spoiled
     */
    <M extends Message> M reveal(String path, Class<M> type);

    /**
     * Removes a child of a container with everything below it.
     *
     * @param path the path of the child
     * @throws NodeNotFoundException if there is no such child
     * @throws ConfigException for the root and for single children
     */
    void remove(String path);

    /**
     * Replaces the own fields of a node, as {@link #update(String, Message)} does. Its children stay.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @param message the new fields, without children
     * @throws NodeNotFoundException if there is no such node
     * @throws ConfigException if the message has another key than the node
     */
    default <M extends Message> void update(NodePath<M> node, M message) {
        update(CheckedPath.ofOwnFields(this, node), message);
    }

    /**
     * Replaces some of the own fields of a node, as {@link #update(String, Message, FieldMask)} does.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @param message the new values; a field that is unset here is cleared
     * @param mask the fields to replace
     * @throws NodeNotFoundException if there is no such node
     * @throws InvalidPathException if the mask is empty
     */
    default <M extends Message> void update(NodePath<M> node, M message, FieldMask mask) {
        update(CheckedPath.ofOwnFields(this, node), message, mask);
    }

    /**
     * Inserts a node, or replaces one that loses no node below it, as {@link #put(String, Message)} does.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @param message the node with all its children
     * @throws RejectedChangeException if the message lacks a node that exists
     */
    default <M extends Message> void put(NodePath<M> node, M message) {
        put(CheckedPath.text(this, node.segments), message);
    }

    /**
     * Returns a node with plain secrets, as {@link #reveal(String, Class)} does; after {@link NodePath#deep deep()}, with its descendants.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @return the node
     * @throws SecretException if the root lacks the key, or a secret is spoiled
     */
    <M extends Message> M reveal(NodePath<M> node);

    /**
     * Changes the own fields of a node by a function of what they are, as {@link #edit(String, Class, UnaryOperator)} does. Its
     * children stay, and no change of others is lost.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @param change gets the own fields, and returns the new ones; may be called several times
     * @return the message that was written
     * @throws NodeNotFoundException if there is no such node
     * @throws ConfigException if the new message has another key
     */
    default <M extends Message> M edit(NodePath<M> node, UnaryOperator<M> change) {
        return edit(CheckedPath.ofOwnFields(this, node), node.type(), change);
    }

    /**
     * Sets one value in the own fields of a node, as {@link #setField(String, String, Object)} does.
     *
     * @param node the path of the node
     * @param field a {@link FieldPath}
     * @param value the value as {@link Schema#with} takes it; null clears the field
     * @throws NodeNotFoundException if there is no such node
     */
    default void setField(NodePath<?> node, String field, @Nullable Object value) {
        setField(CheckedPath.ofOwnFields(this, node), field, value);
    }

    /**
     * Adds a child to a container, as {@link #add(String, Message)} does.
     *
     * @param <M> the type of the children
     * @param container the path of the container
     * @param message the new child, with any children of its own
     * @throws DuplicateKeyException if there is a child with this key
     */
    default <M extends Message> void add(ContainerPath<M> container, M message) {
        add(CheckedPath.text(this, container.segments), message);
    }

    /**
     * Inserts a node, or replaces it with everything below it, as {@link #replaceSubtree(String, Message)} does.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @param message the node with all its children, such as a changed result of {@link #getDeep(NodePath)}
     * @throws ConfigException if the message has another key than the path
     */
    default <M extends Message> void replaceSubtree(NodePath<M> node, M message) {
        replaceSubtree(CheckedPath.text(this, node.segments), message);
    }

    /**
     * Removes a child of a container with everything below it.
     *
     * @param node the path of the child
     * @throws NodeNotFoundException if there is no such child
     * @throws ConfigException for the root and for single children
     */
    default void remove(NodePath<?> node) {
        remove(CheckedPath.text(this, node.segments));
    }

    /**
     * Returns an editor of the same tree that refuses to change READ_ONLY fields of existing nodes. Adding and removing
     * whole nodes is allowed.
     *
     * @return the strict editor
     */
    ConfigEditor strict();
}
