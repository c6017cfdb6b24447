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

/**
 * The index from reads to the targets that have made them, so that an edit of a profile finds its switches without a scan. Only reads are
 * thread-safe.
 *
 * <p>Each entry has the range of commits that concern it. If the call of {@code s01} for commit 5 first reads {@code /profiles/lab}, the entry
 * begins {@code from} 6, so commit 4 does not wait for {@code s01} even if it has edited that profile. The range normally has no end, and the
 * entry is deleted when a successful call no longer makes the read. A failed call may just not have got that far, so its entries stay. If that
 * call was a removal, they end {@code until} its commit, since a device that is being removed will get no later value.
 */
public final class ReaderIndex {

    /** The limit on the different reads of one call. */
    public static final int READS_MAX = 10_000;

    /** The {@code from} of a read that no call has made yet. */
    private static final long EXPECTED = Long.MAX_VALUE;

    /** The {@code until} of an entry that concerns all later commits. */
    private static final long NO_END = 0;

    /** The {@code until} of an entry that has ended at an unknown commit. It concerns no commit after the first. */
    private static final long ENDED = 1;

    // A key is the read, a line feed, and the target. No path has a control character.
    private static final String BEFORE_TARGET = "\n";
    private static final String AFTER_TARGETS = "\u000b";

    /** A selection of the entries of the index. */
    @FunctionalInterface
    public interface Filter {

        Filter ALL = (from, until) -> true;

        /** The entries that a new commit concerns. */
        Filter CURRENT = (from, until) -> until == NO_END;

        /** Returns the entries that the commit with a sequence concerned. */
        static Filter at(long sequence) {
            return (from, until) -> from <= sequence && (until == NO_END || sequence < until);
        }

        /** Returns whether an entry with a range of commits counts. */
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
     * Updates the entries of a target for a new result. Returns the earlier reads that a failed call has not made, and whose entries stay.
     *
     * @param result null if the target is gone
     * @param firstAfter the sequence after that of the call's commit; 0 if it is unknown
     */
    List<String> update(String path, Result old, @Nullable Result result, long firstAfter) {
        Set<String> ofLastCall = readsOf(old);
        Set<String> notMade = new TreeSet<>(old.getDroppedList());
        for (String read : readsOf(result)) {
            if (notMade.remove(read)) {
                edit(read, path, Reader.Builder::clearUntil);
            } else if (!ofLastCall.remove(read)) {
                edit(read, path, entry -> entry.setFrom(firstAfter));
            }
        }
        notMade.addAll(ofLastCall);
        // The limit keeps a driver that fails with ever new reads from filling the index.
        if (result == null || !result.getFailed() || notMade.size() > READS_MAX) {
            notMade.forEach(read -> rows.putUnchecked(key(read, path), null));
            return List.of();
        }
        boolean isRemoval = result.getDigest().isEmpty();
        UnaryOperator<Reader.Builder> setEnd = isRemoval
                ? entry -> entry.getUntil() == NO_END ? entry.setUntil(Math.max(ENDED, firstAfter)) : entry
                : Reader.Builder::clearUntil;
        notMade.forEach(read -> edit(read, path, setEnd));
        return List.copyOf(notMade);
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
        // The entry of a read that a call has really made stays as it is.
        if (isExpected && old == null) {
            rows.putUnchecked(
                    key, Reader.newBuilder().setKey(key).setFrom(EXPECTED).build());
        } else if (!isExpected && old != null && old.getFrom() == EXPECTED) {
            rows.putUnchecked(key, null);
        }
    }

    void forgetExpected() {
        rows.all().filter(row -> row.getFrom() == EXPECTED).forEach(row -> rows.putUnchecked(row.getKey(), null));
    }

    /** Lets all entries begin at the first commit, after the branch was reset. */
    void forgetSequences() {
        rows.all()
                .filter(row -> row.getFrom() != EXPECTED)
                .forEach(row -> rows.putUnchecked(
                        row.getKey(),
                        row.toBuilder()
                                .clearFrom()
                                .setUntil(row.getUntil() == NO_END ? NO_END : ENDED)
                                .build()));
    }

    /** Returns the different reads whose texts begin with a prefix. Their readers are not visited. */
    public Stream<Read> reads(String prefix) {
        if (prefix.length() > TargetKeys.CHARS_MAX) {
            return Stream.empty();
        }
        return Stream.iterate(
                        readAfter(prefix, prefix), Objects::nonNull, last -> readAfter(prefix, last + AFTER_TARGETS))
                .map(text -> new Read(Objects.requireNonNull(text)));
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
