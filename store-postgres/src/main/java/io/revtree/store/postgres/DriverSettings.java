package io.revtree.store.postgres;

import io.revtree.store.HostPort;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreOption;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The settings of pgjdbc for a store's URL, completed by the environment variables of psql. Thread-safe. */
final class DriverSettings {

    private static final int PORT = 5432;
    private static final String FORM = "postgresql://USER@HOST/DATABASE?tree=NAME";
    private static final String WRITABLE = "read-write";
    private static final Map<String, String> TLS_ALIASES =
            Map.of("ca", "sslrootcert", "cert", "sslcert", "key", "sslkey");

    /** The parameters whose variables change where psql connects, or how safely. Reading them would move or lock out existing trees. */
    private static final List<String> ONLY_IN_URL = List.of("options", "gssencmode", "sslnegotiation");

    private static final List<String> UNSUPPORTED_VARIABLES = List.of(
            "PGHOSTADDR",
            "PGSERVICE",
            "PGREQUIREAUTH",
            "PGREQUIRESSL",
            "PGSSLCRL",
            "PGSSLCRLDIR",
            "PGSSLMINPROTOCOLVERSION");

    private final StoreUrl url;
    private final Duration connectTimeout;
    private final Function<String, @Nullable String> environment;
    private final List<HostPort> hosts;
    private final String database;

    DriverSettings(StoreUrl url, Duration connectTimeout, Function<String, @Nullable String> environment) {
        this.url = url;
        this.connectTimeout = connectTimeout;
        this.environment = environment;
        if (url.option("host") != null || url.toString().matches("(?i)[^/]*//([^/]*@)?(%2F|[/?]|$).*")) {
            throw new InvalidStoreUrlException(
                    url + " needs a host before its path, and Unix sockets are not supported; write " + FORM);
        }
        hosts = hosts(PORT);
        if (!url.path().matches("(/[^/]*)?")) {
            throw new InvalidStoreUrlException(url + " is not written " + FORM);
        }
        database = nonEmpty(url.option("dbname"))
                .or(() -> nonEmpty(url.path().replace("/", "")))
                .or(() -> variable("PGDATABASE"))
                .orElseGet(this::user);
        // Mistakes are reported here, and not as failures to connect.
        TlsSettings unusedFiles = PostgresTls.settings(properties());
    }

    List<HostPort> hosts() {
        return hosts;
    }

    private List<HostPort> hosts(int defaultPort) {
        return url.hosts((int) url.number("port", defaultPort, 1, 65_535));
    }

    private String user() {
        return nonEmpty(url.user()).or(() -> parameter("user")).orElse(System.getProperty("user.name"));
    }

    /** Returns a warning for each variable that psql would obey with this URL, but the store ignores. */
    List<String> warnings() {
        Map<String, String> remedies = new TreeMap<>();
        boolean usesDefaultPort = !hosts.equals(hosts(PORT + 1));
        if (usesDefaultPort && !String.valueOf(PORT).equals(environment.apply("PGPORT"))) {
            remedies.put("PGPORT", "it uses port " + PORT + " unless the URL has HOST:PORT");
        }
        ONLY_IN_URL.stream()
                .filter(name -> url.option(name) == null)
                .forEach(name ->
                        remedies.put(variableOf(name), "add " + name + "=VALUE to the URL, or unset the variable"));
        UNSUPPORTED_VARIABLES.forEach(
                name -> remedies.put(name, "check that the URL is enough, and unset the variable"));
        return remedies.entrySet().stream()
                .filter(remedy -> variable(remedy.getKey()).isPresent())
                .map(remedy ->
                        "The store in PostgreSQL at " + this + " ignores " + remedy.getKey() + "; " + remedy.getValue())
                .toList();
    }

    String jdbcUrl(HostPort host) {
        return "jdbc:postgresql://" + host + "/" + StoreUrl.encode(database);
    }

    /** Returns the settings for one login. Secrets are read each time, so they can be rotated. Without a password, the driver reads .pgpass. */
    Properties properties() {
        Properties properties = new Properties();
        properties.put("user", user());
        nonEmpty(url.password())
                .or(() -> parameter("password"))
                .ifPresent(password -> properties.put("password", password));
        properties.put("ApplicationName", url.option("application_name", "revtree"));
        properties.put("channelBinding", choice("channel_binding", "prefer", "disable", "prefer", "require"));
        // The driver's "primary" is libpq's "read-write". PrimaryPool refuses a standby in any case.
        String target =
                choice("target_session_attrs", hosts.size() > 1 ? WRITABLE : "primary", "primary", WRITABLE, "any");
        properties.put("targetServerType", target.equals(WRITABLE) ? "primary" : "any");
        properties.put("hostRecheckSeconds", "0");
        properties.put("tcpKeepAlive", String.valueOf(url.number("keepalives", 1, 0, 1) == 1));
        parameter("options").ifPresent(options -> properties.put("options", options));
        if (parameter("gssencmode").isPresent()) {
            properties.put("gssEncMode", choice("gssencmode", "prefer", "disable", "prefer", "require"));
        }
        String seconds = String.valueOf(connectTimeout.plusMillis(999).toSeconds());
        properties.put("connectTimeout", seconds);
        properties.put("socketTimeout", seconds);
        properties.put("sslResponseTimeout", String.valueOf(connectTimeout.toMillis()));
        addTls(properties);
        return properties;
    }

    private void addTls(Properties properties) {
        Map<String, String> files = new TreeMap<>();
        for (StoreOption option : TlsSettings.options()) {
            Optional.ofNullable(url.option(option.name()))
                    .or(() ->
                            Optional.ofNullable(TLS_ALIASES.get(option.name())).flatMap(this::parameter))
                    .ifPresent(value -> files.put(option.name(), value));
        }
        boolean namesAuthority = files.containsKey("ca");
        String mode = choice(
                "sslmode",
                namesAuthority ? "verify-full" : "prefer",
                "disable",
                "allow",
                "prefer",
                "require",
                "verify-ca",
                "verify-full");
        if (url.flag("ssl", false) && !mode.startsWith("verify-")) {
            mode = "require";
        }
        String negotiation = choice("sslnegotiation", "postgres", "postgres", "direct");
        if (negotiation.equals("direct") && !mode.matches("require|verify-.*")) {
            throw new InvalidStoreUrlException(
                    "sslnegotiation=direct of " + url + " needs TLS; write sslmode=require or verify-full");
        }
        properties.put("sslNegotiation", negotiation);
        Path usual = Path.of(System.getProperty("user.home"), ".postgresql", "root.crt");
        if (!namesAuthority && mode.matches("require|verify-.*") && Files.exists(usual)) {
            files.put("ca", usual.toString());
        }
        boolean verifies = files.containsKey("ca") || mode.startsWith("verify-");
        files.remove("ca", "system");
        if (verifies && !files.containsKey("ca") && !mode.equals("verify-full")) {
            // Anybody can get a certificate from a public authority, so only the name in it proves something.
            throw new InvalidStoreUrlException("sslmode " + mode + " of " + url
                    + " needs a file as sslrootcert; name one, or write sslmode=verify-full");
        }
        properties.put("sslmode", mode);
        PostgresTls.select(properties, files, verifies);
    }

    private String choice(String name, String standard, String... allowed) {
        String value = parameter(name).orElse(standard);
        if (!List.of(allowed).contains(value)) {
            throw new InvalidStoreUrlException("option " + name + " of " + url
                    + (ONLY_IN_URL.contains(name) ? "" : ", or else the variable " + variableOf(name) + ",")
                    + " has a value that the store does not support; write one of " + String.join(", ", allowed));
        }
        return value;
    }

    private Optional<String> parameter(String name) {
        return nonEmpty(url.option(name))
                .or(() -> ONLY_IN_URL.contains(name) ? Optional.empty() : variable(variableOf(name)));
    }

    private Optional<String> variable(String name) {
        return nonEmpty(environment.apply(name));
    }

    private static String variableOf(String parameter) {
        return "PG" + parameter.replace("_", "").toUpperCase(Locale.ROOT);
    }

    private static Optional<String> nonEmpty(@Nullable String value) {
        return Optional.ofNullable(value).filter(text -> !text.isEmpty());
    }

    /** Returns the servers and the database, without secrets. */
    @Override
    public String toString() {
        return url.toString().replaceAll("^[^/]*//(\\*+@)?|\\?.*", "");
    }
}
