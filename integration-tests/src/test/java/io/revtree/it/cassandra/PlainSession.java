package io.revtree.it.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import io.revtree.store.HostPort;
import io.revtree.store.StoreUrl;
import java.net.InetSocketAddress;

/** Sessions of the driver that share only servers and login with a store. */
public final class PlainSession {

    /** Only a hang reaches the timeouts. By default, the driver waits a second after each change of the schema, and four when it closes. */
    private static final String CONFIGURATION = """
            datastax-java-driver {
              basic.request.timeout = 3 minutes
              advanced.connection { connect-timeout = 1 minute, init-query-timeout = 1 minute }
              advanced.heartbeat.timeout = 3 minutes
              advanced.metadata.schema.debouncer.window = 20 milliseconds
              advanced.netty.io-group.shutdown { quiet-period = 20, timeout = 15000, unit = MILLISECONDS }
              advanced.netty.admin-group.shutdown { quiet-period = 20, timeout = 15000, unit = MILLISECONDS }
            }
            """;

    private PlainSession() {}

    /** Opens a session on the servers of a store's URL. */
    public static CqlSession open(String url) {
        StoreUrl parsed = StoreUrl.parse(url);
        CqlSessionBuilder builder = CqlSession.builder()
                .withLocalDatacenter(parsed.option("dc", "datacenter1"))
                .withConfigLoader(DriverConfigLoader.fromString(CONFIGURATION));
        for (HostPort host : parsed.hosts(9042)) {
            builder.addContactPoint(new InetSocketAddress(host.host(), host.port()));
        }
        String user = parsed.user();
        String password = parsed.password();
        if (user != null && password != null) {
            builder.withAuthCredentials(user, password);
        }
        return builder.build();
    }
}
