package io.revtree.it.cassandra;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import io.revtree.it.EmptyStore;
import io.revtree.it.StoreWorkload;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Server;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Cassandra store, one node that fails")
@Tag("full")
class CassandraRestartIT {

    /** Reads must outlast the three minutes that the tests give a node to start. */
    private static final String LONGER_THAN_A_START = "requestTimeout=5m";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Test
    @DisplayName(
            "no read fails and no commit is lost while the node restarts and the password is another one afterwards")
    void aStoreSurvivesARestartAndANewPassword() throws Exception {
        Path password = Files.writeString(folder.resolve("password"), "the-first-one\n");
        try (Servers servers = Stand.start(Topology.CASSANDRA)) {
            assumeTrue(servers.nodes().size() == 1, "this is the user's own server, which tests must not harm");
            String url = servers.url("restart");
            EmptyStore.setUp(url);
            String own = Urls.withUser(url, "app:\\${file:" + password + "}");
            try (CqlSession admin = PlainSession.open(url)) {
                admin.execute("CREATE ROLE app WITH LOGIN = true AND PASSWORD = 'the-first-one'");
                admin.execute("GRANT SELECT ON KEYSPACE " + Urls.keyspace(url) + " TO app");
                admin.execute("GRANT MODIFY ON KEYSPACE " + Urls.keyspace(url) + " TO app");
                try (KvStore store = KvStores.open(UrlOptions.with(own, LONGER_THAN_A_START));
                        StoreWorkload workload = new StoreWorkload(store)) {
                    workload.awaitMore(10);
                    Eventually.holds("the server allows another password", () -> {
                        admin.execute("ALTER ROLE app WITH PASSWORD = 'the-second-one'");
                        return true;
                    });
                    Files.writeString(password, "the-second-one\n");
                    Server node = servers.nodes().get(0);
                    node.kill();
                    node.start();
                    assertThatCode(() -> KvStores.open(own).close())
                            .as("a first login with the new password")
                            .doesNotThrowAnyException();
                    workload.awaitMore(10);
                    workload.check();
                }
            }
        }
    }
}
