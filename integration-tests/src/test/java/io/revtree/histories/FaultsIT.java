package io.revtree.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.revtree.ConfigRoot;
import io.revtree.it.UrlOptions;
import io.revtree.it.postgres.PlainPostgres;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Resp;
import io.revtree.it.stand.Server;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.TcpGate;
import io.revtree.it.stand.Topology;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Processes write at random while their servers are killed, paused, cut off and filled up. Afterwards {@link Checker}
 * finds every acknowledged commit once, no partial commit, and commits of unknown outcome either completely or not at
 * all. All processes continue without help. Under Sentinel, a failover may lose writes that only the master has
 * acknowledged, so the URL asks for a replica too. Readers still see such writes, so only durability is checked there.
 */
class FaultsIT {

    private static final boolean LONG = Boolean.getBoolean("revtree.it.long");

    /**
     * Topologies of several servers that clients reach only through their URL, so that a proxy can cut off one writer.
     */
    private static final Set<Topology> BY_URL = Set.of(
            Topology.CONSUL_THREE_ACL, Topology.ETCD_THREE, Topology.POSTGRES_PGBOUNCER, Topology.POSTGRES_STANDBY);

    private static final long SEED = Long.getLong("revtree.seed", 1);
    private static final int ROUNDS = Integer.getInteger("revtree.it.rounds", LONG ? 5 : 1);
    private static final int PROCESSES = 4;
    private static final int SOME = 5;
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /**
     * Timeout of every second process. It is shorter than the faults, so that answers come too late, and shorter than
     * the timeout of the others.
     */
    private static final String SHORT_TIMEOUT = "requestTimeout=4s";

    private static final Duration CUT = Duration.ofSeconds(6);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path scratch;

    @ParameterizedTest(name = "on {0}")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    @EnumSource(
            names = {
                "REDIS",
                "REDIS_CLUSTER",
                "REDIS_SENTINEL",
                "CASSANDRA",
                "CASSANDRA_THREE",
                "CASSANDRA_TWO_DCS",
                "CONSUL",
                "CONSUL_THREE_ACL",
                "ETCD",
                "ETCD_THREE",
                "POSTGRES",
                "POSTGRES_PGBOUNCER",
                "POSTGRES_STANDBY"
            })
    void everyAcknowledgedCommitIsThereOnceAndAllWritersContinue(Topology topology) throws Exception {
        assumeTrue(
                LONG || topology == Topology.REDIS,
                "faults on " + topology.label() + " belong to long runs: -Drevtree.it.long=true");
        String what = "seed " + SEED + " of faults on " + topology.label();
        try (Servers servers = Stand.start(topology)) {
            String url = servers.url("faults-" + UUID.randomUUID())
                    + (topology == Topology.REDIS_SENTINEL ? "&ack=replica:1" : "");
            try (KvStore store = KvStores.open(url)) {
                History.create(store).close();
            }
            List<Server> nodes = servers.nodes();
            try (Gates gates = new Gates(nodes);
                    WriterProcesses writers = new WriterProcesses(what, PATIENCE)) {
                boolean proxied = nodes.size() == 1 || BY_URL.contains(topology);
                for (int i = 0; i < PROCESSES; i++) {
                    String reached = i == 0 && proxied ? gates.through(url) : url;
                    if (topology == Topology.CASSANDRA_TWO_DCS && i >= PROCESSES / 2) {
                        reached = url.replace("dc=datacenter1", "dc=datacenter2");
                    }
                    writers.join(
                            i % 2 == 0 ? UrlOptions.with(reached, SHORT_TIMEOUT) : reached, SEED * 100 + i, scratch);
                }
                writers.awaitAll(SOME);
                for (int round = 0; round < ROUNDS; round++) {
                    if (topology == Topology.REDIS_SENTINEL) {
                        failOver(nodes.subList(0, 2), writers);
                    }
                    killEach(nodes, writers);
                    pause(nodes.get(0), writers);
                    if (proxied) {
                        cutOff(gates, writers);
                    }
                    if (topology == Topology.REDIS) {
                        fill(nodes.get(0), writers);
                    }
                }
                if (topology == Topology.POSTGRES_STANDBY) {
                    PlainPostgres.failOver(servers);
                    writers.awaitAll(SOME);
                }
                check(topology, what, url, writers.end());
            }
        }
    }

    /** Adds a proxy for each server, for the writer that is cut off from all of them. */
    private record Gates(List<Server> nodes, List<TcpGate> proxies) implements AutoCloseable {

        Gates(List<Server> nodes) {
            this(nodes, nodes.stream().map(node -> new TcpGate(node.port())).toList());
        }

        String through(String url) {
            String proxied = url;
            for (int i = 0; i < nodes.size(); i++) {
                proxied = proxied.replace(
                        ":" + nodes.get(i).port(), ":" + proxies.get(i).port());
            }
            return proxied;
        }

        @Override
        public void close() {
            proxies.forEach(TcpGate::close);
        }
    }

    /** Kills the servers one after the other, and so the leader too. The others continue where there are several. */
    private static void killEach(List<Server> nodes, WriterProcesses writers) {
        for (Server node : nodes) {
            node.kill();
            node.start();
            writers.awaitAll(SOME);
        }
    }

    /** Kills the master and restarts it once the replica has replaced it. */
    private static void failOver(List<Server> pair, WriterProcesses writers) {
        boolean isFirstMaster = isMaster(pair.get(0));
        Server master = pair.get(isFirstMaster ? 0 : 1);
        Server replica = pair.get(isFirstMaster ? 1 : 0);
        master.kill();
        Eventually.holds("the replica is the master", () -> isMaster(replica));
        master.start();
        writers.awaitAll(SOME);
    }

    private static boolean isMaster(Server redis) {
        try (Resp resp = new Resp(redis.port())) {
            return resp.call("INFO", "replication").contains("role:master");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void pause(Server node, WriterProcesses writers) throws InterruptedException {
        node.pause();
        TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
        node.resume();
        writers.awaitAll(SOME);
    }

    /** Cuts off the first writer for longer than its timeout, while the others continue. */
    private static void cutOff(Gates gates, WriterProcesses writers) throws InterruptedException {
        gates.proxies.forEach(TcpGate::shut);
        TimeUnit.NANOSECONDS.sleep(CUT.toNanos());
        writers.awaitCommits(4 * SOME, 1, 2, 3);
        gates.proxies.forEach(TcpGate::open);
        writers.awaitAll(SOME);
    }

    private static void fill(Server redis, WriterProcesses writers) throws IOException {
        try (Resp resp = new Resp(redis.port())) {
            assertThat(resp.call("CONFIG", "SET", "maxmemory", "1mb")).isEqualTo("OK");
            writers.awaitFailures();
            assertThat(resp.call("CONFIG", "SET", "maxmemory", "0")).isEqualTo("OK");
        }
        writers.awaitAll(SOME);
    }

    private static void check(Topology topology, String what, String url, List<Journal> journals) {
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            Checker checker = new Checker(what, false, journals);
            if (topology == Topology.REDIS_SENTINEL) {
                checker.checkDurability(root);
            } else {
                checker.check(root);
            }
            assertThat(checker.landed()).as(what).isGreaterThan(PROCESSES * SOME);
            if (LONG) {
                System.out.println(what + ": " + checker.landed() + " commits landed in " + ROUNDS
                        + " rounds, of requests " + counts(journals));
            }
        }
    }

    private static Map<Outcome.Kind, Long> counts(List<Journal> journals) {
        return journals.stream()
                .flatMap(journal -> journal.outcomes().values().stream())
                .collect(Collectors.groupingBy(Outcome::kind, TreeMap::new, Collectors.counting()));
    }
}
