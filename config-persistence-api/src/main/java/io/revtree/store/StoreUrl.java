package io.revtree.store;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The URL of a store: {@code scheme:path?options} or {@code scheme://authority/path?options}.
 *
 * <ul>
 *   <li>The authority is {@code [user[:password]@]host[:port][,host[:port]]…}, with IPv6 addresses in brackets.
 *   <li>Options are written {@code name=value}, separated by {@code &}, each name once.
 *   <li>User, password, path and values are percent-encoded UTF-8; {@code +} and {@code #} have no special meaning.
 *   <li>In user, password, path and values, {@code ${env:NAME}} stands for an environment variable,
 *       {@code ${file:PATH}} for the text of a file of at most 64 KiB, without trailing line ends, and
 *       {@code ${secret:NAME}} for what the program returns for this name, see {@link KvStores#open(String,
 *       Function)}. The text is read on each use, is not decoded, and is never shown by this
 *       class.
 * </ul>
 *
 * <p>{@link #toString} hides user and password, and the value of each option whose name ends in {@code password},
 * {@code token} or {@code secret}. So do all exceptions thrown here: they are {@link InvalidStoreUrlException}s that
 * name the part, its value, and what it should be. Immutable and thread-safe.
 */
public final class StoreUrl {

    private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*");
    private static final Pattern OPTION_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

    private static final BitSet PLAIN = new BitSet();

    static {
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~/"
                .chars()
                .forEach(PLAIN::set);
    }

    private final String scheme;
    private final UrlText text;
    private final @Nullable String userInfo;
    private final String hosts;
    private final String path;
    private final Map<String, String> options;
    private final String shown;

    private StoreUrl(String url, UrlText.Environment environment) {
        int colon = url.indexOf(':');
        if (colon < 0 || !SCHEME.matcher(url.substring(0, colon)).matches()) {
            throw new InvalidStoreUrlException("the URL of a store begins with a scheme and a colon, as in memory: or"
                    + " rocksdb:./inventory; this one does not");
        }
        scheme = url.substring(0, colon).toLowerCase(Locale.ROOT);
        text = UrlText.parse(scheme, url.substring(colon + 1), environment);
        String rest = text.raw();
        int question = rest.indexOf('?');
        String place = question < 0 ? rest : rest.substring(0, question);
        String query = question < 0 ? "" : rest.substring(question + 1);
        if (place.startsWith("//")) {
            int slash = place.indexOf('/', 2);
            String authority = slash < 0 ? place.substring(2) : place.substring(2, slash);
            int at = authority.lastIndexOf('@');
            userInfo = at < 0 ? null : authority.substring(0, at);
            hosts = authority.substring(at + 1);
            path = slash < 0 ? "" : place.substring(slash);
        } else {
            userInfo = null;
            hosts = "";
            path = place;
        }
        options = options(query);
        shown = shown(place);
        // Checked here, so that a wrong escape is found before any part is used.
        text.checkEscapes(shown, place, query);
    }

    /**
     * Parses a URL. Secrets that it refers to are not read yet.
     *
     * @param url the text of the URL
     * @return the URL
     * @throws InvalidStoreUrlException if it does not have the form of a URL
     */
    public static StoreUrl parse(String url) {
        return new StoreUrl(url, System::getenv);
    }

    /**
     * Parses a URL with secrets that the program knows, as {@link KvStores#open(String, Function)} describes.
     *
     * @param url the text of the URL
     * @param secrets returns the secret with a name, or null if there is none; called by several threads
     * @return the URL
     * @throws InvalidStoreUrlException if it does not have the form of a URL
     */
    public static StoreUrl parse(String url, Function<String, @Nullable String> secrets) {
        return new StoreUrl(url, new UrlText.Environment() {
            @Override
            public @Nullable String get(String name) {
                return System.getenv(name);
            }

            @Override
            public @Nullable String secret(String name) {
                return secrets.apply(name);
            }
        });
    }

    static StoreUrl parseWith(UrlText.Environment environment, String url) {
        return new StoreUrl(url, environment);
    }

    /**
     * Percent-encodes a text, so that it can be a user, a password, a path or the value of an option.
     *
     * @param text any text
     * @return the text with an escape for each character that has a meaning in URLs, except for the slash
     */
    public static String encode(String text) {
        StringBuilder encoded = new StringBuilder(text.length());
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            if (b < 0 || !PLAIN.get(b)) {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
            } else {
                encoded.append((char) b);
            }
        }
        return encoded.toString();
    }

    /**
     * Returns this URL with servers, and with options that it leaves out. Stores use it to take both from the
     * environment variables of their engine's own tools, if a URL names no server.
     *
     * @param newScheme the scheme
     * @param authority user and hosts, as a URL has them
     * @param defaults the values of options, as a URL has them, by name; those that this URL has are ignored
     * @return the complete URL
     * @throws InvalidStoreUrlException if the authority has a path
     * @throws IllegalStateException if this URL {@link #hasAuthority names servers}
     */
    public StoreUrl withServers(String newScheme, String authority, Map<String, String> defaults) {
        if (hasAuthority()) {
            throw new IllegalStateException(shown + " names servers already");
        }
        if (authority.indexOf('/') >= 0) {
            throw new InvalidStoreUrlException("the servers for " + shown + " are not written host:port");
        }
        Map<String, String> all = new LinkedHashMap<>(options);
        all.replaceAll((name, raw) -> text.show(raw));
        defaults.forEach(all::putIfAbsent);
        StringBuilder url = new StringBuilder(newScheme)
                .append("://")
                .append(authority)
                .append(path.startsWith("/") ? "" : "/")
                .append(text.show(path));
        char separator = '?';
        for (Map.Entry<String, String> option : all.entrySet()) {
            url.append(separator).append(option.getKey()).append('=').append(option.getValue());
            separator = '&';
        }
        return new StoreUrl(url.toString(), text.environment());
    }

    /**
     * Returns the scheme.
     *
     * @return the scheme in lower case
     */
    public String scheme() {
        return scheme;
    }

    /**
     * Returns whether the URL names a user or hosts: {@code redis://localhost} does, {@code rocksdb:./x} and
     * {@code rocksdb:///x} do not.
     *
     * @return whether it has an authority
     */
    public boolean hasAuthority() {
        return userInfo != null || !hosts.isEmpty();
    }

    /**
     * Returns the hosts.
     *
     * @param defaultPort the port of hosts that do not name one
     * @return the hosts in their order, at least one
     * @throws InvalidStoreUrlException if there is no host, or a malformed one
     */
    public List<HostPort> hosts(int defaultPort) {
        if (hosts.isEmpty()) {
            throw new InvalidStoreUrlException(shown + " names no host; write " + scheme + "://host:" + defaultPort);
        }
        List<HostPort> found = new ArrayList<>();
        for (String host : hosts.split(",", -1)) {
            HostPort read = text.hasReference(host) ? null : HostPort.parse(host, defaultPort);
            if (read == null) {
                throw badHost();
            }
            found.add(read);
        }
        return List.copyOf(found);
    }

    /**
     * Returns the path.
     *
     * @return the decoded path, with its leading slash if there is an authority; empty if there is none
     */
    public String path() {
        return text.resolve("the path", path);
    }

    /**
     * Returns the user, which is a secret.
     *
     * @return the decoded user, or null if there is none
     */
    public @Nullable String user() {
        if (userInfo == null) {
            return null;
        }
        int colon = userInfo.indexOf(':');
        return text.resolve("the user", colon < 0 ? userInfo : userInfo.substring(0, colon));
    }

    /**
     * Returns the password, which is a secret.
     *
     * @return the decoded password, or null if there is none
     */
    public @Nullable String password() {
        int colon = userInfo == null ? -1 : userInfo.indexOf(':');
        return userInfo == null || colon < 0 ? null : text.resolve("the password", userInfo.substring(colon + 1));
    }

    /**
     * Returns the names of the options in the URL.
     *
     * @return the names in their order
     */
    public Set<String> optionNames() {
        return options.keySet();
    }

    /**
     * Refuses options that the store does not have. {@link KvStores} does this before it calls a provider.
     *
     * @param known the options of the store
     * @throws InvalidStoreUrlException if this URL has another one; the message lists the known ones
     */
    public void checkOptions(List<StoreOption> known) {
        Set<String> names = known.stream().map(StoreOption::name).collect(Collectors.toSet());
        for (String name : options.keySet()) {
            if (!names.contains(name)) {
                throw new InvalidStoreUrlException("unknown option " + name + " in " + shown + "; known are "
                        + (known.isEmpty() ? "none" : describe(known)));
            }
        }
    }

    private static String describe(List<StoreOption> known) {
        return known.stream()
                .sorted(Comparator.comparing(StoreOption::name))
                .map(option -> option.name() + " (" + option.meaning()
                        + (option.defaultValue() == null ? "" : "; by default " + option.defaultValue()) + ")")
                .collect(Collectors.joining(", "));
    }

    /**
     * Returns the value of an option.
     *
     * @param name the name of the option
     * @return the decoded value, or null if the URL does not have the option
     */
    public @Nullable String option(String name) {
        String raw = options.get(name);
        return raw == null ? null : text.resolve("option " + name, raw);
    }

    /**
     * Returns the option {@code token}, for the header of a request, without space around it. A variable or a file may end
     * in a line end.
     *
     * @return the token, or null if the URL has none
     * @throws InvalidStoreUrlException if it has a character that no header may have. The message does not show the token,
     *     as that of an HTTP client would
     */
    public @Nullable String token() {
        String option = option("token");
        if (option == null) {
            return null;
        }
        String token = option.strip();
        if (!token.matches("[ -~]*")) {
            throw new InvalidStoreUrlException("the option token of " + this
                    + " has a line end or another character that no token has; write only the token there");
        }
        return token;
    }

    /**
     * Returns the value of an option, or a default.
     *
     * @param name the name of the option
     * @param defaultValue the result if the URL does not have the option
     * @return the decoded value, or the default
     */
    public String option(String name, String defaultValue) {
        String value = option(name);
        return value == null ? defaultValue : value;
    }

    /**
     * Returns the value of an option that is {@code true} or {@code false}.
     *
     * @param name the name of the option
     * @param defaultValue the result if the URL does not have the option
     * @return the value, or the default
     * @throws InvalidStoreUrlException if the value is anything else
     */
    public boolean flag(String name, boolean defaultValue) {
        String value = option(name);
        if (value == null) {
            return defaultValue;
        }
        return switch (value) {
            case "true" -> true;
            case "false" -> false;
            default -> throw refused(name, value, "true or false");
        };
    }

    /**
     * Returns the value of an option that is a whole number.
     *
     * @param name the name of the option
     * @param defaultValue the result if the URL does not have the option
     * @param min the least value
     * @param max the greatest value
     * @return the value, or the default
     * @throws InvalidStoreUrlException if the value is not a whole number, or is out of range
     */
    public long number(String name, long defaultValue, long min, long max) {
        String value = option(name);
        if (value == null) {
            return defaultValue;
        }
        Long number = Quantity.number(value);
        if (number != null && number >= min && number <= max) {
            return number;
        }
        throw refused(name, value, "a whole number from " + min + " to " + max);
    }

    /**
     * Returns the value of an option that is a time with a unit, such as {@code 500ms}, {@code 10s}, {@code 5m} or
     * {@code 1h}.
     *
     * @param name the name of the option
     * @param defaultValue the result if the URL does not have the option
     * @param min the least value
     * @param max the greatest value
     * @return the value, or the default
     * @throws InvalidStoreUrlException if the value is not such a time, or is out of range
     */
    public Duration duration(String name, Duration defaultValue, Duration min, Duration max) {
        String value = option(name);
        if (value == null) {
            return defaultValue;
        }
        Duration duration = Quantity.duration(value);
        if (duration != null && duration.compareTo(min) >= 0 && duration.compareTo(max) <= 0) {
            return duration;
        }
        throw refused(
                name,
                value,
                "a time as 500ms, 10s, 5m or 1h, from " + Quantity.write(min) + " to " + Quantity.write(max));
    }

    /**
     * Returns the value of an option that is a number of bytes, such as {@code 65536}, {@code 512KiB}, {@code 64MiB} or
     * {@code 1GiB}.
     *
     * @param name the name of the option
     * @param defaultValue the result if the URL does not have the option
     * @param min the least value
     * @param max the greatest value
     * @return the value, or the default
     * @throws InvalidStoreUrlException if the value is not such a number, or is out of range
     */
    public long bytes(String name, long defaultValue, long min, long max) {
        String value = option(name);
        if (value == null) {
            return defaultValue;
        }
        Long bytes = Quantity.bytes(value);
        if (bytes != null && bytes >= min && bytes <= max) {
            return bytes;
        }
        throw refused(name, value, "a number of bytes as 65536, 512KiB, 64MiB or 1GiB, from " + min + " to " + max);
    }

    /** Returns whether both URLs are written alike, apart from the case of the scheme. */
    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof StoreUrl other
                && scheme.equals(other.scheme)
                && text.written().equals(other.text.written());
    }

    @Override
    public int hashCode() {
        return text.written().hashCode();
    }

    /** Returns the URL as it was written, with {@code ***} for each secret. */
    @Override
    public String toString() {
        return shown;
    }

    private Map<String, String> options(String query) {
        Map<String, String> found = new LinkedHashMap<>();
        for (String option : query.isEmpty() ? new String[0] : query.split("&", -1)) {
            int equals = option.indexOf('=');
            String name = equals < 0 ? option : option.substring(0, equals);
            if (equals < 0 || !OPTION_NAME.matcher(name).matches()) {
                // Not quoted, because a password with an unencoded question mark ends up here.
                throw new InvalidStoreUrlException(
                        "the options of a " + scheme + ": URL are written name=value, with & between" + " them; option "
                                + (found.size() + 1) + " is not (a ? elsewhere is written %3F)");
            }
            if (found.put(name, option.substring(equals + 1)) != null) {
                throw new InvalidStoreUrlException(
                        "option " + name + " of a " + scheme + ": URL is given twice; leave one");
            }
        }
        return java.util.Collections.unmodifiableMap(found);
    }

    private String shown(String place) {
        // Everything up to the last @ may be a secret, because the user may have left a slash unencoded.
        int at = place.lastIndexOf('@');
        boolean authority = place.startsWith("//");
        StringBuilder shownUrl = new StringBuilder(scheme).append(':');
        if (at >= 0 && (authority || place.lastIndexOf(':', at) >= 0)) {
            shownUrl.append(authority ? "//***" : "***").append(place, at, place.length());
        } else {
            shownUrl.append(place);
        }
        char separator = '?';
        for (Map.Entry<String, String> option : options.entrySet()) {
            String value = isSecret(option.getKey()) ? "***" : option.getValue();
            shownUrl.append(separator).append(option.getKey()).append('=').append(value);
            separator = '&';
        }
        return text.show(shownUrl.toString());
    }

    private boolean isSecret(String option) {
        String raw = options.get(option);
        return StoreOption.holdsSecret(option) || (raw != null && raw.indexOf('@') >= 0);
    }

    private InvalidStoreUrlException refused(String name, String value, String right) {
        String raw = options.get(name);
        boolean hidden = isSecret(name) || (raw != null && text.hasReference(raw));
        return new InvalidStoreUrlException(
                "option " + name + " of " + shown + " is " + (hidden ? "***" : value) + "; write " + right);
    }

    private InvalidStoreUrlException badHost() {
        return new InvalidStoreUrlException(
                "the hosts of " + shown + " are not written host:port, with commas between them, an IPv6"
                        + " address in brackets and a port from 1 to 65535");
    }
}
