package io.revtree.internal.workflow.reconciler.remedy;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.rollout.PlaceDiff;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commits that have changed the input of one target: its node, or the result of a read. Not thread-safe. */
final class InputHistory {

    /** The limit on the commits that one search finds. */
    private static final int STEPS_MAX = 100;

    private static final int RECENT_MAX = 12;

    /** The name of a whole node or read, which is compared as one value if its fields cannot be. */
    private static final String WHOLE = "";

    private record Range(long after, long upTo) {}

    /** A field of the target, or of a node that it reads. */
    private record Field(String node, String name) {}

    /** The change of one field by one commit. Null stands for no value. */
    private record FieldEdit(
            long sequence,
            @Nullable Object before,
            @Nullable Object after) {}

    private final Timeline timeline;
    private final String target;
    private final List<Read> reads;

    /** @param last the target's last call, which tells its reads; null for none */
    InputHistory(Timeline timeline, String target, @Nullable CallResult last) {
        this.timeline = timeline;
        this.target = target;
        this.reads = last == null ? List.of() : last.knownReads();
    }

    /** Returns the target's node, the nodes that it reads, and the layers of both. */
    List<ConfigPath> sources() {
        return Stream.concat(Stream.of(ConfigPath.parse(target)), reads.stream().map(Read::path))
                .flatMap(path -> Stream.concat(
                        Stream.of(path),
                        timeline.head()
                                .heirsWithin(path)
                                .flatMap(heir -> heir.layers().stream())
                                .map(layer -> ConfigPath.parse(layer.toString()))))
                .distinct()
                .toList();
    }

    /** Returns the newest commits in a range, the newest first. Two that cancel each other out may both be missed. */
    private Stream<CommitStep> steps(long after, long upTo) {
        Deque<Range> open = new ArrayDeque<>(List.of(new Range(after, upTo)));
        return Stream.generate(() -> bisect(open))
                .takeWhile(Optional::isPresent)
                .limit(STEPS_MAX)
                .map(Optional::orElseThrow)
                .filter(step -> !step.after().commit().isSchemaUpgrade());
    }

    /** Halves the newest of some ranges until a single commit is left. A range whose beginning is pruned may have changed anything. */
    private Optional<CommitStep> bisect(Deque<Range> open) {
        while (!open.isEmpty()) {
            Range range = open.pop();
            CommitState last = range.after < range.upTo ? timeline.at(range.upTo) : null;
            CommitState first = last == null ? null : timeline.at(range.after);
            CommitStep step = first == null || last == null ? null : new CommitStep(first, last);
            boolean mayDiffer = step == null
                    ? last != null
                    : step.changesNode(target) || reads.stream().anyMatch(step::changes);
            if (mayDiffer && range.upTo - range.after > 1) {
                long middle = (range.after + range.upTo) / 2;
                open.push(new Range(range.after, middle));
                open.push(new Range(middle, range.upTo));
            } else if (mayDiffer && step != null) {
                return Optional.of(step);
            }
        }
        return Optional.empty();
    }

    /** Returns the sequences of the commits in a range whose revert removes some changes. */
    Set<Long> causesOf(List<Change> changes, long after, long upTo) {
        Set<String> subjects = changes.stream().map(Change::subject).collect(Collectors.toSet());
        return lasting(steps(after, upTo), subjects::contains);
    }

    /** Returns the sequences of recent commits whose edits the target has at a sequence, without the one that has added it. */
    Set<Long> lastingAt(long sequence) {
        return lasting(
                steps(0, sequence)
                        .limit(RECENT_MAX)
                        .takeWhile(step -> step.before().has(target)),
                subject -> true);
    }

    private Set<Long> lasting(Stream<CommitStep> newestFirst, Predicate<String> subjects) {
        Map<Field, List<FieldEdit>> edits = new HashMap<>();
        newestFirst.forEach(step -> {
            Map<Field, Object> before = values(step.before(), subjects);
            Map<Field, Object> later = values(step.after(), subjects);
            Stream.concat(before.keySet().stream(), later.keySet().stream())
                    .distinct()
                    .filter(field -> !Objects.equals(before.get(field), later.get(field)))
                    .forEach(field -> edits.computeIfAbsent(field, first -> new ArrayList<>())
                            .add(0, new FieldEdit(step.sequence(), before.get(field), later.get(field))));
        });
        return edits.values().stream()
                .flatMap(ofField -> withoutLoops(ofField).stream())
                .map(FieldEdit::sequence)
                .collect(Collectors.toSet());
    }

    /**
     * Drops the edits that lead back to an earlier value, given the oldest first. Suppose commit 5 sets {@code mtu=90}, 6 sets 1500, and 7
     * reverts 6 and a further commit. Only 5 is kept, since the revert of 7 would bring that further commit back.
     */
    private static List<FieldEdit> withoutLoops(List<FieldEdit> edits) {
        List<FieldEdit> kept = new ArrayList<>();
        for (FieldEdit edit : edits) {
            kept.add(edit);
            for (int i = 0; i < kept.size(); i++) {
                if (Objects.equals(kept.get(i).before, edit.after)) {
                    kept.subList(i, kept.size()).clear();
                }
            }
        }
        return kept;
    }

    /** Returns the values in a state, for those fields of the target and those reads that some subjects name. */
    private Map<Field, Object> values(CommitState state, Predicate<String> subjects) {
        Map<Field, Object> values = new HashMap<>();
        fields(state, target).forEach((name, value) -> {
            if (name.equals(WHOLE) || subjects.test(name)) {
                values.put(new Field(target, name), value);
            }
        });
        for (Read read : reads) {
            String node = read.path().toString();
            if (subjects.test(node) && state.isContainer(read.path())) {
                values.put(new Field(read.text(), WHOLE), state.digest(read));
            } else if (subjects.test(node)) {
                fields(state, node).forEach((name, value) -> values.put(new Field(node, name), value));
            }
        }
        return values;
    }

    /** Returns the ids of a node's values by place. The entry {@link #WHOLE} stands for its existence. */
    private static Map<String, Object> fields(CommitState state, String node) {
        return state.unlessUnreadable(
                () -> {
                    Map<String, Object> fields = new HashMap<>();
                    if (state.has(node)) {
                        NodeType type = state.typeAt(node);
                        fields.put(WHOLE, true);
                        fields.putAll(new PlaceDiff(
                                        type,
                                        null,
                                        type.parse(state.content(node).toByteArray()))
                                .changes().stream()
                                        .collect(Collectors.groupingBy(
                                                Change::place, Collectors.mapping(Change::id, Collectors.toSet()))));
                    }
                    return fields;
                },
                Map.of(WHOLE, state.commit().id()));
    }
}
