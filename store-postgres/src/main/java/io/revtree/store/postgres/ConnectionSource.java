package io.revtree.store.postgres;

import java.sql.Connection;
import java.sql.SQLException;

/** The pool that lends connections to a store. The default methods suit a pool of the application, which the store must leave alone. */
interface ConnectionSource {

    Connection borrow() throws SQLException;

    /** Gives up the open connections, because their server has failed or is no longer the primary. */
    default void discardAll() {}

    default void close() {}
}
