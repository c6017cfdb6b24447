package io.revtree.store.etcd;

import io.grpc.ManagedChannel;
import io.revtree.store.HostPort;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStoreProvider;
import io.revtree.store.StoreOption;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Provider of stores in etcd 3.4 or newer, for URLs such as {@code etcd://host:2379,host:2379/prefix}, or
 * {@code etcds://} for TLS.
 *
 * <p>Each tree has a key prefix of its own. The hosts are members of one cluster, and the port is optional. User and
 * password come before the hosts: {@code etcd://user:${env:PASSWORD}@host/prefix}. A URL without hosts, {@code
 * etcd:prefix}, takes them from the environment variables of etcdctl.
 */
public final class EtcdStoreProvider implements KvStoreProvider {

    static final String PLAIN = "etcd";
    static final String TLS = "etcds";
    private static final int PORT = 2379;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIMEOUT_MIN = Duration.ofMillis(50);
    private static final Duration TIMEOUT_MAX = Duration.ofMinutes(10);

    private static final List<StoreOption> OPTIONS = Stream.concat(
                    Stream.of(
                            new StoreOption("connectTimeout", "longest wait for a connection to one server", "5s"),
                            new StoreOption("requestTimeout", "longest wait for the answer to one request", "10s")),
                    TlsSettings.options().stream())
            .toList();

    /** Creates the provider, as {@link java.util.ServiceLoader} does. */
    public EtcdStoreProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of(PLAIN, TLS);
    }

    @Override
    public List<StoreOption> options() {
        return OPTIONS;
    }

    @Override
    public KvStore open(StoreUrl url) {
        StoreUrl complete = EtcdctlEnvironment.complete(url, System::getenv);
        List<HostPort> hosts = complete.hosts(PORT);
        TlsSettings tls = tls(complete);
        return open(complete, new QuotaWarning(hosts, tls), connectTimeout -> endpoints(hosts, tls, connectTimeout));
    }

    private static List<Endpoint> endpoints(List<HostPort> hosts, @Nullable TlsSettings tls, Duration connectTimeout) {
        List<Endpoint> endpoints = new ArrayList<>();
        try {
            hosts.forEach(host -> endpoints.add(Endpoint.of(host, tls, connectTimeout)));
            return endpoints;
        } catch (InvalidStoreUrlException e) {
            endpoints.forEach(Endpoint::close);
            throw e;
        }
    }

    /**
     * Opens a store on a gRPC channel that the application has. Closing the store leaves the channel open. When the
     * server cannot answer a request, the store calls {@link ManagedChannel#enterIdle}, so that the channel makes a new
     * connection; calls under way go on.
     *
     * @param url the prefix of the tree, with a user if etcd needs one: {@code etcd:inventory} or {@code
     *     etcd://joe:${file:/run/secrets/etcd}@/inventory}. Hosts in it have no effect
     * @param channel leads to members of one etcd cluster. It must have no retry policy, which could send a
     *     compare-and-set twice
     * @return the store
     * @throws InvalidStoreUrlException if the URL has no valid prefix, or an option that only the channel can have
     * @throws io.revtree.store.StoreException if the store cannot be used
     */
    public static KvStore open(StoreUrl url, ManagedChannel channel) {
        url.checkOptions(OPTIONS);
        TlsSettings.refuseOptions(url, "set up TLS on the channel");
        return open(url, new QuotaWarning(List.of(), null), connectTimeout -> List.of(Endpoint.of(channel)));
    }

    private static KvStore open(StoreUrl url, QuotaWarning quota, Function<Duration, List<Endpoint>> connecting) {
        EtcdKeys keys = EtcdKeys.fromUrl(url);
        Supplier<EtcdLogin> login = login(url);
        Duration connect = url.duration("connectTimeout", CONNECT_TIMEOUT, TIMEOUT_MIN, TIMEOUT_MAX);
        Duration request = url.duration("requestTimeout", REQUEST_TIMEOUT, TIMEOUT_MIN, TIMEOUT_MAX);
        List<Endpoint> endpoints = connecting.apply(connect);
        String servers = endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(","));
        return EtcdStore.open(
                new Cluster(endpoints, login, connect, request, new EtcdFaults(servers, keys.root())), keys, quota);
    }

    /** Returns user and password as the URL names them at each call; null if it names none. */
    private static @Nullable Supplier<EtcdLogin> login(StoreUrl url) {
        if (url.user() == null) {
            return null;
        }
        Supplier<EtcdLogin> login = () -> {
            String user = url.user();
            String password = url.password();
            if (user == null || user.isEmpty() || password == null || password.isEmpty()) {
                throw new InvalidStoreUrlException("the user of " + url
                        + " has no name or no password; write etcd://USER:${env:PASSWORD}@host:2379/prefix");
            }
            return new EtcdLogin(user, password);
        };
        EtcdLogin _ = login.get(); // refuses what is missing
        return login;
    }

    private static @Nullable TlsSettings tls(StoreUrl url) {
        if (url.scheme().equals(TLS)) {
            return TlsSettings.of(url);
        }
        TlsSettings.refuseOptions(url, "write etcds:// to use it, or omit the option");
        return null;
    }
}
