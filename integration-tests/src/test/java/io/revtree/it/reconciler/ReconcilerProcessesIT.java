package io.revtree.it.reconciler;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.revtree.it.Together;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** Three processes with one reconciler, through the faults that its simulation has. Both engines wait for their leases together. */
class ReconcilerProcessesIT {

    private static final long SEED = Long.getLong("revtree.seed", 1);

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void everyDeviceEndsWithTheNewestStateOnRedisAndOnEtcd(@TempDir Path folder) {
        Queue<TestAbortedException> skipped = new ConcurrentLinkedQueue<>();
        Together.forEach(List.of(Topology.REDIS, Topology.ETCD), topology -> {
            try (Servers servers = Stand.start(topology)) {
                assumeFalse(servers.nodes().isEmpty(), "your own servers cannot be killed");
                run(topology, servers, Files.createDirectory(folder.resolve(topology.label())));
            } catch (TestAbortedException e) {
                skipped.add(e);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        if (!skipped.isEmpty()) {
            throw skipped.remove();
        }
    }

    private static void run(Topology topology, Servers servers, Path folder) throws IOException {
        try (ProcessHistory history = new ProcessHistory(servers, folder, SEED)) {
            try {
                history.startThreeInstances();
                history.editWhileCallsFailAndHang();
                history.killTheServerBetweenEdits();
                history.cutOffTheHolderDuringACall();
                history.killTheHolderDuringACall();
                history.stopTheHolderInOrder();
                history.restartWithNothingDue();
            } catch (InterruptedException | RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + SEED + " on " + topology.label() + ": " + e + history.logs(), e);
            }
        }
    }
}
