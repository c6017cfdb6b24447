package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Result;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link CallResult} of each target that has had a call. It keeps the {@link ReaderIndex} in step. Only reads are thread-safe. */
public final class ResultTable {

    private final SideTable<Result> rows;
    private final TargetTable targets;
    private final ReaderIndex readers;

    ResultTable(Tree tree, TargetTable targets) {
        this.rows = new SideTable<>(tree, Header.RESULTS_FIELD_NUMBER, Result.class);
        this.targets = targets;
        this.readers = new ReaderIndex(tree, this::longPath);
    }

    private String longPath(String key) {
        CallResult result = get(key);
        return result != null ? result.path() : targets.state(key).path();
    }

    public long size() {
        return rows.size();
    }

    @Nullable
    CallResult get(String path) {
        Result row = rows.get(TargetKeys.key(path));
        return row == null ? null : new CallResult(row);
    }

    /** Returns the results by path. Later edits do not show in this lazy stream. */
    public Stream<CallResult> all() {
        return rows.all().map(CallResult::new);
    }

    /** Returns the results whose paths begin with a prefix and follow a path, which may be empty. */
    public Stream<CallResult> range(String prefix, String after) {
        return rows.range(TargetKeys.beginning(prefix), TargetKeys.key(after))
                .map(CallResult::new)
                .filter(result -> result.path().startsWith(prefix));
    }

    /**
     * Records the result of a call, while its target still has the state of that call.
     *
     * @param result null if the target is gone
     * @param firstAfter the sequence after that of the call's commit; 0 if it is unknown
     */
    public void put(String path, @Nullable CallResult result, long firstAfter) {
        String key = TargetKeys.key(path);
        Result old = Objects.requireNonNullElse(rows.get(key), Result.getDefaultInstance());
        List<String> dropped = readers.update(path, old, result == null ? null : result.row(), firstAfter);
        if (result == null) {
            rows.putUnchecked(key, null);
            return;
        }
        Result.Builder row = result.row().toBuilder()
                .setKey(key)
                .setPath(TargetKeys.longPath(path))
                .addAllDropped(dropped);
        TargetState target = targets.get(path);
        if (target != null) {
            row.setAdded(target.hasResult() ? old.getAdded() : target.added())
                    .setSince(target.since())
                    .setGiven(Math.max(0, firstAfter - 1));
        }
        rows.putUnchecked(key, row.build());
    }

    /** Replaces a stored result by an edited copy with the same reads. */
    public void replace(CallResult edited) {
        rows.putUnchecked(edited.row().getKey(), edited.row());
    }

    /** Forgets the commits of all calls, and translates those of the additions. */
    void renumber(LongUnaryOperator additions) {
        rows.all()
                .filter(row -> row.getAdded() > 0 || row.getGiven() > 0)
                .forEach(row -> rows.putUnchecked(
                        row.getKey(),
                        row.toBuilder()
                                .clearSince()
                                .clearGiven()
                                .setAdded(additions.applyAsLong(row.getAdded()))
                                .build()));
        readers.forgetSequences();
    }

    ReaderIndex readers() {
        return readers;
    }

    SideTable<?> table() {
        return rows;
    }
}
