package io.revtree.cli.admin;

import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.CopyProgress;
import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.command.StoreUrls;
import io.revtree.cli.command.Subcommand;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.cli.terminal.Text;
import io.revtree.refs.SideRefs;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code copy} command, which copies a tree with its history to another store. */
@Command(
        name = "copy",
        description = {
            "Copy a tree with all commits, branches and tags to an empty store.",
            "The number of copied objects and bytes is printed. The stores can have different engines. All ids stay the"
                    + " same. Each object is checked before it is written, and is read back afterwards. To continue an"
                    + " interrupted copy, run the same command again; until it is complete, the target holds no tree.",
            "Other programs can use the source meanwhile; it is copied as it was at the start. No other program may"
                    + " write to the target."
        },
        footer = {"", "Example:", "  revtree copy --from rocksdb:./inventory --to redis://localhost/inventory"})
public final class CopyCommand extends Subcommand {

    private static final String HEADS = "heads/";
    private static final String RECONCILERS = HEADS + SideRefs.RECONCILER;

    @Option(names = "--from", required = true, paramLabel = "URL", description = "The store that holds the tree.")
    private String from = "";

    @Option(names = "--to", required = true, paramLabel = "URL", description = "The store to copy it to.")
    private String to = "";

    @Option(names = "--server", hidden = true)
    private @Nullable String server;

    @Override
    protected void run(Output out) {
        if (server != null) {
            throw usage(
                    "copy needs the stores themselves, and does not work with --server; --from and --to take the store of a"
                            + " server as --store https://HOST does");
        }
        copy(StoreUrls.withOption(from, "readonly", "true"), StoreUrls.notFolder(to), terminal(), out);
    }

    /** Copies a tree and prints what was copied. */
    static void copy(String from, String to, Terminal terminal, Output out) {
        try (KvStore source = KvStores.open(from);
                KvStore target = KvStores.open(to)) {
            List<DeadlineStatus> waitingBefore = waiting(source, terminal);
            CopyProgress copied = ConfigRoot.copy(
                    source,
                    target,
                    new ProgressPrinter<>(
                            terminal,
                            progress -> progress.written() + " objects copied, " + (progress.bytes() >> 20) + " MiB"));
            long branches = count(target, HEADS);
            long tags = count(target, "tags/");
            out.line(Text.count(branches, "branch", "branches") + " and " + Text.count(tags, "tag", "tags") + ": "
                    + Text.count(copied.written(), "object", "objects") + ", "
                    + Text.count(copied.bytes(), "byte", "bytes")
                    + (copied.found() == 0 ? "" : ", in addition to those of an interrupted copy"));
            out.flush();
            noteReconcilers(target, terminal);
            // The moment of the copy lies between these two looks.
            noteWaiting(Stream.concat(waitingBefore.stream(), waiting(source, terminal).stream()), target, terminal);
        }
    }

    /** Returns the commits of a store that wait. Unreadable deadlines do not stop a copy, which does without them. */
    private static List<DeadlineStatus> waiting(KvStore store, Terminal terminal) {
        try {
            if (store.readRef(HEADS + SideRefs.DEADLINES) == null) {
                return List.of();
            }
            String branch = store.listRefs(HEADS).keySet().stream()
                    .filter(SideRefs::isUsersHead)
                    .map(ref -> ref.substring(HEADS.length()))
                    .findFirst()
                    .orElse(StoreAddress.MAIN);
            try (ConfigRoot root = ConfigRoot.builder(store).branch(branch).load()) {
                return root.confirmations().unconfirmed();
            }
        } catch (ConfigException | StoreException e) {
            terminal.errorLine("revtree: the commits that wait for a confirmation cannot be named: "
                    + Text.plain(String.valueOf(e.getMessage())));
            return List.of();
        }
    }

    /** Names the commits that the copy has without their deadlines. */
    private static void noteWaiting(Stream<DeadlineStatus> waiting, KvStore copy, Terminal terminal) {
        Set<CommitId> named = new HashSet<>();
        waiting.filter(status -> named.add(status.commit()) && has(copy, status.commit()))
                .forEach(status ->
                        terminal.errorLine(Text.plain("revtree: commit " + CommitLines.shortId(status.commit())
                                + " on " + status.branch()
                                + " was waiting for a confirmation, and has no deadline in the copy: "
                                + status.subject())));
    }

    private static boolean has(KvStore store, CommitId commit) {
        return !store.readBlobs(List.of(BlobId.parse(commit.toString()))).isEmpty();
    }

    /** Tells which reconcilers the copy has. Their leases are not copied, and so they are paused. */
    private static void noteReconcilers(KvStore copy, Terminal terminal) {
        List<String> names = copy.listRefs(RECONCILERS).keySet().stream()
                .map(ref -> ref.substring(RECONCILERS.length()))
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            terminal.errorLine("revtree: in the copy, these reconcilers are paused with all targets due: "
                    + String.join(", ", names) + "; revtree resume NAME there lets one call its devices");
        }
    }

    /** Counts the users' refs of a kind. Revtree's own have names that begin with a tilde. */
    private static long count(KvStore store, String prefix) {
        return store.listRefs(prefix).keySet().stream()
                .filter(ref -> !ref.startsWith(prefix + "~"))
                .count();
    }
}
