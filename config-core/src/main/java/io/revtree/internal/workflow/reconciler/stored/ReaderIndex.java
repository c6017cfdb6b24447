package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.ReadDigest;
import io.revtree.ledger.LedgerProtos.Reader;
import io.revtree.ledger.LedgerProtos.Result;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The index from reads to the targets that have made them, so that an edit of a profile finds its switches without a scan. Only reads are thread-safe. */
public final class ReaderIndex {

    /** The limit on the different reads of one call. */
    public static final int READS_MAX = 10_000;

    /** The {@code from} of a read that no call has made yet. */
    private static final long EXPECTED = Long.MAX_VALUE;

    // No path has a control character.
    private static final String BEFORE_TARGET = "\n";
    private static final String AFTER_TARGETS = "\u000b";

    /** A selection of the entries of the index. */
    @FunctionalInterface
    public interface Filter {

        Filter ALL = (from, until) -> true;

        /** The entries that a new commit concerns, which are all but the reads that a failed removal no longer makes. */
        Filter CURRENT = (from, until) -> until == 0;

        /** Returns the entries that the commit with a sequence concerned. */
        static Filter at(long sequence) {
            return (from, until) -> from <= sequence && (until == 0 || sequence < until);
        }

        /** Returns whether an entry counts that concerns the commits from one sequence until another, which is 0 for no end. */
        boolean accepts(long from, long until);
    }

    private final SideTable<Reader> rows;
    private final UnaryOperator<String> longPaths;

    /** @param longPaths returns the path for a shortened key */
    ReaderIndex(Tree tree, UnaryOperator<String> longPaths) {
        this.rows = new SideTable<>(tree, Header.READERS_FIELD_NUMBER, Reader.class);
        this.longPaths = longPaths;
    }

    SideTable<?> table() {
        return rows;
    }

    /**
     * Follows a new result of a target. A call may fail before it comes to the read that made it due, so the earlier reads stay until a call
     * succeeds. Returns these dropped reads.
     *
     * @param result null if the target is gone
     * @param firstAfter the sequence after that of the call's commit; 0 if it is unknown
     */
    List<String> update(String path, Result old, @Nullable Result result, long firstAfter) {
        Set<String> unused = readsOf(old);
        Set<String> dropped = new TreeSet<>(old.getDroppedList());
        for (String read : readsOf(result)) {
            if (dropped.remove(read)) {
                edit(read, path, Reader.Builder::clearUntil);
            } else if (!unused.remove(read)) {
                edit(read, path, entry -> entry.setFrom(firstAfter));
            }
        }
        dropped.addAll(unused);
        if (result != null && result.getFailed() && dropped.size() <= READS_MAX) {
            // The device of a removed target will get no later value, so later commits must not wait for it.
            UnaryOperator<Reader.Builder> edit = result.getDigest().isEmpty()
                    ? entry -> entry.getUntil() > 0 ? entry : entry.setUntil(Math.max(1, firstAfter))
                    : Reader.Builder::clearUntil;
            dropped.forEach(read -> edit(read, path, edit));
            return List.copyOf(dropped);
        }
        dropped.forEach(read -> rows.putUnchecked(key(read, path), null));
        return List.of();
    }

    private static Set<String> readsOf(@Nullable Result row) {
        Set<String> reads = new HashSet<>();
        if (row != null) {
            row.getReadsList().stream()
                    .map(ReadDigest::getRead)
                    .filter(read -> !new Read(read).isOfReferences())
                    .forEach(reads::add);
        }
        return reads;
    }

    private void edit(String read, String path, UnaryOperator<Reader.Builder> edit) {
        String key = key(read, path);
        Reader old = rows.get(key);
        rows.putUnchecked(
                key,
                edit.apply(old == null ? Reader.newBuilder().setKey(key) : old.toBuilder())
                        .build());
    }

    private static String key(String read, String path) {
        return read + BEFORE_TARGET + TargetKeys.key(path);
    }

    /** Sets whether the next call of a target is expected to make a read, so that a change of that node concerns the target too. */
    public void expect(Read read, String path, boolean isExpected) {
        String key = key(read.text(), path);
        Reader old = rows.get(key);
        if (old == null ? isExpected : old.getFrom() == EXPECTED) {
            rows.putUnchecked(
                    key,
                    isExpected
                            ? Reader.newBuilder().setKey(key).setFrom(EXPECTED).build()
                            : null);
        }
    }

    void forgetExpected() {
        rows.all().filter(row -> row.getFrom() == EXPECTED).forEach(row -> rows.putUnchecked(row.getKey(), null));
    }

    void forgetSequences() {
        rows.all()
                .filter(row -> row.getFrom() != EXPECTED)
                .forEach(row -> rows.putUnchecked(
                        row.getKey(),
                        row.toBuilder()
                                .clearFrom()
                                .setUntil(Math.min(1, row.getUntil()))
                                .build()));
    }

    /** Returns the different reads whose texts begin with a prefix. Their readers are not visited. */
    public Stream<Read> reads(String prefix) {
        if (prefix.length() > TargetKeys.CHARS_MAX) {
            return Stream.empty();
        }
        return Stream.iterate(
                        readAfter(prefix, prefix), Objects::nonNull, last -> readAfter(prefix, last + AFTER_TARGETS))
                .map(Read::new);
    }

    private @Nullable String readAfter(String prefix, String after) {
        Reader first = rows.first(prefix, after);
        return first == null ? null : first.getKey().substring(0, first.getKey().indexOf(BEFORE_TARGET));
    }

    /** Returns the paths of the targets that have made a read, for some entries of the index. */
    public Stream<String> of(Read read, Filter filter) {
        String prefix = read.text() + BEFORE_TARGET;
        return rows.range(prefix, prefix)
                .filter(row -> filter.accepts(row.getFrom(), row.getUntil()))
                .map(row -> row.getKey().substring(prefix.length()))
                .map(key -> TargetKeys.isShortened(key) ? longPaths.apply(key) : key);
    }
}
