/**
 * Store in Redis or Valkey: on a single server, under Sentinel, or in a Cluster.
 *
 * <p>From the outside in: {@link io.revtree.store.redis.RedisStoreProvider} opens a URL, which {@code RedisSettings} parses.
 * {@code RedisStore} implements {@code KvStore} with {@code Command}s and {@code Script}s on the {@code RedisKeys} of one
 * tree. {@code MasterClient} sends them to the master that holds the tree, and repeats what may be repeated. A
 * {@code MasterConnector} connects to that master: {@code MasterLocator} finds it by the URL, and the classes named
 * {@code Existing…} with a client of the application. {@code RedisRefWatch} reports moved refs, and {@code RedisFaults} translates
 * errors.
 *
 * <p>Below that is a small interface to a client library. A {@code ClientLibrary} connects to servers. Each connected server
 * has a {@code NodeClient}, and a {@code CommandChannel} is one of its connections. Only the classes named after
 * Jedis or Lettuce, and {@code ReplyOutput}, know these libraries.
 *
 * <p>Nothing here knows what a tree or a commit is.
 */
@NullMarked
package io.revtree.store.redis;

import org.jspecify.annotations.NullMarked;
