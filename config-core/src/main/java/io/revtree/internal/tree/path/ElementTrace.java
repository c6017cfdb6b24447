package io.revtree.internal.tree.path;

import io.revtree.ShiftedElementException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The fate of one element of a container without keys through a sequence of states. A position passes to another
 * element whenever one before it is inserted or removed, so a restore must find out whether it is still the same one.
 * Elements have no identity: a changed one counts as the same if no other element moved in that step. Used once.
 */
final class ElementTrace {

    private enum Fate {
        /** The element is at its position, perhaps changed. */
        STAYS,
        /** The element was removed. */
        GONE,
        /** The element is at another position, or nobody can tell. */
        SHIFTED
    }

    private final TreeContext context;
    private final ResolvedPath list;
    private final Key key;

    /** The contents that the element had, by which it is recognized when it comes back. */
    private final Set<BlobId> contents = new HashSet<>();

    /** The states in which the element is at its position. */
    private final List<Node> present = new ArrayList<>();

    private ElementTrace(TreeContext context, ResolvedPath route, int step) {
        this.context = context;
        this.list = route.containerAt(step);
        this.key = Objects.requireNonNull(route.key(step));
    }

    /**
     * Returns the position at which a restore must insert the element of a path; empty unless it was removed.
     *
     * @param states hashed roots, from the one to restore to the present one
     * @throws ShiftedElementException if an element on the path may be another one in the two states
     */
    static OptionalInt gap(TreeContext context, ResolvedPath route, List<Node> states) {
        for (int step = 0; step < route.length(); step++) {
            if (route.field(step).form() != ChildField.Form.LISTED) {
                continue;
            }
            ElementTrace trace = new ElementTrace(context, route, step);
            if (trace.element(states.get(0)) == null) {
                // The restore removes what is there, which must have been added since.
                List<Node> backwards = new ArrayList<>(states);
                Collections.reverse(backwards);
                if (trace.element(backwards.get(0)) == null || trace.follow(backwards) == Fate.GONE) {
                    return OptionalInt.empty();
                }
                throw trace.shifted(route);
            }
            Fate fate = trace.follow(states);
            if (fate == Fate.GONE && step == route.length() - 1 && route.container() == null) {
                return OptionalInt.of(trace.gap(states));
            }
            if (fate != Fate.STAYS) {
                throw trace.shifted(route);
            }
            states = trace.present;
        }
        return OptionalInt.empty();
    }

    private int gap(List<Node> states) {
        int last = states.lastIndexOf(present.get(present.size() - 1));
        return ListGap.follow(
                states.subList(last, states.size()).stream().map(this::elements).toList(), key.position());
    }

    private ShiftedElementException shifted(ResolvedPath route) {
        return new ShiftedElementException(route.path().toString(), list.path().toString());
    }

    /** Returns the fate in the last state of the element that the first state has. */
    private Fate follow(List<Node> states) {
        Fate fate = Fate.STAYS;
        Node previous = states.get(0);
        for (Node state : states) {
            Node element = element(state);
            if (fate == Fate.STAYS && mayBeTwin(previous, state)) {
                return Fate.SHIFTED;
            }
            if (element != null && contents.contains(element.id())) {
                fate = Fate.STAYS;
            } else if (fate == Fate.STAYS) {
                fate = step(elements(previous), elements(state));
            }
            if (fate == Fate.STAYS) {
                contents.add(Objects.requireNonNull(element).id());
                present.add(state);
            }
            previous = state;
        }
        boolean isBackElsewhere = fate == Fate.GONE && copies(previous) >= copies(states.get(0));
        return isBackElsewhere ? Fate.SHIFTED : fate;
    }

    /** Returns whether the element or its equal successor was removed, and nobody can tell which. */
    private boolean mayBeTwin(Node before, Node after) {
        Container was = elements(before);
        if (elements(after).size() >= was.size()) {
            return false;
        }
        Node successor = was.get(Key.ofPosition(key.position() + 1));
        return successor != null && contents.contains(successor.id()) && copies(after) < copies(before);
    }

    /** Returns what one change of the container did to the element. */
    private Fate step(Container before, Container after) {
        Set<Integer> changed = new HashSet<>();
        List<BlobId> left = new ArrayList<>();
        List<BlobId> right = new ArrayList<>();
        Container.differences(before, after).forEachRemaining(difference -> {
            changed.add(difference.key().position());
            addId(difference.left(), left);
            addId(difference.right(), right);
        });
        int position = key.position();
        if (!changed.contains(position)) {
            return Fate.STAYS;
        }
        // If the length changed, only an untouched element shows that this happened behind the position.
        int shared = (int) Math.min(before.size(), after.size());
        boolean isAligned = before.size() == after.size()
                || shared == 0
                || IntStream.range(Math.min(position, shared - 1), shared).anyMatch(at -> !changed.contains(at));
        if (isAligned && Collections.disjoint(new HashSet<>(left), right)) {
            return position < after.size() ? Fate.STAYS : Fate.GONE;
        }
        Map<BlobId, Integer> lost = new HashMap<>();
        left.forEach(id -> lost.merge(id, 1, Integer::sum));
        right.forEach(id -> lost.merge(id, -1, Integer::sum));
        boolean onlyRemoves = lost.values().stream().allMatch(count -> count >= 0);
        BlobId own = Objects.requireNonNull(before.get(key)).id();
        return onlyRemoves && lost.getOrDefault(own, 0) > 0 ? Fate.GONE : Fate.SHIFTED;
    }

    private static void addId(@Nullable Node node, List<BlobId> ids) {
        if (node != null) {
            ids.add(node.id());
        }
    }

    /** Counts the elements of a state that have one of the traced element's contents. */
    private long copies(Node state) {
        List<BlobId> ids = new ArrayList<>();
        elements(state)
                .entries(null)
                .forEachRemaining(entry -> ids.add(entry.value().id()));
        return ids.stream().filter(contents::contains).count();
    }

    private @Nullable Node element(Node state) {
        return elements(state).get(key);
    }

    private Container elements(Node state) {
        Node owner = list.find(state);
        return owner == null ? context.empty(list.toContainer()) : owner.containerOrEmpty(list.toContainer());
    }
}
