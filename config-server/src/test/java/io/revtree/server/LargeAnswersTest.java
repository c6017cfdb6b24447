package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Port;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.json.UnrevealedJson;
import io.revtree.service.yaml.YamlWriter;
import io.revtree.store.BlobId;
import io.revtree.store.tck.FaultyStore;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.ListRequest;
import io.revtree.v1.TreeProtos.ListResponse;
import io.revtree.v1.TreeProtos.Node;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Answers beyond the memory of a read, which is 3 MiB here, are streamed, cut into pages or refused. */
@Tag("ci")
class LargeAnswersTest {

    private static final String ALL = "/v1/tree?depth=all";
    private static final int DEVICES = 300;

    private final FaultyStore store = FaultyStore.over(ServedNetwork.memory(), 1);
    private final ServedNetwork network;
    private final Message whole;
    private final String admin;

    LargeAnswersTest(@TempDir Path folder) throws IOException {
        try (ConfigRoot root = ServedNetwork.createWithSecrets(store, folder)) {
            Network.Builder large = Network.newBuilder();
            for (int i = 0; i < DEVICES; i++) {
                large.addDevicesBuilder()
                        .setId("d" + i)
                        .setVendor("é".repeat(3_000))
                        .setSnmpCommunity(i < 2 ? "hunter" + i : "")
                        .addPorts(Port.newBuilder().setPortNo(i));
            }
            root.replaceSubtree("/", large.build());
            whole = root.getDeep("/");
        }
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        admin = "Bearer " + tokens.add("ada", Role.ADMIN);
        network = new ServedNetwork(
                store,
                same -> ConfigRoot.builder(same)
                        .keyring(Keyring.read(folder.resolve("tree.key")))
                        .load(),
                builder -> builder.tokens(tokens)
                        .withoutLogin("anna")
                        .keepDeadlines(false)
                        .memory(16 << 20, 60_000));
    }

    @AfterEach
    void close() {
        store.heal();
        network.close();
    }

    @Test
    void aStreamedNodeIsExactInEachForm() {
        JsonCodec codec = new JsonCodec(Network.getDescriptor());
        YamlWriter yaml = new YamlWriter();
        codec.write(whole, false, yaml);

        assertThat(network.get(ALL).body()).isEqualTo(codec.pretty(whole) + "\n");
        HttpResponse<String> asYaml = network.get(ALL + "&format=yaml");
        assertThat(asYaml.body()).isEqualTo(yaml + "\n");
        assertThat(asYaml.headers().firstValue("Content-Length")).isPresent();
        assertThat(ServedNetwork.json(network.send(network.to(ALL).header("Revtree-Values", "binary")))
                        .get("@base64")
                        .getAsString())
                .isEqualTo(Base64.getEncoder().encodeToString(whole.toByteArray()));
    }

    @Test
    void aRevealedStreamNamesASpoiledSecretOnce() {
        try (ConfigRoot keyless = ConfigRoot.load(store, Network.getDefaultInstance())) {
            Device device = keyless.get("/devices/d0", Device.class);
            StringBuilder sealed = new StringBuilder(device.getSnmpCommunity());
            int at = sealed.length() - 8;
            sealed.setCharAt(at, sealed.charAt(at) == 'A' ? 'B' : 'A');
            keyless.update(
                    "/devices/d0",
                    device.toBuilder().setSnmpCommunity(sealed.toString()).build());
        }

        HttpResponse<String> answer =
                network.send(network.to(ALL + "&reveal&format=yaml").header("Authorization", admin));

        assertThat(answer.body()).contains("hunter1").doesNotContain("hunter0");
        assertThat(answer.headers().firstValue(UnrevealedJson.HEADER).orElseThrow())
                .contains("\"count\":1,", "/devices/d0");
    }

    @Test
    void aStreamThatMeetsDamageBreaksOff() {
        // With its tag and length, since the random digits of an earlier device's sealed text can spell the bare key.
        String lastKey = "\n\3" + "d99";
        try (Stream<BlobId> ids = store.scanBlobs()) {
            store.readBlobs(ids.toList()).forEach((id, bytes) -> {
                String text = new String(bytes, StandardCharsets.UTF_8);
                if (text.contains(lastKey) && text.contains("ééé")) {
                    store.deleteBlobs(List.of(id), store.moment());
                }
            });
        }

        assertThatThrownBy(() -> network.get(ALL)).hasCauseInstanceOf(IOException.class);
        assertThat(network.get(ALL + "&format=yaml").statusCode()).isEqualTo(500);
    }

    @Test
    void aPageOfLargeNodesEndsEarlyAndLeadsOn() {
        int found = 0;
        for (JsonElement next = new JsonPrimitive("/v1/find?pattern=/devices/*&limit=1000"); next != null; ) {
            JsonObject page = ServedNetwork.json(network.get(next.getAsString()));
            assertThat(page.getAsJsonArray("items").size()).isLessThan(DEVICES);
            found += page.getAsJsonArray("items").size();
            next = page.get("next");
        }

        assertThat(found).isEqualTo(DEVICES);
    }

    @Test
    void grpcRefusesWhatOneMessageCannotHoldAndListsItInPages() {
        try (GrpcClient grpc = GrpcClient.of(network.server.uri())) {
            assertThatThrownBy(() -> grpc.call(
                            "Get",
                            GetRequest.newBuilder().setPath("/").setDepth(-1).build(),
                            Node.getDefaultInstance()))
                    .hasMessageContainingAll("RESOURCE_EXHAUSTED", "smaller part");

            List<String> keys = new ArrayList<>();
            ListResponse page = ListResponse.newBuilder()
                    .setNext(ListRequest.newBuilder()
                            .setPath("/devices")
                            .setDepth(-1)
                            .setLimit(1_000))
                    .build();
            while (page.hasNext()) {
                page = grpc.call("List", page.getNext(), ListResponse.getDefaultInstance());
                assertThat(page.getItemsCount()).isLessThan(DEVICES);
                page.getItemsList().forEach(item -> keys.add(item.getKey()));
            }
            assertThat(keys).hasSize(DEVICES).doesNotHaveDuplicates();
        }
    }

    @Test
    void aMergeBeyondTheMemoryIsRefusedAndGivesItBack() {
        network.root
                .branch("old", "main~1")
                .add(
                        "/devices",
                        DynamicMessage.getDefaultInstance(
                                network.root.get("/devices/d0").getDescriptorForType()));
        Commit before = network.root.findBranch("old");

        HttpResponse<String> merge = network.send("POST", "/v1/merge?rev=main&branch=old", "", "");

        assertThat(merge.statusCode()).isEqualTo(413);
        assertThat(merge.body()).contains("smaller parts", "--store");
        assertThat(network.root.findBranch("old")).isEqualTo(before);
        assertThat(network.patch("/v1/tree/devices/d5", "{\"vlan\": 9}").statusCode())
                .isEqualTo(200);
    }
}
