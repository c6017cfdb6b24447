package io.revtree.it.stand;

import java.io.DataInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Cassandra with little memory, and a log that is synced before each acknowledgement. A single node requires a login,
 * and over TLS also a client certificate. Nodes of a cluster require neither.
 */
final class Cassandra {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int HEADER = 9;
    private static final byte STARTUP = 1;
    private static final byte READY = 2;
    private static final byte AUTHENTICATE = 3;
    private static final byte AUTH_RESPONSE = 15;
    private static final byte AUTH_SUCCESS = 16;

    /** Name and password of the user that a new server creates. */
    private static final String LOGIN = "cassandra";

    private Cassandra() {}

    /**
     * Starts a cluster. Each node starts when the previous one answers, because only one can join at a time.
     *
     * @param datacentres the datacentre of each node; URLs use the first one by default
     * @param replication replication of the keyspace, as in a URL
     */
    static void nodes(Group group, List<String> datacentres, String replication) throws MissingServerException {
        int count = datacentres.size();
        int[] ports = IntStream.range(0, count).map(i -> Ports.free()).toArray();
        int seed = Ports.free();
        Certificates certificates = Certificates.OF_SERVERS;
        boolean guarded = count == 1;
        for (int i = 0; i < count; i++) {
            int storage = i == 0 ? seed : Ports.free();
            String home = group.home(Engine.CASSANDRA);
            String configuration = configuration(home, token(i, count), ports[i], storage, seed, count)
                    + (guarded ? guards(home) : "");
            List<String> options = new ArrayList<>(options(home, Ports.free(), count));
            options.addAll(group.durability(
                    "-Dcassandra.config.allow_system_properties=true",
                    "-Dcassandra.settings.commitlog_sync=batch",
                    "-Dcassandra.settings.commitlog_sync_period=0ms"));
            group.begin(new Launch(Engine.CASSANDRA, home, ports[i], List.of("-f"), answers(ports[i]))
                            .withFile("stand.yaml", configuration)
                            .withFile("rackdc.properties", "dc=" + datacentres.get(i) + "\nrack=rack1\n")
                            .withFile("server.pem", certificates.key() + certificates.server())
                            .withFile("clients.pem", certificates.authority())
                            .withEnvironment(Map.of(
                                    "MAX_HEAP_SIZE",
                                    "512M",
                                    "HEAP_NEWSIZE",
                                    "160M",
                                    "JVM_EXTRA_OPTS",
                                    String.join(" ", options)))
                            .withPatience(PATIENCE))
                    .await();
        }
        String hosts = IntStream.of(ports).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        // The clients and servers share one clock, so deletions need not wait longer.
        String login = guarded ? LOGIN + ":" + LOGIN + "@" : "";
        group.reachedBy(tree -> "cassandra://" + login + hosts + "/revtree?dc=" + datacentres.get(0)
                + "&create=true&replication=" + replication + "&clockSkew=1s&tree=" + tree);
        String authority = group.file("ca.crt", certificates.authority()).toString();
        String shown = "&keystore=" + group.file("client.p12", certificates.clientStore()) + "&keystorePassword="
                + Certificates.PASSWORD;
        group.reachedOverTlsBy(tree -> group.url(tree) + "&ca=" + authority + (guarded ? shown : ""));
    }

    /** JVM options, for containers and processes. */
    static List<String> options(String home, int jmx, int count) {
        return List.of(
                "-Dcassandra.config=file://" + home + "/stand.yaml",
                "-Dcassandra-rackdc.properties=file://" + home + "/rackdc.properties",
                "-Dcassandra.jmx.local.port=" + jmx,
                "-Dcassandra.superuser_setup_delay_ms=0",
                "-Dcassandra.auth_bcrypt_gensalt_log2_rounds=4",
                "-Dcassandra.skip_wait_for_gossip_to_settle=0",
                // An idle node would wake up 500 times a second, for the clock of its timeouts.
                "-Dcassandra.approximate_time_precision_ms=50",
                "-Dcassandra.ring_delay_ms=2000",
                "-Dcassandra.consistent.rangemovement=false",
                "-Dcassandra.system_auth.default_rf=" + count,
                "-XX:MaxDirectMemorySize=256M",
                "-XX:TieredStopAtLevel=1",
                // The option above would shrink it to 48 MB.
                "-XX:ReservedCodeCacheSize=240m");
    }

    /** The tokens divide the ring into equal parts. */
    private static BigInteger token(int index, int count) {
        BigInteger part = BigInteger.ONE.shiftLeft(64).divide(BigInteger.valueOf(count));
        return part.multiply(BigInteger.valueOf(index))
                .subtract(BigInteger.ONE.shiftLeft(63))
                .add(BigInteger.ONE);
    }

    /** Returns whether the login works. The server creates its user only after it has begun to listen. */
    private static Probe answers(int port) {
        return () -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MILLIS);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                // one option: CQL_VERSION is 3.0.0
                byte answer = ask(socket, STARTUP, "\0\1\0\13CQL_VERSION\0\0053.0.0");
                if (answer == AUTHENTICATE) {
                    String login = "\0" + LOGIN + "\0" + LOGIN;
                    answer = ask(socket, AUTH_RESPONSE, "\0\0\0" + (char) login.length() + login);
                }
                return answer == READY || answer == AUTH_SUCCESS;
            }
        };
    }

    /** Returns the opcode of the answer to a frame of protocol version 4. */
    private static byte ask(Socket socket, byte kind, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.ISO_8859_1);
        ByteBuffer frame = ByteBuffer.allocate(HEADER + bytes.length);
        socket.getOutputStream()
                .write(frame.put((byte) 4)
                        .put((byte) 0)
                        .putShort((short) 0)
                        .put(kind)
                        .putInt(bytes.length)
                        .put(bytes)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] header = new byte[HEADER];
        in.readFully(header);
        in.skipNBytes(ByteBuffer.wrap(header).getInt(HEADER - Integer.BYTES));
        return header[4];
    }

    /** Text at the end of the configuration, inside its TLS options. */
    private static String guards(String home) {
        return """
                  require_client_auth: true
                  truststore: "%s/clients.pem"
                authenticator: PasswordAuthenticator
                authorizer: CassandraAuthorizer
                role_manager: CassandraRoleManager
                """.formatted(home);
    }

    private static String configuration(String home, BigInteger token, int port, int storage, int seed, int count) {
        // A cluster must give up on a killed node. A single node is only ever slow, on a busy machine.
        int timeoutSeconds = count == 1 ? 60 : 10;
        return """
                cluster_name: revtree
                num_tokens: 1
                initial_token: %s
                partitioner: org.apache.cassandra.dht.Murmur3Partitioner
                endpoint_snitch: GossipingPropertyFileSnitch
                seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: "127.0.0.1:%d"}]}]
                auto_bootstrap: false
                listen_address: 127.0.0.1
                storage_port: %d
                rpc_address: 127.0.0.1
                native_transport_port: %d
                data_file_directories: ["%5$s/data"]
                commitlog_directory: "%5$s/commitlog"
                hints_directory: "%5$s/hints"
                saved_caches_directory: "%5$s/saved_caches"
                cdc_raw_directory: "%5$s/cdc"
                # As in the file that Cassandra ships. Options of the JVM override these two.
                commitlog_sync: periodic
                commitlog_sync_period: 10000ms
                # It caps the next four, by default at 12 s.
                native_transport_timeout: %6$ds
                request_timeout: %6$ds
                read_request_timeout: %6$ds
                range_request_timeout: %6$ds
                write_request_timeout: %6$ds
                cas_contention_timeout: 10s
                commitlog_segment_size: 16MiB
                auto_snapshot: false
                batch_size_warn_threshold: 64KiB
                batch_size_fail_threshold: 640KiB
                unlogged_batch_across_partitions_warn_threshold: 1000
                concurrent_reads: 8
                concurrent_writes: 64
                concurrent_counter_writes: 8
                concurrent_compactors: 1
                memtable_heap_space: 96MiB
                memtable_offheap_space: 64MiB
                file_cache_size: 32MiB
                key_cache_size: 8MiB
                counter_cache_size: 0MiB
                client_encryption_options:
                  enabled: true
                  optional: true
                  keystore: "%5$s/server.pem"
                  ssl_context_factory: {class_name: org.apache.cassandra.security.PEMBasedSslContextFactory}
                """.formatted(token, seed, storage, port, home, timeoutSeconds);
    }
}
