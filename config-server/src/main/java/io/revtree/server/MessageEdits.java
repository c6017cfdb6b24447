package io.revtree.server;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.FieldMask;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.FieldMaskUtil;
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

    /** Options by which the fields of a patch replace the existing values, including lists and maps. */
    private static final FieldMaskUtil.MergeOptions REPLACE = new FieldMaskUtil.MergeOptions()
            .setReplaceMessageFields(true)
            .setReplaceRepeatedFields(true)
            .setReplacePrimitiveFields(true);

    private final TreeJson types;
    private final ConfigSnapshot head;

    MessageEdits(ServedTree tree) {
        this.types = tree.json();
        this.head = tree.root().head();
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
        return switch (edit.getEditCase()) {
            case PUT -> new Put(path, value(edit.getPut(), path, name), false);
            case PUT_ALL -> new Put(path, value(edit.getPutAll(), path, name), true);
            case ADD -> {
                Message value = value(edit.getAdd(), path, name);
                yield transaction -> transaction.add(path, value);
            }
            case PATCH -> transaction -> transaction.update(path, patched(transaction.get(path), edit, name));
            case REMOVE -> transaction -> transaction.remove(path);
            case EDIT_NOT_SET -> throw HttpFault.badRequest(name + " lacks put, put_all, patch, add or remove");
        };
    }

    private Message value(Any value, String path, String name) {
        Descriptor type = types.type(head.canonicalPath(path)).type();
        return read(value, DynamicMessage.newBuilder(type), name);
    }

    private static Message patched(Message now, TreeProtos.Edit edit, String name) {
        Message patch = read(edit.getPatch(), now.newBuilderForType(), name);
        FieldMask.Builder fields = edit.getFields().toBuilder();
        if (fields.getPathsCount() == 0) {
            addFields(patch, "", fields);
        }
        for (String field : fields.getPathsList()) {
            if (!FieldMaskUtil.isValid(now.getDescriptorForType(), field)) {
                throw HttpFault.badRequest(
                        name + ": " + now.getDescriptorForType().getFullName() + " has no field " + field);
            }
        }
        Message.Builder patched = now.toBuilder();
        FieldMaskUtil.merge(fields.build(), patch, patched, REPLACE);
        return patched.buildPartial();
    }

    /** Adds the fields that a message has. Messages of protobuf itself, such as times, are one value. */
    private static void addFields(Message message, String prefix, FieldMask.Builder fields) {
        message.getAllFields().forEach((field, value) -> {
            String path = prefix + field.getName();
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    && !field.isRepeated()
                    && !field.getMessageType().getFile().getPackage().equals("google.protobuf")
                    && !((Message) value).getAllFields().isEmpty()) {
                addFields((Message) value, path + ".", fields);
            } else {
                fields.addPaths(path);
            }
        });
    }

    private static Message read(Any value, Message.Builder into, String name) {
        String expected = into.getDescriptorForType().getFullName();
        String given = value.getTypeUrl().substring(value.getTypeUrl().lastIndexOf('/') + 1);
        if (!given.equals(expected)) {
            throw HttpFault.badRequest(name + " has a " + (given.isEmpty() ? "value without a type" : given)
                    + ", and its path has a " + expected);
        }
        try {
            return into.mergeFrom(value.getValue()).buildPartial();
        } catch (InvalidProtocolBufferException e) {
            throw new HttpFault(400, FaultKind.INVALID, name + " is not a valid " + expected, e);
        }
    }
}
