package io.revtree.reconciler.internal.agent;

import io.revtree.ConfigException;
import io.revtree.internal.workflow.reconciler.edit.AgentEdit;
import io.revtree.internal.workflow.reconciler.edit.StatementCheck;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import io.revtree.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The statements of the agents that wait at one server. Each is compared with the server's mirror of the records, so only a difference
 * costs a transaction. A statement that is dropped here comes again with the agent's next request. Thread-safe.
 */
final class PendingStatements {
    private record Stated(WaitingAgent agent, String path, boolean hasSecondAgent) {}

    private final Ledger ledger;
    private final WaitingRoom room;
    private final Queue<Stated> differing = new LinkedBlockingQueue<>();
    private volatile @Nullable LedgerSnapshot known;

    PendingStatements(Ledger ledger, WaitingRoom room) {
        this.ledger = ledger;
        this.room = room;
    }

    void update(LedgerSnapshot snapshot) {
        known = snapshot;
    }

    /** Notes the request of an agent that is in the room, and returns whether it may need a transaction. */
    boolean asked(WaitingAgent agent, boolean hasSecondAgent) {
        String path = agent.statedTarget();
        if (path == null) {
            return false;
        }
        LedgerSnapshot mirror = known;
        Stated stated = new Stated(agent, path, hasSecondAgent);
        return (mirror == null || find(mirror, stated) != null) && differing.add(stated);
    }

    boolean hasEdits() {
        return known != null && !differing.isEmpty();
    }

    /** Returns the edits for the next transaction. */
    List<Consumer<AgentEdit>> takeEdits() {
        LedgerSnapshot mirror = known;
        List<Consumer<AgentEdit>> edits = new ArrayList<>();
        for (int left = differing.size(); mirror != null && left > 0; left--) {
            Stated next = differing.remove();
            StatementCheck.Finding finding = find(mirror, next);
            if (finding != null && isWaiting(next.agent, next.path)) {
                edits.add(edit -> edit.statements().record(finding, () -> next.agent.targetsIn(edit)));
                edits.add(edit -> edit.seen(next.path, ledger.clock().instant(), false));
            }
        }
        return edits;
    }

    /** A mirror that cannot be read must not fail the round that replaces it. */
    private StatementCheck.@Nullable Finding find(LedgerSnapshot mirror, Stated stated) {
        try {
            return ledger.check(mirror, stated.path, stated.agent.statement, stated.hasSecondAgent);
        } catch (ConfigException | StoreException e) {
            return null;
        }
    }

    /** An agent that has left may have got a newer call elsewhere. Its request must not end while its connection is tested. */
    private boolean isWaiting(WaitingAgent agent, String path) {
        if (!room.remove(agent)) {
            return false;
        }
        boolean isPresent = agent.isPresentFor(path);
        if (isPresent) {
            room.enter(agent);
        } else {
            agent.answer.accept(null);
        }
        return isPresent;
    }
}
