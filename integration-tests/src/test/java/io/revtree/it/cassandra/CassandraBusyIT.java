package io.revtree.it.cassandra;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.revtree.it.BusyTree;
import io.revtree.it.EmptyStore;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Server;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.TlsFront;
import io.revtree.it.stand.Topology;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Cassandra store, readers and writers at work")
@Tag("full")
class CassandraBusyIT {

    @Test
    @DisplayName(
            "reads come late but none fails when idle connections are closed, certificates are renewed, and the node"
                    + " is restarted")
    void noReadFails() throws Exception {
        try (Servers servers = Stand.start(Topology.CASSANDRA)) {
            assumeTrue(servers.nodes().size() == 1, "this is the user's own server, which tests must not harm");
            String url = UrlOptions.with(servers.url("busy"), "requestTimeout=2m");
            EmptyStore.setUp(url); // makes the tables, for which the driver needs a connection that stays
            try (TlsFront front = new TlsFront(servers.nodes());
                    BusyTree tree = new BusyTree(front.through(url, "cassandra"))) {
                tree.awaitProgress("the start");
                front.renewCertificates(() -> tree.awaitProgress("the new certificates"));
                tree.awaitProgress("the renewal of certificates");
                Server node = servers.nodes().get(0);
                node.kill();
                node.start();
                tree.awaitProgress("the restart of the node");
                tree.check();
            }
        }
    }
}
