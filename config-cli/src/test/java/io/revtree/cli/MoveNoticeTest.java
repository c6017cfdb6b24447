package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.reconciler.Reconciler;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mv} names the reconcilers that will see a move. */
class MoveNoticeTest {
    @Test
    void onlyTheReconcilersOfTheMovedNodesAreNamed(@TempDir Path folder) {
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

            for (String option : List.of("--dry-run", "--message=rename")) {
                CommandLineRun.Result result = revtree.run("mv", "/devices/olt-1", "/devices/z", option);
                assertThat(result.code()).as(result.err()).isZero();
                assertThat(result.err()).contains("reconciler push", "moved_to").doesNotContain("reconciler other");
            }
        }
    }
}
