package io.revtree.it.release;

import io.revtree.it.postgres.PlainPostgres;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Backup of a PostgreSQL tree as SQL statements that create its tables and rows. Each copy has a schema of its own. */
final class PostgresBackup implements TreeBackup {

    private static final String TABLES = """
            SELECT format('CREATE TABLE %I (%s, %s)', relname,
                (SELECT string_agg(concat_ws(' ', quote_ident(attname), format_type(atttypid, atttypmod),
                        'COLLATE ' || nullif(attcollation, 0)::regcollation, CASE WHEN attnotnull THEN 'NOT NULL' END), ', ' ORDER BY attnum)
                    FROM pg_attribute WHERE attrelid = t.oid AND attnum > 0),
                (SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = t.oid AND contype = 'p'))
                || coalesce(' WITH (' || array_to_string(reloptions, ', ') || ')', '')
            FROM pg_class t WHERE relkind = 'r' AND relnamespace = current_schema::regnamespace ORDER BY relname
            """;

    private static final String ROWS = "SELECT format('INSERT INTO {table} SELECT (%L::{table}).*', t) FROM {table} t";

    @Override
    public String file() {
        return "postgres.gz";
    }

    @Override
    public String firstRelease() {
        return "0.4";
    }

    @Override
    public String url(String tree) {
        run(tree, "CREATE SCHEMA IF NOT EXISTS " + tree);
        return database() + "&schema=" + tree;
    }

    private static String database() {
        return Stand.shared(Topology.POSTGRES).url(SAVED);
    }

    @Override
    public byte[] save() {
        List<String> statements = run(SAVED, TABLES);
        for (String table : run(SAVED, "SELECT tablename FROM pg_tables WHERE schemaname = current_schema")) {
            statements.addAll(run(SAVED, ROWS.replace("{table}", table)));
        }
        return GzipLines.zip(statements);
    }

    @Override
    public void load(byte[] saved, String tree) {
        run(tree, "CREATE SCHEMA " + tree + ";" + String.join(";", GzipLines.unzip(saved)));
    }

    /** Runs statements in a schema, and returns the first column of the first result. */
    private static List<String> run(String schema, String sql) {
        try (Connection connection = PlainPostgres.dataSource(database()).getConnection();
                Statement statement = connection.createStatement()) {
            connection.setSchema(schema);
            List<String> values = new ArrayList<>();
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            while (rows != null && rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return "PostgreSQL";
    }
}
