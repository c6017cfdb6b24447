package io.revtree.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import org.jspecify.annotations.Nullable;

/**
 * Prepared statements for blobs and refs.
 *
 * <p>Each statement sets its own consistency level, idempotence and execution profile, so that these do not depend on
 * the driver's configuration.
 */
final class Statements {

    static final int REFS_PAGE = 256; // a ref has at most 64 KiB
    static final int SCAN_PAGE = 1024;

    final PreparedStatement readBlob;
    final PreparedStatement writeBlob;
    final PreparedStatement deleteBlob;
    final PreparedStatement scanBlobs;
    final PreparedStatement readRef;
    final PreparedStatement listRefsFrom;
    final PreparedStatement listRefsBetween;
    final PreparedStatement listRefTimesFrom;
    final PreparedStatement listRefTimesBetween;
    final PreparedStatement createRef;
    final PreparedStatement moveRef;
    final PreparedStatement deleteRef;

    private final CqlSession session;
    private final CassandraSettings settings;

    Statements(CqlSession session, CassandraSettings settings) {
        this.session = session;
        this.settings = settings;
        String blobs = Tables.name(settings, Tables.BLOBS);
        String refs = Tables.name(settings, Tables.REFS);
        readBlob = blobStatement("SELECT value FROM " + blobs + " WHERE tree = ? AND id = ?");
        writeBlob = blobStatement("INSERT INTO " + blobs + " (tree, id, value) VALUES (?, ?, ?) USING TIMESTAMP ?");
        deleteBlob = blobStatement("DELETE FROM " + blobs + " USING TIMESTAMP ? WHERE tree = ? AND id = ?");
        scanBlobs =
                blobStatement("SELECT tree, id FROM " + blobs + " WHERE token(tree, id) > ? AND token(tree, id) <= ?");
        readRef = serialRead("SELECT value FROM " + refs + " WHERE tree = ? AND name = ?");
        listRefsFrom = serialRead("SELECT name, value FROM " + refs + " WHERE tree = ? AND name >= ?");
        listRefsBetween = serialRead("SELECT name, value FROM " + refs + " WHERE tree = ? AND name >= ? AND name < ?");
        String times = "SELECT name, writetime(value) AS moved FROM " + refs + " WHERE tree = ? AND name >= ?";
        listRefTimesFrom = poll(times);
        listRefTimesBetween = poll(times + " AND name < ?");
        createRef = conditional("INSERT INTO " + refs + " (tree, name, value) VALUES (?, ?, ?) IF NOT EXISTS");
        moveRef = conditional("UPDATE " + refs + " SET value = ? WHERE tree = ? AND name = ? IF value = ?");
        deleteRef = conditional("DELETE FROM " + refs + " WHERE tree = ? AND name = ? IF value = ?");
    }

    private PreparedStatement blobStatement(String cql) {
        SimpleStatement statement = SimpleStatement.newInstance(cql)
                .setConsistencyLevel(settings.scope().quorum())
                .setPageSize(SCAN_PAGE)
                .setIdempotent(true);
        @Nullable String profile = settings.profile();
        // The profile has its own timeout.
        return profile == null ? prepare(statement) : session.prepare(statement.setExecutionProfileName(profile));
    }

    private PreparedStatement serialRead(String cql) {
        return prepare(SimpleStatement.newInstance(cql)
                .setConsistencyLevel(settings.scope().serial())
                .setPageSize(REFS_PAGE)
                .setIdempotent(true));
    }

    private PreparedStatement poll(String cql) {
        return prepare(SimpleStatement.newInstance(cql)
                .setConsistencyLevel(settings.scope().quorum())
                .setPageSize(SCAN_PAGE)
                .setIdempotent(true));
    }

    private PreparedStatement conditional(String cql) {
        return prepare(CassandraConnection.conditional(session, SimpleStatement.newInstance(cql))
                .setConsistencyLevel(settings.scope().quorum())
                .setSerialConsistencyLevel(settings.scope().serial()));
    }

    private PreparedStatement prepare(SimpleStatement statement) {
        return session.prepare(statement.setTimeout(settings.requestTimeout()));
    }
}
