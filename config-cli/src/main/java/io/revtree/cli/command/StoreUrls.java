package io.revtree.cli.command;

import io.revtree.cli.terminal.UsageFault;
import io.revtree.store.KvStoreProvider;
import io.revtree.store.StoreUrl;
import java.io.File;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** Tells the URLs of stores from folders, and adds options to them. */
public final class StoreUrls {

    private StoreUrls() {}

    /**
     * Returns whether an argument is a URL: it has the scheme of a store, or any scheme before {@code //}. Other texts
     * with a colon are names of folders, such as those with a time.
     */
    public static boolean isUrl(String argument) {
        String[] parts = argument.split(":", 2);
        return parts.length == 2
                && (argument.matches("[A-Za-z][A-Za-z0-9+.-]+://.*")
                        || providers(parts[0].toLowerCase(Locale.ROOT))
                                .findAny()
                                .isPresent());
    }

    /** Returns the URL of the RocksDB store in a folder. */
    public static String ofFolder(String folder) {
        return "rocksdb:" + StoreUrl.encode(folder);
    }

    /** Returns an argument that must be a URL, or throws {@link UsageFault} if it names a folder instead. */
    public static String notFolder(String argument) {
        if (new File(argument).isDirectory() && !isUrl(argument)) {
            throw new UsageFault(argument + " is a folder, not the URL of a store; write " + ofFolder(argument));
        }
        return argument;
    }

    /** Returns the URL with an option added, unless the store has no such option or the URL already contains it. */
    public static String withOption(String url, String name, String value) {
        StoreUrl parsed = StoreUrl.parse(notFolder(url));
        boolean known = providers(parsed.scheme())
                .flatMap(provider -> provider.options().stream())
                .anyMatch(option -> option.name().equals(name));
        if (!known || parsed.optionNames().contains(name)) {
            return url;
        }
        return url + (parsed.optionNames().isEmpty() ? "?" : "&") + name + "=" + value;
    }

    private static Stream<KvStoreProvider> providers(String scheme) {
        return ServiceLoader.load(KvStoreProvider.class, KvStoreProvider.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.schemes().contains(scheme));
    }
}
