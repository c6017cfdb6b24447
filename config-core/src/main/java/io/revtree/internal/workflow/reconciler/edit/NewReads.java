package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadResult;
import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The test for calls that were made before a {@code --read} or {@code --refs} was added. Their devices lack the values of that read, and since
 * the read is not recorded, no later edit of these values would make them due.
 */
final class NewReads {

    private final CommitState head;
    private final DeclaredReads reads;
    private final Set<ConfigPath> places;

    NewReads(CommitState head, DeclaredReads reads) {
        this.head = head;
        this.reads = reads;
        this.places = places(reads.paths());
    }

    boolean lacksRead(CallResult last) {
        List<Read> made = last.input().reads().stream().map(ReadResult::read).toList();
        Set<ConfigPath> paths = made.stream().map(Read::path).collect(Collectors.toSet());
        // Release 0.3 has recorded only the nodes that a target refers to, and not their listing.
        boolean hadReferences = !reads.hasReferences()
                || made.stream().anyMatch(Read::isOfReferences)
                || head.unlessDamaged(
                        () -> paths.containsAll(places(head.referredBy(ConfigPath.parse(last.path())))), false);
        return !isCoveredBy(paths, hadReferences);
    }

    /** Returns whether a running call lacks a read. Only the reads of an agent's call are known before it ends. */
    boolean runsWithoutRead(TargetState row) {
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
