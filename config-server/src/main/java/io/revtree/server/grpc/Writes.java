package io.revtree.server.grpc;

import static io.revtree.server.message.RequestFields.optional;
import static io.revtree.server.message.RequestFields.required;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.server.message.RecordMessages;
import io.revtree.server.message.RequestFields;
import io.revtree.server.message.TreeMessages;
import io.revtree.service.FolderOutcome;
import io.revtree.service.SchemaOutcome;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.operation.FolderAnswer;
import io.revtree.service.operation.WriteParameters;
import io.revtree.service.request.Condition;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.value.NodeValues;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.ApplyRequest;
import io.revtree.v1.TreeProtos.ApplyResponse;
import io.revtree.v1.TreeProtos.ChangeSchemaRequest;
import io.revtree.v1.TreeProtos.ChangeSchemaResponse;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.DeleteRefRequest;
import io.revtree.v1.TreeProtos.MergeRequest;
import io.revtree.v1.TreeProtos.RestoreRequest;
import io.revtree.v1.TreeProtos.SealRequest;
import io.revtree.v1.TreeProtos.SealResponse;
import io.revtree.v1.TreeProtos.SetRefRequest;
import io.revtree.v1.TreeProtos.UndoRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Translations of the methods that write. */
final class Writes {

    private Writes() {}

    static CommitResult commit(Exchange call, CommitRequest request) {
        return write(call, request, head -> new MessageEdits(head).read(request));
    }

    static CommitResult restore(Exchange call, RestoreRequest request) {
        Write restore = new Write.Restore(
                required("path", request.getPath()), required("rev", request.getRev()), optional(request.getBase()));
        return write(call, request, head -> restore);
    }

    static CommitResult undo(Exchange call, UndoRequest request) {
        FieldPath field = request.getField().isEmpty() ? null : NodeValues.path(request.getField());
        Write undo = new Write.Undo(required("path", request.getPath()), field);
        return write(call, request, head -> undo);
    }

    static CommitResult merge(Exchange call, MergeRequest request) {
        return write(call, request, head -> new Write.Merge(required("rev", request.getRev())));
    }

    static CommitResult revert(Exchange call, MergeRequest request) {
        return write(call, request, head -> new Write.Revert(required("rev", request.getRev())));
    }

    static CommitResult cherryPick(Exchange call, MergeRequest request) {
        return write(call, request, head -> new Write.CherryPick(required("rev", request.getRev())));
    }

    /** Makes one commit of the files of a folder, or answers with their plan. */
    static ApplyResponse apply(Exchange call, ApplyRequest request, boolean isPlan) {
        ApplyOptions how = RequestFields.read(ApplyOptions.class, request);
        return withOptions(call, request, isPlan, (head, options) -> {
            Folder folder = folder(request, head);
            FolderOutcome applied = isPlan
                    ? head.plan(folder, how, options, compared -> {})
                    : head.apply(folder, how, options, compared -> {});
            return RecordMessages.filled(ApplyResponse.newBuilder(), FolderAnswer.of(applied, options.changesMax()))
                    .build();
        });
    }

    static ChangeSchemaResponse changeSchema(Exchange call, ChangeSchemaRequest request) {
        call.admission().permit().requireSchemaChange(() -> null); // before the files are compiled
        return withOptions(call, request, false, (head, options) -> {
            SchemaWrite write = SchemaWrite.of(
                    head.schema(),
                    request.hasFiles() ? request.getFiles() : null,
                    optional(request.getRoot()),
                    request.getReplacesKey(),
                    request.hasMigration() ? steps(request.getMigration()) : null);
            SchemaOutcome changed = head.changeSchema(write, options, nodes -> {});
            return RecordMessages.filled(ChangeSchemaResponse.newBuilder(), changed.report())
                    .setResult(TreeMessages.result(changed.outcome()))
                    .build();
        });
    }

    private static SchemaWrite.MigrationSteps steps(TreeProtos.MigrationSteps steps) {
        RequestFields.refuseUnknown(steps);
        return new SchemaWrite.MigrationSteps(
                steps.getDropsList(),
                steps.getMovesList().stream()
                        .map(move -> new SchemaWrite.FieldMove(move.getField(), move.getTo()))
                        .toList(),
                steps.getMapsList().stream()
                        .map(map -> new SchemaWrite.ValueMapping(map.getField(), map.getFrom(), map.getTo()))
                        .toList(),
                optional(steps.getName()));
    }

    private static Folder folder(ApplyRequest request, TreeState head) {
        List<String> patterns = request.getPatternsList();
        FilePatterns covered = FilePatterns.of(head.schema(), patterns);
        Descriptor root = head.place("/").type();
        Map<String, Message> files = new LinkedHashMap<>();
        for (TreeProtos.FolderFile file : request.getFilesList()) {
            String name = "file " + (files.size() + 1);
            if (!covered.isFile(required("path", file.getPath()))) {
                throw RequestException.unfit(name + " matches no pattern; correct its path, or add its pattern");
            }
            Descriptor type =
                    TypedPath.of(root, ConfigPath.parse(file.getPath())).type();
            if (files.put(file.getPath(), unpacked(file.getValue(), type, name)) != null) {
                throw RequestException.malformed(name + " has the path of another file; give each node once");
            }
        }
        return new Folder(
                required("name", request.getName()),
                patterns,
                request.getExported().isEmpty() ? null : CommitId.parse(request.getExported()),
                files,
                request.getExportedPatternsCount() == 0 ? patterns : request.getExportedPatternsList());
    }

    private static CommitResult write(Exchange call, Message request, Function<TreeHead, Write> write) {
        return withOptions(
                call, request, false, (head, options) -> TreeMessages.result(head.write(write.apply(head), options)));
    }

    /** Reads and checks the options, and passes them to a function that writes and answers. */
    private static <A> A withOptions(
            Exchange call, Message request, boolean isPlan, BiFunction<TreeHead, WriteOptions, A> write) {
        WriteParameters given = RequestFields.read(WriteParameters.class, request);
        WriteOptions options = given.options(null, List.of(), isPlan);
        call.caller().requireRoleFor(options);
        return write.apply(call.head(Objects.toString(given.branch(), "")), options);
    }

    static BiFunction<Exchange, SetRefRequest, Message> setting(RefKind kind) {
        return (call, request) -> {
            String name = required("name", request.getName());
            return TreeMessages.ref(name, call.tree().setRef(kind, name, optional(request.getAt()), RefCondition.NONE));
        };
    }

    static BiFunction<Exchange, DeleteRefRequest, Message> deleting(RefKind kind) {
        return (call, request) -> {
            call.tree().deleteRef(kind, required("name", request.getName()), RefCondition.NONE);
            return Empty.getDefaultInstance();
        };
    }

    /**
     * Reader of the edits and conditions of a commit.
     *
     * @param head the state whose schema gives the values their types
     */
    private record MessageEdits(TreeState head) {

        Write read(CommitRequest request) {
            int count = request.getEditsCount();
            if (count == 0 || count > Write.EDITS_MAX) {
                throw RequestException.malformed("a commit has 1 to " + Write.EDITS_MAX + " edits, not " + count);
            }
            List<Edit> edits = new ArrayList<>();
            for (TreeProtos.Edit edit : request.getEditsList()) {
                edits.add(edit(edit, "edit " + (edits.size() + 1)));
            }
            List<Condition> conditions = request.getRequireList().stream()
                    .map(condition -> Condition.Tagged.of(condition.getPath(), condition.getEtag()))
                    .toList();
            return new Write.Edits(edits, conditions, optional(request.getBase()))
                    .selecting(request.getEditsList().stream()
                            .flatMap(edit -> edit.getWhereList().stream())
                            .toList());
        }

        private Edit edit(TreeProtos.Edit edit, String name) {
            String path = edit.getPath();
            if (path.isEmpty()) {
                throw RequestException.malformed(name + " lacks path");
            }
            if (edit.getFields().getPathsCount() > 0 && !edit.hasPatch()) {
                throw RequestException.malformed(
                        name + " sets fields, which only patch takes; use patch, or leave fields out");
            }
            return switch (edit.getEditCase()) {
                case PUT -> new Edit.Put(path, value(edit.getPut(), path, name), false);
                case PUT_ALL -> new Edit.Put(path, value(edit.getPutAll(), path, name), true);
                case ADD -> new Edit.Add(path, value(edit.getAdd(), path, name), false);
                case PATCH ->
                    new Edit.Update(
                            path,
                            new Patch.Leaves(
                                    name,
                                    edit.getWhereCount() == 0
                                            ? value(edit.getPatch(), path, name)
                                            : unpacked(edit.getPatch(), head.typeOf(path), name),
                                    edit.getFields().getPathsList()));
                case REMOVE -> new Edit.Remove(path);
                case MOVE_TO -> new Edit.Move(path, required("move_to", edit.getMoveTo()));
                case ASSIGN -> {
                    RequestFields.refuseUnknown(edit.getAssign());
                    yield new Edit.Update(
                            path, new Patch.Assigned(edit.getAssign().getValuesList()));
                }
                case SET -> new Edit.Update(path, patchOf(edit.getSet(), name));
                case EDIT_NOT_SET ->
                    throw RequestException.malformed(
                            name + " lacks put, put_all, patch, add, remove, assign, set or move_to");
            };
        }

        private static Patch patchOf(TreeProtos.FieldEdit edit, String name) {
            RequestFields.refuseUnknown(edit);
            if (!edit.hasJson() && !edit.hasRemove()) {
                throw RequestException.malformed(name + ": set lacks json or remove");
            }
            return new Patch.Value(
                    NodeValues.path(required("field", edit.getField())),
                    edit.hasJson() ? JsonSource.ofJson(edit.getJson()) : null);
        }

        private Message value(Any value, String path, String name) {
            return unpacked(value, head.place(path).type(), name);
        }
    }

    private static Message unpacked(Any value, Descriptor type, String name) {
        String expected = type.getFullName();
        String given = value.getTypeUrl().substring(value.getTypeUrl().lastIndexOf('/') + 1);
        if (!given.equals(expected)) {
            throw RequestException.unfit(name + " has a " + (given.isEmpty() ? "value without a type" : given)
                    + ", and its path has a " + expected);
        }
        try {
            return DynamicMessage.newBuilder(type).mergeFrom(value.getValue()).buildPartial();
        } catch (InvalidProtocolBufferException e) {
            throw RequestException.malformed(name + " is not a valid " + expected + ": " + e.getMessage());
        }
    }

    static SealResponse seal(Exchange exchange, SealRequest request) {
        String sealed = exchange.head(request.getBranch())
                .seal(
                        required("path", request.getPath()),
                        NodeValues.path(required("field", request.getField())),
                        request.getValue());
        return SealResponse.newBuilder().setSealed(sealed).build();
    }
}
