package io.revtree.store.etcd;

import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.revtree.store.StoreException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warning about a version of etcd with a bug that breaks the store's guarantees. One member stands for all. */
final class VersionWarning {

    private static final Logger SETTINGS_LOG = LoggerFactory.getLogger("io.revtree.store.settings");

    /** Single commands do not show this log: the bug is rare, and the packages of current distributions have it. */
    private static final Logger LOG = LoggerFactory.getLogger(VersionWarning.class);

    private static final Pattern VERSION = Pattern.compile("(\\d+\\.\\d+)\\.(\\d{1,9})");

    /** For each minor release with the bug, the patch release that fixes it. */
    private static final Map<String, Integer> EARLY_ACKNOWLEDGEMENTS = Map.of("3.4", 21, "3.5", 5);

    private static final Map<String, Integer> STALE_READS = Map.of("3.4", 42, "3.5", 28, "3.6", 9);

    private VersionWarning() {}

    /** Logs the warning, if the member tells its version to this user. */
    static void log(Cluster cluster) {
        try {
            String version = cluster.ask(
                            MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), Request.Kind.READ)
                    .getVersion();
            if (hasBug(version, EARLY_ACKNOWLEDGEMENTS)) {
                SETTINGS_LOG.warn(
                        "etcd at {} has version {}, in which a cluster of one member can lose the last commits in a crash; install the newest patch release",
                        cluster,
                        version);
            } else if (hasBug(version, STALE_READS)) {
                LOG.warn(
                        "etcd at {} has version {}, in which a paused member can return stale data; install the newest patch release",
                        cluster,
                        version);
            }
        } catch (StoreException e) {
            LOG.debug("etcd at {} does not tell its version", cluster, e);
        }
    }

    private static boolean hasBug(String version, Map<String, Integer> fixes) {
        Matcher parts = VERSION.matcher(version);
        return parts.lookingAt() && Integer.parseInt(parts.group(2)) < fixes.getOrDefault(parts.group(1), 0);
    }
}
