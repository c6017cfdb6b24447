package io.revtree.service;

import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.AdapterConfig;
import io.revtree.examples.access.AdminState;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Health;
import io.revtree.examples.access.LogLevel;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Note;
import io.revtree.examples.access.Port;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import java.util.UUID;

/** A network in memory, and the service on it for the caller anna. */
final class SmallNetwork implements AutoCloseable {

    final KvStore store = KvStores.open("memory:" + UUID.randomUUID());
    final ConfigRoot root = ConfigRoot.create(store, network());
    final TreeService service = new RootService(root, false).as("anna");

    private static Network network() {
        Network.Builder network = Network.newBuilder()
                .setName("north")
                .setHealth(Health.getDefaultInstance())
                .addNotes(Note.getDefaultInstance())
                .addNotes(Note.getDefaultInstance())
                .addAdapters(Adapter.newBuilder()
                        .setId("xgs")
                        .setConfig(AdapterConfig.newBuilder().setLogLevel(LogLevel.DEBUG)));
        for (int i = 1; i <= 3; i++) {
            network.addDevices(Device.newBuilder()
                    .setId("olt-" + i)
                    .setVlan(i)
                    .setFirmwareVersion("1." + i)
                    .putLabels("site", i == 1 ? "Faro" : "Porto")
                    .putLabels("rack", "r" + i)
                    .addPorts(Port.newBuilder().setPortNo(9).setAdminState(AdminState.ENABLED))
                    .addPorts(Port.newBuilder().setPortNo(10)));
        }
        return network.build();
    }

    Outcome write(Write write) {
        return service.head(null)
                .write(write, new WriteOptions(null, false, null, Choices.NONE, FirstChanges.STANDARD_MAX, null));
    }

    Outcome set(String path, String... assignments) {
        return write(Write.Edits.of(new Edit.Update(path, new Patch.Assigned(List.of(assignments)))));
    }

    Device device(String id) {
        return root.get("/devices/" + id, Device.class);
    }

    @Override
    public void close() {
        root.close();
        store.close();
    }
}
