package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The ETag of a read across a change of the schema, which renames a field and keeps the stored bytes. */
class EntityTagsTest {

    private static final String DEVICE = "/v1/tree/devices/a";

    private final ServedNetwork network =
            new ServedNetwork(ServedNetwork.memory(), EntityTagsTest::create, builder -> builder.withoutLogin("anna"));

    private static ConfigRoot create(KvStore store) {
        ConfigRoot.create(
                        store,
                        Network.newBuilder()
                                .addDevices(Device.newBuilder().setId("a").setVendor("Acme"))
                                .build())
                .close();
        return ConfigRoot.load(store);
    }

    @AfterEach
    void close() {
        network.close();
    }

    private void renameVendor() {
        FileDescriptorSet.Builder files = network.root.head().schema().files().toBuilder();
        files.getFileBuilderList().stream()
                .flatMap(file -> file.getMessageTypeBuilderList().stream())
                .flatMap(type -> type.getFieldBuilderList().stream())
                .filter(field -> field.getName().equals("vendor"))
                .forEach(field -> field.setName("maker").clearJsonName());
        try (ConfigRoot newer = ConfigRoot.builder(
                        network.store,
                        Schema.builder(files.build(), "access.Network").build())
                .load()) {
            newer.upgradeSchema("rename");
        }
    }

    private String tag(String target) {
        return network.get(target).headers().firstValue("ETag").orElseThrow();
    }

    private HttpResponse<String> unless(String target, String tag) {
        return network.send(network.to(target).header("If-None-Match", tag));
    }

    @Test
    void aClientGetsTheNewNames() {
        Map<String, String> tags = Stream.of(DEVICE, DEVICE + "?format=yaml", "/v1/tree/devices", "/v1/tree?depth=all")
                .collect(Collectors.toMap(target -> target, this::tag));

        renameVendor();

        tags.forEach((target, old) -> {
            assertThat(unless(target, old).body()).as(target).contains("maker");
            assertThat(unless(target, tag(target)).statusCode()).isEqualTo(304);
        });
    }

    @Test
    void aWriteComparesOnlyTheContent() {
        String old = tag(DEVICE);
        renameVendor();

        assertThat(network.patch(DEVICE, "{\"vlan\": 1}", "If-Match", old).statusCode())
                .isEqualTo(200);
        assertThat(network.patch(DEVICE, "{\"vlan\": 2}", "If-Match", old).statusCode())
                .isEqualTo(412);
    }
}
