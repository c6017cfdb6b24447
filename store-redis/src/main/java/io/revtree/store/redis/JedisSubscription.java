package io.revtree.store.redis;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisException;

/** Subscription over its own connection, with a thread that passes each message to a listener. */
final class JedisSubscription implements NodeClient.Subscription {

    private final Connection connection;
    private final Thread thread;

    /**
     * Starts the thread.
     *
     * @param connection one that has subscribed to a channel
     */
    JedisSubscription(Connection connection, Consumer<byte[]> listener) {
        this.connection = connection;
        connection.setTimeoutInfinite();
        thread = new Thread(() -> receive(listener), "revtree-redis-hints");
        thread.setDaemon(true);
        thread.start();
    }

    private void receive(Consumer<byte[]> listener) {
        try {
            while (true) {
                // The reply has three parts: the word "message", the channel and the text.
                if (connection.getOne() instanceof List<?> parts && parts.get(2) instanceof byte[] text) {
                    listener.accept(text);
                }
            }
        } catch (JedisException e) {
            JedisChannel.discard(connection);
        }
    }

    @Override
    public boolean isOpen() {
        return thread.isAlive();
    }

    @Override
    public void close() {
        try {
            connection.forceDisconnect();
        } catch (IOException e) {
            // The socket is not used again.
        }
    }
}
