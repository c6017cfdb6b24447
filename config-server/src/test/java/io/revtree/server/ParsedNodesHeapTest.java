package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DynamicMessage;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Action;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Flow;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStores;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class ParsedNodesHeapTest {

    /** Program that writes and reads nodes whose bytes fit the cache, and whose messages do not fit the heap. */
    static final class Reader {

        private Reader() {}

        public static void main(String[] arguments) {
            ConfigRoot root = ConfigRoot.create(
                    KvStores.open("memory:"), DynamicMessage.getDefaultInstance(Network.getDescriptor()));
            root.add("/devices", Device.newBuilder().setId("a").build());
            List<Action> actions = Collections.nCopies(10_000, Action.getDefaultInstance());
            for (int id = 0; id < 60; id++) {
                root.add(
                        "/devices/a/flows",
                        Flow.newBuilder().setId(id).addAllActions(actions).build());
                System.out.println(root.get("/devices/a/flows/" + id).getSerializedSize());
            }
            System.exit(0);
        }
    }

    @Test
    void theMessagesOfCachedNodesGiveWayWhenTheHeapIsShort() throws Exception {
        Process reader = ChildJvm.start(List.of("-Xmx32m", "-XX:+ExitOnOutOfMemoryError"), Reader.class);

        assertThat(reader.waitFor()).isZero();
    }
}
