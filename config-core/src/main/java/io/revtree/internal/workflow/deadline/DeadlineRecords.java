package io.revtree.internal.workflow.deadline;

import io.revtree.deadline.DeadlineProtos.Entries;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.commit.branch.SharedRead;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.BoundedCalls;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.workflow.records.Announcement;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.internal.workflow.records.SideTags;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The side branch with the records of deadlines, and the tags that hold their commits. See docs/format.md. Thread-safe. */
final class DeadlineRecords {
    private static final int OPEN_MAX = 1_000;
    private static final int ENDED_MAX = 100;

    /** The records, and a value of the ref that is not newer than they are. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Known(byte[] value, List<Entry> entries) {}

    private final Repository repository;
    private final SideBranch<SideTable<Entry>> side;
    private final SideTags tags;

    /** Most writes of a server ask whether a commit waits. The result is a count, which a late, older listing cannot reset. */
    private final SharedRead listing = new SharedRead(this::listTags, SharedRead.PATIENCE_NANOS);

    private final AtomicLong listingsWithTags = new AtomicLong();

    private volatile @Nullable Known known;

    DeadlineRecords(Repository repository) {
        this.repository = repository;
        this.tags = new SideTags(repository, SideRefs.DEADLINE_TAGS);
        this.side = new SideBranch<>(
                repository,
                SideRefs.DEADLINES,
                Entries.getDefaultInstance(),
                tree -> new SideTable<>(tree, Entries.ENTRIES_FIELD_NUMBER, Entry.class),
                SideTable::writeTo);
    }

    static Announcement announced(Entry entry) {
        return new Announcement(RecordIds.id(entry.getCommit()), entry.getSequence());
    }

    static boolean hasEnded(Entry entry) {
        return entry.getState() == Entry.State.CONFIRMED || entry.getState() == Entry.State.TAKEN_BACK;
    }

    /** Returns whether the commit of a record is in place, and may not stay. */
    static boolean isUndecided(Entry entry) {
        return entry.getState() == Entry.State.WAITING || entry.getState() == Entry.State.TAKING_BACK;
    }

    /** Returns the first line of a text, with at most so many characters. */
    static String line(String text, int charsMax) {
        String line = text.lines().findFirst().orElse("");
        return line.codePointCount(0, line.length()) <= charsMax
                ? line
                : line.substring(0, line.offsetByCodePoints(0, charsMax - 1)) + "…";
    }

    /** Returns false if no commit is unconfirmed. This reads no object. */
    boolean holdsAny() {
        long before = listingsWithTags.get();
        listing.run(BoundedCalls.nanosLeft());
        return listingsWithTags.get() != before;
    }

    private void listTags() {
        if (!tags.list().isEmpty()) {
            listingsWithTags.incrementAndGet();
        }
    }

    /** Returns false if no merge is unconfirmed. This reads no object. */
    boolean holdsAMerge() {
        return tags.list().stream().anyMatch(tag -> tag.endsWith("/merged"));
    }

    /** Reads all records, by the sequences of their commits. While they are unchanged, this returns the same list for one call of the store. */
    List<Entry> read() {
        byte[] value = repository.store().readRef(HeadRef.PREFIX + SideRefs.DEADLINES);
        Known before = known;
        if (value == null) {
            return List.of();
        } else if (before != null && Arrays.equals(before.value, value)) {
            return before.entries;
        }
        List<Entry> entries = side.read(table -> table == null ? List.of() : entries(table));
        known = new Known(value, entries);
        return entries;
    }

    /** Returns the merged commits by the commits that have brought them. */
    Map<BlobId, BlobId> merges() {
        return read().stream()
                .filter(entry -> !entry.getMerged().isEmpty())
                .collect(Collectors.toMap(
                        entry -> RecordIds.id(entry.getCommit()), entry -> RecordIds.id(entry.getMerged())));
    }

    /** Writes the record of a commit that is about to go out, in place of that of its previous attempt. */
    void put(Entry entry) {
        var _ = side.commit(table -> {
            if (table.find(entry) == null
                    && table.all().filter(each -> !hasEnded(each)).count() >= OPEN_MAX) {
                throw new LimitExceededException(
                        "/", OPEN_MAX + " commits wait for a confirmation; confirm some of them, or roll them back");
            }
            return table.put(entry);
        });
    }

    /**
     * Changes a record in one transaction, unless it is gone or is that of another attempt.
     *
     * @param change may get its own result again, after a lost answer of the store
     * @return the record afterwards; null if there is none for this attempt
     */
    @Nullable
    Entry change(Entry entry, UnaryOperator<Entry> change) {
        SideTable<Entry> after = side.commitIfExists(table -> {
            Entry old = find(table, entry);
            if (old == null) {
                return table;
            }
            Entry next = change.apply(old);
            return hasEnded(next) && !hasEnded(old) ? end(table, next) : table.put(next);
        });
        return after == null ? null : find(after, entry);
    }

    /** Removes the record of an attempt that can no longer land, unless it is that of a later attempt by now. */
    void lapse(Entry entry) {
        var _ = side.commitIfExists(table -> {
            Entry old = find(table, entry);
            return old == null || hasEnded(old) ? table : table.remove(old);
        });
    }

    /** Numbers a record that has ended, and removes the oldest ones that nothing needs. */
    private static SideTable<Entry> end(SideTable<Entry> table, Entry entry) {
        long number = table.all().mapToLong(Entry::getEnded).max().orElse(0) + 1;
        table.put(entry.toBuilder().setEnded(number).clearProblem().build());
        List<Entry> all = entries(table);
        Set<String> needed = tagPrefixes(all);
        Set<String> waitingBranches = new HashSet<>();
        for (Entry each : all) {
            if (isUndecided(each)) {
                waitingBranches.add(each.getBranch());
            }
            // A rollback can bring back values of an earlier commit, whose confirmation then waits for them.
            boolean uncovers = each.getState() == Entry.State.TAKEN_BACK && waitingBranches.contains(each.getBranch());
            if (each.getEnded() <= number - ENDED_MAX && !uncovers && !needed.contains(tagPrefix(each))) {
                table.remove(each);
            }
        }
        return table;
    }

    /** Removes the texts of reconcilers and hooks, which may quote a value that has become a secret. */
    void forgetErrors() {
        if (read().stream().anyMatch(entry -> !entry.getError().isEmpty())) {
            UnaryOperator<SideTable<Entry>> forget = table -> {
                table.all()
                        .forEach(entry ->
                                table.put(entry.toBuilder().clearError().build()));
                return table;
            };
            var _ = side.commitIfExists(forget, () -> true);
        }
    }

    /** Keeps the history since the head of a record from prunes, and the commit that a merge brings. */
    void hold(Entry entry, CommitObject head, @Nullable CommitObject merged) {
        tags.holdSince(tagPrefix(entry), head, entry.getCommit());
        if (merged != null) {
            tags.hold(tagPrefix(entry) + "/merged", merged);
        }
    }

    /** Deletes the tags that no record needs. */
    void releaseTags() {
        Set<String> listed = tags.list(); // before the records
        Set<String> needed = listed.isEmpty() ? Set.of() : tagPrefixes(read());
        for (String tag : listed) {
            if (!needed.contains(tag.split("/", 2)[0])) {
                tags.release(tag, null);
            }
        }
    }

    /**
     * Returns the beginnings of the names of the tags that are needed: those of open records, and of each commit that was rolled back
     * after a needed one was made over it. The rollback of that one leads past both.
     */
    private static Set<String> tagPrefixes(List<Entry> entries) {
        List<Entry> needed = new ArrayList<>();
        Map<String, Long> lowest = new HashMap<>();
        for (int i = entries.size() - 1; i >= 0; i--) {
            Entry entry = entries.get(i);
            long over = lowest.getOrDefault(entry.getBranch(), Long.MAX_VALUE);
            if (!hasEnded(entry) || (entry.getState() == Entry.State.TAKEN_BACK && over <= entry.getResultSequence())) {
                needed.add(entry);
                lowest.put(entry.getBranch(), entry.getSequence());
            }
        }
        return needed.stream().map(DeadlineRecords::tagPrefix).collect(Collectors.toSet());
    }

    private static String tagPrefix(Entry entry) {
        return entry.getTransaction() + "." + entry.getAttempt();
    }

    private static @Nullable Entry find(SideTable<Entry> table, Entry entry) {
        Entry found = table.find(entry);
        return found != null && found.getAttempt() == entry.getAttempt() ? found : null;
    }

    private static List<Entry> entries(SideTable<Entry> table) {
        return table.all().sorted(Comparator.comparingLong(Entry::getSequence)).toList();
    }
}
