package io.revtree.it.etcd;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.revtree.it.BusyTree;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Server;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.TlsFront;
import io.revtree.it.stand.Topology;
import io.revtree.store.HostPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("etcd store, readers and writers at work")
class EtcdBusyIT {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Test
    @DisplayName(
            "reads come late but none fails when the leader is killed, idle connections are closed, and certificates"
                    + " and a password are replaced")
    void noReadFails() throws Exception {
        try (Servers servers = Stand.start(Topology.ETCD_THREE)) {
            assumeFalse(servers.nodes().isEmpty(), "the servers are the user's own, and no harm is done to them");
            Gateway gateway = gateway(servers.nodes().get(0));
            gateway.addUser("root", "of all");
            gateway.addRole("root");
            gateway.giveRole("root", "root");
            gateway.enableUsers();
            Path password = Files.writeString(folder.resolve("password"), "of all");
            String url = UrlOptions.with(servers.url(UUID.randomUUID().toString()), "requestTimeout=30s")
                    .replace("://", "://root:${file:" + password + "}@");
            try (TlsFront front = new TlsFront(servers.nodes());
                    BusyTree tree = new BusyTree(front.through(url, "etcds"))) {
                tree.awaitProgress("the start");
                Server leader = leader(servers);
                leader.kill();
                tree.awaitProgress("the loss of the leader");
                leader.start();
                front.renewCertificates(() -> tree.awaitProgress("the new certificates"));
                tree.awaitProgress("the renewal of certificates");
                gateway.login("root", "of all");
                gateway.changePassword("root", "of everything");
                Files.writeString(password, "of everything");
                tree.awaitProgress("the change of the password");
                tree.check();
            }
        }
    }

    private static Server leader(Servers servers) {
        return servers.nodes().stream().filter(EtcdBusyIT::isLeader).findFirst().orElseThrow();
    }

    private static boolean isLeader(Server server) {
        Gateway gateway = gateway(server);
        gateway.login("root", "of all"); // newer releases tell only users which member leads
        return gateway.isLeader();
    }

    private static Gateway gateway(Server server) {
        return new Gateway(new HostPort(server.host(), server.port()));
    }
}
