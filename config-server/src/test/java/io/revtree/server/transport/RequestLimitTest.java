package io.revtree.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RequestLimitTest {

    private final Server threads = new Server();

    @BeforeEach
    void start() throws Exception {
        threads.start();
    }

    @AfterEach
    void stop() throws Exception {
        threads.stop();
    }

    private RequestLimit ofOne(long waitMillisMax) {
        return new RequestLimit(1, waitMillisMax, () -> threads);
    }

    /** The thread would keep the connection of its client, whose next request is not read meanwhile. */
    @Test
    void aThreadDoesNotGoOnWithTheRequestsOfOthers() {
        RequestLimit limit = ofOne(60_000);
        CompletableFuture<Thread> second = new CompletableFuture<>();

        limit.run(
                () -> limit.run(() -> second.complete(Thread.currentThread()), second::completeExceptionally),
                second::completeExceptionally);

        assertThat(second.join()).isNotEqualTo(Thread.currentThread());
    }

    @Test
    void aRequestIsRefusedInTimeAlsoIfNoneBeforeItEnds() {
        RequestLimit limit = ofOne(1);
        CompletableFuture<Refusal> second = new CompletableFuture<>();

        limit.run(
                () -> {
                    limit.run(
                            () -> second.completeExceptionally(new AssertionError("it had to wait")), second::complete);
                    assertThat(second.join().reason()).isEqualTo(Refusal.Reason.BUSY);
                },
                second::complete);

        assertThat(second).isCompleted();
    }
}
