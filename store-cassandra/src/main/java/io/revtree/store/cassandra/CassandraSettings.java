package io.revtree.store.cassandra;

import io.revtree.store.HostPort;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreOption;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a store, parsed from its URL and checked.
 *
 * @param url the URL, which is asked for user and password again at each login
 * @param hosts the first servers to connect to; empty for a store on a session of the application
 * @param datacenter the local datacentre; null for that of the first host
 * @param scope the scope of the consensus on refs
 * @param replication the number of replicas by datacentre, with "" for the local one; null if the URL has none
 * @param clockSkew the allowed clock skew; null for the one that the tree was created with
 * @param connectTimeout null for that of the driver's configuration
 * @param requestTimeout null for that of the driver's configuration
 * @param profile the driver's execution profile for blobs; null for the default one
 * @param tls null without TLS
 * @param verifyHost whether the certificate of a server must contain its address
 */
record CassandraSettings(
        StoreUrl url,
        List<HostPort> hosts,
        String keyspace,
        String tree,
        @Nullable String datacenter,
        SerialScope scope,
        boolean create,
        @Nullable Map<String, Integer> replication,
        @Nullable Duration clockSkew,
        @Nullable Duration connectTimeout,
        @Nullable Duration requestTimeout,
        Duration pollInterval,
        int concurrency,
        @Nullable Path config,
        @Nullable String profile,
        @Nullable TlsSettings tls,
        boolean verifyHost) {

    static final Duration CLOCK_SKEW = Duration.ofSeconds(10);
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    static final String SCHEME = "cassandra";

    private static final int PORT = 9042;
    private static final int TREE_BYTES_MAX = 128;

    private static final Pattern KEYSPACE = Pattern.compile("/([A-Za-z0-9_]{1,48})/?");
    private static final Pattern REPLICAS = Pattern.compile("(?:([^:,]{1,100}):)?([0-9]{1,2})");

    private static final List<StoreOption> OWN_OPTIONS = List.of(
            new StoreOption("dc", "datacentre whose nodes get the requests; default: that of the hosts", null),
            new StoreOption(
                    "tree", "name of the tree; a keyspace can hold several, independent of each other", "default"),
            new StoreOption(
                    "serial",
                    "scope of the consensus on refs: global, or local to the dc; fixed when the tree is created",
                    "global"),
            new StoreOption(
                    "create", "whether to create missing tables, and with replication a missing keyspace", "false"),
            new StoreOption(
                    "replication",
                    "replicas of a keyspace that create=true creates: 3 in this dc, or dc1:3,dc2:3",
                    null),
            new StoreOption(
                    "clockSkew",
                    "how far any client's clock may be off; fixed when the tree is created, can be omitted later",
                    "10s"),
            new StoreOption("connectTimeout", "longest wait for a connection", "5s"),
            new StoreOption(
                    "requestTimeout", "longest wait for an answer; should exceed the servers' own timeouts", "10s"),
            new StoreOption("pollInterval", "time between two reads of the refs while listeners are registered", "1s"),
            new StoreOption("concurrency", "most requests for blobs in parallel", "256"),
            new StoreOption("config", "configuration file of the driver; the URL overrides it", null),
            new StoreOption("profile", "execution profile in that file for reads and writes of blobs", null),
            new StoreOption("tls", "whether to use TLS; implied by ca, cert and keystore", "false"),
            new StoreOption("verifyHost", "whether a server's certificate must contain its address", "true"));

    static final List<StoreOption> OPTIONS =
            Stream.concat(OWN_OPTIONS.stream(), TlsSettings.options().stream()).toList();

    /** The options that belong to a session, and not to a store on it. */
    private static final Set<String> SESSION = Set.of("dc", "connectTimeout", "config", "tls", "verifyHost");

    static CassandraSettings of(StoreUrl url) {
        return of(url, url.hosts(PORT));
    }

    /** Returns the settings of a store on a session that the application has. The URL has no hosts. */
    static CassandraSettings ofSession(StoreUrl url) {
        if (url.hasAuthority() || !url.scheme().equals(SCHEME)) {
            throw new InvalidStoreUrlException(
                    url + " cannot be used with a session, which has its own servers and user; write"
                            + " cassandra:///keyspace?tree=NAME");
        }
        url.checkOptions(OWN_OPTIONS.stream()
                .filter(option -> !SESSION.contains(option.name()))
                .toList());
        return of(url, List.of());
    }

    private static CassandraSettings of(StoreUrl url, List<HostPort> hosts) {
        String config = url.option("config");
        boolean create = url.flag("create", false);
        Map<String, Integer> replication = replication(url);
        if (replication != null && !create) {
            throw new InvalidStoreUrlException(
                    url + " has the option replication, which needs create=true; add that, or omit replication");
        }
        if (isEmpty(url.user()) != isEmpty(url.password())) {
            throw new InvalidStoreUrlException(
                    url + " has only one of user and password; write both as user:password@host, or neither");
        }
        return new CassandraSettings(
                url,
                hosts,
                keyspace(url),
                tree(url),
                url.option("dc"),
                scope(url),
                create,
                replication,
                optionalDuration(url, "clockSkew", Duration.ofMillis(100), Duration.ofHours(1)),
                timeout(url, "connectTimeout", config == null ? CONNECT_TIMEOUT : null),
                timeout(url, "requestTimeout", config == null ? REQUEST_TIMEOUT : null),
                url.duration("pollInterval", Duration.ofSeconds(1), Duration.ofMillis(20), Duration.ofHours(1)),
                (int) url.number("concurrency", 256, 1, 30_000),
                config == null ? null : Path.of(config),
                url.option("profile"),
                tls(url),
                url.flag("verifyHost", true));
    }

    private static @Nullable TlsSettings tls(StoreUrl url) {
        boolean named = url.option("ca") != null || url.option("cert") != null || url.option("keystore") != null;
        return url.flag("tls", named) ? TlsSettings.of(url) : null;
    }

    /** Returns whether the URL has a user, with a password. */
    boolean hasUser() {
        return !isEmpty(url.user());
    }

    /** Returns the URL as error messages show it, without secrets. */
    String where() {
        return url.toString();
    }

    private static boolean isEmpty(@Nullable String text) {
        return text == null || text.isEmpty();
    }

    private static String keyspace(StoreUrl url) {
        Matcher matcher = KEYSPACE.matcher(url.path());
        if (!matcher.matches()) {
            throw new InvalidStoreUrlException(url
                    + " names no keyspace, which is 1 to 48 letters, digits and underscores; write"
                    + " cassandra://host:9042/keyspace");
        }
        return matcher.group(1);
    }

    private static String tree(StoreUrl url) {
        String tree = url.option("tree", "default");
        int bytes = tree.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > TREE_BYTES_MAX || tree.chars().anyMatch(Character::isISOControl)) {
            throw new InvalidStoreUrlException("option tree of " + url + " must be a name of 1 to " + TREE_BYTES_MAX
                    + " bytes without control characters");
        }
        return tree;
    }

    private static SerialScope scope(StoreUrl url) {
        String serial = url.option("serial", SerialScope.GLOBAL.optionValue());
        for (SerialScope scope : SerialScope.values()) {
            if (scope.optionValue().equals(serial)) {
                return scope;
            }
        }
        throw new InvalidStoreUrlException("option serial of " + url + " must be global or local, not " + serial);
    }

    private static @Nullable Duration optionalDuration(StoreUrl url, String name, Duration min, Duration max) {
        return url.option(name) == null ? null : url.duration(name, min, min, max);
    }

    private static @Nullable Duration timeout(StoreUrl url, String name, @Nullable Duration otherwise) {
        Duration duration = optionalDuration(url, name, Duration.ofMillis(10), Duration.ofHours(1));
        return duration == null ? otherwise : duration;
    }

    private static @Nullable Map<String, Integer> replication(StoreUrl url) {
        String text = url.option("replication");
        if (text == null) {
            return null;
        }
        Map<String, Integer> replicas = new LinkedHashMap<>();
        for (String part : text.split(",", -1)) {
            Matcher matcher = REPLICAS.matcher(part);
            if (!matcher.matches()
                    || Integer.parseInt(matcher.group(2)) == 0
                    || replicas.put(matcher.group(1) == null ? "" : matcher.group(1), Integer.valueOf(matcher.group(2)))
                            != null) {
                throw new InvalidStoreUrlException("option replication of " + url
                        + " must be a number of replicas in this datacentre, as 3, or one for each datacentre,"
                        + " as dc1:3,dc2:3");
            }
        }
        return replicas;
    }

    /** Returns the duration as it is written in a URL, for error messages. */
    static String format(Duration duration) {
        return duration.toMillis() % 1000 == 0
                ? duration.toSeconds() + "s"
                : String.format(Locale.ROOT, "%dms", duration.toMillis());
    }

    /** Returns the URL without secrets. The generated {@code toString} would show the password. */
    @Override
    public String toString() {
        return where();
    }
}
