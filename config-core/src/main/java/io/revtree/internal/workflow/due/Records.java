package io.revtree.internal.workflow.due;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.proto.schema.SchemaBody;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.rollout.Holds;
import io.revtree.internal.workflow.rollout.Roster;
import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.PendingOrBuilder;
import io.revtree.ledger.LedgerProtos.Policy;
import io.revtree.ledger.LedgerProtos.ReadDigest;
import io.revtree.ledger.LedgerProtos.Reader;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.ledger.LedgerProtos.ResultOrBuilder;
import io.revtree.ledger.LedgerProtos.Stage;
import io.revtree.store.BlobId;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One state of a reconciler's side branch, with edits in memory. It keeps the index of readers and the counts of the brakes in step
 * with the records. Only reads are thread-safe.
 */
public final class Records {

    /** Longest path or read within a key. Two of them fit into one key, at three bytes a character. */
    static final int CHARS_MAX = 600;

    /** Most different reads of one call. */
    public static final int READS_MAX = 10_000;

    private static final int SHORTENED_CHARS = 500;

    // No path has a control character.
    private static final String SHORTENED = "\r";
    private static final String BEFORE_TARGET = "\n";
    private static final String AFTER_TARGETS = "\u000b";

    private final Tree tree;
    private final Header stored;
    private final Header.Builder header;
    private final SideTable<Result> results;
    private final SideTable<Pending> pending;
    private final SideTable<Reader> readers;

    private final SideTable<Member> members;
    private final SideTable<Alarm> alarms;
    private final Roster roster;

    /** The targets whose stages may be out of date. */
    private Set<String> edited = new LinkedHashSet<>();

    private boolean savesCursor;

    public Records(Tree tree) {
        this.tree = tree;
        this.stored = (Header) tree.root().message();
        this.header = stored.toBuilder();
        this.results = new SideTable<>(tree, Header.RESULTS_FIELD_NUMBER, Result.class);
        this.pending = new SideTable<>(tree, Header.PENDING_FIELD_NUMBER, Pending.class);
        this.readers = new SideTable<>(tree, Header.READERS_FIELD_NUMBER, Reader.class);
        this.members = new SideTable<>(tree, Header.MEMBERS_FIELD_NUMBER, Member.class);
        this.alarms = new SideTable<>(tree, Header.ALARMS_FIELD_NUMBER, Alarm.class);
        this.roster = new Roster(header, members, Records::key);
    }

    public Header.Builder header() {
        return header;
    }

    public SideTable<Alarm> alarms() {
        return alarms;
    }

    /** Returns the id of the side tree without the edits. */
    public BlobId storedId() {
        return tree.id();
    }

    public boolean isRegistered() {
        return !header.getPattern().isEmpty();
    }

    public boolean hasAgents() {
        return header.hasAgents();
    }

    /** Returns the features that a program must know to act on these records, sorted. */
    public List<String> features() {
        return Stream.of(hasAgents() ? SchemaBody.AGENTS : null, hasWaves() ? SchemaBody.ROLLOUTS : null)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns whether the pause, if there is one, lets urgent targets pass. Only that of a brake does. */
    public boolean passesUrgent() {
        return switch (header.getPause()) {
            case NONE, FAILURES, REMOVALS -> true;
            case OPERATOR, COPY, UNRECOGNIZED -> false;
        };
    }

    public boolean isPaused(Pending row) {
        return header.getPause() != Header.Pause.NONE && !(PendingRows.isUrgent(row) && passesUrgent());
    }

    /** Lets a move of the cursor count as an edit. */
    public void saveCursor() {
        savesCursor = true;
    }

    /** Returns whether there is an edit. A move of the cursor alone is none, because the next comparison repeats it. */
    public boolean isEdited() {
        Header.Builder other = header.clone();
        if (!savesCursor
                && stored.hasCursor()
                && stored.getCursor().getSchema().equals(header.getCursor().getSchema())) {
            other.setCursor(stored.getCursor());
        }
        return results.isEdited()
                || pending.isEdited()
                || members.isEdited()
                || !other.build().equals(stored);
    }

    /** Returns the side tree with the edits. */
    public Tree toTree() {
        if (!isEdited()) {
            return tree;
        }
        Header next = header.build();
        Node root = next.equals(stored) ? tree.root() : tree.root().withOwn(next.toByteArray());
        return roster.writeTo(readers.writeTo(pending.writeTo(results.writeTo(alarms.writeTo(tree.withRoot(root))))));
    }

    // Keys

    private static String key(String path) {
        if (path.length() <= CHARS_MAX) {
            return path;
        }
        byte[] hash = Envelope.newDigest().digest(path.getBytes(StandardCharsets.UTF_8));
        return beginning(path) + SHORTENED + HexFormat.of().formatHex(hash);
    }

    private static String beginning(String path) {
        if (path.length() <= SHORTENED_CHARS) {
            return path;
        }
        return path.substring(0, SHORTENED_CHARS - (Character.isLowSurrogate(path.charAt(SHORTENED_CHARS)) ? 1 : 0));
    }

    public static String path(Result row) {
        return row.getPath().isEmpty() ? row.getKey() : row.getPath();
    }

    public static String path(Pending row) {
        return row.getPath().isEmpty() ? row.getKey() : row.getPath();
    }

    /** Compares paths in the order of their records. */
    static int compare(String one, String other) {
        return SideTable.key(key(one)).compareTo(SideTable.key(key(other)));
    }

    // Results

    public long resultCount() {
        return results.size();
    }

    public @Nullable Result result(String path) {
        return results.get(key(path));
    }

    public Stream<Result> results() {
        return results.all();
    }

    /** Returns the results whose paths begin with a prefix and follow a path, which may be empty. */
    public Stream<Result> results(String prefix, String after) {
        return results.range(beginning(prefix), key(after))
                .filter(row -> path(row).startsWith(prefix));
    }

    /**
     * Sets the result of a target; null removes it. A call may fail before it comes to the read that made it due, so the index keeps
     * the earlier reads until a call succeeds.
     *
     * @param firstAfter the sequence after that of the call's commit; 0 if it is unknown
     */
    public void putResult(String path, Result.@Nullable Builder result, long firstAfter) {
        String key = key(path);
        Result old = Objects.requireNonNullElse(results.get(key), Result.getDefaultInstance());
        Pending row = pending.get(key);
        if (result != null && row != null) {
            result.setAdded(row.getHasResult() ? old.getAdded() : added(row))
                    .setSince(row.getSince())
                    .setGiven(Math.max(0, firstAfter - 1));
        }
        Set<String> unused = readsOf(old);
        Set<String> dropped = new TreeSet<>(old.getDroppedList());
        for (String read : readsOf(result)) {
            if (dropped.remove(read)) {
                editReader(read, key, Reader.Builder::clearUntil);
            } else if (!unused.remove(read)) {
                editReader(read, key, entry -> entry.setFrom(firstAfter));
            }
        }
        dropped.addAll(unused);
        if (result != null && result.getFailed() && dropped.size() <= READS_MAX) {
            // The device of a removed target will get no later value, so later commits must not wait for it.
            UnaryOperator<Reader.Builder> edit = result.getDigest().isEmpty()
                    ? entry -> entry.getUntil() > 0 ? entry : entry.setUntil(Math.max(1, firstAfter))
                    : Reader.Builder::clearUntil;
            dropped.forEach(read -> editReader(read, key, edit));
            result.clearDropped().addAllDropped(dropped);
        } else {
            dropped.forEach(read -> readers.putUnchecked(read + BEFORE_TARGET + key, null));
        }
        results.putUnchecked(
                key,
                result == null
                        ? null
                        : result.setKey(key)
                                .setPath(key.equals(path) ? "" : path)
                                .build());
    }

    /** Replaces a result by one with the same reads. */
    public void replaceResult(Result.Builder result) {
        results.putUnchecked(result.getKey(), result.build());
    }

    private void editReader(String read, String target, UnaryOperator<Reader.Builder> edit) {
        String key = read + BEFORE_TARGET + target;
        Reader old = readers.get(key);
        readers.putUnchecked(
                key,
                edit.apply(old == null ? Reader.newBuilder().setKey(key) : old.toBuilder())
                        .build());
    }

    /** Returns the reads of the last successful call. */
    public static List<ReadDigest> appliedReads(Result row) {
        return row.getFailed() ? row.getApplied().getReadsList() : row.getReadsList();
    }

    /** Returns the reads for the index. */
    private static Set<String> readsOf(@Nullable ResultOrBuilder row) {
        Set<String> reads = new HashSet<>();
        if (row != null) {
            row.getReadsList().stream()
                    .map(ReadDigest::getRead)
                    .filter(read -> !new Read(read).isOfReferences())
                    .forEach(reads::add);
        }
        return reads;
    }

    // Additions. One that overtakes a failing or braked removal may be of the same device.

    /** Notes that the first call of a target begins. */
    public void beginAddition(Pending row) {
        header.setAdded(Math.max(header.getAdded(), row.getMovedFrom().isEmpty() ? added(row) : row.getAdded()));
    }

    public boolean hasBegunAdditionSince(long sequence) {
        return header.getAdded() >= sequence;
    }

    /** Returns the targets whose nodes were added at or after a sequence, if any such addition has begun. */
    public Stream<String> addedSince(long sequence) {
        if (!hasBegunAdditionSince(sequence)) {
            return Stream.empty();
        }
        return Stream.concat(
                results().filter(row -> row.getAdded() >= sequence).map(Records::path),
                pending()
                        .filter(row -> !row.getHasResult() && added(row) >= sequence)
                        .map(Records::path));
    }

    /** Notes that a target has its node again, so that a removal which is pending by then may be of the same device. */
    public void countAsAdded(String path, long sequence) {
        Result result = result(path);
        if (result != null) {
            replaceResult(result.toBuilder().setAdded(sequence));
            header.setAdded(Math.max(header.getAdded(), sequence));
        }
        Pending row = pending(path);
        if (row != null) {
            putPending(path, row.toBuilder().setAdded(sequence));
        }
    }

    /** Returns the sequence at which the node of a target without a result was added. */
    public static long added(PendingOrBuilder row) {
        return Math.max(row.getSince(), row.getAdded());
    }

    /**
     * Forgets the sequences of commits, which mean nothing on a branch that was reset or created anew. The pending removals, and the
     * additions that may overtake one of them, all count as changes of the commit 1.
     */
    public void forgetSequences() {
        long oldestRemoval = pending()
                .mapToLong(Pending::getLeft)
                .filter(left -> left > 0)
                .min()
                .orElse(Long.MAX_VALUE);
        LongUnaryOperator renumbered = sequence -> sequence >= oldestRemoval ? 1 : 0;
        header.setAdded(renumbered.applyAsLong(header.getAdded()));
        results()
                .filter(row -> row.getAdded() > 0 || row.getGiven() > 0)
                .forEach(row -> replaceResult(
                        row.toBuilder().clearSince().clearGiven().setAdded(renumbered.applyAsLong(row.getAdded()))));
        pending()
                .forEach(row -> putPending(
                        path(row),
                        row.toBuilder()
                                .clearSince()
                                .setLeft(renumbered.applyAsLong(row.getLeft()))
                                .setAdded(renumbered.applyAsLong(added(row)))
                                .clearRefusedBefore()
                                .clearTakeBack()));
        pending()
                .filter(Pending::hasStage)
                .forEach(row -> putStage(row, row.getStage().toBuilder().clearGiven()));
        roster.rollouts().forEach(OpenRollout.Builder::clearSequence);
        readers.all()
                .forEach(row -> readers.putUnchecked(
                        row.getKey(),
                        row.toBuilder()
                                .clearFrom()
                                .setUntil(Math.min(1, row.getUntil()))
                                .build()));
    }

    /** Pauses the reconciler and makes all targets due, since these records do not tell what the devices have. */
    public void markAsCopy(long now) {
        header.setPause(Header.Pause.COPY).clearPausedBy();
        roster.rollouts().forEach(roster::end);
        Stream.concat(pending().map(Records::path), results().map(Records::path))
                .forEach(path -> {
                    Pending old = pending(path);
                    Pending.Builder due =
                            Pending.newBuilder().setUncertain(true).setSinceTime(now);
                    if (old != null) {
                        due.setAdded(added(old))
                                .setLeft(old.getLeft())
                                .setTried(old.getTried())
                                .setVacates(old.getVacates())
                                .setMovedTo(old.getMovedTo())
                                .setMovedFrom(old.getMovedFrom())
                                .addAllStrays(old.getStraysList());
                    }
                    putPending(path, PendingRows.setRemoved(due, old != null && old.getRemoved()));
                });
    }

    // Pending targets

    public @Nullable Pending pending(String path) {
        return pending.get(key(path));
    }

    public Stream<Pending> pending() {
        return pending.all();
    }

    /** Sets a target as pending, after its result was set; null for one that is applied or gone. */
    public void putPending(String path, Pending.@Nullable Builder state) {
        String key = key(path);
        Pending old = pending.get(key);
        if (hasWaves() && state != null && !state.hasStage()) {
            state.setStage(Stage.getDefaultInstance());
        }
        Pending row = state == null
                ? null
                : state.setKey(key)
                        .setPath(key.equals(path) ? "" : path)
                        .setHasResult(results.get(key) != null)
                        .build();
        header.setFailures(header.getFailures() + difference(old, row, Pending::getCountsAsFailure));
        header.setRemovals(header.getRemovals() + difference(old, row, Pending::getCountsAsRemoval));
        header.setUrgent(header.getUrgent() + difference(old, row, PendingRows::isUrgent));
        header.setFetched(header.getFetched()
                + difference(old, row, each -> each.getOpen().hasFetched()));
        countStagedRollback(old, row);
        pending.putUnchecked(key, row);
        roster.follow(path, old, row);
        if (hasWaves()) {
            noteEdited(path, old, row);
        }
    }

    private void countStagedRollback(@Nullable Pending old, @Nullable Pending row) {
        header.setStagedRollbacks(header.getStagedRollbacks() + difference(old, row, Holds::isStagedRollback));
    }

    private static int difference(@Nullable Pending old, @Nullable Pending row, Function<Pending, Boolean> counts) {
        return (row != null && counts.apply(row) ? 1 : 0) - (old != null && counts.apply(old) ? 1 : 0);
    }

    /** Passes on the pending targets that differ from those of earlier records, as the old record and the new one. */
    public void pendingSince(@Nullable Records earlier, BiConsumer<@Nullable Pending, @Nullable Pending> changes) {
        pending.changesSince(earlier == null ? null : earlier.pending, (old, row) -> changes.accept(old, row));
    }

    /** Returns the paths of the first targets at or below a place that follow a path, which may be empty. */
    public List<String> targetsAt(String place, String after, boolean isPendingOnly, long limit) {
        String prefix = place.equals("/") ? place : place + "/";
        Stream<String> own = Stream.of(place)
                .filter(path -> compare(path, after) > 0)
                .filter(path -> pending(path) != null || (!isPendingOnly && result(path) != null));
        Stream<String> due =
                pending.range(beginning(prefix), key(after)).map(Records::path).filter(path -> path.startsWith(prefix));
        Stream<String> called =
                isPendingOnly ? Stream.empty() : results(prefix, after).map(Records::path);
        return Stream.concat(own, Stream.concat(due.limit(limit), called.limit(limit)))
                .distinct()
                .sorted(Records::compare)
                .limit(limit)
                .toList();
    }

    // Roll-outs

    public boolean hasWaves() {
        return header.hasStaging();
    }

    public Roster roster() {
        return roster;
    }

    public Holds holds(long now) {
        return new Holds(header.getStaging(), CommitObject.instant(now));
    }

    /** Sets the policy; null removes it with all roll-outs. */
    public void setPolicy(@Nullable Policy policy) {
        boolean hadWaves = hasWaves();
        if (policy == null) {
            roster.rollouts().forEach(roster::end);
            header.clearStaging();
        } else {
            header.getStagingBuilder().setPolicy(policy);
        }
        if (hadWaves != hasWaves()) {
            pending().forEach(row -> putPending(path(row), row.toBuilder().clearStage()));
        }
    }

    /** Gives the present record of a pending target a stage that is up to date. */
    public void putStage(Pending old, Stage.Builder stage) {
        Stage next = stage.build();
        if (!next.equals(old.getStage())) {
            Pending row = old.toBuilder().setStage(next).build();
            countStagedRollback(old, row);
            pending.putUnchecked(row.getKey(), row);
            roster.follow(path(row), old, row);
        }
    }

    private void noteEdited(String path, @Nullable Pending old, @Nullable Pending row) {
        if (row == null
                || !PendingRows.isOnlyQueued(row)
                || header.getStagingOrBuilder().getRolloutsCount() > 0) {
            edited.add(path);
        }
        if (old != null && PendingRows.isInvolved(old)) {
            Stream.of(old.getMovedFrom(), old.getMovedTo())
                    .filter(other -> !other.isEmpty())
                    .forEach(edited::add);
        }
    }

    /** Returns the targets that {@link #putPending} has edited since the last call, with their partners in moves; none without waves. */
    public Set<String> takeEdited() {
        Set<String> taken = edited;
        edited = new LinkedHashSet<>();
        return taken;
    }

    // The index of readers

    /** Returns the sequence after that of the first commit at which a target made a read; 0 if it is unknown. */
    public long readFrom(String read, String path) {
        Reader entry = readers.get(read + BEFORE_TARGET + key(path));
        return entry == null ? 0 : entry.getFrom();
    }

    /** Returns the different recorded reads whose texts begin with a prefix. Their readers are not visited. */
    public Stream<Read> reads(String prefix) {
        if (prefix.length() > CHARS_MAX) {
            return Stream.empty();
        }
        return Stream.iterate(
                        readAfter(prefix, prefix), Objects::nonNull, last -> readAfter(prefix, last + AFTER_TARGETS))
                .map(Read::new);
    }

    private @Nullable String readAfter(String prefix, String after) {
        Reader first = readers.first(prefix, after);
        return first == null ? null : first.getKey().substring(0, first.getKey().indexOf(BEFORE_TARGET));
    }

    /** Returns the paths of the targets that have made a read, for some entries of the index. */
    public Stream<String> readersOf(Read read, Predicate<Reader> counts) {
        String prefix = read.text() + BEFORE_TARGET;
        return readers.range(prefix, prefix)
                .filter(counts)
                .map(row -> row.getKey().substring(prefix.length()))
                .map(key -> key.contains(SHORTENED) ? path(Objects.requireNonNull(results.get(key))) : key);
    }
}
