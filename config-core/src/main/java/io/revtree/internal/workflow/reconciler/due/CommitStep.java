package io.revtree.internal.workflow.reconciler.due;

import com.google.protobuf.ByteString;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.TargetInput;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/** The change from one commit of a branch to a later one, which tells the targets that it makes due. Both trees have the same types. Thread-safe. */
public record CommitStep(CommitState before, CommitState after) {

    public long sequence() {
        return after.commit().sequence();
    }

    /** Returns the targets of {@link #madeDue}, and perhaps others whose nodes turn out to be equal. It does not read their nodes. */
    public Set<String> affected(LedgerRecords records) {
        return seenBy(records).targets(records, path -> true, ReaderIndex.Filter.CURRENT);
    }

    /**
     * Returns the targets whose nodes differ, and those that have made a read whose result differs.
     *
     * @param counts selects the entries in the index of readers
     */
    public Set<String> madeDue(LedgerRecords records, ReaderIndex.Filter counts) {
        CommitStep seen = seenBy(records);
        return seen.targets(records, seen::changesNode, counts);
    }

    private CommitStep seenBy(LedgerRecords records) {
        IgnoredFields ignored = IgnoredFields.of(records.settings());
        return new CommitStep(before.ignoring(ignored), after.ignoring(ignored));
    }

    private Set<String> targets(LedgerRecords records, Predicate<String> differs, ReaderIndex.Filter counts) {
        Set<String> targets = new LinkedHashSet<>(); // mostly in the order of their records, which share chunks
        TargetPattern.parse(records.settings().pattern()).differing(before.tree(), after.tree(), targets::add);
        targets.removeIf(differs.negate());
        Set<Read> reads = new HashSet<>();
        TreeDiff.between(before.tree(), after.tree(), ReadScope.ofRoot(records, reads::add));
        for (Read read : reads) {
            if (changes(read)) {
                records.readers().of(read, counts).forEach(targets::add);
            }
        }
        return targets;
    }

    /** Returns whether the node of a target differs, or the result of a read that a call has made. */
    public boolean changes(String target, TargetInput call) {
        return changesNode(target) || call.reads().stream().anyMatch(read -> changes(read.read()));
    }

    public boolean changesNode(String target) {
        return differ(before.digest(target), after.digest(target));
    }

    public boolean changes(Read read) {
        return differ(before.digest(read), after.digest(read));
    }

    /** Damage counts as a difference even on both sides, since it may hide one. */
    private static boolean differ(ByteString one, ByteString other) {
        return !one.equals(other) || one.equals(Read.DAMAGED);
    }

    public boolean removes(String target) {
        return after.digest(target).isEmpty() && !before.digest(target).isEmpty();
    }
}
