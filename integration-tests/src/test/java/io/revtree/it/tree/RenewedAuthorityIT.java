package io.revtree.it.tree;

import static io.revtree.it.Blobs.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.TlsFront;
import io.revtree.it.stand.Topology;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.StoreUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Servers whose new certificate authority reaches the client late")
class RenewedAuthorityIT {

    private static final String REF = "heads/main";

    @ParameterizedTest(name = "{0}")
    @CsvSource({"REDIS, rediss", "ETCD, etcds", "CONSUL, consuls"})
    @DisplayName("are unavailable to an open store until its file has the authority")
    void areUnavailableUntilTheFileIsRenewed(Topology topology, String scheme, @TempDir Path folder)
            throws IOException {
        Servers servers = Stand.shared(topology);
        assumeFalse(servers.nodes().isEmpty(), "the servers are the user's own, and have no front for TLS");
        try (TlsFront front = new TlsFront(servers.nodes())) {
            String url = front.through(servers.url("authority-" + UUID.randomUUID()), scheme);
            Path renewed = Path.of(StoreUrl.parse(url).option("ca", ""));
            Path lagging = Files.copy(renewed, folder.resolve("ca.crt"));
            try (KvStore store = KvStores.open(UrlOptions.with(url, "ca=" + lagging))) {
                // The front closes idle connections, which can hit a write.
                Eventually.holds(
                        "the ref is written",
                        () -> store.compareAndSetRef(REF, null, bytes("one"))
                                || Arrays.equals(store.readRef(REF), bytes("one")));
                front.renewCertificates(() -> {});

                AtomicReference<@Nullable Throwable> fault = new AtomicReference<>();
                Eventually.holds("a write meets the new certificate", () -> {
                    if (fault.get() == null) {
                        // The connection has the old certificate, and so has the next one if it resumes the TLS
                        // session, which it can for a second.
                        TimeUnit.SECONDS.sleep(2);
                        front.closeConnections();
                    }
                    fault.set(catchThrowable(() -> store.compareAndSetRef(REF, bytes("other"), bytes("two"))));
                    return String.valueOf(fault.get()).contains("accepted before");
                });
                assertThat(fault.get())
                        .isInstanceOf(StoreUnavailableException.class)
                        .hasMessageContaining("TLS");

                Files.write(lagging, Files.readAllBytes(renewed));
                Eventually.holds("the store reads again", () -> Arrays.equals(store.readRef(REF), bytes("one")));
            }
        }
    }
}
