package io.revtree.internal.workflow.reconciler.plan;

import java.util.List;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** A function that keeps its last result. Neighbouring carriers mostly share one list of changes, so a fleet costs one call. Not thread-safe. */
public final class ChangesCache<R> implements Function<List<Change>, R> {

    private final Function<List<Change>, R> function;
    private List<Change> argument = List.of();
    private @Nullable R result;

    public ChangesCache(Function<List<Change>, R> function) {
        this.function = function;
    }

    /** Passes on the changes of some carriers, once for equal neighbours, with their number. */
    static void forEachRun(
            List<RolloutTarget> carriers, Function<RolloutTarget, List<Change>> changes, ObjLongConsumer<List<Change>> action) {
        for (int from = 0, to = 0; from < carriers.size(); from = to) {
            List<Change> same = changes.apply(carriers.get(from));
            do {
                to++;
            } while (to < carriers.size() && same.equals(changes.apply(carriers.get(to))));
            action.accept(same, to - from);
        }
    }

    @Override
    public R apply(List<Change> changes) {
        if (result == null || !changes.equals(argument)) {
            result = function.apply(changes);
        }
        argument = changes;
        return result;
    }
}
