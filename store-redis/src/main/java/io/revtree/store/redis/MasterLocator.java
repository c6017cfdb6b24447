package io.revtree.store.redis;

import io.revtree.store.HostPort;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Search for the master that holds a tree, by way of the sentinels or the nodes of a Cluster. Another server becomes
 * the master after a failover or when the slot of the tree moves. A sentinel or a node may have old information, so
 * each server is asked for its role before it is used.
 */
final class MasterLocator implements MasterConnector {

    private final RedisSettings settings;
    private final ClientLibrary driver;
    private final RedisKeys keys;
    private final RedisFaults faults;
    /**
     * Sentinels of the URL, or the nodes of a Cluster: those of the URL, then the last known ones. Each has the host of
     * the URL by which it became known. The one that answered last comes first.
     */
    private Map<HostPort, String> informants = new LinkedHashMap<>();

    MasterLocator(RedisSettings settings, ClientLibrary driver) {
        this.settings = settings;
        this.driver = driver;
        keys = new RedisKeys(settings.prefix());
        faults = new RedisFaults(settings);
        settings.hosts().forEach(host -> informants.put(host, host.host()));
    }

    @Override
    public NodeClient connectToMaster() {
        if (settings.mode() == RedisSettings.Mode.STANDALONE) {
            HostPort server = settings.hosts().get(0);
            return connectToMaster(server, server.host());
        }
        List<String> reasons = new ArrayList<>();
        RequestFailedException unreachable = null;
        List<StoreException> refusals = new ArrayList<>();
        boolean answered = false;
        for (Map.Entry<HostPort, String> informant : List.copyOf(informants.entrySet())) {
            HostPort asked = informant.getKey();
            try {
                HostPort master = settings.mode() == RedisSettings.Mode.SENTINEL
                        ? askSentinel(asked)
                        : askNode(asked, informant.getValue());
                answered = true;
                if (master != null) {
                    putFirst(asked, informant.getValue());
                    return connectToMaster(master, informant.getValue());
                }
                reasons.add(
                        settings.mode() == RedisSettings.Mode.SENTINEL
                                ? "the sentinel at " + asked + " does not know a master named " + settings.masterName()
                                        + " (option master)"
                                : asked + " reports that no node serves the slot " + keys.slot());
            } catch (StoreUnavailableException e) {
                reasons.add(e.getMessage());
            } catch (RequestFailedException e) {
                StoreException fault =
                        settings.mode() == RedisSettings.Mode.SENTINEL ? faults.askingSentinel(e) : faults.reading(e);
                reasons.add(fault.getMessage());
                if (fault instanceof StoreUnavailableException) {
                    unreachable = e;
                } else {
                    refusals.add(fault);
                }
            }
        }
        if (refusals.size() == reasons.size()) {
            throw refusals.get(0);
        }
        throw faults.noMaster(String.join("; ", reasons), answered ? null : unreachable);
    }

    private void putFirst(HostPort informant, String urlHost) {
        Map<HostPort, String> ordered = new LinkedHashMap<>();
        ordered.put(informant, urlHost);
        informants.forEach(ordered::putIfAbsent);
        informants = ordered;
    }

    private NodeClient connectToMaster(HostPort server, String urlHost) {
        try {
            NodeClient client = connect(server, urlHost, settings.login());
            try {
                check(ServerInfo.request(client, settings.connectTimeout()), server);
                return client;
            } catch (RuntimeException e) {
                client.close();
                throw e;
            }
        } catch (RequestFailedException e) {
            throw faults.reading(e);
        }
    }

    /**
     * Connects to a server. Servers announce each other by IP address, while their certificates usually have names. If
     * a certificate does not have the address, it must have the host of the URL by which the server became known.
     */
    private NodeClient connect(HostPort server, String urlHost, Supplier<RedisLogin> login) {
        String certificateName = settings.tlsName();
        if (certificateName != null) {
            return driver.connect(server, certificateName, login);
        }
        try {
            return driver.connect(server, server.host(), login);
        } catch (RequestFailedException e) {
            if (!e.isCertificateRefused() || urlHost.equals(server.host())) {
                throw e;
            }
            return driver.connect(server, urlHost, login);
        }
    }

    private void check(ServerInfo info, HostPort server) {
        boolean cluster = settings.mode() == RedisSettings.Mode.CLUSTER;
        if (info.isClusterNode() != cluster) {
            throw cluster ? faults.isNotInCluster(server) : faults.isInCluster(server);
        }
        if (info.isReplica()) {
            throw faults.isReplica(server.toString());
        }
    }

    private @Nullable HostPort askSentinel(HostPort sentinel) {
        try (NodeClient client = connect(sentinel, sentinel.host(), settings.sentinelLogin())) {
            Object reply = ServerInfo.ask(
                    client,
                    Command.of("SENTINEL", "get-master-addr-by-name", settings.masterName()),
                    settings.connectTimeout());
            return reply instanceof List<?> address && address.size() == 2
                    ? new HostPort(Command.text(address.get(0)), Integer.parseInt(Command.text(address.get(1))))
                    : null;
        }
    }

    private @Nullable HostPort askNode(HostPort node, String urlHost) {
        Object reply;
        try (NodeClient client = connect(node, urlHost, settings.login())) {
            if (!ServerInfo.request(client, settings.connectTimeout()).isClusterNode()) {
                throw faults.isNotInCluster(node);
            }
            reply = ServerInfo.ask(client, Command.of("CLUSTER", "SLOTS"), settings.connectTimeout());
        }
        Map<HostPort, String> nodes = new LinkedHashMap<>();
        settings.hosts().forEach(host -> nodes.put(host, host.host()));
        HostPort owner = null;
        for (Object range : (List<?>) Objects.requireNonNull(reply)) {
            // The first and the last slot, then the master and its replicas. Each of these begins with host and port.
            List<?> fields = (List<?>) range;
            for (Object server : fields.subList(2, fields.size())) {
                nodes.putIfAbsent(address((List<?>) server, node), urlHost);
            }
            if ((Long) fields.get(0) <= keys.slot() && keys.slot() <= (Long) fields.get(1)) {
                owner = address((List<?>) fields.get(2), node);
            }
        }
        informants = nodes;
        return owner;
    }

    /**
     * Returns the address of a node: its host, port, id and other names. The host is {@code ?} if the node has no
     * hostname to announce; its IP address is among the other names then. Without any host, that of the URL is right.
     */
    private static HostPort address(List<?> server, HostPort asked) {
        String host = server.get(0) == null ? "" : Command.text(server.get(0));
        if (host.equals("?")) {
            List<?> names = server.size() > 3 ? (List<?>) server.get(3) : List.of();
            host = names.size() > 1 && Command.text(names.get(0)).equals("ip") ? Command.text(names.get(1)) : "";
        }
        return new HostPort(host.isEmpty() ? asked.host() : host, Math.toIntExact((Long) server.get(1)));
    }

    @Override
    public void close() {
        driver.close();
    }
}
