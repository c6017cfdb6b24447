package io.revtree.internal.workflow.reconciler.stored;

import static io.revtree.internal.workflow.reconciler.input.TargetKeys.beginning;
import static io.revtree.internal.workflow.reconciler.input.TargetKeys.key;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.proto.schema.SchemaBody;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.plan.Planner;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.plan.WaveRules;
import io.revtree.internal.workflow.reconciler.plan.WaveSizes;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.Policy;
import io.revtree.ledger.LedgerProtos.ReadDigest;
import io.revtree.ledger.LedgerProtos.Receipt;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.store.BlobId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One state of a reconciler's side branch, with edits in memory. It keeps the index of readers in step with the results.
 * Only reads are thread-safe.
 */
public final class LedgerRecords {

    private final Tree tree;
    private final Header stored;
    private final Header.Builder header;
    private final SideTable<Result> results;
    private final TargetTable pending;
    private final ReaderIndex readers;

    private final SideTable<Member> members;
    private final SideTable<Alarm> alarms;
    private final SideTable<Receipt> receipts;
    private final AgentTable sightings;
    private final DeviceClaims claims;
    private final RolloutTables rolloutState;

    /** The targets whose carriers may be out of date. */
    private Set<String> edited = new LinkedHashSet<>();

    private boolean savesCursor;

    public LedgerRecords(Tree tree) {
        this.tree = tree;
        this.stored = (Header) tree.root().message();
        this.header = stored.toBuilder();
        this.results = new SideTable<>(tree, Header.RESULTS_FIELD_NUMBER, Result.class);
        this.pending = new TargetTable(tree, header);
        this.readers = new ReaderIndex(tree, this::longPath);
        this.members = new SideTable<>(tree, Header.MEMBERS_FIELD_NUMBER, Member.class);
        this.alarms = new SideTable<>(tree, Header.ALARMS_FIELD_NUMBER, Alarm.class);
        this.receipts = new SideTable<>(tree, Header.RECEIPTS_FIELD_NUMBER, Receipt.class);
        this.sightings = new AgentTable(tree, this::noteEdited);
        this.claims = new DeviceClaims(tree);
        this.rolloutState = new RolloutTables(tree, header, pending);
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

    public boolean hasIdentity() {
        return !header.getIdentity().isEmpty();
    }

    public DeviceClaims claims() {
        return claims;
    }

    /** Returns the features that a program must know to act on these records, sorted. */
    public List<String> features() {
        return Stream.of(
                        hasAgents() ? SchemaBody.AGENTS : null,
                        header.getDisputed() > 0 ? SchemaBody.DISPUTES : null,
                        hasIdentity() ? SchemaBody.IDENTITY : null,
                        header.getNativeForm() || header.getCallsNative() ? SchemaBody.NATIVE : null,
                        hasWaves() ? SchemaBody.ROLLOUTS : null,
                        hasPlan() ? SchemaBody.WAVES : null)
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

    public boolean isPaused(TargetState row) {
        return header.getPause() != Header.Pause.NONE && !(row.isUrgent() && passesUrgent());
    }

    /** Lets a move of the cursor count as an edit. */
    public void saveCursor() {
        savesCursor = true;
    }

    /** Returns whether there is an edit. A move of the cursor alone is none, because the next comparison repeats it. */
    public boolean isEdited() {
        if (hasPlan()) {
            rolloutState.writeTo(header);
        }
        Header.Builder other = header.clone();
        if (!savesCursor
                && stored.hasCursor()
                && stored.getCursor().getSchema().equals(header.getCursor().getSchema())) {
            other.setCursor(stored.getCursor());
        }
        return tables().stream().anyMatch(SideTable::isEdited)
                || pending.isEdited()
                || rolloutState.isEdited()
                || !other.build().equals(stored);
    }

    /** Returns the side tree with the edits. */
    public Tree toTree() {
        if (!isEdited()) {
            return tree;
        }
        Header next = header.build();
        Node root = next.equals(stored) ? tree.root() : tree.root().withOwn(next.toByteArray());
        Tree written = rolloutState.writeTo(pending.writeTo(tree.withRoot(root)));
        for (SideTable<?> table : tables()) {
            written = table.writeTo(written);
        }
        return written;
    }

    private List<SideTable<?>> tables() {
        return List.of(results, readers.table(), members, alarms, receipts, sightings.table(), claims.table());
    }

    // Keys

    public static String path(Result row) {
        return TargetKeys.path(row.getKey(), row.getPath());
    }

    private String longPath(String key) {
        Result result = results.get(key);
        return result != null ? path(result) : state(key).path();
    }

    /** Compares paths in the order of their records. */
    public static int compare(String one, String other) {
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
     * Sets the result of a target; null removes it.
     *
     * @param firstAfter the sequence after that of the call's commit; 0 if it is unknown
     */
    public void putResult(String path, Result.@Nullable Builder result, long firstAfter) {
        String key = key(path);
        Result old = Objects.requireNonNullElse(results.get(key), Result.getDefaultInstance());
        TargetState row = pending.get(path);
        if (result != null && row != null) {
            result.setAdded(row.hasResult() ? old.getAdded() : row.added())
                    .setSince(row.since())
                    .setGiven(Math.max(0, firstAfter - 1));
        }
        readers.update(path, old, result, firstAfter);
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

    public ReaderIndex readers() {
        return readers;
    }

    /** Returns the reads of the last successful call. */
    public static List<ReadDigest> appliedReads(Result row) {
        return row.getFailed() ? row.getApplied().getReadsList() : row.getReadsList();
    }

    // Additions. One that overtakes a failing or braked removal may be of the same device.

    /** Notes that the first call of a target begins. */
    public void beginAddition(TargetState row) {
        header.setAdded(Math.max(
                header.getAdded(),
                row.move().from().isEmpty() ? row.added() : row.node().added()));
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
                results().filter(row -> row.getAdded() >= sequence).map(LedgerRecords::path),
                pending()
                        .filter(row -> !row.hasResult() && row.added() >= sequence)
                        .map(TargetState::path));
    }

    /** Notes that a target has its node again, so that a removal which is pending by then may be of the same device. */
    public void countAsAdded(String path, long sequence) {
        Result result = result(path);
        if (result != null) {
            replaceResult(result.toBuilder().setAdded(sequence));
            header.setAdded(Math.max(header.getAdded(), sequence));
        }
        TargetState row = pending(path);
        if (row != null) {
            put(row.after(new TargetEvent.Added(sequence)));
        }
    }

    /**
     * Forgets the sequences of commits, which mean nothing on a branch that was reset or created anew. The pending removals, and the
     * additions that may overtake one of them, all count as changes of the commit 1.
     */
    public void forgetSequences() {
        long oldestRemoval = pending()
                .mapToLong(row -> row.node().left())
                .filter(left -> left > 0)
                .min()
                .orElse(Long.MAX_VALUE);
        LongUnaryOperator renumbered = sequence -> sequence >= oldestRemoval ? 1 : 0;
        header.setAdded(renumbered.applyAsLong(header.getAdded()));
        results()
                .filter(row -> row.getAdded() > 0 || row.getGiven() > 0)
                .forEach(row -> replaceResult(
                        row.toBuilder().clearSince().clearGiven().setAdded(renumbered.applyAsLong(row.getAdded()))));
        pending().forEach(row -> put(row.after(new TargetEvent.Renumbered(renumbered))));
        if (receipts.size() > 0) {
            receipts.clear();
        }
        readers.forgetSequences();
    }

    /** Pauses the reconciler and makes all targets due, since these records do not tell what the devices have. */
    public void markAsCopy(long now) {
        header.setPause(Header.Pause.COPY).clearPausedBy();
        if (hasWaves()) {
            beginPlan();
            Planner planner = planner(new RolloutRecord.Start(header.getCursor().getCommit(), now), passed -> {});
            planner.restart();
            planner.endHalts();
        }
        if (hasAgents()) {
            pending().filter(TargetState::isRunning).forEach(row -> sightings.unrecorded(row.path(), header.getCall()));
        }
        Stream.concat(pending().map(TargetState::path), results().map(LedgerRecords::path))
                .forEach(path -> put(state(path).after(new TargetEvent.Copied(now))));
    }

    // Pending targets

    public @Nullable TargetState pending(String path) {
        return pending.get(path);
    }

    public Stream<TargetState> pending() {
        return pending.all();
    }

    /** Returns the state of a target, also of an applied one. */
    public TargetState state(String path) {
        TargetState state = pending.get(path);
        return state == null ? TargetState.applied(path) : state;
    }

    public TargetTable targets() {
        return pending;
    }

    /** Stores the state of a target, after its result was set. */
    public void put(TargetState state) {
        String path = state.path();
        boolean hasResult = (hasAgents() || !state.isApplied()) && result(path) != null;
        TargetState old = pending.put(state, hasResult);
        if (hasAgents() && !hasResult && state.isApplied()) {
            sightings.remove(path);
        } else if (hasAgents() && !hasResult && !sightings.has(path)) {
            sightings.miss(path);
            sightings.unrecorded(path, header.getCall()); // the path may have been a target before
        }
        noteEdited(path);
        if (old != null && old.isInvolved()) {
            Stream.of(old.move().from(), old.move().to())
                    .filter(other -> !other.isEmpty())
                    .forEach(this::noteEdited);
        }
    }

    /** Returns the path that has yet to hand its device over to a target; null for none. */
    public @Nullable TargetState source(TargetState row) {
        TargetState source =
                row.move().from().isEmpty() ? null : pending(row.move().from());
        return source != null && source.move().to().equals(row.path()) ? source : null;
    }

    /** Returns that path and any others with the same identity, except those whose removals have failed permanently. */
    public Stream<TargetState> givers(TargetState row) {
        return row.move().from().isEmpty()
                ? Stream.empty()
                : Stream.concat(Stream.of(row.move().from()), claims.atDeviceOf(row.path(), DeviceClaims.Role.LEAVES))
                        .distinct()
                        .map(this::state)
                        .filter(giver -> giver.move().to().equals(row.path()) && !giver.waits());
    }

    public boolean hasGiver(TargetState row) {
        return givers(row).findAny().isPresent();
    }

    public AgentTable sightings() {
        return sightings;
    }

    public RolloutTarget.Presence presence(TargetState state) {
        if (hasAgents()) {
            return sightings.presence(state.path());
        }
        // The device of a move is still at its old path.
        return state.trouble().isAbsence()
                        || givers(state).anyMatch(giver -> giver.trouble().isAbsence())
                ? RolloutTarget.Presence.ABSENT
                : RolloutTarget.Presence.PRESENT;
    }

    public boolean isAbsent(TargetState state) {
        return presence(state) == RolloutTarget.Presence.ABSENT;
    }

    /** Returns the paths of the first targets at or below a place that follow a path, which may be empty. */
    public List<String> targetsAt(String place, String after, boolean isPendingOnly, long limit) {
        String prefix = place.equals("/") ? place : place + "/";
        Stream<String> own = Stream.of(place)
                .filter(path -> compare(path, after) > 0)
                .filter(path -> pending(path) != null || (!isPendingOnly && result(path) != null));
        Stream<String> due = pending.paths(prefix, after);
        Stream<String> called =
                isPendingOnly ? Stream.empty() : results(prefix, after).map(LedgerRecords::path);
        return Stream.concat(own, Stream.concat(due.limit(limit), called.limit(limit)))
                .distinct()
                .sorted(LedgerRecords::compare)
                .limit(limit)
                .toList();
    }

    // Roll-outs

    public boolean hasWaves() {
        return header.hasStaging();
    }

    /** Returns false without waves, and while these are still those of release 0.4. */
    public boolean hasPlan() {
        return header.getStagingOrBuilder().hasPlan();
    }

    public Policy policy() {
        return header.getStagingOrBuilder().getPolicy();
    }

    public RolloutTables storedRolloutState() {
        return rolloutState;
    }

    public RolloutState rolloutState() {
        return rolloutState.rolloutState();
    }

    public @Nullable RolloutTarget carrier(String path) {
        return rolloutState().carriers.get(path);
    }

    public SideTable<Receipt> receipts() {
        return receipts;
    }

    /** Returns the members of the roll-outs of release 0.4. */
    public Stream<Member> earlierMembers() {
        return members.all();
    }

    public WaveRules rules() {
        return new WaveRules(
                new WaveSizes(policy().getWaves()),
                policy().getTolerate(),
                header.getExcusesAbsent(),
                WaveClock.text(policy().getWaveTimeout()));
    }

    public Planner planner(RolloutRecord.Start start, Consumer<RolloutTarget> onPass) {
        return new Planner(rolloutState(), rules(), start, onPass);
    }

    public WaveClock clock(long now) {
        return new WaveClock(header.getStaging(), CommitObject.instant(now));
    }

    /** Returns whether the waves or the window keep a target from a call that it needs. */
    public boolean isHeld(TargetState row, WaveClock clock) {
        if (!hasWaves()
                || row.isApplied()
                || row.isRunning()
                || row.waits()
                || row.permit().isFree()
                || isMoving(row)) {
            return false;
        }
        return row.permit() == CallPermit.HELD
                || (row.permit() == CallPermit.SCARCE && rolloutState().seats <= 0)
                || clock.windowOpens() != null;
    }

    /** Nothing separates the two calls of a move. Once one of them has failed, a further change needs a wave again. */
    private boolean isMoving(TargetState row) {
        boolean isHandedOver = !row.move().from().isEmpty() && !hasGiver(row);
        boolean hasBegun = row.trouble().attempts() > 0;
        return !row.trouble().isAbsence()
                && (isHandedOver
                        ? hasBegun || !row.hasError()
                        : hasBegun && !row.move().to().isEmpty());
    }

    /** Sets the policy; null removes it with all roll-outs. */
    public void setPolicy(@Nullable Policy policy) {
        if (policy != null && !policy.equals(policy())) {
            if (!hasWaves() || (hasPlan() && !policy.getWaveBy().equals(policy().getWaveBy()))) {
                beginPlan();
            }
            header.getStagingBuilder().setPolicy(policy);
            rolloutState().isChoiceCurrent = false;
        } else if (policy == null && hasWaves()) {
            header.clearStaging().clearStagedRollbacks();
            rolloutState.clear();
            members.clear();
            receipts.clear();
            readers.forgetExpected();
            pending().forEach(row -> put(row.after(new TargetEvent.Permitted(CallPermit.HELD))));
        }
    }

    /** Deletes any roll-outs of release 0.4, and lets the next comparison compute all carriers. */
    public void beginPlan() {
        header.clearStagedRollbacks()
                .getStagingBuilder()
                .clearRollouts()
                .clearSearched()
                .getPlanBuilder()
                .clearIsDescribed();
        members.clear();
    }

    /** Notes that the claims and the carrier of a target may be out of date. */
    public void noteEdited(String path) {
        if (hasIdentity()) {
            claims.noteOutdated(path);
        }
        if (hasWaves()) {
            edited.add(path);
        }
    }

    /** Returns the targets that were edited since the last call, with their partners in moves; none without waves. */
    public Set<String> takeEdited() {
        Set<String> taken = edited;
        edited = new LinkedHashSet<>();
        return taken;
    }

    /** Takes one target out of these. */
    public void noteFollowed(String path) {
        edited.remove(path);
    }
}
