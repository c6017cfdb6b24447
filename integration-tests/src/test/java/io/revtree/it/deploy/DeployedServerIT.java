package io.revtree.it.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.revtree.it.stand.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server as the files in {@code dist/deploy} start it. */
class DeployedServerIT {

    private static final Path PROJECT = Path.of(System.getProperty("basedir", "."))
            .resolve("..")
            .toAbsolutePath()
            .normalize();

    private static final String RUN = "revtree.it.run=" + System.getenv().getOrDefault("REVTREE_IT_RUN", "none");

    /** Image, volume and container have the same name. */
    private final String name = "revtree-it-" + UUID.randomUUID();

    private boolean usesDocker;

    private record Result(int code, String output) {}

    /** Returns stderr and then stdout. Docker relays the two separately, so their order in one pipe would be random. */
    private static Result attempt(List<String> command) throws IOException, InterruptedException {
        Path errors = Files.createTempFile("revtree-it", ".err");
        try {
            Process process = new ProcessBuilder(command)
                    .directory(PROJECT.toFile())
                    .redirectError(errors.toFile())
                    .start();
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.waitFor(), (Files.readString(errors) + out).strip());
        } finally {
            Files.delete(errors);
        }
    }

    /**
     * Runs a command that must succeed, and returns its output.
     *
     * @param words the first arguments, with spaces between them
     * @param more further arguments, which may contain spaces
     */
    private static String run(String words, String... more) throws IOException, InterruptedException {
        List<String> command =
                Stream.concat(Stream.of(words.split(" ")), Stream.of(more)).toList();
        Result result = attempt(command);
        assertThat(result.code())
                .as("%s%n%s", String.join(" ", command), result.output())
                .isZero();
        return result.output();
    }

    /** Returns the image with Java, and skips the test if there is none. */
    private String base() throws IOException, InterruptedException {
        String base = System.getProperty("revtree.it.java.image");
        assumeThat(base)
                .as("-Drevtree.it.java.image, which integration-tests/images/build java prints")
                .isNotNull();
        assumeThat(PROJECT.resolve("config-cli/target/revtree.jar"))
                .as("the jar that ./verify builds")
                .exists();
        usesDocker = true;
        run("docker image inspect " + base); // otherwise Docker asks a registry
        return Objects.requireNonNull(base);
    }

    @AfterEach
    void removeFromDocker() throws IOException, InterruptedException {
        if (usesDocker) {
            attempt(List.of("docker", "rm", "-f", name));
            attempt(List.of("docker", "volume", "rm", name));
            attempt(List.of("docker", "rmi", name));
        }
    }

    /** Sends a request from inside the container, which has no network and no HTTP client. */
    private String get(String path, String token) throws IOException, InterruptedException {
        String request = "GET " + path + " HTTP/1.0\r\nHost: localhost\r\nAuthorization: Bearer " + token + "\r\n\r\n";
        return run(
                "docker exec " + name + " bash -c",
                "exec 3<>/dev/tcp/127.0.0.1/7380 && printf %s \"$0\" >&3 && cat <&3",
                request);
    }

    private String inspect(String template) throws IOException, InterruptedException {
        return run("docker inspect -f " + template + " " + name);
    }

    @Test
    void theImageServesATreeOnItsVolume() throws Exception {
        run("docker build --build-arg BASE=" + base() + " -t " + name + " -f dist/deploy/Dockerfile .");
        run("docker volume create --label " + RUN + " " + name);
        // With the restrictions of compose.yaml.
        String start = "docker run --label " + RUN + " --network none -v " + name + ":/var/lib/revtree"
                + " --read-only --tmpfs /tmp:exec --cap-drop ALL --security-opt no-new-privileges:true";
        run(
                start + " --rm -v",
                PROJECT.resolve("examples/src/main/proto/access") + ":/schema:ro",
                name,
                "init",
                "--schema=/schema/network.proto",
                "--root=access.Network");
        assertThat(run(start + " --rm --entrypoint bash " + name + " -c", "/opt/revtree/ready || echo unhealthy"))
                .as("without a server")
                .contains("Connection refused")
                .endsWith("unhealthy");
        run(start + " -d --name " + name + " --health-interval 1s " + name);

        Eventually.holds(
                "the container is healthy",
                () -> inspect("{{.State.Health.Status}}").equals("healthy"));
        String token = run("docker exec " + name + " revtree token ci");
        assertThat(get("/v1/schema", token)).contains("message Network");
        assertThat(get("/metrics", token)).contains("revtree_store_calls_seconds_count");
        assertThat(run("docker exec " + name + " id -u")).isEqualTo("10001");
        assertThat(run("docker logs " + name))
                .contains("GET /readyz 200", "retention: all history; hourly gc")
                .doesNotContain("code=");
        run("docker stop -t 60 " + name);
        assertThat(inspect("{{.State.ExitCode}}")).isEqualTo("143");
    }

    /** Follows the steps at the top of the unit as root. A container has no systemd, so the test starts the server. */
    @Test
    void theStepsOfTheUnitInstallAServerThatKnowsItsToken(@TempDir Path folder) throws Exception {
        UnitFile unit = UnitFile.read(PROJECT.resolve("dist/deploy/revtree.service"));
        run(
                "docker run -d -i --label " + RUN + " --network none --name " + name + " -w /unpacked -v",
                Installation.unpack(folder).home() + ":/unpacked:ro",
                base(),
                "cat");
        String shell = "docker exec " + name + " bash -ec";
        run(shell, "ln -s \"$(command -v java)\" /usr/bin/java");

        String printed = run(shell, "systemctl() { :; }\n" + unit.steps());
        String token = printed.lines().reduce("", (earlier, later) -> later);
        run("docker exec -d -u " + unit.setting("User") + " " + name + " bash -c", unit.script());

        Eventually.holds("the server is ready", () -> get("/readyz", "").endsWith("ok"));
        assertThat(get("/v1/schema", token)).contains("message Network");
    }
}
