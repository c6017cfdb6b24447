package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.ConfigException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The advice to a start that relies on stored options or nodes which are not there, as after a forget, a restore or a typing error. */
final class StartAdvice {
    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.reconciler.Reconciler.safeguards");

    private StartAdvice() {}

    /** @param stored the records before this start; null for a new reconciler */
    static void log(Ledger ledger, @Nullable LedgerRecords stored, InstanceOptions given) {
        String name = ledger.name();
        if ((stored == null || stored.settings().identity().isEmpty()) && !given.decidesIdentity()) {
            LOG.warn(
                    "Reconciler {}: it has NO IDENTITY. If its driver finds a device by a field, give --identity FIELD, or replacing a node wipes its device; otherwise give --identity none",
                    name);
        }
        if (stored == null) {
            Ledger.names(ledger.repository()).stream()
                    .filter(other -> !other.equals(name) && hasSameTargets(ledger, other))
                    .findFirst()
                    .ifPresent(other -> LOG.warn(
                            "Reconciler {} is NEW, and lacks the stored options of {}, which has the same targets;"
                                    + " if the name is a mistake, stop it, and run revtree reconcile --forget {}",
                            name,
                            other,
                            name));
        }
    }

    /** Warns of a mistyped key in the pattern, with which every commit would count as arrived. The node may also be added later. */
    static void logUnmatchedKey(String name, TargetPattern targets, Tree tree) {
        String unmatched;
        try {
            unmatched = targets.unmatchedKey(tree);
        } catch (CorruptObjectException e) {
            return; // damage fails only the targets that need it, and the status reports it
        }
        if (unmatched != null) {
            LOG.warn(
                    "Reconciler {}: no node matches {}, so it has NO TARGETS; if a key is mistyped, stop it, run"
                            + " revtree reconcile --forget {}, and start it with the right pattern",
                    name,
                    unmatched,
                    name);
        }
    }

    private static boolean hasSameTargets(Ledger ledger, String other) {
        try {
            return Ledger.sideBranch(ledger.repository(), other)
                    .read(records ->
                            records != null && LedgerSubject.of(records).equals(ledger.subject()));
        } catch (ConfigException e) {
            return false; // unreadable records of another reconciler must not stop this one
        }
    }
}
