package io.revtree.server.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.revtree.server.Issuer;
import io.revtree.service.net.BoundedHttp;
import io.revtree.service.net.BoundedHttp.Answer;
import io.revtree.store.InvalidStoreUrlException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Blocking requests to an issuer, bounded in time and size. Redirects are not followed. The issuer's files are read for each
 * request, since Kubernetes replaces them. Thread-safe.
 *
 * <p>Nimbus' OAuth SDK would add several jars for two forms and one discovery document.
 */
record IssuerHttp(Issuer issuer) {

    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int DESCRIPTION_CHARS_MAX = 300;
    private static final List<String> CREDENTIALS = List.of("code", "code_verifier", "refresh_token", "client_secret");
    private static final Pattern ERROR_CODE = Pattern.compile("[a-z_]{1,64}");
    private static final Pattern BEARER_TOKEN = Pattern.compile("[!-~]+");

    /** Thrown when the token endpoint refuses a form. The message is for logs, and has no credential. */
    static final class GrantRefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** The error code of OAuth, such as {@code invalid_grant}. */
        final String code;

        GrantRefusedException(String code, String message) {
            super(message);
            this.code = code;
        }
    }

    /**
     * Returns the JSON object at an address.
     *
     * @throws IssuerFault if there is none
     */
    Map<String, Object> get(URI address) {
        return json(address, exchange(address, null, ownToken(address)));
    }

    /**
     * Sends a form to the token endpoint in the name of the client, and returns the JSON object of the answer.
     *
     * @throws GrantRefusedException if the issuer refuses the form
     * @throws IssuerFault if it gives no proper answer
     */
    Map<String, Object> post(URI address, Map<String, String> form) {
        Path secretFile = issuer.clientSecretFile();
        if (secretFile == null) {
            return tokens(address, exchange(address, form, null), form);
        }
        String secret = text(secretFile).replace("\uFEFF", "").strip();
        Map<String, String> withSecret = new HashMap<>(form);
        withSecret.put("client_secret", secret);
        Answer answer = exchange(address, withSecret, null);
        if (answer.status() == 401 || "invalid_client".equals(membersOf(answer).get("error"))) {
            // Some issuers bind a client to one of the two methods, and discovery does not tell which.
            String pair =
                    URLEncoder.encode(String.valueOf(issuer.client()), UTF_8) + ":" + URLEncoder.encode(secret, UTF_8);
            answer = exchange(address, form, "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)));
        }
        return tokens(address, answer, withSecret);
    }

    private Map<String, Object> tokens(URI address, Answer answer, Map<String, String> sent) {
        Map<String, Object> members = membersOf(answer);
        if (answer.status() != 400
                && answer.status() != 401
                && !(answer.status() == 403 && members.containsKey("error"))) {
            return json(address, answer);
        }
        String code = members.isEmpty() ? "the status " + answer.status() : errorCode(members.get("error"));
        String words = Objects.toString(members.get("error_description"), "");
        for (String field : CREDENTIALS) {
            String credential = sent.getOrDefault(field, "");
            words = credential.isEmpty() ? words : words.replace(credential, "***");
        }
        throw new GrantRefusedException(
                code, "the issuer " + issuer.name() + " gives no token: " + code + description(words));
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

    /** Returns the description of an error as it may follow the code in a log. */
    static String description(@Nullable String given) {
        String line = given == null ? "" : given.replaceAll("[^!-~]+", " ").strip();
        return line.isEmpty() ? "" : " (" + line.substring(0, Math.min(line.length(), DESCRIPTION_CHARS_MAX)) + ")";
    }

    private static Map<String, Object> membersOf(Answer answer) {
        try {
            return Objects.requireNonNullElse(JSONObjectUtils.parse(answer.text()), Map.of());
        } catch (ParseException e) {
            return Map.of();
        }
    }

    private Answer exchange(URI address, @Nullable Map<String, String> form, @Nullable String authorization) {
        Map<String, String> headers = new HashMap<>(Map.of("Accept", "application/json, application/jwk-set+json"));
        if (authorization != null) {
            headers.put("Authorization", authorization);
        }
        try {
            return new BoundedHttp(TIMEOUT_MILLIS, TIMEOUT_MILLIS, Objects.toString(issuer.caFile(), null))
                    .send(address, form == null ? null : encode(form), headers);
        } catch (IOException | InvalidStoreUrlException e) {
            throw new IssuerFault(address + ": " + e, e);
        }
    }

    /** Returns the server's own token for the hosts that the settings name. A discovery document cannot send it elsewhere. */
    private @Nullable String ownToken(URI address) {
        Path file = issuer.tokenFile();
        if (file != null && (isSameOrigin(address, issuer.url()) || address.equals(issuer.keysUrl()))) {
            String token = text(file).strip();
            if (!BEARER_TOKEN.matcher(token).matches()) { // the JDK's complaint would quote it
                throw new IssuerFault(file + " does not contain one token");
            }
            return "Bearer " + token;
        }
        return null;
    }

    private static boolean isSameOrigin(URI one, URI other) {
        return Objects.equals(one.getScheme(), other.getScheme())
                && Objects.equals(one.getRawAuthority(), other.getRawAuthority());
    }

    private static String text(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return BoundedHttp.text(in, TIMEOUT_MILLIS);
        } catch (IOException e) {
            throw new IssuerFault(file + " cannot be read: " + e, e);
        }
    }

    private static Map<String, Object> json(URI address, Answer answer) {
        if (answer.status() != 200) {
            throw new IssuerFault(address + " answers with the status " + answer.status());
        }
        return parse(address, answer.text());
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
