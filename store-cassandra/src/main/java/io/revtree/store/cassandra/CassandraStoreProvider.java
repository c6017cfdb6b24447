package io.revtree.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import io.revtree.store.KvStore;
import io.revtree.store.KvStoreProvider;
import io.revtree.store.ReadRetries;
import io.revtree.store.StoreException;
import io.revtree.store.StoreOption;
import io.revtree.store.StoreUrl;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/**
 * Provider of stores in Apache Cassandra 4.0 or newer, for URLs such as {@code cassandra://h1,h2:9042/keyspace?dc=…}.
 *
 * <p>Several trees can share a keyspace; the option {@code tree} names one. With {@code create=true} the first write
 * creates missing tables, and with {@code replication} the keyspace too.
 */
public final class CassandraStoreProvider implements KvStoreProvider {

    /** Creates the provider; {@link java.util.ServiceLoader} requires this constructor. */
    public CassandraStoreProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of(CassandraSettings.SCHEME);
    }

    @Override
    public List<StoreOption> options() {
        return CassandraSettings.OPTIONS;
    }

    @Override
    public KvStore open(StoreUrl url) {
        return open(url, InstantSource.system());
    }

    /**
     * Opens a store on a session that the application has already. Closing the store leaves the session open; close the
     * store first.
     *
     * <p>Servers, user, TLS and datacentre are those of the session. The URL has the keyspace and the options that
     * concern the store alone, such as {@code cassandra:///inventory?tree=plant}.
     *
     * @param url the URL, without servers
     * @param session an open session
     * @return the store, ready for use
     * @throws io.revtree.store.InvalidStoreUrlException if the URL has servers, or an option that belongs to the session
     * @throws StoreException if the store cannot be used, as {@link KvStoreProvider#open} describes
     */
    public static KvStore open(StoreUrl url, CqlSession session) {
        return open(session, CassandraSettings.ofSession(url), InstantSource.system(), () -> {});
    }

    /**
     * Opens a store with another clock than the system's.
     *
     * @param clock timestamps the writes of blobs
     */
    static KvStore open(StoreUrl url, InstantSource clock) {
        CassandraSettings settings = CassandraSettings.of(url);
        CqlSession session;
        try {
            session = CassandraConnection.open(settings);
        } catch (StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new CassandraFaults(settings).opening(e);
        }
        return open(session, settings, clock, () -> CassandraConnection.close(session));
    }

    /**
     * Opens a store on a session that has reached the servers. A balancer may close its connections meanwhile,
     * and the session then needs a moment for new ones.
     *
     * @param closeSession called when the store is closed, or cannot be opened
     */
    private static KvStore open(
            CqlSession session, CassandraSettings settings, InstantSource clock, Runnable closeSession) {
        CassandraFaults faults = new CassandraFaults(settings);
        try {
            return ReadRetries.read(CassandraConnection.timeout(session, settings), remaining -> {
                try {
                    return new CassandraStore(session, closeSession, settings, faults, clock);
                } catch (StoreException e) {
                    throw e;
                } catch (RuntimeException e) {
                    throw faults.opening(e);
                }
            });
        } catch (RuntimeException e) {
            closeSession.run();
            throw e;
        }
    }
}
