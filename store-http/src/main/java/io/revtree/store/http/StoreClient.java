package io.revtree.store.http;

import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to a server, each once. Thread-safe.
 *
 * @param shown the URL of the store for messages, without secrets
 */
record StoreClient(HttpClient http, URI base, @Nullable String token, Duration requestTimeout, String shown) {

    /** The limit that nginx has by default. A proxy can close the connection before its refusal is read. */
    private static final int LARGE_BYTES = 1 << 20;

    /** {@code sendAsync} would answer in the common pool, which may be busy, and which starts a thread for each task on two cores. */
    private static final ExecutorService SENDERS = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "revtree-store-request");
        thread.setDaemon(true);
        return thread;
    });

    /** Writes the body of a request. */
    @FunctionalInterface
    interface Body {
        void write(DataOutputStream out) throws IOException;
    }

    /**
     * Sends a request.
     *
     * @param timeout for sending it, and for the answer to begin
     * @param silenceMax how long the answer may pause
     * @return the response after its first byte; the caller closes it
     * @throws StoreUnavailableException if no server took the request, or its store is not available
     * @throws UnknownOutcomeException if it may have been carried out, also for a read
     */
    DataInputStream send(StoreRoute operation, Body body, Duration timeout, Duration silenceMax) {
        byte[] bytes = bytes(body);
        HttpRequest.Builder request = HttpRequest.newBuilder(base.resolve(operation.segment()))
                .header("Content-Type", "application/octet-stream")
                .POST(BodyPublishers.ofByteArray(bytes));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        try {
            return exchange(request.build(), timeout, new TimedBody(silenceMax));
        } catch (ConnectException | HttpConnectTimeoutException e) {
            throw new StoreUnavailableException(
                    shown + " cannot be reached; start revtree serve there, or correct the host and port", e);
        } catch (IOException e) {
            String hint = bytes.length > LARGE_BYTES
                    ? "; if this repeats, check that proxies and requestTimeout allow for a request of " + bytes.length
                            + " bytes"
                    : "";
            throw new UnknownOutcomeException(shown + " gave no answer: " + e + hint, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnknownOutcomeException(shown + ": interrupted while waiting for the answer", e);
        }
    }

    private static byte[] bytes(Body body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            body.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new IllegalStateException(e); // memory does not fail like this
        }
        return bytes.toByteArray();
    }

    /** Sends a request, reads the first byte of its response, and closes the response unless that says that the request has succeeded. */
    private DataInputStream exchange(HttpRequest request, Duration timeout, TimedBody body)
            throws IOException, InterruptedException {
        DataInputStream in = new DataInputStream(body);
        try {
            HttpResponse<InputStream> response = awaitHeaders(request, timeout, body);
            if (ForeignResponse.is(response)) {
                throw ForeignResponse.of(response, shown);
            }
            int code = in.readUnsignedByte();
            if (code != StoreFrames.OK) {
                RuntimeException fault = readFault(code, in);
                in.transferTo(OutputStream.nullOutputStream()); // so that the connection stays
                throw fault;
            }
            return in;
        } catch (IOException | InterruptedException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    /** Waits for the headers of a response. The timeout of a request cannot do that: since Java 26, it ends the body too. */
    private HttpResponse<InputStream> awaitHeaders(HttpRequest request, Duration timeout, TimedBody body)
            throws IOException, InterruptedException {
        Future<HttpResponse<InputStream>> sending = SENDERS.submit(() -> http.send(request, head -> body));
        try {
            return sending.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw new HttpTimeoutException("request timed out");
        } finally {
            sending.cancel(true); // an interrupted send closes its connection
        }
    }

    private static RuntimeException readFault(int code, DataInputStream in) throws IOException {
        String message = StoreFrames.readText(in);
        return switch (code) {
            case StoreFrames.UNAVAILABLE -> new StoreUnavailableException(message);
            case StoreFrames.UNKNOWN_OUTCOME ->
                in.read() == StoreFrames.UNACKNOWLEDGED
                        ? new UnacknowledgedWriteException(message, null)
                        : new UnknownOutcomeException(message, null);
            case StoreFrames.INVALID -> new IllegalArgumentException(message);
            default -> new StoreException(message);
        };
    }
}
