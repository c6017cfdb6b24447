package io.revtree.store.http;

import io.revtree.store.HostPort;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStoreProvider;
import io.revtree.store.StoreOption;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Provider of the stores of Revtree servers: {@code https://HOST?token=${env:REVTREE_TOKEN}}, and {@code http://} for a
 * server on the same machine. The token needs the role admin. A path after the host is that under which a proxy
 * offers the server.
 */
public final class HttpStoreProvider implements KvStoreProvider {

    private static final String PLAIN = "http";
    private static final String SECURE = "https";

    private static final int PORT = 7380;
    private static final int SECURE_PORT = 443;
    private static final Duration LEAST = Duration.ofMillis(100);
    private static final Duration MOST = Duration.ofMinutes(10);

    /** Creates the provider; {@link java.util.ServiceLoader} requires this constructor. */
    public HttpStoreProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of(PLAIN, SECURE);
    }

    @Override
    public List<StoreOption> options() {
        return List.of(
                new StoreOption("token", "the token, as ${env:NAME} or ${file:PATH}; its role must be admin", null),
                new StoreOption("connectTimeout", "how long connecting may take", "5s"),
                new StoreOption(
                        "requestTimeout",
                        "how long the server may take to begin its answer, and may pause within it",
                        "30s"),
                new StoreOption("ca", "a PEM file with the authorities to trust instead of Java's own (https:)", null),
                new StoreOption("cert", "a PEM file with the client's certificate (https:)", null),
                new StoreOption("key", "a PEM file with the client's private key (https:)", null));
    }

    @Override
    public KvStore open(StoreUrl url) {
        boolean isSecure = url.scheme().equals(SECURE);
        List<HostPort> hosts = url.hosts(isSecure ? SECURE_PORT : PORT);
        if (hosts.size() != 1 || url.user() != null) {
            throw new InvalidStoreUrlException(
                    url + " is not a server of Revtree; write " + url.scheme() + "://HOST?token=${env:REVTREE_TOKEN}");
        }
        HostPort host = hosts.get(0);
        Duration requestTimeout = url.duration("requestTimeout", Duration.ofSeconds(30), LEAST, MOST);
        Duration connectTimeout = url.duration("connectTimeout", Duration.ofSeconds(5), LEAST, MOST);
        // Connecting must time out first, since only that proves that a write was not sent.
        Duration connectMax = requestTimeout.minus(requestTimeout.dividedBy(10));
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Collections.min(List.of(connectTimeout, connectMax)));
        if (isSecure) {
            client.sslContext(TlsSettings.of(url).context());
        } else {
            TlsSettings.refuseOptions(url, "write https://");
            if (!Set.of("localhost", "127.0.0.1", "::1").contains(host.host())) {
                throw new InvalidStoreUrlException(
                        url + " would send the token over the network unencrypted; write https://");
            }
        }
        return new HttpStore(
                new StoreClient(client.build(), base(url, host), url.token(), requestTimeout, url.toString()));
    }

    /** Returns the URL below which the operations are. */
    private static URI base(StoreUrl url, HostPort host) {
        String path = url.path().replaceAll("/+$", "") + "/v1/store/";
        try {
            return URI.create(new URI(url.scheme(), null, host.host(), host.port(), path, null, null).toASCIIString());
        } catch (URISyntaxException e) {
            throw new InvalidStoreUrlException(url + " does not name a server: " + e.getReason());
        }
    }
}
