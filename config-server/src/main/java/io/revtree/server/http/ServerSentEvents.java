package io.revtree.server.http;

import com.google.gson.stream.JsonWriter;
import io.revtree.CommitId;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.server.watch.EventFormat;
import io.revtree.service.FirstChanges;
import io.revtree.service.TreeService;
import io.revtree.service.WatchEvent;
import io.revtree.service.json.TreeJson;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Events as browsers read them: a name, the commit as the id, and JSON. Watches with equal formats share their bytes.
 *
 * @param tree has the schemas of the nodes
 * @param form the form of the nodes
 * @param changesMax the number of changes that an event shows
 */
public record ServerSentEvents(TreeService tree, ValueForm form, int changesMax) implements EventFormat {

    /** The text of an event is in a buffer that grows, in two strings, and in its bytes. */
    private static final long COPIES = 5;

    @Override
    public byte[] position(CommitId commit) {
        return ("id: " + commit + "\n\n").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] event(WatchEvent event) {
        StringWriter data = new StringWriter() {
            @Override
            public void write(int character) { // each value has a comma or a bracket behind it
                WorkMemory.need(COPIES * getBuffer().length());
                super.write(character);
            }
        };
        TreeJson json = form.json(tree);
        String name;
        try (JsonWriter out = new JsonWriter(data)) {
            if (!(event instanceof WatchEvent.Changed changed)) {
                name = "state";
                TreeJson.PLAIN.value(out, event.commit());
            } else if (changed.skippedFrom() == null) {
                name = "commit";
                json.commit(out, changed.commit(), FirstChanges.of(changed.changes(), changesMax));
            } else {
                name = "skipped";
                out.beginObject();
                out.name("from").value(changed.skippedFrom().id().toString());
                out.name("to").value(changed.commit().id().toString());
                TreeJson.PLAIN.member(out, "from_commit", changed.skippedFrom());
                TreeJson.PLAIN.member(out, "to_commit", changed.commit());
                json.members(out, FirstChanges.of(changed.changes(), changesMax));
                out.endObject();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // a StringWriter does not throw
        }
        return ("event: " + name + "\nid: " + event.commit().id() + "\ndata: " + data + "\n\n")
                .getBytes(StandardCharsets.UTF_8);
    }
}
