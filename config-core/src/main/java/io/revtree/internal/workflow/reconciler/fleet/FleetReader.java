package io.revtree.internal.workflow.reconciler.fleet;

import io.revtree.internal.bridge.Fleet;
import io.revtree.internal.bridge.FleetQuery;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.report.LedgerReport;
import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The source of the {@link Fleet} of an open tree. It keeps its last results, since the web interface asks again and again. Thread-safe. */
public final class FleetReader {

    private static final int KEPT_MAX = 32;

    /**
     * The share of one reconciler, as one caller sees it.
     *
     * @param pending the states of the targets that are not applied; the same object for as long as the report is valid
     */
    public record Part(
            TargetPattern pattern, CommitState head, VisibleTargets visible, Map<String, Fleet.State> pending) {

        /** Returns the share of a report, given whether an instance is alive. Throws if the reconciler cannot work. */
        public static Part of(LedgerReport report, boolean hasInstance) {
            return new Part(
                    TargetPattern.parse(report.records().settings().pattern()),
                    report.head(),
                    report.visible(),
                    report.targets().pending(hasInstance));
        }
    }

    private record Question(
            String branch, VisibleTargets visible, @Nullable String by) {}

    private record Known(List<Part> parts, FleetCensus census) {

        @SuppressWarnings("ReferenceEquality") // comparing the maps would cost as much as counting them
        boolean isFor(List<Part> others) {
            return parts.size() == others.size()
                    && IntStream.range(0, parts.size()).allMatch(i -> parts.get(i).pending == others.get(i).pending);
        }
    }

    private final Map<Question, Slot> slots = new ConcurrentHashMap<>();

    /**
     * Returns a page of the fleet.
     *
     * @param parts the reconcilers of the query's branch
     * @param readable the nodes that the caller may read
     */
    public Fleet read(FleetQuery query, List<Part> parts, NodeSet readable) {
        if (parts.isEmpty()) {
            return Fleet.EMPTY;
        }
        // A commit can land between the reports of two reconcilers.
        Part newest = Collections.max(
                parts, Comparator.comparingLong(part -> part.head.commit().sequence()));
        Question question = new Question(query.branch(), newest.visible, query.by());
        if (slots.size() >= KEPT_MAX && !slots.containsKey(question)) {
            slots.clear();
        }
        FleetCensus census =
                slots.computeIfAbsent(question, _ -> new Slot()).census(parts, newest, readable, query.by());
        String group = query.group();
        return group == null ? census.page(query.offset()) : census.page(group, query.offset());
    }

    /** The last answer to one question. Callers who ask it at the same time wait for one count. */
    private static final class Slot {

        /** It has the path of each target, so it must give way when memory is short. */
        private SoftReference<@Nullable Known> known = new SoftReference<>(null);

        synchronized FleetCensus census(List<Part> parts, Part newest, NodeSet readable, @Nullable String by) {
            Known last = known.get();
            if (last != null && last.isFor(parts)) {
                return last.census;
            }
            List<TargetPattern> patterns =
                    parts.stream().map(Part::pattern).distinct().toList();
            TargetGroups groups = last != null && last.census.groups().isFor(newest.head, patterns)
                    ? last.census.groups()
                    : new TargetGroups(newest.head, patterns, readable, newest.visible, by);
            FleetCensus census = new FleetCensus(groups, parts);
            known = new SoftReference<>(new Known(parts, census));
            return census;
        }
    }
}
