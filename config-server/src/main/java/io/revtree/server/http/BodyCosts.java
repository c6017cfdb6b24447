package io.revtree.server.http;

import io.revtree.server.transport.EditedNodes;
import io.revtree.server.transport.PathPrefix;
import io.revtree.server.transport.SchemaTypes;
import io.revtree.service.TreeState;

/**
 * Estimates the heap that a request needs for its JSON, and for the nodes that it edits. A short body is taken for the
 * worst of its length; a longer one is scanned with the schema of its branch. Thread-safe.
 *
 * @param workBytesMax the memory that all requests have together
 */
public record BodyCosts(long workBytesMax) {

    /** Returns the estimate for the JSON that a call has received. */
    public long ofJson(Call call) {
        byte[] body = call.received();
        if (body.length == 0) {
            return 0;
        }
        TreeState head = call.head();
        boolean isForNode = PathPrefix.isAt(call.path(), TreeUrl.PREFIX);
        String place = isForNode ? call.path().substring(TreeUrl.PREFIX.length()) : "";
        String path = place.length() > 1 ? place : call.parameters().peek("path");
        long cost = JsonCost.of(body, null);
        if (cost > EditedNodes.ROUGH_BYTES_MAX) {
            SchemaTypes types = new SchemaTypes(head.schema());
            cost = types.leadsToFreeForm(path) ? cost : JsonCost.of(body, types);
        }
        if (cost > workBytesMax) {
            return cost;
        }
        EditedNodes nodes = new EditedNodes(head);
        if (isForNode) {
            nodes.accept(path.isEmpty() ? "/" : path);
        } else {
            JsonCost.forEachEditedPath(body, nodes);
        }
        boolean mayPatch = !isForNode || call.method().equals("PATCH");
        return nodes.addedTo(cost, mayPatch ? EditedNodes.PER_PATCHED_BYTE : EditedNodes.PER_EDITED_BYTE, workBytesMax);
    }
}
