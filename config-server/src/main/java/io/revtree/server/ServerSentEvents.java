package io.revtree.server;

import com.google.gson.JsonPrimitive;
import com.google.gson.stream.JsonWriter;
import io.revtree.CommitId;
import io.revtree.Committed;
import io.revtree.ConfigEvent;
import io.revtree.Resync;
import io.revtree.Skipped;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Events as browsers read them: a name, the commit as the id, and JSON. */
record ServerSentEvents(TreeJson json) implements EventFormat {

    @Override
    public byte[] position(CommitId commit) {
        return ("id: " + commit + "\n\n").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void endDeleted(String branch, Response response, Callback callback) {
        String event = "event: deleted\ndata: {\"branch\":" + new JsonPrimitive(branch) + "}\n\n";
        response.write(true, StandardCharsets.UTF_8.encode(event), callback);
    }

    @Override
    public byte[] event(ConfigEvent event) {
        StringWriter data = new StringWriter();
        String name;
        try (JsonWriter out = new JsonWriter(data)) {
            if (event instanceof Committed committed) {
                name = "commit";
                json.commit(out, committed.commit(), FirstChanges.of(committed.changes()));
            } else if (event instanceof Skipped skipped) {
                name = "skipped";
                out.beginObject();
                out.name("from").value(skipped.from().id().toString());
                out.name("to").value(skipped.to().id().toString());
                json.changes(out, FirstChanges.of(skipped.changes()));
                out.endObject();
            } else if (event instanceof Resync resync) {
                name = "state";
                TreeJson.commit(out, resync.snapshot().commit());
            } else {
                throw new IllegalStateException("unknown event " + event);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // a StringWriter does not throw
        }
        return ("event: " + name + "\nid: " + event.upTo() + "\ndata: " + data + "\n\n")
                .getBytes(StandardCharsets.UTF_8);
    }
}
