package io.revtree.service.notify;

import io.revtree.store.StoreUrl;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The place that events come from. A copy of a tree has the ids of the original, so only this tells them apart. Unknown parts are empty.
 *
 * @param tree the tree's name for people
 * @param store the store's URL without its login and its settings
 * @param server the name of this machine, since a folder or {@code localhost} is another store on each
 */
public record EventOrigin(String tree, String store, String server) {

    /** The options by which the engines choose among trees. */
    private static final Set<String> PLACE_OPTIONS =
            Set.of("tree", "database", "schema", "master", "dc", "ns", "partition");

    /** Returns the origin of the events of this process. */
    public static EventOrigin of(String tree, @Nullable StoreUrl store) {
        return store == null ? new EventOrigin(tree, "", "") : new EventOrigin(tree, place(store), hostName());
    }

    private static String place(StoreUrl store) {
        String[] parts = store.toString().replace("***@", "").split("\\?", 2);
        String options = Stream.of(parts.length == 1 ? new String[0] : parts[1].split("&", -1))
                .filter(option -> PLACE_OPTIONS.contains(option.split("=", 2)[0]))
                .collect(Collectors.joining("&"));
        return parts[0] + (options.isEmpty() ? "" : "?" + options);
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "";
        }
    }
}
