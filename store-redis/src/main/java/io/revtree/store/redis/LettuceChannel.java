package io.revtree.store.redis;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolKeyword;
import io.lettuce.core.protocol.RedisCommand;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connection of Lettuce. Unlike other channels, it is thread-safe: commands are sent without waiting for the replies to
 * those of other threads.
 */
final class LettuceChannel implements CommandChannel {

    private static final List<Command> PING = List.of(new Command("PING", List.of(), null));

    private final LettuceServerClient client;
    private final StatefulRedisConnection<byte[], byte[]> connection;
    private final Consumer<LettuceChannel> onClose;
    private volatile long lastReplyNanos = System.nanoTime();

    LettuceChannel(
            LettuceServerClient client,
            StatefulRedisConnection<byte[], byte[]> connection,
            Consumer<LettuceChannel> onClose) {
        this.client = client;
        this.connection = connection;
        this.onClose = onClose;
    }

    @Override
    public NodeClient client() {
        return client;
    }

    @Override
    public boolean isOpen() {
        return connection.isOpen();
    }

    /** Returns whether the connection is open and, if it was idle, answers a ping. */
    boolean isAlive(Duration timeout) {
        if (System.nanoTime() - lastReplyNanos >= NodeClient.UNCHECKED_IDLE_MAX.toNanos()) {
            try {
                send(PING, timeout);
            } catch (RequestFailedException e) {
                return false;
            }
        }
        return isOpen();
    }

    /** Closes the connection, without waiting. */
    void disconnect() {
        if (isOpen()) {
            CompletableFuture<Void> _ = connection.closeAsync();
        }
    }

    @Override
    public List<@Nullable Object> send(List<Command> commands, Duration timeout) {
        if (!isOpen()) {
            throw RequestFailedException.notSent(client.server(), null);
        }
        List<AsyncCommand<byte[], byte[], Object>> sent =
                commands.stream().map(LettuceChannel::encode).toList();
        long start = System.nanoTime();
        List<@Nullable Object> replies = new ArrayList<>(sent.size());
        try {
            connection.dispatch(List.<RedisCommand<byte[], byte[], ?>>copyOf(sent));
            if (!isOpen()) { // Lettuce may have queued them after it had failed all others in the queue
                sent.forEach(command -> command.cancel(true));
            }
            for (AsyncCommand<byte[], byte[], Object> command : sent) {
                replies.add(reply(command, timeout.minusNanos(System.nanoTime() - start)));
            }
            return replies;
        } catch (TimeoutException e) {
            sent.forEach(command -> command.cancel(true)); // so that commands still in the queue are not sent
            if (lastReplyNanos - start < 0) {
                client.close(); // no thread got a reply in that time, so the server may be gone
            }
            throw RequestFailedException.lostAnswer(
                    client.server(), new TimeoutException("no answer in " + timeout.toMillis() + " ms"));
        } catch (ExecutionException e) {
            throw RequestFailedException.lostAnswer(client.server(), e.getCause());
        } catch (RuntimeException e) { // thrown by Lettuce while the connection is being closed
            throw RequestFailedException.lostAnswer(client.server(), e);
        }
    }

    private @Nullable Object reply(AsyncCommand<byte[], byte[], Object> command, Duration timeLeft)
            throws ExecutionException, TimeoutException {
        try {
            Object reply = LettuceDriver.await(command, timeLeft);
            lastReplyNanos = System.nanoTime();
            return reply;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RedisCommandExecutionException refusal) {
                lastReplyNanos = System.nanoTime();
                return ErrorReply.of(String.valueOf(refusal.getMessage()));
            }
            throw e;
        }
    }

    private static AsyncCommand<byte[], byte[], Object> encode(Command command) {
        CommandArgs<byte[], byte[]> arguments = new CommandArgs<>(ByteArrayCodec.INSTANCE);
        command.arguments().forEach(arguments::addValue);
        return new AsyncCommand<>(
                new io.lettuce.core.protocol.Command<>(new Keyword(command.name()), new ReplyOutput(), arguments));
    }

    private record Keyword(String command) implements ProtocolKeyword {

        @Override
        public byte[] getBytes() {
            return command.getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public String toString() {
            return command;
        }
    }

    @Override
    public void close() {
        onClose.accept(this);
    }
}
