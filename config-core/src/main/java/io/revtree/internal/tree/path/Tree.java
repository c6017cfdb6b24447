package io.revtree.internal.tree.path;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FoundNode;
import io.revtree.NodeNotFoundException;
import io.revtree.PageRequest;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.key.KeyShape;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.ContentId;
import io.revtree.internal.tree.node.FieldFilter;
import io.revtree.internal.tree.node.MessageSplitter;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.NodeCodec;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.node.SetState;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.node.TreeConversion;
import io.revtree.internal.tree.object.Cached;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.pattern.PatternCheck;
import io.revtree.internal.tree.prolly.MapEntry;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * One state of a whole tree. An edit returns a new tree that shares all unchanged parts, or the same tree if nothing
 * changes. A new tree has no ids until it is hashed. Immutable, unless it is {@link #ownedBy owned}.
 */
public final class Tree {

    private static final int EDITS_LIGHT_MAX = 32;

    private final TreeContext context;
    private final Node root;

    /** Schema of the commit that the tree was read from or edited on; null for a tree without a commit. */
    private final @Nullable BlobId schema;

    /** The editor that may change in place the nodes that it created, or null for nobody. */
    private final @Nullable EditOwner owner;

    /** Null unless an edit is running in {@link #edited}. */
    private final @Nullable FieldFilter filter;

    private Tree(TreeContext context, Node root, @Nullable BlobId schema, @Nullable EditOwner owner) {
        this(context, root, schema, owner, null);
    }

    private Tree(
            TreeContext context,
            Node root,
            @Nullable BlobId schema,
            @Nullable EditOwner owner,
            @Nullable FieldFilter filter) {
        this.filter = filter;
        this.context = context;
        this.root = root;
        this.schema = schema;
        this.owner = owner;
    }

    /** Creates an unhashed tree from a message with its children. */
    public static Tree of(TreeContext context, Message message) {
        Node root = new MessageSplitter(context, false, null).node(context.rootType(), message, null, ConfigPath.ROOT);
        return new Tree(context, root, null, null);
    }

    /**
     * Returns a tree that is in the store.
     *
     * @param rootNode the object of the root node
     * @param schema the schema that its commit links, which edits must respect; null to edit with the program's schema
     *     alone
     */
    public static Tree load(TreeContext context, BlobId rootNode, @Nullable BlobId schema) {
        Cached<Node> root = context.reader().load(rootNode, context.codec(context.rootType()));
        return new Tree(context, root.value(), schema, null);
    }

    /**
     * Returns the context for edits of this tree and for merges with it, after it has learned the schema of this tree.
     */
    private TreeContext keepingSchema() {
        if (schema != null) {
            context.keepTo(schema);
        }
        return context;
    }

    /** Makes later merges with this tree respect its schema. */
    public void keepSchema() {
        var _ = keepingSchema();
    }

    /**
     * Returns this tree with the types of another context. All of it must be in the store.
     *
     * @throws io.revtree.SchemaMismatchException if the two schemas contradict each other
     */
    public Tree in(TreeContext other) {
        return other == context ? this : new Tree(other, TreeConversion.stored(root, rootCodec(other)), schema, null);
    }

    /**
     * Returns this tree with the types of another context, also if parts of it are not in the store yet.
     *
     * @param stored a tree that is in the store; the cost follows the differences to it
     * @throws io.revtree.SchemaMismatchException if the two schemas contradict each other
     */
    public Tree in(TreeContext other, Tree stored) {
        return other == context ? this : new Tree(other, edited(stored, rootCodec(other)), schema, null);
    }

    /**
     * Returns this tree with the types of another era, which find all its nodes, but may misread their own fields. It serves a conversion,
     * or a comparison of bytes. All of it must be in the store.
     */
    public Tree across(TreeContext other) {
        return other == context
                ? this
                : new Tree(other, TreeConversion.stored(root, other.codec(other.rootType())), null, null);
    }

    /** Does the same if parts of this tree are not in the store yet, as {@link #in(TreeContext, Tree)} does. */
    public Tree across(TreeContext other, Tree stored) {
        return other == context ? this : new Tree(other, edited(stored, other.codec(other.rootType())), null, null);
    }

    private Node edited(Tree stored, NodeCodec codec) {
        return TreeConversion.edited(root.hash(), stored.across(context).root, codec)
                .hash();
    }

    private NodeCodec rootCodec(TreeContext other) {
        if (other.era() != context.era()) {
            throw new SchemaMismatchException(
                    "a migration has converted values between the two revisions, so their types"
                            + " differ; begin again with the newest state");
        }
        other.rootType().checkReads(context.rootType());
        return other.codec(other.rootType());
    }

    /** Returns the hashed tree of this schema in which nothing is set. */
    public Tree emptied() {
        return new Tree(context, context.unset(context.rootType()).hash(), null, null);
    }

    public TreeContext context() {
        return context;
    }

    /** Returns the types of the root in this tree's commit, and in all other schemas that the open tree has met. */
    Stream<NodeType> knownTypes() {
        return context.knownTypes(schema);
    }

    /** Returns the state of the root in a set of nodes. */
    public SetState rootIn(NodeSet set) {
        return set.root(context.rootType());
    }

    public Node root() {
        return root;
    }

    /** Returns whether there are few unhashed edits, so that hashing takes no longer than a few commits. */
    public boolean isLight() {
        return root.edits(EDITS_LIGHT_MAX) <= EDITS_LIGHT_MAX;
    }

    /** Returns this tree with its bytes and ids settled. The cost follows the edits. */
    public Tree hash() {
        return root.isHashed() ? this : new Tree(context, root.hash(), schema, null);
    }

    /** Returns the hash of the content; only for hashed trees. */
    public BlobId id() {
        return root.id();
    }

    /**
     * Adds the objects of this hashed tree to a batch, except those that are at the same place in another tree, which
     * must be completely in the store.
     */
    public void collectNew(@Nullable Tree base, ObjectBatch batch) {
        if (base != null && root.isSameAs(base.root)) {
            return;
        }
        root.collectNew(base == null ? null : base.root, batch);
        root.object().addTo(batch);
    }

    // Edits

    /**
     * Returns the result of an edit whose messages pass a filter; this tree if nothing changes.
     *
     * @param through null for no filter
     */
    public Tree edited(@Nullable FieldFilter through, UnaryOperator<Tree> edit) {
        if (through == null) {
            return edit.apply(this);
        }
        Tree after = edit.apply(new Tree(context, root, schema, owner, through));
        return after.root == root ? this : new Tree(after.context, after.root, after.schema, after.owner);
    }

    public Tree update(ConfigPath path, Message message, boolean strict) {
        return withRoot(DamageLocation.at(
                path, () -> new TreeEdit(keepingSchema(), path, strict, owner, filter).update(root, message)));
    }

    public Tree update(ConfigPath path, Message message, FieldMask mask, boolean strict) {
        return withRoot(DamageLocation.at(
                path, () -> new TreeEdit(keepingSchema(), path, strict, owner, filter).update(root, message, mask)));
    }

    public Tree add(ConfigPath container, Message message) {
        return withRoot(DamageLocation.at(
                container, () -> new TreeEdit(keepingSchema(), container, false, owner, filter).add(root, message)));
    }

    public Tree put(ConfigPath path, Message message, boolean strict) {
        return withRoot(DamageLocation.at(
                path, () -> new TreeEdit(keepingSchema(), path, strict, owner, filter).put(root, message)));
    }

    public Tree remove(ConfigPath path) {
        return withRoot(
                DamageLocation.at(path, () -> new TreeEdit(keepingSchema(), path, false, owner, filter).remove(root)));
    }

    /** Restores a node or a container to its state in another tree. */
    public Tree restore(ConfigPath path, Tree other) {
        return restore(path, other, List.of());
    }

    /**
     * Restores a node or a container to its state in another tree, which is hashed.
     *
     * @param between hashed states that lead from the other tree to this one. They tell whether a position in a
     *     container without keys still belongs to the same element
     * @throws io.revtree.ShiftedElementException if it may not
     */
    public Tree restore(ConfigPath path, Tree stored, List<Tree> between) {
        Tree other = stored.in(context);
        return withRoot(DamageLocation.at(path, () -> {
            TreeEdit edit = new TreeEdit(keepingSchema(), path, false, owner, filter);
            if (!isInList(path)) {
                return edit.restore(root, other.root);
            }
            Tree now = hash();
            if (now.isSameAt(path, other)) {
                return root;
            }
            List<Node> states = new ArrayList<>(List.of(other.root));
            between.forEach(state -> states.add(state.in(context).root));
            states.add(now.root);
            OptionalInt gap = ElementTrace.gap(context, route(path), states);
            return gap.isPresent() ? edit.reinsert(root, other.root, gap.getAsInt()) : edit.restore(root, other.root);
        }));
    }

    /** Returns this tree with another root, or this tree itself if the root is the same. */
    public Tree withRoot(Node next) {
        return next == root ? this : new Tree(context, next, schema, owner, filter);
    }

    /**
     * Returns this tree for one editor that makes several edits before anyone else sees the result. Its edits may
     * change in place the nodes that it created itself, unless they are refused.
     */
    public Tree ownedBy(EditOwner editor) {
        return new Tree(context, root, schema, editor);
    }

    /** Returns this tree for edits that change nothing in place, and still pass the filter. */
    Tree unowned() {
        return new Tree(context, root, schema, null, filter);
    }

    /** Returns this tree as an immutable one, which everybody may read. Its owner must not edit it any more. */
    public Tree shared() {
        return owner == null ? this : new Tree(context, root, schema, null);
    }

    /**
     * Returns the order in which reads and diffs go through the tree: a node before those below it, fields by name,
     * children by key.
     */
    public Comparator<ConfigPath> pathOrder() {
        return new PathOrder(context.rootType());
    }

    // Reads

    public Message read(ConfigPath path, int depth) {
        return read(path, depth, null);
    }

    /** Returns the own fields of a node as they are stored. It is quick for a path that was read before. */
    public Message readOwn(String path) {
        Message indexed = context.pathIndex().get(root, path);
        return indexed != null ? indexed : readOwn(path, ConfigPath.parse(path));
    }

    private Message readOwn(String text, ConfigPath path) {
        try {
            Node node = route(path).toNode().locate(context, root);
            context.pathIndex().wasRead(root, text, node);
            return node.message();
        } catch (CorruptObjectException e) {
            throw DamageLocation.at(path, e);
        }
    }

    /** Returns a node as readers get it through read hooks; null for the stored fields. */
    public Message read(ConfigPath path, int depth, @Nullable ReadHooks readHooks) {
        MessageAssembler assembly = new MessageAssembler(path);
        try {
            ResolvedPath route = route(path).toNode();
            Node node = route.locate(context, root);
            ReadHooks here = readHooks == null ? null : route.readHooks(readHooks);
            return depth == 0 && here == null ? node.message() : assembly.message(node, depth, here, route.child());
        } catch (CorruptObjectException e) {
            throw DamageLocation.at(assembly.place(), e);
        }
    }

    /** Returns the node at a path; null if it does not exist, is unset, or is a container. */
    public @Nullable Node find(ConfigPath path) {
        ResolvedPath route = route(path);
        return route.container() == null ? find(route, path) : null;
    }

    /**
     * Returns the node at a path, with the default instance for an unset single child; null if a keyed child does not
     * exist.
     */
    public @Nullable Node findOrDefault(ConfigPath path) {
        ResolvedPath route = route(path).toNode();
        return DamageLocation.at(path, () -> route.findOrDefault(context, root));
    }

    /**
     * Returns the path of a node in the tree's own spelling. Throws if the node does not exist; an unset single child
     * counts as existing.
     */
    public ConfigPath locate(ConfigPath path) {
        ResolvedPath route = route(path).toNode();
        DamageLocation.at(path, () -> route.locate(context, root));
        return route.spelled();
    }

    /** Returns whether a path leads into a container without keys, whose children have only positions. */
    public boolean isInList(ConfigPath path) {
        return outermostList(path) != null;
    }

    /** Returns the first container without keys that a path leads into; null if there is none. */
    public @Nullable ConfigPath outermostList(ConfigPath path) {
        ResolvedPath list = route(path).outermostList();
        return list == null ? null : list.path();
    }

    /** Returns a path in the tree's own spelling, whether the node exists or not; throws as {@link #check} does. */
    public ConfigPath spelled(ConfigPath path) {
        return route(path).spelled();
    }

    /** Returns whether a path names a container, and not a node. */
    public boolean isContainer(ConfigPath path) {
        return route(path).container() != null;
    }

    /** Throws if the schema does not know a path. */
    public void check(ConfigPath path) {
        route(path);
    }

    public boolean exists(ConfigPath path) {
        ResolvedPath route;
        try {
            route = route(path);
        } catch (NodeNotFoundException e) {
            return false;
        }
        return find(route, path) != null;
    }

    private @Nullable Node find(ResolvedPath route, ConfigPath path) {
        try {
            return route.find(root);
        } catch (CorruptObjectException e) {
            throw DamageLocation.at(path, e);
        }
    }

    public long count(ConfigPath path) {
        return container(route(path), path).size();
    }

    /** Returns how many children come before this one in its hashed container. */
    public long rank(ConfigPath child) {
        return DamageLocation.at(child, () -> route(child).rank(context, root));
    }

    public List<Message> list(ConfigPath path, int depth) {
        return list(path, depth, null);
    }

    /** Returns the children of a container as readers get them through read hooks. */
    public List<Message> list(ConfigPath path, int depth, @Nullable ReadHooks readHooks) {
        ResolvedPath route = route(path);
        Iterator<Message> children = children(route, path, entries(route, path, null), depth, readHooks);
        List<Message> messages = new ArrayList<>();
        children.forEachRemaining(messages::add);
        return Collections.unmodifiableList(messages);
    }

    /** Returns children as readers get them. The size limit applies to their sum. */
    private static Iterator<Message> children(
            ResolvedPath route,
            ConfigPath path,
            Iterator<MapEntry<Node>> entries,
            int depth,
            @Nullable ReadHooks readHooks) {
        ChildField field = route.toContainer();
        ReadHooks within = route.readHooks(readHooks);
        MessageAssembler assembly = new MessageAssembler(path);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return entries.hasNext();
            }

            @Override
            public Message next() {
                return assembly.listed(field, entries.next(), depth, within);
            }

            @Override
            public void forEachRemaining(Consumer<? super Message> action) {
                entries.forEachRemaining(entry -> action.accept(assembly.listed(field, entry, depth, within)));
            }
        };
    }

    /** Returns one page of the children of a container. */
    public List<Message> list(ConfigPath path, PageRequest page, int depth, @Nullable ReadHooks readHooks) {
        ResolvedPath route = route(path);
        Iterator<Message> children = children(route, path, entriesOf(route, path, page), depth, readHooks);
        List<Message> messages = new ArrayList<>();
        while (messages.size() < page.limit() && children.hasNext()) {
            messages.add(children.next());
        }
        return Collections.unmodifiableList(messages);
    }

    /** Returns the children of a container as readers get them through read hooks, one by one. */
    public Stream<Message> stream(ConfigPath path, @Nullable ReadHooks readHooks) {
        ResolvedPath route = route(path);
        Iterator<MapEntry<Node>> entries = entries(route, path, null);
        ReadHooks within = route.readHooks(readHooks);
        ChildField field = route.toContainer();
        return stream(entries)
                .map(entry -> within == null
                        ? entry.value().message()
                        : new MessageAssembler(path).listed(field, entry, 0, within));
    }

    /** Returns all keys of a container, written as in a path. */
    public Stream<String> keys(ConfigPath path) {
        ResolvedPath route = route(path);
        KeyShape keys = route.toContainer().key();
        return stream(entries(route, path, null)).map(entry -> keys.format(entry.key()));
    }

    /** Returns the keys of one page of the children of a container, written as in a path. */
    public List<String> keys(ConfigPath path, PageRequest page) {
        ResolvedPath route = route(path);
        KeyShape keys = route.toContainer().key();
        return stream(entriesOf(route, path, page))
                .limit(page.limit())
                .map(entry -> keys.format(entry.key()))
                .toList();
    }

    /**
     * Checks that a pattern can match something in the schema, whether the tree has it or not.
     *
     * @throws NodeNotFoundException if it cannot; the message says what is near
     */
    public void check(PathPattern pattern) {
        var _ = types(pattern);
    }

    /** Returns the types of the nodes that a pattern can match; throws as {@link #check(PathPattern)} does. */
    public List<Descriptor> types(PathPattern pattern) {
        return types(context.rootType(), pattern);
    }

    /** Returns the types that a pattern can match in any tree with a type of root. */
    public static List<Descriptor> types(NodeType root, PathPattern pattern) {
        return new PatternCheck(pattern).types(root);
    }

    /** Returns the matching nodes as readers get them through read hooks. */
    public Stream<FoundNode> find(PathPattern pattern, @Nullable ReadHooks readHooks) {
        return stream(new PatternSearch(root, pattern, readHooks, null));
    }

    /** Returns the matching nodes that follow a path in the order of {@link #find}, without reading those before it. */
    public Stream<FoundNode> findAfter(PathPattern pattern, ConfigPath after, @Nullable ReadHooks readHooks) {
        return stream(new PatternSearch(root, pattern, readHooks, spelled(after)));
    }

    /** Returns the matching nodes in one container and below them. The cost follows that container. */
    public Stream<FoundNode> findWithin(ConfigPath container, PathPattern pattern) {
        return stream(PatternSearch.within(root, pattern, spelled(container)));
    }

    /**
     * Returns whether two hashed trees are equal at a path: a node with everything below it, a container, or nothing.
     */
    public boolean isSameAt(ConfigPath path, Tree other) {
        ResolvedPath route = route(path);
        Node mine = route.find(root);
        Node theirs = route.find(other.root);
        if (mine == null || theirs == null) {
            return mine == theirs;
        }
        ChildField container = route.container();
        if (container == null) {
            return mine.hash().isSameAs(theirs.hash());
        }
        return mine.containerOrEmpty(container)
                .stored()
                .isSameAs(theirs.containerOrEmpty(container).stored());
    }

    /**
     * Returns whether two hashed trees are equal at a path in the own fields of a node, or in a container. An unset
     * single child counts as its default instance.
     */
    public boolean isOwnSameAt(ConfigPath path, Tree other) {
        ResolvedPath route = route(path);
        if (route.container() != null) {
            return isSameAt(path, other);
        }
        Node mine = route.findOrDefault(context, root);
        Node theirs = route.findOrDefault(context, other.root);
        return (mine == null || theirs == null) ? mine == theirs : mine.ownEquals(theirs);
    }

    /**
     * Returns the hash of a node, or of the children of a container, with some levels below. Equal content has an equal
     * hash at any path.
     *
     * @param depth how many levels of children count, for a container below each child; -1 for all
     */
    public BlobId contentId(ConfigPath path, int depth) {
        ResolvedPath route = route(path);
        return DamageLocation.at(path, () -> {
            Node node = route.locate(context, root);
            ChildField container = route.container();
            if (container == null) {
                return ContentId.of(node, depth);
            }
            // Only a stored schema tells that there is nothing below the children; that of a program may be older.
            boolean isFlat =
                    context.followsSchemas() && container.type().children().isEmpty();
            return context.containerIds().of(node.containerOrEmpty(container), isFlat ? -1 : depth);
        });
    }

    private ResolvedPath route(ConfigPath path) {
        return ResolvedPath.of(context.rootType(), path);
    }

    private Container container(ResolvedPath route, ConfigPath path) {
        ChildField field = route.toContainer();
        return DamageLocation.at(path, () -> route.locate(context, root).containerOrEmpty(field));
    }

    /** Returns the children that a page can have, without its limit. */
    private Iterator<MapEntry<Node>> entriesOf(ResolvedPath route, ConfigPath path, PageRequest page) {
        ChildField field = route.toContainer();
        String last = page.after();
        Key after = last == null ? null : ResolvedPath.key(field, last, path);
        if (page.beginning().isEmpty()) {
            return entries(route, path, after);
        }
        KeyShape keys = field.key();
        Key first = keys.prefix(page.beginning());
        boolean isLater = after != null && after.compareTo(first) >= 0;
        return stream(
                        isLater
                                ? entries(route, path, after)
                                : reading(route, path, container -> container.entriesFrom(first)))
                .takeWhile(entry -> entry.key().startsWith(first))
                .filter(entry -> keys.text(entry.key()).startsWith(page.beginning()))
                .iterator();
    }

    private Iterator<MapEntry<Node>> entries(ResolvedPath route, ConfigPath path, @Nullable Key after) {
        return reading(route, path, container -> container.entries(after));
    }

    private Iterator<MapEntry<Node>> reading(
            ResolvedPath route, ConfigPath path, Function<Container, Iterator<MapEntry<Node>>> children) {
        Container container = container(route, path);
        return DamageLocation.at(path, DamageLocation.at(path, () -> children.apply(container)));
    }

    private static <T> Stream<T> stream(Iterator<T> iterator) {
        return StreamSupport.stream(
                Spliterators.spliteratorUnknownSize(iterator, Spliterator.ORDERED | Spliterator.NONNULL), false);
    }
}
