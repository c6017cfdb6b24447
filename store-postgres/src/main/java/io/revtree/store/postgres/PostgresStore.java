package io.revtree.store.postgres;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefSubscription;
import io.revtree.store.Refs;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One tree in PostgreSQL. Each statement is a transaction of its own, so a stalled client holds no lock, and a scan keeps no snapshot from
 * the vacuum. Statements lock a ref before any blob, and blobs in the order of their ids, so they cannot deadlock. Thread-safe.
 */
final class PostgresStore implements KvStore {

    private static final int BLOB_BYTES_MAX = 4 << 20;
    private static final int ROWS_MAX = 1_000;

    /** A commit of any size is one call, on one connection. Between calls, a failover could lose its first blobs unnoticed. */
    private static final StoreLimits LIMITS = new StoreLimits(BLOB_BYTES_MAX, Integer.MAX_VALUE, Long.MAX_VALUE);

    private static final StoreLimits STATEMENT_LIMITS = new StoreLimits(BLOB_BYTES_MAX, ROWS_MAX, BLOB_BYTES_MAX);
    private static final Sql ALWAYS = Sql.of("SELECT 1");
    private static final String NOW = "(date_part('epoch', now()) * 1e6)::bigint";

    /** A write's date is the last moment, in case the clock went back, or the time, in case a failover has lost that moment. */
    private static final String WRITE = """
            , stored AS (
                INSERT INTO {blobs} AS b (tree, id, written, data)
                SELECT ?, id, (SELECT greatest(%s, (SELECT moment FROM {moments} WHERE tree = ?))), data
                FROM unnest(?::bytea[], ?::bytea[]) AS given (id, data) WHERE EXISTS (TABLE allowed)
                ON CONFLICT (tree, id) DO UPDATE SET written = greatest(b.written, excluded.written), data = excluded.data)
            TABLE allowed""".formatted(NOW);

    private final PostgresRequests requests;
    private final PostgresTables tables;
    private final PostgresCatalog catalog;
    private final String place;
    private final String tree;
    private final PostgresRefWatch watch;

    PostgresStore(PostgresRequests requests, PostgresTables tables, String place, String tree, Duration pollInterval) {
        this.requests = requests;
        this.tables = tables;
        this.place = place;
        this.tree = tree;
        catalog = new PostgresCatalog(requests, tables);
        watch = new PostgresRefWatch(pollInterval, this::version);
    }

    /** Returns a number that changes with any ref in some folders. xmin is the transaction that last wrote a row. */
    private long version(Set<String> folders) {
        byte[][] firsts = folders.stream().map(PostgresStore::bytes).toArray(byte[][]::new);
        Sql sums = sql("""
                SELECT (SELECT sum(xmin::text::bigint) FROM {refs} WHERE tree = ? AND name >= folder AND name < folder || decode('ff', 'hex'))
                FROM unnest(?::bytea[]) folder""", tree, firsts);
        return select(tables.refs(), sums, row -> row.getLong(1)).stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @Override
    public StoreLimits limits() {
        return LIMITS;
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        Map<BlobId, byte[]> found = new HashMap<>();
        for (byte[][] batch : batches(ids)) {
            // The subquery forces a look-up of each id. With "id = ANY", the planner scans a tree that its statistics
            // do not know yet.
            Sql read = sql("""
                    SELECT wanted, data FROM unnest(?::bytea[]) wanted,
                        LATERAL (SELECT data FROM {blobs} WHERE tree = ? AND id = wanted LIMIT 1) found""", batch, tree);
            select(tables.blobs(), read, row -> Map.entry(BlobId.of(row.getBytes(1)), row.getBytes(2)))
                    .forEach(blob -> found.put(blob.getKey(), blob.getValue()));
        }
        return found;
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        boolean _ = writeIf(ALWAYS, blobs);
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        boolean moved =
                writeIf(move(bytes(Refs.checkName(ref)), Refs.checkValue(expected), Refs.checkValue(next)), blobs);
        if (moved) {
            watch.changed(ref);
        }
        return moved;
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        return publish(Map.of(), name, expected, next);
    }

    /** Returns a compare-and-set, which yields a row if it succeeds. */
    private Sql move(byte[] name, byte @Nullable [] expected, byte @Nullable [] next) {
        if (expected == null) {
            return next == null
                    ? sql("SELECT 1 WHERE NOT EXISTS (SELECT FROM {refs} WHERE tree = ? AND name = ?)", tree, name)
                    : sql("INSERT INTO {refs} VALUES (?, ?, ?) ON CONFLICT DO NOTHING RETURNING 1", tree, name, next);
        }
        Sql change = next == null ? sql("DELETE FROM {refs}") : sql("UPDATE {refs} SET value = ?", next);
        return change.followedBy(sql(" WHERE tree = ? AND name = ? AND value = ? RETURNING 1", tree, name, expected));
    }

    /** Writes the last batch of blobs together with the condition, and only if it yields a row. So most lost races leave no garbage. */
    private boolean writeIf(Sql condition, Map<BlobId, byte[]> blobs) {
        List<Map<BlobId, byte[]>> batches =
                blobs.isEmpty() ? List.of(blobs) : STATEMENT_LIMITS.cut(new TreeMap<>(blobs));
        List<Sql> statements = new ArrayList<>();
        for (Map<BlobId, byte[]> batch : batches) {
            Sql allowed = statements.size() == batches.size() - 1 ? condition : ALWAYS;
            statements.add(new Sql("WITH allowed AS (" + allowed.text() + ")", allowed.values())
                    .followedBy(sql(
                            WRITE,
                            tree,
                            tree,
                            array(batch.keySet()),
                            batch.values().toArray(byte[][]::new))));
        }
        catalog.createMissing();
        return !requests.write(statements, row -> true).isEmpty();
    }

    @Override
    public StoreMoment moment() {
        catalog.createMissing();
        Sql next = sql(
                "INSERT INTO {moments} AS m VALUES (?, " + NOW + ")"
                        + " ON CONFLICT (tree) DO UPDATE SET moment = greatest(m.moment + 1, excluded.moment) RETURNING moment",
                tree);
        return requests.read(next, row -> new StoreMoment(row.getLong(1))).get(0); // as harmless to repeat as a read
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        catalog.createMissing();
        for (byte[][] batch : batches(ids)) {
            // FOR UPDATE waits for a concurrent write, and then compares its date. A server that has lost the moment
            // deletes nothing.
            // The last line, which no index serves, is for partitioned tables, where rows share a ctid.
            Sql delete = sql("""
                    DELETE FROM {blobs} WHERE ? <= (SELECT moment FROM {moments} WHERE tree = ?) AND ctid = ANY (ARRAY(
                        SELECT place FROM unnest(?::bytea[]) unwanted,
                            LATERAL (SELECT ctid AS place FROM {blobs} WHERE tree = ? AND id = unwanted AND written < ? FOR UPDATE) found))
                    AND (tree = ? AND id = ANY (?::bytea[]) AND written < ?) IS TRUE
                    """, before.value(), tree, batch, tree, before.value(), tree, batch, before.value());
            requests.write(List.of(delete), row -> true);
        }
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        return Stream.iterate(
                        idsFrom(new byte[0], ROWS_MAX),
                        page -> !page.isEmpty(),
                        page -> idsFrom(Arrays.copyOf(page.get(page.size() - 1).toBytes(), BlobId.BYTES + 1), ROWS_MAX))
                .flatMap(List::stream);
    }

    @Override
    public List<BlobId> listBlobs(String prefix, int limit) {
        return idsFrom(HexFormat.of().parseHex(prefix.length() % 2 == 0 ? prefix : prefix + "0"), limit).stream()
                .filter(id -> id.toString().startsWith(prefix))
                .toList();
    }

    /** Returns ids in their order. The comparison of pairs makes the planner walk the index, whatever its statistics say of the tree. */
    private List<BlobId> idsFrom(byte[] first, int limit) {
        Sql page = sql("""
                SELECT id FROM (SELECT tree, id FROM {blobs} WHERE (tree, id) >= (?, ?) ORDER BY tree, id LIMIT ?) page
                WHERE tree = ? ORDER BY id""", tree, first, limit, tree);
        return select(tables.blobs(), page, row -> BlobId.of(row.getBytes(1)));
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        Sql read = sql("SELECT value FROM {refs} WHERE tree = ? AND name = ?", tree, bytes(Refs.checkName(name)));
        return select(tables.refs(), read, row -> row.getBytes(1)).stream()
                .findFirst()
                .orElse(null);
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        byte[] first = bytes(Refs.checkPrefix(prefix));
        byte[] end = Arrays.copyOf(first, first.length + 1);
        end[first.length] = (byte) 0xff; // greater than any byte of UTF-8
        Sql list = sql("SELECT name, value FROM {refs} WHERE tree = ? AND name >= ? AND name < ?", tree, first, end);
        return select(
                        tables.refs(),
                        list,
                        row -> Map.entry(new String(row.getBytes(1), StandardCharsets.UTF_8), row.getBytes(2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        requests.checkOpen();
        return watch.add(prefix, hint);
    }

    @Override
    public String describeMissingTree() {
        return "looked for tree=" + tree + " in " + place + ", and found " + catalog.alternativesTo(tree);
    }

    @Override
    public void close() {
        watch.close();
        requests.close();
    }

    /** Runs a query of a table, which has no rows before it is created. */
    private <T> List<T> select(String table, Sql query, Sql.RowReader<T> reader) {
        return catalog.has(table) ? requests.read(query, reader) : List.of();
    }

    private Sql sql(String template, Object... values) {
        return Sql.of(tables.sql(template), values);
    }

    private List<byte[][]> batches(Collection<BlobId> ids) {
        requests.checkOpen();
        List<BlobId> sorted = ids.stream().sorted().distinct().toList();
        List<byte[][]> batches = new ArrayList<>();
        for (int i = 0; i < sorted.size(); i += ROWS_MAX) {
            batches.add(array(sorted.subList(i, Math.min(sorted.size(), i + ROWS_MAX))));
        }
        return batches;
    }

    private static byte[][] array(Collection<BlobId> ids) {
        return ids.stream().map(BlobId::toBytes).toArray(byte[][]::new);
    }

    private static byte[] bytes(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }
}
