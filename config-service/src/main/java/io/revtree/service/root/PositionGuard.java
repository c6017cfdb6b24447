package io.revtree.service.root;

import io.revtree.FieldPath;
import io.revtree.service.request.Edit;
import io.revtree.value.NestedValue;
import io.revtree.value.ValueTrace;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Keeps edits by position in their elements when a commit is tried again on a newer head. It remembers the node that the first try has
 * edited. The tries of one commit do not overlap, but can run on different threads.
 */
final class PositionGuard {

    private final IdentityHashMap<Edit, NestedValue> firstNodes = new IdentityHashMap<>();

    /**
     * Checks the fields of an edit before each of its tries.
     *
     * @throws io.revtree.ShiftedElementException if a position may name another element than in the first try
     */
    synchronized void check(Edit edit, List<FieldPath> fields, NestedValue node) {
        if (fields.stream().flatMap(field -> field.steps().stream()).anyMatch(FieldPath.Index.class::isInstance)) {
            NestedValue first = firstNodes.computeIfAbsent(edit, unused -> node);
            fields.forEach(field -> ValueTrace.requireSameElements(edit.path(), field, first, node));
        }
    }
}
