package io.revtree.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import io.revtree.store.ReadRetries;
import io.revtree.store.StoreException;
import io.revtree.store.UnknownOutcomeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a store that need the tables and the tree's settings. The first write creates both, so a reader leaves nothing behind,
 * and decides no setting. Until then, each read looks for them. Thread-safe.
 */
final class TreeSetup {

    private final Tables tables;
    private final Duration timeout;
    private final CassandraFaults faults;
    private final Supplier<Statements> prepare;
    private final Function<Duration, WriteClock> clockWithSkew;

    /** Null until the tables exist. */
    private volatile @Nullable Statements statements;

    /** Null until the tree's settings exist. */
    private volatile @Nullable WriteClock clock;

    TreeSetup(
            CqlSession session,
            CassandraRequests requests,
            CassandraSettings settings,
            CassandraFaults faults,
            InstantSource time) {
        this.faults = faults;
        timeout = requests.timeout();
        tables = new Tables(session, requests, settings, faults);
        prepare = () -> new Statements(session, settings);
        clockWithSkew = skew -> new WriteClock(session, requests, time, skew, faults);
        find();
    }

    /** Returns the statements, once {@link #hasTables} was true or {@link #create} has returned. */
    Statements statements() {
        return Objects.requireNonNull(statements);
    }

    /** Returns the clock, once {@link #create} has returned. */
    WriteClock clock() {
        return Objects.requireNonNull(clock);
    }

    /** Returns whether the tables exist. Exceptions of the driver are thrown as they are. */
    boolean hasTables() {
        if (clock == null) {
            find();
        }
        return statements != null;
    }

    private synchronized void find() {
        if (statements == null && tables.exist()) {
            statements = prepare.get();
        }
        if (statements != null && clock == null) {
            Duration skew = tables.readTreeSettings();
            clock = skew == null ? null : clockWithSkew.apply(skew);
        }
    }

    /** Creates the keyspace, the tables and the tree's settings, as far as they are missing. */
    void create() {
        if (clock == null) {
            WriteClock _ = ReadRetries.read(timeout, remaining -> tryCreate());
        }
    }

    private synchronized WriteClock tryCreate() {
        try {
            if (!hasTables()) {
                tables.createMissing();
                statements = prepare.get();
            }
            if (clock == null) {
                clock = clockWithSkew.apply(tables.storeTreeSettings());
            }
            return clock();
        } catch (UnknownOutcomeException e) {
            // The doubt is about a table. A caller would take it for one about its write, and repeat both at once.
            throw new StoreException(String.valueOf(e.getMessage()), e);
        } catch (StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            throw faults.opening(e);
        }
    }
}
