package io.revtree.service.root;

import io.revtree.ConfigPath;
import io.revtree.ConfigTransaction;
import io.revtree.FieldPath;
import io.revtree.RevisionId;
import io.revtree.ShiftedElementException;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTrace;
import io.revtree.service.request.Edit;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps edits by position in their elements when a commit is tried again on a newer head. It remembers the node that the first try has
 * edited. The tries of one commit do not overlap, but can run on different threads.
 */
final class PositionGuard {

    /** The most versions of one node that are kept. Later edits of it are tried again only on a node with the same hash. */
    private static final int VERSIONS_MAX = 8;

    private final IdentityHashMap<Edit, NestedValue> firstNodes = new IdentityHashMap<>();
    private final IdentityHashMap<Edit, RevisionId> firstHashes = new IdentityHashMap<>();
    private final Map<ConfigPath, Integer> versions = new HashMap<>();

    /**
     * Checks the fields of an edit before each of its tries.
     *
     * @throws io.revtree.ShiftedElementException if a position may name another element than in the first try
     */
    synchronized void check(Edit edit, List<FieldPath> fields, NestedValue node, ConfigTransaction transaction) {
        FieldPath byPosition = fields.stream()
                .filter(field -> field.steps().stream().anyMatch(FieldPath.Index.class::isInstance))
                .findFirst()
                .orElse(null);
        if (byPosition == null) {
            return;
        }
        boolean isFirstTry = !firstNodes.containsKey(edit) && !firstHashes.containsKey(edit);
        if (isFirstTry && versions.merge(ConfigPath.parse(edit.path()), 1, Integer::sum) <= VERSIONS_MAX) {
            firstNodes.put(edit, node);
        }
        NestedValue first = firstNodes.get(edit);
        if (first != null) {
            fields.forEach(field -> ValueTrace.requireSameElements(edit.path(), field, first, node));
            return;
        }
        RevisionId hash = transaction.revision(edit.path(), 0);
        if (!firstHashes.computeIfAbsent(edit, _ -> hash).equals(hash)) {
            throw new ShiftedElementException(
                    edit.path(),
                    byPosition.toString(),
                    "others have changed the node meanwhile, so " + byPosition
                            + " may be in another element; read the node, and try again");
        }
    }
}
