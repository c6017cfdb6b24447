package io.revtree.it.stand;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/**
 * Provides servers to all suites of a JVM. Each topology is started once, when it is first requested.
 *
 * <p>{@code -Drevtree.it.LABEL.url=URL} selects running servers, where {@code {tree}} becomes the name of a tree.
 * Otherwise, servers run as containers if a Docker engine answers, else as processes if their programs are installed.
 * Topologies that cannot be started are skipped by name, or fail if {@code -Drevtree.it.require} requires them.
 *
 * <p>All started servers end with the JVM. Thread-safe.
 */
public final class Stand {

    private static final int TRIES = 3;
    private static final Map<Topology, Servers> SHARED = new EnumMap<>(Topology.class);
    private static final Map<Topology, String> MISSING = new EnumMap<>(Topology.class);

    private Stand() {}

    /**
     * Returns the shared servers of a topology. Tests that harm servers use {@link #start} instead.
     *
     * @throws TestAbortedException if they are not available
     */
    public static synchronized Servers shared(Topology topology) {
        return SHARED.computeIfAbsent(topology, Stand::start);
    }

    /**
     * Starts servers for the caller alone, who closes them.
     *
     * @throws TestAbortedException if they are not available
     */
    public static Servers start(Topology topology) {
        return start(topology, null);
    }

    /**
     * Like the other method, with other settings for durability.
     *
     * @param durability options of the server's command, or of Cassandra's JVM. An empty list selects the engine's defaults, and null
     *     the usual settings of the tests, which lose no write
     */
    public static synchronized Servers start(Topology topology, @Nullable List<String> durability) {
        String url = Settings.url(topology);
        if (url != null) {
            return new OwnServers(url);
        }
        if (!Settings.isWanted(topology)) {
            throw new TestAbortedException(topology.label()
                    + (Settings.of("only") == null
                            ? " stands only in long runs: -Drevtree.it.long=true"
                            : " is not named by -Drevtree.it.only"));
        }
        String missing = MISSING.get(topology);
        if (missing == null) {
            try {
                return startAnywhere(topology, durability);
            } catch (MissingServerException e) {
                missing = topology.label() + " cannot be started: " + e.getMessage();
                MISSING.put(topology, missing);
            }
        }
        if (Settings.isRequired(topology)) {
            throw new AssertionFailedError(missing + "; -Drevtree.it.require demands it");
        }
        throw new TestAbortedException(missing);
    }

    private static Servers startAnywhere(Topology topology, @Nullable List<String> durability)
            throws MissingServerException {
        List<String> missing = new ArrayList<>();
        for (Machine machine : Machine.all(topology)) {
            try {
                return startOn(machine, topology, durability);
            } catch (MissingServerException e) {
                missing.add(e.getMessage());
            }
        }
        throw new MissingServerException(String.join("; ", missing));
    }

    /** Another program may take a free port before the server does. Then the start is repeated with other ports. */
    private static Servers startOn(Machine machine, Topology topology, @Nullable List<String> durability)
            throws MissingServerException {
        IllegalStateException failure = new IllegalStateException(topology.label() + " does not start on " + machine);
        for (int i = 0; i < TRIES; i++) {
            Group group = new Group(machine, durability);
            try {
                switch (topology) {
                    case REDIS -> Redis.one(group);
                    case REDIS_TLS_ACL -> Redis.behindTls(group, false);
                    case REDIS_MUTUAL_TLS -> Redis.behindTls(group, true);
                    case REDIS_CLUSTER -> Redis.cluster(group);
                    case REDIS_SENTINEL -> Redis.underSentinels(group);
                    case CASSANDRA -> Cassandra.nodes(group, List.of("datacenter1"), "1");
                    case CASSANDRA_THREE -> Cassandra.nodes(group, Collections.nCopies(3, "datacenter1"), "3");
                    case CASSANDRA_TWO_DCS ->
                        Cassandra.nodes(group, List.of("datacenter1", "datacenter2"), "datacenter1:1,datacenter2:1");
                    case CONSUL -> Consul.one(group);
                    case CONSUL_THREE_ACL -> Consul.threeWithToken(group);
                    case ETCD -> Etcd.members(group, 1);
                    case ETCD_THREE -> Etcd.members(group, 3);
                    case POSTGRES -> Postgres.one(group);
                    case POSTGRES_PGBOUNCER -> Postgres.behindPgBouncer(group);
                    case POSTGRES_STANDBY -> Postgres.withStandby(group);
                }
                return group;
            } catch (MissingServerException | Error e) {
                group.close();
                throw e;
            } catch (RuntimeException e) {
                group.close();
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    private record OwnServers(String pattern) implements Servers {

        @Override
        public String url(String tree) {
            return pattern.replace("{tree}", tree);
        }

        @Override
        public @Nullable String urlOverTls(String tree) {
            return null;
        }

        @Override
        public List<Server> nodes() {
            return List.of();
        }

        @Override
        public void close() {}
    }
}
