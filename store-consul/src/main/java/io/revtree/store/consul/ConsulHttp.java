package io.revtree.store.consul;

import io.revtree.store.HostPort;
import io.revtree.store.ReadRetries;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import okhttp3.ConnectionPool;
import okhttp3.Dispatcher;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.ResponseBody;
import org.jspecify.annotations.Nullable;
import org.kiwiproject.consul.KeyValueClient;
import org.kiwiproject.consul.model.kv.TxResponse;
import org.kiwiproject.consul.model.kv.Value;
import org.kiwiproject.consul.util.Jackson;
import retrofit2.Call;
import retrofit2.Response;
import retrofit2.Retrofit;
import retrofit2.converter.jackson.JacksonConverterFactory;

/**
 * The HTTP client of a store. Requests run in the calling thread. {@link Servers} chooses the server and sends no write twice, and
 * {@link ConsulFaults} makes the exceptions. Reads are repeated until the time of a request is over. Thread-safe.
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
    private final ConnectionPool connections;
    private final boolean ownsConnections;
    private final Dispatcher running = new Dispatcher();
    private final KeyValueClient.Api writing;
    private final KeyValueClient.Api reading;
    private final KeyValueClient.Api waiting;
    private volatile boolean reached;
    private volatile boolean accepted; // the token, at least once
    private volatile boolean closed;

    /** @param shared the client of the application, whose connections are used; null for own connections */
    ConsulHttp(ConsulUrl url, @Nullable OkHttpClient shared) {
        this.url = url;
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
                .addNetworkInterceptor(Servers::noteSent);
        if (url.tls() != null && shared == null) {
            builder.sslSocketFactory(
                    url.tls().context().getSocketFactory(), url.tls().trustManager());
        }
        OkHttpClient client = builder.build();
        writing = api(client);
        // Another server may answer if one hangs, so none gets all the time.
        reading = api(client.newBuilder()
                .readTimeout(url.requestTimeout().dividedBy(2))
                .build());
        waiting = api(client.newBuilder()
                .readTimeout(WAIT.plus(WAIT.dividedBy(16)).plus(url.requestTimeout()))
                .callTimeout(Duration.ZERO)
                .build());
    }

    private KeyValueClient.Api api(OkHttpClient with) {
        HostPort first = url.hosts().get(0); // a placeholder: Servers chooses
        return new Retrofit.Builder()
                .baseUrl((url.tls() != null ? "https://" : "http://") + first + "/v1/")
                .client(with)
                .addConverterFactory(JacksonConverterFactory.create(Jackson.MAPPER))
                .build()
                .create(KeyValueClient.Api.class);
    }

    /** Reads a key consistently; null for an absent one. */
    @Nullable
    Value read(String key) {
        List<Value> values = read(reading.getValue(key, consistent()), this::found);
        return values.isEmpty() ? null : values.get(0);
    }

    /** Reads all keys with this prefix consistently. */
    List<Value> readAll(String prefix) {
        Map<String, Object> query = consistent();
        query.put("recurse", "");
        return read(reading.getValue(prefix, query), this::found);
    }

    /** Lists all keys with this prefix, or only the keys and folders directly below it. Folders end with a slash. */
    List<String> keys(String prefix, boolean folders) {
        Map<String, Object> query = consistent();
        query.put("keys", "");
        if (folders) {
            query.put("separator", "/");
        }
        return read(reading.getKeys(prefix, query), this::found);
    }

    /** Reads in a transaction: consistently, or whatever the server has that considers itself the leader. */
    List<Value> read(List<ConsulOperation> operations, boolean consistently) {
        return read(
                reading.performTransaction(
                        Transaction.reading(operations, url.place()), consistently ? consistent() : Map.of()),
                response -> {
                    if (!response.isSuccessful()) {
                        throw refused(response, false);
                    }
                    return values(body(response, false));
                });
    }

    /** Writes in a transaction without conditions. Returns the written keys, without values. */
    List<Value> put(List<ConsulOperation> operations) {
        Response<TxResponse> response = transact(operations);
        if (response.isSuccessful()) {
            return values(body(response, true));
        }
        throw refused(response, true);
    }

    /**
     * Writes in a transaction with conditions.
     *
     * @return the written keys, without values; null if a condition failed and nothing was written
     */
    @Nullable
    List<Value> putIf(List<ConsulOperation> operations) {
        Response<TxResponse> response = transact(operations);
        if (response.isSuccessful()) {
            return values(body(response, true));
        }
        String text = text(response);
        if (response.code() == ConsulFaults.CONFLICT && !ConsulFaults.isDenied(text)) {
            return null;
        }
        throw refused(response, text, true);
    }

    private Response<TxResponse> transact(List<ConsulOperation> operations) {
        // Consistent, since Consul treats a transaction with conditions only as a read.
        return send(writing.performTransaction(Transaction.writing(operations, url.place()), consistent()), true);
    }

    /** Waits for a write to a key with this prefix after an index, then reads all of them. Does not wait for index 0. */
    Reading await(String prefix, long index) {
        Map<String, Object> query = new HashMap<>();
        query.put("recurse", "");
        if (index > 0) {
            query.put("index", index);
            query.put("wait", WAIT.toSeconds() + "s");
        }
        Response<List<Value>> response = send(waiting.getValue(prefix, query), false);
        List<Value> values = found(response);
        String at = response.headers().get("X-Consul-Index");
        return new Reading(values, at == null || !at.matches("[0-9]{1,18}") ? 0 : Long.parseLong(at));
    }

    /** The keys with a prefix, and the index from which to wait for the next write. */
    record Reading(List<Value> values, long index) {}

    /** Sends a read, and repeats it while another try may succeed. Until a server was reached, a refused connection counts. */
    private <T, R> R read(Call<T> call, Function<Response<T>, R> result) {
        ReadRetries.Attempt<R> attempt = remaining -> result.apply(send(call.clone(), false));
        return reached
                ? ReadRetries.read(url.requestTimeout(), attempt)
                : ReadRetries.open(url.requestTimeout(), attempt);
    }

    private <T> Response<T> send(Call<T> call, boolean write) {
        checkOpen();
        try {
            Response<T> response = call.execute();
            reached = true;
            accepted |= response.isSuccessful();
            return response;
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

    private <T> List<T> found(Response<List<T>> response) {
        if (response.isSuccessful()) {
            return body(response, false);
        }
        if (response.code() == ConsulFaults.NOT_FOUND && response.headers().get("X-Consul-Index") != null) {
            return List.of();
        }
        throw refused(response, false);
    }

    private <T> T body(Response<T> response, boolean write) {
        T body = response.body();
        if (body == null) {
            throw refused(response, "an empty answer", write);
        }
        return body;
    }

    private static List<Value> values(TxResponse response) {
        return response.results().stream()
                .flatMap(result -> result.values().stream())
                .toList();
    }

    private StoreException refused(Response<?> response, boolean write) {
        return refused(response, text(response), write);
    }

    private StoreException refused(Response<?> response, String text, boolean write) {
        var asked = response.raw().request().url();
        HostPort server = new HostPort(asked.host(), asked.port());
        return accepted && ConsulFaults.isUnknownToken(text)
                ? ConsulFaults.replacedToken(server, text)
                : ConsulFaults.refused(server, response.code(), text, write, url.prefix());
    }

    private static String text(Response<?> response) {
        try (ResponseBody body = response.errorBody()) {
            if (body == null) {
                return "";
            }
            body.source().request(ConsulFaults.TEXT_BYTES_MAX);
            var buffer = body.source().getBuffer();
            return buffer.readUtf8(Math.min(buffer.size(), ConsulFaults.TEXT_BYTES_MAX));
        } catch (IOException e) {
            return "";
        }
    }

    private static Map<String, Object> consistent() {
        Map<String, Object> query = new HashMap<>();
        query.put("consistent", "");
        return query;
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
