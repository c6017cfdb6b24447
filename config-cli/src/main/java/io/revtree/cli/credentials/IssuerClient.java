package io.revtree.cli.credentials;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.revtree.server.Issuer;
import io.revtree.service.net.BoundedHttp;
import io.revtree.service.net.BoundedHttp.Answer;
import io.revtree.service.text.Text;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The shell as a public client of an issuer. Requests go over TLS or to this machine, and follow no redirect.
 *
 * @param url the URL of the issuer
 * @param id the id of the client there
 * @param caFile the file with the authority of the issuer's certificate; null for those that the JVM trusts
 * @param secret the secret that the issuer demands even of a public client; null for none
 * @param takesIdToken whether the server's audience is this client, so that an ID token can stand in for an access token
 */
public record IssuerClient(
        String url,
        String id,
        @Nullable String caFile,
        @Nullable String secret,
        boolean takesIdToken) {

    private static final int CONNECT_MILLIS = 5_000;
    private static final int READ_MILLIS = 30_000;
    private static final int QUOTE_CHARS_MAX = 300;

    /** A token is renewed this early, so that it does not expire on its way. */
    private static final int MARGIN_SECONDS = 10;

    /** Thrown when the issuer answers with an error of OAuth. */
    public static final class RefusedException extends StoreException {
        private static final long serialVersionUID = 1L;

        private final String code;
        private final String problem;

        RefusedException(String problem, String remedy, String code) {
            super(problem + "; " + remedy);
            this.problem = problem;
            this.code = code;
        }

        /** Returns the message without its remedy. */
        String problem() {
            return problem;
        }

        /** Returns the code of the error, such as {@code invalid_grant}. */
        public String code() {
            return code;
        }
    }

    /** Returns a text from an issuer, short and without characters that a terminal would obey. */
    public static String quote(String text) {
        String plain = Text.cell(text).replaceAll("\\p{Cf}", "");
        return plain.length() > QUOTE_CHARS_MAX ? plain.substring(0, QUOTE_CHARS_MAX) + "..." : plain;
    }

    /** Returns the words with which a message names the issuer. */
    public String label() {
        return "the issuer " + quote(url);
    }

    /** Parses an address of the issuer, and refuses one at which others could read a token or a password. */
    public URI address(String text) {
        try {
            URI address = new URI(text);
            if (address.getHost() != null
                    && address.getPort() <= 0xffff
                    && Issuer.isProtected(new URI(text.split("#", 2)[0]))) {
                return address;
            }
        } catch (URISyntaxException e) {
            // The message below covers this.
        }
        throw new StoreException(label() + " has the address " + quote(text)
                + ", which does not protect a login; it needs a URL with https://");
    }

    /** Reads the issuer's description of itself. */
    public IssuerAnswer discover() {
        IssuerAnswer document = send(address(url.replaceFirst("/$", "") + "/.well-known/openid-configuration"), null);
        if (!document.text("issuer").equals(url)) {
            throw new StoreException(label() + " calls itself " + quote(document.text("issuer"))
                    + "; the server's access file must have that URL");
        }
        return document;
    }

    /**
     * Sends a form in the name of the client.
     *
     * @throws RefusedException if the answer is an error
     * @throws StoreUnavailableException if the issuer is away
     */
    public IssuerAnswer post(URI endpoint, Map<String, String> form) {
        return send(endpoint, encoded(form));
    }

    private String encoded(Map<String, String> form) {
        return form.entrySet().stream()
                .map(field -> "&" + field.getKey() + "=" + encoded(field.getValue()))
                .collect(Collectors.joining(
                        "", "client_id=" + encoded(id), secret == null ? "" : "&client_secret=" + encoded(secret)));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    private IssuerAnswer send(URI endpoint, @Nullable String form) {
        try {
            return receive(exchange(endpoint, form));
        } catch (IOException e) {
            String remedy = e instanceof SSLException
                    ? "name its certificate authority with revtree login --issuer-ca FILE"
                    : "try again later, or check HTTPS_PROXY if this network has a proxy";
            throw new StoreUnavailableException(unreachable(e) + "; " + remedy, e);
        }
    }

    private Answer exchange(URI endpoint, @Nullable String form) throws IOException {
        return new BoundedHttp(CONNECT_MILLIS, READ_MILLIS, caFile)
                .send(address(endpoint.toString()), form, Map.of("Accept", "application/json"));
    }

    private String unreachable(IOException fault) {
        return label() + " cannot be reached (" + quote(Text.reason(fault)) + ")";
    }

    private IssuerAnswer receive(Answer response) {
        int status = response.status();
        if (status >= 500) {
            throw new StoreUnavailableException(label() + " answers " + status + "; try again later");
        }
        IssuerAnswer answer = new IssuerAnswer(this, parse(response.text()));
        if (answer.has("error")) {
            String words = errorIn(answer);
            throw new RefusedException(
                    label() + " refuses (" + quote(words) + ")",
                    "check the settings of the client " + quote(id) + " there"
                            + (words.matches("(?s).*(invalid_client|unauthorized_client|client_secret).*")
                                    ? ", or name a public one as shell-client in the server's access file"
                                    : ""),
                    answer.text("error"));
        }
        if (status == 429) {
            throw new StoreUnavailableException(label() + " gets too many requests; try again later");
        }
        if (status / 100 != 2) {
            throw new StoreException(
                    label() + " answers " + status + "; check its URL and its client in the server's access file");
        }
        return answer;
    }

    private static String errorIn(IssuerAnswer answer) {
        return answer.text("error") + (answer.has("error_description") ? ": " + answer.text("error_description") : "");
    }

    /** Returns an empty object for a body that is not a JSON object. The parser's message could quote a token. */
    private static JsonObject parse(String body) {
        try {
            return JsonParser.parseString(body) instanceof JsonObject json ? json : new JsonObject();
        } catch (JsonParseException e) {
            return new JsonObject();
        }
    }

    /**
     * Asks for tokens.
     *
     * @param now the time from which their lifetime counts
     * @throws RefusedException if the issuer gives none
     */
    public Tokens tokens(URI endpoint, Map<String, String> grant, Instant now) {
        IssuerAnswer answer = post(endpoint, grant);
        boolean usesIdToken = takesIdToken && !isForServer(answer.text("access_token"));
        String member = usesIdToken ? "id_token" : "access_token";
        if (usesIdToken && !answer.has(member)) {
            throw new RefusedException(label() + " gives no ID token", "allow its client the scope openid", "");
        }
        String access = answer.text(member);
        if (!GivenToken.TOKEN.matcher(access).matches()) {
            throw answer.wrong(member);
        }
        TokenClaims ofIdToken = usesIdToken ? TokenClaims.of(access) : null;
        long seconds = ofIdToken != null ? ofIdToken.lifetimeSeconds() : answer.seconds("expires_in", 0);
        return new Tokens(
                access,
                seconds > 0 ? now.plusSeconds(seconds - Math.min(MARGIN_SECONDS, seconds / 2)) : null,
                answer.textOrNull("refresh_token"));
    }

    private boolean isForServer(String access) {
        TokenClaims claims = TokenClaims.of(access);
        return claims != null && claims.has("iss", url) && claims.has("aud", id);
    }

    /**
     * Returns new tokens for a refresh token, which stays in use unless the issuer replaces it. Some issuers need the scopes again,
     * and others refuse those that they did not grant.
     */
    Tokens refresh(URI endpoint, String refresh, @Nullable String scope, Instant now) {
        Map<String, String> grant = new HashMap<>(Map.of("grant_type", "refresh_token", "refresh_token", refresh));
        if (scope != null) {
            grant.put("scope", scope);
        }
        try {
            Tokens next = tokens(endpoint, grant, now);
            return new Tokens(next.access(), next.expiry(), Objects.requireNonNullElse(next.refresh(), refresh));
        } catch (RefusedException e) {
            if (scope == null || !e.code.equals("invalid_scope")) {
                throw e;
            }
            return refresh(endpoint, refresh, null, now);
        }
    }

    /** Makes a refresh token worthless. An exception names no remedy, since a logout cannot be repeated. */
    public void revoke(URI endpoint, String refresh) {
        try {
            Answer response = exchange(endpoint, encoded(Map.of("token", refresh, "token_type_hint", "refresh_token")));
            IssuerAnswer answer = new IssuerAnswer(this, parse(response.text()));
            if (answer.has("error")) {
                throw new StoreException(label() + " refuses (" + quote(errorIn(answer)) + ")");
            }
            if (response.status() / 100 != 2) {
                throw new StoreException(label() + " answers " + response.status());
            }
        } catch (IOException e) {
            throw new StoreUnavailableException(unreachable(e), e);
        }
    }
}
