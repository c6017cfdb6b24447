package io.revtree.spring;

import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUrl;
import io.revtree.store.postgres.PostgresStoreProvider;
import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.ClassUtils;

/** Opens the store, which on PostgreSQL may be a guest in the application's database. It owns the pool of such a store. */
final class StoreOpener implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(StoreOpener.class);

    /** A lazy bean that Spring Boot creates after Flyway, Liquibase and its own scripts have run. */
    record InitializedDatabase() {}

    private final ObjectProvider<DataSource> dataSources;
    private final ObjectProvider<InitializedDatabase> database;
    private volatile @Nullable Closeable pool;

    StoreOpener(ObjectProvider<DataSource> dataSources, ObjectProvider<InitializedDatabase> database) {
        this.dataSources = dataSources;
        this.database = database;
    }

    KvStore open(String text) {
        StoreUrl url = StoreUrl.parse(text);
        if (!url.scheme().matches("postgres(ql)?") || !isPresent("io.revtree.store.postgres.PostgresStoreProvider")) {
            return KvStores.open(text);
        }
        initializeDatabase();
        return url.hasAuthority() ? KvStores.open(text) : PostgresStoreProvider.open(url, connections(url));
    }

    /** Flyway refuses a database that has tables before its first run. */
    private void initializeDatabase() {
        try {
            InitializedDatabase _ = database.getObject();
        } catch (BeanCreationException e) {
            if (!e.contains(BeanCurrentlyInCreationException.class)) {
                throw e;
            }
            LOG.debug("the store opens first, because the initialization of the database depends on it", e);
        }
    }

    private DataSource connections(StoreUrl url) {
        DataSource supplied = dataSources.getIfUnique();
        if (supplied == null) {
            throw new InvalidStoreUrlException(
                    url + " names no server, and the application has no single or primary DataSource;"
                            + " define one, or write postgresql://USER@HOST/DATABASE?tree=NAME");
        }
        DataSource source = isPresent("org.springframework.jdbc.datasource.DelegatingDataSource")
                ? DataSourceProxies.unwrap(supplied)
                : supplied;
        if (!isPresent("com.zaxxer.hikari.HikariDataSource")) {
            return shared(source, "the application lacks HikariCP");
        }
        try {
            PoolCopy copy = PoolCopy.of(source);
            pool = copy;
            return copy;
        } catch (SQLException e) {
            return shared(source, e.getMessage());
        }
    }

    private static DataSource shared(DataSource source, @Nullable String reason) {
        LOG.warn(
                "Revtree shares the application's DataSource, whose settings it cannot copy: {}. Commits block while the"
                        + " application's transactions hold all connections; for a separate pool, set"
                        + " revtree.url=postgresql://USER@HOST/DATABASE?tree=NAME",
                reason);
        return source;
    }

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, StoreOpener.class.getClassLoader());
    }

    @Override
    public void close() throws IOException {
        Closeable opened = pool;
        if (opened != null) {
            opened.close();
        }
    }
}
