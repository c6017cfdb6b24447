package io.revtree.store.postgres;

import java.sql.Connection;
import java.sql.SQLException;

/** The pool that lends connections to a store. */
interface ConnectionSource {

    Connection borrow() throws SQLException;

    /** Throws a {@link io.revtree.store.StoreException} if the store must not use a connection that it has borrowed. */
    default void check(Connection connection) throws SQLException {}

    /** Gives up the open connections, because their server has failed or is no longer the primary. */
    default void discardAll() {}

    default void close() {}
}
