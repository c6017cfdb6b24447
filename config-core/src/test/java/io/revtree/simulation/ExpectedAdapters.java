package io.revtree.simulation;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigView;
import io.revtree.sample.Adapter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Model of the content of one branch: the result of all changes so far, in their order, without those that were taken back. The
 * product works backwards from the head, so the two have no logic in common.
 */
final class ExpectedAdapters {

    static final List<String> FIELDS = List.of("vendor", "version");

    /** The change of one node by one commit. A node is the list of its {@link #FIELDS}; null if it does not exist. */
    private record Change(
            CommitId commit,
            String node,
            @Nullable List<String> before,
            @Nullable List<String> after) {
        boolean isEdit() {
            return before != null && after != null;
        }

        boolean sets(int field) {
            return before != null && after != null && !before.get(field).equals(after.get(field));
        }
    }

    private final Consumer<Situation> reached;
    private final List<Change> changes = new ArrayList<>();
    private final Set<CommitId> takenBack = new HashSet<>();
    private Map<String, List<String>> nodes = Map.of();

    ExpectedAdapters(Consumer<Situation> reached) {
        this.reached = reached;
    }

    static Map<String, List<String>> nodesOf(ConfigView view) {
        Map<String, List<String>> nodes = new TreeMap<>();
        for (Adapter adapter : view.list("/adapters", Adapter.class)) {
            nodes.put(adapter.getId(), List.of(adapter.getVendor(), adapter.getVersion()));
        }
        return nodes;
    }

    /** Notes an ordinary commit, and returns whether it changed anything. */
    boolean changed(CommitId commit, Map<String, List<String>> next) {
        int known = changes.size();
        Set<String> names = new TreeSet<>(nodes.keySet());
        names.addAll(next.keySet());
        for (String name : names) {
            if (!Objects.equals(nodes.get(name), next.get(name))) {
                changes.add(new Change(commit, name, nodes.get(name), next.get(name)));
            }
        }
        nodes = next;
        return changes.size() > known;
    }

    /** Returns whether a state has other fields than the present one in a node that both have. */
    boolean isEditedIn(Map<String, List<String>> next, String node) {
        return nodes.containsKey(node)
                && next.containsKey(node)
                && !nodes.get(node).equals(next.get(node));
    }

    /** Checks the state and the message of the commit that takes another one back. */
    void tookBack(CommitId original, Commit commit, Map<String, List<String>> next) {
        takenBack.add(original);
        Map<String, List<Set<String>>> expected = replay();
        boolean fits = expected.keySet().equals(next.keySet());
        for (var node : next.entrySet()) {
            for (int field = 0; fits && field < FIELDS.size(); field++) {
                Set<String> allowed =
                        Objects.requireNonNull(expected.get(node.getKey())).get(field);
                fits = allowed.contains(node.getValue().get(field));
                if (allowed.size() > 1) {
                    DeadlineExemption.KEPT_NODE.use();
                }
            }
        }
        DeadlineModel.check(fits, "taking back " + original + " gives " + next + " instead of " + expected);
        for (int i = 0; i < changes.size(); i++) {
            if (changes.get(i).commit().equals(original)) {
                review(
                        changes.get(i),
                        changes.subList(i + 1, changes.size()),
                        commit,
                        next.get(changes.get(i).node()));
            }
        }
        nodes = next;
    }

    /** Returns the values that each field of each node may have. */
    private Map<String, List<Set<String>>> replay() {
        Map<String, List<Set<String>>> expected = new TreeMap<>();
        Map<String, List<String>> lastAdded = new TreeMap<>();
        for (Change change : changes) {
            List<String> after = change.after();
            if (change.before() == null) {
                lastAdded.put(change.node(), after);
            }
            if (takenBack.contains(change.commit())) {
                continue;
            }
            if (after == null) {
                expected.remove(change.node());
                continue;
            }
            // An edit keeps a node whose addition was taken back. The rules leave open whether its other fields stay
            // too.
            List<Set<String>> fields = expected.computeIfAbsent(
                    change.node(),
                    node -> new ArrayList<>(Objects.requireNonNull(lastAdded.get(node)).stream()
                            .<Set<String>>map(added -> new TreeSet<>(List.of("", added)))
                            .toList()));
            for (int field = 0; field < FIELDS.size(); field++) {
                if (change.before() == null || change.sets(field)) {
                    fields.set(field, Set.of(after.get(field)));
                }
            }
        }
        return expected;
    }

    /** Returns whether an edit gives a field a value that it never had. An old one may be that of the way back, and needs no mention. */
    private boolean isNew(Change edit, int field) {
        String value = Objects.requireNonNull(edit.after()).get(field);
        return changes.subList(0, changes.indexOf(edit)).stream()
                .filter(change -> change.node().equals(edit.node()))
                .map(Change::after)
                .noneMatch(node -> node != null && node.get(field).equals(value));
    }

    /** Notes which situation the return of one change was, and checks that the message lists the fields that stay. */
    private void review(Change change, List<Change> later, Commit commit, @Nullable List<String> result) {
        List<String> before = change.before();
        List<String> after = change.after();
        List<Change> over = later.stream()
                .filter(other -> other.node().equals(change.node()) && !takenBack.contains(other.commit()))
                .toList();
        if (DeadlineExemption.REPLACED_NODE.excuses(!over.stream().allMatch(Change::isEdit))) {
            return;
        }
        if (before == null) {
            reached.accept(result == null ? Situation.ADDED_NODE_WENT : Situation.ADDED_NODE_STAYED_FOR_AN_EDIT);
        } else if (after == null) {
            reached.accept(Situation.REMOVED_NODE_RETURNED);
        } else if (result != null) {
            for (int i = 0; i < FIELDS.size(); i++) {
                int field = i;
                if (!change.sets(field)) {
                    continue;
                }
                Change first = over.stream()
                        .filter(other -> other.sets(field))
                        .findFirst()
                        .orElse(null);
                if (first != null) {
                    reached.accept(
                            result.get(field).equals(after.get(field))
                                    ? Situation.VALUE_SET_AWAY_AND_BACK_STAYED
                                    : Situation.LATER_VALUE_STAYED);
                    boolean isOverwritten =
                            Objects.requireNonNull(first.before()).get(field).equals(after.get(field));
                    DeadlineModel.check(
                            !isOverwritten
                                    || commit.message().contains("/adapters/" + change.node())
                                    || DeadlineExemption.UNLISTED_OLD_VALUE.excuses(
                                            !isNew(change, field) || !isNew(first, field)),
                            "the message does not list that " + FIELDS.get(field) + " of " + change.node() + " stays");
                } else if (!result.get(field).equals(before.get(field))) {
                    reached.accept(Situation.VALUE_WENT_BACK_TWO_STEPS);
                }
            }
        }
    }
}
