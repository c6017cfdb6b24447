package io.revtree.cli.admin;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Maintenance.CopyProgress;
import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.command.StoreUrls;
import io.revtree.cli.command.Subcommand;
import io.revtree.cli.refs.UnconfirmedNotes;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.bridge.StoredRefs;
import io.revtree.service.root.RootService;
import io.revtree.service.text.Text;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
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
        copy(StoreUrls.withOption(from, "readonly", "true"), StoreUrls.notFolder(to), false, terminal(), out);
    }

    /** Copies a tree and prints what was copied. */
    static void copy(String from, String to, boolean isBackup, Terminal terminal, Output out) {
        try (KvStore source = KvStores.open(from);
                KvStore target = openTarget(to, source)) {
            CopyProgress copied = Maintenance.copy(
                    source,
                    target,
                    new ProgressPrinter<>(
                            terminal,
                            progress -> progress.written() + " objects copied, " + (progress.bytes() >> 20) + " MiB"));
            long branches = StoredRefs.branches(target).count();
            long tags = StoredRefs.tags(target).count();
            out.line(Text.count(branches, "branch", "branches") + " and " + Text.count(tags, "tag", "tags") + ": "
                    + Text.count(copied.written(), "object", "objects") + ", "
                    + Text.count(copied.bytes(), "byte", "bytes")
                    + (copied.found() == 0 ? "" : ", in addition to those of an interrupted copy"));
            out.flush();
            if (isBackup) {
                noteSecrets(target, terminal);
            } else {
                noteWriters(source, target, terminal);
            }
            noteReconcilers(target, isBackup, terminal);
            noteUnconfirmed(target, terminal);
        }
    }

    /** Opens the target if the source has a tree. Opening can create a folder, which would pass for a backup. */
    private static KvStore openTarget(String url, KvStore source) {
        int _ = ConfigRoot.formatVersion(source);
        return KvStores.open(url);
    }

    private static void noteWriters(KvStore source, KvStore copy, Terminal terminal) {
        StoredRefs.branchesAhead(source, copy).stream()
                .findFirst()
                .ifPresent(
                        branch -> terminal.errorLine(
                                "revtree: the copy lacks commits that branch " + Text.plain(branch)
                                        + " got meanwhile; to move the tree, stop its writers, and copy it again to an empty store"));
    }

    private static void noteSecrets(KvStore backup, Terminal terminal) {
        boolean hasSecrets;
        try (ConfigRoot root = load(backup)) {
            hasSecrets = root.head().schema().sealingKey() != null;
        } catch (ConfigException e) {
            return; // The backup is complete, even if this release cannot open its schema.
        }
        if (hasSecrets) {
            terminal.errorLine("revtree: the backup does not contain the private key, without which its secrets cannot"
                    + " be revealed; save the key file in another place");
        }
    }

    /** Opens a copy on its main branch, or on another if it has none. */
    private static ConfigRoot load(KvStore copy) {
        List<String> branches = StoredRefs.branches(copy).toList();
        boolean usesMain = branches.isEmpty() || branches.contains(StoreAddress.MAIN);
        return ConfigRoot.builder(copy)
                .follow(false)
                .branch(usesMain ? StoreAddress.MAIN : branches.get(0))
                .load();
    }

    private static void noteUnconfirmed(KvStore copy, Terminal terminal) {
        if (StoredRefs.tags(copy).noneMatch(tag -> tag.startsWith(StoredRefs.UNCONFIRMED))) {
            return;
        }
        try (ConfigRoot root = load(copy)) {
            UnconfirmedNotes.of(new RootService(root, false)).forEach(note -> terminal.errorLine("revtree: " + note));
        }
    }

    /** Tells which reconcilers the copy has. Their leases are not copied, and so they are paused. */
    private static void noteReconcilers(KvStore copy, boolean isBackup, Terminal terminal) {
        List<String> names = StoredRefs.reconcilers(copy);
        if (!names.isEmpty()) {
            terminal.errorLine(
                    "revtree: in the copy, these reconcilers are paused: "
                            + String.join(", ", names)
                            + "; revtree resume NAME in the copy makes one call all its devices again"
                            + (isBackup
                                    ? ""
                                    : ". Run revtree pause NAME on the old tree first, or both trees will drive the same devices"));
        }
    }
}
