package io.revtree.it.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.it.stand.Servers;
import io.revtree.store.StoreUrl;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.ds.PGSimpleDataSource;

/** Connections of the driver that share only the first server, the database and the login with a store. */
public final class PlainPostgres {

    private PlainPostgres() {}

    public static PGSimpleDataSource dataSource(String url) {
        StoreUrl parsed = StoreUrl.parse(url);
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl("jdbc:postgresql://" + parsed.hosts(5432).get(0) + parsed.path() + "?sslmode=disable");
        source.setUser(parsed.user());
        source.setPassword(parsed.password());
        return source;
    }

    /** Runs statements, and returns the first value of the first result, or an empty text. */
    static String run(String url, String sql) {
        try (Connection connection = dataSource(url).getConnection();
                Statement statement = connection.createStatement()) {
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            return rows != null && rows.next() ? rows.getString(1) : "";
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    /** Returns a store's URL with only this port. */
    static String at(String url, int port) {
        return url.replaceFirst("@[^/]*", "@127.0.0.1:" + port);
    }

    /** Kills the primary, and promotes its standby. */
    public static void failOver(Servers pair) {
        pair.nodes().get(0).kill();
        assertThat(run(at(pair.url("any"), pair.nodes().get(1).port()), "SELECT pg_promote()"))
                .isEqualTo("t");
    }
}
