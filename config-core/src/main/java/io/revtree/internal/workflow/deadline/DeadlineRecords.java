package io.revtree.internal.workflow.deadline;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.CorruptObjectException;
import io.revtree.LimitExceededException;
import io.revtree.deadline.DeadlineProtos.Entries;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The side branch with the records of deadlines, and the tags that hold their commits. A record is written before its tags, and these
 * before its commit goes out. See docs/format.md. Thread-safe.
 */
final class DeadlineRecords {
    private static final int OPEN_MAX = 1_000;
    private static final int ENDED_MAX = 100;
    private static final int READS_MAX = 5;
    private static final String TAGS = TagRef.PREFIX + SideRefs.DEADLINE_TAGS;

    /** The records, and a value of the ref that is not newer than they are. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Known(byte[] value, List<Entry> entries) {}

    private final Repository repository;
    private volatile @Nullable SideBranch side;
    private volatile @Nullable Known known;

    DeadlineRecords(Repository repository) {
        this.repository = repository;
    }

    static ByteString bytes(BlobId id) {
        return ByteString.copyFrom(id.toBytes());
    }

    static BlobId id(ByteString bytes) {
        return BlobId.of(bytes.toByteArray());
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
        return !repository.store().listRefs(TAGS).isEmpty();
    }

    /** Returns false if no merge is unconfirmed. This reads no object. */
    boolean holdsAMerge() {
        return repository.store().listRefs(TAGS).keySet().stream().anyMatch(tag -> tag.endsWith("/merged"));
    }

    /** Reads all records, by the sequences of their commits. While they are unchanged, this returns the same list for one call of the store. */
    List<Entry> read() {
        for (int reads = 1; ; reads++) {
            byte[] value = repository.store().readRef(HeadRef.PREFIX + SideRefs.DEADLINES);
            Known before = known;
            if (value == null) {
                return List.of();
            } else if (before != null && Arrays.equals(before.value, value)) {
                return before.entries;
            }
            try {
                Tree tree = side().read();
                List<Entry> entries = tree == null ? List.of() : entries(tree);
                known = new Known(value, entries);
                return entries;
            } catch (CorruptObjectException e) {
                if (reads == READS_MAX) { // until then, the state may have been old and collected
                    throw e;
                }
            }
        }
    }

    /** Returns the merged commits by the commits that have brought them. */
    Map<BlobId, BlobId> merges() {
        return read().stream()
                .filter(entry -> !entry.getMerged().isEmpty())
                .collect(Collectors.toMap(entry -> id(entry.getCommit()), entry -> id(entry.getMerged())));
    }

    /** Writes the record of a commit that is about to go out, in place of that of its previous attempt. */
    void put(Entry entry) {
        Tree unused = side().commit(tree -> {
            if (!tree.exists(path(entry))
                    && entries(tree).stream().filter(each -> !hasEnded(each)).count() >= OPEN_MAX) {
                throw new LimitExceededException(
                        "/", OPEN_MAX + " commits wait for a confirmation; confirm some of them, or take them back");
            }
            return tree.put(path(entry), entry, false);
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
        Tree after = side().commitIfExists(tree -> changed(tree, entry, change), () -> false);
        return after == null ? null : find(after, entry);
    }

    /** Removes the record of an attempt that can no longer land, unless it is that of a later attempt by now. */
    void lapse(Entry entry) {
        Tree unused = side().commitIfExists(
                        tree -> {
                            Entry old = find(tree, entry);
                            return old == null || hasEnded(old) ? tree : tree.remove(path(old));
                        },
                        () -> false);
    }

    private static Tree changed(Tree tree, Entry entry, UnaryOperator<Entry> change) {
        Entry old = find(tree, entry);
        if (old == null) {
            return tree;
        }
        Entry next = change.apply(old);

        return hasEnded(next) && !hasEnded(old) ? ended(tree, next) : tree.put(path(next), next, false);
    }

    /** Numbers a record that has ended, and removes the oldest ones that nothing needs. */
    private static Tree ended(Tree tree, Entry entry) {
        long number = entries(tree).stream().mapToLong(Entry::getEnded).max().orElse(0) + 1;
        Tree next = tree.put(
                path(entry), entry.toBuilder().setEnded(number).clearProblem().build(), false);
        List<Entry> all = entries(next);
        Set<String> needed = tagPrefixes(all);
        Set<String> waitingBranches = new HashSet<>();
        for (Entry each : all) {
            if (isUndecided(each)) {
                waitingBranches.add(each.getBranch());
            }
            // A rollback can bring back values of an earlier commit, whose confirmation then waits for them.
            boolean uncovers = each.getState() == Entry.State.TAKEN_BACK && waitingBranches.contains(each.getBranch());
            if (each.getEnded() <= number - ENDED_MAX && !uncovers && !needed.contains(tagPrefix(each))) {
                next = next.remove(path(each));
            }
        }
        return next;
    }

    /** Removes the texts of reconcilers and hooks, which may quote a value that has become a secret. */
    void forgetErrors() {
        if (read().stream().anyMatch(entry -> !entry.getError().isEmpty())) {
            UnaryOperator<Tree> forget = tree -> {
                Tree next = tree;
                for (Entry entry : entries(tree)) {
                    next = next.put(path(entry), entry.toBuilder().clearError().build(), false);
                }
                return next;
            };
            Tree unused = side().commitIfExists(forget, () -> true);
        }
    }

    /** Keeps the history since the head of a record from prunes, and the commit that a merge brings. */
    void hold(Entry entry, CommitObject head, @Nullable CommitObject merged) {
        repository.refs().holdSince(tagPrefix(entry), head, id(entry.getCommit()));
        if (merged != null) {
            repository.refs().hold(tagPrefix(entry) + "/merged", merged);
        }
    }

    /** Deletes the tags that no record needs. They are listed first, so the record of each one is seen unless it is gone for good. */
    void releaseTags() {
        Set<String> tags = repository.store().listRefs(TAGS).keySet();
        Set<String> needed = tags.isEmpty() ? Set.of() : tagPrefixes(read());
        for (String tag : tags.stream().sorted().toList()) {
            if (!needed.contains(tag.substring(TagRef.PREFIX.length(), tag.lastIndexOf('/')))) {
                boolean unused = repository.refs().delete(tag, null, Duration.ZERO);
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
        return SideRefs.DEADLINE_TAGS + entry.getTransaction() + "." + entry.getAttempt();
    }

    private static @Nullable Entry find(Tree tree, Entry entry) {
        Entry found = tree.exists(path(entry)) ? (Entry) tree.read(path(entry), 0) : null;
        return found != null && found.getAttempt() == entry.getAttempt() ? found : null;
    }

    private static List<Entry> entries(Tree tree) {
        return tree.list(ConfigPath.ROOT.field("entries"), 0).stream()
                .map(Entry.class::cast)
                .sorted(Comparator.comparingLong(Entry::getSequence))
                .toList();
    }

    private static ConfigPath path(Entry entry) {
        return ConfigPath.ROOT.field("entries").key(entry.getTransaction());
    }

    /** Returns the side branch, whose schema is only compiled in a process that needs it. */
    private SideBranch side() {
        SideBranch opened = side;
        if (opened == null) {
            opened = new SideBranch(repository, SideRefs.DEADLINES, Entries.getDefaultInstance());
            side = opened;
        }
        return opened;
    }
}
