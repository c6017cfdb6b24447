package io.revtree.internal.tree.node;

import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.wire.Fields;
import io.revtree.internal.proto.wire.MessageShape;
import io.revtree.internal.proto.wire.WireCursor;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.prolly.LeafValue;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.store.BlobId;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node of the tree: its own fields in canonical form, and its child fields in ascending order of their numbers. To
 * hash a node settles its bytes and its id. Immutable, except that the message is parsed on first use.
 */
public final class Node implements LeafValue<Node> {

    /** Greatest size of a node's own fields: 32 MiB. */
    static final int OWN_BYTES_MAX = 32 << 20;

    /** This many bytes of own fields count as one more edit. */
    private static final int EDIT_BYTES = 4096;

    /**
     * Size of own fields beyond which their message gives way when the heap is short. Maps and lists of small values take
     * many times more when they are parsed than {@link #heapBytes} tells the cache.
     */
    private static final int KEPT_BYTES_MAX = 512;

    public static final Child[] NO_CHILDREN = {};

    private static final VarHandle MESSAGE;

    static {
        try {
            MESSAGE = MethodHandles.lookup().findVarHandle(Node.class, "message", Object.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final NodeCodec codec;
    private final byte[] bytes;
    private final int ownFrom;
    private final int ownTo;
    private final Child[] children;

    /**
     * The stored form of a hashed node: its body if it can be stored inside another object, otherwise its own object.
     * Null if the node is not hashed.
     */
    private final @Nullable Object form;

    /** The message or a soft reference to it. Published by its VarHandle, because the fields of messages are not final. */
    @SuppressWarnings("UnusedVariable")
    private @Nullable Object message;

    /** Creates a node whose own fields are in {@code bytes} from {@code ownFrom} to before {@code ownTo}. */
    Node(NodeCodec codec, byte[] bytes, int ownFrom, int ownTo, Child[] children, @Nullable Object form) {
        this.codec = codec;
        this.bytes = bytes;
        this.ownFrom = ownFrom;
        this.ownTo = ownTo;
        this.children = children;
        this.form = form;
    }

    /** Creates an unhashed node. */
    Node(NodeCodec codec, byte[] own, Child[] children) {
        this(codec, own, 0, own.length, children, null);
    }

    public NodeType type() {
        return codec.type();
    }

    NodeCodec codec() {
        return codec;
    }

    /**
     * Returns how the own fields are stored: by the program's schema, extended by what the tree's schema has in
     * addition.
     */
    public MessageShape shape() {
        return codec.shape();
    }

    /** Returns the own fields as a message of the type's class. */
    public Message message() {
        Object kept = (Object) MESSAGE.getAcquire(this);
        Message parsed = (Message) (kept instanceof SoftReference<?> soft ? soft.get() : kept);
        if (parsed == null) {
            parsed = codec.type().parse(bytes, ownFrom, ownTo - ownFrom);
            Object keep = ownBytes() > KEPT_BYTES_MAX ? new SoftReference<>(parsed) : parsed;
            MESSAGE.setRelease(this, keep);
        }
        return parsed;
    }

    /** Returns the canonical bytes of the own fields; callers must not change them. */
    public byte[] own() {
        return ownFrom == 0 && ownTo == bytes.length ? bytes : Arrays.copyOfRange(bytes, ownFrom, ownTo);
    }

    /** Returns whether an update can replace the own fields as a whole, because the program reads all of them. */
    boolean isReplacedByUpdate() {
        return Fields.isReplaced(codec.type().shape(), codec.shape(), bytes, ownFrom, ownTo);
    }

    /** Returns the value of a single string among the own fields, without parsing the others; null if it is absent. */
    public @Nullable String text(int number) {
        String text = null;
        for (WireCursor field = new WireCursor(bytes, ownFrom, ownTo); field.next(); ) {
            if (field.number() == number && field.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                text = new String(bytes, field.from(), field.end() - field.from(), StandardCharsets.UTF_8);
            }
        }
        return text;
    }

    public int ownBytes() {
        return ownTo - ownFrom;
    }

    /** Returns whether both nodes have equal own fields. */
    public boolean ownEquals(Node other) {
        return Arrays.equals(bytes, ownFrom, ownTo, other.bytes, other.ownFrom, other.ownTo);
    }

    /** Returns whether both nodes have the same bytes in one of their own fields, without parsing the others. */
    public boolean fieldEquals(Node other, int number) {
        return field(number).equals(other.field(number));
    }

    private ByteBuffer field(int number) {
        int from = ownTo;
        int to = ownTo;
        for (WireCursor field = new WireCursor(bytes, ownFrom, ownTo); field.next(); ) {
            if (field.number() == number) {
                from = Math.min(from, field.start());
                to = field.position();
            }
        }
        return ByteBuffer.wrap(bytes, from, to - from);
    }

    public boolean ownEquals(byte[] own) {
        return Arrays.equals(bytes, ownFrom, ownTo, own, 0, own.length);
    }

    /** Returns the content of the child fields, in ascending order of their numbers. */
    public List<Child> children() {
        return List.of(children);
    }

    /** Returns the array behind {@link #children}; callers must not change it. */
    public Child[] childArray() {
        return children;
    }

    /** Returns the content of a child field, or null if it is empty. */
    public @Nullable Child child(int number) {
        for (Child child : children) {
            if (child.number() == number) {
                return child;
            }
        }
        return null;
    }

    /** Returns a single child, or null if it is unset. */
    public @Nullable Node single(ChildField field) {
        return child(field.number()) instanceof Child.Single single ? single.node() : null;
    }

    /** Returns a container, or null if it is empty. */
    public @Nullable Container container(ChildField field) {
        return child(field.number()) instanceof Child.Many many ? many.container() : null;
    }

    /** Returns a container, also if it is empty. */
    public Container containerOrEmpty(ChildField field) {
        Container container = container(field);
        return container == null ? codec.context().empty(field) : container;
    }

    /** Returns the number of children in one of the child fields, also if the schema does not know it. */
    public long count(Child child) {
        if (child instanceof Child.Unknown unknown) {
            return NodeBody.count(codec, unknown);
        }
        return child instanceof Child.Many many ? many.container().size() : 1;
    }

    /** Returns this node with other own fields. */
    public Node withOwn(byte[] own) {
        return new Node(codec, own, children);
    }

    /** Returns this node with a single child set. */
    public Node with(ChildField field, Node child) {
        return with(new Child.Single(field, child.codec, child));
    }

    /** Returns this node with another container; an empty one clears the field. */
    public Node with(ChildField field, Container container) {
        return container.isEmpty() ? without(field.number()) : with(new Child.Many(field, container));
    }

    /** Returns this node with other content in one child field. */
    public Node with(Child child) {
        int at = 0;
        while (at < children.length && children[at].number() < child.number()) {
            at++;
        }
        boolean there = at < children.length && children[at].number() == child.number();
        Child[] next = new Child[there ? children.length : children.length + 1];
        System.arraycopy(children, 0, next, 0, at);
        next[at] = child;
        int rest = there ? at + 1 : at;
        System.arraycopy(children, rest, next, at + 1, children.length - rest);
        return withChildren(next);
    }

    /** Returns this node with a child field cleared, or this node itself if the field is empty. */
    public Node without(int number) {
        if (child(number) == null) {
            return this;
        }
        return withChildren(Arrays.stream(children)
                .filter(child -> child.number() != number)
                .toArray(Child[]::new));
    }

    /** Returns this node with other child fields, which must be in ascending order of their numbers. */
    public Node withChildren(Child[] next) {
        Node changed = new Node(codec, bytes, ownFrom, ownTo, next, null);
        changed.shareMessageOf(this);
        return changed;
    }

    /** Uses the parsed message of a node with the same own fields. */
    private void shareMessageOf(Node same) {
        Object parsed = (Object) MESSAGE.getAcquire(same);
        if (parsed != null) {
            MESSAGE.setRelease(this, parsed);
        }
    }

    /** Returns whether bytes and id are settled. */
    public boolean isHashed() {
        return form != null;
    }

    /**
     * Counts the unhashed edits in this node and below it; many bytes count as several edits. Stops counting beyond
     * {@code max}.
     */
    public int edits(int max) {
        if (form != null) {
            return 0;
        }
        int count = 1 + ownBytes() / EDIT_BYTES;
        for (int i = 0; count <= max && i < children.length; i++) {
            if (children[i] instanceof Child.Many many) {
                count += many.container().edits(max - count);
            } else if (children[i] instanceof Child.Single single && single.linkedId() == null) {
                count += single.node().edits(max - count);
            }
        }
        return count;
    }

    /** Returns this node hashed with everything below it, or this node itself if it is hashed already. */
    public Node hash() {
        if (form != null) {
            return this;
        }
        Node hashed = NodeBody.hash(withoutEmptyViews());
        hashed.shareMessageOf(this);
        return hashed;
    }

    /** Returns this node without the containers of a projection in which nothing is visible. */
    private Node withoutEmptyViews() {
        Node node = this;
        for (Child child : children) {
            if (child instanceof Child.Many many
                    && many.container() instanceof VisibleChildren view
                    && view.hash().isEmpty()) {
                node = node.without(child.number());
            }
        }
        return node;
    }

    @Override
    public byte @Nullable [] insideBody() {
        return form instanceof byte[] body ? body : null;
    }

    @Override
    public BlobId linkId() {
        return object().id();
    }

    /** Returns the id that the node has as an object of its own, even if it is stored inside another one. */
    public BlobId id() {
        return object().id();
    }

    /**
     * Returns the object of a hashed node. If the node is stored inside another object, its own one is encoded for each
     * call.
     */
    public StoredObject object() {
        if (form instanceof StoredObject object) {
            return object;
        }
        if (form instanceof byte[] body) {
            return StoredObject.encode(ObjectKind.NODE, List.of(), body);
        }
        throw new IllegalStateException("a node has no id before it is hashed");
    }

    /** Returns whether two hashed nodes are equal, with everything below them. */
    public boolean isSameAs(Node other) {
        if (this == other) {
            return true;
        }
        if (form instanceof byte[] mine && other.form instanceof byte[] theirs) {
            return Arrays.equals(mine, theirs);
        }
        // a small root has its own object when it was read, but only a body when it was just built
        return form != null && other.form != null && id().equals(other.id());
    }

    /**
     * Adds this node and all objects below it to the batch, except those that are equal at the same place in
     * {@code base}.
     */
    @Override
    public void collectNew(@Nullable Node base, ObjectBatch batch) {
        if (base != null && isSameAs(base)) {
            return;
        }
        for (Child child : children) {
            Child other = base == null ? null : base.child(child.number());
            if (child instanceof Child.Single single) {
                collectSingle(single, other instanceof Child.Single there ? there.node() : null, batch);
            } else if (child instanceof Child.Many many) {
                Container there = other instanceof Child.Many known ? known.container() : null;
                many.container().stored().collectNew(there == null ? null : there.stored(), batch);
            } else if (child instanceof Child.Unknown unknown) {
                boolean same =
                        other instanceof Child.Unknown there && there.links().equals(unknown.links());
                if (!same) {
                    new LinkedObjects(codec.reader(), batch).addAll(unknown.links());
                }
            }
        }
        if (form instanceof StoredObject object) {
            object.addTo(batch);
        }
    }

    private static void collectSingle(Child.Single single, @Nullable Node there, ObjectBatch batch) {
        Node node = single.node();
        if (node.insideBody() == null) {
            node.collectNew(there, batch);
            batch.onStored(() -> single.releaseToCache(node));
        }
    }

    /** Estimates the heap that the node takes, with everything that only it keeps alive. */
    public long heapBytes() {
        return 160 + 4L * (ownTo - ownFrom) + bytes.length + 300L * children.length;
    }

    /** Estimates the heap that a node takes with its message; 0 for null. */
    public static long messageBytes(@Nullable Node node) {
        return node == null ? 0 : WorkMemory.ofMessage(node.ownBytes());
    }
}
