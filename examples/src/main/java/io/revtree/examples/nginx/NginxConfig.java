package io.revtree.examples.nginx;

import java.util.Map;
import java.util.stream.Collectors;

/** The text of {@code nginx.conf} for a server. All of its paths are below the prefix folder, so any user can run it. */
final class NginxConfig {

    /** The URL path at which a server tells the id of its configuration. */
    static final String ID_PATH = "/.config-id";

    private NginxConfig() {}

    static String of(Server server, Profile profile, String id) {
        String expires = quoted(profile.getExpires().isEmpty() ? "off" : profile.getExpires());
        String headers = profile.getHeadersMap().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(header -> "add_header " + quoted(header.getKey()) + " " + quoted(header.getValue()) + ";")
                .collect(Collectors.joining(" "));
        return """
                pid nginx.pid;
                error_log error.log;
                worker_shutdown_timeout 2s;
                events {}
                http {
                    access_log off;
                    client_body_temp_path temp;
                    fastcgi_temp_path temp;
                    proxy_temp_path temp;
                    scgi_temp_path temp;
                    uwsgi_temp_path temp;
                    server {
                        listen 127.0.0.1:%s;
                        location = %s { return 200 %s; }
                        location / {
                            expires %s;
                            %s
                            return 200 %s;
                        }
                    }
                }
                """.formatted(server.getPort(), ID_PATH, id, expires, headers, quoted(server.getText() + "\n"));
    }

    /** Returns the host and the port at which a configuration listens. */
    static String address(String config) {
        return config.replaceFirst("(?s).*?listen (.*?);.*", "$1");
    }

    /** Quotes a value, so that it cannot add directives. */
    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
