package io.revtree.internal.workflow.proposal;

import io.revtree.ConfigPath;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.path.Tree;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalProtos.Records;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The side branch of proposals, as entries by number. A change can run twice, the second time on its own result. Thread-safe. */
public final class ProposalEntries {

    /** The number of ended proposals that are remembered. */
    static final int ENDED_MAX = 200;

    /** One state of the side branch. */
    private record Stored(long lastId, SideTable<Entry> entries) {
        static Stored of(Tree tree) {
            Records header = (Records) tree.root().message();
            return new Stored(header.getLastId(), new SideTable<>(tree, Records.ENTRIES_FIELD_NUMBER, Entry.class));
        }

        Tree writeTo(Tree tree) {
            Records header = ((Records) tree.root().message())
                    .toBuilder().setLastId(lastId).build();
            return entries.writeTo(tree.update(ConfigPath.ROOT, header, false));
        }

        Optional<Entry> withToken(long token) {
            return entries.all().filter(each -> each.getToken() == token).findFirst();
        }

        /** Returns the present version of an entry; null if it is gone, even if another one has its number. */
        @Nullable
        Entry find(Entry entry) {
            Entry found = entries.find(entry);
            return found != null && found.getToken() == entry.getToken() ? found : null;
        }
    }

    private final SideBranch<Stored> side;

    public ProposalEntries(Repository repository) {
        this.side = new SideBranch<>(
                repository, SideRefs.PROPOSALS, Records.getDefaultInstance(), Stored::of, Stored::writeTo);
    }

    /** Reads all entries, by rising number. */
    public List<Entry> all() {
        return side.read(
                state -> state == null ? List.of() : state.entries.all().toList());
    }

    public @Nullable Entry find(long id) {
        Entry like = Entry.newBuilder().setId(id).build();
        return side.<@Nullable Entry>read(state -> state == null ? null : state.entries.find(like));
    }

    /**
     * Writes an entry with the next number, unless there is one with its token.
     *
     * @param next gets all entries and the last number, and returns the entry with a higher number
     */
    public Entry add(long token, BiFunction<List<Entry>, Long, Entry.Builder> next) {
        Stored after = side.commit(state -> {
            if (state.withToken(token).isPresent()) {
                return state;
            }
            Entry entry = next.apply(state.entries.all().toList(), state.lastId)
                    .setToken(token)
                    .build();
            return new Stored(entry.getId(), state.entries.put(entry));
        });
        return after.withToken(token).orElseThrow();
    }

    /** Changes an entry in one transaction; returns null if it is gone. */
    public @Nullable Entry change(Entry entry, UnaryOperator<Entry> change) {
        Stored after = side.commitIfExists(state -> {
            Entry old = state.find(entry);
            return old == null ? state : new Stored(state.lastId, put(state.entries, change.apply(old)));
        });
        return after == null ? null : after.find(entry);
    }

    /** Removes an entry that nobody has seen. A draft gives its number back if that is the last one. */
    public void remove(Entry entry) {
        Stored _ = side.commitIfExists(state -> {
            Entry old = state.find(entry);
            if (old == null) {
                return state;
            }
            boolean givesBack = old.getState() == Entry.State.DRAFT && state.lastId == old.getId();
            return new Stored(givesBack ? state.lastId - 1 : state.lastId, state.entries.remove(old));
        });
    }

    /** Writes an entry. One that has just ended for good loses its logins, and displaces the oldest ended one. */
    private static SideTable<Entry> put(SideTable<Entry> table, Entry entry) {
        boolean hasEnded = entry.getState() == Entry.State.LANDED || entry.getState() == Entry.State.REJECTED;
        if (!hasEnded || entry.getLandingsCount() > 0 || entry.getEnded() != 0) {
            return table.put(entry);
        }
        List<Entry> all = table.all().toList();
        long number = all.stream().mapToLong(Entry::getEnded).max().orElse(0) + 1;
        Entry.Builder ended = entry.toBuilder().setEnded(number);
        ended.getApprovalsBuilderList().forEach(Approval.Builder::clearLogin);
        table.put(ended.build());
        for (Entry each : all) {
            if (each.getEnded() != 0 && each.getEnded() <= number - ENDED_MAX && !each.getOwnsBranch()) {
                table.remove(each);
            }
        }
        return table;
    }
}
