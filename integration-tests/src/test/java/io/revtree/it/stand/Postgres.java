package io.revtree.it.stand;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** PostgreSQL with optional TLS. The user {@code client} logs in with a certificate, and all others with a password. */
final class Postgres {

    private static final String PASSWORD = "of-the-superuser";

    private Postgres() {}

    static void one(Group group) throws MissingServerException {
        reachedAt(group, "127.0.0.1:" + primary(group, ""));
        Certificates certificates = Certificates.OF_SERVERS;
        String files = "&ca=" + group.file("ca.crt", certificates.authority())
                + "&sslcert=" + group.file("client.crt", certificates.client())
                + "&sslkey=" + group.file("client.key", certificates.clientKey());
        group.reachedOverTlsBy(tree -> group.url(tree).replace("sslmode=disable", "sslmode=verify-full") + files);
    }

    /** Few sessions, which take turns, bring out any reliance on the state of a session. */
    static void behindPgBouncer(Group group) throws MissingServerException {
        int server = primary(group, "");
        int port = Ports.free();
        String home = group.home(Engine.PGBOUNCER);
        group.begin(new Launch(Engine.PGBOUNCER, home, port, List.of(home + "/pgbouncer.ini"), answers(port))
                        .withFile("users", "\"postgres\" \"" + PASSWORD + "\"\n")
                        .withFile("pgbouncer.ini", """
                                [databases]
                                * = host=127.0.0.1 port=%d
                                [pgbouncer]
                                listen_addr = 127.0.0.1
                                listen_port = %d
                                auth_type = scram-sha-256
                                auth_file = %s/users
                                pool_mode = transaction
                                default_pool_size = 4
                                max_client_conn = 500
                                server_round_robin = 1
                                server_login_retry = 1
                                """.formatted(server, port, home)))
                .await();
        reachedAt(group, "127.0.0.1:" + port);
    }

    /** The primary is the first node, but the last host of the URL. */
    static void withStandby(Group group) throws MissingServerException {
        int primary = primary(group, "-c 'synchronous_standby_names=*'");
        int standby =
                start(group, "PGPASSWORD=" + PASSWORD + " pg_basebackup -R -c fast -h 127.0.0.1 -p " + primary, "");
        reachedAt(group, "127.0.0.1:" + standby + ",127.0.0.1:" + primary);
    }

    private static int primary(Group group, String settings) throws MissingServerException {
        return start(group, "initdb --locale C -E UTF8 -A scram-sha-256 --pwfile password", settings);
    }

    private static int start(Group group, String creation, String settings) throws MissingServerException {
        int port = Ports.free();
        String home = group.home(Engine.POSTGRES);
        String script = """
                cd %1$s && umask 077 && cat server.key >private.key
                test -d data || %2$s --no-sync -U postgres -D data || exit
                exec postgres -D data -h 127.0.0.1 -p %3$d -k '' -N 300 -c hba_file=%1$s/hba -c max_wal_size=128MB -c jit=off \
                -c ssl=on -c ssl_cert_file=../server.crt -c ssl_key_file=../private.key -c ssl_ca_file=../ca.crt %4$s %5$s
                """.formatted(home, creation, port, settings, String.join(" ", group.durability()));
        group.begin(new Launch(Engine.POSTGRES, home, port, List.of("-c", script), answers(port))
                        .withIdentity(Certificates.OF_SERVERS)
                        .withFile("ca.crt", Certificates.OF_SERVERS.authority())
                        .withFile("password", PASSWORD)
                        .withFile(
                                "hba",
                                "hostssl all client 127.0.0.1/32 cert\nhost all,replication all 127.0.0.1/32 scram-sha-256\n")
                        .withPatience(Duration.ofMinutes(3)))
                .await();
        return port;
    }

    /** Without the optimizing compiler, TLS would take most of a test's time. */
    private static void reachedAt(Group group, String hosts) {
        group.reachedBy(
                tree -> "postgresql://postgres:" + PASSWORD + "@" + hosts + "/postgres?sslmode=disable&tree=" + tree);
    }

    private static Probe answers(int port) {
        String url = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?sslmode=disable&socketTimeout=5";
        return () -> {
            try (Connection connection = DriverManager.getConnection(url, "postgres", PASSWORD)) {
                return connection.isValid(0);
            } catch (SQLException e) {
                throw new IOException(e);
            }
        };
    }
}
