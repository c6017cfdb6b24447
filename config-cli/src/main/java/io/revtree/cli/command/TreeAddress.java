package io.revtree.cli.command;

import io.revtree.cli.terminal.Terminal;
import io.revtree.cli.terminal.UsageFault;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The way to a tree that options and variables have chosen: its store, or a server. */
public sealed interface TreeAddress permits StoreAddress, ServerAddress {

    /**
     * Chooses between store and server. An option wins over both variables.
     *
     * @param store the value of {@code --store}
     * @param server the value of {@code --server}
     * @param tokenFile the value of {@code --token-file}
     * @throws UsageFault if both are given, or neither
     */
    static TreeAddress of(
            @Nullable String store, @Nullable String server, @Nullable String tokenFile, Terminal terminal) {
        boolean hasOption = store != null || server != null;
        String storeUrl = hasOption ? store : terminal.variable("REVTREE_STORE");
        String serverUrl = hasOption ? server : terminal.variable("REVTREE_SERVER");
        if (storeUrl != null && serverUrl != null) {
            throw new UsageFault(
                    hasOption
                            ? "give either --store or --server"
                            : "REVTREE_STORE and REVTREE_SERVER are both set; unset one, or choose with --store or --server");
        }
        if (serverUrl != null) {
            return new ServerAddress(serverUrl, tokenFile, terminal);
        }
        if (storeUrl == null || storeUrl.isEmpty()) {
            throw new UsageFault(
                    "no store was given; use --store URL, such as --store rocksdb:./inventory, or set REVTREE_STORE;"
                            + " for a server, use --server URL or REVTREE_SERVER");
        }
        if (tokenFile != null) {
            throw new UsageFault("--token-file works only with --server; a store takes its login in its URL");
        }
        return new StoreAddress(StoreUrls.notFolder(storeUrl));
    }

    /**
     * Opens the tree.
     *
     * @param branch the branch to work on; null for main in a store, and for the served one at a server
     * @param author the author of commits in a store; null to only read, which works while another process writes
     * @param warnings receives the problems in spite of which a command continues
     */
    TreeConnection open(@Nullable String branch, @Nullable String author, Consumer<String> warnings);

    /** Returns the store itself, which a server offers only to admins. */
    StoreAddress store();

    /** Returns the options that choose this address, for a suggested command. They have no secret. */
    String options();
}
