package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.v1.TreeProtos.ChangeSchemaRequest;
import io.revtree.v1.TreeProtos.ChangeSchemaResponse;
import io.revtree.v1.TreeProtos.MigrationSteps;
import io.revtree.v1.TreeProtos.ValueMapping;
import java.net.http.HttpResponse;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests changes of the schema by clients of HTTP and gRPC, which send plain descriptor sets. */
class SchemaWritesTest {

    private final ServedNetwork network = withoutClasses();

    @AfterEach
    void close() {
        network.close();
    }

    /** Serves the network by its stored schema, as the shell does. Generated classes would not fit a converted field. */
    static ServedNetwork withoutClasses() {
        return new ServedNetwork(
                ServedNetwork.memory(),
                store -> {
                    Device device = Device.newBuilder()
                            .setId("olt-01")
                            .setModel("old")
                            .setVlan(77)
                            .build();
                    ConfigRoot.create(
                                    store,
                                    Network.newBuilder().addDevices(device).build())
                            .close();
                    return ConfigRoot.load(store);
                },
                builder -> builder.withoutLogin("anna"));
    }

    /** Returns the files of a served network in which a VLAN is a text, and a device has no model. */
    static FileDescriptorSet newerFiles(ServedNetwork network) {
        FileDescriptorSet.Builder files = network.root.head().schema().files().toBuilder();
        DescriptorProto.Builder device = files.getFileBuilderList().stream()
                .flatMap(file -> file.getMessageTypeBuilderList().stream())
                .filter(message -> message.getName().equals("Device"))
                .findFirst()
                .orElseThrow();
        for (int i = device.getFieldCount() - 1; i >= 0; i--) {
            if (device.getField(i).getName().equals("vlan")) {
                device.getFieldBuilder(i).setType(FieldDescriptorProto.Type.TYPE_STRING);
            } else if (device.getField(i).getName().equals("model")) {
                device.removeField(i);
            }
        }
        return files.build();
    }

    static HttpResponse<String> migrate(ServedNetwork network, String query, String steps) {
        String files = Base64.getEncoder().encodeToString(newerFiles(network).toByteArray());
        String body = "{\"files\": \"%s\", \"migration\": %s}".formatted(files, steps);
        return network.send("POST", "/v1/schema" + query, "application/json", body);
    }

    @Test
    void aDryRunCountsTheValuesThatItsRefusalIsAbout() {
        JsonObject dry = ServedNetwork.json(migrate(network, "?dry_run=true", "{}"));

        assertThat(dry.getAsJsonObject("dropped").get("access.Device.model").getAsLong())
                .isPositive();
        assertThat(dry.get("refusal").getAsString()).contains("--drop access.Device.model");
        assertThat(dry.keySet()).contains("schema_changes").doesNotContain("change_id");
        assertThat(migrate(network, "", "{}").statusCode()).isBetween(400, 499);
        assertThat(migrate(network, "", "{\"drops\": [\"model\"]}").body()).contains("\"committed\"");
    }

    @Test
    void anAnswerHasTheWarningsOfTheMigrationOnceAndAllAdviceWithCodes() {
        HttpResponse<String> dry = migrate(network, "?dry_run=true", "{\"drops\": [\"model\"]}");

        assertThat(dry.body()).containsOnlyOnce("\"warnings\"");
        assertThat(ServedNetwork.json(dry).get("warnings").toString()).containsOnlyOnce("this is a conversion");
        assertThat(ServedNetwork.json(dry).get("advice").toString())
                .containsOnlyOnce("this is a conversion")
                .contains("locks-out-programs");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ?confirm_within=1h | {}                                  | takes no deadline
            ?take=ours         | {}                                  | merges nothing
            ''                 | {"files": "?"}                      | not a FileDescriptorSet
            ''                 | {"files": ""}                       | lack the root message access.Network
            ''                 | {"root": "access.Device"}           | access.Network
            ''                 | {"replaces_key": true}              | needs a key
            ''                 | {"migration": {"drop": ["model"]}}  | no such member
            """)
    void aWrongRequestIsRefusedWithItsReason(String query, String body, String reason) {
        HttpResponse<String> answer = network.send("POST", "/v1/schema" + query, "application/json", body);

        assertThat(answer.statusCode()).isBetween(400, 499);
        assertThat(answer.body()).contains(reason);
    }

    @Test
    void grpcConvertsDataOnlyIfTheRequestHasAMigration() {
        ChangeSchemaRequest.Builder request = ChangeSchemaRequest.newBuilder().setFiles(newerFiles(network));
        try (GrpcClient client = GrpcClient.of(network.server.uri())) {
            assertThatThrownBy(() -> change(client, request)).hasMessageContaining("revtree migrate");

            request.setMigration(MigrationSteps.newBuilder()
                    .setName("v2")
                    .addDrops("Device.model")
                    .addMaps(ValueMapping.newBuilder()
                            .setField("Device.vlan")
                            .setFrom("77")
                            .setTo("voice")));
            ChangeSchemaResponse dry = change(client, request.clone().setDryRun(true));
            ChangeSchemaResponse done =
                    change(client, request.setExpect(dry.getResult().getChangeId()));

            assertThat(done.getResult().getOutcome()).isEqualTo("COMMITTED");
            assertThat(dry.getWarningsList()).anyMatch(warning -> warning.contains("this is a conversion"));
            assertThat(done.getResult().getAdviceList())
                    .isEqualTo(dry.getResult().getAdviceList())
                    .anyMatch(advice -> advice.getCode().equals("migration-step"));
            assertThat(change(client, request.clearExpect()).getResult().getOutcome())
                    .isEqualTo("UNCHANGED");
            assertThat(done.getConvertedMap()).containsKey("access.Device.vlan").isEqualTo(dry.getConvertedMap());
            assertThat(network.get("/v1/tree/devices/olt-01").body()).contains("\"voice\"");
        }
    }

    private static ChangeSchemaResponse change(GrpcClient client, ChangeSchemaRequest.Builder request) {
        return client.call("ChangeSchema", request.build(), ChangeSchemaResponse.getDefaultInstance());
    }
}
