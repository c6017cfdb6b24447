package io.revtree.server.resource;

import com.google.gson.JsonPrimitive;
import io.revtree.server.http.Answer;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.ServerSentEvents;
import io.revtree.server.http.ValueForm;
import io.revtree.server.transport.SlicedWrite;
import io.revtree.server.watch.EventSink;
import io.revtree.server.watch.LiveStreams;
import io.revtree.server.watch.Watches;
import io.revtree.service.TreeService;
import io.revtree.service.live.LiveNodes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Watches as server-sent events at {@code /v1/watch}, and the values of one node at {@code /v1/live}. Thread-safe. */
public final class WatchResource {

    /** Well below the time after which idle connections are closed. */
    private static final int HEARTBEAT_SECONDS_MAX = 10;

    private final TreeService tree;
    private final Watches watches;

    /** @param tree the service of no single caller, so that the watches of all can share their events. It only
     *     writes their JSON; each event comes from the feed of its caller */
    public WatchResource(TreeService tree, Watches watches) {
        this.tree = tree;
        this.watches = watches;
    }

    /** Starts a stream of events. The response stays open when this returns. */
    Answer.Direct watch(HttpCall call) {
        return (response, callback) -> open(call, response, callback);
    }

    private void open(HttpCall call, Response response, Callback callback) {
        ServerSentEvents format = new ServerSentEvents(
                tree, ValueForm.of(call.request()), call.parameters().changesMax());
        String pattern = call.parameters().required("pattern");
        String branch = call.parameters().text("branch");
        String from = call.parameters().text("from");
        call.parameters().refuseOthers();
        String resumed = call.header("Last-Event-ID");
        Watches.Accepted watch =
                watches.accept(call.tree(), branch, pattern, resumed == null || resumed.isEmpty() ? from : resumed);
        begin(response, "text/event-stream");
        if (call.method().equals("HEAD")) {
            callback.succeeded();
        } else {
            watches.open(watch, call.admission(), format, new Body(call.request(), response, callback));
        }
    }

    /** Starts a stream of values. The response stays open when this returns. */
    Answer.Direct live(HttpCall call) {
        Parameters parameters = call.parameters();
        LiveStreams.Wanted wanted = new LiveStreams.Wanted(
                new LiveNodes.Query(
                        parameters.required("path"), parameters.flag("children"), parameters.flag("effective")),
                parameters.flag("reveal"),
                parameters.number("heartbeat", HEARTBEAT_SECONDS_MAX, 1, HEARTBEAT_SECONDS_MAX));
        parameters.refuseOthers();
        if (wanted.reveals()) {
            call.admission().requireMayReveal();
        }
        return (response, callback) -> {
            begin(response, "application/vnd.revtree.live");
            if (call.method().equals("HEAD")) {
                callback.succeeded();
            } else {
                watches.openLive(wanted, call.admission(), new Body(call.request(), response, callback));
            }
        };
    }

    private static void begin(Response response, String type) {
        response.setStatus(200);
        response.getHeaders().put("Content-Type", type);
        response.getHeaders().put("Cache-Control", "no-store");
        response.getHeaders().put("X-Accel-Buffering", "no"); // or nginx keeps events back
    }

    /** The body of the response. */
    private record Body(Request request, Response response, Callback callback) implements EventSink {

        @Override
        public void send(List<byte[]> events, Callback sent) {
            SlicedWrite.start(response, events.size() == 1 ? events.get(0) : joined(events), sent);
        }

        private static byte[] joined(List<byte[]> events) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            events.forEach(all::writeBytes);
            return all.toByteArray();
        }

        @Override
        public void end() {
            callback.succeeded();
        }

        @Override
        public void endDeleted(String branch) {
            String event = "event: deleted\ndata: {\"branch\":" + new JsonPrimitive(branch) + "}\n\n";
            response.write(true, StandardCharsets.UTF_8.encode(event), callback);
        }

        @Override
        public void abort(Throwable cause) {
            callback.failed(cause);
        }
    }
}
