package io.revtree.server.resource;

import io.revtree.server.Call;
import io.revtree.server.Reply;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;

/** Description of the fixed routes for generators of clients: {@code GET /v1/openapi.json}. */
public final class OpenApi {

    private static final String SERVERS = "\"servers\": [{\"url\": \"%s\"}]";

    private OpenApi() {}

    public static Reply reply(Call call) {
        call.parameters().refuseOthers();
        String url = call.link("").isEmpty() ? "/" : call.link("");
        return new Reply(200, Map.of(), Reply.JSON, out -> {
            try (InputStream in =
                    Objects.requireNonNull(OpenApi.class.getResourceAsStream("/io/revtree/server/openapi.json"))) {
                String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                out.write(text.replace(SERVERS.formatted("/"), SERVERS.formatted(url))
                        .getBytes(StandardCharsets.UTF_8));
            }
        });
    }
}
