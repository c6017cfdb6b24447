package io.revtree.server;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.WireFormat;
import io.revtree.ConfigBranch;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.server.http.TreeUrl;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.CommitRequest;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Estimates the heap that a request needs for its body, and for the nodes that it edits. A short body is taken for the
 * worst of its length; a longer one is scanned with the schema of its branch. Thread-safe.
 *
 * @param root the tree
 * @param workBytesMax the memory that all requests have together
 */
record BodyCosts(ConfigRoot root, long workBytesMax) {

    /** Cost up to which a closer estimate is not worth a read of the store. */
    private static final long ROUGH_BYTES_MAX = 1 << 20;

    /** A patch turns all fields of its node into JSON elements, and reads them again. */
    private static final int PER_BYTE_OF_PATCHED_NODE = 64;

    /** Other edits copy the fields, and print them as they were and as they are. */
    private static final int PER_BYTE_OF_EDITED_NODE = 24;

    private static final int BRANCH_TAG = lengthDelimited(CommitRequest.BRANCH_FIELD_NUMBER);
    private static final int EDIT_TAG = lengthDelimited(CommitRequest.EDITS_FIELD_NUMBER);
    private static final int PATH_TAG = lengthDelimited(TreeProtos.Edit.PATH_FIELD_NUMBER);

    private static int lengthDelimited(int field) {
        return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    /** Returns the estimate for the JSON that a call has received. */
    long ofJson(Call call) {
        byte[] body = call.received();
        if (body.length == 0) {
            return 0;
        }
        ConfigBranch branch = branch(call.parameters().peek("branch"));
        boolean isForNode = Routes.isAt(call.path(), TreeUrl.PREFIX);
        String place = isForNode ? call.path().substring(TreeUrl.PREFIX.length()) : "";
        String path = place.length() > 1 ? place : call.parameters().peek("path");
        long cost = JsonCost.of(body, null);
        if (cost > ROUGH_BYTES_MAX) {
            SchemaTypes types = new SchemaTypes(branch.refresh().schema());
            cost = types.leadsToFreeForm(path) ? cost : JsonCost.of(body, types);
        }
        if (cost > workBytesMax) {
            return cost;
        }
        EditedNodes nodes = new EditedNodes(branch.head());
        if (isForNode) {
            nodes.accept(path.isEmpty() ? "/" : path);
        } else {
            JsonCost.forEachEditedPath(body, nodes);
        }
        boolean mayPatch = !isForNode || call.method().equals("PATCH");
        return with(cost, nodes.bytes * (mayPatch ? PER_BYTE_OF_PATCHED_NODE : PER_BYTE_OF_EDITED_NODE));
    }

    /**
     * Returns the estimate for the message of a gRPC method.
     *
     * @param offset where the message begins, which ends with the bytes
     */
    long ofMessage(String path, byte[] bytes, int offset) throws IOException {
        if (path.equals(GrpcApi.COMMIT)) {
            return ofCommit(bytes, offset);
        }
        MethodDescriptor method = path.startsWith(GrpcApi.TREE)
                ? TreeProtos.getDescriptor()
                        .findServiceByName("Tree")
                        .findMethodByName(path.substring(GrpcApi.TREE.length()))
                : null;
        return method == null // the messages of reflection and health are short
                ? MessageCost.atMost(bytes.length - offset)
                : MessageCost.of(bytes, offset, method.getInputType(), name -> null);
    }

    private long ofCommit(byte[] bytes, int offset) throws IOException {
        String name = "";
        CodedInputStream in = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
        while (skipTo(BRANCH_TAG, in)) {
            name = in.readString();
        }
        ConfigBranch branch = branch(name);
        long cost = MessageCost.atMost(bytes.length - offset);
        if (cost > ROUGH_BYTES_MAX) {
            SchemaTypes types = new SchemaTypes(branch.refresh().schema());
            cost = MessageCost.of(bytes, offset, CommitRequest.getDescriptor(), types::named);
        }
        if (cost > workBytesMax) {
            return cost;
        }
        EditedNodes nodes = new EditedNodes(branch.head());
        CodedInputStream edits = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
        while (skipTo(EDIT_TAG, edits)) {
            int outer = edits.pushLimit(edits.readRawVarint32());
            while (skipTo(PATH_TAG, edits)) {
                nodes.accept(edits.readString());
            }
            edits.popLimit(outer);
        }
        return with(cost, nodes.bytes * PER_BYTE_OF_EDITED_NODE);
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

    /** Adds the cost of nodes. A client cannot make them smaller, so at worst its request is worked on alone. */
    private long with(long bodyCost, long nodesCost) {
        return Math.min(bodyCost + nodesCost, workBytesMax);
    }

    private ConfigBranch branch(String name) {
        return name.isEmpty() || name.equals(root.name()) ? root : root.branch(name);
    }

    /** Sum of the sizes of the nodes at some paths. */
    private static final class EditedNodes implements Consumer<String> {

        /** A commit with more edits is refused. */
        private static final int EDITS_MAX = 10_000;

        /** Held while a node is parsed for its size, since no memory is reserved for that yet. */
        private static final Object PARSING = new Object();

        private final ConfigSnapshot state;
        private int count;
        private long bytes;

        EditedNodes(ConfigSnapshot state) {
            this.state = state;
        }

        @Override
        public void accept(String path) {
            if (++count > EDITS_MAX) {
                return;
            }
            try {
                if (state.exists(path)) { // reads the store, which others need not wait for
                    synchronized (PARSING) {
                        bytes += state.get(path).getSerializedSize();
                    }
                }
            } catch (ConfigException | IllegalArgumentException e) {
                // The path names a container or is malformed, which the edit itself finds out.
            }
        }
    }
}
