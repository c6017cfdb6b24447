package io.revtree.internal.check.rules;

import io.revtree.ConfigPath;
import io.revtree.Reference;
import io.revtree.Violations;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One state of a tree with its rules, for the questions that users ask of them. Thread-safe.
 *
 * @param rules null for a tree without rules, which has neither violations nor references
 */
public record RuledState(@Nullable TreeRules rules, TypedTree state) {

    /** Reports all violations, in path order. */
    public void check(Violations out) {
        if (rules != null) {
            rules.checkAll(state, violation -> out.add(violation.get()));
        }
    }

    /** Returns the references to a node, to the children of a container, and to all nodes below them. */
    public Stream<Reference> referencesTo(ConfigPath path) {
        state.tree().check(path);
        return rules == null ? Stream.empty() : rules.references().to(state, path);
    }

    /** Returns the references in the own fields of a node; none if it does not exist. */
    public List<Reference> referencesFrom(ConfigPath path) {
        LazyPath place = LazyPath.of(state.tree(), path);
        return rules == null ? List.of() : rules.references().from(state.tree(), place);
    }

    /** Returns this state with the references that nodes inherit, only for {@link #referencesFrom}. */
    public RuledState inheriting() {
        EffectiveTree effective = rules == null ? null : rules.effective(state.tree(), EffectiveTree.Passing.UNCHANGED);
        return effective == null
                ? this
                : new RuledState(rules, new TypedTree(effective.view(state.tree()), state.line()));
    }

    /** Returns the path of the container for each reference that a node can have, by the full name of its field. */
    public SortedMap<String, String> referredContainers(ConfigPath path) {
        LazyPath place = LazyPath.of(state.tree(), path);
        return rules == null ? Collections.emptySortedMap() : rules.references().containers(place);
    }

    /** Returns whether a node is absent although something refers to it. */
    public boolean isMissed(ConfigPath path) {
        return !has(path) && referencesTo(path).findAny().isPresent();
    }

    /** Returns whether a node exists. */
    public boolean has(ConfigPath path) {
        return state.tree().find(path) != null;
    }

    /** Plans the change of a key. */
    public Move moving(ConfigPath from, ConfigPath to) {
        return Move.plan(state, rules == null ? null : rules.references(), from, to);
    }
}
