/**
 * Store in an etcd cluster, built on the gRPC messages and calls that jetcd generates from etcd's definitions.
 *
 * <p>From the outside in: {@link io.revtree.store.etcd.EtcdStoreProvider} parses the URL. {@code EtcdStore} implements
 * {@code KvStore} with etcd's transactions and range reads. {@code EtcdKeys} defines the names of keys, and
 * {@code Transactions} splits writes so that each fits into one transaction. {@code EtcdBlobScan} reads a range page by
 * page, and {@code EtcdRefWatch} watches one for changes.
 *
 * <p>{@code Cluster} sends requests to the servers, each of which is an {@code Endpoint}. A {@code Request} is one call
 * that waits for an answer; an {@code Attempt} is one try of it, and is sent at most once. {@code EtcdFaults} translates
 * etcd's errors.
 *
 * <p>Nothing here knows what a tree or a commit is.
 */
@NullMarked
package io.revtree.store.etcd;

import org.jspecify.annotations.NullMarked;
