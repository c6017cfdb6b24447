package io.revtree.internal.workflow.reconciler.plan;

import java.util.List;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A function of a list of changes that keeps its last result. Neighbouring targets mostly have the same changes, so a whole fleet costs one
 * call of the function. Not thread-safe.
 */
public final class ChangesCache<R> implements Function<List<Change>, R> {

    private final Function<List<Change>, R> function;
    private List<Change> argument = List.of();
    private @Nullable R result;

    public ChangesCache(Function<List<Change>, R> function) {
        this.function = function;
    }

    /** Calls an action once for each run of neighbouring targets with equal changes, with the length of the run. */
    static void forEachRun(
            List<RolloutTarget> targets,
            Function<RolloutTarget, List<Change>> changes,
            ObjLongConsumer<List<Change>> action) {
        for (int from = 0, to = 0; from < targets.size(); from = to) {
            List<Change> same = changes.apply(targets.get(from));
            do {
                to++;
            } while (to < targets.size() && same.equals(changes.apply(targets.get(to))));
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
