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
    private static final Duration SCHEMA_TIMEOUT = Duration.ofSeconds(30);
    private static final Map<String, String> COLUMNS = Map.of(
            TREES, "tree text PRIMARY KEY, format int, serial text, clock_skew_ms bigint",
            BLOBS, "tree text, id blob, value blob, PRIMARY KEY ((tree, id))",
            REFS, "tree text, name text, value blob, PRIMARY KEY (tree, name)");

    private final CqlSession session;
    private final CassandraRequests requests;
    private final CassandraSettings settings;
    private final CassandraFaults faults;

    Tables(CqlSession session, CassandraRequests requests, CassandraSettings settings, CassandraFaults faults) {
        this.session = session;
        this.requests = requests;
        this.settings = settings;
        this.faults = faults;
    }

    /** Returns the table's name in CQL, qualified with the keyspace. */
    static String name(CassandraSettings settings, String table) {
        return CqlIdentifier.fromInternal(settings.keyspace()).asCql(true) + "." + table;
    }

    /**
     * Creates or checks the keyspace, the tables and the settings of the tree. Returns the clock skew that the tree
     * allows.
     */
    Duration prepare() {
        String datacenter = datacenter();
        checkKeyspace(datacenter);
        checkTables();
        return readTreeSettings(datacenter);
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

    private void checkKeyspace(String datacenter) {
        if (row(systemQuery(
                        "SELECT keyspace_name FROM system_schema.keyspaces WHERE keyspace_name = ?",
                        settings.keyspace()))
                != null) {
            return;
        }
        Map<String, Integer> replication = settings.replication();
        if (replication == null) {
            throw faults.refused("there is no keyspace " + settings.keyspace()
                    + "; check the name, or make it with create=true&replication=" + datacenter + ":3");
        }
        String replicas = replication.entrySet().stream()
                .map(entry -> quote(entry.getKey().isEmpty() ? datacenter : entry.getKey()) + ": " + entry.getValue())
                .collect(Collectors.joining(", "));
        changeSchema("CREATE KEYSPACE IF NOT EXISTS "
                + CqlIdentifier.fromInternal(settings.keyspace()).asCql(true)
                + " WITH replication = {'class': 'NetworkTopologyStrategy', " + replicas + "}");
    }

    private void checkTables() {
        for (Map.Entry<String, String> table : COLUMNS.entrySet()) {
            if (canBeQueried(table.getKey())) {
                continue;
            }
            if (!settings.create()) {
                throw faults.refused("keyspace " + settings.keyspace() + " has no table " + table.getKey()
                        + "; make the tables with create=true, or check the keyspace's name");
            }
            changeSchema("CREATE TABLE IF NOT EXISTS " + name(settings, table.getKey()) + " (" + table.getValue() + ")"
                    + " WITH comment = 'Revtree'");
        }
    }

    /**
     * Returns whether statements can use the table. While another process creates it, the schema lists it before it can
     * be used.
     */
    private boolean canBeQueried(String table) {
        try {
            session.prepare("SELECT tree FROM " + name(settings, table));
            return true;
        } catch (InvalidQueryException e) {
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
                .setTimeout(SCHEMA_TIMEOUT)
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

    /**
     * Reads the tree's settings and checks that those of the URL agree with them. The first process that opens the tree
     * stores them, and they never change.
     *
     * <p>They are read at quorum. Only if that read finds none are they inserted, by a transaction across all
     * datacentres.
     */
    private Duration readTreeSettings(String datacenter) {
        String trees = name(settings, TREES);
        Row stored = row(SimpleStatement.newInstance(
                        "SELECT format, serial, clock_skew_ms FROM " + trees + " WHERE tree = ?", settings.tree())
                .setTimeout(settings.requestTimeout())
                .setConsistencyLevel(settings.scope().quorum())
                .setIdempotent(true));
        String scope = settings.scope().storedName(datacenter);
        Duration skew = settings.clockSkew();
        if (stored == null) {
            Duration storedSkew = skew == null ? CassandraSettings.CLOCK_SKEW : skew;
            SimpleStatement insert = SimpleStatement.newInstance(
                    "INSERT INTO " + trees + " (tree, format, serial, clock_skew_ms) VALUES (?, ?, ?, ?) IF NOT EXISTS",
                    settings.tree(),
                    FORMAT,
                    scope,
                    storedSkew.toMillis());
            Row existing = row(CassandraConnection.conditional(session, insert)
                    .setTimeout(settings.requestTimeout())
                    .setConsistencyLevel(SerialScope.GLOBAL.quorum())
                    .setSerialConsistencyLevel(SerialScope.GLOBAL.serial()));
            if (existing == null || existing.getBoolean("[applied]")) {
                return storedSkew;
            }
            stored = existing;
        }
        return checkTreeSettings(stored, scope, skew);
    }

    private Duration checkTreeSettings(Row stored, String serial, @Nullable Duration skew) {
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
