package io.revtree.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.examples.access.Action;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Flow;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the rules of the example network. */
class NetworkRulesTest {

    private static final Network NETWORK = Inventory.network();

    private static final Device INVALID = Device.newBuilder()
            .setId("x")
            .setAdapter("onu-g5")
            .setSerialNumber(NETWORK.getDevices(0).getSerialNumber())
            .setMacAddress("02-00")
            .setParentPortNo(1)
            .setVlan(5000)
            .addFlows(Flow.newBuilder().setId(1).addActions(Action.newBuilder().setPushVlan(0)))
            .build();

    @AutoClose
    private final KvStore store = KvStores.open("memory:");

    private List<Violation> violations(Schema schema) {
        try (ConfigRoot root = ConfigRoot.builder(store, schema).create(NETWORK)) {
            return root.prepare(tx -> tx.add("/devices", INVALID)).preview().violations();
        }
    }

    @Test
    void theInventorySatisfiesTheRulesAndEachKindOfRuleRefuses() {
        assertThat(violations(Inventory.schemaWithRules()))
                .extracting(Violation::path, Violation::field, Violation::rule)
                .containsExactlyInAnyOrder(
                        tuple("/devices/x", "", "device.parent"),
                        tuple("/devices/x", "adapter", "refers_to"),
                        tuple("/devices/x", "serial_number", "unique"),
                        tuple("/devices/x", "mac_address", "string.pattern"),
                        tuple("/devices/x", "vlan", "uint32.lte"),
                        tuple("/devices/x/flows/1", "actions[0].push_vlan", "uint32.gte_lte"));
    }

    @Test
    void theFileAloneSwitchesNoRulesOn() {
        assertThat(violations(Schema.of(NETWORK))).isEmpty();
    }
}
