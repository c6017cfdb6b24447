package io.revtree.store.redis;

import java.net.ConnectException;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.Pool;

/**
 * Client with a pool of connections, each used by one thread at a time. It is closed after a connection has failed,
 * because the others may have failed too.
 */
final class JedisServerClient implements NodeClient {

    private final String server;
    private final Pool<Connection> pool;
    private final Supplier<Connection> subscriptionConnections;
    private final Runnable closeIdleConnections;
    private volatile boolean closed;

    /**
     * Creates a client, which does not connect yet.
     *
     * @param subscriptionConnections source of connections that are not returned
     * @param closeIdleConnections closes those in the pool
     */
    JedisServerClient(
            String server,
            Pool<Connection> pool,
            Supplier<Connection> subscriptionConnections,
            Runnable closeIdleConnections) {
        this.server = server;
        this.pool = pool;
        this.subscriptionConnections = subscriptionConnections;
        this.closeIdleConnections = closeIdleConnections;
    }

    @Override
    public String server() {
        return server;
    }

    @Override
    public boolean isOpen() {
        return !closed;
    }

    @Override
    public CommandChannel openChannel() {
        return reserveConnection();
    }

    @Override
    public CommandChannel reserveConnection() {
        return new JedisChannel(this, connection(pool::getResource));
    }

    private Connection connection(Supplier<Connection> source) {
        if (closed) {
            throw RequestFailedException.notSent(server, null);
        }
        try {
            return source.get();
        } catch (JedisException e) {
            if (e.getCause() instanceof InterruptedException) {
                if (!pool.isClosed()) { // a pool that is closed interrupts the threads that wait for a connection
                    Thread.currentThread().interrupt();
                }
            } else if (!(e instanceof JedisDataException) // a refused login, which says nothing about the others
                    && !(e.getCause() instanceof NoSuchElementException)) { // which means that all are in use
                close();
            }
            throw connectionFailure(server, e);
        }
    }

    /** Returns the exception for a connection that could not be opened. */
    static RequestFailedException connectionFailure(String server, JedisException e) {
        if (e instanceof JedisDataException) {
            return RequestFailedException.refused(server, ErrorReply.of(String.valueOf(e.getMessage())));
        }
        for (Throwable reason : e.getSuppressed()) {
            if (reason instanceof ConnectException) { // which Jedis does not make the cause
                return RequestFailedException.notSent(server, new ConnectException(e.getMessage()));
            }
        }
        return RequestFailedException.notSent(server, e);
    }

    @Override
    public Subscription subscribe(byte[] channel, Consumer<byte[]> listener) {
        Connection connection = connection(subscriptionConnections);
        try {
            connection.sendCommand(() -> Command.utf8("SUBSCRIBE"), channel);
            connection.getOne();
            return new JedisSubscription(connection, listener);
        } catch (JedisException e) {
            JedisChannel.discard(connection);
            throw e instanceof JedisDataException
                    ? RequestFailedException.refused(server, ErrorReply.of(String.valueOf(e.getMessage())))
                    : RequestFailedException.lostAnswer(server, e);
        }
    }

    @Override
    public void close() {
        closed = true;
        closeIdleConnections.run();
    }
}
