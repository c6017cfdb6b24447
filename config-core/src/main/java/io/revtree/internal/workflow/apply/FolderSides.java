package io.revtree.internal.workflow.apply;

import io.revtree.NodeNotFoundException;
import io.revtree.folder.ApplyOptions;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.proto.wire.DeepContent;
import io.revtree.internal.proto.wire.Fields;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.Difference;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.internal.workflow.apply.Contents.Snapshot;
import io.revtree.internal.workflow.apply.Coverage.Position;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The two trees that are merged with a head: the base and the files. Both are the head with the covered nodes replaced, so an
 * ordinary merge touches nothing else. A value that equals that of the head gets its bytes, and keeps its unknown fields.
 *
 * <p>The other rules of applying are expressed by the content of the two sides:
 *
 * <ul>
 *   <li>A removal that is only listed stays in both.
 *   <li>A node that the folder never had is in neither.
 *   <li>A node that the files and the tree have both added is empty in the base, so that it merges by field. A second base has the
 *       fields of the tree there, so that a value which only the tree has conflicts: the file may spell out the default.
 *   <li>A node whose file has moved to another folder is in neither.
 *   <li>A node that the base does not cover is equal in both, and {@link #unbased} if the head has it otherwise.
 * </ul>
 *
 * <p>The cost follows the differences, and the uncovered nodes on the way to the files. Not thread-safe.
 */
final class FolderSides {

    /** A place, with its position in the patterns of the files and in those of the base. */
    private record At(LazyPath place, Position now, Position was) {
        At below(ChildField field, @Nullable Key key) {
            return new At(place.child(field, key), now.below(field, key), was.below(field, key));
        }
    }

    /** The states of one node in the head, in the base and in the files; null where it is absent. */
    private record Given(
            @Nullable Node head,
            @Nullable Node base,
            @Nullable Node file) {
        Given child(ChildField field, @Nullable Key key) {
            return new Given(
                    Nodes.child(head, field, key), Nodes.child(base, field, key), Nodes.child(file, field, key));
        }
    }

    /** The states of one node in the two sides. */
    private record Made(@Nullable Node base, @Nullable Node file) {
        static final Made ABSENT = new Made(null, null);
    }

    private static final byte[] NO_FIELDS = {};
    private static final int ENTRY_BYTES = 400;

    private final TreeContext context;
    private final DeepContent content;
    private final ApplyOptions options;
    private final Set<String> usedPatterns;
    private final List<String> removals = new ArrayList<>();
    private final Set<String> emptyPatterns = new LinkedHashSet<>();
    private final Set<String> unbased = new LinkedHashSet<>();
    private final List<String> handedOver = new ArrayList<>();
    private final List<NodePair> addedByBoth = new ArrayList<>();
    private final Predicate<LazyPath> isInOtherFolder;
    private final WorkMemory.Tally memory = new WorkMemory.Tally();
    private final Tree base;
    private final Tree files;

    /** True if the base has a node that the head and the files both lack, or lacks one that both have. */
    private boolean followsHead;

    /**
     * Makes the sides from three hashed trees with one context.
     *
     * @param isInOtherFolder tells the nodes that must not be removed
     */
    FolderSides(
            Tree head,
            Snapshot stored,
            FileTree given,
            ApplyOptions options,
            DeepContent content,
            Predicate<LazyPath> isInOtherFolder) {
        this.isInOtherFolder = isInOtherFolder;
        this.context = head.context();
        this.content = content;
        this.options = options;
        this.usedPatterns = given.usedPatterns();
        head.keepSchema();
        Made root = node(
                new At(
                        LazyPath.root(context.rootType()),
                        given.coverage().start(),
                        stored.coverage().start()),
                new Given(head.root(), stored.tree().root(), given.tree().root()));
        this.base = head.withRoot(Objects.requireNonNull(root.base)).hash();
        this.files = head.withRoot(Objects.requireNonNull(root.file)).hash();
    }

    List<Tree> bases() {
        Node root = base.root();
        for (NodePair added : addedByBoth) {
            root = added.place().changedIn(root, added.place().key(), empty -> empty.withOwn(added.ownBefore()));
        }
        return addedByBoth.isEmpty()
                ? List.of(base)
                : List.of(base, base.withRoot(root).hash());
    }

    /** Returns the topmost nodes that the files would remove, and that stay because another folder has them. */
    List<String> handedOver() {
        return handedOver;
    }

    /** Returns the side of the files, which is also the next base. */
    Tree files() {
        return files;
    }

    /** Returns whether the next base differs from the given one. */
    boolean changesBase() {
        return followsHead || !handedOver.isEmpty() || !base.id().equals(files.id());
    }

    /** Returns the topmost nodes whose files are gone, and that stay. */
    List<String> removals() {
        return removals;
    }

    /** Returns the patterns without a file that have nodes among the removals. */
    List<String> emptyPatterns() {
        return List.copyOf(emptyPatterns);
    }

    /** Returns the places that differ between the head and the files, and that the base does not cover. */
    List<String> unbased() {
        return List.copyOf(unbased);
    }

    private Made node(At at, Given given) {
        if (!at.now.isCovered()) {
            return uncovered(at, given);
        }
        Node head = given.head;
        Node file = given.file;
        if (file == null) {
            return gone(at, given);
        }
        if (Nodes.isSame(head, file) && Nodes.isSame(head, given.base)) {
            return new Made(head, head);
        }

        Node stored = at.was.isCovered() ? given.base : null;
        Node model = head != null ? head : stored;
        Node start = head != null ? head : context.unset(at.place.type());
        Node ofFile = start.withOwn(own(file, model));
        Node ofBase;
        if (stored != null) {
            ofBase = start.withOwn(own(stored, model));
        } else if (at.was.isCovered()) {
            ofBase = start.withOwn(NO_FIELDS);
            if (head != null && !head.ownEquals(ofFile)) {
                addedByBoth.add(new NodePair(at.place, head, ofFile));
            }
            followsHead = true;
        } else {
            ofBase = ofFile;
            if (head != null && !head.ownEquals(ofFile)) {
                unbased.add(at.place.toString());
            }
        }
        Made made = children(at, given, ofBase, ofFile);
        return model == null ? new Made(null, made.file) : made;
    }

    /** Passes a node on the way to the files. Its own fields and its other children stay those of the head. */
    private Made uncovered(At at, Given given) {
        if (given.head != null) {
            return children(at, given, given.head, given.head);
        }
        Node empty = context.unset(at.place.type());
        Made made = children(at, given, empty, empty);
        Node ofBase = ifAnyChild(made.base);
        Node ofFile = ifAnyChild(made.file);
        if (at.place.hasKey() && !Nodes.isSame(ofBase, ofFile)) {
            throw new NodeNotFoundException(
                    at.place.toString(),
                    "there is no such node, and no pattern of the folder covers it; add it to the tree, or remove"
                            + " the files below it");
        }
        return new Made(ofBase, ofFile);
    }

    private static @Nullable Node ifAnyChild(@Nullable Node node) {
        return node == null || node.children().isEmpty() ? null : node.hash();
    }

    /** Decides about a covered node that the files lack. */
    private Made gone(At at, Given given) {
        Node head = given.head;
        Node stored = given.base;
        // A node that has gained or lost its pattern was not removed by anybody.
        if (stored == null || !at.was.isCovered() || at.was.isFile() != at.now.isFile()) {
            return Made.ABSENT;
        }
        if (head == null) {
            followsHead = true;
            return Made.ABSENT;
        }
        Node ofBase = whole(stored, head);
        Set<String> patterns = new LinkedHashSet<>();
        addPatterns(at.now, head, patterns);
        List<String> empty = patterns.stream()
                .filter(pattern -> !options.allowsEmpty() && !usedPatterns.contains(pattern))
                .toList();
        if (patterns.isEmpty() || (options.prunes() && empty.isEmpty())) {
            if (isInOtherFolder.test(at.place)) {
                handedOver.add(at.place.toString());
                return Made.ABSENT;
            }
            return new Made(ofBase, null);
        }
        removals.add(at.place.toString());
        emptyPatterns.addAll(empty);
        return new Made(ofBase, ofBase);
    }

    /** Collects the pattern of a node, or else those of the topmost nodes below it that match one. */
    private static void addPatterns(Position position, @Nullable Node node, Set<String> patterns) {
        if (node == null) {
            return;
        }
        String pattern = position.pattern();
        if (pattern != null) {
            patterns.add(pattern);
            return;
        }
        for (ChildField field : node.type().children()) {
            if (!position.leadsInto(field)) {
                continue;
            }
            if (!field.isContainer()) {
                addPatterns(position.below(field, null), node.single(field), patterns);
            }
            Container children = node.container(field);
            if (children != null) {
                children.entries(null)
                        .forEachRemaining(
                                child -> addPatterns(position.below(field, child.key()), child.value(), patterns));
            }
        }
    }

    /** Gives two nodes, which have the children of the head, those of their sides. */
    private Made children(At at, Given given, Node startOfBase, Node startOfFile) {
        Node ofBase = startOfBase;
        Node ofFile = startOfFile;
        EditOwner ownerOfBase = new EditOwner();
        EditOwner ownerOfFile = new EditOwner();
        for (ChildField field : at.place.type().children()) {
            if (!at.now.isCovered() && !at.now.leadsInto(field)) {
                continue;
            }
            if (field.form() == ChildField.Form.SINGLE) {
                Given child = given.child(field, null);
                if (child.head != null || child.base != null || child.file != null) {
                    Made made = node(at.below(field, null), child);
                    ofBase = Nodes.with(ofBase, field, null, child.head, made.base, ownerOfBase);
                    ofFile = Nodes.with(ofFile, field, null, child.head, made.file, ownerOfFile);
                }
            } else if (field.form() == ChildField.Form.KEYED) {
                for (var child : differing(at, given, field).entrySet()) {
                    Key key = child.getKey();
                    Node head = child.getValue().head;
                    Made made = node(at.below(field, key), child.getValue());
                    ofBase = Nodes.with(ofBase, field, key, head, made.base, ownerOfBase);
                    ofFile = Nodes.with(ofFile, field, key, head, made.file, ownerOfFile);
                }
            } else {
                ofFile = withChildrenOf(given.file, field, ofFile);
                ofBase = withChildrenOf(at.was.isCovered() ? given.base : given.file, field, ofBase);
                if (!at.was.isCovered()
                        && given.head != null
                        && !Child.isSame(
                                given.head.child(field.number()), Child.settled(ofFile.child(field.number())))) {
                    unbased.add(at.place.pathOf(field));
                }
            }
        }
        return new Made(ofBase, ofFile);
    }

    /** Returns the children of a container with keys that can be covered, and are not equal in all three trees. */
    private SortedMap<Key, Given> differing(At at, Given given, ChildField field) {
        SortedMap<Key, Given> children = new TreeMap<>();
        Set<Key> named = at.now.isCovered() ? null : at.now.keysIn(field);
        if (named != null) {
            named.forEach(key -> children.put(key, given.child(field, key)));
            return children;
        }
        Container ofHead = Nodes.container(given.head, field);
        Container.differences(ofHead, Nodes.container(given.file, field)).forEachRemaining(each -> {
            count(each);
            children.put(each.key(), new Given(each.left(), each.left(), each.right()));
        });
        Container.differences(ofHead, Nodes.container(given.base, field)).forEachRemaining(each -> {
            count(each);
            Given known = children.get(each.key());
            children.put(each.key(), new Given(each.left(), each.right(), known == null ? each.left() : known.file));
        });
        return children;
    }

    private void count(Difference<Node> held) {
        memory.add(ENTRY_BYTES + Node.messageBytes(held.left()));
    }

    /** Returns a node with all below it, encoded like another one. */
    private Node whole(Node node, @Nullable Node model) {
        if (model != null && model.isSameAs(node)) {
            return model;
        }
        Node made = (model != null ? model : context.unset(node.type())).withOwn(own(node, model));
        for (ChildField field : node.type().children()) {
            made = withChildrenOf(node, field, made);
        }
        return made;
    }

    /** Returns a node with the children that another one has in a field, encoded like those that they replace. */
    private Node withChildrenOf(@Nullable Node source, ChildField field, Node target) {
        EditOwner owner = new EditOwner();
        if (!field.isContainer()) {
            Node child = Nodes.child(source, field, null);
            Node model = target.single(field);
            return Nodes.with(target, field, null, model, child == null ? null : whole(child, model), owner);
        }
        Node made = target;
        Iterator<Difference<Node>> differences =
                Container.differences(target.container(field), Nodes.container(source, field));
        while (differences.hasNext()) {
            Difference<Node> each = differences.next();
            count(each);
            Node child = each.right();
            made = Nodes.with(
                    made, field, each.key(), each.left(), child == null ? null : whole(child, each.left()), owner);
        }
        return made;
    }

    /** Returns the own fields of a node as they would be after an update of a model. */
    private byte[] own(Node node, @Nullable Node model) {
        if (model == null) {
            return content.normal(node.shape(), node.own());
        }
        if (model.ownEquals(node)) {
            return model.own();
        }
        byte[] given = Canonical.encode(node.type().shape(), node.own());
        return content.encodedLike(
                model.shape(), Fields.updated(model.type().shape(), model.shape(), model.own(), given), model.own());
    }
}
