package io.revtree.server.resource;

import com.google.protobuf.ByteString;
import io.revtree.FieldPath;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.Reply;
import io.revtree.service.TreeHead;
import io.revtree.service.value.NodeValues;

/** The sealed text of a value, for a file: {@code POST /v1/seal}. It commits nothing. */
final class SealResource {

    private SealResource() {}

    static Reply reply(HttpCall call) {
        TreeHead head = call.head();
        String path = call.parameters().required("path");
        FieldPath field = NodeValues.path(call.parameters().required("field"));
        call.parameters().refuseOthers();
        String sealed = head.seal(path, field, ByteString.copyFrom(call.bytes("application/octet-stream")));
        return Reply.object(out -> out.name("sealed").value(sealed));
    }
}
