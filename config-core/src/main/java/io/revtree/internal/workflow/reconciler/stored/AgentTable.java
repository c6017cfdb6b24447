package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.call.AwaitedRequest;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.plan.Presence;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Sighting;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts about the agent of each target: its last sign of life, and its last call. Only reads are thread-safe.
 *
 * <p>An agent asks a server for its next call, and the request stays open until there is one. The holder of the lease marks an agent as absent
 * when it has not asked for 90 seconds. A new target is absent until its first request. Only a reconciler with a driver, or records of release
 * 0.4, have targets without a row; these count as present. The stored name for a health probe is "summoned".
 */
public final class AgentTable {

    private static final long NEVER = 0;
    private static final long ABSENCE_MICROS = TimeUnit.MICROSECONDS.convert(AgentSettings.ABSENCE);

    /**
     * The facts by which the statement of an agent is checked.
     *
     * @param unrecordedUpTo the number up to which the target may have had calls without a recorded result, as when a call was lost
     * @param retriedAfter the number of the ledger's last call when an operator retried the target; 0 once its agent has reported a later call
     * @param isLasting whether the last call went to an agent whose state lasts as long as its host
     * @param effects the {@link AgentStatement#effects} of that call; 0 if they are unknown
     */
    public record CallFacts(long unrecordedUpTo, long retriedAfter, boolean isLasting, int effects) {}

    private final SideTable<Sighting> rows;
    private final Consumer<String> onChange;

    /** @param onChange gets each target whose presence changes */
    AgentTable(Tree tree, Consumer<String> onChange) {
        this.rows = new SideTable<>(tree, Header.SIGHTINGS_FIELD_NUMBER, Sighting.class);
        this.onChange = onChange;
    }

    public long size() {
        return rows.size();
    }

    public CallFacts callFacts(String path) {
        Sighting row = row(path);
        return new CallFacts(row.getUnrecorded(), row.getRetried(), row.getIsLasting(), row.getEffects());
    }

    SideTable<?> table() {
        return rows;
    }

    public boolean has(String path) {
        return rows.get(TargetKeys.key(path)) != null;
    }

    public Presence presence(String path) {
        Sighting row = row(path);
        return row.getIsAbsent()
                ? Presence.ABSENT
                : row.getReturned() == NEVER ? Presence.PRESENT : Presence.JUST_RETURNED;
    }

    public @Nullable Instant lastSeen(String path) {
        long seen = row(path).getSeen();
        return seen == NEVER ? null : CommitObject.instant(seen);
    }

    public Stream<String> absent() {
        return rows.all().filter(Sighting::getIsAbsent).map(AgentTable::path);
    }

    /** Returns the targets that are not absent yet, although their agents have been silent for long enough. */
    public Stream<String> silent(long now) {
        return rows.all()
                .filter(row -> !row.getIsAbsent() && now - row.getSeen() >= ABSENCE_MICROS)
                .map(AgentTable::path);
    }

    /** Passes on the targets whose {@link AwaitedRequest} differs from that in an earlier table. */
    public void changesSince(@Nullable AgentTable earlier, BiConsumer<String, AwaitedRequest> changes) {
        rows.changesSince(earlier == null ? null : earlier.rows, (old, row) -> {
            if (awaited(old) != awaited(row)) {
                changes.accept(path(row == null ? Objects.requireNonNull(old) : row), awaited(row));
            }
        });
    }

    private static AwaitedRequest awaited(@Nullable Sighting row) {
        if (row != null && row.getIsSummoned()) {
            return AwaitedRequest.NEW_REQUEST;
        }
        return row != null && row.getIsAbsent() ? AwaitedRequest.ANY_REQUEST : AwaitedRequest.NOTHING;
    }

    /**
     * Notes a request of an agent. That ends its absence, unless a health probe waits for a newer request.
     *
     * @param isNew whether the request has just begun. One that has been open for a while does not answer a health probe, since a dead host
     *     leaves its connection open
     */
    public void seen(String path, long time, boolean isNew) {
        Sighting old = row(path);
        Sighting.Builder next = old.toBuilder().setSeen(Math.max(old.getSeen(), time));
        boolean isProbed = old.getIsSummoned();
        if (isNew || !isProbed) {
            // An agent that comes back, unlike one that asks for the first time, counts as just returned until it makes
            // a request at least 90 seconds later.
            boolean comesBack = old.getIsAbsent() && old.getSeen() != NEVER;
            long returned = comesBack ? time : old.getReturned();
            next.clearIsSummoned().clearIsAbsent().setReturned(time - returned >= ABSENCE_MICROS ? NEVER : returned);
        }
        put(path, next);
    }

    public void markAbsent(String path) {
        put(path, row(path).toBuilder().setIsAbsent(true));
    }

    /** Begins a health probe, which only a new request of the agent ends. */
    public void requestProbe(String path) {
        put(path, row(path).toBuilder().setIsSummoned(true));
    }

    /** Sets {@link CallFacts#unrecordedUpTo}. */
    public void noteUnrecordedCalls(String path, long number) {
        put(path, row(path).toBuilder().setUnrecorded(number));
    }

    /** Sets {@link CallFacts#retriedAfter}. */
    public void noteRetry(String path, long number) {
        put(path, row(path).toBuilder().setRetried(number));
    }

    public void endRetry(String path) {
        noteRetry(path, 0);
    }

    /** Notes whether the agent that fetches a call will remember it, and what it does with it. */
    public void noteFetch(String path, boolean isLasting, int effects) {
        Sighting known = row(path);
        if (known.getIsLasting() != isLasting || known.getEffects() != effects) {
            put(path, known.toBuilder().setIsLasting(isLasting).setEffects(effects));
        }
    }

    /** Forgets whether the last call has written a file or run a program, so that the agent may now do less. */
    public void forgetEffects(String path) {
        noteFetch(path, row(path).getIsLasting(), 0);
    }

    void remove(String path) {
        rows.putUnchecked(TargetKeys.key(path), null);
    }

    private void put(String path, Sighting.Builder row) {
        Presence before = presence(path);
        String key = TargetKeys.key(path);
        rows.putUnchecked(
                key, row.setKey(key).setPath(TargetKeys.longPath(path)).build());
        if (presence(path) != before) {
            onChange.accept(path);
        }
    }

    /** Returns the row of a target, or an empty one. */
    private Sighting row(String path) {
        return Objects.requireNonNullElse(rows.get(TargetKeys.key(path)), Sighting.getDefaultInstance());
    }

    private static String path(Sighting row) {
        return TargetKeys.path(row.getKey(), row.getPath());
    }
}
