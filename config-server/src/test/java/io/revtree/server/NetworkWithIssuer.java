package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A served network with the issuer {@code corp}, whose group {@code netops} writes everything. Time stands still for both. */
final class NetworkWithIssuer implements AutoCloseable {

    static final String DEVICE = "/v1/tree/devices/olt-01";

    final TestIssuer issuer;
    final ServedNetwork network;

    /** The identities that the policy was asked about. */
    final List<Identity> identities = new CopyOnWriteArrayList<>();

    /** The issuers in force. */
    volatile List<Issuer> issuers;

    NetworkWithIssuer(UnaryOperator<RevtreeServer.Builder> settings) {
        try {
            issuer = new TestIssuer(InstantSource.fixed(Instant.parse("2030-01-01T00:00:00Z")), null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        issuers = List.of(issuer.named("corp"));
        network = new ServedNetwork(builder -> settings.apply(trusting(builder)));
    }

    /** Starts a further server with the same store and issuers. */
    RevtreeServer another() throws IOException {
        return trusting(RevtreeServer.builder(network.root).stopIdleMillis(1)).start();
    }

    private RevtreeServer.Builder trusting(RevtreeServer.Builder builder) {
        return builder.issuers(() -> issuers)
                .access(this::grants)
                .issuerTime(issuer::now, Duration.ofMinutes(1))
                .beatMillis(20);
    }

    private List<Grant> grants(Identity caller) {
        identities.add(caller);
        return caller.issuer() == null || caller.groups().contains("netops")
                ? List.of(Grant.writing("/**"))
                : List.of();
    }

    HttpResponse<String> read(String token) {
        return read("Authorization", "Bearer " + token);
    }

    HttpResponse<String> read(String header, String value) {
        return network.send(network.to(DEVICE).header(header, value));
    }

    /** Opens a watch, and returns its lines for when it has ended. */
    CompletableFuture<List<String>> watch(String header, String value) {
        HttpResponse<Stream<String>> stream = network.client
                .sendAsync(
                        network.to("/v1/watch?pattern=/devices/*")
                                .header(header, value)
                                .build(),
                        BodyHandlers.ofLines())
                .join();
        assertThat(stream.statusCode()).isEqualTo(200);
        return CompletableFuture.supplyAsync(stream.body()::toList, work -> new Thread(work).start())
                .orTimeout(1, TimeUnit.MINUTES);
    }

    @Override
    public void close() {
        issuer.close();
        network.close();
    }
}
