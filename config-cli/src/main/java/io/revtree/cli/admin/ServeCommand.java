package io.revtree.cli.admin;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.Commit;
import io.revtree.Keyring;
import io.revtree.cli.command.Author;
import io.revtree.cli.command.KeyFileOption;
import io.revtree.cli.command.OpenTree;
import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.CommandEnd;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.metrics.DeadlineMetrics;
import io.revtree.metrics.ReconcilerMetrics;
import io.revtree.metrics.RevtreeMetrics;
import io.revtree.server.AccessFile;
import io.revtree.server.BrokenAccessFileException;
import io.revtree.server.RevtreeServer;
import io.revtree.server.ServerMetrics;
import io.revtree.service.text.Text;
import io.revtree.store.StoreUrl;
import java.io.IOException;
import java.net.BindException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code serve} command, which answers HTTP requests and gRPC calls with the tree. */
@Command(
        name = "serve",
        description = {
            "Serve the tree over HTTP and gRPC, until Ctrl-C.",
            "If it listens only on this machine, the command prints a URL that logs one browser in. Programs, and callers from other"
                    + " machines, need a token that revtree token has made.",
            "The server can have two private keys: --key is for TLS, and --key-file is for the tree's secrets."
        },
        footer = {
            "",
            "Examples:",
            "  revtree serve",
            "  revtree serve --access access.yaml",
            "  revtree serve --listen 0.0.0.0:7380 --cert server.crt --key server.key --host config.example",
            "  revtree serve --listen 0.0.0.0:7380 --behind-proxy --host config.example --gc"
        })
public final class ServeCommand extends StoreCommand {

    private static final int PORT = 7380;
    private static final int SECONDS_TO_CLOSE = 35;

    @Option(
            names = "--listen",
            paramLabel = "[HOST:]PORT",
            description = "The address to listen at; by default 127.0.0.1:7380, which only this machine reaches.")
    private String address = "127.0.0.1:" + PORT;

    @ArgGroup(exclusive = false)
    private @Nullable Certificate certificate;

    /** Files for TLS, which are of use only together. */
    private static final class Certificate {

        @Option(
                names = "--cert",
                required = true,
                paramLabel = "FILE",
                description =
                        "PEM file with the certificate of the server, which then speaks TLS. Read again when it changes.")
        @SuppressWarnings("NullAway.Init") // set by picocli
        private Path file;

        @Option(
                names = "--key",
                required = true,
                paramLabel = "FILE",
                description =
                        "PEM file with the private key of the TLS certificate. The key of the tree's secrets is --key-file.")
        @SuppressWarnings("NullAway.Init") // set by picocli
        private Path key;

        @Option(
                names = "--client-ca",
                paramLabel = "FILE",
                description =
                        "PEM file with the certificate authorities whose client certificates are accepted as logins. The common name of a"
                                + " certificate is the caller, with the role of the token of that name.")
        private @Nullable Path clientAuthorities;
    }

    @Option(
            names = "--behind-proxy",
            description = "Accept other machines without TLS, because a proxy in front of the server provides it.")
    private boolean behindProxy;

    @Option(
            names = "--path-prefix",
            paramLabel = "PATH",
            description = "The path below which a proxy offers the server, such as /revtree.")
    private String pathPrefix = "";

    @Option(
            names = "--access",
            paramLabel = "FILE",
            description = "YAML file with rights by path, protected paths and OpenID Connect issuers. Anything that it"
                    + " does not grant is refused, except to admins. Read again when it changes.")
    private @Nullable Path access;

    @Option(
            names = "--notify",
            paramLabel = "FILE",
            description =
                    "YAML file with the webhooks that are notified of commits, proposals, rollbacks, halts and brakes.")
    private @Nullable Path receivers;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description =
                    "The tree's name in the web interface, such as production. Default: the end of the store's URL.")
    private @Nullable String treeName;

    @Option(names = "--strict", description = "Refuse edits that change READ_ONLY fields of existing nodes.")
    private boolean strict;

    @Option(
            names = "--no-login",
            description = "Require no login. This is allowed only on a local address, unless --unsafe is given.")
    private boolean noLogin;

    @Option(names = "--unsafe", description = "Allow --no-login for other machines too.")
    private boolean unsafe;

    @Option(
            names = "--host",
            paramLabel = "NAME",
            description = "A host name under which clients reach the server. IP addresses always work. Repeatable.")
    private List<String> hosts = List.of();

    @Option(
            names = "--origin",
            paramLabel = "URL",
            description = "Another site whose pages may call the server, such as https://console.example. Repeatable.")
    private List<String> origins = List.of();

    @Mixin
    private CleaningOptions cleaning = new CleaningOptions();

    @Mixin
    private TokenFiles tokens = new TokenFiles();

    @Mixin
    private Author author = new Author();

    @Mixin
    private KeyFileOption keyFile = new KeyFileOption();

    @Override
    @SuppressWarnings("try") // the gauges only need closing
    protected void run(Output out) {
        String name = author.name(terminal());
        CleaningOptions.Schedule wanted = cleaning.schedule(terminal());
        String url = store().urlToWrite();
        boolean isReadOnly = StoreUrl.parse(url).flag("readonly", false);
        CleaningOptions.Schedule schedule = isReadOnly ? CleaningOptions.Schedule.NONE : wanted;
        if (terminal().canAsk()) {
            askOrWarn(schedule.warning());
        }
        Keyring keyring = keyFile.read(terminal());
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (CommandEnd end = new CommandEnd(SECONDS_TO_CLOSE);
                JvmGcMetrics pauses = new JvmGcMetrics();
                OpenTree tree = OpenTree.load(url, branch(), name, keyring, new RevtreeMetrics(registry));
                ReconcilerMetrics reconcilers = new ReconcilerMetrics(tree.root(), registry);
                DeadlineMetrics deadlines = new DeadlineMetrics(tree.root(), registry)) {
            if (keyring != null) {
                keyring.checkOpens(tree.root().head().schema().sealingKey());
            }
            List.<MeterBinder>of(pauses, new JvmMemoryMetrics(), new ProcessorMetrics(), new UptimeMetrics())
                    .forEach(metrics -> metrics.bindTo(registry));
            String shownName = treeName == null ? store().treeName() : treeName;
            RevtreeServer.Builder settings = RevtreeServer.builder(tree.root())
                    .store(tree.store())
                    .treeName(shownName)
                    .keepDeadlines(!isReadOnly)
                    .tokens(tokens.open(terminal()))
                    .metrics(new ServerMetrics(registry));
            if (access != null) {
                settings.access(accessFile(access, tree));
            }
            if (receivers != null) {
                addReceivers(settings, receivers, isReadOnly);
            }
            schedule.addTo(settings);
            int colon = address.lastIndexOf(':');
            settings.port(port(address.substring(colon + 1)));
            settings.address(
                    colon < 0 ? "127.0.0.1" : address.substring(0, colon).replaceAll("[\\[\\]]", ""));
            hosts.forEach(settings::host);
            origins.forEach(settings::origin);
            if (certificate != null) {
                settings.tls(certificate.file, certificate.key);
                if (certificate.clientAuthorities != null) {
                    settings.clientCertificates(certificate.clientAuthorities, tokens.open(terminal()));
                }
            }
            if (behindProxy) {
                settings.behindProxy();
            }
            if (strict) {
                settings.strict();
            }
            if (unsafe) {
                settings.unsafe();
            }
            if (noLogin) {
                settings.withoutLogin(name);
            }
            String description = description(shownName, tree.root().head().commit(), schedule);
            RevtreeServer server = start(settings);
            // The output of a service is a log, and whoever reads it must not get all rights.
            out.line((server.isOpenToOthers() ? server.uri() : server.loginUri(name)).toString());
            out.flush();
            // Scripts read the first line, some with stderr merged into it, so all else follows it.
            terminal().errorLineIfOpen(description);
            if (!terminal().canAsk()) {
                askOrWarn(schedule.warning());
            }
            if (server.isOpenToOthers() && access == null && !noLogin) {
                terminal()
                        .errorLineIfOpen(
                                "revtree: warning: without an access file, every token can read the whole tree,"
                                        + " and every write token can change all of it; limit them with --access FILE");
            }
            terminal()
                    .errorLineIfOpen("revtree: "
                            + (server.isOpenToOthers()
                                    ? "the server listens at this URL"
                                    : "this link opens the web interface, and logs one browser in as an admin")
                            + "; Ctrl-C stops the server");
            end.await(server::close);
        }
    }

    private AccessFile accessFile(Path file, OpenTree tree) {
        try {
            return AccessFile.open(file, tree.root());
        } catch (BrokenAccessFileException e) {
            e.problems().forEach(terminal()::errorLine);
            throw new CommandFault("the access file is broken, so the server does not start", e);
        }
    }

    private void addReceivers(RevtreeServer.Builder settings, Path file, boolean isReadOnly) {
        if (isReadOnly) {
            throw usage(
                    "--notify records its deliveries in the store, which is read-only; give it to a server that can write");
        }
        try {
            settings.notifications(file, StoreUrl.parse(store().url()));
        } catch (IOException e) {
            String.valueOf(e.getMessage()).lines().forEach(terminal()::errorLine);
            throw new CommandFault("the file of --notify is broken, so the server does not start", e);
        }
    }

    private RevtreeServer start(RevtreeServer.Builder settings) {
        try {
            return settings.pathPrefix(pathPrefix).start();
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new CommandFault(
                    e.getMessage() + (isAboutAddress(e) ? "; choose another port or address with --listen" : ""), e);
        }
    }

    private static boolean isAboutAddress(@Nullable Throwable fault) {
        return fault instanceof BindException
                || fault instanceof UnknownHostException
                || (fault != null && isAboutAddress(fault.getCause()));
    }

    /** Returns the first line of the log, by which an operator sees that the right tree is served. */
    private String description(String name, Commit head, CleaningOptions.Schedule schedule) {
        return Text.plain(
                spec().root().version()[0] + " serves the tree " + (name.isEmpty() ? "" : name + " ") + "in the store "
                        + StoreUrl.parse(store().url()) + "; " + branch() + " is at " + CommitLines.shortId(head)
                        + " of " + head.time().truncatedTo(ChronoUnit.SECONDS) + "; " + schedule.describe());
    }

    private void askOrWarn(@Nullable String warning) {
        if (warning != null && !terminal().askOrWarn(warning, "Drop all older commits every hour?")) {
            throw new CommandFault("the server was not started");
        }
    }

    private int port(String text) {
        try {
            int port = Integer.parseInt(text);
            if (port >= 0 && port < 1 << 16) {
                return port;
            }
        } catch (NumberFormatException e) {
            throw usage("--listen ends with a port, as in 127.0.0.1:7380, not " + text);
        }
        throw usage("a port is 0 to 65535, not " + text);
    }
}
