/**
 * Store in a keyspace of Apache Cassandra, built on the Apache driver.
 *
 * <p>From the outside in: {@link io.revtree.store.cassandra.CassandraStoreProvider} opens a URL, which {@code CassandraSettings}
 * parses. {@code CassandraConnection} opens the driver's session, and {@code Tables} creates or checks the tables
 * when {@code TreeSetup} needs them.
 * {@code CassandraStore} implements {@code KvStore} with the prepared {@code Statements}, which {@code CassandraRequests} sends.
 * {@code WriteClock} timestamps writes and returns moments, {@code CassandraBlobScan} reads the token ring, and {@code CassandraRefWatch}
 * polls for moved refs. {@code CassandraFaults} translates the driver's exceptions, and above all decides whether a write may
 * have landed.
 *
 * <p>Nothing here knows what a tree or a commit is. No type of the driver is visible outside this package, except in
 * the retry policy {@code AtMostOnce}, which the driver loads by name.
 */
@NullMarked
package io.revtree.store.cassandra;

import org.jspecify.annotations.NullMarked;
