package io.revtree.store.redis;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultClientResources;
import io.lettuce.core.resource.SocketAddressResolver;
import io.revtree.store.HostPort;
import io.revtree.store.TlsSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/**
 * Driver that uses Lettuce. Automatic reconnects are off, because Lettuce would then repeat commands, and queue
 * commands while it has no connection.
 */
final class LettuceDriver implements ClientLibrary {

    private static final int THREADS = 2;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final RedisSettings settings;
    private final ClientResources resources;
    private final RedisClient client;
    /** Names that the certificates of servers must have, by the hosts of these. */
    private final Map<String, String> certificateNames = new ConcurrentHashMap<>();

    /** Connections that are being opened. Lettuce never completes them if its threads end meanwhile. */
    private final Queue<Future<?>> opening = new ConcurrentLinkedQueue<>();

    private final ReadWriteLock closing = new ReentrantReadWriteLock();
    private boolean closed; // guarded by closing

    LettuceDriver(RedisSettings settings) {
        this.settings = settings;
        DefaultClientResources.Builder builder =
                DefaultClientResources.builder().ioThreadPoolSize(THREADS).computationThreadPoolSize(THREADS);
        if (settings.tls() != null) {
            builder.socketAddressResolver(SocketAddressResolver.create(this::addressesOf));
        }
        resources = builder.build();
        client = RedisClient.create(resources);
        client.setOptions(options(settings));
    }

    private static ClientOptions options(RedisSettings settings) {
        ClientOptions.Builder options = ClientOptions.builder()
                .autoReconnect(false)
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .protocolVersion(ProtocolVersion.RESP2)
                .maintNotificationsConfig(MaintNotificationsConfig.disabled())
                // LettuceChannel has a timeout of its own.
                .timeoutOptions(TimeoutOptions.builder().timeoutCommands(false).build())
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(settings.connectTimeout())
                        .keepAlive(true)
                        .build());
        TlsSettings tls = settings.tls();
        if (tls != null) {
            SslOptions.Builder ssl = SslOptions.builder().jdkSslProvider().trustManager(tls.trust());
            options.sslOptions((tls.keys() == null ? ssl : ssl.keyManager(tls.keys())).build());
        }
        return options.build();
    }

    /** Looks up a host. Lettuce checks the certificate for the name in the result. */
    private InetAddress[] addressesOf(String host) throws UnknownHostException {
        String certificateName = certificateNames.getOrDefault(host, host);
        return new InetAddress[] {
            InetAddress.getByAddress(
                    certificateName, InetAddress.getByName(host).getAddress())
        };
    }

    @Override
    public NodeClient connect(HostPort server, String certificateName, Supplier<RedisLogin> login) {
        certificateNames.put(server.host(), certificateName);
        return new LettuceServerClient(
                server.toString(),
                () -> connect(server, () -> client.connectAsync(ByteArrayCodec.INSTANCE, uri(server, login))),
                () -> connect(server, () -> client.connectPubSubAsync(ByteArrayCodec.INSTANCE, uri(server, login))),
                settings);
    }

    private RedisURI uri(HostPort server, Supplier<RedisLogin> login) {
        RedisLogin present = login.get();
        RedisURI.Builder uri = RedisURI.builder()
                .withHost(server.host())
                .withPort(server.port())
                .withDatabase(present.database())
                .withClientName(settings.clientName())
                .withSsl(settings.tls() != null)
                .withVerifyPeer(true)
                .withTimeout(settings.connectTimeout());
        if (present.password() != null && present.user() != null) {
            uri.withAuthentication(present.user(), present.password().toCharArray());
        } else if (present.password() != null) {
            uri.withPassword(present.password().toCharArray());
        }
        return uri.build();
    }

    private <T> T connect(HostPort server, Supplier<CompletionStage<T>> start) {
        Future<T> connection = beginUnlessClosed(server, start);
        try {
            // Lettuce applies the timeout to the connection and to the login separately.
            return await(connection, settings.connectTimeout().multipliedBy(3));
        } catch (TimeoutException | CancellationException e) {
            connection.cancel(true);
            throw RequestFailedException.notSent(server.toString(), e);
        } catch (ExecutionException e) {
            throw connectionFailure(server.toString(), e);
        } finally {
            opening.removeIf(Future::isDone);
        }
    }

    private <T> Future<T> beginUnlessClosed(HostPort server, Supplier<CompletionStage<T>> start) {
        closing.readLock().lock();
        try {
            if (closed) {
                throw RequestFailedException.notSent(server.toString(), null);
            }
            Future<T> connection = start.get().toCompletableFuture();
            opening.add(connection);
            return connection;
        } finally {
            closing.readLock().unlock();
        }
    }

    /** Returns the exception for a connection that could not be opened. */
    static RequestFailedException connectionFailure(String server, Exception e) {
        for (Throwable t = e; t != null; t = t.getCause()) {
            if (t instanceof RedisCommandExecutionException refusal) {
                return RequestFailedException.refused(server, ErrorReply.of(String.valueOf(refusal.getMessage())));
            }
        }
        return RequestFailedException.notSent(server, e.getCause() == null ? e : e.getCause());
    }

    /** Waits for a result. An interrupt does not end the wait, but its status stays set. */
    static <T> T await(Future<T> future, Duration timeout) throws ExecutionException, TimeoutException {
        boolean interrupted = false;
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (true) {
                try {
                    return future.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        closing.writeLock().lock();
        try {
            closed = true;
        } finally {
            closing.writeLock().unlock();
        }
        opening.forEach(connection -> connection.cancel(true));
        try {
            await(client.shutdownAsync(0, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS), CLOSE_TIMEOUT);
            await(resources.shutdown(0, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS), CLOSE_TIMEOUT);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the threads of Lettuce did not end within " + CLOSE_TIMEOUT, e);
        }
    }
}
