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
 * Check of the example network: the port to which a unit is connected exists on its parent. No rule can say that, because the container
 * of the port depends on a value. The check reads only the changed devices, unless the commit removes a port.
 */
public final class ParentPortCheck implements CommitCheck {

    @Override
    public void check(ProposedCommit commit, Violations out) {
        boolean removesPort = commit.diff().changes("/devices/*/ports/*").stream()
                .map(ConfigChange::kind)
                .anyMatch(ChangeKind.REMOVE::equals);
        Stream<FoundNode> devices =
                removesPort ? commit.after().find("/devices/*") : commit.changed("/devices/*").stream();
        devices.forEach(node -> {
            Device device = (Device) node.message();
            String parent = device.getParentId();
            long port = Integer.toUnsignedLong(device.getParentPortNo());
            if (!parent.isEmpty() && !commit.after().exists(ConfigPath.format("/devices/{}/ports/{}", parent, port))) {
                out.add(node.path(), "parent_port_no", "parent-port", parent + " has no port " + port);
            }
        });
    }
}
