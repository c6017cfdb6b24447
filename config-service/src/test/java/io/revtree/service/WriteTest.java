package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigChange;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.examples.access.Device;
import io.revtree.internal.proto.json.JsonPart;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writes whose parts no single front end has. The table of scenarios in the shell's module covers those that all share. */
class WriteTest {

    private static final String OLT = "/devices/olt-1";

    private final SmallNetwork network = new SmallNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    private Map<String, String> labelsAfter(Patch patch) {
        network.set(OLT, "labels={\"site\":\"Faro\",\"rack\":\"r1\"}");
        network.write(Write.Edits.of(new Edit.Update(OLT, patch)));
        assertThat(network.device("olt-1").getVlan()).isEqualTo(1);
        return network.device("olt-1").getLabelsMap();
    }

    @Test
    void eachFormOfAPatchKeepsItsMeaning() {
        Device braga = Device.newBuilder().putLabels("site", "Braga").build();
        JsonPart json = JsonPart.parse("the patch", "{\"labels\":{\"site\":\"Braga\"}}", Map.of(), () -> false);

        assertThat(labelsAfter(new Patch.Merge(json))).isEqualTo(Map.of("site", "Braga", "rack", "r1"));
        assertThat(labelsAfter(new Patch.Assigned(List.of("labels.site=Braga"))))
                .isEqualTo(Map.of("site", "Braga", "rack", "r1"));
        assertThat(labelsAfter(new Patch.Fields(braga, List.of("labels")))).isEqualTo(Map.of("site", "Braga"));
        assertThat(labelsAfter(new Patch.Leaves("edit 1", braga, List.of()))).isEqualTo(Map.of("site", "Braga"));
    }

    @Test
    void aWriteThatOthersHaveOvertakenReportsOnlyItsOwnCommit() {
        TreeHead head = network.service.head(null);
        network.set(OLT, "vlan=7");
        Write same = Write.Edits.of(new Edit.Update(OLT, new Patch.Assigned(List.of("vlan=7"))));
        Write other = Write.Edits.of(new Edit.Remove("/devices/olt-3/ports/9"));
        WriteOptions options = new WriteOptions(null, false, null, Choices.NONE, 10, null);

        assertThat(head.write(same, options)).isEqualTo(Outcome.UNCHANGED);
        assertThat(head.write(other, options).changes().shown())
                .extracting(ConfigChange::path)
                .containsExactly("/devices/olt-3/ports/9");
    }

    @Test
    void aReplacedContainerHasExactlyTheNewChildren() {
        network.write(Write.Edits.of(new Edit.PutChildren(
                "/devices",
                List.of(
                        Device.newBuilder().setId("olt-2").setVlan(20).build(),
                        Device.newBuilder().setId("new").build()))));

        assertThat(network.root.list("/devices", Device.class))
                .extracting(Device::getId)
                .containsExactly("new", "olt-2");
        assertThat(network.device("olt-2").getVlan()).isEqualTo(20);
        assertThat(network.device("olt-2").getLabelsMap()).isEmpty();
    }

    @Test
    void twoChildrenWithOneKeyAreRefused() {
        Device twin = Device.newBuilder().setId("olt-2").build();

        assertThatThrownBy(() -> network.write(Write.Edits.of(new Edit.PutChildren("/devices", List.of(twin, twin)))))
                .hasMessageStartingWith("/devices/olt-2: two children have this key");
    }

    @Test
    void aDryRunShowsANodeAsItsDecisionsLeaveIt() {
        String base = network.root.head().commit().id().toString();
        network.set(OLT, "vlan=7", "vendor=theirs");
        Write mine = new Write.Edits(
                List.of(new Edit.Update(OLT, new Patch.Assigned(List.of("vlan=8", "vendor=mine")))), List.of(), base);
        Choices choices = new Choices(
                List.of(),
                List.of(
                        new Choices.Decision(OLT, "vlan", MergeChoice.OURS),
                        new Choices.Decision(OLT, "vendor", MergeChoice.THEIRS)),
                null,
                false);

        Outcome outcome = network.service.head(null).write(mine, new WriteOptions(null, true, null, choices, 10, OLT));

        assertThat(outcome.conflicts()).isEmpty();
        assertThat(outcome.result())
                .isEqualTo(network.root.getDeep(OLT, Device.class).toBuilder()
                        .setVendor("mine")
                        .build());
        assertThat(network.device("olt-1").getVendor()).isEqualTo("theirs");
    }

    @Test
    void anUndoFromAnOutdatedStateDoesNotOverwriteANewerValue() {
        network.set(OLT, "vlan=7");
        TreeHead seen = network.service.head(null);
        network.set(OLT, "vlan=8");

        assertThatThrownBy(() ->
                        seen.write(new Write.Undo(OLT), new WriteOptions(null, false, null, Choices.NONE, 1, null)))
                .isInstanceOf(MergeConflictException.class);
        assertThat(network.device("olt-1").getVlan()).isEqualTo(8);
    }
}
