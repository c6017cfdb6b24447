package io.revtree.server;

import io.revtree.ConfigRoot;
import io.revtree.Retention;
import io.revtree.ScheduledPruning;
import io.revtree.internal.bridge.Bridge;
import io.revtree.server.grpc.GrpcHandler;
import io.revtree.server.http.HttpResponses;
import io.revtree.server.http.SiteGuard;
import io.revtree.server.login.Admissions;
import io.revtree.server.login.AuditLog;
import io.revtree.server.login.Caller;
import io.revtree.server.login.CertificateLogin;
import io.revtree.server.login.Login;
import io.revtree.server.login.Logins;
import io.revtree.server.login.SessionStore;
import io.revtree.server.login.Sessions;
import io.revtree.server.oidc.CodeFlow;
import io.revtree.server.oidc.Issuers;
import io.revtree.server.policy.ReceiversReader;
import io.revtree.server.resource.AgentResource;
import io.revtree.server.resource.LoginResource;
import io.revtree.server.resource.Routes;
import io.revtree.server.resource.StoreResource;
import io.revtree.server.resource.WatchResource;
import io.revtree.server.transport.BodyLimit;
import io.revtree.server.transport.Limits;
import io.revtree.server.transport.MemoryBudget;
import io.revtree.server.transport.PathPrefix;
import io.revtree.server.transport.PortTls;
import io.revtree.server.watch.Watches;
import io.revtree.service.access.Access;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Patterns;
import io.revtree.service.agent.AgentService;
import io.revtree.service.live.LiveNodes;
import io.revtree.service.notify.EventOrigin;
import io.revtree.service.notify.EventReceiver;
import io.revtree.service.notify.Notifier;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUrl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Server that answers HTTP requests and gRPC calls with a tree. Thread-safe.
 *
 * <pre>{@code
 * try (RevtreeServer server = RevtreeServer.builder(root).tokens(new TokenFile(file)).start()) {
 *     System.out.println(server.uri());
 * }
 * }</pre>
 */
public final class RevtreeServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RevtreeServer.class);

    private final Server jetty;
    private final List<AutoCloseable> streams;
    private final Sessions sessions;
    private final KnownCallers known;
    private final URI uri;
    private final boolean isOpenToOthers;

    private RevtreeServer(
            Server jetty,
            List<AutoCloseable> streams,
            Sessions sessions,
            KnownCallers known,
            URI uri,
            boolean isOpenToOthers) {
        this.jetty = jetty;
        this.streams = streams;
        this.sessions = sessions;
        this.known = known;
        this.uri = uri;
        this.isOpenToOthers = isOpenToOthers;
    }

    /**
     * Returns a builder for the server of a tree.
     *
     * @param root the tree, which stays open when the server is closed
     * @return a new builder
     */
    public static Builder builder(ConfigRoot root) {
        return new Builder(root);
    }

    /**
     * Returns where the server answers.
     *
     * @return a URL with the host and port
     */
    public URI uri() {
        return uri;
    }

    /**
     * Returns whether other machines reach the server: it listens at an address that is not local, or is behind a proxy.
     *
     * @return whether there can be callers on other machines
     */
    public boolean isOpenToOthers() {
        return isOpenToOthers;
    }

    /**
     * Returns a URL that logs one browser in, once, with all rights. An earlier one ends.
     *
     * @param author the author of the commits that the browser makes
     * @return the URL
     */
    public URI loginUri(String author) {
        Caller admin = new Caller(author, Role.ADMIN, true);
        known.add(admin);
        return URI.create(uri + LoginResource.CODE_PATH + "?code=" + sessions.newCode(admin));
    }

    /** Stops the server: it takes no more requests, ends all watches, and waits up to 30 s for requests in progress. */
    @Override
    public void close() {
        try {
            for (AutoCloseable stream : streams) {
                stream.close();
            }
            jetty.stop();
        } catch (TimeoutException e) {
            LOG.warn("the server has stopped, and cut off requests that took too long");
        } catch (Exception e) {
            throw new IllegalStateException("the server did not stop: " + e.getMessage(), e);
        }
    }

    /** Settings of a server. */
    public static final class Builder {

        private static final int THREADS_MAX = 250;

        private static final Duration PRUNING_INTERVAL = Duration.ofHours(1);

        private final ConfigRoot root;
        private final List<Login> logins = new ArrayList<>();
        private final KnownCallers known = new KnownCallers();
        private @Nullable Supplier<AccessPolicy> policies;
        private @Nullable AccessFile accessFile;
        private @Nullable Supplier<List<Issuer>> issuers;
        private @Nullable KvStore store;
        private @Nullable ServerMetrics metrics;
        private @Nullable Duration retention;
        private List<EventReceiver> receivers = List.of();
        private final Set<String> hosts = new HashSet<>();
        private final Set<String> origins = new HashSet<>();
        private String address = "127.0.0.1";
        private @Nullable PortTls tls;
        private boolean isBehindProxy;
        private boolean isUnsafe;
        private boolean isStrict;
        private boolean collectsGarbage;
        private String pathPrefix = "";
        private String treeName = "";
        private @Nullable StoreUrl storeUrl;
        private boolean hasLogin = true;
        private boolean keepsDeadlines = true;
        private int port;
        private int bodyBytesMax = 16 << 20;
        private long heapBytes = Runtime.getRuntime().maxMemory();
        private long memoryWaitMillis = MemoryBudget.WAIT_MILLIS_MAX;
        private long firstRequestMillis = ServerPort.IDLE_MILLIS;
        private long bodyBytesPerSecond = BodyLimit.BYTES_PER_SECOND;
        private long stopMillis = TimeUnit.SECONDS.toMillis(30);
        private long stopIdleMillis = TimeUnit.SECONDS.toMillis(1);
        private long beatMillis = TimeUnit.SECONDS.toMillis(10);
        private InstantSource issuerTime = InstantSource.system();
        private Duration issuerPatience = Issuers.PATIENCE;

        private Builder(ConfigRoot root) {
            this.root = root;
        }

        /**
         * Sets the address to listen at. Without this call, only this machine reaches the server.
         *
         * @param host the name or address of a network interface, or {@code 0.0.0.0} for all
         * @return this builder
         */
        public Builder address(String host) {
            address = host;
            return this;
        }

        /**
         * Sets the port. Without this call, the system chooses one.
         *
         * @param number the port
         * @return this builder
         */
        public Builder port(int number) {
            port = number;
            return this;
        }

        /**
         * Lets callers in that have a token.
         *
         * @param file the file with the tokens
         * @return this builder
         */
        public Builder tokens(TokenFile file) {
            logins.add(file::caller);
            known.add(file);
            return this;
        }

        /**
         * Gives callers rights by path. Anything that the policy does not grant is refused, except to admins.
         *
         * @param policy the rights of each caller, and the protected paths
         * @return this builder
         */
        public Builder access(AccessPolicy policy) {
            return access(() -> policy);
        }

        /**
         * Gives callers rights by a policy that can be replaced while the server runs, as that of an access file is.
         *
         * @param inForce returns the policy for each request, as the same object until it changes
         * @return this builder
         */
        public Builder access(Supplier<AccessPolicy> inForce) {
            policies = inForce;
            accessFile = null;
            return this;
        }

        /**
         * Takes the rights of callers, and the issuers, from an access file. The {@link #metrics} show whether it is broken.
         *
         * @param file the file, which was opened for the root of this server
         * @return this builder
         */
        public Builder access(AccessFile file) {
            policies = file;
            accessFile = file;
            return issuers(file::issuers);
        }

        /**
         * Lets callers in that have a token of an OpenID Connect issuer. A token alone grants nothing, so the server also
         * needs {@link #access(AccessPolicy) a policy}.
         *
         * @param trusted the issuer, which is added to those of earlier calls
         * @return this builder
         */
        public Builder issuer(Issuer trusted) {
            List<Issuer> one = List.of(trusted);
            return issuers(() -> one);
        }

        /**
         * Lets callers in that have a token of issuers that can change while the server runs, as those of an access file
         * do. Logins end when their issuer is removed or changed.
         *
         * @param inForce returns the issuers for each request; they are added to those of earlier calls
         * @return this builder
         */
        public Builder issuers(Supplier<List<Issuer>> inForce) {
            Supplier<List<Issuer>> earlier = issuers;
            issuers = earlier == null
                    ? inForce
                    : () -> Stream.concat(earlier.get().stream(), inForce.get().stream())
                            .toList();
            return this;
        }

        /**
         * Encrypts all connections with TLS. New connections use the files as they are then, so that a renewed
         * certificate needs no restart.
         *
         * @param certificate the PEM file with the certificate, and those between it and its authority
         * @param key the PEM file with the private key of the certificate
         * @return this builder
         */
        public Builder tls(Path certificate, Path key) {
            tls = new PortTls(certificate, key, null);
            return this;
        }

        /**
         * Lets callers in that have a client certificate. Its common name is the caller, and needs a token, whose role
         * is that of the caller.
         *
         * @param authorities the PEM file with the certificates of the authorities that sign those of clients
         * @param file the file with the tokens
         * @return this builder
         * @throws IllegalStateException if {@link #tls} has not been called
         */
        public Builder clientCertificates(Path authorities, TokenFile file) {
            if (tls == null) {
                throw new IllegalStateException("client certificates need TLS; call tls first");
            }
            tls = new PortTls(tls.certificate(), tls.key(), authorities);
            logins.add(new CertificateLogin(file::caller, file::named));
            known.add(file);
            return this;
        }

        /**
         * Allows other machines to reach the server without TLS, because a proxy before it has TLS.
         *
         * @return this builder
         */
        public Builder behindProxy() {
            isBehindProxy = true;
            return this;
        }

        /**
         * Serves everything below a path, which links in answers then begin with. A proxy may pass it on or strip it.
         *
         * @param prefix a path such as {@code /revtree}
         * @return this builder
         * @throws IllegalArgumentException if it is not a plain path, or begins like one of the server's own
         */
        public Builder pathPrefix(String prefix) {
            pathPrefix = PathPrefix.check(prefix, HttpApi::isOwnPath);
            return this;
        }

        /**
         * Refuses edits that change READ_ONLY fields of existing nodes, as {@link io.revtree.CommitOptions#strict} does.
         *
         * @return this builder
         */
        public Builder strict() {
            isStrict = true;
            return this;
        }

        /**
         * Allows {@link #withoutLogin} for other machines too.
         *
         * @return this builder
         */
        public Builder unsafe() {
            isUnsafe = true;
            return this;
        }

        /**
         * Lets everybody in who reaches the server, with all rights but that to reveal secrets. Only for a server that no other machine reaches,
         * unless {@link #unsafe} is set too.
         *
         * @param author the author of all commits
         * @return this builder
         */
        public Builder withoutLogin(String author) {
            Caller caller = new Caller(author, Role.ADMIN, false, () -> true, true);
            logins.add(request -> caller);
            known.add(caller);
            hasLogin = false;
            return this;
        }

        /**
         * Lets callers with the role admin use the store itself, so that {@code --store https://HOST} works for every
         * command.
         *
         * @param served the store of the tree, which stays open
         * @return this builder
         */
        public Builder store(KvStore served) {
            store = served;
            return this;
        }

        /**
         * Names the tree in notifications, and in the header and the title of the web interface, which otherwise show the server's host.
         *
         * @param name a name such as {@code production}
         * @return this builder
         */
        public Builder treeName(String name) {
            treeName = name;
            return this;
        }

        /**
         * Adds a name under which clients reach the server. Addresses and {@code localhost} need not be named.
         *
         * @param name the name of a host
         * @return this builder
         */
        public Builder host(String name) {
            hosts.add(name.toLowerCase(Locale.ROOT));
            return this;
        }

        /**
         * Lets the pages of another site call the server.
         *
         * @param site its origin, such as {@code https://console.example}
         * @return this builder
         */
        public Builder origin(String site) {
            origins.add(site);
            return this;
        }

        /**
         * Sets how large the body of a request may be: 16 MiB by default. A small heap lowers this limit.
         *
         * @param bytes the number of bytes
         * @return this builder
         */
        public Builder bodyBytes(int bytes) {
            bodyBytesMax = bytes;
            return this;
        }

        /** Sets the heap that the memory for requests follows, and how long a request waits for memory. */
        Builder memory(long bytes, long waitMillis) {
            heapBytes = bytes;
            memoryWaitMillis = waitMillis;
            return this;
        }

        /** Sets how long a new connection may take for its first request. */
        Builder firstRequestMillis(long millis) {
            firstRequestMillis = millis;
            return this;
        }

        /** Sets how quickly the body of a request must arrive at least. */
        Builder bodyBytesPerSecond(long rate) {
            bodyBytesPerSecond = rate;
            return this;
        }

        /** Sets how long a stopping server waits for requests in progress. */
        Builder stopMillis(long millis) {
            stopMillis = millis;
            return this;
        }

        /**
         * Records the requests, and answers {@code GET /metrics}.
         *
         * @param recorder records them; for one server alone
         * @return this builder
         */
        public Builder metrics(ServerMetrics recorder) {
            metrics = recorder;
            return this;
        }

        /**
         * Prunes old commits and collects garbage while the server runs, as {@link ScheduledPruning} does.
         *
         * @param age how old commits may become, from zero to a thousand years
         * @return this builder
         * @throws IllegalArgumentException if the age is out of this range
         */
        public Builder retention(Duration age) {
            retention = Retention.checkAge(age);
            return this;
        }

        /**
         * Collects garbage every hour while the server runs, and drops no history. A {@link #retention} includes this.
         *
         * @return this builder
         */
        public Builder collectGarbage() {
            collectsGarbage = true;
            return this;
        }

        /**
         * Sets whether the server {@link ConfigRoot#keepDeadlines keeps the deadlines} of commits that other processes have made, and
         * runs the reconcilers for agents before one asks it. A server that cannot write to its store must not. Its root keeps those of its own commits in any case.
         *
         * @param keeps true by default
         * @return this builder
         */
        public Builder keepDeadlines(boolean keeps) {
            keepsDeadlines = keeps;
            return this;
        }

        /**
         * Sends notifications, as {@code revtree serve --notify} does. The server must be able to write to its store.
         *
         * @param file the YAML file with the receivers, which this call reads
         * @return this builder
         * @throws IOException if the file cannot be read, or has mistakes; the message has a line for each
         */
        public Builder notifications(Path file) throws IOException {
            receivers = ReceiversReader.read(file, new Patterns(root));
            return this;
        }

        /**
         * Sends notifications that name their store and this machine, so that a receiver can tell a copy from its original.
         *
         * @param file as for {@link #notifications(Path)}
         * @param url the URL of the store; its login and its settings are not sent
         * @return this builder
         * @throws IOException if the file cannot be read, or has mistakes
         */
        public Builder notifications(Path file, StoreUrl url) throws IOException {
            storeUrl = url;
            return notifications(file);
        }

        /** Sets how long a stopping server leaves unused connections open, for tests that start many servers. */
        Builder stopIdleMillis(long millis) {
            stopIdleMillis = millis;
            return this;
        }

        /** Sets the clock for sessions and the tokens of issuers, and how long a request waits for an issuer. */
        Builder issuerTime(InstantSource time, Duration patience) {
            issuerTime = time;
            issuerPatience = patience;
            return this;
        }

        /** Sets the time between the heart-beats of watches. */
        Builder beatMillis(long millis) {
            beatMillis = millis;
            return this;
        }

        /**
         * Starts the server.
         *
         * @return the server, which answers already
         * @throws IOException if the address or the files for TLS cannot be used
         * @throws IllegalArgumentException if other machines could reach the server unprotected, or if it has issuers
         *     and no policy
         */
        public RevtreeServer start() throws IOException {
            boolean isOpenToOthers =
                    isBehindProxy || !InetAddress.getByName(address).isLoopbackAddress();
            if (isOpenToOthers) {
                refuseUnprotected();
            }
            if (issuers != null && policies == null) {
                throw new IllegalArgumentException(
                        "the server has issuers and no policy, and a token alone grants nothing; call access too");
            }
            if (accessFile != null && !hasLogin) {
                throw new IllegalArgumentException("without logins everybody is an admin, so the access file would have"
                        + " no effect; leave out --no-login, and give each caller a token");
            }
            Issuers trusted = new Issuers(issuers == null ? List::of : issuers, issuerTime, issuerPatience);
            QueuedThreadPool threads = new QueuedThreadPool(THREADS_MAX);
            threads.setName("revtree-server");
            threads.setDaemon(true);
            Server jetty = new DrainingServer(threads, stopMillis);

            ServerPort listening = new ServerPort(address, port, tls, isBehindProxy);
            // A read of a shared store always waits for the network, since it asks for the head.
            InlineReads inline = Bridge.CORE.hasSharedStore(root) ? null : new InlineReads(threads);
            ServerConnector connector = inline == null ? new ServerConnector(jetty) : inline.newConnector(jetty);
            listening.add(connector, firstRequestMillis, stopIdleMillis);

            Sessions sessions = new Sessions(
                    new SessionStore(Bridge.CORE.sessions(root), issuerTime),
                    token -> {
                        Caller own = known.withToken(token);
                        return own != null ? own : trusted.withToken(token);
                    },
                    trusted::resume);
            logins.addAll(0, List.of(sessions, trusted));
            Logins callers =
                    new Logins(logins.stream().map(trusted::reservingNames).toList());
            SiteGuard site = new SiteGuard(Set.copyOf(hosts), Set.copyOf(origins));
            MemoryBudget budget = new MemoryBudget(heapBytes, memoryWaitMillis, () -> jetty);
            Limits limits = new Limits(jetty, budget, new BodyLimit(bodyBytesMax, bodyBytesPerSecond));
            RootService service = new RootService(root, isStrict);
            AuditLog audit = new AuditLog(isBehindProxy, metrics == null ? event -> {} : metrics.auditCounter());
            Access access = new Access(root, policies, known.without(trusted::hasRemoved)).served();
            Identity itself = new Identity("", Identity.Ceiling.ADMIN);
            Notifier notifier = new Notifier(
                    root, receivers, EventOrigin.of(treeName, storeUrl), () -> access.permit(itself, Audit.NONE));
            Admissions admissions = new Admissions(callers, access, service, audit);
            Readiness readiness = new Readiness(service);
            Watches watches = new Watches(new LiveNodes(root, service));
            StoreResource storeResource = new StoreResource(store, budget);
            LoginResource login = new LoginResource(sessions, audit);
            HttpResponses responses = new HttpResponses(site, limits, service, audit);
            AgentService agents = new AgentService(root, service.codec());

            Routes routes = new Routes(
                    login,
                    new WatchResource(service, watches),
                    new AgentResource(agents, responses),
                    storeResource,
                    treeName,
                    metrics == null ? null : metrics::scrape);

            CodeFlow codeFlow = new CodeFlow(trusted, sessions, audit);
            HttpApi api = new HttpApi(site, admissions, limits, routes, login, codeFlow, readiness, responses);
            GrpcHandler grpc = new GrpcHandler(jetty, site, admissions, limits, audit, watches, readiness::isReady);
            Handler protocols = new RequestLog(api::route, metrics, new Handler.Sequence(grpc, api));
            jetty.setHandler(
                    new LastWrite(new GracefulHandler(new PathPrefix(pathPrefix, HttpApi::isOwnPath, protocols))));
            if (inline != null) {
                jetty.insertHandler(inline);
            }
            jetty.setErrorHandler(responses::sendError);
            listening.start(jetty);
            watches.start(connector.getScheduler(), beatMillis);
            grpc.startHealthWatches(beatMillis);
            notifier.start();
            if (metrics != null) {
                metrics.countWatches(watches::count);
                notifier.failing().forEach(metrics::watchReceiver);
                if (accessFile != null) {
                    metrics.watch(accessFile);
                }
            }
            List<AutoCloseable> toClose =
                    new ArrayList<>(List.of(agents, watches, grpc::endHealthWatches, storeResource, notifier));
            if (keepsDeadlines) {
                toClose.add(root.keepDeadlines());
                agents.start();
            }
            if (retention != null) {
                toClose.add(pruning(retention));
            } else if (collectsGarbage) {
                toClose.add(ScheduledPruning.startCollecting(root, PRUNING_INTERVAL));
            }
            return new RevtreeServer(
                    jetty, toClose, sessions, known, listening.uri(connector, pathPrefix), isOpenToOthers);
        }

        private ScheduledPruning pruning(Duration age) {
            return ScheduledPruning.start(root, () -> Retention.newerThan(age), PRUNING_INTERVAL);
        }

        /** Checks the settings of a server that other machines reach. */
        private void refuseUnprotected() {
            if (!isBehindProxy && tls == null) {
                throw new IllegalArgumentException("other machines can reach " + address
                        + ", and the server has no TLS; give it a certificate with --cert and --key,"
                        + " or put a proxy with TLS in front of it and say so with --behind-proxy");
            }
            if (!hasLogin && !isUnsafe) {
                throw new IllegalArgumentException(
                        "other machines reach " + address
                                + (isBehindProxy ? " through the proxy" : "")
                                + ", and everybody could change the tree; leave out --no-login, or add --unsafe if that is meant");
            }
        }
    }
}
