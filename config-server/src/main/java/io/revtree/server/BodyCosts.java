package io.revtree.server;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.WireFormat;
import io.revtree.ConfigRoot;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.CommitRequest;
import java.io.IOException;

/**
 * Estimates the heap that the body of a request needs. A short body is taken for the worst of its length; a longer one is
 * scanned with the schema of its branch. Thread-safe.
 *
 * @param root the tree
 */
record BodyCosts(ConfigRoot root) {

    /** Cost up to which a closer estimate is not worth a read of the store. */
    private static final long ROUGH_BYTES_MAX = 1 << 20;

    private static final int BRANCH_TAG = CommitRequest.BRANCH_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

    /** Returns the estimate for the JSON that a call has received. */
    long ofJson(Call call) {
        byte[] body = call.received();
        long rough = JsonCost.of(body, null);
        if (rough <= ROUGH_BYTES_MAX) {
            return rough;
        }
        SchemaTypes types = types(call.parameters().peek("branch"));
        String place = call.path() + "/" + call.parameters().peek("path");
        return types.leadsToFreeForm(place) ? rough : JsonCost.of(body, types);
    }

    /**
     * Returns the estimate for the message of a gRPC method.
     *
     * @param offset where the message begins, which ends with the bytes
     */
    long ofMessage(String path, byte[] bytes, int offset) throws IOException {
        long rough = MessageCost.atMost(bytes.length - offset);
        MethodDescriptor method = path.startsWith(GrpcApi.TREE)
                ? TreeProtos.getDescriptor()
                        .findServiceByName("Tree")
                        .findMethodByName(path.substring(GrpcApi.TREE.length()))
                : null;
        if (rough <= ROUGH_BYTES_MAX || method == null) { // the messages of reflection and health are short
            return rough;
        }
        return path.equals(GrpcApi.COMMIT)
                ? MessageCost.of(bytes, offset, method.getInputType(), types(branch(bytes, offset))::named)
                : MessageCost.of(bytes, offset, method.getInputType(), name -> null);
    }

    /** Returns the branch of a {@code CommitRequest} without parsing the rest. */
    private static String branch(byte[] bytes, int offset) throws IOException {
        String branch = "";
        CodedInputStream in = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == BRANCH_TAG) {
                branch = in.readString();
            } else {
                in.skipField(tag);
            }
        }
        return branch;
    }

    private SchemaTypes types(String branch) {
        return new SchemaTypes(
                (branch.isEmpty() ? root : root.branch(branch)).refresh().schema());
    }
}
