package io.revtree.server;

import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Port;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.openqa.selenium.Keys;

/** A small network behind a server with a policy, whose users log in to the page. */
final class GuardedNetwork implements AutoCloseable {

    final ConfigRoot root;
    final TokenFile tokens;
    private final ServedNetwork served;
    private volatile AccessPolicy policy = caller -> List.of();

    GuardedNetwork(Path folder) {
        this(
                folder,
                store -> ConfigRoot.builder(store)
                        .author("Olga")
                        .message("Import the inventory")
                        .create(network()));
    }

    GuardedNetwork(Path folder, Function<KvStore, ConfigRoot> tree) {
        tokens = new TokenFile(folder.resolve("tokens"));
        served = new ServedNetwork(
                ServedNetwork.memory(), tree, builder -> builder.tokens(tokens).access(() -> policy));
        root = served.root;
    }

    private static Network network() {
        Device.Builder device =
                Device.newBuilder().addPorts(Port.newBuilder().setPortNo(1).setLabel("uplink"));
        return Network.newBuilder()
                .setName("north")
                .addAdapters(Adapter.newBuilder().setId("xgs"))
                .addDevices(device.setId("olt-01").setVlan(7).setModel("G4-1"))
                .addDevices(device.setId("olt-02").setVlan(8))
                .addDevices(device.setId("olt-03").setVlan(9))
                .build();
    }

    void enforce(AccessPolicy inForce) { policy = inForce; }

/** Puts a policy in force, with the rights of users by their names. */
    void enforce(Map<String, List<Grant>> grants, Protection... protections) {
        policy = new AccessPolicy() {
            @Override
            public List<Grant> grants(Identity caller) {
                return grants.getOrDefault(caller.name(), List.of());
            }

            @Override
            public List<Protection> protections() {
                return List.of(protections);
            }
        };
    }

    /** Returns the browser of a new user, who has logged in at a place. */
    Browser logIn(String name, Role role, String place) throws IOException {
        String token = tokens.add(name, role);
        Browser browser = Browser.open(served.server);
        browser.go(place);
        browser.find("input[name=token]").sendKeys(token, Keys.ENTER);
        browser.find(".who", name);
        browser.find("main h1");
        return browser;
    }

    int vlan(String path) {
        return root.refresh().get(path, Device.class).getVlan();
    }

    @Override
    public void close() {
        served.close();
    }
}
