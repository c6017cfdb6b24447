package io.revtree.it.release;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import io.revtree.it.cassandra.PlainSession;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Backup of a Cassandra tree as CQL statements that create its tables and rows. */
final class CassandraBackup implements TreeBackup {

    /** Loaded trees with equal tables share a keyspace, because a busy node needs seconds for each change of its schema. */
    private final Map<String, String> keyspaces = new HashMap<>();

    @Override
    public String file() {
        return "cassandra.gz";
    }

    @Override
    public String url(String tree) {
        return Stand.shared(Topology.CASSANDRA)
                .url(tree)
                .replaceFirst("(//[^/]+/)[^/?]+", "$1" + keyspaces.getOrDefault(tree, tree));
    }

    @Override
    public byte[] save() {
        List<String> statements = new ArrayList<>();
        try (CqlSession session = PlainSession.open(url(SAVED))) {
            for (TableMetadata table : session.getMetadata()
                    .getKeyspace(SAVED)
                    .orElseThrow()
                    .getTables()
                    .values()) {
                // The table options after the columns depend on the version of Cassandra.
                String name = table.getName().asCql(true);
                statements.add("CREATE TABLE " + name
                        + table.describe(false).replaceFirst("^[^(]*", " ").replaceFirst("(?s)\\) WITH .*", ")"));
                for (Row row : session.execute("SELECT JSON * FROM " + SAVED + "." + name)) {
                    String json = String.valueOf(row.getString(0));
                    statements.add("INSERT INTO " + name + " JSON '" + json.replace("'", "''") + "'");
                }
            }
        }
        return GzipLines.zip(statements);
    }

    @Override
    public void load(byte[] saved, String tree) {
        List<String> statements = GzipLines.unzip(saved);
        List<String> tables = statements.stream()
                .filter(statement -> statement.startsWith("CREATE"))
                .toList();
        String keyspace = "loaded_" + Integer.toHexString(tables.hashCode());
        keyspaces.put(tree, keyspace);
        try (CqlSession session = PlainSession.open(url(tree))) {
            session.execute("CREATE KEYSPACE IF NOT EXISTS " + keyspace
                    + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            String named = "\"tree\": \"" + SAVED + "\"";
            for (String statement : statements) {
                session.execute(statement
                        .replaceFirst("^CREATE TABLE ", "$0IF NOT EXISTS " + keyspace + ".")
                        .replaceFirst("^INSERT INTO ", "$0" + keyspace + ".")
                        .replace(named, "\"tree\": \"" + tree + "\""));
            }
        }
    }

    @Override
    public String toString() {
        return "Cassandra";
    }
}
