package io.revtree.cli.admin;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Maintenance.VerifyProgress;
import io.revtree.Verification;
import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.command.StoreUrls;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.internal.bridge.StoredRefs;
import io.revtree.service.text.Text;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code verify} command, which finds damaged objects and repairs them from a copy. */
@Command(
        name = "verify",
        description = {
            "Read and check all reachable objects, and print the damaged ones.",
            "Each line of damage has the path in the tree and the number of affected commits. The last line has the"
                    + " amount of data that was read. The exit code is 1 if there is damage. The command also works if"
                    + " the tree is too damaged to be opened."
        },
        footer = {
            "",
            "Examples:",
            "  revtree verify",
            "  revtree verify --store rocksdb:./inventory --repair-from redis://backup/inventory --dry-run"
        })
public final class VerifyCommand extends StoreCommand {

    @Option(
            names = "--repair-from",
            paramLabel = "URL",
            description =
                    "Replace missing and damaged objects with those of this store, which holds a copy of the tree."
                            + " Each object is checked before it is written. No other program may write to the store"
                            + " meanwhile.")
    private @Nullable String good;

    @Option(
            names = "--repair",
            description = "Delete Revtree's own data where it is damaged: the index of history, and the records of"
                    + " proposals, deadlines, reconcilers and folders. verify without options says what would be lost."
                    + " Other programs can use the store meanwhile.")
    private boolean repairs;

    @Option(
            names = "--dry-run",
            description = "With --repair-from, write nothing, and print the refs and the number of objects to replace.")
    private boolean dryRun;

    @Option(
            names = "--commits",
            description = "Print the ids of the affected commits below each fault, newest first, at most "
                    + Verification.Fault.HARMED_MAX + " of them.")
    private boolean commits;

    @Override
    protected void run(Output out) {
        if (dryRun && good == null) {
            throw usage("--dry-run needs --repair-from; verify alone writes nothing");
        }
        Verification found = good == null ? verify() : repair(good);
        for (String ref : found.takenRefs()) {
            out.line("the ref " + ref
                    + (StoredRefs.isOfDeadlines(ref)
                            ? (dryRun ? " would be" : " was")
                                    + " deleted, since deadlines never come from another store;"
                                    + " commits that were waiting may stay without a confirmation"
                            : (dryRun ? " would become" : " became")
                                    + " what the other store holds, which may be older"));
        }
        for (Verification.Fault fault : found.faults()) {
            out.line(fault.toString());
            if (commits) {
                printHarmed(fault, out);
            }
        }
        found.harmless()
                .forEach(fault -> out.line(fault + "; this is harmless, since reads work without it, and " + remedy()));
        boolean areRecordsRepaired = repairs && good == null;
        found.recordRepairs()
                .forEach(repair -> out.line((areRecordsRepaired ? "repaired " : "with --repair, ") + repair));
        VerifyProgress total = found.whole();
        long unlisted = total.faults() - found.faults().size();
        if (unlisted > 0) {
            out.line("and " + Text.count(unlisted, "fault", "faults") + " more");
        }
        out.line(Text.count(total.commits(), "commit", "commits") + ", "
                + Text.count(total.objects(), "object", "objects") + ", "
                + Text.count(total.bytes(), "byte", "bytes") + ": "
                + (found.isSound()
                        ? found.harmless().isEmpty() ? "all is sound" : "all data is sound"
                        : Text.count(total.faults(), "fault", "faults"))
                + (good == null
                        ? ""
                        : "; " + found.repaired() + (dryRun ? " to repair, nothing was written" : " repaired")));
        out.flush();
        if (!found.isSound()) {
            throw new CommandFault("the store is damaged; "
                    + (good == null
                            ? "repair it from a copy of the tree with --repair-from"
                            : "the store in --repair-from does not have the missing objects either")
                    + (areRecordsRepaired || found.recordRepairs().isEmpty()
                            ? ""
                            : ". If no copy has the damaged records, run revtree verify --repair")
                    + ". Everything else can still be read");
        }
    }

    private String remedy() {
        if (good == null && !repairs) {
            return "revtree verify --repair deletes it";
        }
        return dryRun ? "it would be deleted" : "it was deleted";
    }

    private static void printHarmed(Verification.Fault fault, Output out) {
        fault.harmed().forEach(commit -> out.line("  " + commit));
        long unlisted = fault.commits() - fault.harmed().size();
        if (unlisted > 0) {
            out.line("  and " + unlisted + " more");
        }
    }

    private Verification verify() {
        try (KvStore store = KvStores.open(repairs ? store().urlToWrite() : store().urlToRead())) {
            return repairs ? ConfigRoot.repairRecords(store, progress()) : Maintenance.verify(store, progress());
        }
    }

    private Verification repair(String from) {
        try (KvStore store = KvStores.open(dryRun ? store().urlToRead() : store().url());
                KvStore other = KvStores.open(StoreUrls.withOption(from, "readonly", "true"))) {
            return dryRun
                    ? Maintenance.previewRepair(store, other, progress())
                    : Maintenance.repair(store, other, progress());
        }
    }

    private ProgressPrinter<VerifyProgress> progress() {
        return new ProgressPrinter<>(
                terminal(),
                progress -> progress.objects() + " objects read, " + (progress.bytes() >> 20) + " MiB, "
                        + Text.count(progress.faults(), "fault", "faults"));
    }
}
