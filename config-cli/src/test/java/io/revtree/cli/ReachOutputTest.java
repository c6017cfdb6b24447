package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.reconciler.Reconciler;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dry runs, plans and reviews print their reach, and {@code mv} names the reconcilers that will see a move. */
class ReachOutputTest {
    @Test
    void theReachIsPrintedBeforeAChangeIsMade(@TempDir Path folder) throws IOException {
        String url = "memory:" + UUID.randomUUID();
        try (KvStore store = KvStores.open(url)) {
            CommandLineRun revtree =
                    new CommandLineRun(folder).with("REVTREE_STORE", url).initSmall();
            try (ConfigRoot root = ConfigRoot.load(store)) {
                Reconciler.builder(root, "push", "/devices/*", Message.class)
                        .start(target -> {})
                        .close();
                Reconciler.builder(root, "other", "/adapters/*", Message.class)
                        .start(target -> {})
                        .close();
            }

            CommandLineRun.Result dryRun = revtree.run("rm", "/devices/olt-1", "--dry-run");
            assertThat(dryRun.err()).contains("other: 0 targets", "push: 1 target (1 removed)");
            assertThat(Files.readString(Path.of("../docs/guides/reach.md")).lines())
                    .containsSequence(dryRun.err().lines().skip(1).toList());
            assertThat(dryRun.out()).doesNotContain("push");

            assertThat(revtree.run("set", "/devices/olt-1", "vlan=7", "--propose")
                            .code())
                    .isZero();
            assertThat(revtree.run("proposals", "1").out()).contains("reconciler push: 1 target");

            String files = folder.resolve("config").toString();
            assertThat(revtree.run("export", "--dir", files, "--split", "/devices/*")
                            .code())
                    .isZero();
            Files.writeString(Path.of(files, "devices", "new.yaml"), "id: new");
            CommandLineRun.Result plan = revtree.run("plan", files, "--format", "markdown");
            assertThat(List.of(plan.out(), plan.err())).allMatch(text -> text.contains("push: 1 target (1 added)"));

            CommandLineRun.Result moved = revtree.run("mv", "/devices/olt-1", "/devices/z");
            assertThat(moved.code()).as(moved.err()).isZero();
            assertThat(moved.err())
                    .contains("reconciler push ", "moved_to", "[renames-target]")
                    .doesNotContain("other");
        }
    }
}
