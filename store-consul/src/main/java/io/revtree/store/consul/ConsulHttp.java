package io.revtree.store.consul;

import io.revtree.store.HostPort;
import io.revtree.store.ReadRetries;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import okhttp3.ConnectionPool;
import okhttp3.Dispatcher;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client of a store. Requests run in the calling thread. {@link Servers} chooses the server, and {@link ConsulFaults} makes
 * the exceptions. A request is repeated until its time is over, but never a write that may have been applied. Thread-safe.
 */
final class ConsulHttp implements AutoCloseable {

    /**
     * Time for which a server may hold a blocking query. The server adds up to a sixteenth. Some versions of Consul,
     * and many proxies, end a request after 30 seconds.
     */
    private static final Duration WAIT = Duration.ofSeconds(20);

    private static final int IDLE_CONNECTIONS_MAX = 64;
    private static final int IDLE_SECONDS_MAX = 60;

    private final ConsulUrl url;
    private final HttpUrl base;
    private final ConnectionPool connections;
    private final boolean ownsConnections;
    private final Dispatcher running = new Dispatcher();
    private final OkHttpClient writing;
    private final OkHttpClient reading;
    private final OkHttpClient waiting;
    private volatile boolean reached;
    private volatile boolean accepted; // the token, at least once
    private volatile boolean closed;

    /** @param shared the client of the application, whose connections are used; null for own connections */
    ConsulHttp(ConsulUrl url, @Nullable OkHttpClient shared) {
        this.url = url;
        base = HttpUrl.get(
                (url.tls() != null ? "https://" : "http://") + url.hosts().get(0)); // Servers replaces the host
        ownsConnections = shared == null;
        connections = shared == null
                ? new ConnectionPool(IDLE_CONNECTIONS_MAX, IDLE_SECONDS_MAX, TimeUnit.SECONDS)
                : shared.connectionPool();
        Duration each = url.connectTimeout().plus(url.requestTimeout());
        OkHttpClient.Builder builder = (shared == null ? new OkHttpClient() : shared)
                .newBuilder()
                .dispatcher(running)
                .connectionPool(connections)
                .connectTimeout(url.connectTimeout())
                .readTimeout(url.requestTimeout())
                .writeTimeout(url.requestTimeout())
                .callTimeout(each.multipliedBy(url.hosts().size() + 1L))
                .protocols(List.of(Protocol.HTTP_1_1))
                .fastFallback(false) // connects in the caller's thread
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .followSslRedirects(false)
                .addInterceptor(new Servers(url, connections::evictAll))
                .addNetworkInterceptor(ConsulHttp::withoutDelay)
                .addNetworkInterceptor(Servers::noteSent);
        if (url.tls() != null && shared == null) {
            builder.sslSocketFactory(
                    url.tls().context().getSocketFactory(), url.tls().trustManager());
        }
        writing = builder.build();
        // Another server may answer if one hangs, so none gets all the time.
        reading = writing.newBuilder()
                .readTimeout(url.requestTimeout().dividedBy(2))
                .build();
        waiting = writing.newBuilder()
                .readTimeout(WAIT.plus(WAIT.dividedBy(16)).plus(url.requestTimeout()))
                .callTimeout(Duration.ZERO)
                .build();
    }

    /**
     * Switches Nagle's algorithm off, with which the end of a body above 8 KB waits 40 ms for a delayed ACK. A socket factory would miss
     * the connections that an application's client has opened.
     */
    private static Response withoutDelay(Interceptor.Chain chain) throws IOException {
        Objects.requireNonNull(chain.connection()).socket().setTcpNoDelay(true);
        return chain.proceed(chain.request());
    }

    /** Reads a key consistently; null for an absent one. */
    @Nullable
    ConsulEntry read(String key) {
        List<ConsulEntry> entries = get(kv(key), ConsulJson::entries);
        return entries.isEmpty() ? null : entries.get(0);
    }

    /** Reads all keys with this prefix consistently. */
    List<ConsulEntry> readAll(String prefix) {
        return get(kv(prefix).addQueryParameter("recurse", ""), ConsulJson::entries);
    }

    /** Lists all keys with this prefix, or only the keys and folders directly below it. Folders end with a slash. */
    List<String> keys(String prefix, boolean folders) {
        HttpUrl.Builder to = kv(prefix).addQueryParameter("keys", "");
        return get(folders ? to.addQueryParameter("separator", "/") : to, ConsulJson::keys);
    }

    /** Reads in a transaction: consistently, or whatever the server has that considers itself the leader. */
    List<ConsulEntry> read(List<ConsulOperation> operations, boolean consistently) {
        return read(
                request(Transaction.reading(operations, url.place()), consistently),
                response -> parse(response, ConsulJson::results, false));
    }

    /** Writes in a transaction without conditions. Returns the written keys, without values. */
    List<ConsulEntry> put(List<ConsulOperation> operations) {
        return write(operations, response -> parse(response, ConsulJson::results, true));
    }

    /**
     * Writes in a transaction with conditions.
     *
     * @return the written keys, without values; null if a condition failed and nothing was written
     */
    @Nullable
    List<ConsulEntry> putIf(List<ConsulOperation> operations) {
        Optional<List<ConsulEntry>> written = write(
                operations,
                response -> response.code() == ConsulFaults.CONFLICT && !ConsulFaults.isDenied(text(response))
                        ? Optional.empty()
                        : Optional.of(parse(response, ConsulJson::results, true)));
        return written.orElse(null);
    }

    /** Waits for a write to a key with this prefix after an index, then reads all of them. Does not wait for index 0. */
    Reading await(String prefix, long index) {
        HttpUrl.Builder to = kv(prefix).addQueryParameter("recurse", "");
        if (index > 0) {
            to.addQueryParameter("index", String.valueOf(index)).addQueryParameter("wait", WAIT.toSeconds() + "s");
        }
        return send(waiting, new Request.Builder().url(to.build()).build(), false, response -> {
            String at = response.header("X-Consul-Index");
            return new Reading(
                    found(response, ConsulJson::entries),
                    at == null || !at.matches("[0-9]{1,18}") ? 0 : Long.parseLong(at));
        });
    }

    /** The keys with a prefix, and the index from which to wait for the next write. */
    record Reading(List<ConsulEntry> entries, long index) {}

    /** Returns whether the agent runs with {@code -dev}; false if it does not tell, as to a token without {@code agent:read}. */
    boolean isInDevMode() {
        Request request = new Request.Builder()
                .url(base.newBuilder().addPathSegments("v1/agent/self").build())
                .build();
        try {
            return send(reading, request, false, response -> parse(response, ConsulJson::devMode, false));
        } catch (StoreException e) {
            return false;
        }
    }

    /** A reader of a response. */
    @FunctionalInterface
    private interface Receiver<T> {
        T receive(Response response) throws IOException;
    }

    private HttpUrl.Builder kv(String key) {
        return base.newBuilder().addPathSegments("v1/kv/" + key);
    }

    private Request request(Transaction transaction, boolean consistently) {
        HttpUrl.Builder to = base.newBuilder().addPathSegments("v1/txn");
        return new Request.Builder()
                .url(consistently ? consistent(to) : to.build())
                .put(transaction)
                .build();
    }

    private static HttpUrl consistent(HttpUrl.Builder to) {
        return to.addQueryParameter("consistent", "").build();
    }

    private <T> List<T> get(HttpUrl.Builder to, ConsulJson.Parser<List<T>> parser) {
        return read(new Request.Builder().url(consistent(to)).build(), response -> found(response, parser));
    }

    /** Sends a read, and repeats it while another try may succeed. Until a server was reached, a refused connection counts. */
    private <T> T read(Request request, Receiver<T> receiver) {
        ReadRetries.Attempt<T> attempt = remaining -> send(reading, request, false, receiver);
        return reached
                ? ReadRetries.read(url.requestTimeout(), attempt)
                : ReadRetries.open(url.requestTimeout(), attempt);
    }

    /**
     * Sends a write, and repeats it while it is certain that it was not applied, as under a rate limit or during an election. A refused
     * connection is reported at once.
     */
    private <T> T write(List<ConsulOperation> operations, Receiver<T> receiver) {
        // Consistent, since Consul treats a transaction with conditions only as a read.
        Request request = request(Transaction.writing(operations, url.place()), true);
        return ReadRetries.open(url.requestTimeout(), remaining -> send(writing, request, true, receiver));
    }

    private <T> T send(OkHttpClient client, Request request, boolean write, Receiver<T> receiver) {
        checkOpen();
        try (Response response = client.newCall(request).execute()) {
            reached = true;
            accepted |= response.isSuccessful();
            return receiver.receive(response);
        } catch (FailedRequest e) {
            throw closed && !(write && e.sent()) ? closed() : ConsulFaults.none(e, write, reached);
        } catch (IOException e) {
            // The connection broke in the middle of the response.
            String what = url + " gave an answer that broke off or makes no sense: " + e.getMessage();
            throw closed && !write
                    ? closed()
                    : write ? new UnknownOutcomeException(what, e) : new StoreUnavailableException(what, e);
        }
    }

    private <T> List<T> found(Response response, ConsulJson.Parser<List<T>> parser) throws IOException {
        return response.code() == ConsulFaults.NOT_FOUND && response.header("X-Consul-Index") != null
                ? List.of()
                : parse(response, parser, false);
    }

    /** Parses a successful response, and throws the exception for any other. */
    private <T> T parse(Response response, ConsulJson.Parser<T> parser, boolean write) throws IOException {
        if (response.isSuccessful()) {
            return ConsulJson.parse(response.body().charStream(), parser);
        }
        String text = text(response);
        HttpUrl asked = response.request().url();
        HostPort server = new HostPort(asked.host(), asked.port());
        throw accepted && ConsulFaults.isUnknownToken(text)
                ? ConsulFaults.replacedToken(server, text)
                : ConsulFaults.refused(server, response.code(), text, write, url.prefix());
    }

    private static String text(Response response) throws IOException {
        return response.peekBody(ConsulFaults.TEXT_BYTES_MAX).string();
    }

    void checkOpen() {
        if (closed) {
            throw closed();
        }
    }

    private StoreException closed() {
        return new StoreException("this handle of the store " + url + " is closed; open another");
    }

    @Override
    public void close() {
        closed = true;
        abort();
        if (ownsConnections) {
            connections.evictAll();
        }
    }

    /** Cancels all running requests. */
    void abort() {
        running.cancelAll();
    }

    @Override
    public String toString() {
        return url.toString();
    }
}
