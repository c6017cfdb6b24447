package io.revtree.store.consul;

import io.revtree.store.HostPort;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreOption;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;

/**
 * The settings in the URL of a store in Consul.
 *
 * @param prefix the name of the tree, without slashes around it
 * @param place the datacenter, namespace and partition of the tree
 * @param tls null for plain HTTP
 * @param shown the URL without secrets
 */
record ConsulUrl(
        List<HostPort> hosts,
        String prefix,
        AclToken token,
        Location place,
        Duration connectTimeout,
        Duration requestTimeout,
        @Nullable TlsSettings tls,
        String shown) {

    static final String PLAIN = "consul";
    static final String SECURE = "consuls";

    static final List<StoreOption> OPTIONS = Stream.concat(
                    Stream.of(
                            new StoreOption("token", "the ACL token, best as ${env:NAME} or ${file:PATH}", null),
                            new StoreOption(
                                    "dc", "the datacentre whose KV holds the tree; without, that of the server", null),
                            new StoreOption("ns", "the namespace of the tree (Consul Enterprise)", null),
                            new StoreOption("partition", "the admin partition of the tree (Consul Enterprise)", null),
                            new StoreOption("connectTimeout", "how long a connection may take to come about", "5s"),
                            new StoreOption(
                                    "requestTimeout",
                                    "how long a server may take to answer, or to go on answering",
                                    "15s")),
                    TlsSettings.options().stream())
            .toList();

    private static final int DEFAULT_PORT = 8500;
    private static final int DEFAULT_TLS_PORT = 8501;
    private static final int PREFIX_KEY_MAX = 512;
    private static final Duration LEAST = Duration.ofMillis(100);
    private static final Duration MOST = Duration.ofMinutes(10);

    /** The part of Consul's data that requests are for; null stands for the default of the server or of the token. */
    record Location(
            @Nullable String datacenter,
            @Nullable String namespace,
            @Nullable String partition) {}

    static ConsulUrl of(StoreUrl url) {
        boolean secure = url.scheme().equals(SECURE);
        if (url.user() != null) {
            throw new InvalidStoreUrlException(url + " names a user, but Consul knows its callers by tokens; write"
                    + " ?token=${env:NAME} or ?token=${file:PATH}");
        }
        String path = url.path();
        String prefix = path.replaceAll("^/+|/+$", "");
        if (prefix.isEmpty() || ConsulKeys.ofRelease01(prefix).root().length() > PREFIX_KEY_MAX) {
            throw new InvalidStoreUrlException(url + " must name the tree by a prefix of 1 to " + PREFIX_KEY_MAX
                    + " letters, as in " + url.scheme() + "://localhost:" + DEFAULT_PORT + "/inventory");
        }
        return new ConsulUrl(
                hosts(url, secure ? DEFAULT_TLS_PORT : DEFAULT_PORT),
                prefix,
                new AclToken(url),
                new Location(url.option("dc"), name(url, "ns"), name(url, "partition")),
                url.duration("connectTimeout", Duration.ofSeconds(5), LEAST, MOST),
                url.duration("requestTimeout", Duration.ofSeconds(15), LEAST, MOST),
                tls(url, secure),
                url.toString());
    }

    private static List<HostPort> hosts(StoreUrl url, int defaultPort) {
        List<HostPort> hosts = url.hosts(defaultPort);
        for (HostPort host : hosts) {
            try {
                HttpUrl.Builder _ = new HttpUrl.Builder().host(host.host());
            } catch (IllegalArgumentException e) {
                throw new InvalidStoreUrlException(
                        "the URL names the host " + host + ", which is not a valid name; correct it", e);
            }
        }
        return hosts;
    }

    private static @Nullable String name(StoreUrl url, String option) {
        String name = url.option(option);
        if (name != null && !name.matches("[A-Za-z0-9_-]{1,64}")) {
            throw new InvalidStoreUrlException("option " + option + " of " + url
                    + " is not a name of Consul, which has up to 64 letters, digits, - and _");
        }
        return name;
    }

    private static @Nullable TlsSettings tls(StoreUrl url, boolean secure) {
        if (secure) {
            return TlsSettings.of(url);
        }
        TlsSettings.refuseOptions(url, "write " + SECURE + "://");
        return null;
    }

    @Override
    public String toString() {
        return shown;
    }
}
