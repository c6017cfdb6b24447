package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.store.KvStore;
import java.util.Objects;

/** Trees of format version 1, as releases 0.1 and 0.2 have created them. */
public final class VersionOne {

    private VersionOne() {}

    /** Creates a tree of version 1, and opens it. */
    public static ConfigRoot create(KvStore store, Message initial) {
        ConfigRoot.create(store, initial).close();
        mark(store);
        return ConfigRoot.load(store, initial);
    }

    /** Gives version 1 to a new tree that no root has open. Without side branches and required features, the versions differ only in {@code meta}. */
    public static void mark(KvStore store) {
        byte[] meta = Objects.requireNonNull(store.readRef(StoreMeta.REF));
        new RefWriter(store).set(StoreMeta.REF, StoreMeta.withFormatVersion(meta, StoreMeta.VERSION_FIRST));
    }
}
