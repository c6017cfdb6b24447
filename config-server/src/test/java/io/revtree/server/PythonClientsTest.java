package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.examples.access.Device;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs in {@code src/test/python} as clients of a server. */
@Tag("ci")
class PythonClientsTest {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path folder;

    @SuppressWarnings("NullAway.Init") // set before each test
    private TokenFile tokens;

    @SuppressWarnings("NullAway.Init") // set before each test
    private ServedNetwork network;

    @BeforeEach
    void start() {
        tokens = new TokenFile(folder.resolve("tokens"));
        network = new ServedNetwork(builder -> builder.tokens(tokens));
    }

    @AfterEach
    void close() {
        network.close();
    }

    private void assertDeviceIsLeftWithVlan(int vlan) {
        assertThat(network.root.refresh().get("/devices/olt-01", Device.class).getVlan())
                .isEqualTo(vlan);
    }

    @Test
    void aPythonProgramReadsCommitsAndWatchesOverHttp() throws Exception {
        Programs programs = new Programs(folder);
        String python = programs.python("urllib.request");
        String program = Programs.script("http_client.py");

        assertThat(programs.run(python, program, network.server.uri().toString(), tokens.add("python", Role.WRITE)))
                .isEmpty();
        assertDeviceIsLeftWithVlan(102);
    }

    @Test
    void aPythonProgramReadsCommitsAndWatchesOverGrpc() throws Exception {
        Programs programs = new Programs(folder);
        String python = programs.pythonWithService();
        URI server = network.server.uri();
        String program = Programs.script("grpc_client.py");

        assertThat(programs.run(
                        python, program, server.getHost() + ":" + server.getPort(), tokens.add("python", Role.WRITE)))
                .isEmpty();
        assertDeviceIsLeftWithVlan(102);
    }

    @Test
    @Tag("full")
    void openApiGeneratorMakesAClientThatReadsAndWrites() throws Exception {
        Path generator =
                Path.of("target/openapi-generator/openapi-generator-cli.jar").toAbsolutePath();
        Assumptions.assumeTrue(Files.exists(generator), "-Pfull downloads the generator");
        Programs programs = new Programs(folder);
        String token = tokens.add("python", Role.WRITE);
        Files.writeString(
                folder.resolve("openapi.json"),
                network.send(HttpRequest.newBuilder(network.server.uri().resolve("/v1/openapi.json"))
                                .header("Authorization", "Bearer " + token))
                        .body());
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String python = Programs.find("pydantic-python");

        assertThat(programs.run(java, "-jar", generator.toString(), "generate", "-g", "python", "-i", "openapi.json"))
                .doesNotStartWith("exit code");

        assertThat(programs.run(
                        python,
                        Programs.script("generated_client.py"),
                        network.server.uri().toString(),
                        token))
                .doesNotStartWith("exit code");

        assertDeviceIsLeftWithVlan(102);
    }
}
