package io.revtree.store.consul;

import io.revtree.store.HostPort;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Objects;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the Consul server for each request, and fails over to the others. All requests go to one server while it
 * answers. A read that fails goes to each other server once. A write does so only if nothing of it was sent, or if the
 * server says that it has not applied it; otherwise the write may have been applied, and the exception says so.
 * Thread-safe.
 *
 * <p>An idle connection may be broken, which shows only when it is used. A read then tries the same server again, on a new
 * connection. A request whose token was replaced meanwhile is sent again with the new one, since Consul checks the token first.
 */
final class Servers implements Interceptor {

    private final ConsulUrl url;
    private final Runnable dropConnections;
    private volatile int preferred;

    /** @param dropConnections closes the idle connections */
    Servers(ConsulUrl url, Runnable dropConnections) {
        this.url = url;
        this.dropConnections = dropConnections;
    }

    @Override
    public Response intercept(Chain chain) throws IOException {
        Request request = chain.request();
        boolean once = request.body() != null && request.body().isOneShot();
        List<HostPort> hosts = url.hosts();
        int first = preferred;
        boolean again = false;
        Response refused = null;
        for (int tried = 0; ; tried++) {
            int at = (first + tried) % hosts.size();
            HostPort server = hosts.get(at);
            boolean last = tried == hosts.size() - 1;
            Sent sent = new Sent();
            try {
                Response response = proceed(chain, server, request, sent);
                if (!mayGoElsewhere(response, once)) {
                    preferred = at;
                    return response;
                }
                refused = withText(response);
            } catch (IOException e) {
                dropConnections.run();
                boolean canceled = chain.call().isCanceled();
                if (sent.sent && !once && !again && !canceled && !(e instanceof SocketTimeoutException)) {
                    again = true;
                    tried--;
                    continue;
                }
                // The answer of another server says more than that this one cannot be reached.
                if (canceled || (sent.sent && once) || (last && refused == null)) {
                    preferred = (at + 1) % hosts.size();
                    throw new FailedRequest(server, sent.sent, e);
                }
            }
            if (last && refused != null) {
                preferred = (at + 1) % hosts.size();
                return refused;
            }
        }
    }

    private Response proceed(Chain chain, HostPort server, Request request, Sent sent) throws IOException {
        String token = url.token().current();
        Response response = chain.proceed(to(server, request, token, sent));
        if (response.code() == ConsulFaults.FORBIDDEN
                && !Objects.equals(token, url.token().current())) {
            response.close();
            return chain.proceed(to(server, request, url.token().current(), sent));
        }
        return response;
    }

    /** Returns a response with the beginning of its text, which does not need the connection any more. */
    private static Response withText(Response response) throws IOException {
        try (response) {
            return response.newBuilder()
                    .body(response.peekBody(ConsulFaults.TEXT_BYTES_MAX))
                    .build();
        }
    }

    private static boolean mayGoElsewhere(Response response, boolean once) throws IOException {
        int code = response.code();
        if (code < 500 && code != ConsulFaults.TOO_MANY_REQUESTS) {
            return false;
        }
        return !once
                || ConsulFaults.isNotApplied(
                        code, response.peekBody(ConsulFaults.TEXT_BYTES_MAX).string());
    }

    private Request to(HostPort server, Request request, @Nullable String token, Sent sent) {
        HttpUrl.Builder to = request.url().newBuilder().host(server.host()).port(server.port());
        ConsulUrl.Location place = url.place();
        addQuery(to, "dc", place.datacenter());
        addQuery(to, "ns", place.namespace());
        addQuery(to, "partition", place.partition());
        Request.Builder sending = request.newBuilder()
                .url(to.build())
                .tag(Sent.class, sent)
                // Blobs are random or compressed: compressing them again costs more than it saves.
                .header("Accept-Encoding", "identity");
        if (token != null) {
            sending.header("X-Consul-Token", token);
        }
        return sending.build();
    }

    private static void addQuery(HttpUrl.Builder to, String name, @Nullable String value) {
        if (value != null) {
            to.addQueryParameter(name, value);
        }
    }

    /** Marks a request as sent. OkHttp calls this when it has a connection, just before it sends. */
    static Response noteSent(Chain chain) throws IOException {
        Sent sent = chain.request().tag(Sent.class);
        if (sent != null) {
            sent.sent = true;
        }
        return chain.proceed(chain.request());
    }

    private static final class Sent {
        private volatile boolean sent;
    }
}
