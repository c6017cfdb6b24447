package io.revtree.store.redis;

import io.revtree.store.ReadRetries;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Client for the master that holds a tree. It connects again after a failed connection, and to another server after a
 * failover. Thread-safe.
 *
 * <p>A read that fails is repeated until {@code requestTimeout}. A write is sent again only if the server has certainly
 * not carried it out. There are three such cases: no byte was sent, because the connection was lost before; the server
 * does not know the script, which is then loaded; or it is no longer the master, which is then located.
 */
final class MasterClient implements AutoCloseable {

    private static final int TRIES_MAX = 3;

    private final RedisSettings settings;
    private final MasterConnector connector;
    private final RedisFaults faults;
    private final ConfigurationCheck configurationCheck;
    private final Lock connecting = new ReentrantLock();
    private volatile @Nullable NodeClient latest; // possibly not checked yet; set while connecting is held
    private volatile @Nullable NodeClient current; // the last one that was accepted; set while connecting is held
    private volatile boolean closed;
    private final AtomicInteger failures = new AtomicInteger();
    private @Nullable StoreException lastFailure; // guarded by connecting

    MasterClient(RedisSettings settings, MasterConnector connector) {
        this.settings = settings;
        this.connector = connector;
        faults = new RedisFaults(settings);
        configurationCheck = new ConfigurationCheck(settings, faults);
    }

    boolean isClosed() {
        return closed;
    }

    void checkOpen() {
        if (closed) {
            throw faults.closed();
        }
    }

    /**
     * Sends commands that change nothing, and returns the replies of a master. A master that becomes a replica keeps
     * its connections and continues to answer, so each request also asks for the server's role.
     */
    List<@Nullable Object> read(List<Command> commands) {
        Duration timeout = settings.requestTimeout();
        Duration shortest = timeout.dividedBy(4);
        ReadRetries.Attempt<List<@Nullable Object>> attempt = remaining -> {
            // A server that has fallen silent is left while there is time to ask the next one.
            Duration half = remaining.dividedBy(2);
            return readOnce(commands, half.compareTo(shortest) < 0 ? shortest : half);
        };
        return current != null ? ReadRetries.read(timeout, attempt) : ReadRetries.open(timeout, attempt);
    }

    @Nullable
    Object read(Command command) {
        return read(List.of(command)).get(0);
    }

    private List<@Nullable Object> readOnce(List<Command> commands, Duration timeout) {
        NodeClient server = connect();
        List<Command> request = new ArrayList<>(commands);
        request.add(ServerInfo.REQUEST);
        try (CommandChannel channel = open(server::openChannel)) {
            List<@Nullable Object> replies = channel.send(request, timeout);
            if (ServerInfo.of(replies.get(commands.size())).isReplica()) {
                server.close();
                throw faults.isReplica(server.server());
            }
            replies.forEach(reply -> checkReply(server, reply));
            return replies;
        } catch (RequestFailedException e) {
            throw fault(e, false);
        }
    }

    /** Subscribes to the names of moved refs, until the connection fails. */
    NodeClient.Subscription subscribe(byte[] channel, Consumer<byte[]> listener) {
        NodeClient server = connect();
        try {
            return server.subscribe(channel, listener);
        } catch (RequestFailedException e) {
            throw fault(e, false);
        }
    }

    /** Runs scripts that write, and returns their replies once all writes are acknowledged as the URL demands. */
    List<@Nullable Object> write(List<Command> scripts) {
        @Nullable Object[] replies = new @Nullable Object[scripts.size()];
        for (int tries = 1; ; tries++) {
            NodeClient server = connect();
            // A server reads nothing from a connection that waits for an acknowledgement.
            try (CommandChannel channel =
                    open(settings.ack() != null ? server::reserveConnection : server::openChannelForWrites)) {
                ErrorReply refusal = run(channel, scripts, replies);
                if (refusal == null) {
                    return Arrays.asList(replies);
                }
                if (tries == TRIES_MAX) {
                    throw faults.refused(server.server(), refusal);
                }
            } catch (RequestFailedException e) {
                if (tries == TRIES_MAX || e.sent() || e.refusal() != null || server.isOpen()) {
                    throw fault(e, true);
                }
            }
        }
    }

    /**
     * Runs scripts that write over one channel only, because they rely on earlier writes over the same channel.
     *
     * @throws StoreUnavailableException if the channel is broken; some of the scripts may have been carried out
     */
    List<@Nullable Object> writeOver(CommandChannel channel, List<Command> scripts) {
        checkOpen();
        if (!channel.isOpen()) {
            throw faults.interrupted(channel.client().server());
        }
        @Nullable Object[] replies = new @Nullable Object[scripts.size()];
        try {
            ErrorReply refusal = run(channel, scripts, replies);
            if (refusal != null) {
                throw faults.refused(channel.client().server(), refusal);
            }
            return Arrays.asList(replies);
        } catch (RequestFailedException e) {
            throw fault(e, true);
        }
    }

    /**
     * Runs the scripts that have no reply yet, and stores their replies.
     *
     * @param replies the replies by the index of the script; no script replies null
     * @return null if each script has a reply, otherwise the refusal of a server that is no longer the master
     */
    private @Nullable ErrorReply run(CommandChannel channel, List<Command> scripts, @Nullable Object[] replies) {
        NodeClient server = channel.client();
        AckRequirement ack = settings.ack();
        for (int tries = 1; ; tries++) {
            List<Integer> sent = new ArrayList<>();
            List<Command> request = new ArrayList<>();
            for (int i = 0; i < replies.length; i++) {
                if (replies[i] == null) {
                    sent.add(i);
                    request.add(scripts.get(i));
                }
            }
            if (ack != null) {
                request.add(ack.waitCommand());
            }
            List<@Nullable Object> received = channel.send(request, settings.requestTimeout());
            Set<Script> unknown = new LinkedHashSet<>();
            ErrorReply refusal = null;
            for (int i = 0; i < sent.size(); i++) {
                Object reply = received.get(i);
                if (reply instanceof ErrorReply error && error.isScriptUnknown() && tries < TRIES_MAX) {
                    unknown.add(Objects.requireNonNull(request.get(i).script()));
                } else if (reply instanceof ErrorReply error && error.isFromFormerMaster()) {
                    refusal = error;
                } else {
                    checkReply(server, reply);
                    replies[sent.get(i)] = reply;
                }
            }
            if (refusal != null) {
                server.close();
                return refusal;
            }
            if (unknown.isEmpty()) {
                Object acknowledgement = received.get(received.size() - 1);
                if (ack != null && !ack.isMetBy(acknowledgement) && wroteAny(replies)) {
                    throw faults.notAcknowledged(server.server(), ack, acknowledgement);
                }
                return null;
            }
            channel.send(unknown.stream().map(Script::load).toList(), settings.requestTimeout())
                    .forEach(reply -> checkReply(server, reply));
        }
    }

    private void checkReply(NodeClient server, @Nullable Object reply) {
        if (reply instanceof ErrorReply error) {
            if (error.isFromFormerMaster()) {
                server.close();
            }
            throw closed ? faults.closed() : faults.refused(server.server(), error);
        }
    }

    /** Returns whether any script has written something. A script that has not returns 0. */
    private static boolean wroteAny(@Nullable Object[] replies) {
        return Arrays.stream(replies).anyMatch(reply -> !Long.valueOf(0).equals(reply));
    }

    private StoreException fault(RequestFailedException e, boolean writes) {
        if (closed && !(writes && e.sent())) {
            return faults.closed();
        }
        return writes ? faults.writing(e) : faults.reading(e);
    }

    /** Reserves one connection to the master. It must be closed. */
    CommandChannel reserveConnection() {
        for (int tries = 1; ; tries++) {
            NodeClient server = connect();
            try {
                return open(server::reserveConnection);
            } catch (RequestFailedException e) {
                if (tries == TRIES_MAX || e.refusal() != null || server.isOpen()) {
                    throw fault(e, false);
                }
            }
        }
    }

    /**
     * Opens a channel to a server that has accepted this store before. If it now refuses a further connection, the reason
     * may pass, as in {@link #reconnect}.
     */
    private CommandChannel open(Supplier<CommandChannel> channels) {
        try {
            return channels.get();
        } catch (RequestFailedException e) {
            StoreException fault = faults.reading(e);
            if (closed || fault instanceof StoreUnavailableException) {
                throw e;
            }
            throw faults.refusedAgain(fault);
        }
    }

    /**
     * Returns the client for the present master, and locates the master if there is none. Threads that wait for this
     * share the result, also if it is a failure.
     */
    private NodeClient connect() {
        checkOpen();
        NodeClient client = current;
        if (client != null && client.isOpen()) {
            return client;
        }
        int failuresBefore = failures.get();
        connecting.lock();
        try {
            checkOpen();
            client = current;
            if (client != null && client.isOpen()) {
                return client;
            }
            if (failures.get() != failuresBefore && lastFailure != null) {
                throw lastFailure;
            }
            return reconnect();
        } finally {
            connecting.unlock();
        }
    }

    private NodeClient reconnect() {
        NodeClient broken = latest;
        if (broken != null) {
            broken.close();
        }
        try {
            NodeClient client = connector.connectToMaster();
            latest = client;
            if (closed) { // close() may have run before latest was set
                client.close();
                throw faults.closed();
            }
            configurationCheck.check(client);
            current = client;
            return client;
        } catch (StoreException e) {
            lastFailure = closed ? faults.closed() : current != null ? faults.refusedAgain(e) : e;
            failures.incrementAndGet();
            throw lastFailure;
        }
    }

    @Override
    public void close() {
        closed = true;
        connector.close();
        NodeClient client = latest;
        if (client != null) {
            client.close();
        }
    }
}
