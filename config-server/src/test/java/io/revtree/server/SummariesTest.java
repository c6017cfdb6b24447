package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Port;
import io.revtree.reconciler.Reconciler;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The groups and pages of reviews and dry runs. */
class SummariesTest {

    private final ServedNetwork network;
    private final ConfigBranch work;

    SummariesTest(@TempDir Path folder) {
        Keyring keys = Keyring.generate(folder.resolve("tree.key"));
        Schema schema = Schema.builder(Network.getDefaultInstance())
                .refersTo("access.Device.parent_id", "/devices")
                .secret("access.Device.snmp_community")
                .sealWith(keys.publicKey())
                .build();
        Network tree = Network.newBuilder()
                .setName("north")
                .addDevices(Device.newBuilder()
                        .setId("olt")
                        .addPorts(Port.newBuilder().setPortNo(1)))
                .addDevices(Device.newBuilder().setId("onu-1").setParentId("olt"))
                .addDevices(Device.newBuilder().setId("onu-2").setParentId("olt"))
                .addDevices(Device.newBuilder()
                        .setId("vault")
                        .setSnmpCommunity("hunter-one")
                        .addPorts(Port.newBuilder().setPortNo(1)))
                .build();
        network = new ServedNetwork(
                ServedNetwork.memory(),
                store -> ConfigRoot.builder(store, schema).keyring(keys).create(tree),
                builder -> builder.withoutLogin("anna"));
        work = network.root.branch("work", "main");
    }

    @AfterEach
    void close() {
        network.close();
    }

    private JsonObject post(String path) {
        return ServedNetwork.json(network.send(network.to(path).POST(BodyPublishers.noBody())));
    }

    private JsonObject review(String query) {
        post("/v1/proposals?branch=work&title=look");
        return ServedNetwork.json(network.send(network.to("/v1/proposals/1?" + query)));
    }

    private static Stream<JsonObject> items(JsonObject answer, String object, String list) {
        assertThat(answer.has(object)).as("%s", answer).isTrue();
        return answer.getAsJsonObject(object).getAsJsonArray(list).asList().stream()
                .map(JsonElement::getAsJsonObject);
    }

    private List<String> groups(String query) {
        return items(review("summary=true" + query), "summary", "groups")
                .map(group -> Stream.of(
                                group.get("kind"),
                                group.get("count"),
                                group.getAsJsonObject("change").get("path"),
                                group.get("to"),
                                group.get("references"))
                        .filter(Objects::nonNull)
                        .map(JsonElement::getAsString)
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private Stream<String> paths(String query) {
        return items(review(query), "change", "changes")
                .map(change -> change.get("path").getAsString());
    }

    @Test
    void aMoveIsOneGroupAndNamesItsReconcilers() {
        for (String container : List.of("devices", "adapters")) {
            Reconciler.builder(network.root, container, "/" + container + "/*", Message.class)
                    .start(target -> {})
                    .close();
        }
        work.transactVoid(edit -> edit.move("/devices/olt", "/devices/a"));

        assertThat(groups("")).containsExactly("MOVE 6 /devices/olt /devices/a 2");
        JsonObject dryRun = post("/v1/merge?rev=work&dry_run=true&summary=true&changes=0");
        assertThat(dryRun.get("summary")).isEqualTo(review("summary=true").get("summary"));
        assertThat(dryRun.getAsJsonArray("changes")).isEmpty();
        assertThat(items(review("changes=0"), "change", "reach")
                        .map(each -> each.get("reconciler").getAsString() + " " + each.get("targets") + " "
                                + each.get("moved")))
                .containsExactly("adapters 0 0", "devices 3 1");
        assertThat(dryRun.get("reach"))
                .isEqualTo(review("summary=true").getAsJsonObject("change").get("reach"));
        assertThat(post("/v1/merge?rev=work&summary=true").toString()).contains("give dry_run too");
    }

    @Test
    void noEditHidesInAMove() {
        work.transactVoid(edit -> edit.move("/devices/olt", "/devices/a"));
        work.transactVoid(edit -> edit.move("/devices/vault", "/devices/z"));
        work.transactVoid(edit -> {
            edit.setField("/devices/onu-1", "vlan", 7);
            edit.setField("/devices/onu-2", "parent_id", "z");
            edit.setField("/devices/z", "snmp_community", "hunter-two");
        });

        assertThat(groups(""))
                .containsExactly(
                        "MOVE 4 /devices/olt /devices/a 1",
                        "MOVE 3 /devices/vault /devices/z 0",
                        "UPDATE 1 /devices/onu-1",
                        "UPDATE 1 /devices/onu-2",
                        "UPDATE 1 /devices/z");
    }

    @Test
    void removalsComeFirstAndPagesReachEveryChange() {
        work.transactVoid(edit -> {
            IntStream.range(100, 200)
                    .forEach(i -> edit.add(
                            "/adapters", Adapter.newBuilder().setId("a" + i).build()));
            edit.setField("/devices/olt", "vlan", 7);
            edit.setField("/devices/onu-1", "vlan", 8);
            edit.setField("/devices/onu-2", "vlan", 7);
            edit.remove("/devices/vault");
        });

        assertThat(groups(""))
                .hasSize(100)
                .startsWith(
                        "REMOVE 2 /devices/vault",
                        "UPDATE 2 /devices/olt",
                        "UPDATE 1 /devices/onu-1",
                        "ADD 1 /adapters/a100");
        assertThat(groups("&group_offset=102")).containsExactly("ADD 1 /adapters/a199");
        assertThat(paths("group=1&offset=1")).containsExactly("/devices/onu-2");
        assertThat(paths("offset=103&changes=1")).containsExactly("/devices/vault");
        assertThat(paths("offset=2147483647&changes=all")).isEmpty();
        assertThat(paths("group=103")).isEmpty();
    }
}
