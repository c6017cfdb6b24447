package io.revtree.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigObserver;
import io.revtree.ConfigObserver.StoreOperation;
import io.revtree.ConfigRoot;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.TreeService;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.root.RootService;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Concurrent commits share their write to the store, but not the reads of their advisors. Those would limit the rate of a server. */
class AdviceCostTest {

    /** The store calls of the thread that has created it. */
    private static final class OwnStoreCalls implements ConfigObserver {
        private final Thread thread = Thread.currentThread();
        private final List<StoreOperation> operations = new ArrayList<>();

        @Override
        public void storeCalled(StoreOperation operation, Duration time, @Nullable Throwable fault) {
            if (Thread.currentThread().equals(thread)) {
                operations.add(operation);
            }
        }
    }

    @Test
    void theEditOfANumberInAnHeirReadsNoObject(@TempDir Path folder) {
        OwnStoreCalls calls = new OwnStoreCalls();
        try (Stage stage = Stage.withHeirs(folder);
                ConfigRoot root = stage.open(calls)) {
            TreeService service = new RootService(root, false).as("anna");
            setMtu(service, 1300);
            assertThat(calls.operations).as("with empty caches").contains(StoreOperation.READ_BLOBS);
            calls.operations.clear();

            setMtu(service, 1200);

            assertThat(calls.operations).doesNotContain(StoreOperation.READ_BLOBS);
        }
    }

    private static void setMtu(TreeService service, int mtu) {
        Outcome outcome = service.head(null)
                .write(
                        Write.Edits.of(new Edit.Update("/hosts/z", new Patch.Assigned(List.of("mtu=" + mtu)))),
                        new WriteOptions(null, false, null, Choices.NONE, FirstChanges.STANDARD_MAX, null));
        assertThat(outcome.isCommitted()).isTrue();
    }
}
