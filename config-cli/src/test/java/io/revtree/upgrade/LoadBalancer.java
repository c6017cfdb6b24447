package io.revtree.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** An nginx that sends requests to the servers {@code a} and {@code b} in turn. It repeats no request, and so hides no failure. */
final class LoadBalancer {

    final String url;
    private final Path folder;

    LoadBalancer(Path folder, Processes processes, int portOfA, int portOfB) throws IOException, InterruptedException {
        this.folder = folder;
        int port = processes.freePort();
        url = "http://127.0.0.1:" + port;
        // A file takes a server out, since a reload would take effect at an unknown time.
        String configuration = """
                daemon off;
                master_process off;
                pid nginx.pid;
                events {}
                http {
                    log_format answers '$status $request';
                    access_log answers.log answers;
                    client_body_temp_path .;
                    proxy_temp_path .;
                    fastcgi_temp_path .;
                    scgi_temp_path .;
                    uwsgi_temp_path .;
                    upstream a { server 127.0.0.1:%2$d; }
                    upstream b { server 127.0.0.1:%3$d; }
                    upstream both { server 127.0.0.1:%2$d max_fails=0; server 127.0.0.1:%3$d max_fails=0; }
                    server {
                        listen 127.0.0.1:%1$d;
                        set $servers both;
                        if (-f a.is-out) { set $servers b; }
                        if (-f b.is-out) { set $servers a; }
                        location / {
                            proxy_pass http://$servers;
                            proxy_http_version 1.1;
                            proxy_set_header Host $http_host;
                            proxy_buffering off;
                            proxy_next_upstream off;
                        }
                    }
                }
                """.formatted(port, portOfA, portOfB);
        Files.writeString(folder.resolve("nginx.conf"), configuration);
        processes.start(
                "nginx",
                List.of(Processes.installed("nginx"), "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr"),
                Map.of());
        processes.awaitOk(port, "/readyz");
    }

    /** Sends no further request to a server. Its running ones go on. */
    void takeOut(String server) throws IOException {
        Files.createFile(folder.resolve(server + ".is-out"));
    }

    void add(String server) throws IOException {
        Files.delete(folder.resolve(server + ".is-out"));
    }

    /** Returns the status and the request line of each request that has ended. */
    List<String> answers() throws IOException {
        return Files.readAllLines(folder.resolve("answers.log"));
    }
}
