package io.revtree.client;

import com.google.protobuf.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A reader of nodes from Revtree servers. It keeps the settings of a service current, and needs only a token with the role {@code read}.
 *
 * <pre>{@code
 * Live<Shop> shop = RevtreeClient.to(url).tokenFile(file).cache(folder).watch("/services/shop", Shop.class);
 * }</pre>
 *
 * <p>Readers get a commit at once, regardless of any roll-out in waves.
 *
 * <p>Each option returns a new client, and leaves this one as it is. The clients that derive from one call of {@link #to} share their
 * {@link #watches}, and are closed together. Thread-safe.
 */
public final class RevtreeClient implements AutoCloseable {
    private final ClientSettings settings;
    private final List<Live<?>> watches;
    private final AtomicBoolean isClosed;

    private RevtreeClient(ClientSettings settings, List<Live<?>> watches, AtomicBoolean isClosed) {
        this.settings = settings;
        this.watches = watches;
        this.isClosed = isClosed;
    }

    /**
     * Returns a client, which connects only for a watch.
     *
     * @param urls the servers of one tree, such as {@code https://config.example}, in the order in which they are tried
     * @return the client
     * @throws IllegalArgumentException if there is no URL, or one is malformed or has {@code http://} for another machine
     */
    public static RevtreeClient to(String... urls) {
        return new RevtreeClient(new ClientSettings(List.of(urls)), new CopyOnWriteArrayList<>(), new AtomicBoolean());
    }

    /**
     * Logs in with the token in a file. The file is read for each connection, so the token can be replaced while the program runs.
     *
     * @param file a file with only the token
     * @return a client with this option
     */
    public RevtreeClient tokenFile(Path file) {
        return with(copy -> copy.tokenFile = Objects.requireNonNull(file));
    }

    /**
     * Trusts the authorities in a file instead of those of the JVM. A changed file is read again for the next connection.
     *
     * @param file one or more certificates in PEM
     * @return a client with this option
     */
    public RevtreeClient caFile(Path file) {
        return with(copy -> copy.connector = new LiveConnector(Objects.requireNonNull(file)));
    }

    /**
     * Keeps the last value of each watch on disk, so that the program can start while no server delivers it.
     *
     * @param folder a folder that only the program's user can write to; it is created if needed
     * @return a client with this option
     */
    public RevtreeClient cache(Path folder) {
        return with(copy -> copy.cache = Objects.requireNonNull(folder));
    }

    /**
     * Cancels {@link #cache}, as a watch that reveals secrets requires.
     *
     * @return a client with this option
     */
    public RevtreeClient withoutCache() {
        return with(copy -> copy.cache = null);
    }

    /**
     * Sets the time after which a silent server counts as lost.
     *
     * @param silence 15 seconds by default
     * @return a client with this option
     * @throws IllegalArgumentException unless the time is 3 seconds to an hour
     */
    public RevtreeClient timeout(Duration silence) {
        if (silence.toSeconds() < 3 || silence.compareTo(Duration.ofHours(1)) > 0) {
            throw new IllegalArgumentException("the timeout is 3 seconds to an hour, not " + silence);
        }
        return with(copy -> copy.timeout = silence);
    }

    /**
     * Reads only the values that nodes set themselves. By default, a value has the inherited ones too, whose layers the token must be
     * allowed to read.
     *
     * @return a client with this option
     */
    public RevtreeClient ownValues() {
        return with(copy -> copy.isEffective = false);
    }

    /**
     * Reads only the own fields of a node. By default, a value has all nodes below it too.
     *
     * @return a client with this option
     */
    public RevtreeClient withoutChildren() {
        return with(copy -> copy.hasChildren = false);
    }

    /**
     * Reads secrets as plain texts. The token needs the right to reveal them, and the client must not have a cache.
     *
     * @return a client with this option
     */
    public RevtreeClient reveal() {
        return with(copy -> copy.secrets = ClientSettings.Secrets.REVEAL);
    }

    /**
     * Reads secrets as sealed texts, for a program that does not use them. By default, a value with a sealed text is refused, so that
     * the text is not taken for a password.
     *
     * @return a client with this option
     */
    public RevtreeClient keepSealed() {
        return with(copy -> copy.secrets = ClientSettings.Secrets.KEEP_SEALED);
    }

    private RevtreeClient with(Consumer<ClientSettings> option) {
        ClientSettings copy = settings.copy();
        option.accept(copy);
        return new RevtreeClient(copy, watches, isClosed);
    }

    /**
     * Begins to watch a node, and waits for its first value. Each server is tried once, and then the cache.
     *
     * @param path the path of the node
     * @param type the class that protoc has generated for the node
     * @param <M> that class
     * @return the value, which is kept current until it or this client is closed
     * @throws RevtreeClientException if neither a server nor the cache has a value that the class can read, or the thread is interrupted
     * @throws IllegalArgumentException if the class is not a generated one
     * @throws IllegalStateException if the client is closed, or both reveals secrets and has a cache
     */
    public <M extends Message> Live<M> watch(String path, Class<M> type) {
        if (settings.secrets == ClientSettings.Secrets.REVEAL && settings.cache != null) {
            throw new IllegalStateException(
                    path + ": a cache would put revealed secrets on disk; call withoutCache() for this watch");
        }
        requireOpen();
        Live<M> live = new Live<>(settings, path, type, watches::remove);
        watches.add(live);
        if (isClosed.get()) { // meanwhile, and perhaps without seeing this watch
            live.close();
            requireOpen();
        }
        return live;
    }

    private void requireOpen() {
        if (isClosed.get()) {
            throw new IllegalStateException("the client is closed; make another one with RevtreeClient.to");
        }
    }

    /**
     * Returns the open watches, for a health check.
     *
     * @return the watches, oldest first
     */
    public List<Live<?>> watches() {
        return List.copyOf(watches);
    }

    /** Closes all {@link #watches}, and refuses new ones. */
    @Override
    public void close() {
        isClosed.set(true);
        watches.forEach(Live::close);
    }
}
