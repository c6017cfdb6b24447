package io.revtree.client;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The HTTP client of the watches that trust the same authorities. Its thread ends once it is garbage. Thread-safe. */
final class LiveConnector {
    private static final int TEXT_BYTES_MAX = 16 << 10;
    private static final Pattern DETAIL = Pattern.compile("\"detail\":\\s*\"((?:[^\"\\\\]|\\\\.){0,500}+)");

    /** The member that a problem has if a node is missing, and lacks if the route is. Within a JSON string, the quotes would be escaped. */
    private static final Pattern PATH_MEMBER = Pattern.compile("\"path\":");

    private final @Nullable Path caFile;
    private @Nullable HttpClient http;
    private long caModifiedMillis;

    LiveConnector(@Nullable Path caFile) {
        this.caFile = caFile;
    }

    /** Returns the same client until the CA file changes, as it does with each renewal of a self-signed certificate. */
    private synchronized HttpClient http() throws IOException {
        long modified = caFile == null ? 0 : caFile.toFile().lastModified();
        if (http == null || modified != caModifiedMillis) {
            // HTTP/2 would use a silent connection again. No task blocks, so the client needs no pool of threads.
            var builder =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(Runnable::run);
            http = (caFile == null ? builder : builder.sslContext(trusting(caFile))).build();
            caModifiedMillis = modified;
        }
        return http;
    }

    private static SSLContext trusting(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                authorities.setCertificateEntry("ca" + authorities.size(), each);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(authorities);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException("the CA file " + file + " must have certificates in PEM: " + e, e);
        }
    }

    /**
     * Feeds the frames of a node to a body, which the caller closes in any case. Any other response is an exception that names the
     * remedy.
     */
    void open(ClientSettings settings, String server, String path, LiveBody frames)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(settings.uri(server, path));
        if (settings.tokenFile != null) {
            request.header("Authorization", "Bearer " + token(settings.tokenFile));
        }
        try (LiveBody other = new LiveBody(settings.timeout, new Semaphore(0), LiveConnector::bounded)) {
            ResponseInfo head = send(request.build(), settings.timeout, begun -> isLive(begun) ? frames : other);
            if (!isLive(head)) {
                IOException end = type(head).startsWith("application/problem+json") ? other.await(() -> {}) : null;
                throw new IOException(
                        refusal(head.statusCode(), type(head), other.unparsed().toStringUtf8()), end);
            }
        } catch (ConnectException | TimeoutException e) {
            throw new IOException("no server answers; check the URL, and that the server runs", e);
        } catch (SSLException e) {
            throw new IOException("TLS has failed (" + e.getMessage() + "); name a private authority with caFile", e);
        }
    }

    /** Waits for the headers of a response. The timeout of a request cannot do that: since Java 26, it ends the body too. */
    private ResponseInfo send(HttpRequest request, Duration timeout, Function<ResponseInfo, LiveBody> body)
            throws IOException, InterruptedException, TimeoutException {
        CompletableFuture<ResponseInfo> head = new CompletableFuture<>();
        CompletableFuture<?> exchange = http().sendAsync(request, begun -> {
            head.complete(begun);
            return BodySubscribers.fromSubscriber(body.apply(begun));
        });
        var _ = exchange.exceptionally(fault -> {
            head.completeExceptionally(fault);
            return null;
        });
        try {
            return head.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        } catch (TimeoutException | InterruptedException e) {
            exchange.cancel(true);
            throw e;
        }
    }

    private static boolean isLive(ResponseInfo head) {
        return head.statusCode() == 200 && type(head).startsWith("application/vnd.revtree.live");
    }

    private static String type(ResponseInfo head) {
        return head.headers().firstValue("Content-Type").orElse("no content type");
    }

    private static ByteString bounded(ByteString text) throws IOException {
        if (text.size() > TEXT_BYTES_MAX) {
            throw new IOException("the response is too long");
        }
        return text;
    }

    private static String token(Path file) throws IOException {
        String token;
        try (InputStream in = Files.newInputStream(file)) {
            // A token is ASCII, so UTF-16 and byte order marks add only bytes that it cannot have.
            token = new String(in.readNBytes(TEXT_BYTES_MAX), StandardCharsets.ISO_8859_1);
            token = token.replaceAll("^[\\xEF\\xBB\\xBF\\xFE\\xFF]+|\\x00", "").strip();
        } catch (IOException e) {
            throw new IOException("the token file " + file + " cannot be read: " + e, e);
        }
        if (!token.matches("[!-~]+")) { // the JDK's own refusal would quote the token
            throw new IOException("the token file " + file + " must have one token and nothing else");
        }
        return token;
    }

    static String refusal(int status, String type, String problem) {
        Matcher detail = DETAIL.matcher(problem);
        if (!detail.find()) {
            return "the response (" + status + ", " + type + ") is not from Revtree; check the URL and any proxy";
        }
        if (status == 404 && !PATH_MEMBER.matcher(problem).find()) {
            return "the server has no live values at this URL; correct the URL's path";
        }
        return detail.group(1).replaceAll("\\\\([\"\\\\])", "$1") + " (" + status + ")";
    }
}
