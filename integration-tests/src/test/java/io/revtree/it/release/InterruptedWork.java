package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.MergeChoice;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.refs.WriterQueueRef;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.it.release.program.Site;
import io.revtree.it.release.program.Vlan;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreException;
import io.revtree.store.tck.ForwardingStore;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds the refs to a tree that no finished program leaves: those of processes that died, and of a later release. */
final class InterruptedWork {

    private InterruptedWork() {}

    static void leave(KvStore store, Clock clock) {
        leaveOpenApplication(store, clock);
        leavePendingRefs(store);
        WriterQueueRef queue = WriterQueueRef.EMPTY.with(new WriterQueueRef.Writer(1, 100));
        assertThat(store.compareAndSetRef(WriterQueueRef.name("main"), null, queue.value()))
                .isTrue();
        SideBranch.ofTree(
                        new TreeOpener(store, TreeSettings.standard()).load(null),
                        "~unknown",
                        StringValue.getDefaultInstance())
                .commit(tree -> tree.update(ConfigPath.ROOT, StringValue.of("of a later release"), false));
    }

    /** Applies a folder, and loses the store between the commit and the settling of its record. */
    private static void leaveOpenApplication(KvStore store, Clock clock) {
        byte[] head = store.readRef("heads/main");
        KvStore dying = new ForwardingStore(store) {
            @Override
            public boolean publish(
                    Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
                writeBlobs(blobs);
                return compareAndSetRef(ref, expected, next);
            }

            @Override
            public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
                if (!Arrays.equals(head, readRef("heads/main"))) {
                    throw new StoreException("the process dies here");
                }
                return super.compareAndSetRef(name, expected, next);
            }
        };
        try (ConfigRoot root = ConfigRoot.builder(dying)
                .follow(false)
                .author("bob")
                .clock(clock)
                .load(Site.getDefaultInstance())) {
            Vlan file =
                    Vlan.newBuilder().setNumber(64).setPurpose("from a file").build();
            Folder folder = new Folder("interrupted", List.of("/vlans/64"), null, Map.of("/vlans/64", file));
            root.prepareApply(folder, ApplyOptions.STANDARD, conflict -> MergeChoice.THEIRS, done -> {})
                    .submit();
        }
    }

    /** Leaves a pending tag and a pending branch that expired long ago, as a process does that dies. */
    private static void leavePendingRefs(KvStore store) {
        KvStore dying = new ForwardingStore(store) {
            @Override
            public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
                if (expected != null) {
                    throw new IllegalStateException("the process dies here");
                }
                return super.compareAndSetRef(name, null, next);
            }
        };
        Clock longAgo = Clock.fixed(Instant.parse("2000-01-01T00:00:00Z"), ZoneOffset.UTC);
        try (ConfigRoot root =
                ConfigRoot.builder(dying).follow(false).clock(longAgo).load()) {
            for (Runnable half :
                    List.<Runnable>of(() -> root.tag("half made"), () -> root.branch("half made", "main"))) {
                try {
                    half.run();
                } catch (IllegalStateException e) {
                    // expected
                }
            }
        }
    }
}
