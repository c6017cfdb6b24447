package io.revtree;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.fault.KeyChangeException;
import io.revtree.sample.Adapter;
import io.revtree.sample.LogicalPort;
import io.revtree.store.KvStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The remedies that refused edits name. */
class RefusedEditsTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    @Test
    void anEditBelowAMissingNodeAsksForThatNode() {
        LogicalPort port = LogicalPort.getDefaultInstance();
        assertThatThrownBy(() -> root.put("/logical_devices/x/ports/0", port))
                .isInstanceOf(NodeNotFoundException.class)
                .hasMessageContaining("there is no node /logical_devices/x; put that node first");
        assertThatThrownBy(() -> root.add("/logical_devices/x/ports", port))
                .hasMessageEndingWith("there is no node /logical_devices/x; add that node first");
    }

    @Test
    void aMessageWithoutItsKeyIsToldTheKey() {
        String problem = "/adapters/1: the message lacks its key; set id to '1', as the path says";
        assertThatThrownBy(() -> root.put("/adapters/1", Adapter.getDefaultInstance()))
                .isInstanceOf(KeyChangeException.class)
                .hasMessage(problem);
        assertThatThrownBy(() -> root.update("/adapters/1", Adapter.getDefaultInstance()))
                .hasMessage(problem);
    }
}
