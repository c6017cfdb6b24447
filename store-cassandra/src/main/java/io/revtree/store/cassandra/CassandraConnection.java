package io.revtree.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfig;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.config.DriverExecutionProfile;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.ssl.ProgrammaticSslEngineFactory;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import io.revtree.store.HostPort;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreException;
import io.revtree.store.TlsSettings;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Opens and closes the driver's session.
 *
 * <p>The driver's configuration has four layers, each of which overrides the next: the URL, the user's configuration
 * file, the defaults of this store, and the driver's own defaults. Only the retry and speculative execution policies of
 * conditional writes cannot be changed by the user.
 *
 * <p>A session of the application has none of this. Conditional writes can then be sent twice, after some faults; see
 * {@link CassandraFaults#moving}.
 */
final class CassandraConnection {

    /**
     * Execution profile of conditional writes. They are sent once, to one node: no retry and no speculative execution.
     */
    private static final String CONDITIONAL = "revtree-conditional";

    private static final String DRIVER = "datastax-java-driver.";
    private static final String BALANCING = DRIVER + "basic.load-balancing-policy.";
    private static final String REQUEST_TIMEOUT = DRIVER + "basic.request.timeout";
    /** After this time, an idempotent request is also sent to another node, in case the first one hangs. */
    private static final String HANGING_NODE_DELAY = "2 seconds";

    private static final Duration CLOSE_WAIT = Duration.ofSeconds(3);

    private CassandraConnection() {}

    static CqlSession open(CassandraSettings settings) {
        CqlSessionBuilder builder = CqlSession.builder()
                .withConfigLoader(DriverConfigLoader.fromString(configuration(settings)))
                // The driver's classes are loaded by this class's loader, whatever the caller's context class loader
                // sees.
                .withClassLoader(CassandraConnection.class.getClassLoader());
        for (HostPort host : settings.hosts()) {
            // The host name is resolved at each connect, so that a server can come back at another address.
            builder.addContactPoint(InetSocketAddress.createUnresolved(host.host(), host.port()));
        }
        if (settings.hasUser()) {
            builder.withAuthProvider(new UrlCredentials(settings.url()));
        }
        TlsSettings tls = settings.tls();
        if (tls != null) {
            builder.withSslEngineFactory(new ProgrammaticSslEngineFactory(tls.context(), null, settings.verifyHost()));
        }
        return builder.build();
    }

    /**
     * Returns the longest time that a request may take.
     *
     * @throws InvalidStoreUrlException if the session does not have the execution profile of the URL
     */
    static Duration timeout(CqlSession session, CassandraSettings settings) {
        DriverConfig config = session.getContext().getConfig();
        Duration timeout = settings.requestTimeout();
        if (timeout == null) {
            timeout = config.getDefaultProfile().getDuration(DefaultDriverOption.REQUEST_TIMEOUT);
        }
        String name = settings.profile();
        if (name == null) {
            return timeout;
        }
        DriverExecutionProfile profile = config.getProfiles().get(name);
        if (profile == null) {
            throw new InvalidStoreUrlException("profile=" + name + " is not in the driver's configuration; name a"
                    + " profile from datastax-java-driver.profiles there");
        }
        Duration ofProfile = profile.getDuration(DefaultDriverOption.REQUEST_TIMEOUT);
        return ofProfile.compareTo(timeout) > 0 ? ofProfile : timeout;
    }

    /** Returns a conditional write that the driver repeats as little as the session's configuration permits. */
    static SimpleStatement conditional(CqlSession session, SimpleStatement statement) {
        boolean own = session.getContext().getConfig().getProfiles().containsKey(CONDITIONAL);
        return (own ? statement.setExecutionProfileName(CONDITIONAL) : statement).setIdempotent(false);
    }

    /** Closes the session. Requests under way have {@link #CLOSE_WAIT} to finish and are then aborted. */
    static void close(CqlSession session) {
        if (!closesInTime(session.closeAsync())) {
            closesInTime(session.forceCloseAsync());
        }
    }

    private static boolean closesInTime(CompletionStage<Void> closing) {
        boolean interrupted = false;
        long deadline = System.nanoTime() + CLOSE_WAIT.toNanos();
        try {
            while (true) {
                try {
                    closing.toCompletableFuture().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                    return true;
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (TimeoutException e) {
                    return false;
                } catch (ExecutionException e) {
                    return true; // the session is closed all the same
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static String configuration(CassandraSettings settings) {
        Path file = settings.config();
        Config config = ConfigFactory.parseMap(urlOptions(settings), "the URL");
        if (file != null) {
            config = config.withFallback(read(file));
        }
        config = config.withFallback(ConfigFactory.parseMap(defaults(settings), "the store's defaults"));
        return config.root().render(ConfigRenderOptions.concise());
    }

    private static Config read(Path file) {
        if (!Files.isReadable(file)) {
            throw new StoreException("config=" + file + " cannot be read; name a configuration file of the driver");
        }
        try {
            return ConfigFactory.parseFile(file.toFile()).resolve();
        } catch (ConfigException e) {
            throw new StoreException(
                    "config=" + file + " is not a valid configuration of the driver: "
                            + e.getClass().getSimpleName() + " at "
                            + (e.origin() == null
                                    ? "an unknown place"
                                    : e.origin().description()),
                    e);
        }
    }

    private static Map<String, Object> urlOptions(CassandraSettings settings) {
        Map<String, Object> map = new HashMap<>();
        put(map, BALANCING + "local-datacenter", settings.datacenter());
        put(map, REQUEST_TIMEOUT, driverDuration(settings.requestTimeout()));
        String connect = driverDuration(settings.connectTimeout());
        put(map, DRIVER + "advanced.connection.connect-timeout", connect);
        put(map, DRIVER + "advanced.connection.init-query-timeout", connect);
        put(map, DRIVER + "advanced.control-connection.timeout", connect);
        String conditional = DRIVER + "profiles." + CONDITIONAL + ".advanced.";
        map.put(conditional + "retry-policy.class", AtMostOnce.class.getName());
        map.put(conditional + "speculative-execution-policy.class", "NoSpeculativeExecutionPolicy");
        return map;
    }

    private static Map<String, Object> defaults(CassandraSettings settings) {
        Map<String, Object> map = new HashMap<>();
        if (settings.datacenter() == null) {
            map.put(BALANCING + "class", "DcInferringLoadBalancingPolicy");
        }
        String speculative = DRIVER + "advanced.speculative-execution-policy.";
        map.put(speculative + "class", "ConstantSpeculativeExecutionPolicy");
        map.put(speculative + "max-executions", 3);
        map.put(speculative + "delay", HANGING_NODE_DELAY);
        map.put(DRIVER + "basic.session-name", "revtree");
        map.put(DRIVER + "basic.application.name", "revtree:" + settings.tree()); // for nodetool clientstats
        map.put(DRIVER + "advanced.session-leak.threshold", 0); // one session per open store is intended
        map.put(DRIVER + "advanced.reconnection-policy.base-delay", "200 milliseconds");
        map.put(DRIVER + "advanced.reconnection-policy.max-delay", "5 seconds");
        map.put(DRIVER + "advanced.resolve-contact-points", false);
        map.put(DRIVER + "advanced.timestamp-generator.force-java-clock", true);
        map.put(DRIVER + "advanced.metadata.schema.refreshed-keyspaces", List.of(settings.keyspace()));
        map.put(DRIVER + "advanced.netty.daemon", true);
        for (String group : new String[] {"io", "admin"}) {
            String shutdown = DRIVER + "advanced.netty." + group + "-group.shutdown.";
            map.put(shutdown + "unit", "MILLISECONDS");
            map.put(shutdown + "quiet-period", 20); // for tasks that the driver still submits while it closes
            map.put(shutdown + "timeout", 2000);
        }
        return map;
    }

    private static void put(Map<String, Object> map, String path, @Nullable Object value) {
        if (value != null) {
            map.put(path, value);
        }
    }

    private static @Nullable String driverDuration(@Nullable Duration duration) {
        return duration == null ? null : duration.toMillis() + " milliseconds";
    }
}
