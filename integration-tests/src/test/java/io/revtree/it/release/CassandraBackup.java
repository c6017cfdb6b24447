package io.revtree.it.release;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import io.revtree.it.cassandra.PlainSession;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import java.util.ArrayList;
import java.util.List;

/**
 * Backup of a Cassandra tree as CQL statements that create its tables and rows. Each tree has its own keyspace, of the
 * same name.
 */
final class CassandraBackup implements TreeBackup {

    @Override
    public String file() {
        return "cassandra.gz";
    }

    @Override
    public String url(String tree) {
        return Stand.shared(Topology.CASSANDRA).url(tree).replaceFirst("(//[^/]+/)[^/?]+", "$1" + tree);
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
        try (CqlSession session = PlainSession.open(url(tree))) {
            session.execute("CREATE KEYSPACE " + tree
                    + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            session.execute("USE " + tree);
            String named = "\"tree\": \"" + SAVED + "\"";
            for (String statement : GzipLines.unzip(saved)) {
                session.execute(statement.replace(named, "\"tree\": \"" + tree + "\""));
            }
        }
    }

    @Override
    public String toString() {
        return "Cassandra";
    }
}
