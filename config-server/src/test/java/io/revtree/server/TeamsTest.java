package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.Reconciler;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two teams at one server, by an access file. */
class TeamsTest {

    private final ServedNetwork network;
    private final String anna;

    TeamsTest(@TempDir Path folder) throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        anna = "Bearer " + tokens.add("anna", Role.WRITE);
        Path rules = Files.writeString(folder.resolve("access.yaml"), """
                rules:
                  - {who: "token:anna", write: "/devices/a/**", read: /devices/gone, branches: [main, "a/*"]}
                  - {who: "token:ben", write: "/devices/b/**", branches: [main, "b/*"]}
                """);
        Schema schema = Schema.builder(Network.getDefaultInstance())
                .refersTo("access.Device.parent_id", "/devices")
                .build();
        KvStore store = ServedNetwork.memory();
        ConfigRoot root = ConfigRoot.builder(store, schema)
                .create(Network.newBuilder()
                        .addDevices(Device.newBuilder().setId("a"))
                        .addDevices(Device.newBuilder().setId("b"))
                        .build());
        AccessFile access = AccessFile.open(rules, root);
        network = new ServedNetwork(
                store, same -> root, builder -> builder.tokens(tokens).access(access));
    }

    @AfterEach
    void close() {
        network.close();
    }

    private HttpResponse<String> send(String method, String target) {
        return network.send(method, target, "", "", "Authorization", anna);
    }

    @Test
    void aReferenceIsListedWithoutTellingWhetherItsHiddenTargetExists() {
        for (String parent : List.of("b", "absent", "gone")) {
            network.root.with(CommitOptions.standard().ignoreRules()).setField("/devices/a", "parent_id", parent);

            String answer = send("GET", "/v1/references?path=/devices/a").body();

            assertThat(answer).contains("\"target\":\"/devices/" + parent);
            assertThat(answer.contains("dangling")).as(answer).isEqualTo(parent.equals("gone"));
        }
    }

    @Test
    void aTagCannotBlockABranchOfTheOtherTeam() {
        assertThat(send("PUT", "/v1/tags/b/next").body()).contains("choose another name");
    }

    @Test
    void aBranchThatAReconcilerFollowsDoesNotCatchUpWithoutRights() throws InterruptedException {
        network.root.branch("a/idle", "main");
        network.root.branch("a/lab", "main");
        network.root.setField("/devices/b", "vlan", 9);
        CountDownLatch called = new CountDownLatch(1);

        try (Reconciler push = Reconciler.builder(network.root, "push", "/devices/*", Device.class)
                .branch("a/lab")
                .start(target -> called.countDown())) {
            called.await();
            assertThat(push.isActive()).isTrue();
            assertThat(send("POST", "/v1/merge?rev=main&branch=a/lab").statusCode())
                    .isEqualTo(403);
            assertThat(send("POST", "/v1/merge?rev=main&branch=a/idle").body()).contains("\"committed\"");
        }
    }
}
