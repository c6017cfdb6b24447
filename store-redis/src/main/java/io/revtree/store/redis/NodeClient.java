package io.revtree.store.redis;

import java.time.Duration;
import java.util.function.Consumer;

/** Client for one Redis server. Thread-safe. */
interface NodeClient extends AutoCloseable {

    /**
     * Idle time after which a connection is pinged before a write. A connection that the server or a load balancer has
     * dropped may look open until something is sent over it, and the outcome of that write would be unknown.
     */
    Duration UNCHECKED_IDLE_MAX = Duration.ofSeconds(1);

    /** Returns the address of the server, for messages. */
    String server();

    /** Returns false after {@link #close}, which a client may call itself when a connection has failed. */
    boolean isOpen();

    /**
     * Opens a channel for commands that the server answers at once. Other threads may use the same connection.
     *
     * @throws RequestFailedException if no connection is available
     */
    CommandChannel openChannel();

    /** Opens a channel like {@link #openChannel}, for commands that cannot be repeated. */
    default CommandChannel openChannelForWrites() {
        return openChannel();
    }

    /**
     * Opens a channel with a connection that nobody else uses meanwhile. Two kinds of commands need it: those that the
     * server answers late, because it reads nothing more from their connection; and those that are only valid at the
     * server that carried out the commands before them, because another connection may lead to another server.
     *
     * @throws RequestFailedException if no connection is available
     */
    CommandChannel reserveConnection();

    /**
     * Subscribes to a channel of messages, over a separate connection, until that connection fails or the subscription
     * is closed.
     *
     * @throws RequestFailedException if the server cannot be reached or refuses the subscription
     */
    Subscription subscribe(byte[] channel, Consumer<byte[]> listener);

    /** Ends the use of this client. Open channels and subscriptions must be closed separately. */
    @Override
    void close();

    /** Subscription to the messages of one channel. */
    interface Subscription extends AutoCloseable {

        boolean isOpen();

        @Override
        void close();
    }
}
