package io.revtree.it.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Ports;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The installation commands and command lines of the systemd units, below a temporary folder and as one user, without a sandbox. */
@EnabledOnOs(OS.LINUX)
class UnitsIT {

    private static final String SERVER = "revtree.service";
    private static final String RECONCILER = "revtree-reconciler@.service";
    private static final String BACKUP = "revtree-backup.service";

    private static final String WITHOUT_ROOT = "useradd() { :; }; systemctl() { :; }; runuser() { shift 3; \"$@\"; }\n";

    private final Path root;
    private final Path archive;
    private final Map<String, String> environment;
    private final int port = Ports.free();
    private final List<Terminal> terminals = new ArrayList<>();

    UnitsIT(@TempDir Path root) throws IOException, InterruptedException {
        Installation installation = Installation.unpack(root);
        this.root = root;
        archive = installation.home();
        environment = new HashMap<>(installation.environment());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        for (String folder :
                List.of("etc/default", "etc/systemd/system", "var/lib/revtree-reconciler", "usr/local/bin")) {
            Files.createDirectories(root.resolve(folder));
        }
    }

    @AfterEach
    void killAll() {
        terminals.forEach(Terminal::close);
    }

    @Test
    void theUnitsAreValid() throws Exception {
        assumeThat(Path.of("/usr/bin/systemd-analyze")).exists();
        succeed("mkdir ROOT/units ROOT/opt && cp -R . ROOT/opt/revtree && cp dist/deploy/backup ROOT/opt/revtree");
        for (String name :
                succeed("cd dist/deploy && ls *.service *.timer").lines().toList()) {
            Files.writeString(root.resolve("units").resolve(name), unit(name).text());
        }

        assertThat(succeed("systemd-analyze verify ROOT/units/*")).isEmpty();
    }

    @Test
    void theServerDoesNotStartWithoutItsAccessFileAndNamesTheRemedy() throws Exception {
        Files.createDirectories(root.resolve("var/lib/revtree"));

        Terminal.Result missing = terminal().run(start(SERVER));
        Files.writeString(root.resolve("etc/default/revtree"), "SERVE_OPTIONS=--host a --access b\n");
        Terminal.Result twice = terminal().run(start(SERVER));

        assertThat(missing.exitCode()).isOne();
        assertThat(missing.output()).contains("access.yaml is missing", "install dist/deploy/access.yaml");
        assertThat(twice.exitCode()).isOne();
        assertThat(twice.output()).contains("set ACCESS_FILE");
    }

    @Test
    void theUnitsWorkTogetherOnRocksDb() throws Exception {
        serveReconcileBackUpAndRestore(install(SERVER), "");
    }

    @Test
    @Tag("full")
    void theUnitsWorkTogetherOnPostgres() throws Exception {
        String url = Stand.shared(Topology.POSTGRES)
                .url("t" + UUID.randomUUID().toString().replace("-", ""));
        String printed = install(SERVER);
        succeed("revtree copy --from rocksdb:ROOT/var/lib/revtree/store --to '" + url + "'");

        serveReconcileBackUpAndRestore(printed, "REVTREE_STORE=" + url + "\n");
    }

    private void serveReconcileBackUpAndRestore(String printedBySteps, String settings) throws Exception {
        environment.put("REVTREE_TOKEN", printedBySteps.lines().reduce("", (earlier, later) -> later));
        String server = " --server http://127.0.0.1:" + port;
        Files.writeString(root.resolve("etc/default/revtree"), settings + "SERVE_OPTIONS=--listen " + port + "\n");
        terminal().startAndReadLine(start(SERVER));
        Eventually.holds("the server is ready", () -> {
            URI.create("http://127.0.0.1:" + port + "/readyz")
                    .toURL()
                    .openStream()
                    .close();
            return true;
        });

        assertThat(terminal().run("revtree add /devices id=olt" + server).output())
                .contains("ci may not write");
        succeed("sed -i 's/# write:/write:/' ROOT/etc/revtree/access.yaml && revtree add /devices id=olt" + server);

        succeed("printf '#!/bin/sh\\ncat >calls' >ROOT/usr/local/bin/push && chmod +x ROOT/usr/local/bin/push");
        install(RECONCILER);
        Terminal reconciler = terminal();
        reconciler.startAndReadLine(start(RECONCILER));
        Path calls = root.resolve("var/lib/revtree-reconciler/calls");
        Eventually.holds("the driver is called", () -> Files.readString(calls).contains("/devices/olt"));

        install(BACKUP);
        succeed(start(BACKUP));
        assertThat(succeed("revtree copy --from rocksdb:$(echo ROOT/var/backups/revtree/*) --to rocksdb:ROOT/restored"))
                .contains("these reconcilers are paused: push");
        assertThat(succeed("revtree ls /devices --store rocksdb:ROOT/restored")).isEqualTo("olt\n");
    }

    /** Returns a unit of the archive, with the folders and the port of this test. */
    private UnitFile unit(String name) throws IOException {
        return new UnitFile(Files.readString(archive.resolve("dist/deploy").resolve(name))
                .replaceAll("/(etc|var|opt|usr/local)/", root + "$0")
                .replace("/usr/bin/java", System.getProperty("java.home") + "/bin/java")
                .replace("-o revtree -g revtree", "")
                .replace(":7380", ":" + port)
                .replace("%i", "push"));
    }

    private String install(String name) throws IOException, InterruptedException {
        return succeed("set -e; " + WITHOUT_ROOT + unit(name).steps());
    }

    /** Returns the command that runs a unit. Like a service, it gets none of the variables of the test's client. */
    private String start(String name) throws IOException {
        return "(unset REVTREE_TOKEN\n" + unit(name).script() + ")";
    }

    private String succeed(String command) throws IOException, InterruptedException {
        Terminal.Result result = terminal().run("(" + command.replaceAll("\\bROOT/", root + "/") + "\n)");
        assertThat(result.exitCode()).as("%s%n%s", command, result.output()).isZero();
        return result.output();
    }

    private Terminal terminal() throws IOException {
        Terminal terminal = new Terminal(archive, environment);
        terminals.add(terminal);
        return terminal;
    }
}
