package io.revtree.it.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files in {@code dist/deploy}, as far as they work without Docker and systemd. */
@EnabledOnOs(OS.LINUX)
class DeploymentFilesIT {

    private static final Path DEPLOY =
            Path.of(System.getProperty("basedir", "."), "../dist/deploy").toAbsolutePath();

    @ParameterizedTest
    @ValueSource(strings = {"Dockerfile", "compose.yaml", "revtree.service", "kubernetes/deployment.yaml"})
    void aDeploymentKeepsHistoryAndCollectsGarbage(String file) throws IOException {
        assertThat(Files.readString(DEPLOY.resolve(file)).replaceAll("#.*", ""))
                .contains("--gc")
                .doesNotContain("--retention")
                .doesNotContainPattern("RETENTION.*\\d");
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", "kubernetes/deployment.yaml"})
    void aContainerGetsTheFolderOfItsAccessFile(String file) throws IOException {
        assertThat(Files.readString(DEPLOY.resolve(file)).replaceAll("#.*", ""))
                .contains("--access, /run/access/access.yaml")
                .containsPattern(":/run/access:ro|mountPath: /run/access,");
    }

    @ParameterizedTest
    @CsvSource({
        "serve --listen 0.0.0.0:PORT, 200, 0",
        "serve --listen=PORT --name agent, 503, 1",
        "init -- revtree serve --listen 127.0.0.1:PORT, 200, 0",
        "serve --listen PORT --cert a --key b, 400, 0",
        "reconcile web --listen PORT -- push --cert a, 503, 1",
        "reconcile web -- push --listen PORT, 503, 0",
        "agent web /hosts/a, 503, 0"
    })
    void theHealthCheckFollowsTheCommand(String command, int status, int exitCode) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/readyz", request -> request.sendResponseHeaders(status, -1));
        server.start();
        try (Terminal terminal = new Terminal(DEPLOY, System.getenv())) {
            assertThat(terminal.run("./ready "
                            + command.replace(
                                    "PORT", String.valueOf(server.getAddress().getPort()))))
                    .isEqualTo(new Terminal.Result("", exitCode));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void onlyTheStoreOfTheImageGivesWayToAServer(@TempDir Path folder) throws Exception {
        Path java = Files.writeString(folder.resolve("java"), "#!/bin/sh\nprintf %s \"$REVTREE_STORE\"");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        String store = Files.readString(DEPLOY.resolve("Dockerfile")).replaceAll("(?s).*REVTREE_STORE=(\\S+).*", "$1");

        try (Terminal terminal = new Terminal(DEPLOY, Map.of("PATH", folder.toString(), "REVTREE_STORE", store))) {
            assertThat(terminal.run("./revtree ls").output()).isEqualTo(store);
            assertThat(terminal.run("REVTREE_SERVER=s ./revtree ls").output()).isEmpty();
            assertThat(terminal.run("REVTREE_SERVER=s REVTREE_STORE=own ./revtree ls")
                            .output())
                    .isEqualTo("own");
        }
    }
}
