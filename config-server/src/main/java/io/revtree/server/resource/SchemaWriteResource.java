package io.revtree.server.resource;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.Commit;
import io.revtree.internal.proto.json.JsonPart;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Preconditions;
import io.revtree.server.http.Reply;
import io.revtree.server.http.ValueForm;
import io.revtree.service.SchemaOutcome;
import io.revtree.service.TreeState;
import io.revtree.service.UpgradedState;
import io.revtree.service.json.BinaryValues;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.SchemaWrite.FieldMove;
import io.revtree.service.request.SchemaWrite.MigrationSteps;
import io.revtree.service.request.SchemaWrite.ValueMapping;
import io.revtree.service.request.Write;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** An upgrade of the schema, or a migration: {@code POST /v1/schema}. */
final class SchemaWriteResource {

    private SchemaWriteResource() {}

    static Reply reply(HttpCall call) {
        call.permit().requireSchemaChange(() -> null); // before the files are compiled
        JsonPart body = JsonBody.read(call, Reply.JSON, Map.of("$.edits", Write.EDITS_MAX));
        body.refuseOthers(
                "files", "root", "replaces_key", "migration", "edits", "base", "message", "decisions", "input");
        Preconditions.refuse(call, "give expect, the change_id of a dry run");
        return new WriteCall(call).deciding(body).answer((head, options) -> {
            JsonPart files = body.member("files");
            JsonPart root = body.member("root");
            JsonPart replacesKey = body.member("replaces_key");
            JsonPart migration = body.member("migration");
            SchemaWrite write = SchemaWrite.of(
                    head.schema(),
                    files == null ? null : files(files),
                    root == null ? null : root.text(),
                    replacesKey != null && isTrue(replacesKey),
                    migration == null ? null : steps(migration));
            return answer(call, head.changeSchema(withEdits(write, body, head), options, nodes -> {}));
        });
    }

    private static SchemaWrite withEdits(SchemaWrite write, JsonPart body, TreeState head) {
        if (body.member("edits") == null && body.member("base") == null) {
            return write;
        }
        UpgradedState upgraded = UpgradedState.of(head, write.schema());
        JsonPart list = body.required("edits");
        Write edits = list.items().isEmpty()
                ? new Write.Edits(List.of(), List.of(), body.required("base").text())
                : new JsonEdits(UpgradedState.codecOf(upgraded.schema()), upgraded).read(body);
        if (!(edits instanceof Write.Edits single)) {
            throw list.refusal("edits that go with a schema take no pattern and no where; name each node");
        }
        return new SchemaWrite(write.schema(), write.migration(), single);
    }

    private static Reply answer(HttpCall call, SchemaOutcome changed) {
        ValueForm form = ValueForm.of(call.request());
        Reply reply = Reply.object(out -> {
            call.json().members(out, changed.outcome());
            call.json().members(out, changed.report());
            if (form.isBinary()) {
                new BinaryValues(call.tree()::schemaOf, form.knownSchemas()).schemaMembers(out, changed.schema());
            }
        });
        Commit commit = changed.outcome().commit();
        return commit == null || changed.outcome().proposal() != null ? reply : reply.showing(commit);
    }

    private static FileDescriptorSet files(JsonPart files) {
        String text = files.text();
        try {
            return FileDescriptorSet.parseFrom(Base64.getDecoder().decode(text));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw files.refusal(
                    "this is not a FileDescriptorSet in base64; protoc --include_imports -o FILE makes one");
        }
    }

    private static boolean isTrue(JsonPart flag) {
        return switch (flag.scalar()) {
            case "true" -> true;
            case "false" -> false;
            default -> throw flag.refusal("write true or false");
        };
    }

    private static MigrationSteps steps(JsonPart migration) {
        migration.refuseOthers("drops", "moves", "maps", "name");
        JsonPart name = migration.member("name");
        return new MigrationSteps(
                list(migration, "drops", JsonPart::text),
                list(migration, "moves", move -> {
                    move.refuseOthers("field", "to");
                    return new FieldMove(
                            move.required("field").text(), move.required("to").text());
                }),
                list(migration, "maps", map -> {
                    map.refuseOthers("field", "from", "to");
                    return new ValueMapping(
                            map.required("field").text(),
                            map.required("from").scalar(),
                            map.required("to").scalar());
                }),
                name == null ? null : name.text());
    }

    private static <T> List<T> list(JsonPart object, String name, Function<JsonPart, T> item) {
        JsonPart list = object.member(name);
        return list == null ? List.of() : list.items().stream().map(item).toList();
    }
}
