package io.revtree.store.redis;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Channel for commands to one server, which sends each command at most once. After a failure it stays broken: neither
 * the channel nor the client library reconnects or repeats anything. To be used by one thread at a time.
 */
interface CommandChannel extends AutoCloseable {

    /** Returns the client that this channel belongs to. */
    NodeClient client();

    /** Returns false after the connection has failed or the channel was closed. */
    boolean isOpen();

    /**
     * Sends commands in order over one connection, without waiting for replies in between.
     *
     * @param timeout the longest wait for the replies
     * @return one reply per command: null, a Long, a byte[], an {@link ErrorReply}, or a List of these
     * @throws RequestFailedException if a reply is missing
     */
    List<@Nullable Object> send(List<Command> commands, Duration timeout);

    /** Frees the connection for others. */
    @Override
    void close();
}
