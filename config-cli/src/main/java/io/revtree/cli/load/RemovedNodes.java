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
import io.revtree.service.request.DiffRequest;
import io.revtree.service.text.Text;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.function.UnaryOperator;

/** The note on the nodes that an import has removed. An outdated file lacks the newer ones, and a reconciler then wipes their devices. */
final class RemovedNodes {
    private long count;
    private String first = "";

    private RemovedNodes() {}

    /** Returns one line if a commit that has landed removes nodes. A dry run and a review show their changes anyway. */
    static List<String> notes(Outcome outcome, String place, TreeService service, UnaryOperator<String> nextCommand) {
        Commit commit = outcome.commit();
        if (commit == null || outcome.proposal() != null) {
            return List.of();
        }
        String parent = commit.id() + "~1";
        RemovedNodes removed = new RemovedNodes();
        try {
            if (!isEmpty(service.at(parent), place)) {
                service.diff(new DiffRequest(parent, commit.id().toString(), place, false))
                        .changes()
                        .forEach(removed::add);
            }
        } catch (ConfigException | StoreException e) {
            return List.of(); // the commit must not appear to fail
        }
        return removed.count == 0
                ? List.of()
                : List.of("removed " + Text.count(removed.count, "node", "nodes") + " that the input lacks ("
                        + Text.plain(removed.first) + (removed.count > 1 ? " and others" : "")
                        + "); to take the import back, run " + nextCommand.apply("revert " + commit.id()));
    }

    private void add(ConfigChange change) {
        if (change.kind() == ChangeKind.REMOVE && count++ == 0) {
            first = change.path();
        }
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
