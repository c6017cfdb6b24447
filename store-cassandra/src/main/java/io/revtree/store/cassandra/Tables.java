package io.revtree.store.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Creates and checks the tables in the keyspace: one for blobs, one for refs, and one for the settings of each tree
 * that all its users must share.
 *
 * <p>Missing tables are created only with {@code create=true}. Tables are checked at every opening and are never
 * dropped.
 */
final class Tables {

    static final String BLOBS = "revtree_blobs";
    static final String REFS = "revtree_refs";
    static final String TREES = "revtree_trees";

    private static final int FORMAT = 1;
    private static final Duration SCHEMA_TIMEOUT_MIN = Duration.ofSeconds(30);
    private static final Map<String, String> COLUMNS = Map.of(
            TREES, "tree text PRIMARY KEY, format int, serial text, clock_skew_ms bigint",
            BLOBS, "tree text, id blob, value blob, PRIMARY KEY ((tree, id))",
            REFS, "tree text, name text, value blob, PRIMARY KEY (tree, name)");

    private final CqlSession session;
    private final CassandraRequests requests;
    private final CassandraSettings settings;
    private final CassandraFaults faults;
    private final String datacenter;

    Tables(CqlSession session, CassandraRequests requests, CassandraSettings settings, CassandraFaults faults) {
        this.session = session;
        this.requests = requests;
        this.settings = settings;
        this.faults = faults;
        datacenter = datacenter();
    }

    /** Returns the table's name in CQL, qualified with the keyspace. */
    static String name(CassandraSettings settings, String table) {
        return CqlIdentifier.fromInternal(settings.keyspace()).asCql(true) + "." + table;
    }

    /** Returns whether the keyspace and all tables exist. Throws if one is missing that the URL does not allow to create. */
    boolean exist() {
        return hasKeyspace() && COLUMNS.keySet().stream().allMatch(this::hasTable);
    }

    void createMissing() {
        if (!hasKeyspace()) {
            createKeyspace(Objects.requireNonNull(settings.replication()));
        }
        COLUMNS.forEach((table, columns) -> {
            if (!hasTable(table)) {
                changeSchema("CREATE TABLE IF NOT EXISTS " + name(settings, table) + " (" + columns + ")"
                        + " WITH comment = 'Revtree'");
            }
        });
    }

    private String datacenter() {
        String wanted = settings.datacenter();
        Set<String> known = session.getMetadata().getNodes().values().stream()
                .map(Node::getDatacenter)
                .filter(name -> name != null)
                .collect(Collectors.toCollection(TreeSet::new));
        if (wanted != null && !known.isEmpty() && !known.contains(wanted)) {
            throw faults.refused("there is no datacentre " + wanted + "; known are " + String.join(", ", known)
                    + ": name one of them as dc");
        }
        Row local = row(systemQuery("SELECT data_center, partitioner FROM system.local"));
        if (local == null) {
            throw faults.refused("the server does not describe itself in system.local; is it Cassandra?");
        }
        String partitioner = String.valueOf(local.getString("partitioner"));
        if (!partitioner.endsWith("Murmur3Partitioner")) {
            throw faults.refused("the servers use the " + partitioner + "; scans need the Murmur3Partitioner");
        }
        return String.valueOf(local.getString("data_center"));
    }

    private boolean hasKeyspace() {
        if (row(systemQuery(
                        "SELECT keyspace_name FROM system_schema.keyspaces WHERE keyspace_name = ?",
                        settings.keyspace()))
                != null) {
            return true;
        }
        if (settings.replication() == null) {
            throw faults.refused("there is no keyspace " + settings.keyspace()
                    + "; check the name, or make it with create=true&replication=" + datacenter + ":3");
        }
        return false;
    }

    private void createKeyspace(Map<String, Integer> replication) {
        String replicas = replication.entrySet().stream()
                .map(entry -> quote(entry.getKey().isEmpty() ? datacenter : entry.getKey()) + ": " + entry.getValue())
                .collect(Collectors.joining(", "));
        changeSchema("CREATE KEYSPACE IF NOT EXISTS "
                + CqlIdentifier.fromInternal(settings.keyspace()).asCql(true)
                + " WITH replication = {'class': 'NetworkTopologyStrategy', " + replicas + "}");
    }

    /**
     * Returns whether statements can use the table. While another process creates it, the schema lists it before it can
     * be used.
     */
    private boolean hasTable(String table) {
        try {
            session.prepare("SELECT tree FROM " + name(settings, table));
            return true;
        } catch (InvalidQueryException e) {
            if (!settings.create()) {
                throw faults.refused("keyspace " + settings.keyspace() + " has no table " + table
                        + "; make the tables with create=true, or check the keyspace's name");
            }
            return false;
        }
    }

    /**
     * Executes a schema change, always on the same node of the datacentre as long as that node is up.
     *
     * <p>One node creates a table once, however many processes ask for it, but two nodes can create two tables of the
     * same name. Nodes of other datacentres are left out: the driver may have a connection to one that it contacted
     * first, but cannot send requests over it.
     */
    private void changeSchema(String cql) {
        Node first = session.getMetadata().getNodes().values().stream()
                .filter(node -> node.getState() == NodeState.UP
                        && node.getDistance() == NodeDistance.LOCAL
                        && node.getOpenConnections() > 0)
                .min(Comparator.comparing(node -> String.valueOf(node.getHostId())))
                .orElse(null);
        SimpleStatement change = SimpleStatement.newInstance(cql)
                .setTimeout(schemaTimeout(requests.timeout()))
                .setNode(first)
                .setConsistencyLevel(ConsistencyLevel.ONE)
                .setIdempotent(false);
        try {
            requests.execute(change);
        } catch (RuntimeException e) {
            throw faults.changingSchema(e);
        }
        if (!session.checkSchemaAgreement()) {
            throw faults.unavailable("the nodes do not agree on the new schema yet; try again, and check that"
                    + " all nodes that count as up can be reached");
        }
    }

    /** Returns the time for a schema change. It is slower than other requests, and its error advises a longer {@code requestTimeout}. */
    static Duration schemaTimeout(Duration requestTimeout) {
        return requestTimeout.compareTo(SCHEMA_TIMEOUT_MIN) > 0 ? requestTimeout : SCHEMA_TIMEOUT_MIN;
    }

    /** Checks the URL against the tree's settings, and returns the clock skew that they allow; null if none are stored. */
    @Nullable
    Duration readTreeSettings() {
        Row stored = row(SimpleStatement.newInstance(
                        "SELECT format, serial, clock_skew_ms FROM " + name(settings, TREES) + " WHERE tree = ?",
                        settings.tree())
                .setTimeout(settings.requestTimeout())
                .setConsistencyLevel(settings.scope().quorum())
                .setIdempotent(true));
        return stored == null ? null : checkTreeSettings(stored);
    }

    /**
     * Stores the URL's settings for ever, by a transaction across all datacentres, or checks them against those of a writer
     * that was first. Returns the clock skew that the tree allows.
     */
    Duration storeTreeSettings() {
        Duration skew = Objects.requireNonNullElse(settings.clockSkew(), CassandraSettings.CLOCK_SKEW);
        SimpleStatement insert = SimpleStatement.newInstance(
                "INSERT INTO " + name(settings, TREES)
                        + " (tree, format, serial, clock_skew_ms) VALUES (?, ?, ?, ?) IF NOT EXISTS",
                settings.tree(),
                FORMAT,
                settings.scope().storedName(datacenter),
                skew.toMillis());
        Row existing = row(CassandraConnection.conditional(session, insert)
                .setTimeout(settings.requestTimeout())
                .setConsistencyLevel(SerialScope.GLOBAL.quorum())
                .setSerialConsistencyLevel(SerialScope.GLOBAL.serial()));
        return existing == null || existing.getBoolean("[applied]") ? skew : checkTreeSettings(existing);
    }

    private Duration checkTreeSettings(Row stored) {
        String serial = settings.scope().storedName(datacenter);
        Duration skew = settings.clockSkew();
        String tree = "tree " + settings.tree() + " in keyspace " + settings.keyspace();
        if (stored.getInt("format") != FORMAT) {
            throw faults.refused(tree + " has format " + stored.getInt("format") + " and this version knows " + FORMAT
                    + "; open it with a newer one");
        }
        String storedScope = String.valueOf(stored.getString("serial"));
        if (!storedScope.equals(serial)) {
            throw faults.refused(
                    tree + " agrees on its refs by " + describe(storedScope) + ", not by " + describe(serial)
                            + ", and mixing the two would lose updates; open it with " + asOption(storedScope));
        }
        Duration storedSkew = Duration.ofMillis(stored.getLong("clock_skew_ms"));
        if (skew != null && !skew.equals(storedSkew)) {
            throw faults.refused(tree + " was created with clockSkew=" + CassandraSettings.format(storedSkew)
                    + ", which must be the same for all who open it; omit the option");
        }
        return storedSkew;
    }

    private static String describe(String scope) {
        return scope.startsWith("local:") ? "serial=local in datacentre " + scope.substring(6) : "serial=" + scope;
    }

    private static String asOption(String scope) {
        return scope.startsWith("local:") ? "serial=local&dc=" + scope.substring(6) : "serial=" + scope;
    }

    /** Returns a query of a system table, which each node keeps for itself. */
    static SimpleStatement systemQuery(String cql, Object... values) {
        return SimpleStatement.newInstance(cql, values)
                .setConsistencyLevel(ConsistencyLevel.ONE)
                .setIdempotent(true);
    }

    private @Nullable Row row(SimpleStatement statement) {
        return requests.execute(statement).one();
    }

    private static String quote(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
