/**
 * A store in three tables of PostgreSQL.
 *
 * <p>Start with {@code PostgresStore}, which has one SQL statement for each operation. {@code PostgresRequests} sends statements, and
 * {@code PostgresFaults} decides whether a failed one may have had an effect. Every networked store needs these three parts.
 * {@code PostgresCatalog} finds and creates the tables. The other classes make connections.
 */
@NullMarked
package io.revtree.store.postgres;

import org.jspecify.annotations.NullMarked;
