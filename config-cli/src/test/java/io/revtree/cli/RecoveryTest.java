package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.Reconciler;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands with which an operator recovers a tree in which a commit was waiting. */
class RecoveryTest {

    private final String url = "memory:" + UUID.randomUUID();
    private final KvStore store = KvStores.open(url);
    private final Path folder;
    private final CommandLineRun revtree;
    private final String tag;

    RecoveryTest(@TempDir Path folder) {
        this.folder = folder;
        this.revtree = new CommandLineRun(folder).with("REVTREE_STORE", url);
        try (ConfigRoot root = ConfigRoot.create(store, Network.getDefaultInstance())) {
            Reconciler.builder(root, "push", "/adapters/*", Adapter.class)
                    .start(target -> {})
                    .close();
            root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1)))
                    .add("/adapters", Adapter.newBuilder().setId("risky").build());
            this.tag = "unconfirmed/" + root.head().commit().id().toString().substring(0, 12);
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    @Tag("ci")
    void aRestoreAndAResumeNameTheCommitUntilItsTagIsDeleted() {
        String backup = folder.resolve("backup").toString();
        String restored = "rocksdb:" + folder.resolve("restored");
        assertThat(revtree.run("backup", backup).err()).contains(tag);

        assertThat(revtree.run("copy", "--from", "rocksdb:" + backup, "--to", restored)
                        .err())
                .contains("on main", "revtree revert " + tag, "revtree tag -d " + tag);
        assertThat(revtree.run("resume", "push", "--store", restored).err()).contains(tag);

        assertThat(revtree.run("revert", tag, "--store", restored).code()).isZero();
        assertThat(revtree.run("tag", "-d", tag, "--store", restored).code()).isZero();
        assertThat(revtree.run("pause", "push", "--store", restored).code()).isZero();
        assertThat(revtree.run("resume", "push", "--store", restored).err()).doesNotContain(tag);
    }

    @Test
    void verifyAnnouncesTheRepairOfRecordsAndMakesItOnRequest() {
        String ref = "heads/~deadlines";
        assertThat(store.compareAndSetRef(ref, store.readRef(ref), new byte[] {-1}))
                .isTrue();

        CommandLineRun.Result found = revtree.run("verify");
        assertThat(found.code()).isOne();
        assertThat(found.out()).contains("with --repair, " + ref + ": the records are deleted");
        assertThat(found.err()).contains("run revtree verify --repair");

        assertThat(revtree.run("verify", "--repair").succeeds().out()).contains("repaired " + ref, "all is sound");
        assertThat(revtree.run("tag").out()).startsWith(tag);
        assertThat(revtree.run("gc").code()).isZero();
    }
}
