package io.revtree.server.resource;

import io.revtree.server.http.HttpCall;
import io.revtree.server.http.Reply;
import io.revtree.server.login.Sessions;
import io.revtree.service.access.Permit;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** The facts about the server itself: its caller, the description of its routes, and its metrics. */
public final class ServerResource {

    private static final String SERVERS = "\"servers\": [{\"url\": \"%s\"}]";
    private static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private ServerResource() {}

    /** Answers who sends the request, what the caller may do, and which tree and branch are served. */
    public static Reply caller(HttpCall call, String treeName) {
        call.parameters().refuseOthers();
        Permit permit = call.permit();
        String issuer = permit.caller().issuer();
        return Reply.object(out -> {
            out.name("name").value(call.caller().name());
            out.name("role").value(call.caller().role().name().toLowerCase(Locale.ROOT));
            if (issuer != null) {
                out.name("issuer").value(issuer);
            }
            if (permit.warning() != null) {
                out.name("warning").value(permit.warning());
            }
            out.name("has_policy").value(permit.hasPolicy());
            out.name("has_rules").value(permit.isByRules());
            out.name("has_rights").value(permit.hasAnyRight());
            out.name("reads_all").value(permit.readsAll());
            out.name("can_write").value(permit.writesAnywhere());
            out.name("can_propose").value(permit.proposesAnywhere());
            out.name("can_reveal").value(call.tree().canReveal());
            List<String> steered =
                    permit.steered().stream().filter(permit::maySteer).sorted().toList();
            if (!steered.isEmpty()) {
                out.name("steers").beginArray();
                for (String name : steered) {
                    out.value(name);
                }
                out.endArray();
            }
            out.name("session").value(Sessions.isInSession(call.request()));
            out.name("branch").value(call.tree().branch());
            if (!treeName.isEmpty() && permit.hasAnyRight()) {
                out.name("tree").value(treeName);
            }
        });
    }

    /** Answers with the OpenAPI description, for generators of clients. */
    public static Reply description(HttpCall call) {
        call.parameters().refuseOthers();
        String url = call.link("").isEmpty() ? "/" : call.link("");
        return new Reply(200, Map.of(), Reply.JSON, out -> {
            try (InputStream in = Objects.requireNonNull(
                    ServerResource.class.getResourceAsStream("/io/revtree/server/openapi.json"))) {
                String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                out.write(text.replace(SERVERS.formatted("/"), SERVERS.formatted(url))
                        .getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    /** Answers with the metrics, in the format of Prometheus. They count what happens in all of the tree. */
    public static Reply metrics(HttpCall call, Supplier<String> metrics) {
        call.parameters().refuseOthers();
        if (!call.permit().readsAll()) {
            throw call.permit().refusal("read the metrics, which need the right to read /**");
        }
        return Reply.text(METRICS_TYPE, metrics.get());
    }
}
