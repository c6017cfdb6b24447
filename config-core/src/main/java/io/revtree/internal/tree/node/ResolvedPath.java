package io.revtree.internal.tree.node;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.TypeMismatchException;
import io.revtree.internal.fault.NotAContainerException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.pattern.PatternCheck;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A path resolved by the schema: steps, each to a single child or to a child of a container, and possibly a container
 * at the end. It does not say whether the nodes exist. Immutable.
 */
public final class ResolvedPath {

    private static final Pattern ENCODED_ESCAPE = Pattern.compile("%25(2[5ACF]|[01][0-9A-F])");

    private final ConfigPath path;
    private final NodeType from;
    private final ChildField[] fields;
    private final @Nullable Key[] keys;
    private final int length;
    private final @Nullable ChildField container;

    private ResolvedPath(
            ConfigPath path,
            NodeType from,
            ChildField[] fields,
            @Nullable Key[] keys,
            int length,
            @Nullable ChildField container) {
        this.path = path;
        this.from = from;
        this.fields = fields;
        this.keys = keys;
        this.length = length;
        this.container = container;
    }

    /**
     * Resolves a path.
     *
     * @throws NodeNotFoundException if a field is not one of the type's children
     * @throws InvalidPathException if a key has the wrong shape
     */
    public static ResolvedPath of(NodeType root, ConfigPath path) {
        List<String> segments = path.segments();
        int count = segments.size();
        ChildField[] fields = new ChildField[count];
        @Nullable Key[] keys = new Key[count];
        NodeType type = root;
        int length = 0;
        for (int i = 0; i < count; i++) {
            ChildField field = type.child(segments.get(i));
            if (field == null) {
                boolean followsText = length > 0
                        && keys[length - 1] != null
                        && fields[length - 1].key().endsWithText();
                throw unknown(path, type, segments.get(i), followsText);
            }
            if (field.isContainer()) {
                if (++i == count) {
                    return new ResolvedPath(path, root, fields, keys, length, field);
                }
                keys[length] = key(field, segments.get(i), path);
            }
            fields[length++] = field;
            type = field.type();
        }
        return new ResolvedPath(path, root, fields, keys, length, null);
    }

    /** Returns a child field of a type; throws NodeNotFoundException if it has none with this name. */
    public static ChildField field(NodeType type, String name, ConfigPath path) {
        ChildField field = type.child(name);
        if (field == null) {
            throw unknown(path, type, name, false);
        }
        return field;
    }

    /** Parses the key of a child; throws InvalidPathException if no child of the field can have it. */
    public static Key key(ChildField field, String segment, ConfigPath path) {
        Key key = field.key().parse(segment);
        if (key == null) {
            throw new InvalidPathException(
                    path.toString(),
                    "'" + segment + "' is not a key of " + field.name() + "; expected "
                            + field.key().expected());
        }
        return key;
    }

    private static NodeNotFoundException unknown(ConfigPath path, NodeType type, String name, boolean followsText) {
        String known = type.children().isEmpty()
                ? "it has no children"
                : "its children are "
                        + type.children().stream().map(ChildField::name).collect(Collectors.joining(", "));
        boolean isUnknown = type.descriptor().findFieldByName(name) == null;
        String hint = isUnknown && followsText ? PatternCheck.SLASH_HINT : "";
        String plain = isUnknown
                ? "has no child field '" + name + "'"
                : "keeps '" + name + "' as a plain field, to be read with its node";
        return new NodeNotFoundException(path.toString(), type.fullName() + " " + plain + "; " + known + hint);
    }

    public ConfigPath path() {
        return path;
    }

    /** Returns the path with its keys in the tree's own spelling. */
    public ConfigPath spelled() {
        ConfigPath spelled = ConfigPath.ROOT;
        for (int step = 0; step < length; step++) {
            Key key = keys[step];
            spelled = spelled.field(fields[step].name());
            spelled = key == null ? spelled : spelled.with(fields[step].key().format(key));
        }
        return container == null ? spelled : spelled.field(container.name());
    }

    /** Returns the first container without keys to whose child a step leads; null if there is none. */
    public @Nullable ResolvedPath outermostList() {
        for (int step = 0; step < length; step++) {
            if (fields[step].form() == ChildField.Form.LISTED) {
                return containerAt(step);
            }
        }
        return null;
    }

    /** Returns the container to whose child a step leads. */
    public ResolvedPath containerAt(int step) {
        ConfigPath owner = new ResolvedPath(path, from, fields, keys, step, null).spelled();
        return new ResolvedPath(owner.field(fields[step].name()), from, fields, keys, step, fields[step]);
    }

    /** Returns the number of steps to the node, or to the owner of the container. */
    public int length() {
        return length;
    }

    public ChildField field(int step) {
        return fields[step];
    }

    /** Returns the key of the child that a step leads to, or null for a single child. */
    public @Nullable Key key(int step) {
        return keys[step];
    }

    /** Returns the container at the end, or null if the path names a node. */
    public @Nullable ChildField container() {
        return container;
    }

    /** Returns the type of the node, or of the owner of the container. */
    public NodeType type() {
        return length == 0 ? from : fields[length - 1].type();
    }

    /** Returns the type of the node, or of the children of the container. */
    public NodeType contentType() {
        return container == null ? type() : container.type();
    }

    /** Returns this path, or throws if it names a container. */
    public ResolvedPath toNode() {
        if (container != null) {
            throw new TypeMismatchException(
                    path.toString(),
                    "is a container of " + container.type().fullName() + ", not a node; name one of its children");
        }
        return this;
    }

    /** Returns the container at the end, or throws if the path names a node. */
    public ChildField toContainer() {
        if (container == null) {
            boolean child = length > 0 && keys[length - 1] != null;
            throw new NotAContainerException(
                    path.toString(),
                    length == 0
                            ? "is the root, not a container"
                            : child
                                    ? "is a child of a container, not a container"
                                    : "is a single child, not a container; change it instead");
        }
        return container;
    }

    /** Returns this path, or throws if it does not name a child of a container. */
    public ResolvedPath toChild() {
        toNode();
        if (length == 0 || keys[length - 1] == null) {
            throw new NotAContainerException(
                    path.toString(),
                    length == 0
                            ? "is the root, which cannot be removed"
                            : "is a single child, which cannot be removed alone; replace the node above it by one"
                                    + " without this child");
        }
        return this;
    }

    /**
     * Returns the node, or the owner of the container. An unset single child on the way counts as its default instance.
     */
    public Node locate(TreeContext context, Node root) {
        Node node = root;
        for (int step = 0; step < length; step++) {
            node = next(context, node, step);
            if (node == null) {
                throw absent(step);
            }
        }
        return node;
    }

    /** Does the same as {@link #locate}, but returns null if a child of a container does not exist. */
    public @Nullable Node findOrDefault(TreeContext context, Node root) {
        Node node = root;
        for (int step = 0; step < length && node != null; step++) {
            node = next(context, node, step);
        }
        return node;
    }

    private @Nullable Node next(TreeContext context, Node node, int step) {
        ChildField field = fields[step];
        Key key = keys[step];
        Node child = child(node, field, key);
        return child == null && key == null ? context.unset(field.type()) : child;
    }

    /** Returns the node, or the owner of the container; null if it does not exist or is unset. */
    public @Nullable Node find(Node root) {
        Node node = root;
        for (int step = 0; step < length && node != null; step++) {
            node = child(node, fields[step], keys[step]);
        }
        return node;
    }

    /** Returns the read hooks of the node, or of the children of the container; null if there are none. */
    public @Nullable ReadHooks readHooks(@Nullable ReadHooks root) {
        ReadHooks readHooks = root;
        for (int step = 0; step < length && readHooks != null; step++) {
            Key key = keys[step];
            readHooks = ReadHooks.below(readHooks, fields[step]);
            readHooks = key == null ? readHooks : ReadHooks.below(readHooks, fields[step], key);
        }
        return container == null ? readHooks : ReadHooks.below(readHooks, container);
    }

    /** Returns the field that contains the node, or null for the root. */
    public @Nullable ChildField child() {
        return length == 0 ? null : fields[length - 1];
    }

    /** Returns how many children come before this one in its hashed container. */
    public long rank(TreeContext context, Node root) {
        Key key = toChild().keys[length - 1];
        Node owner = new ResolvedPath(path, from, fields, keys, length - 1, null).locate(context, root);
        return key == null
                ? 0
                : owner.containerOrEmpty(fields[length - 1]).stored().rank(key);
    }

    private static @Nullable Node child(Node node, ChildField field, @Nullable Key key) {
        if (key == null) {
            return node.single(field);
        }
        Container container = node.container(field);
        return container == null ? null : container.get(key);
    }

    /** Creates the exception for a missing node: the one that step {@code step} leads to. */
    public NodeNotFoundException absent(int step) {
        return absent(step, "");
    }

    /** Creates the exception for a missing node, with a remedy at the end if that node is above the path. */
    public NodeNotFoundException absent(int step, String remedy) {
        int segments = 0;
        for (int i = 0; i <= step; i++) {
            segments += keys[i] == null ? 1 : 2;
        }
        String missing = "/" + String.join("/", path.segments().subList(0, segments));
        return new NodeNotFoundException(
                path.toString(),
                (missing.equals(path.toString()) ? "there is no such node" : "there is no node " + missing + remedy)
                        + encodingHint(missing));
    }

    /** Returns the end of the error for a missing node whose path has an encoded escape; otherwise the empty text. */
    public static String encodingHint(String missing) {
        return missing.indexOf('%') >= 0 && ENCODED_ESCAPE.matcher(missing).find()
                ? "; a key may be encoded twice: listed keys are encoded already, so put them into a path as they are"
                : "";
    }
}
