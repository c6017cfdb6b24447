package io.revtree.benchmarks;

import io.revtree.store.BlobId;
import io.revtree.store.StoreUrl;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Benchmark baseline that writes the store's rows to the store's tables with pgjdbc, without Revtree.
 *
 * <p>It has one connection and statements that the server has prepared. A write is one statement; blobs beyond 1,000 or 4 MiB precede it.
 */
final class RawPostgres implements RawStore {

    private static final String INSERT =
            "INSERT INTO revtree_blobs SELECT ?, id, ?, data FROM unnest(?::bytea[], ?::bytea[]) t (id, data)"
                    + " ON CONFLICT (tree, id) DO UPDATE SET written = excluded.written";
    private static final String PUBLISH =
            "WITH blobs AS (" + INSERT + ") INSERT INTO revtree_refs AS r VALUES (?, ?, ?)"
                    + " ON CONFLICT (tree, name) DO UPDATE SET value = excluded.value WHERE r.value = ?";

    private final Connection connection;
    private final String tree;
    private final String raw;

    RawPostgres(StoreUrl url, String tree) {
        this.tree = tree;
        raw = tree + "_raw";
        connection = connect(url);
        update("SET plan_cache_mode = force_generic_plan");
    }

    static Connection connect(StoreUrl url) {
        try {
            return DriverManager.getConnection(
                    "jdbc:postgresql://" + url.hosts(5432).get(0) + url.path(), url.user(), url.password());
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void write(RecordedWrite write) {
        List<List<Map.Entry<BlobId, byte[]>>> parts = write.blobs().isEmpty()
                ? List.of(List.of())
                : RawStore.split(
                        List.copyOf(new TreeMap<>(write.blobs()).entrySet()),
                        1_000,
                        4 << 20,
                        blob -> blob.getValue().length);
        String ref = write.ref();
        for (int i = 0; i < parts.size(); i++) {
            byte[][] ids =
                    parts.get(i).stream().map(blob -> blob.getKey().toBytes()).toArray(byte[][]::new);
            byte[][] data = parts.get(i).stream().map(Map.Entry::getValue).toArray(byte[][]::new);
            long now = System.currentTimeMillis();
            if (ref == null || i < parts.size() - 1) {
                update(INSERT, raw, now, ids, data);
            } else if (update(
                            PUBLISH,
                            raw,
                            now,
                            ids,
                            data,
                            raw,
                            ref.getBytes(StandardCharsets.UTF_8),
                            write.next(),
                            write.expected())
                    == 0) {
                throw RawStore.comparisonFailed(write);
            }
        }
    }

    private int update(String sql, @Nullable Object... values) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            return statement.executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Map<BlobId, byte[]> read(Collection<BlobId> ids) {
        Map<BlobId, byte[]> found = new HashMap<>();
        for (BlobId id : ids) {
            byte[] data = get("SELECT data FROM revtree_blobs WHERE tree = ? AND id = ?", id.toBytes());
            if (data != null) {
                found.put(id, data);
            }
        }
        return found;
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        return get("SELECT value FROM revtree_refs WHERE tree = ? AND name = ?", name.getBytes(StandardCharsets.UTF_8));
    }

    private byte @Nullable [] get(String sql, byte[] key) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, raw);
            statement.setBytes(2, key);
            ResultSet rows = statement.executeQuery();
            return rows.next() ? rows.getBytes(1) : null;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Also rewrites the tables, so that neither side of the next round meets free space or a vacuum. */
    @Override
    public void close() {
        try (connection) {
            for (String table : List.of("revtree_blobs", "revtree_refs", "revtree_moments")) {
                update("DELETE FROM " + table + " WHERE tree IN (?, ?)", tree, raw);
                update("VACUUM FULL " + table);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
