package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigBranch;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Note;
import io.revtree.examples.access.Port;
import io.revtree.server.http.Reply;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client decides the conflicts that it has seen, and no others. */
class ConflictParametersTest {

    private static final String DEVICE = "/devices/olt-01";
    private static final String MINE = "take=theirs:" + DEVICE;

    private final ServedNetwork network = new ServedNetwork();
    private final String base = head();

    @AfterEach
    void close() {
        network.close();
    }

    private String head() {
        return network.root.refresh().commit().id().toString();
    }

    private Device device() {
        return network.root.refresh().get(DEVICE, Device.class);
    }

    private static void set(ConfigBranch branch, int vlan, String model) {
        branch.update(
                DEVICE,
                Device.newBuilder()
                        .setId("olt-01")
                        .setVlan(vlan)
                        .setModel(model)
                        .build());
    }

    private HttpResponse<String> edit(String query) {
        return network.send("POST", "/v1/commits?" + query, Reply.JSON, """
                {"base": "%s", "edits": [{"op": "patch", "path": "%s", "value": {"vlan": 43, "vendor": "Lumen"}}]}
                """.formatted(base, DEVICE));
    }

    private int post(String url) {
        return network.send("POST", url, "", "").statusCode();
    }

    @Test
    void anEditWinsOnlyTheConflictingField() {
        set(network.root, 44, "G5");

        assertThat(edit(MINE + "&onto=" + head()).statusCode()).isEqualTo(201);
        assertThat(device())
                .extracting(Device::getVlan, Device::getModel, Device::getVendor)
                .containsExactly(43, "G5", "Lumen");
    }

    @Test
    void anEditThatGivesWayKeepsItsOtherFields() {
        set(network.root, 44, "G5");

        assertThat(edit("take=ours").statusCode()).isEqualTo(201);
        assertThat(device()).extracting(Device::getVlan, Device::getVendor).containsExactly(44, "Lumen");
    }

    @Test
    void undecidedConflictsArePreviewedAndRefused() {
        set(network.root, 44, "G5");
        String onto = head();

        assertThat(json(edit("dry_run&onto=" + onto)).getAsJsonArray("conflicts"))
                .hasSize(1);
        assertThat(edit("onto=" + onto).statusCode()).isEqualTo(409);
        assertThat(head()).isEqualTo(onto);
    }

    @Test
    void aChoiceDoesNotReplaceALaterValue() {
        set(network.root.branch("lab", "main"), 300, "");
        set(network.root, 44, "");
        String choice = MINE + "&onto=" + head();
        set(network.root, 45, "");

        assertThat(edit(choice).statusCode()).isEqualTo(409);
        assertThat(post("/v1/merge?rev=lab&" + choice)).isEqualTo(409);
        assertThat(device().getVlan()).isEqualTo(45);
        assertThat(post("/v1/merge?rev=lab&" + MINE + "&onto=" + head())).isEqualTo(200);
        assertThat(device().getVlan()).isEqualTo(300);
    }

    @Test
    void aChoiceDoesNotRemoveALaterChild() {
        network.root.branch("lab", "main").remove(DEVICE);
        set(network.root, 44, "");
        String onto = head();
        network.root.add(DEVICE + "/ports", Port.newBuilder().setPortNo(5).build());

        assertThat(post("/v1/merge?rev=lab&" + MINE + "&onto=" + onto)).isEqualTo(409);
    }

    @Test
    void aChoiceDoesNotReplaceALaterList() {
        network.root
                .branch("lab", "main")
                .add("/notes", Note.newBuilder().setText("lab").build());
        network.root.add("/notes", Note.newBuilder().setText("seen").build());
        String onto = head();
        network.root.add("/notes", Note.newBuilder().setText("later").build());

        assertThat(post("/v1/merge?rev=lab&take=theirs&onto=" + onto)).isEqualTo(409);
    }

    @Test
    void aRestoreIsMergedForAClientThatDecidesConflicts() {
        set(network.root, 44, "");
        String restore = "/v1/restore?path=" + DEVICE + "&rev=" + base + "&base=" + head();
        set(network.root, 44, "G5");

        assertThat(post(restore)).isEqualTo(409);
        assertThat(post(restore + "&onto=" + head())).isEqualTo(200);
        assertThat(device()).extracting(Device::getVlan, Device::getModel).containsExactly(7, "G5");
    }

    @Test
    void choicesWithoutABaseAreRefused() {
        HttpResponse<String> refused = network.send("POST", "/v1/commits?" + MINE, Reply.JSON, """
                {"edits": [{"op": "remove", "path": "/devices/olt-01"}]}""");

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("give base too");
        assertThat(post("/v1/restore?path=/&rev=main&take=ours")).isEqualTo(400);
    }
}
