package io.revtree.service.filter;

import io.revtree.CommitOptions;
import io.revtree.ConfigDiff;
import io.revtree.ConfigRoot;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.Outcome;
import org.jspecify.annotations.Nullable;

/** The observer of one write's previews, which keeps the commit of the last one. For one use. */
public final class PreviewProbe {

    private final ConfigRoot root;
    private final ReadFilter filter;
    private final boolean isReview;
    private volatile Bridge.@Nullable PreviewedCommit last;

    public PreviewProbe(ConfigRoot root, ReadFilter filter) {
        this(root, filter, false);
    }

    private PreviewProbe(ConfigRoot root, ReadFilter filter, boolean isReview) {
        this.root = root;
        this.filter = filter;
        this.isReview = isReview;
    }

    /** Returns the observer of a proposal's trial merge. */
    public static PreviewProbe ofReview(ConfigRoot root, ReadFilter filter) {
        return new PreviewProbe(root, filter, true);
    }

    /** Returns the options that the write must have. */
    public CommitOptions options() {
        return Bridge.CORE.observingPreviews(root, commit -> last = commit);
    }

    /** Returns the commit of a dry run; null for another outcome, and if there is no state that could land. */
    public Bridge.@Nullable PreviewedCommit commitOf(Outcome outcome) {
        return outcome.changeId() == null ? null : last;
    }

    /** Returns an outcome with its reach and its heirs, if it is the dry run of a state that could land. */
    public Outcome addTo(Outcome outcome) {
        Bridge.PreviewedCommit commit = commitOf(outcome);
        if (commit == null) {
            return outcome;
        }
        ConfigDiff inheriting = outcome.changes().isEmpty() || !commit.inherits() ? null : commit.diff();
        return outcome.reaching(commit.count(
                        filter.permit().readable(), outcome.changes().moves()))
                .passingOn(inheriting == null ? null : filter.heirs(inheriting, isReview));
    }
}
