package io.revtree.cli.admin.reconcile;

import io.revtree.store.StoreUrl;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The environment variables that a program of the user inherits: all but those that lead to the store or to the key. */
public final class ProgramEnvironment {

    /** The prefix of the variables that a store takes if its URL names no server, by the beginning of its scheme. */
    private static final Map<String, String> OF_ENGINES = Map.of("consul", "CONSUL_", "etcd", "ETCDCTL_");

    private ProgramEnvironment() {}

    /** Returns the variables of this process without Revtree's own, and without those that the URL of the store uses. */
    public static Map<String, String> of(Map<String, String> own, String storeUrl) {
        Map<String, String> inherited = new HashMap<>(own);
        inherited.keySet().removeIf(name -> name.startsWith("REVTREE_") || storeUrl.contains("${env:" + name + "}"));
        StoreUrl url = StoreUrl.parse(storeUrl);
        OF_ENGINES.forEach((scheme, prefix) -> {
            if (url.scheme().startsWith(scheme) && !url.hasAuthority()) {
                inherited.keySet().removeIf(name -> name.startsWith(prefix));
            }
        });
        if (url.scheme().startsWith("postgres")) {
            inherited.keySet().removeAll(Set.of("PGPASSWORD", "PGPASSFILE", "PGSSLKEY"));
        }
        return inherited;
    }
}
