package io.revtree.service.root;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Health;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Note;
import io.revtree.examples.access.Port;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.store.KvStores;
import java.util.List;
import org.junit.jupiter.api.Test;

class LazyNodeTest {

    @Test
    void aLazyNodeIsWrittenLikeAnAssembledOneForEachDepthAndReader() {
        Network.Builder network = Network.newBuilder()
                .setName("north")
                .setHealth(Health.getDefaultInstance())
                .addNotes(Note.newBuilder().setText("listed"));
        network.addDevices(Device.newBuilder().setId("bare"));
        for (String id : List.of("a", "a/b %", "", "*")) {
            network.addDevices(Device.newBuilder()
                    .setId(id)
                    .setVlan(7)
                    .addPorts(Port.newBuilder().setPortNo(10))
                    .addPorts(Port.newBuilder().setPortNo(9)));
        }
        JsonCodec codec = new JsonCodec(Network.getDescriptor());
        try (ConfigRoot root = ConfigRoot.create(KvStores.open("memory:"), network.build())) {
            for (String visible : List.of("/**", "/devices/*", "/devices/a/**", "/devices/*/ports/9", "/health")) {
                ConfigSnapshot state = root.head().within(root.head().region(List.of(visible)));
                for (int depth : List.of(1, 2, -1)) {
                    Message lazy = LazyNode.of(state, "/", depth);

                    assertThat(codec.line(lazy))
                            .as("%s, depth %d", visible, depth)
                            .isEqualTo(codec.line(state.get("/", depth)));
                    assertThat(lazy.toByteString())
                            .isEqualTo(state.get("/", depth).toByteString());
                }
            }
        }
    }
}
