package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An nginx before a server, with the configuration of the manual. Only its ports and the files for TLS are replaced. */
final class Nginx implements AutoCloseable {

    static final Path CERTIFICATE =
            Path.of("src/test/resources/io/revtree/server/tls/first.crt").toAbsolutePath();

    private static final Path MANUAL = Path.of("../docs/operations/server.md");
    private static final Pattern BLOCK = Pattern.compile("(?s)```nginx\n(.*?)```");

    /** Replaces the beginning of the block {@code http}, so that nginx is one process that writes only to its folder. */
    private static final String HTTP = """
            daemon off;
            master_process off;
            pid nginx.pid;
            http {
                access_log off;
                client_body_temp_path .;
                proxy_temp_path .;
                fastcgi_temp_path .;
                scgi_temp_path .;
                uwsgi_temp_path .;
            """;

    final URI uri;
    private final Process process;

    Nginx(URI server, Path folder) throws IOException, InterruptedException {
        String program = Programs.find("nginx");
        Matcher manual = BLOCK.matcher(Files.readString(MANUAL));
        assertThat(manual.find()).as("the manual has a block for nginx").isTrue();
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            uri = URI.create("https://localhost:" + free.getLocalPort());
        }
        String block = manual.group(1)
                .replace("listen 443", "listen 127.0.0.1:" + uri.getPort())
                .replace("127.0.0.1:7380", server.getAuthority())
                .replace("/etc/ssl/config.example.pem", CERTIFICATE.toString())
                .replace(
                        "/etc/ssl/config.example.key",
                        CERTIFICATE.resolveSibling("first.key").toString());
        assertThat(block).contains("listen 127.0.0.1:").contains("grpc://" + server.getAuthority());
        Files.writeString(folder.resolve("nginx.conf"), block.replace("http {", HTTP));
        Path log = folder.resolve("nginx.log");
        process = new ProcessBuilder(program, "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        while (!Files.exists(folder.resolve("nginx.pid"))) { // which it writes when it listens
            assertThat(process.waitFor(10, TimeUnit.MILLISECONDS))
                    .as(Files.readString(log))
                    .isFalse();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
