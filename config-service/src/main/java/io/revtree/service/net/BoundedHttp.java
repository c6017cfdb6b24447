package io.revtree.service.net;

import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/**
 * Blocking HTTP requests whose answers are bounded in time and size. Redirects are not followed. Thread-safe.
 *
 * @param connectMillis the time for a connection
 * @param readMillis the time for the beginning of an answer, and again for its body
 * @param caFile the file with the authorities of certificates, which is read for each request; null for those that the JVM trusts
 */
public record BoundedHttp(
        int connectMillis, int readMillis, @Nullable String caFile) {

    private static final int BYTES_MAX = 1 << 20;

    /** The status and the body of a response. */
    public record Answer(int status, String text) {}

    /** Sends a POST with an encoded form, or a GET if that is null. */
    public Answer send(URI address, @Nullable String form, Map<String, String> headers) throws IOException {
        HttpURLConnection http = HttpsProxy.ofProcess().connect(address, opened -> {
            if (form != null) {
                opened.setRequestMethod("POST");
                opened.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
                opened.setDoOutput(true);
            }
            headers.forEach(opened::setRequestProperty);
            opened.setConnectTimeout(connectMillis);
            opened.setReadTimeout(readMillis);
            opened.setInstanceFollowRedirects(false);
            opened.setUseCaches(false);
            if (caFile != null && opened instanceof HttpsURLConnection tls) {
                StoreUrl files = StoreUrl.parse("https://issuer?ca=" + StoreUrl.encode(caFile));
                tls.setSSLSocketFactory(TlsSettings.of(files).context().getSocketFactory());
            }
        });
        try {
            if (form != null) {
                try (OutputStream out = http.getOutputStream()) {
                    out.write(form.getBytes(StandardCharsets.UTF_8));
                }
            }
            int status = http.getResponseCode();
            try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
                return new Answer(status, in == null ? "" : text(in, readMillis));
            }
        } finally {
            http.disconnect();
        }
    }

    /** Reads a text of at most 1 MiB within a time. */
    public static String text(InputStream in, int millisMax) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] part = new byte[8_192];
        for (int count = in.read(part); count >= 0; count = in.read(part)) {
            all.write(part, 0, count);
            if (all.size() > BYTES_MAX || System.nanoTime() - deadline > 0) {
                throw new IOException("the content is larger than 1 MiB, or arrives too slowly");
            }
        }
        return all.toString(StandardCharsets.UTF_8);
    }
}
