package io.revtree.internal.workflow.reconciler.report;

import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The limits on what a caller may learn about the calls of a target. An error can quote anything that its call was given, so it is shown only
 * to a caller who may read the target, its layers, and all that the call has read. Thread-safe.
 *
 * @param layers null for a caller who may read everything
 */
record Redaction(
        LedgerRecords records,
        VisibleTargets visible,
        @Nullable VisibleLayers layers) {

    static Redaction none(LedgerRecords records) {
        return new Redaction(records, VisibleTargets.ALL, null);
    }

    /** Returns the error of a target, or the reason why it is hidden; null if it has none. */
    @Nullable
    String error(TargetState row) {
        String path = row.path();
        if (!row.hasError()) {
            return null;
        } else if (visible.isAll()) {
            return row.trouble().error();
        } else if (!visible.hasWhole(path)) {
            return "the error is hidden, because you may not read the whole target";
        } else if (!showsLayers(path, path)) {
            return "the error is hidden, because you may not read all layers of the target";
        }
        Stream<String> given = Stream.concat(
                Stream.of(row.move().from(), row.move().to()).filter(other -> !other.isEmpty()),
                CallResult.inputOf(records.result(path)).reads().stream()
                        .map(read -> read.read().path().toString()));
        return given.allMatch(each -> showsWhole(path, each))
                ? row.trouble().error()
                : "the error is hidden, because you may not read all nodes that the call has read";
    }

    /** Returns whether the caller may know all that the calls for a target get from a path. */
    boolean showsWhole(String target, String path) {
        return visible.hasWhole(path) && showsLayers(target, path);
    }

    /** Returns whether the caller may read the layers from which a path has inherited in the calls for a target. */
    boolean showsLayers(String target, String path) {
        if (layers == null) {
            return true;
        }
        TargetState pending = records.pending(target);
        return layers.has(path, records.result(target), pending == null ? 0 : pending.since());
    }
}
