package io.revtree.client;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The options of a client. They are set only on a copy that no other code has seen yet. */
final class ClientSettings implements Cloneable {
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");
    private static final int HEARTBEAT_SECONDS_MAX = 10;

    enum Secrets {
        REFUSE,
        KEEP_SEALED,
        REVEAL
    }

    final List<String> servers;

    @Nullable
    Path tokenFile;

    LiveConnector connector = new LiveConnector(null);

    @Nullable
    Path cache;

    Duration timeout = Duration.ofSeconds(15);
    Secrets secrets = Secrets.REFUSE;
    boolean isEffective = true;
    boolean hasChildren = true;

    ClientSettings(List<String> urls) {
        if (urls.isEmpty()) {
            throw new IllegalArgumentException("no server is named; give a URL such as https://config.example");
        }
        servers = urls.stream().map(ClientSettings::checked).distinct().toList();
    }

    private static String checked(String url) {
        // The message leaves the URL out, which may have a password.
        if (!url.matches("https?://[^@?#,\\s]+") || URI.create(url).getHost() == null) {
            throw new IllegalArgumentException("the URL of a server has the form https://HOST[:PORT][/PREFIX];"
                    + " give a token with tokenFile, and a private authority with caFile");
        }
        if (url.startsWith("http:") && !LOOPBACK.contains(URI.create(url).getHost())) {
            throw new IllegalArgumentException(
                    url + " would send the token over the network unencrypted; write https://");
        }
        return url.replaceAll("/+$", "");
    }

    ClientSettings copy() {
        try {
            return (ClientSettings) clone();
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the parameters that select a value. */
    String query(String path) {
        return "path=" + URLEncoder.encode(path, StandardCharsets.UTF_8) + "&children=" + hasChildren + "&effective="
                + isEffective + "&reveal=" + (secrets == Secrets.REVEAL);
    }

    URI uri(String server, String path) {
        return URI.create(server + "/v1/live?" + query(path) + "&heartbeat="
                + Math.min(timeout.toSeconds() / 3, HEARTBEAT_SECONDS_MAX));
    }
}
