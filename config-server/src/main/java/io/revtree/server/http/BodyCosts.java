package io.revtree.server.http;

import io.revtree.server.transport.EditedNodes;
import io.revtree.server.transport.PathPrefix;
import io.revtree.server.transport.SchemaCosts;
import io.revtree.service.TreeState;

/**
 * Estimates the heap that a request needs for its JSON, and for the nodes that it edits. A short body is taken for the
 * worst of its length; a longer one is scanned with the schema of its branch. Thread-safe.
 *
 * @param workBytesMax the memory that all requests have together
 */
public record BodyCosts(long workBytesMax) {

    /** Returns the estimate for the JSON or YAML that a call has received. */
    public long ofJson(HttpCall call) {
        byte[] body = call.received();
        if (body.length == 0) {
            return 0;
        }
        TreeState head = call.head();
        boolean isForNode = PathPrefix.isAt(call.path(), TreeUrl.PREFIX);
        String place = isForNode ? call.path().substring(TreeUrl.PREFIX.length()) : "";
        String path = place.length() > 1 ? place : call.parameters().peek("path");
        boolean hasField = !call.parameters().peek("field").isEmpty();
        long cost = call.bodyType().equals(Reply.YAML) ? ofYaml(call) : ofJson(body, head, path, hasField);
        if (cost > workBytesMax) {
            return cost;
        }
        EditedNodes nodes = new EditedNodes(head);
        if (isForNode || !path.isEmpty()) {
            nodes.accept(path.isEmpty() ? "/" : path);
        } else {
            JsonCost.forEachEditedPath(body, nodes, nodes::addReferrers);
        }
        boolean mayPatch = !isForNode || call.method().equals("PATCH");
        return nodes.addedTo(cost, mayPatch ? EditedNodes.PER_PATCHED_BYTE : EditedNodes.PER_EDITED_BYTE, workBytesMax);
    }

    /** Returns the estimate for JSON that edits no node, without a look at the tree. */
    public static long ofPlainJson(HttpCall call) {
        return JsonCost.of(call.received(), null);
    }

    private static long ofJson(byte[] body, TreeState head, String path, boolean hasField) {
        long worst = JsonCost.of(body, null);
        if (worst <= EditedNodes.ROUGH_BYTES_MAX || hasField) { // a field path can lead into free JSON
            return worst;
        }
        SchemaCosts types = new SchemaCosts(head.schema());
        return types.leadsToFreeForm(path) ? worst : JsonCost.of(body, types);
    }

    private static long ofYaml(HttpCall call) {
        call.reserve((long) call.received().length * JsonCost.PER_BYTE_OF_YAML);
        return JsonCost.ofYaml(call.body(Reply.YAML));
    }
}
