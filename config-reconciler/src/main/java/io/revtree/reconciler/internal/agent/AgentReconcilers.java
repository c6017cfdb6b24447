package io.revtree.reconciler.internal.agent;

import io.revtree.ConfigRoot;
import io.revtree.FaultKind;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.reconciler.Reconciler;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The reconcilers that one server runs for agents. It finds a new one at its first agent, or within seconds. Thread-safe. */
public final class AgentReconcilers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ConfigRoot root;
    private final Map<String, AgentDispatcher> running = new ConcurrentSkipListMap<>();
    private final Thread searcher = SystemCalls.daemon(this::search, "revtree-agents");
    private volatile boolean isClosed;

    public AgentReconcilers(ConfigRoot root) {
        this.root = root;
    }

    public void start() {
        searcher.start();
    }

    /** Returns a reconciler, or throws {@link ReconcilerException} if there is none for agents. */
    public AgentDispatcher named(String name) {
        AgentDispatcher found = find(name);
        if (found == null) {
            throw new ReconcilerException(
                    FaultKind.NOT_FOUND,
                    "there is no reconciler " + name
                            + " for agents; an admin creates one with revtree reconcile NAME PATTERN --agents");
        }
        return found;
    }

    private @Nullable AgentDispatcher find(String name) {
        if (isClosed) {
            throw stopped();
        }
        AgentDispatcher known = running.get(name);
        if (known != null && !known.isForgotten()) {
            return known;
        } else if (known != null && running.remove(name, known)) {
            known.stop();
        }
        Ledger ledger = Bridge.CORE.ledgerForAgents(root, name);
        AgentSettings settings = ledger == null ? null : ledger.readAgentSettings();
        if (ledger == null || settings == null) {
            return null;
        }
        AgentDispatcher created = new AgentDispatcher(root, ledger, settings);
        AgentDispatcher first = running.putIfAbsent(name, created);
        if (first != null) {
            return first;
        }
        created.start();
        if (isClosed) {
            created.stop();
        }
        return created;
    }

    private void search() {
        while (!isClosed) {
            quietly(() -> Stream.concat(running.keySet().stream(), Bridge.CORE.reconcilerNames(root).stream())
                    .distinct()
                    .forEach(name -> quietly(() -> find(name))));
            SystemCalls.parkNanos(this, SEARCH_NANOS);
        }
    }

    /** The status and the agents are told of the same faults. */
    private static void quietly(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | OutOfMemoryError e) {
            LOG.debug("The reconcilers for agents cannot be read", e);
        }
    }

    static ReconcilerException stopped() {
        return new ReconcilerException(FaultKind.TRY_AGAIN, "the server is stopping; try again");
    }

    /** Dismisses all agents, and releases the leases. Open calls stay open, since any server takes their reports. */
    @Override
    public void close() {
        isClosed = true;
        SystemCalls.unpark(searcher);
        running.values().forEach(AgentDispatcher::stop);
    }
}
