package io.revtree.internal.tree.node;

import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.object.CacheHandle;
import io.revtree.store.BlobId;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of one child field of a node: a single child, a container, or a field that the schema does not know. An
 * unset or empty child field has no such object. Immutable.
 */
public sealed interface Child {

    /** Returns the number of the child field. */
    int number();

    /** Returns whether two hashed nodes have the same content in a child field; null stands for an empty one. */
    @SuppressWarnings("ReferenceEquality") // a shortcut for a shared child
    static boolean isSame(@Nullable Child one, @Nullable Child other) {
        if (one == other) {
            return true;
        }
        if (one instanceof Single mine && other instanceof Single theirs) {
            return mine.node().isSameAs(theirs.node());
        }
        if (one instanceof Many mine && other instanceof Many theirs) {
            return mine.container().stored().isSameAs(theirs.container().stored());
        }
        return one instanceof Unknown mine
                && other instanceof Unknown theirs
                && mine.form == theirs.form
                && mine.links.equals(theirs.links)
                && Arrays.equals(mine.content, theirs.content);
    }

    /** Hashes a container; returns anything else unchanged. */
    static @Nullable Child settled(@Nullable Child child) {
        return child instanceof Many many
                ? new Many(many.field(), many.container().hash())
                : child;
    }

    /** A single child that is set. */
    final class Single implements Child {

        private static final VarHandle SLOT;

        static {
            try {
                SLOT = MethodHandles.lookup().findVarHandle(Single.class, "slot", Object.class);
            } catch (ReflectiveOperationException e) {
                throw new ExceptionInInitializerError(e);
            }
        }

        private final ChildField field;
        private final NodeCodec codec;

        /**
         * The node itself if it is stored inside its parent or not in the store yet; otherwise its id, and after the
         * first read a cache handle.
         */
        @SuppressWarnings({"FieldMayBeFinal", "UnusedVariable"}) // used by its VarHandle
        private Object slot;

        Single(ChildField field, NodeCodec codec, Node node) {
            this.field = field;
            this.codec = codec;
            this.slot = node;
        }

        Single(ChildField field, NodeCodec codec, BlobId id) {
            this.field = field;
            this.codec = codec;
            this.slot = id;
        }

        public ChildField field() {
            return field;
        }

        @Override
        public int number() {
            return field.number();
        }

        /** Returns the id of the child's object, or null if it is stored inside its parent or not in the store yet. */
        @Nullable
        BlobId linkedId() {
            Object held = SLOT.getAcquire(this);
            return held instanceof BlobId id ? id : held instanceof CacheHandle<?> handle ? handle.id() : null;
        }

        /** Returns the child, which is loaded from the store if necessary. */
        public Node node() {
            Object held = SLOT.getAcquire(this);
            if (held instanceof Node node) {
                return node;
            }
            if (held instanceof CacheHandle<?> handle && codec.reader().recall(handle) instanceof Node node) {
                return node;
            }
            var loaded =
                    codec.reader().load(held instanceof CacheHandle<?> handle ? handle.id() : (BlobId) held, codec);
            SLOT.setRelease(this, loaded.handle());
            return loaded.value();
        }

        /**
         * Replaces the node by a cache handle, since its object is in the store now. From here on the cache decides how
         * long the node stays in memory.
         */
        void releaseToCache(Node node) {
            SLOT.setRelease(this, codec.reader().hold(node.linkId(), node, codec));
        }
    }

    /** A container with at least one child. */
    record Many(ChildField field, Container container) implements Child {
        @Override
        public int number() {
            return field.number();
        }
    }

    /**
     * A child field that this program's schema does not know, kept as it is in the node's object.
     *
     * @param form how it is stored there
     * @param content its bytes, or empty if it is linked
     * @param links the objects that it refers to
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared as a record
    record Unknown(int number, int form, byte[] content, List<BlobId> links) implements Child {}
}
