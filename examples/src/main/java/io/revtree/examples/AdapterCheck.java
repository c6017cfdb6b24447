package io.revtree.examples;

import io.revtree.ChangeKind;
import io.revtree.CommitCheck;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.FoundNode;
import io.revtree.ProposedCommit;
import io.revtree.Violations;
import io.revtree.examples.access.Device;
import java.util.stream.Stream;

/**
 * Check of the example network: the adapter that a device names exists. It reads only the changed devices, unless the
 * commit removes an adapter.
 */
public final class AdapterCheck implements CommitCheck {

    @Override
    public void check(ProposedCommit commit, Violations out) {
        boolean removesAdapter = commit.diff().changes("/adapters/*").stream()
                .map(ConfigChange::kind)
                .anyMatch(ChangeKind.REMOVE::equals);
        Stream<FoundNode> devices =
                removesAdapter ? commit.after().find("/devices/*") : commit.changed("/devices/*").stream();
        devices.forEach(node -> {
            String adapter = ((Device) node.message()).getAdapter();
            if (!adapter.isEmpty() && !commit.after().exists(ConfigPath.format("/adapters/{}", adapter))) {
                out.add(node.path(), "adapter", "known-adapter", "there is no adapter '" + adapter + "'");
            }
        });
    }
}
