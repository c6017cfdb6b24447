package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts two servers with the arguments of the manifest in dist/deploy/kubernetes, on the loopback address and without a cluster. */
@Tag("ci")
class KubernetesManifestTest {

    private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:\\d+");

    @Test
    void itsServersAnswerTheProbesAndShareTheirCommits(@TempDir Path folder) throws Exception {
        String url = "memory:" + folder.getFileName();
        CommandLineRun cli = new CommandLineRun(folder);
        try (KvStore store = KvStores.open(url)) {
            cli.with("REVTREE_STORE", url).initSmall();
            String token = cli.run("token", "admin", "--role", "admin", "--tokens", folder + "/tokens")
                    .out()
                    .strip();
            String limited = cli.run("token", "ci", "--role", "write", "--tokens", folder + "/tokens")
                    .out()
                    .strip();
            String[] arguments = shown("args: \\[([^]]*)]")
                    .get(0)
                    .replace("\"0.0.0.0:7380\"", "127.0.0.1:0")
                    .replace("/run/revtree", folder.toString())
                    .replace("/run/access", "../dist/deploy")
                    .split(",\\s+", -1);

            try (RunningCommand first = cli.start(arguments)) {
                String writer = urlOf(first);
                try (RunningCommand second = cli.start(arguments)) {
                    String reader = urlOf(second);
                    cli.with("REVTREE_TOKEN", limited);
                    assertThat(cli.run("set", "/devices/olt-1", "vlan=7", "--server", writer)
                                    .err())
                            .contains("ci may not write");
                    cli.with("REVTREE_TOKEN", token);
                    cli.run("set", "/devices/olt-1", "vlan=7", "--server", writer)
                            .commit();

                    cli.run("get", "/devices/olt-1", "--field", "vlan", "--server", reader)
                            .prints("7");
                    assertThat(shown("httpGet: \\{path: (\\S+),"))
                            .hasSize(2)
                            .allSatisfy(probe ->
                                    assertThat(statusOf(reader + probe)).isEqualTo(200));
                }
            }
            assertThat(store.readRef("heads/main")).isNotNull();
        }
    }

    private static List<String> shown(String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(Path.of("../dist/deploy/kubernetes/deployment.yaml")))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static String urlOf(RunningCommand server) {
        server.await(() -> ADDRESS.matcher(server.printed()).find());
        return "http://"
                + ADDRESS.matcher(server.printed())
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group();
    }

    private static int statusOf(String url) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
