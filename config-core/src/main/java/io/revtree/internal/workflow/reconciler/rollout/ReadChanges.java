package io.revtree.internal.workflow.reconciler.rollout;

import io.revtree.ConfigPath;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.ResealedAncestors;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadResult;
import io.revtree.internal.workflow.reconciler.plan.Change;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The changes of the nodes that targets read. A fleet shares few of them, so each is computed once. Not thread-safe. */
final class ReadChanges {

    /** The limit on the fields of one node that are changes of their own, since each of its readers stores them. */
    private static final int FIELDS_MAX = 16;

    private static final int KEPT_MAX = 10_000;

    private record Since(ReadResult read, long sequence) {}

    private final Timeline timeline;
    private final CommitState head;
    private final ResealedAncestors ancestors;
    private final Map<Since, List<Change>> known = new HashMap<>();

    ReadChanges(Timeline timeline, ResealedAncestors ancestors) {
        this.timeline = timeline;
        this.head = timeline.head();
        this.ancestors = ancestors;
    }

    /** Returns the change whose value is the whole result of a read. */
    Change of(ReadResult read) {
        ConfigPath node = read.read().path();
        return Change.of(
                Change.Kind.READ,
                (head.isContainer(node.above()) ? node.above() : node).toString(),
                node.toString(),
                read.read().text() + read.digest().toString(StandardCharsets.ISO_8859_1));
    }

    /**
     * Returns that change, and one for each own field of the node that differs from an earlier commit. Suppose a profile's {@code mtu=90} has
     * cut a canary off, and somebody edits the profile's note. The whole profile is then another value, and only the change for the MTU keeps
     * the halt.
     *
     * @param sequence negative for a read that is new to the target
     */
    List<Change> since(long sequence, ReadResult read) {
        if (known.size() >= KEPT_MAX) {
            known.clear();
        }
        return known.computeIfAbsent(new Since(read, sequence), first -> {
            Change whole = of(read);
            Stream<Change> fields = fields(sequence, read.read()).stream()
                    .filter(field -> field.kind() == Change.Kind.FIELD)
                    .limit(FIELDS_MAX)
                    .map(field -> Change.of(
                            Change.Kind.READ,
                            whole.place(),
                            whole.subject(),
                            read.read().text() + field.id()));
            return Stream.concat(Stream.of(whole), fields).toList();
        });
    }

    private List<Change> fields(long sequence, Read read) {
        String node = read.path().toString();
        try {
            CommitState earlier = sequence < 0
                            || head.isContainer(read.path())
                            || read.fieldsIn(head.tree().context().rootType()).isEmpty()
                    ? null
                    : timeline.at(sequence);
            return earlier == null || earlier.era() != head.era() || !earlier.has(node) || !head.has(node)
                    ? List.of()
                    : new PlaceDiff(
                                    head.typeAt(node),
                                    ancestors.stateAt(earlier, node).tree().readOwn(node),
                                    head.tree().readOwn(node))
                            .changes();
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return List.of();
        }
    }
}
