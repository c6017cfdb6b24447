package io.revtree.spring;

import io.revtree.store.InvalidStoreUrlException;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Spring's data sources whose connections depend on the calling thread. Only this class needs spring-jdbc, which is optional. */
final class DataSourceProxies {

    private DataSourceProxies() {}

    /**
     * Returns a data source without the proxies that serve the application's transactions.
     *
     * @throws InvalidStoreUrlException if it routes between databases
     */
    static DataSource unwrap(DataSource source) {
        if (source instanceof TransactionAwareDataSourceProxy || source instanceof LazyConnectionDataSourceProxy) {
            return unwrap(Objects.requireNonNull(((DelegatingDataSource) source).getTargetDataSource()));
        }
        if (routes(source)) {
            throw new InvalidStoreUrlException(
                    "revtree.url names no server, and the application's DataSource routes between"
                            + " databases, whose trees would be mixed up; write postgresql://USER@HOST/DATABASE?tree=NAME");
        }
        return source;
    }

    private static boolean routes(DataSource source) {
        try {
            return source.isWrapperFor(AbstractRoutingDataSource.class);
        } catch (SQLException e) {
            return false; // some pools do not support the question, whereas a routing source does
        }
    }
}
