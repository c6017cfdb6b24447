package io.revtree.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.opts.AllowWeakRSAKey;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * OpenID Connect issuer on this machine, with discovery, keys, the code flow with PKCE, the device flow and refresh tokens,
 * each of which works once. It asks for no password: a test says who logs in. Thread-safe.
 */
public final class TestIssuer implements AutoCloseable {

    public static final String AUDIENCE = "revtree";
    public static final String CLIENT = "revtree-login";
    public static final String SHELL_CLIENT = "revtree-shell";
    public static final Duration LIFETIME = Duration.ofMinutes(5);

    public static final String DISCOVERY = "/.well-known/openid-configuration";
    public static final String KEYS = "/keys";
    public static final String TOKEN = "/token";

    private final HttpServer http;
    private final URI url;
    private final InstantSource time;
    private final List<JWK> keys = new ArrayList<>();
    private final Map<String, List<String>> groups = new HashMap<>();
    private final Map<String, Code> codes = new HashMap<>();
    private final Map<String, String> refreshTokens = new HashMap<>();
    private final Map<String, Device> devices = new HashMap<>();
    private final Map<String, Integer> requests = new HashMap<>();
    private final Map<String, Consumer<Map<String, Object>>> edits = new HashMap<>();
    private Consumer<Map<String, Object>> idTokenEdit = claims -> {};
    private Function<Map<String, String>, String> objection = form -> "";
    private Duration ahead = Duration.ZERO;
    private @Nullable String user;
    private @Nullable String demandedToken;
    private boolean isAway;
    private boolean hangs;
    private boolean showsLink;
    private boolean deniesDevices;
    private boolean slowsDown;

    private record Code(String user, Map<String, String> request) {}

    private record Device(Instant expiry, @Nullable String challenge) {}

    private record Answer(int status, Map<String, ?> body) {}

    /** Starts an issuer with the clock of the system. */
    public TestIssuer() throws IOException {
        this(InstantSource.system(), null);
    }

    /** Starts an issuer, with TLS if there is a context. */
    public TestIssuer(InstantSource time, @Nullable SSLContext tls) throws IOException {
        this.time = time;
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        if (tls == null) {
            http = HttpServer.create(address, 0);
        } else {
            HttpsServer https = HttpsServer.create(address, 0);
            https.setHttpsConfigurator(new HttpsConfigurator(tls));
            http = https;
        }
        url = URI.create((tls == null ? "http://127.0.0.1:" : "https://localhost:")
                + http.getAddress().getPort());
        keys.add(newKey());
        http.createContext("/", this::handle);
        http.start();
    }

    public URI url() {
        return url;
    }

    /** Returns the settings with which a server trusts this issuer. */
    public Issuer named(String name) {
        return new Issuer(name, url, AUDIENCE, CLIENT);
    }

    /** Returns the issuer's time, which a server or a client can share. */
    public synchronized Instant now() {
        return time.instant().plus(ahead);
    }

    /** Moves the issuer's time; backwards for tokens that have expired when they are issued. */
    public synchronized void advance(Duration by) {
        ahead = ahead.plus(by);
    }

    /** Returns a valid access token. */
    public String token(String subject, String... memberOf) {
        return sign(claims(subject, memberOf));
    }

    /** Returns the claims of a valid access token, for a test to change. */
    public Map<String, Object> claims(String subject, String... memberOf) {
        long now = now().getEpochSecond();
        return new HashMap<>(Map.<String, Object>of(
                "iss",
                url.toString(),
                "aud",
                AUDIENCE,
                "sub",
                subject,
                "preferred_username",
                subject,
                "groups",
                List.of(memberOf),
                "jti",
                random(),
                "iat",
                now,
                "exp",
                now + LIFETIME.toSeconds()));
    }

    /** Returns a token that the newest key has signed. */
    public synchronized String sign(Map<String, Object> claims) {
        JWK key = keys.get(keys.size() - 1);
        JWSAlgorithm algorithm = key instanceof RSAKey ? JWSAlgorithm.RS256 : JWSAlgorithm.ES256;
        JWSObject token = new JWSObject(
                new JWSHeader.Builder(algorithm).keyID(key.getKeyID()).build(), new Payload(claims));
        try {
            token.sign(
                    key instanceof RSAKey rsa
                            ? new RSASSASigner(rsa, Set.of(AllowWeakRSAKey.getInstance()))
                            : new ECDSASigner(key.toECKey()));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
        return token.serialize();
    }

    /** Returns the public keys as a JWK set. */
    public synchronized String keys() {
        return new JWKSet(keys).toString();
    }

    /** Signs with a new key from here on. The older ones stay published. */
    public void rotate() {
        rotateTo(newKey());
    }

    /** Signs with a given RSA or P-256 key from here on. */
    public synchronized void rotateTo(JWK key) {
        keys.add(key);
    }

    /** Publishes only the newest key. */
    public synchronized void withdrawOldKeys() {
        keys.subList(0, keys.size() - 1).clear();
    }

    /** Sets whether all requests get the status 503. */
    public synchronized void away(boolean away) {
        isAway = away;
    }

    /** Sets whether requests wait, as those to an overloaded issuer do. */
    public synchronized void hang(boolean hang) {
        hangs = hang;
        notifyAll();
    }

    /** Refuses requests without a bearer token, as the API server of Kubernetes does. */
    public synchronized void demandToken(String token) {
        demandedToken = token;
    }

    /** Sets who completes code flows and device flows, and the groups in that user's further tokens. */
    public synchronized void logIn(String subject, String... memberOf) {
        user = subject;
        groups.put(subject, List.of(memberOf));
        deniesDevices = false;
    }

    /** Lets the user decline code flows and device flows. Until this call or {@link #logIn}, device flows are pending. */
    public synchronized void deny() {
        user = null;
        deniesDevices = true;
    }

    /** Shows a page with a link in place of each redirect. Its origin is opaque, so a browser returns as from another site. */
    public synchronized void showLink() {
        showsLink = true;
    }

    /** Answers the next question of a device flow with {@code slow_down}. */
    public synchronized void slowDownOnce() {
        slowsDown = true;
    }

    /** Ends all refresh tokens. */
    public synchronized void revoke() {
        refreshTokens.clear();
    }

    /** Changes the JSON of all successful answers at a path. */
    public synchronized void editAnswers(String path, Consumer<Map<String, Object>> edit) {
        edits.put(path, edit);
    }

    /** Changes the claims of all further ID tokens. */
    public synchronized void editIdTokens(Consumer<Map<String, Object>> edit) {
        idTokenEdit = edit;
    }

    /** Sets the error for a request for tokens; empty for none. The form also has the header {@code Authorization}. */
    public synchronized void refuseGrants(Function<Map<String, String>, String> error) {
        objection = error;
    }

    /** Returns how many requests for a path have arrived. */
    public synchronized int requests(String path) {
        return requests.getOrDefault(path, 0);
    }

    @Override
    public void close() {
        hang(false);
        http.stop(0);
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            requests.merge(path, 1, Integer::sum);
            while (hangs) {
                wait();
            }
            Map<String, String> form = form(
                    exchange.getRequestMethod().equals("POST")
                            ? new String(exchange.getRequestBody().readAllBytes(), UTF_8)
                            : exchange.getRequestURI().getRawQuery());
            Answer answer = answer(path, form, exchange);
            if (showsLink && answer.status == 302) {
                sendLink(exchange);
                return;
            }
            Map<String, Object> json = new HashMap<>(answer.body);
            if (answer.status == 200) {
                edits.getOrDefault(path, same -> {}).accept(json);
            }
            byte[] body = new Gson().toJson(json).getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(answer.status, body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void sendLink(HttpExchange exchange) throws IOException {
        String target = String.valueOf(exchange.getResponseHeaders().getFirst("Location"));
        byte[] body = ("<a class=continue href='" + target + "'>Continue</a>").getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/html");
        exchange.getResponseHeaders().set("Content-Security-Policy", "sandbox");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    private Answer answer(String path, Map<String, String> form, HttpExchange exchange) {
        if (isAway) {
            return new Answer(503, Map.of());
        }
        if (demandedToken != null
                && !("Bearer " + demandedToken)
                        .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            return new Answer(401, Map.of());
        }
        if (path.equals(DISCOVERY)) {
            return new Answer(
                    200,
                    Map.<String, Object>of(
                            "issuer", url.toString(),
                            "jwks_uri", url + KEYS,
                            "authorization_endpoint", url + "/authorize",
                            "token_endpoint", url + TOKEN,
                            "device_authorization_endpoint", url + "/device",
                            "revocation_endpoint", url + "/revoke"));
        }
        if (path.equals(KEYS)) {
            return new Answer(200, new JWKSet(keys).toJSONObject());
        }
        if (!List.of(CLIENT, SHELL_CLIENT).contains(form.getOrDefault("client_id", ""))) {
            return error("invalid_client");
        }
        return switch (path) {
            case "/authorize" -> authorize(form, exchange);
            case "/device" -> beginDevice(form);
            case "/revoke" -> {
                refreshTokens.remove(form.get("token"));
                yield new Answer(200, Map.of());
            }
            case TOKEN -> {
                form.put(
                        "Authorization",
                        String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
                String error = objection.apply(form);
                yield error.isEmpty()
                        ? grant(form)
                        : new Answer(
                                400,
                                Map.of(
                                        "error",
                                        error,
                                        "error_description",
                                        "See rule 7.\r\n" + form.getOrDefault("client_secret", "")));
            }
            default -> new Answer(404, Map.of());
        };
    }

    private Answer authorize(Map<String, String> form, HttpExchange exchange) {
        if (!"code".equals(form.get("response_type")) || !"S256".equals(form.get("code_challenge_method"))) {
            return error("invalid_request");
        }
        String result = "error=access_denied";
        if (user != null) {
            String code = random();
            codes.put(code, new Code(user, form));
            result = "code=" + code;
        }
        String state = URLEncoder.encode(form.getOrDefault("state", ""), UTF_8);
        exchange.getResponseHeaders().set("Location", form.get("redirect_uri") + "?" + result + "&state=" + state);
        return new Answer(302, Map.of());
    }

    private Answer beginDevice(Map<String, String> form) {
        String code = random();
        devices.put(code, new Device(now().plusSeconds(600), form.get("code_challenge")));
        return new Answer(
                200,
                Map.<String, Object>of(
                        "device_code",
                        code,
                        "user_code",
                        "WDJB-MJHT",
                        "verification_uri",
                        url + "/activate",
                        "verification_uri_complete",
                        url + "/activate?user_code=WDJB-MJHT",
                        "expires_in",
                        600,
                        "interval",
                        1));
    }

    private Answer grant(Map<String, String> form) {
        return switch (form.getOrDefault("grant_type", "")) {
            case "authorization_code" -> {
                Code code = codes.remove(form.get("code"));
                yield code != null
                                && Objects.equals(code.request.get("redirect_uri"), form.get("redirect_uri"))
                                && challenge(form).equals(code.request.get("code_challenge"))
                        ? tokens(form, code.user, code.request.get("nonce"))
                        : error("invalid_grant");
            }
            case "refresh_token" -> {
                String subject = refreshTokens.remove(form.get("refresh_token"));
                yield subject == null ? error("invalid_grant") : tokens(form, subject, null);
            }
            case "urn:ietf:params:oauth:grant-type:device_code" -> pollDevice(form);
            default -> error("unsupported_grant_type");
        };
    }

    private Answer pollDevice(Map<String, String> form) {
        Device device = devices.get(form.get("device_code"));
        if (device == null || (device.challenge != null && !device.challenge.equals(challenge(form)))) {
            return error("invalid_grant");
        }
        if (now().isAfter(device.expiry)) {
            return error("expired_token");
        }
        if (slowsDown) {
            slowsDown = false;
            return error("slow_down");
        }
        if (user == null) {
            return error(deniesDevices ? "access_denied" : "authorization_pending");
        }
        devices.remove(form.get("device_code"));
        return tokens(form, user, null);
    }

    private Answer tokens(Map<String, String> form, String subject, @Nullable String nonce) {
        String[] memberOf = groups.getOrDefault(subject, List.of()).toArray(String[]::new);
        Map<String, Object> id = claims(subject, memberOf);
        id.put("aud", form.getOrDefault("client_id", ""));
        if (nonce != null) {
            id.put("nonce", nonce);
        }
        idTokenEdit.accept(id);
        String refresh = random();
        refreshTokens.put(refresh, subject);
        return new Answer(
                200,
                Map.<String, Object>of(
                        "token_type", "Bearer",
                        "access_token", token(subject, memberOf),
                        "id_token", sign(id),
                        "refresh_token", refresh,
                        "expires_in", LIFETIME.toSeconds()));
    }

    private static Answer error(String code) {
        return new Answer(400, Map.of("error", code));
    }

    private static String challenge(Map<String, String> form) {
        try {
            byte[] verifier = form.getOrDefault("code_verifier", "").getBytes(UTF_8);
            return Base64URL.encode(MessageDigest.getInstance("SHA-256").digest(verifier))
                    .toString();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Map<String, String> form(@Nullable String text) {
        Map<String, String> form = new HashMap<>();
        for (String pair : Objects.requireNonNullElse(text, "").split("&", -1)) {
            String[] parts = pair.split("=", 2);
            form.put(parts[0], parts.length < 2 ? "" : URLDecoder.decode(parts[1], UTF_8));
        }
        return form;
    }

    private static JWK newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(random()).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String random() {
        return UUID.randomUUID().toString();
    }
}
