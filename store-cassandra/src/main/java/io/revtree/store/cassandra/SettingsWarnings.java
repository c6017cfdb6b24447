package io.revtree.store.cassandra;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warnings about settings with which Cassandra loses commits, or hides them from reads. One server stands for all. */
final class SettingsWarnings {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.store.settings");

    private final CassandraRequests requests;
    private final CassandraSettings settings;

    SettingsWarnings(CassandraRequests requests, CassandraSettings settings) {
        this.requests = requests;
        this.settings = settings;
    }

    /** Logs a warning for each such setting that the user may read. */
    void log() {
        Row keyspace = row(Tables.systemQuery(
                "SELECT durable_writes FROM system_schema.keyspaces WHERE keyspace_name = ?", settings.keyspace()));
        if (keyspace != null && !keyspace.getBoolean(0)) {
            warn("has durable_writes = false, so a crash loses all commits since the last flush;"
                    + " run ALTER KEYSPACE with durable_writes = true");
        }
        // In this mode, Cassandra replays its log only up to a marker that it writes every 100 ms.
        if (serverSetting("commitlog_sync").equals("periodic")) {
            warn(
                    "has commitlog_sync: periodic, so the last commits are lost if a majority of the replicas crashes at once;"
                            + " set commitlog_sync: batch in cassandra.yaml, and remove commitlog_sync_period");
        }
        String paxos = serverSetting("paxos_variant");
        if (paxos.contains("without_linearizable_reads")) {
            warn("has paxos_variant: " + paxos + ", so a read can miss a commit;"
                    + " set paxos_variant: v1 or v2 in cassandra.yaml");
        }
    }

    private void warn(String problem) {
        LOG.warn("Cassandra at {} {}", settings.where(), problem);
    }

    private String serverSetting(String name) {
        Row row = row(Tables.systemQuery("SELECT value FROM system_views.settings WHERE name = ?", name));
        return row == null ? "" : String.valueOf(row.getString(0));
    }

    private @Nullable Row row(SimpleStatement query) {
        try {
            return requests.execute(query).one();
        } catch (DriverException e) {
            LOG.debug("Cassandra at {} does not tell a setting", settings.where(), e);
            return null;
        }
    }
}
