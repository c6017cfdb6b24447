package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.Empty;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.Commit;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.AdapterConfig;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.LogLevel;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.Edit;
import io.revtree.v1.TreeProtos.MergeRequest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A patch over gRPC changes what it names and nothing else, and no part of a write is passed over. */
class GrpcPatchTest {

    private static final String ADAPTER = "/adapters/a";
    private static final String DEVICE = "/devices/olt-01";

    private static final AdapterConfig CONFIG = AdapterConfig.newBuilder()
            .setLogLevel(LogLevel.DEBUG)
            .addEndpoints("e")
            .build();

    private static final UnknownFieldSet NEWER = UnknownFieldSet.newBuilder()
            .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build();

    private final ServedNetwork network = new ServedNetwork();
    private final GrpcClient client = GrpcClient.of(network.server.uri());

    @BeforeEach
    void addAdapter() {
        network.root.add(
                "/adapters", Adapter.newBuilder().setId("a").setConfig(CONFIG).build());
    }

    @AfterEach
    void close() {
        client.close();
        network.close();
    }

    private static Edit.Builder patch(String path, Message.Builder value, String... fields) {
        Edit.Builder edit = Edit.newBuilder().setPath(path).setPatch(Any.pack(value.build()));
        return fields.length == 0 ? edit : edit.setFields(FieldMask.newBuilder().addAllPaths(List.of(fields)));
    }

    private static CommitRequest request(Edit.Builder edit) {
        return CommitRequest.newBuilder().addEdits(edit).build();
    }

    private CommitResult commit(Edit.Builder edit) {
        return client.call("Commit", request(edit), CommitResult.getDefaultInstance());
    }

    private void assertRefused(String method, Message request, String... message) {
        Commit before = network.root.head().commit();
        assertThatThrownBy(() -> client.call(method, request, CommitResult.getDefaultInstance()))
                .hasMessageStartingWith("INVALID_ARGUMENT")
                .hasMessageContainingAll(message);
        assertThat(network.root.head().commit()).isEqualTo(before);
    }

    private AdapterConfig config() {
        return network.root.get(ADAPTER, Adapter.class).getConfig();
    }

    @Test
    void aMessageWithoutValuesLeavesItsNeighboursAlone() {
        commit(patch(
                ADAPTER,
                Adapter.newBuilder().setConfig(AdapterConfig.newBuilder().setLogLevel(LogLevel.INFO))));

        assertThat(config()).isEqualTo(CONFIG);
    }

    @Test
    void aMessageWithoutValuesIsSetIfItWasUnset() {
        commit(patch(ADAPTER, Adapter.newBuilder(), "config"));
        assertThat(network.root.get(ADAPTER, Adapter.class).hasConfig()).isFalse();

        commit(patch(ADAPTER, Adapter.newBuilder().setConfig(AdapterConfig.getDefaultInstance())));
        assertThat(network.root.get(ADAPTER, Adapter.class).hasConfig()).isTrue();
    }

    @Test
    void fieldsSetsAValueToZero() {
        commit(patch(ADAPTER, Adapter.newBuilder().setConfig(AdapterConfig.getDefaultInstance()), "config.log_level"));

        assertThat(config()).isEqualTo(CONFIG.toBuilder().clearLogLevel().build());
    }

    @Test
    void aNewValueThatFieldsDoesNotNameIsRefused() {
        assertRefused("Commit", request(patch(DEVICE, Device.newBuilder().setVlan(5), "vendor")), "edit 1", "vlan");
        assertRefused(
                "Commit",
                request(patch(
                        ADAPTER,
                        Adapter.newBuilder().setConfig(CONFIG.toBuilder().setRetries(1)),
                        "config.endpoints")),
                "config.retries");
    }

    @Test
    void aNodeThatWasReadIsSentBackWithTheNamesOfItsChangedFields() {
        Device read = network.root.get(DEVICE, Device.class);

        commit(patch(DEVICE, read.toBuilder().setVendor("v").setUptimeSeconds(5), "vendor"));

        assertThat(network.root.get(DEVICE))
                .isEqualTo(read.toBuilder().setVendor("v").build());
    }

    @Test
    void aPatchSwitchesAOneof() {
        commit(patch(DEVICE, Device.newBuilder().setMacAddress("m")));
        commit(patch(DEVICE, Device.newBuilder().setHostAndPort("h")));

        assertThat(network.root.get(DEVICE, Device.class).getHostAndPort()).isEqualTo("h");
    }

    @Test
    void fieldsCannotNameChildrenOrWhatTheNodeLacks() {
        assertRefused("Commit", request(patch(DEVICE, Device.newBuilder(), "ports")), "ports", "own path");
        assertRefused("Commit", request(patch(DEVICE, Device.newBuilder(), "vlna")), "vlna");
    }

    @Test
    void fieldsBelongsToAPatchAlone() {
        Edit.Builder edit = patch(DEVICE, Device.newBuilder(), "vlan");
        Any device = Any.pack(Device.newBuilder().setId("olt-01").build());

        assertRefused("Commit", request(edit.setPut(device)), "fields", "patch");
        assertRefused("Commit", request(edit.setRemove(Empty.getDefaultInstance())), "fields", "patch");
    }

    @Test
    void aFieldThatTheSchemaLacksIsRefusedInAPatch() {
        assertRefused("Commit", request(patch(DEVICE, Device.newBuilder().setUnknownFields(NEWER))), "99");
        assertRefused(
                "Commit",
                request(patch(
                        ADAPTER,
                        Adapter.newBuilder().setConfig(CONFIG.toBuilder().setUnknownFields(NEWER)))),
                "99");
    }

    @Test
    void aFieldThatTheServerLacksIsRefusedInAWrite() {
        Edit.Builder edit = patch(DEVICE, Device.newBuilder().setVlan(5));

        assertRefused(
                "Commit", request(edit).toBuilder().setUnknownFields(NEWER).build(), "CommitRequest", "99");
        assertRefused("Commit", request(edit.setUnknownFields(NEWER)), "Edit", "99");
        assertRefused(
                "Revert",
                MergeRequest.newBuilder().setRev("main").setUnknownFields(NEWER).build(),
                "99");
    }
}
