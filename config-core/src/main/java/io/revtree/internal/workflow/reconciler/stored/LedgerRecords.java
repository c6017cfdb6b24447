package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.proto.schema.SchemaBody;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.internal.workflow.reconciler.settings.StoredSettings;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Plan;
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
 * One state of a reconciler's side branch, with edits in memory. Each table and each field of the header has one owner, which alone writes it.
 * This class owns the settings, hands out the other owners, and makes the edits that concern several of them. Only reads are thread-safe.
 */
public final class LedgerRecords {

    private final Tree tree;
    private final Header stored;

    private StoredSettings settings;
    private final LedgerPosition position;
    private final CallCounter counter;
    private final CallFormat callFormat;
    private final PauseState pause;
    private final AlarmLog alarms;
    private final TargetTable targets;
    private final ResultTable results;
    private final AdditionLog additions;
    private final DeviceClaims claims;
    private final AgentTable agents;
    private final RolloutTables rolloutTables;
    private final ChangeSearchState changeSearch;
    private final WaveTimer waveTimer;
    private final PassReceipts receipts;
    private final Release04Rollouts release04;

    /** The targets whose pending changes and permits may be out of date. */
    private Set<String> markedForSync = new LinkedHashSet<>();

    private LedgerRecords(Tree tree) {
        this.tree = tree;
        stored = (Header) tree.root().message();
        settings = SettingsCodec.decode(stored);
        position = new LedgerPosition(stored);
        counter = new CallCounter(stored);
        callFormat = new CallFormat(stored);
        pause = new PauseState(stored);
        alarms = new AlarmLog(tree, stored);
        release04 = new Release04Rollouts(tree, stored);
        targets = new TargetTable(tree, stored);
        results = new ResultTable(tree, targets);
        additions = new AdditionLog(stored, this);
        claims = new DeviceClaims(tree, stored);
        agents = new AgentTable(tree, this::markForSync);
        rolloutTables = new RolloutTables(tree, stored, targets);
        changeSearch = new ChangeSearchState(stored.getStaging().getPlan());
        waveTimer = new WaveTimer(stored.getStaging().getPlan());
        receipts = new PassReceipts(tree);
    }

    /**
     * Returns the side branch of a reconciler, without asking the store.
     *
     * @param beforeCommit makes the last edits of each transaction
     */
    public static SideBranch<LedgerRecords> sideBranch(
            Repository repository, String name, Consumer<LedgerRecords> beforeCommit) {
        return new SideBranch<>(
                repository,
                SideRefs.RECONCILER + name,
                Header.getDefaultInstance(),
                LedgerRecords::new,
                (records, unedited) -> {
                    beforeCommit.accept(records);
                    return records.toTree();
                },
                LedgerRecords::features);
    }

    // The owners

    public LedgerPosition position() {
        return position;
    }

    public CallCounter counter() {
        return counter;
    }

    public CallFormat callFormat() {
        return callFormat;
    }

    public PauseState pause() {
        return pause;
    }

    public AlarmLog alarms() {
        return alarms;
    }

    public TargetTable targets() {
        return targets;
    }

    public ResultTable results() {
        return results;
    }

    public ReaderIndex readers() {
        return results.readers();
    }

    public AdditionLog additions() {
        return additions;
    }

    public DeviceClaims claims() {
        return claims;
    }

    public AgentTable agents() {
        return agents;
    }

    public RolloutTables rolloutTables() {
        return rolloutTables;
    }

    public RolloutState rollouts() {
        return rolloutTables.state();
    }

    public ChangeSearchState changeSearch() {
        return changeSearch;
    }

    public WaveTimer waveTimer() {
        return waveTimer;
    }

    public PassReceipts receipts() {
        return receipts;
    }

    public Release04Rollouts release04() {
        return release04;
    }

    // Settings

    public StoredSettings settings() {
        return settings;
    }

    public boolean hasAgents() {
        return settings.agents() != null;
    }

    public boolean hasWaves() {
        return settings.hasWaves();
    }

    /** Returns the reads that every call makes; null for a driver in Java, and for one that only an earlier release has run. */
    public @Nullable DeclaredReads declaredReads() {
        StoredSettings.ForAgents forAgents = settings.agents();
        return forAgents == null ? callFormat.reads() : forAgents.settings().declaredReads();
    }

    public WaveClock clock(long now) {
        return waveTimer.at(now, settings.waves());
    }

    /** Replaces the settings, and discards whatever was computed from those that change. */
    public void changeSettings(StoredSettings next) {
        StoredSettings old = settings;
        settings = SettingsCodec.rounded(next);
        if (!next.identity().equals(old.identity())) {
            claims.clear();
        }
        if (!next.waves().equals(old.waves()) || next.excusesAbsent() != old.excusesAbsent()) {
            rollouts().discardChoice();
        }
        boolean hasOtherFields = !release04.exist()
                && !(next.waves().waveBy().equals(old.waves().waveBy())
                        && next.waves().canaryPer().equals(old.waves().canaryPer()));
        if (next.hasWaves() && (!old.hasWaves() || hasOtherFields)) {
            restartChangeSearch();
        } else if (old.hasWaves() && !next.hasWaves()) {
            deleteRollouts();
        }
    }

    /** Makes the next comparison compute the pending changes of all targets. These replace any roll-outs of release 0.4, which are deleted. */
    public void restartChangeSearch() {
        release04.delete();
        changeSearch.setCoversAllTargets(false);
    }

    private void deleteRollouts() {
        release04.delete();
        changeSearch.setFieldProblems("", "");
        rolloutTables.clear();
        receipts.clear();
        readers().forgetExpected();
        targets.all().forEach(target -> put(target.after(new TargetEvent.Permitted(CallPermit.HELD))));
    }

    // Targets

    public @Nullable CallResult result(String path) {
        return results.get(path);
    }

    /** Returns the state of a target that is not applied; null for any other path. */
    public @Nullable TargetState pending(String path) {
        return targets.get(path);
    }

    /** Returns the state of a target, also of an applied one. */
    public TargetState state(String path) {
        return targets.state(path);
    }

    /** Stores the state of a target. If its result changes too, that must be stored first. */
    public void put(TargetState state) {
        String path = state.path();
        // An applied target has no row, so its result matters only for its agent, and is otherwise not looked up.
        boolean hasResult = (hasAgents() || !state.isApplied()) && result(path) != null;
        TargetState old = targets.put(state, hasResult);
        if (hasAgents() && !hasResult) {
            trackAgent(state);
        }
        markForSync(path);
        if (old != null && old.isPartOfMove()) {
            Stream.of(old.move().from(), old.move().to())
                    .filter(other -> !other.isEmpty())
                    .forEach(this::markForSync);
        }
    }

    /** A path without a result is either gone, or a new target, whose agent is absent until it asks. */
    private void trackAgent(TargetState withoutResult) {
        String path = withoutResult.path();
        if (withoutResult.isApplied()) {
            agents.remove(path);
        } else if (!agents.has(path)) {
            agents.markAbsent(path);
            agents.noteUnrecordedCalls(path, counter.lastCall()); // the path may have been a target before
        }
    }

    /** Stores a state that follows from the roll-outs, which therefore need not hear of it. */
    public void putPermitted(TargetState state) {
        targets.put(state, state.hasResult());
    }

    /** Notes that the claims, the pending changes and the permit of a target may be out of date. */
    public void markForSync(String path) {
        if (settings.hasIdentity()) {
            claims.noteOutdated(path);
        }
        if (hasWaves()) {
            markedForSync.add(path);
        }
    }

    /** Notes that the roll-outs are up to date with a target. */
    public void markSynced(String path) {
        markedForSync.remove(path);
    }

    /** Returns the targets that were marked since the last call; none without waves. */
    public Set<String> takeMarkedForSync() {
        Set<String> taken = markedForSync;
        markedForSync = new LinkedHashSet<>();
        return taken;
    }

    /**
     * Forgets the sequences of commits, which mean nothing on a branch that was reset or created anew. The {@link AdditionLog} must still know
     * which additions came after a pending removal. So the pending removals, and all additions since the oldest of them, get the sequence 1, and
     * older additions get 0.
     */
    public void forgetSequences() {
        long oldestRemoval = targets.all()
                .mapToLong(target -> target.node().leftAt())
                .filter(left -> left > 0)
                .min()
                .orElse(Long.MAX_VALUE);
        LongUnaryOperator renumbered = sequence -> sequence >= oldestRemoval ? 1 : 0;
        additions.renumber(renumbered);
        results.renumber(renumbered);
        targets.all().forEach(target -> put(target.after(new TargetEvent.Renumbered(renumbered))));
        if (!receipts.isEmpty()) {
            receipts.clear();
        }
    }

    // Writing

    /** Returns the id of the side tree without the edits. */
    public BlobId storedId() {
        return tree.id();
    }

    /** Returns whether there is an edit that is worth a commit. */
    public boolean isEdited() {
        return tables().stream().anyMatch(SideTable::isEdited)
                || rolloutTables.isEdited()
                || !header(position.needsCommit()).equals(stored);
    }

    private Tree toTree() {
        if (!isEdited()) {
            return tree;
        }
        Header next = header(true);
        Tree written =
                tree.withRoot(next.equals(stored) ? tree.root() : tree.root().withOwn(next.toByteArray()));
        for (SideTable<?> table : tables()) {
            written = table.writeTo(written);
        }
        return rolloutTables.writeTo(written);
    }

    private List<SideTable<?>> tables() {
        return List.of(
                targets.table(),
                results.table(),
                readers().table(),
                release04.table(),
                alarms.table(),
                receipts.table(),
                agents.table(),
                claims.table());
    }

    /** Begins with the stored header, so that the fields of later releases stay. */
    private Header header(boolean withCursor) {
        Header.Builder header = stored.toBuilder();
        if (!settings.equals(SettingsCodec.decode(stored))) {
            SettingsCodec.write(settings, header);
        }
        position.writeTo(header, withCursor);
        counter.writeTo(header);
        callFormat.writeTo(header);
        pause.writeTo(header);
        alarms.writeTo(header);
        targets.writeTo(header);
        additions.writeTo(header);
        claims.writeTo(header);
        release04.writeTo(header);
        if (hasCurrentWaves()) {
            rolloutTables.writeTo(header.getStagingBuilder());
            Plan.Builder plan = header.getStagingBuilder().getPlanBuilder();
            targets.writeTo(plan);
            changeSearch.writeTo(plan);
            waveTimer.writeTo(plan);
        }
        return header.build();
    }

    /** Returns whether there are waves, and these are no longer stored as release 0.4 has them. */
    private boolean hasCurrentWaves() {
        return hasWaves() && !release04.exist();
    }

    /** Returns the features that a program must know to act on these records, sorted. */
    private List<String> features() {
        return Stream.of(
                        hasAgents() ? SchemaBody.AGENTS : null,
                        settings.waves().canaryPer().isEmpty() ? null : SchemaBody.CANARY_KINDS,
                        targets.counts().disputed() > 0 ? SchemaBody.DISPUTES : null,
                        settings.hasIdentity() ? SchemaBody.IDENTITY : null,
                        settings.isNativeForm() || callFormat.isNative() ? SchemaBody.NATIVE : null,
                        hasWaves() ? SchemaBody.ROLLOUTS : null,
                        hasCurrentWaves() ? SchemaBody.WAVES : null)
                .filter(Objects::nonNull)
                .toList();
    }
}
