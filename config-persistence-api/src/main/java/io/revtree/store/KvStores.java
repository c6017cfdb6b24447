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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    /** The class in the message of a NoSuchMethodError, such as {@code 'int lib.Client.port(java.lang.String)'}. */
    private static final Pattern CLASS_OF_MEMBER = Pattern.compile("([\\w.$]+)\\.[\\w$<>]+\\(");

    private KvStores() {}

    /**
     * Opens the store of a URL, which the caller must close. {@link StoreUrl} describes the syntax. Providers are
     * searched with the context class loader of the calling thread, and with the one that loaded this class.
     *
     * @param url the URL, such as {@code rocksdb:./inventory}
     * @return the store, ready for use
     * @throws InvalidStoreUrlException if the URL is malformed, no provider opens its scheme, or the provider does not
     *     know an option; the message contains no secrets
     * @throws StoreException if several providers open its scheme, a client library is too old, or the store cannot be used, as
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
        try {
            return provider.open(url);
        } catch (NoClassDefFoundError | IncompatibleClassChangeError e) {
            throw new StoreException(unfitLibrary(url, provider, e), e);
        }
    }

    /** Returns the message for a client library that lacks what the store uses, because another version was selected. */
    private static String unfitLibrary(StoreUrl url, KvStoreProvider provider, LinkageError error) {
        String lacking = String.valueOf(error.getMessage());
        String library = "a library";
        Matcher member = CLASS_OF_MEMBER.matcher(lacking);
        if (member.find()) {
            try {
                library = placeOf(Class.forName(
                        member.group(1), false, provider.getClass().getClassLoader()));
            } catch (ClassNotFoundException | LinkageError e) {
                // Without the name of the library, the message still says what is missing.
            }
        }
        return "the store for " + url.scheme() + ": URLs cannot use " + library + ", which lacks " + lacking
                + "; it is probably too old: let your build select the version that the store asks for, or a newer one"
                + " (mvn dependency:tree shows the selected ones)";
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
