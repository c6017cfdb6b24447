package io.revtree.internal.workflow.reconciler.due;

import com.google.protobuf.ByteString;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Reader;
import io.revtree.ledger.LedgerProtos.ResultOrBuilder;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The change from one commit of a branch to a later one, with both trees in one context. Thread-safe. */
public record CommitStep(CommitState before, CommitState after) {

    public long sequence() {
        return after.commit().sequence();
    }

    /** Returns the targets that may have become due, without reading their nodes. The cost follows the change. */
    public Set<String> affected(LedgerRecords records) {
        return targets(records, path -> true, reader -> reader.getUntil() == 0);
    }

    /**
     * Returns the targets whose nodes differ, and those that have made a read whose result differs.
     *
     * @param counts selects the entries in the index of readers
     */
    public Set<String> madeDue(LedgerRecords records, Predicate<Reader> counts) {
        return targets(records, path -> changes(path, null), counts);
    }

    private Set<String> targets(LedgerRecords records, Predicate<String> differs, Predicate<Reader> counts) {
        Set<String> targets = new LinkedHashSet<>(); // mostly in the order of their records, which share chunks
        TargetPattern.parse(records.header().getPattern()).differing(before.tree(), after.tree(), targets::add);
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
    public boolean changes(String target, @Nullable ResultOrBuilder call) {
        return differ(before.digest(target), after.digest(target))
                || (call != null && call.getReadsList().stream().anyMatch(read -> changes(new Read(read.getRead()))));
    }

    public boolean changes(Read read) {
        return differ(before.digest(read), after.digest(read));
    }

    private static boolean differ(ByteString one, ByteString other) {
        return !one.equals(other) || one.equals(Read.DAMAGED);
    }

    public boolean removes(String target) {
        return after.digest(target).isEmpty() && !before.digest(target).isEmpty();
    }
}
