package io.revtree.server.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.server.transport.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IssuerCallsTest {

    private static String outcome(IssuerCalls.Call<String> call) {
        try {
            return call.await();
        } catch (Refusal e) {
            return e.reason().name();
        }
    }

    @Test
    void onlyAFewRequestsWaitForAnIssuerThatHangs() {
        CompletableFuture<String> issuer = new CompletableFuture<>();
        IssuerCalls.Call<String> call = new IssuerCalls("corp", Duration.ofHours(1)).start(issuer::join);
        List<CompletableFuture<String>> requests = Stream.generate(
                        () -> CompletableFuture.supplyAsync(() -> outcome(call), work -> new Thread(work).start()))
                .limit(33)
                .toList();

        try {
            assertThat(CompletableFuture.anyOf(requests.toArray(new CompletableFuture<?>[0]))
                            .orTimeout(1, TimeUnit.MINUTES)
                            .join())
                    .isEqualTo("BUSY");
        } finally {
            issuer.complete("keys");
        }

        assertThat(requests.stream().map(CompletableFuture::join).filter("keys"::equals))
                .hasSize(32);
    }
}
