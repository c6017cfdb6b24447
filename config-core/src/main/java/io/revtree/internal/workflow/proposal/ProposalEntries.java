package io.revtree.internal.workflow.proposal;

import io.revtree.ConfigPath;
import io.revtree.CorruptObjectException;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.path.Tree;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalProtos.Records;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The side branch of proposals, as entries by number. A change can run twice, the second time on its own result. Thread-safe. */
public final class ProposalEntries {

    /** The number of ended proposals that are remembered. */
    static final int ENDED_MAX = 200;

    private static final int READS_MAX = 5;
    private static final ConfigPath ENTRIES = ConfigPath.ROOT.field("entries");

    private final Repository repository;
    private volatile @Nullable SideBranch side;

    public ProposalEntries(Repository repository) {
        this.repository = repository;
    }

    /** Reads all entries, by rising number. */
    public List<Entry> all() {
        return read(tree -> tree == null ? List.of() : all(tree));
    }

    public @Nullable Entry find(long id) {
        return this.<@Nullable Entry>read(tree -> find(tree, id));
    }

    private <R extends @Nullable Object> R read(Function<@Nullable Tree, R> reading) {
        for (int reads = 1; ; reads++) {
            try {
                return reading.apply(side().read());
            } catch (CorruptObjectException e) {
                if (reads == READS_MAX) { // until then, the state may have been old and collected
                    throw e;
                }
            }
        }
    }

    /**
     * Writes an entry with the next number, unless there is one with its token.
     *
     * @param next gets the records, and returns the entry with a number above their last one
     */
    public Entry add(long token, Function<Records, Entry> next) {
        Tree after = side().commit(tree -> {
            Records records = (Records) tree.read(ConfigPath.ROOT, -1);
            if (records.getEntriesList().stream().anyMatch(each -> each.getToken() == token)) {
                return tree;
            }
            Entry entry = next.apply(records).toBuilder().setToken(token).build();
            return withLastId(tree, entry.getId()).put(path(entry.getId()), entry, false);
        });
        return all(after).stream()
                .filter(each -> each.getToken() == token)
                .findFirst()
                .orElseThrow();
    }

    /** Changes an entry in one transaction; returns null if it is gone. */
    public @Nullable Entry change(Entry entry, UnaryOperator<Entry> change) {
        Tree after = side().commitIfExists(
                        tree -> {
                            Entry old = find(tree, entry);
                            return old == null ? tree : put(tree, change.apply(old));
                        },
                        () -> false);
        return find(after, entry);
    }

    /** Removes an entry that nobody has seen. A draft gives its number back if that is the last one. */
    public void remove(Entry entry) {
        Tree unused = side().commitIfExists(
                        tree -> {
                            Entry old = find(tree, entry);
                            if (old == null) {
                                return tree;
                            }
                            boolean givesBack = old.getState() == Entry.State.DRAFT
                                    && ((Records) tree.read(ConfigPath.ROOT, 0)).getLastId() == old.getId();
                            return (givesBack ? withLastId(tree, old.getId() - 1) : tree).remove(path(old.getId()));
                        },
                        () -> false);
    }

    /** Writes an entry. One that has just ended for good loses its logins, and displaces the oldest ended one. */
    private static Tree put(Tree tree, Entry entry) {
        boolean hasEnded = entry.getState() == Entry.State.LANDED || entry.getState() == Entry.State.REJECTED;
        if (!hasEnded || entry.getLandingsCount() > 0 || entry.getEnded() != 0) {
            return tree.put(path(entry.getId()), entry, false);
        }
        List<Entry> all = all(tree);
        long number = all.stream().mapToLong(Entry::getEnded).max().orElse(0) + 1;
        Entry.Builder ended = entry.toBuilder().setEnded(number);
        ended.getApprovalsBuilderList().forEach(Approval.Builder::clearLogin);
        Tree next = tree.put(path(entry.getId()), ended.build(), false);
        for (Entry each : all) {
            if (each.getEnded() != 0 && each.getEnded() <= number - ENDED_MAX && !each.getOwnsBranch()) {
                next = next.remove(path(each.getId()));
            }
        }
        return next;
    }

    private static Tree withLastId(Tree tree, long id) {
        return tree.update(ConfigPath.ROOT, Records.newBuilder().setLastId(id).build(), false);
    }

    private static @Nullable Entry find(@Nullable Tree tree, Entry entry) {
        Entry found = find(tree, entry.getId());
        return found != null && found.getToken() == entry.getToken() ? found : null;
    }

    private static @Nullable Entry find(@Nullable Tree tree, long id) {
        return tree != null && id > 0 && tree.exists(path(id)) ? (Entry) tree.read(path(id), 0) : null;
    }

    private static List<Entry> all(Tree tree) {
        return tree.list(ENTRIES, 0).stream().map(Entry.class::cast).toList();
    }

    private static ConfigPath path(long id) {
        return ENTRIES.key(Long.toString(id));
    }

    /** Returns the side branch, whose schema is only compiled in a process that needs it. */
    private SideBranch side() {
        SideBranch opened = side;
        if (opened == null) {
            opened = new SideBranch(repository, SideRefs.PROPOSALS, Records.getDefaultInstance());
            side = opened;
        }
        return opened;
    }
}
