package io.revtree.service.client;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Message;
import io.revtree.MergeChoice;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.internal.bridge.SentSchemas;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.UpgradedState;
import io.revtree.service.json.FolderJson;
import io.revtree.service.json.TreeJson;
import io.revtree.service.operation.WriteParameters;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Condition;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteInput;
import io.revtree.service.request.WriteOptions;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Locale;

/**
 * Translation of a {@link Write} into a request.
 *
 * @param codec writes the values of edits
 */
record WriteRequests(JsonCodec codec) {

    ApiRequest of(Write write, WriteOptions options, String branch) {
        int changes = Answers.changesToAsk(options.expect(), options.changesMax());
        return route(write)
                .withAll(WriteParameters.of(branch, options, changes))
                .body(body(options, out -> {
                    if (write instanceof Write.Edits edits) {
                        edits(out, edits);
                    } else if (write instanceof Write.Bulk bulk) {
                        out.name("edits").beginArray().beginObject();
                        edit(out.name("path").value(bulk.edit().path()), bulk.edit());
                        TreeJson.texts(out, "where", bulk.where());
                        out.endObject().endArray();
                    }
                }));
    }

    /** Returns the request that applies a folder. Its dry run is a plan, which a reader may ask for. */
    ApiRequest of(String route, Folder folder, ApplyOptions how, WriteOptions options, String branch) {
        // The number of changes also bounds the drift and the removals, and a report has all of them.
        return post(route)
                .withAll(WriteParameters.of(branch, options, Integer.MAX_VALUE))
                .withAll(how)
                .body(body(options, out -> FolderJson.folderMembers(out, folder, codec)));
    }

    /** Returns the request that changes the schema. It can read the whole tree before it answers. */
    ApiRequest of(SchemaWrite write, WriteOptions options, String branch) {
        byte[] files = SentSchemas.statedFiles(write.schema()).toByteArray();
        return post("schema")
                .withAll(WriteParameters.of(branch, options, options.changesMax()))
                .withoutTimeout()
                .body(body(options, out -> {
                    out.name("files").value(Base64.getEncoder().encodeToString(files));
                    out.name("root").value(write.schema().root().getFullName());
                    out.name("replaces_key").value(SentSchemas.replacesKey(write.schema()));
                    if (write.migration() != null) {
                        TreeJson.PLAIN.member(out, "migration", write.migration());
                    }
                    if (write.edits() != null) {
                        new WriteRequests(UpgradedState.codecOf(write.schema())).edits(out, write.edits());
                    }
                }));
    }

    private static ApiRequest route(Write write) {
        if (write instanceof Write.Restore restore) {
            return post("restore")
                    .with("path", restore.path())
                    .with("rev", restore.revision())
                    .with("base", restore.base());
        }
        if (write instanceof Write.Merge merge) {
            return post("merge").with("rev", merge.revision());
        }
        if (write instanceof Write.Revert revert) {
            return post("revert").withEach("rev", revert.revisions());
        }
        if (write instanceof Write.CherryPick pick) {
            return post("cherry-pick").with("rev", pick.revision());
        }
        return write instanceof Write.Undo undo
                ? post("undo").with("path", undo.path()).with("field", undo.field())
                : post("commits");
    }

    private static ApiRequest post(String route) {
        return new ApiRequest("POST", "/v1/" + route);
    }

    /** Writer of members into an open object. */
    private interface Members {
        void write(JsonWriter out) throws IOException;
    }

    private static String body(WriteOptions options, Members further) {
        StringWriter text = new StringWriter();
        try (JsonWriter out = new JsonWriter(text)) {
            out.setSerializeNulls(false);
            out.beginObject();
            out.name("message").value(options.message());
            out.name("decisions").beginArray();
            for (Choices.Decision decision : options.choices().decisions()) {
                if (decision.side() != MergeChoice.LEAVE) {
                    out.beginObject();
                    out.name("path").value(decision.path()).name("field").value(decision.field());
                    out.name("side").value(decision.side().name().toLowerCase(Locale.ROOT));
                    out.endObject();
                }
            }
            out.endArray();
            if (!options.input().equals(WriteInput.NONE)) {
                TreeJson.PLAIN.member(out, "input", options.input());
            }
            further.write(out);
            out.endObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e); // a StringWriter does not throw
        }
        return text.toString();
    }

    private void edits(JsonWriter out, Write.Edits edits) throws IOException {
        if (edits.edits().size() > Write.EDITS_MAX) {
            throw Write.tooManyEdits(edits.edits().size());
        }
        out.name("base").value(edits.base());
        if (!edits.conditions().isEmpty()) {
            out.name("require").beginArray();
            for (Condition condition : edits.conditions()) {
                condition(out.beginObject(), condition);
                out.endObject();
            }
            out.endArray();
        }
        out.name("edits").beginArray();
        for (Edit edit : edits.edits()) {
            edit(out.beginObject().name("path").value(edit.path()), edit);
            out.endObject();
        }
        out.endArray();
    }

    private static void condition(JsonWriter out, Condition condition) throws IOException {
        if (condition instanceof Condition.Unchanged unchanged) {
            out.name("path").value(unchanged.path());
        } else if (condition instanceof Condition.Absent absent) {
            out.name("path").value(absent.path()).name("exists").value(false);
        } else if (condition instanceof Condition.Present present) {
            out.name("path").value(present.path()).name("exists").value(true);
        } else if (condition instanceof Condition.Tagged tagged) {
            out.name("path").value(tagged.path()).name("depth").value(tagged.isWhole() ? "all" : "0");
            TreeJson.texts(out, "etag", tagged.tags());
        }
    }

    private void edit(JsonWriter out, Edit edit) throws IOException {
        switch (edit) {
            case Edit.Put put -> op(out, "put", put.value()).name("depth").value(put.isWhole() ? "all" : "0");
            case Edit.Add add -> op(out, "add", add.value()).name("needs_key").value(add.needsKey());
            case Edit.PutChildren put -> {
                out.name("op").value("replace").name("value").beginArray();
                for (Message child : put.children()) {
                    out.jsonValue(codec.line(child));
                }
                out.endArray();
            }
            case Edit.Update update -> patch(out, update.patch());
            case Edit.Move move -> out.name("op").value("move").name("to").value(move.newPath());
            case Edit.Remove _ -> out.name("op").value("remove");
        }
    }

    private void patch(JsonWriter out, Patch patch) throws IOException {
        switch (patch) {
            case Patch.Merge merge ->
                out.name("op")
                        .value("patch")
                        .name("value")
                        .jsonValue(merge.changes().parse().toString());
            case Patch.Fields fields -> TreeJson.texts(op(out, "set", fields.values()), "fields", fields.names());
            case Patch.Leaves leaves -> TreeJson.texts(op(out, "update", leaves.values()), "fields", leaves.mask());
            case Patch.Assigned assigned ->
                TreeJson.texts(out.name("op").value("assign"), "value", assigned.assignments());
            case Patch.Value one -> {
                JsonSource value = one.value();
                out.name("field").value(one.field().toString()).name("op").value(value == null ? "remove" : "put");
                if (value != null) {
                    out.name("value").jsonValue(value.parse().toString());
                }
            }
        }
    }

    private JsonWriter op(JsonWriter out, String op, Message value) throws IOException {
        return out.name("op").value(op).name("value").jsonValue(codec.line(value));
    }
}
