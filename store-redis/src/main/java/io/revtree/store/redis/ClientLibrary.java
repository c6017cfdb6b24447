package io.revtree.store.redis;

import io.revtree.store.HostPort;
import java.util.function.Supplier;

/**
 * Factory of {@link NodeClient}s, built on a client library. These interfaces are all that the store needs of such a
 * library. Thread-safe.
 */
interface ClientLibrary extends AutoCloseable {

    /**
     * Connects to a server and logs in.
     *
     * @param certificateName the name that the server's certificate must have, if the URL asks for TLS
     * @param login asked for each connection, because a password may change
     * @throws RequestFailedException if the server cannot be reached or refuses the login
     */
    NodeClient connect(HostPort server, String certificateName, Supplier<RedisLogin> login);

    /** Closes all connections and ends the threads of the library. */
    @Override
    void close();
}
