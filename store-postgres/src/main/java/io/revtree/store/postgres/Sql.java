package io.revtree.store.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** A statement with the values of its parameters. */
record Sql(String text, List<Object> values) {

    /** Converts the current row of a result. */
    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    static Sql of(String text, Object... values) {
        return new Sql(text, List.of(values));
    }

    Sql followedBy(Sql rest) {
        return new Sql(
                text + rest.text,
                Stream.concat(values.stream(), rest.values.stream()).toList());
    }
}
