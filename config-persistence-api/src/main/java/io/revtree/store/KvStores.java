package io.revtree.store;

import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Opens stores by URL. The scheme selects the provider among those on the class path or module path. */
public final class KvStores {

    private static final Map<String, String> ARTIFACTS = Map.ofEntries(
            Map.entry("memory", "store-memory"),
            Map.entry("rocksdb", "store-rocksdb"),
            Map.entry("redis", "store-redis"),
            Map.entry("rediss", "store-redis"),
            Map.entry("redis-sentinel", "store-redis"),
            Map.entry("redis-cluster", "store-redis"),
            Map.entry("cassandra", "store-cassandra"),
            Map.entry("consul", "store-consul"),
            Map.entry("consuls", "store-consul"),
            Map.entry("postgres", "store-postgres"),
            Map.entry("postgresql", "store-postgres"),
            Map.entry("etcd", "store-etcd"),
            Map.entry("etcds", "store-etcd"));

    private static final int BROKEN_MAX = 16;

    private KvStores() {}

    /**
     * Opens the store of a URL, which the caller must close. {@link StoreUrl} describes the syntax. Providers are
     * searched with the context class loader of the calling thread, and with the one that loaded this class.
     *
     * @param url the URL, such as {@code rocksdb:./inventory}
     * @return the store, ready for use
     * @throws InvalidStoreUrlException if the URL is malformed, no provider opens its scheme, or the provider does not
     *     know an option; the message contains no secrets
     * @throws StoreException if several providers open its scheme, or the store cannot be used, as
     *     {@link KvStoreProvider#open} describes
     */
    public static KvStore open(String url) {
        return open(StoreUrl.parse(url));
    }

    /**
     * Opens the store of a URL with secrets that the program knows: {@code ${secret:NAME}} in the URL stands for what
     * the function returns for {@code NAME}. A store asks for user, password and token again whenever it logs in, so
     * that they can change while it is open.
     *
     * @param url the URL, such as <code>redis://app:${secret:redis}@host/inventory</code>
     * @param secrets returns the secret with a name, or null if there is none; called by several threads
     * @return the store, ready for use
     * @throws InvalidStoreUrlException as {@link #open(String)}, or if a secret is missing
     * @throws StoreException as {@link #open(String)}
     */
    public static KvStore open(String url, Function<String, @Nullable String> secrets) {
        return open(StoreUrl.parse(url, secrets));
    }

    static KvStore open(StoreUrl url) {
        KvStoreProvider provider = providerOf(url);
        url.checkOptions(provider.options());
        return provider.open(url);
    }

    private static KvStoreProvider providerOf(StoreUrl url) {
        List<String> broken = new ArrayList<>();
        List<KvStoreProvider> all = findProviders(broken);
        List<KvStoreProvider> found = all.stream()
                .filter(provider -> provider.schemes().contains(url.scheme()))
                .toList();
        if (found.isEmpty()) {
            throw new InvalidStoreUrlException(noProvider(url, all, broken));
        }
        if (found.size() > 1) {
            throw new StoreException("several providers open " + url.scheme() + ": URLs, leave one of them: "
                    + found.stream().map(KvStores::describe).collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }

    private static List<KvStoreProvider> findProviders(List<String> broken) {
        // Both loaders may see the same jar, and find the same provider twice: as two classes if both define it.
        Map<String, KvStoreProvider> providers = new LinkedHashMap<>();
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        ClassLoader own = KvStores.class.getClassLoader();
        for (ClassLoader loader : new LinkedHashSet<>(Arrays.asList(context, own))) {
            var entries =
                    ServiceLoader.load(KvStoreProvider.class, loader).stream().iterator();
            while (broken.size() < BROKEN_MAX) {
                try {
                    if (!entries.hasNext()) {
                        break;
                    }
                    KvStoreProvider provider = entries.next().get();
                    providers.putIfAbsent(describe(provider), provider);
                } catch (ServiceConfigurationError e) {
                    broken.add(String.valueOf(e.getMessage()));
                }
            }
        }
        return List.copyOf(providers.values());
    }

    private static String noProvider(StoreUrl url, List<KvStoreProvider> all, List<String> broken) {
        Set<String> schemes = new TreeSet<>();
        all.forEach(provider -> schemes.addAll(provider.schemes()));
        String artifact = ARTIFACTS.get(url.scheme());
        String remedy = artifact == null
                ? "check the spelling, or put the store's artifact on the class path, which for the command revtree is REVTREE_CLASSPATH"
                : "add the artifact io.revtree:" + artifact;
        String problems = broken.isEmpty() ? "" : "; providers that could not be loaded: " + String.join("; ", broken);
        return "the store URL begins with the unknown scheme '" + url.scheme() + ":'; the known schemes are "
                + (schemes.isEmpty() ? "none" : String.join(", ", schemes)) + "; " + remedy + problems;
    }

    private static String describe(KvStoreProvider provider) {
        return provider.getClass().getName() + " in " + placeOf(provider.getClass());
    }

    private static String placeOf(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null || source.getLocation() == null
                ? "an unknown place"
                : source.getLocation().toString();
    }
}
