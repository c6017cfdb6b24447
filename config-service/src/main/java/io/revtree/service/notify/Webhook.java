package io.revtree.service.notify;

import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.service.net.HttpsProxy;
import io.revtree.service.notify.EventReceiver.Answer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP endpoint, which gets events signed as Standard Webhooks says. Thread-safe.
 *
 * @param url its path and query can be secret
 * @param keys each gives a signature
 * @param page the URL of the web interface, without a slash at the end
 * @param timeout the limit for a whole exchange
 */
public record Webhook(URI url, List<SecretKey> keys, boolean isSlack, URI page, Duration timeout)
        implements EventReceiver.Endpoint {

    private static final String HMAC = "HmacSHA256";
    private static final String PREFIX = "whsec_";

    /** A wrong header must not silence alarms for long. */
    private static final long PAUSE_SECONDS_MAX = 15 * 60;

    /** Slack allows one message a second. */
    private static final long SLACK_PAUSE_SECONDS = 1;

    /** Parses a secret, or throws an {@link IllegalArgumentException} that does not quote it. */
    public static SecretKey key(String secret) {
        try {
            byte[] bytes =
                    Base64.getDecoder().decode(secret.startsWith(PREFIX) ? secret.substring(PREFIX.length()) : "");
            if (bytes.length >= 24 && bytes.length <= 64) {
                return new SecretKeySpec(bytes, HMAC);
            }
        } catch (IllegalArgumentException e) {
            // Its message quotes a character.
        }
        throw new IllegalArgumentException(
                "a secret is whsec_ and 24 to 64 bytes in base64; make one with echo whsec_$(openssl rand -base64 32)");
    }

    @Override
    public Answer send(String id, Notification event) throws IOException {
        String body = (isSlack ? event.toSlack(page) : event.toJson(page)).toString();
        AtomicReference<@Nullable HttpURLConnection> connection = new AtomicReference<>();
        // The timeouts of a connection bound neither the search for a host nor an answer that trickles.
        FutureTask<Answer> exchange = new FutureTask<>(() -> post(id, body, connection::set));
        SystemCalls.daemon(exchange, "revtree-webhook").start();
        try {
            return exchange.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException(this + " has not answered within " + timeout.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(this + ": " + String.valueOf(e.getCause()).replace(url.toString(), toString()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the server stops", e);
        } finally {
            exchange.cancel(true);
            Optional.ofNullable(connection.get()).ifPresent(HttpURLConnection::disconnect);
        }
    }

    /** Returns the answer, whose body is never read. */
    private Answer post(String id, String body, Consumer<HttpURLConnection> opened)
            throws IOException, GeneralSecurityException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        String timestamp = String.valueOf(Instant.now().getEpochSecond());
        String signatures = signatures(id + "." + timestamp + "." + body);
        HttpURLConnection http = HttpsProxy.ofProcess().connect(url, request -> {
            opened.accept(request);
            request.setRequestMethod("POST");
            request.setDoOutput(true);
            request.setFixedLengthStreamingMode(bytes.length);
            request.setInstanceFollowRedirects(false);
            request.setConnectTimeout((int) timeout.toMillis() / 3); // leaves time to go round a dead proxy
            request.setReadTimeout((int) timeout.toMillis() * 2);
            request.setRequestProperty("User-Agent", "revtree");
            request.setRequestProperty("Connection", "close");
            request.setRequestProperty("Content-Type", "application/json");
            request.setRequestProperty("webhook-id", id);
            request.setRequestProperty("webhook-timestamp", timestamp);
            if (!signatures.isEmpty()) {
                request.setRequestProperty("webhook-signature", signatures);
            }
        });
        if (Thread.currentThread().isInterrupted()) {
            http.disconnect();
            throw new IOException("the connection has come too late");
        }
        try (OutputStream out = http.getOutputStream()) {
            out.write(bytes);
        }
        int status = http.getResponseCode();
        long seconds = status / 100 == 2 ? 0 : Math.min(retryAfterSeconds(http), PAUSE_SECONDS_MAX);
        return new Answer(status, Duration.ofSeconds(Math.max(seconds, isSlack ? SLACK_PAUSE_SECONDS : 0)));
    }

    /** A date counts by the receiver's own clock, if it tells that. The result is not positive for a missing or malformed header. */
    private static long retryAfterSeconds(HttpURLConnection http) {
        String header = http.getHeaderField("Retry-After");
        if (header != null && header.matches("\\d+(\\.\\d+)?")) {
            return (long) Math.ceil(Double.parseDouble(header));
        }
        long nowMillis = http.getHeaderFieldDate("Date", Instant.now().toEpochMilli());
        return (long) Math.ceil((http.getHeaderFieldDate("Retry-After", nowMillis) - nowMillis) / 1000.0);
    }

    private String signatures(String content) throws GeneralSecurityException {
        StringJoiner all = new StringJoiner(" ");
        for (SecretKey key : keys) {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            all.add("v1," + Base64.getEncoder().encodeToString(mac.doFinal(content.getBytes(StandardCharsets.UTF_8))));
        }
        return all.toString();
    }

    @Override
    public String toString() {
        return url.getScheme() + "://" + url.getRawAuthority();
    }
}
