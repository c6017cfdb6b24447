package io.revtree.server.grpc;

import static io.revtree.server.grpc.Fields.optional;
import static io.revtree.server.grpc.Fields.required;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.revtree.ChangeId;
import io.revtree.service.FirstChanges;
import io.revtree.service.TreeHead;
import io.revtree.service.request.Choices;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.DeleteRefRequest;
import io.revtree.v1.TreeProtos.MergeRequest;
import io.revtree.v1.TreeProtos.RestoreRequest;
import io.revtree.v1.TreeProtos.SetRefRequest;
import io.revtree.v1.TreeProtos.UndoRequest;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Translations of the methods that write. */
final class Writes {

    private Writes() {}

    static CommitResult commit(Exchange call, CommitRequest request) {
        TreeHead head = call.head(request.getBranch());
        Choices choices = choices(request.getTakeList(), request.getOnto());
        WriteOptions options = options(request.getMessage(), request.getDryRun(), request.getExpect(), choices);
        return TreeMessages.result(head.write(new MessageEdits(head).read(request), options));
    }

    static CommitResult restore(Exchange call, RestoreRequest request) {
        Write restore = new Write.Restore(
                required("path", request.getPath()), required("rev", request.getRev()), optional(request.getBase()));
        Choices choices = choices(request.getTakeList(), request.getOnto());
        WriteOptions options = options(request.getMessage(), request.getDryRun(), request.getExpect(), choices);
        return TreeMessages.result(call.head(request.getBranch()).write(restore, options));
    }

    static CommitResult undo(Exchange call, UndoRequest request) {
        Write undo = new Write.Undo(required("path", request.getPath()));
        Choices choices = choices(request.getTakeList(), request.getOnto());
        WriteOptions options = options(request.getMessage(), request.getDryRun(), request.getExpect(), choices);
        return TreeMessages.result(call.head(request.getBranch()).write(undo, options));
    }

    static CommitResult merge(Exchange call, MergeRequest request) {
        return merging(call, request, Write.Merge::new);
    }

    static CommitResult revert(Exchange call, MergeRequest request) {
        return merging(call, request, Write.Revert::new);
    }

    static CommitResult cherryPick(Exchange call, MergeRequest request) {
        return merging(call, request, Write.CherryPick::new);
    }

    private static CommitResult merging(Exchange call, MergeRequest request, Function<String, Write> ofRevision) {
        Write write = ofRevision.apply(required("rev", request.getRev()));
        Choices choices = choices(request.getTakeList(), request.getOnto());
        WriteOptions options = options(request.getMessage(), request.getDryRun(), request.getExpect(), choices);
        return TreeMessages.result(call.head(request.getBranch()).write(write, options));
    }

    private static Choices choices(List<String> take, String onto) {
        return Choices.of(take, optional(onto));
    }

    private static WriteOptions options(String message, boolean isDryRun, String expect, Choices choices) {
        ChangeId expected = expect.isEmpty() ? null : ChangeId.parse(expect);
        return new WriteOptions(optional(message), isDryRun, expected, choices, FirstChanges.STANDARD_MAX, null);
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
}
