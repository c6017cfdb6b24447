package io.revtree.service.filter;

import io.revtree.CommitOptions;
import io.revtree.ConfigDiff;
import io.revtree.ConfigRoot;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.Outcome;
import org.jspecify.annotations.Nullable;

/** The observer of one write's previews, which adds the reach and the heirs of the last one to the outcome of a dry run. For one use. */
public final class ReachProbe {

    private final ConfigRoot root;
    private final ReadFilter filter;
    private volatile Bridge.@Nullable ReachCounter last;

    public ReachProbe(ConfigRoot root, ReadFilter filter) {
        this.root = root;
        this.filter = filter;
    }

    /** Returns the options that the write must have. */
    public CommitOptions options() {
        return Bridge.CORE.countingReach(root, counter -> last = counter);
    }

    /** Returns an outcome with its reach and its heirs, if it is the dry run of a state that could land. */
    public Outcome addTo(Outcome outcome) {
        Bridge.ReachCounter counter = last;
        if (counter == null || outcome.changeId() == null) {
            return outcome;
        }
        ConfigDiff inheriting = outcome.changes().isEmpty() ? null : counter.diff();
        return outcome.reaching(counter.count(
                        filter.permit().readable(), outcome.changes().moves()))
                .passingOn(inheriting == null ? null : filter.heirs(inheriting));
    }
}
