package io.revtree.it.consul;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.revtree.it.BusyTree;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Server;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.TlsFront;
import io.revtree.it.stand.Topology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Consul store, readers and writers at work")
@Tag("full")
class ConsulBusyIT {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Test
    @DisplayName(
            "reads come late but none fails when the leader is killed, idle connections are closed, and certificates"
                    + " and the token are replaced")
    void noReadFails() throws Exception {
        try (Servers servers = Stand.start(Topology.CONSUL_THREE_ACL)) {
            assumeFalse(servers.nodes().isEmpty(), "the servers are the user's own, and no harm is done to them");
            String name = "busy-" + UUID.randomUUID();
            String owner = servers.url(name);
            PlainConsul consul = PlainConsul.of(owner);
            String rules = "key_prefix \"" + name + "/\" { policy = \"write\" }";
            consul.awaitAcls();
            String first = consul.token("first-" + name, rules);
            Path token = Files.writeString(folder.resolve("token"), first);
            String url = UrlOptions.without(owner, "token") + "?token=${file:" + token
                    + "}&requestTimeout=1m"; // elections take long
            try (TlsFront front = new TlsFront(servers.nodes());
                    BusyTree tree = new BusyTree(front.through(url, "consuls"))) {
                tree.awaitProgress("the start");
                Server leader = Objects.requireNonNull(PlainConsul.leader(owner, servers.nodes()));
                leader.kill();
                tree.awaitProgress("the loss of the leader");
                leader.start();
                front.renewCertificates(() -> tree.awaitProgress("the new certificates"));
                tree.awaitProgress("the renewal of certificates");
                consul.awaitAcls(); // the server that it asks may be the one that was restarted
                Files.writeString(token, consul.token("second-" + name, rules));
                consul.deleteToken(first);
                tree.awaitProgress("the change of the token");
                tree.check();
            }
        }
    }
}
