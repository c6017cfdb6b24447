package io.revtree.service.client;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import io.revtree.service.json.BinaryValues;
import io.revtree.service.net.HttpsProxy;
import io.revtree.service.operation.Operation;
import io.revtree.service.operation.OperationType;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sender of requests to one server. A write is repeated only if its token was refused, and no redirect is followed. It uses {@link HttpURLConnection},
 * which starts in a fraction of the time of {@code java.net.http}. Thread-safe.
 */
final class Connection {

    /** The greatest answer or event that is read into memory, where its text and its values need room too. */
    static final int ANSWER_BYTES_MAX =
            (int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 4);

    /** A body up to this size fits the buffers of a socket, so sending it never waits for the server. */
    private static final int SMALL_BODY_BYTES = 1 << 14;

    /** The body limit that nginx has by default. A proxy can close the connection before its refusal is read. */
    private static final int LARGE_BODY_BYTES = 1 << 20;

    /** A reader of a successful response. */
    @FunctionalInterface
    interface Receiver<T> {
        T receive(HttpURLConnection response) throws IOException;
    }

    private final ServerUrl address;
    private final Credentials credentials;
    private final Answers answers;
    private final Refusals refusals;

    Connection(ServerUrl address, Credentials credentials, Answers answers) {
        this.address = address;
        this.credentials = credentials;
        this.answers = answers;
        this.refusals = new Refusals(address.base(), answers);
    }

    /** Sends a request, and reads the JSON object of its answer. */
    <T> T json(ApiRequest request, Function<JsonObject, T> read) {
        return send(request, "application/json", response -> read.apply(answers.parse(text(body(response)))));
    }

    /** Lets the server run an operation, and returns its answer. */
    @SuppressWarnings("unchecked") // the class is the operation's type argument
    <A extends Record> A call(Operation<A> operation) {
        Class<A> type = (Class<A>) new OperationType(operation.getClass()).answer();
        return type.equals(Operation.NoContent.class)
                ? send(ApiRequest.of(operation), "application/json", response -> type.cast(new Operation.NoContent()))
                : json(ApiRequest.of(operation), answer -> answers.read(type, answer));
    }

    /**
     * Sends a request.
     *
     * @param type the media type of the answer, if that has content
     * @throws StoreUnavailableException if there is no answer, and nothing was changed
     * @throws UnknownOutcomeException if there is no answer to a write
     */
    <T> T send(ApiRequest request, String type, Receiver<T> receiver) {
        String token = credentials.token();
        try {
            return sendWith(token, request, type, receiver);
        } catch (Refusals.NoLogin first) {
            if (token == null || !credentials.renew(token)) {
                throw withoutLogin(token, first);
            }
        }
        String renewed = credentials.token();
        try {
            return sendWith(renewed, request, type, receiver); // A request that was not let in has changed nothing.
        } catch (Refusals.NoLogin second) {
            throw withoutLogin(renewed, second);
        }
    }

    private StoreException withoutLogin(@Nullable String token, Refusals.NoLogin refusal) {
        return new StoreException(
                address.base() + " " + credentials.refusal(token, String.valueOf(refusal.getMessage())));
    }

    private <T> T sendWith(@Nullable String token, ApiRequest request, String type, Receiver<T> receiver) {
        byte[] body = request.body();
        HttpURLConnection http = connect(token, request, type, body.length);
        try {
            if (http.getDoOutput()) {
                write(body, http);
            }
            int status = status(http);
            boolean isEmpty = status == 204 || status == 304;
            if (!isEmpty && (status / 100 != 2 || !Refusals.type(http).startsWith(type))) {
                throw refusals.of(request, status, http);
            }
            return receiver.receive(http);
        } catch (IOException e) {
            http.disconnect();
            String hint = body.length > LARGE_BODY_BYTES
                    ? "; if this repeats, check that the server and its proxies take a request of " + body.length
                            + " bytes"
                    : "";
            throw lost(request, "gave no whole answer (" + reason(e) + ")" + hint, e);
        } catch (JsonParseException
                | IllegalStateException
                | IllegalArgumentException
                | UnsupportedOperationException
                | DateTimeException e) {
            http.disconnect();
            throw lost(request, "did not answer like Revtree; check the host, port and path", e);
        }
    }

    private StoreException lost(ApiRequest request, String problem, Exception cause) {
        String message = address.base() + " " + problem;
        return request.isWrite()
                ? Refusals.unknownOutcome(message, cause)
                : new StoreUnavailableException(message, cause);
    }

    HttpURLConnection connect(@Nullable String token, ApiRequest request, String type, int bodyBytes) {
        try {
            return HttpsProxy.ofProcess().connect(URI.create(address.base() + request.target()), http -> {
                if (http instanceof HttpsURLConnection secure) {
                    secure.setSSLSocketFactory(address.tls());
                }
                http.setRequestMethod(request.method());
                http.setInstanceFollowRedirects(false);
                http.setConnectTimeout((int) address.connectTimeout().toMillis());
                http.setReadTimeout(
                        request.hasTimeout() ? (int) address.requestTimeout().toMillis() : 0);
                http.setRequestProperty("Accept", type);
                http.setRequestProperty(BinaryValues.HEADER, BinaryValues.FORM);
                http.setRequestProperty(
                        BinaryValues.KNOWN_HEADER, answers.schemas().ids());
                if (token != null) {
                    http.setRequestProperty("Authorization", "Bearer " + token);
                }
                request.headers().forEach(http::setRequestProperty);
                if (!request.method().equals("GET")) {
                    http.setDoOutput(true);
                    http.setFixedLengthStreamingMode(
                            bodyBytes); // in any other mode, the JDK repeats a request without an answer
                }
            });
        } catch (SSLException e) {
            throw new StoreUnavailableException(
                    address.base() + " cannot be reached over TLS (" + reason(e)
                            + "); check that it has TLS, and name its"
                            + " certificate authority with ?ca=FILE, or a client certificate with &cert=FILE&key=FILE",
                    e);
        } catch (IOException e) {
            throw new StoreUnavailableException(
                    address.base() + " cannot be reached (" + reason(e)
                            + "); start revtree serve there, or correct the host and port",
                    e);
        }
    }

    /** Sends a body. A socket has no time-out for that, so another thread sends a large one. */
    void write(byte[] body, HttpURLConnection http) throws IOException {
        FutureTask<Boolean> sending = new FutureTask<>(() -> {
            try (OutputStream out = http.getOutputStream()) {
                out.write(body);
            }
            return true;
        });
        if (body.length <= SMALL_BODY_BYTES) {
            sending.run();
        } else {
            startDaemon("revtree-request", sending);
        }
        try {
            var _ = sending.get(
                    address.requestTimeout().toMillis() * (1 + body.length / LARGE_BODY_BYTES), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(reason(Objects.requireNonNullElse(e.getCause(), e)), e);
        } catch (TimeoutException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            startDaemon("revtree-request", http::disconnect); // over TLS, that waits for the sending thread
            throw Refusals.unknownOutcome(address.base() + " did not take the request in time", e);
        }
    }

    static int status(HttpURLConnection http) throws IOException {
        try {
            return http.getResponseCode();
        } catch (HttpRetryException e) { // the JDK wants to repeat the request with a password
            return e.responseCode();
        }
    }

    /** Returns the body of a response. The JDK's own stream ends without a fault before the announced length. */
    static InputStream body(HttpURLConnection response) throws IOException {
        return new FilterInputStream(response.getInputStream()) {
            private long missing = response.getContentLengthLong();

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = in.read(bytes, offset, length);
                if (count < 0 && missing > 0) {
                    throw new EOFException("it broke off");
                }
                missing -= Math.max(count, 0);
                return count;
            }
        };
    }

    /** Reads a whole answer, and closes it. */
    static String text(InputStream answer) throws IOException {
        try (answer) {
            byte[] bytes = answer.readNBytes(ANSWER_BYTES_MAX);
            if (answer.read() >= 0) {
                throw tooLong();
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    static IOException tooLong() {
        return new IOException("it is too long for this program; read smaller parts, or give the JVM more memory");
    }

    static String reason(Throwable fault) {
        return Objects.requireNonNullElse(fault.getMessage(), fault.getClass().getSimpleName());
    }

    static void startDaemon(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }
}
