package io.revtree.server.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.WireFormat;
import io.revtree.server.http.JsonCost;
import io.revtree.server.transport.EditedNodes;
import io.revtree.server.transport.SchemaCosts;
import io.revtree.service.TreeState;
import io.revtree.v1.TreeProtos.ApplyRequest;
import io.revtree.v1.TreeProtos.Assignments;
import io.revtree.v1.TreeProtos.Edit;
import io.revtree.v1.TreeProtos.FieldEdit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Estimate of the heap that a call needs for its message, and for the nodes that it edits.
 *
 * @param workBytesMax the memory that all requests have together
 */
record CallCost(Exchange exchange, long workBytesMax) {

    private static final int PATH_TAG = lengthDelimited(Edit.PATH_FIELD_NUMBER);
    private static final int SET_TAG = lengthDelimited(Edit.SET_FIELD_NUMBER);
    private static final int ASSIGN_TAG = lengthDelimited(Edit.ASSIGN_FIELD_NUMBER);
    private static final int MOVE_TAG = lengthDelimited(Edit.MOVE_TO_FIELD_NUMBER);

    private static int lengthDelimited(int field) {
        return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    /** Returns the estimate for the message that stands in the bytes from an offset on. */
    long of(byte[] bytes, int offset) throws IOException {
        MethodDescriptor method = TreeMethods.declared(exchange.method());
        if (method == null) { // the messages of health are short, and those of unknown methods are not parsed
            return bytes.length;
        }
        return TreeMethods.WITH_NODES.contains(exchange.method())
                ? ofCommit(bytes, offset, method.getInputType())
                : MessageCost.of(bytes, offset, method.getInputType(), name -> null);
    }

    /** The file of a folder counts as an edit, whose path has the same tag. */
    private long ofCommit(byte[] bytes, int offset, Descriptor type) throws IOException {
        boolean isFolder = type.equals(ApplyRequest.getDescriptor());
        int branchTag = lengthDelimited(type.findFieldByName("branch").getNumber());
        int editTag = lengthDelimited(
                type.findFieldByName(isFolder ? "files" : "edits").getNumber());
        String branch = "";
        CodedInputStream in = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
        while (skipTo(branchTag, in)) {
            branch = in.readString();
        }
        TreeState head = exchange.head(branch);
        long cost = MessageCost.atMost(bytes.length - offset);
        if (cost > EditedNodes.ROUGH_BYTES_MAX) {
            SchemaCosts types = new SchemaCosts(head.schema());
            cost = MessageCost.of(bytes, offset, type, types::named, types::isSecret);
        }
        if (cost > workBytesMax) {
            return cost;
        }
        EditedNodes nodes = new EditedNodes(head);
        CodedInputStream edits = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
        while (skipTo(editTag, edits)) {
            int outer = edits.pushLimit(edits.readRawVarint32());
            String path = null;
            boolean isMove = false;
            for (int tag = edits.readTag(); tag != 0; tag = edits.readTag()) {
                if (tag == PATH_TAG) {
                    path = edits.readString();
                    nodes.accept(path);
                } else if (tag == SET_TAG) {
                    cost += ofJson(FieldEdit.parseFrom(edits.readBytes()).getJson());
                } else if (tag == ASSIGN_TAG) {
                    cost += Assignments.parseFrom(edits.readBytes()).getValuesList().stream()
                            .mapToLong(CallCost::ofAssignment)
                            .sum();
                } else {
                    isMove |= tag == MOVE_TAG;
                    edits.skipField(tag);
                }
            }
            if (isMove && path != null) {
                nodes.addReferrers(path);
            }
            edits.popLimit(outer);
        }
        return nodes.addedTo(cost, isFolder ? EditedNodes.PER_PATCHED_BYTE : EditedNodes.PER_EDITED_BYTE, workBytesMax);
    }

    /** Returns the estimate for an assignment of a list or an object. A quote in its key could hide the value from a scan of the whole. */
    private static long ofAssignment(String assignment) {
        int value = Math.max(assignment.indexOf("=["), assignment.indexOf("={"));
        return value < 0 ? 0 : Math.max(ofJson(assignment), ofJson(assignment.substring(value)));
    }

    private static long ofJson(String text) {
        return JsonCost.of(text.getBytes(StandardCharsets.UTF_8), null);
    }

    /** Reads up to the next value with a tag; returns false if the message ends before. */
    private static boolean skipTo(int wanted, CodedInputStream in) throws IOException {
        int tag = in.readTag();
        while (tag != 0 && tag != wanted) {
            in.skipField(tag);
            tag = in.readTag();
        }
        return tag != 0;
    }
}
