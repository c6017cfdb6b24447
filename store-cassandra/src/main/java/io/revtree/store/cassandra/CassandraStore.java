package io.revtree.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.ReadRetries;
import io.revtree.store.RefHints;
import io.revtree.store.RefSubscription;
import io.revtree.store.Refs;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Store that keeps the blobs and refs of one tree in a keyspace.
 *
 * <p><b>Blobs.</b> Each blob is a partition of its own, so blobs are spread over the ring. They are written and read at
 * quorum, many in parallel. A publish first writes all blobs, waits until all are acknowledged, and then moves the ref.
 *
 * <p><b>Deletes.</b> {@link WriteClock} gives each write of a blob its timestamp; a delete has the timestamp just
 * before its moment. Replicas keep whichever of the two has the later timestamp, in whatever order they arrive. So a
 * write from the moment on survives a delete that runs before, after or beside it. The delete is dated just before the
 * moment because a delete wins over a write with the same timestamp. A blob that already exists is still written again:
 * only the new timestamp protects it from a delete.
 *
 * <p><b>Refs</b> are the rows of one partition. They are read and moved only by light-weight transactions, and this
 * process sends one of these at a time.
 *
 * <p><b>Faults.</b> Reads are repeated until the request timeout. Moves of refs are sent once, and the caller finds out
 * whether they have landed.
 */
final class CassandraStore implements KvStore {

    /** A blob is well below the default limit of a server, 16 MiB for a mutation. A batch is sent as single writes. */
    static final StoreLimits LIMITS = new StoreLimits(1 << 20, 4096, 16L << 20);

    /** The most blobs that are read at once, and again after a fault. */
    private static final int READ_BATCH = 1024;

    /**
     * The longest time that a read of refs waits for other threads. A move that hangs then delays reads, but does not
     * make them fail.
     */
    private static final Duration READ_LOCK_WAIT = Duration.ofSeconds(2);

    private final Runnable closeSession;
    private final CassandraSettings settings;
    private final CassandraFaults faults;
    private final CassandraRequests requests;
    private final TreeSetup setup;
    private final RefHints hints = new RefHints();
    private final CassandraRefWatch watch;
    private final RefLock refLock;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** @param closeSession called by {@link #close}, but not if this constructor fails */
    CassandraStore(
            CqlSession session,
            Runnable closeSession,
            CassandraSettings settings,
            CassandraFaults faults,
            InstantSource clock) {
        this.closeSession = closeSession;
        this.settings = settings;
        this.faults = faults;
        requests =
                new CassandraRequests(session, CassandraConnection.timeout(session, settings), settings.concurrency());
        setup = new TreeSetup(session, requests, settings, faults, clock);
        new SettingsWarnings(requests, settings).log();
        watch = new CassandraRefWatch(settings.where(), settings.pollInterval(), hints, this::listRefTimes);
        refLock = RefLock.of(
                session.getMetadata().getClusterName().orElse("") + "/" + settings.keyspace() + "/" + settings.tree());
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            watch.stop();
            hints.close();
            closeSession.run();
            watch.awaitStop();
            refLock.close();
        }
    }

    @Override
    public StoreLimits limits() {
        return LIMITS;
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        if (!reading(setup::hasTables)) {
            return new HashMap<>();
        }
        Map<BlobId, byte[]> found = new HashMap<>(2 * ids.size());
        List<BlobId> all = List.copyOf(ids);
        for (int i = 0; i < all.size(); i += READ_BATCH) {
            List<BlobId> batch = all.subList(i, Math.min(all.size(), i + READ_BATCH));
            reading(() -> requests.executeAll(
                            batch, id -> setup.statements().readBlob.bind(settings.tree(), bytes(id))))
                    .forEach((id, answer) -> {
                        Row row = answer.one();
                        if (row != null) {
                            found.put(id, bytes(row.getByteBuffer(0)));
                        }
                    });
        }
        return found;
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        checkOpen();
        LIMITS.check(blobs);
        if (blobs.isEmpty()) {
            return;
        }
        setup.create();
        long date = setup.clock().micros();
        Map<BlobId, AsyncResultSet> _ = writing(() -> requests.executeAll(
                blobs.keySet(),
                id -> setup.statements()
                        .writeBlob
                        .bind(settings.tree(), bytes(id), ByteBuffer.wrap(blobs.get(id)), date)));
    }

    @Override
    public StoreMoment moment() {
        checkOpen();
        setup.create();
        return reading(setup.clock()::moment);
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        checkOpen();
        if (ids.isEmpty() || before.value() <= 1) {
            return;
        }
        setup.create();
        if (before.value() > setup.clock().micros()) {
            // Replicas would hide all blobs that are written until that time.
            throw new IllegalArgumentException(
                    before + " lies ahead of the store's clock; use a moment that moment() has returned");
        }
        Map<BlobId, AsyncResultSet> _ = writing(() -> requests.executeAll(
                ids, id -> setup.statements().deleteBlob.bind(before.value() - 1, settings.tree(), bytes(id))));
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        if (!reading(setup::hasTables)) {
            return Stream.empty();
        }
        return StreamSupport.stream(
                new CassandraBlobScan(
                        settings.tree(),
                        range -> setup.statements()
                                .scanBlobs
                                .bind()
                                .setLong(0, range.above())
                                .setLong(1, range.last()),
                        requests::execute,
                        this::readFault,
                        this::checkOpen,
                        requests.timeout()),
                false);
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        Refs.checkName(name);
        if (!reading(setup::hasTables)) {
            return null;
        }
        BoundStatement statement = setup.statements().readRef.bind(settings.tree(), name);
        Row row = reading(() -> readRefs(statement)).one();
        return row == null ? null : bytes(row.getByteBuffer(0));
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        Refs.checkPrefix(prefix);
        if (!reading(setup::hasTables)) {
            return Map.of();
        }
        BoundStatement statement =
                withPrefix(prefix, setup.statements().listRefsFrom, setup.statements().listRefsBetween);
        return reading(() -> {
            Map<String, byte[]> found = new HashMap<>();
            forEachRow(
                    statement,
                    this::readRefs,
                    row -> found.put(String.valueOf(row.getString(0)), bytes(row.getByteBuffer(1))));
            return found;
        });
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        Refs.checkName(name);
        Refs.checkValue(expected);
        Refs.checkValue(next);
        if (Refs.matches(expected, next)) {
            return Refs.matches(readRef(name), expected);
        }
        checkOpen();
        setup.create();
        AsyncResultSet answer;
        try {
            answer = moveRef(move(name, expected, next));
        } catch (RuntimeException e) {
            throw faults.moving(name, e);
        }
        if (answer.wasApplied()) {
            hints.changed(name);
            return true;
        }
        faults.checkSentOnce(name, answer.getExecutionInfo());
        return false;
    }

    private BoundStatement move(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        if (expected == null) {
            return setup.statements()
                    .createRef
                    .bind(
                            settings.tree(),
                            name,
                            ByteBuffer.wrap(Objects.requireNonNull(next, "both cannot be absent")));
        }
        ByteBuffer expectedValue = ByteBuffer.wrap(expected);
        return next == null
                ? setup.statements().deleteRef.bind(settings.tree(), name, expectedValue)
                : setup.statements().moveRef.bind(ByteBuffer.wrap(next), settings.tree(), name, expectedValue);
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        checkOpen();
        return watch.add(prefix, hint);
    }

    private BoundStatement withPrefix(String prefix, PreparedStatement from, PreparedStatement between) {
        String end = NamePrefix.end(prefix);
        return end == null ? from.bind(settings.tree(), prefix) : between.bind(settings.tree(), prefix, end);
    }

    private Map<String, Long> listRefTimes(String prefix) {
        if (!reading(setup::hasTables)) {
            return Map.of();
        }
        BoundStatement statement =
                withPrefix(prefix, setup.statements().listRefTimesFrom, setup.statements().listRefTimesBetween);
        return reading(() -> {
            Map<String, Long> refs = new HashMap<>();
            forEachRow(statement, requests::execute, row -> refs.put(String.valueOf(row.getString(0)), row.getLong(1)));
            return refs;
        });
    }

    private static void forEachRow(
            BoundStatement statement, Function<BoundStatement, AsyncResultSet> send, Consumer<Row> action) {
        ByteBuffer next = null;
        do {
            AsyncResultSet answer = send.apply(next == null ? statement : statement.setPagingState(next));
            answer.currentPage().forEach(action);
            next = answer.getExecutionInfo().getPagingState();
        } while (next != null);
    }

    private AsyncResultSet readRefs(BoundStatement statement) {
        boolean locked = CassandraRequests.acquire(refLock.semaphore(), READ_LOCK_WAIT);
        try {
            return requests.execute(statement);
        } finally {
            if (locked) {
                refLock.semaphore().release();
            }
        }
    }

    private AsyncResultSet moveRef(BoundStatement statement) {
        if (!CassandraRequests.acquire(refLock.semaphore(), requests.waitMax())) {
            throw new CassandraFaults.Unsent(
                    "reads and moves of refs by other threads took longer than " + requests.waitMax());
        }
        try {
            return requests.execute(statement);
        } finally {
            refLock.semaphore().release();
        }
    }

    /** Calls something that only reads, and again after a fault that may pass, until the request timeout. */
    private <T> T reading(Supplier<T> call) {
        return ReadRetries.read(requests.timeout(), remaining -> {
            checkOpen();
            try {
                return call.get();
            } catch (RuntimeException e) {
                throw readFault(e);
            }
        });
    }

    private RuntimeException readFault(RuntimeException e) {
        if (e instanceof StoreException) {
            return e;
        }
        return closed.get() ? faults.closed() : faults.reading(e);
    }

    private <T> T writing(Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            throw faults.writing(e);
        }
    }

    private void checkOpen() {
        if (closed.get()) {
            throw faults.closed();
        }
    }

    static byte[] bytes(@Nullable ByteBuffer buffer) {
        Objects.requireNonNull(buffer, "a column that is always written is null");
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    private static ByteBuffer bytes(BlobId id) {
        return ByteBuffer.wrap(id.toBytes());
    }

    @Override
    public String toString() {
        return settings.where();
    }
}
