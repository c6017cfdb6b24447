package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Result;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The search for calls that were made before the options named a read. Their devices lack its values, and no later change of it would make
 * them due.
 */
final class NewReads {

    private final CommitState head;
    private final DeclaredReads reads;
    private final Set<ConfigPath> places;

    private NewReads(CommitState head, DeclaredReads reads) {
        this.head = head;
        this.reads = reads;
        this.places = places(reads.paths());
    }

    /** Makes those targets due, once for each change of the reads, which are null for a driver that chooses its own. */
    static void repeatCalls(LedgerEdit edit, @Nullable DeclaredReads reads) {
        LedgerRecords records = edit.records();
        Header.Builder header = records.header();
        if (reads == null) {
            header.clearReads();
            return;
        } else if (header.hasReads() && header.getReads().equals(reads.stored())) {
            return;
        }
        header.setReads(reads.stored());
        NewReads search = new NewReads(edit.head(), reads);
        edit.repeatCalls(search::lacksRead, search::runsWithoutRead);
    }

    private boolean lacksRead(Result last) {
        List<Read> made = last.getReadsList().stream()
                .map(read -> new Read(read.getRead()))
                .toList();
        Set<ConfigPath> paths = made.stream().map(Read::path).collect(Collectors.toSet());
        // Release 0.3 has recorded only the nodes that a target refers to, and not their listing.
        boolean hadReferences = !reads.hasReferences()
                || made.stream().anyMatch(Read::isOfReferences)
                || head.unlessDamaged(
                        () -> paths.containsAll(places(head.referredBy(ConfigPath.parse(LedgerRecords.path(last))))), false);
        return !isCoveredBy(paths, hadReferences);
    }

    private boolean runsWithoutRead(TargetState row) {
        if (!(row.call() instanceof CallState.Running open)) {
            return false;
        }
        CallState.Fetched given = open.fetched();
        return given == null
                ? !isCoveredBy(Set.of(), false)
                : !isCoveredBy(places(given.reads()), given.readsReferences());
    }

    private boolean isCoveredBy(Collection<ConfigPath> made, boolean hadReferences) {
        return made.containsAll(places) && (hadReferences || !reads.hasReferences());
    }

    private Set<ConfigPath> places(List<String> paths) {
        NodeType root = head.tree().context().rootType();
        return paths.stream()
                .map(path -> Read.content(path, -1).canonical(root, root).path())
                .collect(Collectors.toSet());
    }
}
