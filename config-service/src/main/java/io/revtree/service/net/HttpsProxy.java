package io.revtree.service.net;

import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The proxy for outgoing requests that {@code HTTPS_PROXY} and {@code NO_PROXY} name. If it gives no connection, the host is called
 * directly: the variables are often set for other programs, without an exception for hosts that the proxy cannot reach. Thread-safe.
 */
public final class HttpsProxy {

    private static final String IPV4 = "[0-9]{1,3}(?:\\.[0-9]{1,3}){3}";
    private static final Pattern NETWORK = Pattern.compile("(" + IPV4 + ")/([12]?[0-9]|3[0-2])");

    private final Map<String, String> environment;

    HttpsProxy(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Sets up a connection that is not connected yet. */
    @FunctionalInterface
    public interface Setup {
        void apply(HttpURLConnection connection) throws IOException;
    }

    /** Returns the proxy of this process. The JVM's own property takes precedence over the variables. */
    public static HttpsProxy ofProcess() {
        return new HttpsProxy(System.getProperty("https.proxyHost") == null ? System.getenv() : Map.of());
    }

    /** Connects to an address, without sending the request. */
    public HttpURLConnection connect(URI address, Setup setup) throws IOException {
        IOException ofProxy = null;
        try {
            URI proxy = proxyFor(address);
            if (proxy != null) {
                return connected(through(proxy, address), setup);
            }
        } catch (IOException e) {
            ofProxy = e;
        }
        try {
            return connected((HttpURLConnection) address.toURL().openConnection(), setup);
        } catch (IOException e) {
            if (ofProxy == null) {
                throw e;
            }
            String both = "through HTTPS_PROXY: " + ofProxy.getMessage() + ", and directly: " + e.getMessage();
            throw ofProxy instanceof SSLException || e instanceof SSLException
                    ? new SSLException(both, e)
                    : new IOException(both, e);
        }
    }

    private static HttpURLConnection connected(HttpURLConnection connection, Setup setup) throws IOException {
        setup.apply(connection);
        connection.connect();
        return connection;
    }

    private static HttpURLConnection through(URI proxy, URI address) throws IOException {
        InetSocketAddress place =
                InetSocketAddress.createUnresolved(proxy.getHost(), proxy.getPort() < 0 ? 80 : proxy.getPort());
        HttpURLConnection connection =
                (HttpURLConnection) address.toURL().openConnection(new Proxy(Proxy.Type.HTTP, place));
        if (proxy.getUserInfo() != null) {
            String[] login = proxy.getUserInfo().split(":", 2);
            connection.setAuthenticator(new Authenticator() {
                // The JDK would repeat a wrong password until the account is locked.
                private boolean wasAsked;

                @Override
                protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                    if (wasAsked || getRequestorType() != RequestorType.PROXY) {
                        return null;
                    }
                    wasAsked = true;
                    return new PasswordAuthentication(login[0], (login.length < 2 ? "" : login[1]).toCharArray());
                }
            });
        }
        return connection;
    }

    /** Returns the proxy for an address; null for none. A proxy on another machine has another localhost. */
    @Nullable
    URI proxyFor(URI address) throws IOException {
        String value = variable("https_proxy");
        if (value.isEmpty()
                || !"https".equals(address.getScheme())
                || address.getHost() == null
                || isExcepted(address)) {
            return null;
        }
        URI proxy = parse(value);
        return isLoopback(address) && !isLoopback(proxy) ? null : proxy;
    }

    private static boolean isLoopback(URI address) {
        return address.getHost().matches("(?i)localhost|127(\\.[0-9]{1,3}){3}|\\[::1]");
    }

    private static URI parse(String value) throws IOException {
        try {
            URI proxy = new URI(value.contains("://") ? value : "http://" + value);
            if ("http".equalsIgnoreCase(proxy.getScheme()) && proxy.getHost() != null && proxy.getPort() <= 0xffff) {
                return proxy;
            }
        } catch (URISyntaxException e) {
            // Its message could quote a password.
        }
        throw new IOException("the variable must have the form http://[USER:PASSWORD@]HOST:PORT");
    }

    private boolean isExcepted(URI address) {
        String host = address.getHost().toLowerCase(Locale.ROOT);
        String port = ":" + (address.getPort() < 0 ? 443 : address.getPort());
        return Stream.of(variable("no_proxy").toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
                .anyMatch(entry -> {
                    String domain = "." + entry.replaceFirst("^\\*?\\.", "");
                    return entry.equals("*")
                            || ("." + host).endsWith(domain)
                            || ("." + host + port).endsWith(domain)
                            || host.equals("[" + entry + "]")
                            || isInNetwork(host, entry);
                });
    }

    private static boolean isInNetwork(String host, String entry) {
        Matcher network = NETWORK.matcher(entry);
        return network.matches()
                && host.matches(IPV4)
                && (bits(host) ^ bits(network.group(1))) >> (32 - Integer.parseInt(network.group(2))) == 0;
    }

    private static long bits(String address) {
        return Stream.of(address.split("\\.", -1))
                .mapToLong(Long::parseLong)
                .reduce(0, (high, low) -> (high << 8) | low);
    }

    private String variable(String name) {
        String value = environment.getOrDefault(name, "");
        return (value.isEmpty() ? environment.getOrDefault(name.toUpperCase(Locale.ROOT), "") : value).strip();
    }
}
