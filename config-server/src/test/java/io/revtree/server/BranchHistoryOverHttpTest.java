package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.revtree.Commit;
import io.revtree.ConfigBranch;
import io.revtree.examples.access.Device;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Blame and diff tell the work of a branch from that of the branch that it is merged into. */
class BranchHistoryOverHttpTest {

    private final ServedNetwork network = new ServedNetwork();
    private final Commit fork = network.root.head().commit();
    private final ConfigBranch lab = network.root.branch("lab", "main");
    private final Commit ofLab = setVlan(lab, "olt-01", 300);
    private final Commit ofMain = setVlan(network.root, "olt-02", 12);

    @AfterEach
    void close() {
        network.close();
    }

    private static Commit setVlan(ConfigBranch branch, String id, int vlan) {
        branch.update(
                "/devices/" + id, Device.newBuilder().setId(id).setVlan(vlan).build());
        return branch.head().commit();
    }

    private static String id(JsonObject owner, String member) {
        return owner.getAsJsonObject(member).get("id").getAsString();
    }

    private String blamed(String query, String field) {
        return id(json(network.get("/v1/blame?" + query)).getAsJsonObject("fields"), field);
    }

    @Test
    void blameAlongFirstParentsNamesTheMergeThatBroughtAValue() {
        Commit merge = network.root.merge("lab");

        assertThat(blamed("path=/devices/olt-01", "vlan")).isEqualTo(ofLab.id().toString());
        assertThat(blamed("path=/devices/olt-01&first_parent", "vlan"))
                .isEqualTo(merge.id().toString());
        assertThat(blamed("path=/devices/olt-01&first_parent", "id"))
                .isEqualTo(fork.id().toString());
        assertThat(blamed("path=/devices/olt-02&first_parent", "vlan"))
                .isEqualTo(ofMain.id().toString());
    }

    @Test
    void aDiffFromTheMergeBaseHasOnlyTheChangesOfTheBranch() {
        JsonObject diff = json(network.get("/v1/diff?from=main&to=lab&merge_base"));

        assertThat(diff.get("changes").toString()).contains("olt-01").doesNotContain("olt-02");
        assertThat(id(diff, "merge_base")).isEqualTo(fork.id().toString());
    }

    @Test
    void aMergedBranchHasNoChangesLeft() {
        Commit _ = network.root.merge("lab");

        JsonObject diff = json(network.get("/v1/diff?from=main&to=lab&merge_base"));

        assertThat(diff.getAsJsonArray("changes")).isEmpty();
        assertThat(id(diff, "merge_base")).isEqualTo(ofLab.id().toString());
    }
}
