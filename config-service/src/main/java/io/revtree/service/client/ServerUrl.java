package io.revtree.service.client;

import io.revtree.store.HostPort;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The place of a server and the way to connect to it, from a URL such as {@code https://config.example/revtree?ca=ca.crt}.
 *
 * @param base the URL that the routes follow, without a slash at its end
 * @param tls the maker of connections; null for plain HTTP
 * @param connectTimeout how long connecting may take
 * @param requestTimeout how long the server may take to begin an answer, and may pause within it
 */
record ServerUrl(String base, @Nullable SSLSocketFactory tls, Duration connectTimeout, Duration requestTimeout) {

    private static final int PORT = 7380;
    private static final int SECURE_PORT = 443;
    private static final Duration LEAST = Duration.ofMillis(100);
    private static final Duration MOST = Duration.ofMinutes(10);

    private static final List<String> OPTIONS = List.of("ca", "cert", "key", "connectTimeout", "requestTimeout");

    /**
     * Parses a URL.
     *
     * @throws InvalidStoreUrlException if it names no server, or one that would get the token unprotected
     */
    static ServerUrl parse(String text) {
        if (!text.matches("(?is)https?://.+")) {
            throw new InvalidStoreUrlException(
                    "the URL of a server begins with https://, or with http:// on this machine; a store's URL needs --store");
        }
        StoreUrl url = StoreUrl.parse(text);
        if (url.user() != null || url.password() != null || url.optionNames().contains("token")) {
            throw new InvalidStoreUrlException(
                    "the URL of a server must not contain a login; give the token in REVTREE_TOKEN or with --token-file");
        }
        for (String option : url.optionNames()) {
            if (!OPTIONS.contains(option)) {
                throw new InvalidStoreUrlException(
                        "the URL of a server has no option " + option + "; there are " + String.join(", ", OPTIONS));
            }
        }
        boolean isSecure = url.scheme().equals("https");
        List<HostPort> hosts = url.hosts(isSecure ? SECURE_PORT : PORT);
        if (hosts.size() != 1) {
            throw new InvalidStoreUrlException(url + " does not name one server; write " + url.scheme() + "://HOST");
        }
        if (!isSecure) {
            TlsSettings.refuseOptions(url, "write https://");
            if (!Set.of("localhost", "127.0.0.1", "::1").contains(hosts.get(0).host())) {
                throw new InvalidStoreUrlException(
                        url + " would send the token over the network unencrypted; write https://");
            }
        }
        return new ServerUrl(
                base(url, hosts.get(0)),
                isSecure ? TlsSettings.of(url).context().getSocketFactory() : null,
                url.duration("connectTimeout", Duration.ofSeconds(5), LEAST, MOST),
                url.duration("requestTimeout", Duration.ofMinutes(1), LEAST, MOST));
    }

    private static String base(StoreUrl url, HostPort host) {
        int port = url.scheme().equals("https") && host.port() == SECURE_PORT ? -1 : host.port();
        try {
            return new URI(url.scheme(), null, host.host(), port, url.path().replaceAll("/+$", ""), null, null)
                    .toASCIIString();
        } catch (URISyntaxException e) {
            throw new InvalidStoreUrlException(url + " does not name a server: " + e.getReason());
        }
    }
}
