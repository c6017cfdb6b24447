package io.revtree.store.redis;

import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.RedisException;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;

/** Lettuce client of one Redis server, with one shared connection and a pool of connections for exclusive use. */
final class LettuceServerClient implements NodeClient {

    private final String server;
    private final Supplier<StatefulRedisPubSubConnection<byte[], byte[]>> subscriptionConnections;
    private final RedisSettings settings;
    private final LettuceChannel sharedChannel;
    private final GenericObjectPool<LettuceChannel> reservedConnections;
    private volatile boolean closed;

    /**
     * Creates a client and opens its first connection.
     *
     * @param connections opens a connection, or throws a {@link RequestFailedException}
     * @param subscriptionConnections the same for subscriptions
     */
    LettuceServerClient(
            String server,
            Supplier<StatefulRedisConnection<byte[], byte[]>> connections,
            Supplier<StatefulRedisPubSubConnection<byte[], byte[]>> subscriptionConnections,
            RedisSettings settings) {
        this.server = server;
        this.subscriptionConnections = subscriptionConnections;
        this.settings = settings;
        sharedChannel = new LettuceChannel(this, withoutReconnects(connections.get()), channel -> {});
        GenericObjectPoolConfig<LettuceChannel> config = new GenericObjectPoolConfig<>();
        config.setMaxTotal(settings.connections());
        config.setMaxIdle(settings.connections());
        config.setMaxWait(settings.requestTimeout());
        config.setTestOnBorrow(true);
        config.setJmxEnabled(false);
        reservedConnections = new GenericObjectPool<>(new ChannelFactory(connections), config);
    }

    /** Factory of the channels in the pool. */
    private final class ChannelFactory extends BasePooledObjectFactory<LettuceChannel> {

        private final Supplier<StatefulRedisConnection<byte[], byte[]>> connections;

        ChannelFactory(Supplier<StatefulRedisConnection<byte[], byte[]>> connections) {
            this.connections = connections;
        }

        @Override
        public LettuceChannel create() {
            return new LettuceChannel(
                    LettuceServerClient.this, withoutReconnects(connections.get()), reservedConnections::returnObject);
        }

        @Override
        public PooledObject<LettuceChannel> wrap(LettuceChannel channel) {
            return new DefaultPooledObject<>(channel);
        }

        @Override
        public boolean validateObject(PooledObject<LettuceChannel> pooled) {
            return pooled.getObject().isAlive(settings.requestTimeout());
        }

        @Override
        public void destroyObject(PooledObject<LettuceChannel> pooled) {
            pooled.getObject().disconnect();
        }
    }

    /**
     * Closes a connection for good when it breaks. Otherwise, if the client's options say so, Lettuce would connect
     * again and repeat the commands that have no reply. It calls this listener before it does so.
     */
    private static <C extends StatefulConnection<byte[], byte[]>> C withoutReconnects(C connection) {
        connection.addListener(new RedisConnectionStateListener() {
            @Override
            public void onRedisDisconnected(RedisChannelHandler<?, ?> broken) {
                if (!broken.isClosed()) {
                    CompletableFuture<Void> _ = broken.closeAsync();
                }
            }
        });
        return connection;
    }

    @Override
    public String server() {
        return server;
    }

    @Override
    public boolean isOpen() {
        return !closed && sharedChannel.isOpen();
    }

    @Override
    public CommandChannel openChannel() {
        if (!isOpen()) {
            throw RequestFailedException.notSent(server, null);
        }
        return sharedChannel;
    }

    @Override
    public CommandChannel openChannelForWrites() {
        if (!sharedChannel.isAlive(settings.requestTimeout())) {
            close();
        }
        return openChannel();
    }

    @Override
    public CommandChannel reserveConnection() {
        if (!isOpen()) {
            throw RequestFailedException.notSent(server, null);
        }
        try {
            return reservedConnections.borrowObject();
        } catch (RequestFailedException e) {
            throw e;
        } catch (Exception e) { // declared by the pool
            // A pool that is closed interrupts the threads that wait for a connection.
            if (e instanceof InterruptedException && !reservedConnections.isClosed()) {
                Thread.currentThread().interrupt();
            }
            throw RequestFailedException.notSent(server, e);
        }
    }

    @Override
    public Subscription subscribe(byte[] channel, Consumer<byte[]> listener) {
        StatefulRedisPubSubConnection<byte[], byte[]> subscribed = withoutReconnects(subscriptionConnections.get());
        try {
            subscribed.addListener(new RedisPubSubAdapter<>() {
                @Override
                public void message(byte[] from, byte[] text) {
                    listener.accept(text);
                }
            });
            Future<Void> confirmation = subscribed.async().subscribe(channel);
            if (!subscribed.isOpen()) { // Lettuce may have queued the command after it had failed all others
                confirmation.cancel(true);
            }
            LettuceDriver.await(confirmation, settings.requestTimeout());
        } catch (ExecutionException | TimeoutException | CancellationException | RedisException e) {
            CompletableFuture<Void> _ = subscribed.closeAsync();
            throw e.getCause() instanceof RedisCommandExecutionException refusal
                    ? RequestFailedException.refused(server, ErrorReply.of(String.valueOf(refusal.getMessage())))
                    : RequestFailedException.lostAnswer(server, e);
        }
        return new Subscription() {
            @Override
            public boolean isOpen() {
                return subscribed.isOpen();
            }

            @Override
            public void close() {
                if (subscribed.isOpen()) {
                    CompletableFuture<Void> _ = subscribed.closeAsync();
                }
            }
        };
    }

    @Override
    public void close() {
        closed = true;
        sharedChannel.disconnect();
        reservedConnections.close();
    }
}
