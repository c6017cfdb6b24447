package io.revtree.store.redis;

import io.revtree.store.HostPort;
import io.revtree.store.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Redis driver that uses a pool of plain Jedis connections for each server. The clients that Jedis has for Sentinel and
 * Cluster are not used, because they repeat commands whose outcome is unknown.
 */
final class JedisDriver implements ClientLibrary {

    /**
     * Age at which an unused connection is closed. It is less than the few minutes after which load balancers forget a
     * connection without telling either end.
     */
    private static final Duration IDLE_MAX = Duration.ofMinutes(1);

    private final RedisSettings settings;
    private final HostLookup hostLookup;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    JedisDriver(RedisSettings settings) {
        this(settings, InetAddress::getAllByName);
    }

    JedisDriver(RedisSettings settings, HostLookup hostLookup) {
        this.settings = settings;
        this.hostLookup = hostLookup;
    }

    /** Lookup of the addresses of a host. */
    interface HostLookup {
        InetAddress[] addressesOf(String host) throws UnknownHostException;
    }

    @Override
    public NodeClient connect(HostPort server, String certificateName, Supplier<RedisLogin> login) {
        Connector connector = new Connector(server, certificateName, login);
        ConnectionPool pool = new ConnectionPool(connector, poolConfig());
        JedisServerClient client = new JedisServerClient(server.toString(), pool, connector::create, pool::close);
        try {
            client.openChannel().close();
            return client;
        } catch (RequestFailedException e) {
            client.close();
            throw e;
        }
    }

    private GenericObjectPoolConfig<Connection> poolConfig() {
        GenericObjectPoolConfig<Connection> config = new GenericObjectPoolConfig<>();
        config.setMaxTotal(settings.connections());
        config.setMaxIdle(settings.connections());
        config.setMaxWait(settings.requestTimeout());
        config.setTestOnBorrow(true);
        config.setTimeBetweenEvictionRuns(IDLE_MAX.dividedBy(2));
        config.setMinEvictableIdleDuration(IDLE_MAX);
        config.setNumTestsPerEvictionRun(settings.connections());
        config.setJmxEnabled(false);
        return config;
    }

    /**
     * Factory of the connections of one client. It looks up the server's name for the first connection, and uses the
     * same address for all others, because the name may stand for several servers, or for another one later.
     */
    private final class Connector extends BasePooledObjectFactory<Connection> {

        private final HostPort server;
        private final String certificateName;
        private final Supplier<RedisLogin> login;
        private volatile @Nullable InetAddress address;
        private volatile Instant lastFailure = Instant.MIN;

        Connector(HostPort server, String certificateName, Supplier<RedisLogin> login) {
            this.server = server;
            this.certificateName = certificateName;
            this.login = login;
        }

        @Override
        public Connection create() {
            return new Connection(onlyOnce(this::openSocket), config());
        }

        private JedisClientConfig config() {
            RedisLogin present = login.get();
            DefaultJedisClientConfig.Builder config = DefaultJedisClientConfig.builder()
                    .protocol(RedisProtocol.RESP2)
                    .clientName(settings.clientName())
                    .database(present.database());
            if (present.password() != null) {
                config.user(present.user()).password(present.password());
            }
            return config.build();
        }

        @Override
        public PooledObject<Connection> wrap(Connection connection) {
            return new DefaultPooledObject<>(connection);
        }

        /**
         * Returns whether an idle connection still works. One that the server has closed looks open until something is
         * sent over it. Those that were idle when another one failed are not tried, as each may take a whole timeout.
         */
        @Override
        public boolean validateObject(PooledObject<Connection> pooled) {
            if (pooled.getLastReturnInstant().isBefore(lastFailure)) {
                return false;
            }
            if (pooled.getIdleDuration().compareTo(NodeClient.UNCHECKED_IDLE_MAX) < 0) {
                return true;
            }
            try {
                Connection connection = pooled.getObject();
                connection.setSoTimeout((int) settings.connectTimeout().toMillis());
                return connection.ping();
            } catch (JedisException e) {
                lastFailure = Instant.now();
                return false;
            }
        }

        /** Closes the socket at once. {@code disconnect()} would first flush it, and so wait for a thread that is writing. */
        @Override
        public void destroyObject(PooledObject<Connection> pooled) throws IOException {
            pooled.getObject().forceDisconnect();
        }

        private Socket openSocket() {
            try {
                Socket socket = openPlainSocket();
                try {
                    TlsSettings tls = settings.tls();
                    return tls == null ? socket : withTls(socket, certificateName, tls);
                } catch (IOException e) {
                    socket.close();
                    throw e;
                }
            } catch (IOException e) {
                throw new JedisConnectionException(e);
            }
        }

        private Socket openPlainSocket() throws IOException {
            InetAddress known = address;
            int timeoutMillis = (int) settings.connectTimeout().toMillis();
            IOException failure = new UnknownHostException(server.host());
            for (InetAddress candidate :
                    known == null ? hostLookup.addressesOf(server.host()) : new InetAddress[] {known}) {
                Socket socket = settings.tls() == null ? new BufferedSocket() : new Socket();
                sockets.removeIf(Socket::isClosed);
                sockets.add(socket); // so that close() can end it
                try {
                    if (closed) {
                        throw new SocketException("the store is closed");
                    }
                    socket.setTcpNoDelay(true);
                    socket.setKeepAlive(true);
                    socket.connect(new InetSocketAddress(candidate, server.port()), timeoutMillis);
                    socket.setSoTimeout(timeoutMillis); // for the login
                    address = candidate;
                    return socket;
                } catch (IOException e) {
                    failure = e;
                    socket.close();
                }
            }
            throw failure;
        }
    }

    /**
     * Returns a factory that opens one socket only. Jedis would otherwise reconnect when something is sent over a
     * closed connection, without a login and to database 0, and possibly to a server that lacks the earlier writes.
     */
    private static JedisSocketFactory onlyOnce(JedisSocketFactory sockets) {
        AtomicBoolean opened = new AtomicBoolean();
        return () -> {
            if (opened.getAndSet(true)) {
                throw new JedisConnectionException("the connection was closed");
            }
            return sockets.createSocket();
        };
    }

    private static Socket withTls(Socket socket, String certificateName, TlsSettings tls) throws IOException {
        SSLSocket tlsSocket = (SSLSocket)
                tls.context().getSocketFactory().createSocket(socket, certificateName, socket.getPort(), true);
        SSLParameters parameters = tlsSocket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS"); // checks the name of the server
        tlsSocket.setSSLParameters(parameters);
        tlsSocket.startHandshake();
        return tlsSocket;
    }

    @Override
    public void close() {
        closed = true;
        for (Socket socket : sockets) {
            try {
                socket.close();
            } catch (IOException e) {
                // The socket is not used again.
            }
        }
    }
}
