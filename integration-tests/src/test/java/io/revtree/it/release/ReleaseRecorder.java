package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.it.release.program.SampleProgram;
import io.revtree.it.release.program.Site;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes the files of a release from the classes of this build. It runs only on request, as {@code releases/README.md}
 * shows.
 */
class ReleaseRecorder {

    /** The kinds of refs in {@code docs/format.md}, but for {@code copying}, which no complete tree has. */
    private static final List<String> REFS = List.of(
            "meta",
            "gc",
            "shallow",
            "expiring/.+",
            "heads/main",
            "heads/.writers-.+",
            "heads/~history",
            "heads/~reconciler/.+",
            "heads/~deadlines",
            "heads/~folder/.+",
            "heads/~proposals",
            "heads/~comments",
            "heads/~unknown",
            "tags/v1.0",
            "tags/~folder/profiles/[^/]+",
            "tags/~folder/.+/since",
            "tags/~folder/.+/export",
            "tags/~deadline/.+/since",
            "tags/~deadline/.+/merged",
            "leases/reconciler/.+",
            "leases/deadlines",
            "leases/session/.+",
            "leases/notify/[^/]+",
            "leases/notify/.+/commit-.+",
            "leases/notify/.+/proposal",
            "leases/notify/.+/comment",
            "leases/notify/.+/ready",
            "leases/notify/.+/rollback",
            "leases/notify/.+/halt",
            "leases/notify/.+/brake");

    private final Release release = Release.of(System.getProperty("revtree.it.release", "next"));

    @Test
    void recordTheRelease(@TempDir Path folder) throws Exception {
        release.writeLines("urls.txt", StoreUrls.ofThisBuild());
        ServerRecorder.recordCallers(release, folder);
        recordTree(TreeBackup.all(), folder);
        ServerRecorder.recordConversations(release, folder);
        new SavedClient(release, folder).record();
    }

    private void recordTree(List<TreeBackup> engines, Path folder) throws IOException, InterruptedException {
        List<KvStore> stores = new ArrayList<>();
        engines.forEach(engine -> stores.add(KvStores.open(engine.url(TreeBackup.SAVED))));
        try (KvStore store = new MirroredStore(stores)) {
            Path keys = folder.resolve(Release.KEYS);
            new SampleProgram().run(store, keys);
            release.write(Release.KEYS, Files.readAllBytes(keys));
            Clock earlier = Clock.offset(Release.CLOCK, Duration.ofMinutes(-20));
            try (ConfigRoot root =
                    ConfigRoot.builder(store).author("bob").clock(earlier).load(Site.getDefaultInstance())) {
                UnfinishedRollouts rollouts = new UnfinishedRollouts(root);
                ServerRecorder.deliverHalt(release, root, store, rollouts::leaveRefused, folder);
                // The events from here on wait for their delivery.
                rollouts.leaveUnhealthy();
                rollouts.leaveStopped();
                rollouts.leaveBraked();
                rollouts.leaveOpen();
                rollouts.leaveForAgents();
                rollouts.leaveNative();
                rollouts.leaveAbsent();
                rollouts.leaveIdentity();
                rollouts.leaveKinds();
                rollouts.leaveNoted();
            }
            ServerRecorder.addServerRecords(release, store, earlier, folder);
            InterruptedWork.leave(store, earlier);
            try (ConfigRoot root = release.builder(store, folder).load()) {
                release.writeLines("history.txt", TreeRecord.history(root));
                release.writeLines("records.txt", TreeRecord.records(root));
                release.write("contents.zip", Zip.write(TreeRecord.contents(root, store)));
            }
            List<String> refs = TreeRecord.refs(store);
            assertThat(REFS).allMatch(kind -> refs.stream().anyMatch(ref -> ref.matches(kind + ": .*")));
            release.writeLines("refs.txt", refs);
        }
        engines.forEach(engine -> release.write(engine.file(), engine.save()));
    }
}
