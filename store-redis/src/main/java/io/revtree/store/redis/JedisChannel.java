package io.revtree.store.redis;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Connection from a pool of Jedis. */
final class JedisChannel implements CommandChannel {

    private final JedisServerClient client;
    private final Connection connection;
    private boolean broken; // true while replies are missing
    private boolean closed;

    JedisChannel(JedisServerClient client, Connection connection) {
        this.client = client;
        this.connection = connection;
    }

    @Override
    public NodeClient client() {
        return client;
    }

    @Override
    public boolean isOpen() {
        return !closed && !broken && connection.isConnected();
    }

    @Override
    public List<@Nullable Object> send(List<Command> commands, Duration timeout) {
        int usualMillis = connection.getSoTimeout();
        broken = true;
        try {
            connection.setSoTimeout(Math.max(1, (int) timeout.toMillis()));
            for (Command command : commands) {
                connection.sendCommand(
                        () -> command.name().getBytes(StandardCharsets.US_ASCII),
                        command.arguments().toArray(new byte[0][]));
            }
            List<@Nullable Object> replies = new ArrayList<>(connection.getMany(commands.size()));
            connection.setSoTimeout(usualMillis);
            broken = false;
            replies.replaceAll(JedisChannel::convert);
            return replies;
        } catch (JedisException e) {
            client.close();
            throw failure(e);
        }
    }

    /**
     * Returns the exception for a failed connection. A server that cannot parse a command reports this and closes the
     * connection, often while the rest is still being sent.
     */
    private RequestFailedException failure(JedisException e) {
        String text = String.valueOf(e.getMessage());
        return text.startsWith("ERR Protocol error")
                ? RequestFailedException.refused(client.server(), ErrorReply.of(text))
                : RequestFailedException.lostAnswer(client.server(), e);
    }

    /** Converts a reply as {@link #send} describes. The third version of the protocol has maps, which become lists. */
    private static @Nullable Object convert(@Nullable Object reply) {
        if (reply instanceof JedisDataException error) {
            return ErrorReply.of(String.valueOf(error.getMessage()));
        }
        if (!(reply instanceof List<?> list) || list.isEmpty() || !(list.get(0) instanceof Map.Entry)) {
            return reply;
        }
        List<@Nullable Object> flat = new ArrayList<>(2 * list.size());
        for (Object element : list) {
            Map.Entry<?, ?> entry = (Map.Entry<?, ?>) element;
            flat.add(entry.getKey());
            flat.add(entry.getValue());
        }
        return flat;
    }

    /** Returns the connection to its pool, which closes it if it is of no more use. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (broken || connection.isBroken() || !client.isOpen()) {
            discard(connection);
        } else {
            connection.close();
        }
    }

    /** Closes a connection for good, and frees its place in its pool, if it has one. */
    static void discard(Connection connection) {
        connection.setBroken();
        try {
            connection.close();
        } catch (JedisException e) {
            // The pool has closed the connection, and failed to open a replacement. The next call reports the reason.
        }
    }
}
