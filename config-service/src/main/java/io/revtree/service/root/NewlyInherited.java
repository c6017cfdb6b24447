package io.revtree.service.root;

import io.revtree.ConfigChange;
import io.revtree.internal.bridge.Heritage;
import io.revtree.service.TreeState;
import io.revtree.service.advice.LayerLookup;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values of layers that a commit lets nodes inherit, as far as its author may read these. */
record NewlyInherited(TreeState before, TreeState after) {

    /** Returns those of some changed nodes and of their first heirs, which stand for all. */
    Stream<Heritage.Offered> by(List<ConfigChange> changes) {
        return changes.stream()
                .filter(change -> change.after() != null)
                .flatMap(change -> withHeirs(change.path()))
                .distinct()
                .flatMap(heir -> {
                    Set<Heritage.Offered> known = inherited(before, heir).collect(Collectors.toSet());
                    return inherited(after, heir).filter(value -> !known.contains(value));
                })
                .distinct();
    }

    private Stream<String> withHeirs(String path) {
        return Stream.concat(
                Stream.of(path), Stream.ofNullable(after.heirs(path)).flatMap(heirs -> heirs.all().paths().stream()));
    }

    private static Stream<Heritage.Offered> inherited(TreeState state, String heir) {
        return Optional.ofNullable(LayerLookup.heritage(state, heir)).stream()
                .flatMap(heritage -> heritage.values().stream())
                .filter(value -> !value.isOverridden());
    }
}
