package io.revtree.server.grpc;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.service.TreeState;
import io.revtree.service.request.Condition;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Write;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.CommitRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * Reader of the edits and conditions of a commit.
 *
 * @param head the state whose schema gives the values their types
 */
record MessageEdits(TreeState head) {

    Write.Edits read(CommitRequest request) {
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
        return new Write.Edits(edits, conditions, Fields.optional(request.getBase()));
    }

    private Edit edit(TreeProtos.Edit edit, String name) {
        String path = edit.getPath();
        if (path.isEmpty()) {
            throw RequestException.malformed(name + " lacks path");
        }
        if (edit.getFields().getPathsCount() > 0 && !edit.hasPatch()) {
            throw RequestException.malformed(
                    name + " has fields, which belongs to patch alone; use patch, or leave fields out");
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
                                value(edit.getPatch(), path, name),
                                edit.getFields().getPathsList()));
            case REMOVE -> new Edit.Remove(path);
            case EDIT_NOT_SET -> throw RequestException.malformed(name + " lacks put, put_all, patch, add or remove");
        };
    }

    private Message value(Any value, String path, String name) {
        Descriptor type = head.place(path).type();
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
}
