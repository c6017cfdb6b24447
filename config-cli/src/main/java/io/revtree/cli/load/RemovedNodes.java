package io.revtree.cli.load;

import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigException;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.Outcome;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.text.Text;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.function.UnaryOperator;

/** The note on the nodes that an import has removed. An outdated file lacks the newer ones, and a reconciler then wipes their devices. */
final class RemovedNodes {
    /** The number of changes that are read, so that a large import does not read itself again. */
    private static final int CHANGES_MAX = 2_000;

    private RemovedNodes() {}

    /** Returns one line if a commit that has landed removes nodes. A dry run and a review show their changes anyway. */
    static List<String> notes(Outcome outcome, String place, TreeService service, UnaryOperator<String> nextCommand) {
        Commit commit = outcome.commit();
        if (commit == null || outcome.proposal() != null) {
            return List.of();
        }
        List<ConfigChange> changes;
        try {
            changes = isEmpty(service.at(commit.id() + "~1"), place)
                    ? List.of()
                    : service.summary(commit, null, CHANGES_MAX);
        } catch (ConfigException | StoreException e) {
            return List.of(); // the commit must not appear to fail
        }
        List<String> paths = changes.stream()
                .filter(change -> change.kind() == ChangeKind.REMOVE)
                .map(ConfigChange::path)
                .sorted()
                .toList();
        return paths.isEmpty()
                ? List.of()
                : List.of("removed " + (changes.size() == CHANGES_MAX ? "at least " : "")
                        + Text.count(paths.size(), "node", "nodes")
                        + " that the input lacks (" + Text.plain(paths.get(0)) + (paths.size() > 1 ? " and others" : "")
                        + "); to take the import back, run "
                        + nextCommand.apply("revert " + commit.id()));
    }

    /** Returns whether a place has no nodes below it, so that a first import can remove none. */
    private static boolean isEmpty(TreeState state, String path) {
        if (!state.exists(path)) {
            return true;
        }
        TypedPath place = state.place(path);
        return place.isContainer()
                ? state.count(path) == 0
                : PathDeclaration.of(state.schema(), place.path()).children().stream()
                        .allMatch(child -> {
                            String below = place.path().field(child.name()).toString();
                            return child.isContainer() ? state.count(below) == 0 : !state.exists(below);
                        });
    }
}
