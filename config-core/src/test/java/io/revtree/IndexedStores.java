package io.revtree;

import com.google.protobuf.ByteString;
import io.revtree.index.IndexProtos;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.tree.diff.ChangedPathHashes;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.ForwardingStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ways to hide and to damage the index of history in a store. */
final class IndexedStores {

    static final String INDEX = "heads/~history";

    private IndexedStores() {}

    /** Returns a handle for readers in which the store has no index. */
    static KvStore withoutIndex(KvStore store) {
        return new ForwardingStore(store) {
            @Override
            public byte @Nullable [] readRef(String name) {
                return name.equals(INDEX) ? null : super.readRef(name);
            }
        };
    }

    /** Returns a store with all blobs and all other refs, also those that a backup leaves out. */
    static KvStore copyWithoutIndex(KvStore store) {
        KvStore copy = KvStores.open("memory:");
        try (Stream<BlobId> ids = store.scanBlobs()) {
            copy.limits().cut(store.readBlobs(ids.toList())).forEach(copy::writeBlobs);
        }
        store.listRefs("").forEach((name, value) -> copy.compareAndSetRef(name, null, value));
        deleteIndex(copy);
        return copy;
    }

    /** Lets each span say that all its parts changed everything, without any mark of rollbacks. Its times stay. */
    static void blurPlaces(KvStore store) {
        editSpans(store, span -> {
            ByteBuffer places = ByteBuffer.allocate(5 * span.getTimesCount());
            for (int part = 0; part < span.getTimesCount(); part++) {
                places.putInt(ChangedPathHashes.EVERYTHING).put((byte) part);
            }
            span.setPlaces(ByteString.copyFrom(places.array()));
        });
    }

    /** Removes the times from each span. Those of release 0.3 have none. */
    static void dropTimes(KvStore store) {
        editSpans(store, IndexProtos.Span.Builder::clearTimes);
    }

    private static void editSpans(KvStore store, Consumer<IndexProtos.Span.Builder> edit) {
        ConfigPath spans = ConfigPath.parse("/spans");
        SideBranch.ofTree(
                        new TreeOpener(store, TreeSettings.standard()).load(null),
                        SideRefs.HISTORY,
                        IndexProtos.Index.getDefaultInstance())
                .commit(tree -> {
                    Tree edited = tree;
                    for (String key : tree.keys(spans).toList()) {
                        IndexProtos.Span.Builder span = ((IndexProtos.Span) tree.read(spans.with(key), 0)).toBuilder();
                        edit.accept(span);
                        edited = edited.put(spans.with(key), span.build(), false);
                    }
                    return edited;
                });
    }

    static void deleteIndex(KvStore store) {
        store.compareAndSetRef(INDEX, store.readRef(INDEX), null);
    }

    /** Returns the newest commit of the index, and the objects of its tree that are in the store. */
    static List<BlobId> indexObjects(KvStore store) {
        byte[] head = store.readRef(INDEX);
        List<BlobId> found = new ArrayList<>();
        if (head != null) {
            addLinked(store, HeadRef.parse(INDEX, head).commit(), found);
        }
        return found;
    }

    private static void addLinked(KvStore store, BlobId id, List<BlobId> found) {
        byte[] stored = store.readBlobs(List.of(id)).get(id);
        if (stored != null) {
            List<BlobId> links = ObjectReader.pointsAt(id, stored);
            boolean isCommit = found.isEmpty();
            found.add(id);
            (isCommit ? links.subList(0, 1) : links).forEach(link -> addLinked(store, link, found));
        }
    }
}
