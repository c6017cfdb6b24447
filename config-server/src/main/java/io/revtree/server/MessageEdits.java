package io.revtree.server;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.FaultKind;
import io.revtree.server.CommitsResource.Edit;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.Condition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads the edits and conditions of a commit whose values are protobuf messages. */
final class MessageEdits {

    private final ConfigSnapshot head;

    /** @param head the state that is edited */
    MessageEdits(ConfigSnapshot head) {
        this.head = head;
    }

    /** Returns all that a request asks for: its conditions, then its edits. */
    List<Edit> read(CommitRequest request) {
        List<Edit> all = new ArrayList<>();
        Set<ConfigPath> replaced = new HashSet<>();
        for (TreeProtos.Edit edit : request.getEditsList()) {
            if (edit.hasPutAll() || edit.hasRemove()) {
                replaced.add(head.canonicalPath(edit.getPath()));
            }
        }
        for (Condition condition : request.getRequireList()) {
            all.add(Requirement.of(head.canonicalPath(condition.getPath()), condition.getEtag(), replaced));
        }
        for (TreeProtos.Edit edit : request.getEditsList()) {
            all.add(edit(edit, "edit " + (all.size() - request.getRequireCount() + 1)));
        }
        return all;
    }

    private Edit edit(TreeProtos.Edit edit, String name) {
        String path = edit.getPath();
        if (path.isEmpty()) {
            throw HttpFault.badRequest(name + " lacks path");
        }
        if (edit.getFields().getPathsCount() > 0 && !edit.hasPatch()) {
            throw HttpFault.badRequest(
                    name + " has fields, which belongs to patch alone; use patch, or leave fields out");
        }
        return switch (edit.getEditCase()) {
            case PUT -> new Put(path, value(edit.getPut(), path, name), false);
            case PUT_ALL -> new Put(path, value(edit.getPutAll(), path, name), true);
            case ADD -> {
                Message value = value(edit.getAdd(), path, name);
                yield transaction -> transaction.add(path, value);
            }
            case PATCH ->
                new MessagePatch(
                        name,
                        path,
                        value(edit.getPatch(), path, name),
                        edit.getFields().getPathsList());
            case REMOVE -> transaction -> transaction.remove(path);
            case EDIT_NOT_SET -> throw HttpFault.badRequest(name + " lacks put, put_all, patch, add or remove");
        };
    }

    private Message value(Any value, String path, String name) {
        Descriptor type = TreeJson.type(head, path).type();
        String expected = type.getFullName();
        String given = value.getTypeUrl().substring(value.getTypeUrl().lastIndexOf('/') + 1);
        if (!given.equals(expected)) {
            throw HttpFault.badRequest(name + " has a " + (given.isEmpty() ? "value without a type" : given)
                    + ", and its path has a " + expected);
        }
        try {
            return DynamicMessage.newBuilder(type).mergeFrom(value.getValue()).buildPartial();
        } catch (InvalidProtocolBufferException e) {
            throw new HttpFault(400, FaultKind.INVALID, name + " is not a valid " + expected, e);
        }
    }
}
