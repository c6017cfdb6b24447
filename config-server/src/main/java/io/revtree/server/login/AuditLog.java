package io.revtree.server.login;

import com.google.gson.JsonObject;
import io.revtree.service.access.Audit;
import io.revtree.service.json.AsciiJson;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The record of refusals, reveals, approvals, overrides and logins: one line of JSON for each, with who and from where. A line has
 * no query and no header but {@code X-Forwarded-For}, and so no token. Thread-safe.
 */
public final class AuditLog {

    /** The events that the manual lists. */
    public static final List<String> EVENTS = List.of(
            "refusal",
            "reveal",
            "approval",
            "withdrawal",
            "comment",
            "rejection",
            "landing",
            "override",
            "rollout",
            "login");

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.server.audit");

    private static final int TEXT_CHARS_MAX = 500;

    /**
     * The most credentials that are remembered as used: those of 50,000 agents before and after a rotation, in about 12 MB. All are
     * forgotten when there are more, and recorded once again.
     */
    private static final int USED_MAX = 100_000;

    /** A log that takes no line for this long counts as stalled. */
    private static final long STALL_MILLIS = 1_000;

    private final Semaphore writing = new Semaphore(1, true);
    private final AtomicLong dropped = new AtomicLong();
    private final boolean isBehindProxy;
    private final Consumer<String> counter;
    private final Set<Credential> used = ConcurrentHashMap.newKeySet();

    /** The ways in which a login is proven. */
    public enum Proof {
        TOKEN,
        CERTIFICATE,
        LINK,
        ISSUER
    }

    /** Tells the tokens of one caller apart, without keeping them. */
    private record Credential(String caller, int tokenHash) {}

    /** The facts of a request. They are copied, since a watch can record an event while its request ends. */
    private record Origin(
            @Nullable SocketAddress peer,
            List<String> forwarded,
            String method,
            @Nullable String path) {}

    /**
     * Creates the log of one server.
     *
     * @param isBehindProxy whether {@code X-Forwarded-For} is recorded, which any other client could only have made up
     * @param counter gets the name of each event
     */
    public AuditLog(boolean isBehindProxy, Consumer<String> counter) {
        this.isBehindProxy = isBehindProxy;
        this.counter = counter;
    }

    /** Returns the audit for the events of one request. */
    Audit of(Request request, Caller caller) {
        Origin origin = origin(request);
        return (event, details) -> write(event, caller.name(), origin, details);
    }

    /**
     * Records a request that is refused for its login or its rights.
     *
     * @param status 401 or 403, also for gRPC
     * @param reason the text that the client gets
     */
    public void refusal(Request request, int status, String reason) {
        write("refusal", Logins.knownName(request), origin(request), refusal(status, reason));
    }

    /** Returns the details of the event {@code refusal}. */
    public static Map<String, Object> refusal(int status, String reason) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("status", status);
        details.put("reason", reason);
        return details;
    }

    /** Records the beginning of a session. */
    public void login(Request request, Caller caller, Proof proof) {
        login(request, caller, proof, true);
    }

    /** Records a token or certificate that comes with each request, if this server has not seen it before. */
    void loginIfNew(Request request, Caller caller) {
        String token = Login.token(request);
        Credential credential = new Credential(caller.name(), token == null ? 0 : token.hashCode());
        if (used.contains(credential)) {
            return;
        }
        if (used.size() >= USED_MAX) {
            used.clear();
        }
        if (used.add(credential)) {
            login(request, caller, proof(request, caller), false);
        }
    }

    /** Returns how a request without a session proves its caller. */
    public static Proof proof(Request request, Caller caller) {
        if (caller.identity().issuer() != null) {
            return Proof.ISSUER;
        }
        return Login.token(request) == null ? Proof.CERTIFICATE : Proof.TOKEN;
    }

    private void login(Request request, Caller caller, Proof proof, boolean isSession) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("by", proof.name().toLowerCase(Locale.ROOT));
        details.put("role", caller.role().name().toLowerCase(Locale.ROOT));
        details.put("session", isSession);
        write("login", caller.name(), origin(request), details);
    }

    private Origin origin(Request request) {
        return new Origin(
                request.getConnectionMetaData().getRemoteSocketAddress(),
                isBehindProxy ? request.getHeaders().getValuesList(HttpHeader.X_FORWARDED_FOR) : List.of(),
                request.getMethod(),
                request.getHttpURI().getPath());
    }

    private void write(String event, @Nullable String caller, Origin origin, Map<String, Object> details) {
        JsonObject line = new JsonObject();
        line.addProperty(
                "time", Instant.ofEpochMilli(System.currentTimeMillis()).toString());
        line.addProperty("event", event);
        if (caller != null) {
            line.addProperty("caller", beginning(caller));
        }
        if (origin.peer instanceof InetSocketAddress peer) {
            line.addProperty("peer", peer.getAddress().getHostAddress());
        }
        if (!origin.forwarded.isEmpty()) {
            // Proxies append, so a client must not push their part out with a long beginning.
            line.addProperty("forwarded_for", end(String.join(", ", origin.forwarded)));
        }
        line.addProperty("request", beginning(origin.method + " " + origin.path));
        details.forEach((name, value) -> {
            if (value instanceof Number number) {
                line.addProperty(name, number);
            } else if (value instanceof Boolean truth) {
                line.addProperty(name, truth);
            } else {
                line.addProperty(name, beginning(value.toString()));
            }
        });
        counter.accept(event);
        if (event.equals("refusal") || event.equals("login")) {
            logUnlessStalled(AsciiJson.of(line));
        } else {
            LOG.info("{}", AsciiJson.of(line));
        }
    }

    /** A whole fleet can be refused or log in at once. If all these requests waited for a log that nobody reads, no thread would be left. */
    private void logUnlessStalled(String line) {
        try {
            if (!writing.tryAcquire(dropped.get() > 0 ? 0 : STALL_MILLIS, TimeUnit.MILLISECONDS)) {
                dropped.incrementAndGet();
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            LOG.info("{}", line);
            return;
        }
        try {
            LOG.info("{}", line);
            long count = dropped.getAndSet(0);
            if (count > 0) {
                LOG.warn("{} refusals and logins have no line in this log, because its reader did not keep up", count);
            }
        } finally {
            writing.release();
        }
    }

    private static String beginning(String text) {
        return text.codePointCount(0, text.length()) <= TEXT_CHARS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, TEXT_CHARS_MAX)) + "...";
    }

    /** Returns the end of a header, which has no surrogates. */
    private static String end(String header) {
        return header.length() <= TEXT_CHARS_MAX ? header : "..." + header.substring(header.length() - TEXT_CHARS_MAX);
    }
}
