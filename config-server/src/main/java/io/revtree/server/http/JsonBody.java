package io.revtree.server.http;

import io.revtree.internal.proto.json.JsonPart;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.yaml.YamlText;
import java.util.Map;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** The JSON in the body of a request. A value of the tree can also be YAML. */
public final class JsonBody {

    /** The length of what some clients send for no body: {@code null}, or {@code {}} with the end of a line. */
    private static final int EMPTY_BYTES_MAX = 4;

    private JsonBody() {}

    /**
     * Parses the body.
     *
     * @param type the media type that it must have
     * @param itemsMax the greatest lengths of its outermost lists, by their places
     */
    public static JsonPart read(HttpCall call, String type, Map<String, Integer> itemsMax) {
        return JsonPart.parse(
                "the body",
                call.body(type),
                itemsMax,
                () -> !call.head().schema().secretFields().isEmpty());
    }

    /** Returns a body that is one value of the tree, as JSON or as YAML. */
    public static JsonSource value(HttpCall call) {
        return call.bodyType().equals(Reply.YAML)
                ? new YamlText(call.body(Reply.YAML))
                : read(call, Reply.JSON, Map.of());
    }

    /** Parses a body that is optional; returns null if there is none, and refuses one that is not JSON. */
    public static @Nullable JsonPart readIfJson(HttpCall call) {
        if (call.received().length > EMPTY_BYTES_MAX && call.bodyType().equals(Reply.JSON)) {
            return read(call, Reply.JSON, Map.of());
        }
        refuse(call);
        return null;
    }

    /** Refuses a body where none is read, so that {@code curl -d dry_run=true} changes nothing. */
    public static void refuse(HttpCall call) {
        Request request = call.request();
        if (Math.max(request.getLength(), Request.getContentBytesRead(request)) > EMPTY_BYTES_MAX) {
            throw HttpFault.badRequest(call.method() + " takes no body here; give its parameters in the URL's query");
        }
    }
}
