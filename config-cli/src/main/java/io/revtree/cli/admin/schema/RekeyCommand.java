package io.revtree.cli.admin.schema;

import io.revtree.CommitOptions;
import io.revtree.ConfigPreview;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.PreparedCommit;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.cli.advice.AdviceLines;
import io.revtree.cli.command.Author;
import io.revtree.cli.command.KeepViolationsOption;
import io.revtree.cli.command.KeyFileOption;
import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.format.ViolationLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.folder.FolderStatus;
import io.revtree.service.advice.OutdatedCopies;
import io.revtree.service.root.RootService;
import io.revtree.service.text.Text;
import io.revtree.spi.SecretCipher;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code rekey} command, which seals the secrets of a branch with a new key. The key is in the file before the commit
 * uses it, so a crash in between loses nothing, and the next run takes the same key.
 */
@Command(
        name = "rekey",
        description = {
            "Add a new key to the key file, and seal the secrets of the branch with it.",
            "All secrets change in one commit.",
            "The file keeps the older keys, which history needs. If the branch does not use the file's newest key yet, it"
                    + " switches to that key, and no new one is added."
        },
        footer = {
            "",
            "Examples:",
            "  revtree rekey --key-file inventory.key --dry-run",
            "  revtree rekey --key-file inventory.key -m 'yearly rotation'",
            "  revtree rekey --key-file inventory.key --branch rollout"
        })
public final class RekeyCommand extends StoreCommand {

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "The message of the commit.")
    private String message = "rekey";

    @Option(
            names = "--dry-run",
            description = "Change neither file nor tree; only check that every secret can be sealed anew.")
    private boolean dryRun;

    @Mixin
    private KeyFileOption keyFile = new KeyFileOption();

    @Mixin
    private KeepViolationsOption keepViolations = new KeepViolationsOption();

    @Mixin
    private Author author = new Author();

    @Override
    protected void run(Output out) {
        String url = dryRun ? store().urlToRead() : store().urlToWrite();
        Keyring keyring = keyFile.read(terminal());
        if (keyring == null) {
            throw usage("rekey needs the private key; give --key-file FILE, or set REVTREE_KEY_FILE");
        }
        try (KvStore store = KvStores.open(url)) {
            Schema stored = storedSchema(store);
            String retired = stored.sealingKey();
            if (retired == null) {
                throw new CommandFault(
                        "the branch " + branch() + " has no key yet; give it one with revtree schema --seal-with FILE");
            }
            keyring.checkOpens(retired);

            boolean isReused = !retired.equals(keyring.publicKey());
            String next = isReused ? keyring.publicKey() : newKey(keyring);
            try (ConfigRoot root = ConfigRoot.builder(
                            store, stored.toBuilder().sealWith(next).build())
                    .follow(false)
                    .branch(branch())
                    .author(author.name(terminal()))
                    .keyring(keyring)
                    .load()) {
                CommitOptions options = CommitOptions.standard();
                PreparedCommit upgrade = root.with(keepViolations.isGiven() ? options.keepViolations() : options)
                        .prepareUpgradeSchema(message);
                String change = " from the key " + Keyring.idOf(retired) + " to ";
                if (dryRun) {
                    checkPreview(upgrade.preview());
                    out.line(branch() + " would go" + change
                            + (next.equals(keyring.publicKey()) ? Keyring.idOf(next) : "a new key"));
                } else {
                    String commit = upgrade.submit().commit().id().toString();
                    landed("commit " + commit + " was made");
                    out.line(commit);
                    out.flush();
                    note(branch() + " went" + change + Keyring.idOf(next) + "; history keeps the older keys");
                    if (isReused) {
                        note(
                                "no key was added, since the file had a newer one; if the file has leaked, run rekey again");
                    }
                    List<String> folders = root.folders().list().stream()
                            .map(FolderStatus::name)
                            .toList();
                    new AdviceLines(terminal(), this::nextCommand)
                            .print(OutdatedCopies.afterRekey(new RootService(root, false), branch(), folders));
                }
            }
        } catch (RuleViolationException e) {
            e.violations().forEach(new ViolationLines(out)::print);
            out.flush();
            throw new CommandFault(
                    ViolationLines.refusal(e) + ". Set these values again first, or give --keep-violations", e);
        }
    }

    private Schema storedSchema(KvStore store) {
        try (ConfigRoot root =
                ConfigRoot.builder(store).follow(false).branch(branch()).load()) {
            return root.head().schema();
        }
    }

    /** Adds a key to the file, and returns its public key. A dry run gets a key that is kept nowhere. */
    private String newKey(Keyring keyring) {
        if (dryRun) {
            SecretCipher cipher = SecretCipher.load();
            return cipher.read(cipher.withNewKey(null)).get(0).publicKey();
        }
        String added = keyring.withNewKey().publicKey();
        note(Text.plain(keyring.file().toString()) + " has the new key " + Keyring.idOf(added)
                + "; back it up again, and replace every copy of it");
        return added;
    }

    private static void checkPreview(ConfigPreview preview) {
        if (!preview.violations().isEmpty()) {
            throw new RuleViolationException(preview.violations(), preview.violationCount());
        }
    }
}
