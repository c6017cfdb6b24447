package io.revtree.server.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.revtree.server.Issuer;
import io.revtree.server.transport.Refusal;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/**
 * Blocking requests to an issuer, bounded in time and size. Redirects are not followed. The issuer's files are read for each
 * request, since Kubernetes replaces them. Thread-safe.
 */
record IssuerHttp(Issuer issuer) {

    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern ERROR_CODE = Pattern.compile("[a-z_]{1,64}");
    private static final Pattern BEARER_TOKEN = Pattern.compile("[!-~]+");

    private record Answer(int status, String text) {}

    /**
     * Returns the JSON object at an address.
     *
     * @throws IssuerFault if there is none
     */
    Map<String, Object> get(URI address) {
        return json(address, exchange(address, null));
    }

    /**
     * Sends a form to the token endpoint, and returns the JSON object of the answer.
     *
     * @throws Refusal if the issuer refuses the form
     * @throws IssuerFault if it gives no proper answer
     */
    Map<String, Object> post(URI address, Map<String, String> form) {
        Answer answer = exchange(address, form);
        if (answer.status == 400 || answer.status == 401) {
            throw new Refusal(
                    Refusal.Reason.UNAUTHENTICATED,
                    "the issuer " + issuer.name() + " gives no token: " + errorIn(answer));
        }
        return json(address, answer);
    }

    /** Returns the JSON object in a file. */
    static Map<String, Object> read(Path file) {
        return parse(file, text(file));
    }

    /** Returns a form as a query or a body. */
    static String encode(Map<String, String> form) {
        return form.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    /** Returns an error code of OAuth as it may stand in a log. */
    static String errorCode(@Nullable Object given) {
        return given instanceof String code && ERROR_CODE.matcher(code).matches() ? code : "an unknown error";
    }

    private static String errorIn(Answer answer) {
        try {
            return errorCode(JSONObjectUtils.parse(answer.text).get("error"));
        } catch (ParseException e) {
            return "the status " + answer.status;
        }
    }

    private Answer exchange(URI address, @Nullable Map<String, String> form) {
        try {
            HttpURLConnection connection = open(address);
            try {
                if (form == null) {
                    authorize(connection, address);
                } else {
                    send(connection, encode(form).getBytes(UTF_8));
                }
                int status = connection.getResponseCode();
                try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                    return new Answer(status, in == null ? "" : text(in));
                }
            } finally {
                connection.disconnect();
            }
        } catch (IOException | InvalidStoreUrlException e) {
            throw new IssuerFault(address + ": " + e, e);
        }
    }

    private HttpURLConnection open(URI address) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setRequestProperty("Accept", "application/json, application/jwk-set+json");
        Path authorities = issuer.caFile();
        if (authorities != null && connection instanceof HttpsURLConnection tls) {
            StoreUrl files = StoreUrl.parse("https://localhost?ca=" + StoreUrl.encode(authorities.toString()));
            tls.setSSLSocketFactory(TlsSettings.of(files).context().getSocketFactory());
        }
        return connection;
    }

    /** Adds the server's own token for the hosts that the settings name. A discovery document cannot send it elsewhere. */
    private void authorize(HttpURLConnection connection, URI address) {
        Path file = issuer.tokenFile();
        if (file != null && (isSameOrigin(address, issuer.url()) || address.equals(issuer.keysUrl()))) {
            String token = text(file).strip();
            if (!BEARER_TOKEN.matcher(token).matches()) { // the JDK's complaint would quote it
                throw new IssuerFault(file + " does not contain one token");
            }
            connection.setRequestProperty("Authorization", "Bearer " + token);
        }
    }

    private static boolean isSameOrigin(URI one, URI other) {
        return Objects.equals(one.getScheme(), other.getScheme())
                && Objects.equals(one.getRawAuthority(), other.getRawAuthority());
    }

    private static void send(HttpURLConnection connection, byte[] body) throws IOException {
        connection.setRequestMethod("POST");
        connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
        }
    }

    private static String text(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return text(in);
        } catch (IOException e) {
            throw new IssuerFault(file + " cannot be read: " + e, e);
        }
    }

    private static String text(InputStream in) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] part = new byte[8_192];
        for (int count = in.read(part); count >= 0; count = in.read(part)) {
            all.write(part, 0, count);
            if (all.size() > BYTES_MAX || System.nanoTime() - deadline > 0) {
                throw new IOException("the content is larger than 1 MiB, or arrives too slowly");
            }
        }
        return all.toString(UTF_8);
    }

    private static Map<String, Object> json(URI address, Answer answer) {
        if (answer.status != 200) {
            throw new IssuerFault(address + " answers with the status " + answer.status);
        }
        return parse(address, answer.text);
    }

    private static Map<String, Object> parse(Object place, String text) {
        try {
            Map<String, Object> json = JSONObjectUtils.parse(text);
            if (json == null) {
                throw new ParseException("null", 0);
            }
            return json;
        } catch (ParseException e) {
            throw new IssuerFault(place + " does not have a JSON object", e);
        }
    }
}
