package io.revtree.it.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Ports;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.HostPort;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUrl;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands with which the manual backs up and restores all trees of a server. */
@DisplayName("A backup with the tools of the engine restores a tree")
class BackupIT {

    private static final int MINUTES = 2;

    /** Keeps the last server running until this JVM closes the input of the script, or ends. */
    private static final String RUN_UNTIL_CLOSED = " & cat >/dev/null; kill -9 $!\n";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Test
    @DisplayName("in Redis")
    void inRedis() throws Exception {
        assertRestores(
                Topology.REDIS,
                List.of("redis-cli", "redis-server"),
                "redis-cli -h $SOURCE_HOST -p $SOURCE_PORT --rdb backup.rdb",
                """
                mkdir data && cp backup.rdb data/dump.rdb
                redis-server --bind 127.0.0.1 --port $PORT --dir $PWD/data --appendonly no --daemonize yes
                until redis-cli -p $PORT CONFIG SET appendonly yes | grep OK; do sleep 0.1; done
                until redis-cli -p $PORT INFO persistence | grep aof_rewrite_in_progress:0; do sleep 0.1; done
                redis-cli -p $PORT SHUTDOWN
                redis-server --bind 127.0.0.1 --port $PORT --dir $PWD/data --appendonly yes""" + RUN_UNTIL_CLOSED);
    }

    @Test
    @DisplayName("in etcd")
    void inEtcd() throws Exception {
        assertRestores(
                Topology.ETCD,
                List.of("etcdctl", "etcd"),
                "etcdctl --endpoints $SOURCE_HOST:$SOURCE_PORT snapshot save backup.db",
                """
                peer=http://127.0.0.1:$PEER_PORT client=http://127.0.0.1:$PORT
                member="--name restored --initial-advertise-peer-urls $peer --initial-cluster restored=$peer"
                etcdctl snapshot restore backup.db --data-dir restored.etcd $member
                etcd --data-dir restored.etcd $member --listen-peer-urls $peer \
                    --listen-client-urls $client --advertise-client-urls $client""" + RUN_UNTIL_CLOSED);
    }

    private void assertRestores(Topology topology, List<String> programs, String backup, String restore)
            throws Exception {
        programs.forEach(program -> assumeTrue(isOnPath(program), program + " is not on the path"));
        String url = Stand.shared(topology).url("backup-" + UUID.randomUUID());
        HostPort source = StoreUrl.parse(url).hosts(0).get(0);
        int port = Ports.free();
        Map<String, String> variables = Map.of(
                "SOURCE_HOST",
                source.host(),
                "SOURCE_PORT",
                String.valueOf(source.port()),
                "PORT",
                String.valueOf(port),
                "PEER_PORT",
                String.valueOf(Ports.free()));
        List<Commit> saved;
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.create(store, Voltha.getDefaultInstance())) {
            root.add("/adapters", Adapter.newBuilder().setId("saved").build());
            saved = root.log().toList();
            Process saving = start("backup.log", backup, variables);
            assertThat(saving.waitFor(MINUTES, TimeUnit.MINUTES)).isTrue();
            assertThat(saving.exitValue()).as(log("backup.log")).isZero();
            root.remove("/adapters/saved");
        }

        Process server = start("restore.log", "set -e\n" + restore, variables);
        try {
            String restored = url.replace(source.toString(), source.host() + ":" + port);
            Eventually.holds("the restored server has the tree: " + folder, () -> {
                assertThat(server.isAlive()).as(log("restore.log")).isTrue();
                try (KvStore store = KvStores.open(restored);
                        ConfigRoot root = ConfigRoot.load(store)) {
                    return root.log().toList().equals(saved)
                            && root.exists("/adapters/saved")
                            && Maintenance.verify(root).faults().isEmpty();
                }
            });
        } finally {
            server.getOutputStream().close();
            assertThat(server.waitFor(MINUTES, TimeUnit.MINUTES)).isTrue();
        }
    }

    private static boolean isOnPath(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    private Process start(String log, String script, Map<String, String> variables) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(log).toFile());
        builder.environment().putAll(variables);
        return builder.start();
    }

    private String log(String name) throws IOException {
        return Files.readString(folder.resolve(name));
    }
}
