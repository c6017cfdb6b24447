package io.revtree.cli.admin.schema;

import io.revtree.Commit;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.SecretChanges;
import io.revtree.Violation;
import io.revtree.cli.command.TreeConnection;
import io.revtree.service.SchemaReport.RememberedFolder;
import io.revtree.service.TreeService;
import io.revtree.service.request.RefKind;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The notes on what a change of secrets or of their key leaves as it was: history, other branches and exported files. */
final class SecretNotes {

    private static final int NAMES_MAX = 3;

    private final Schema stored;
    private final Schema result;
    private final SecretChanges changes;

    /** Creates the notes for an upgrade from the stored schema to the one that the tree then has. */
    SecretNotes(Schema stored, Schema result) {
        this.stored = stored;
        this.result = result;
        this.changes = stored.secretChangesTo(result);
    }

    /** Tells what changed marks mean for the values that the fields already have. */
    void tellPlanned(Consumer<String> notes) {
        tellOfHistory(changes.marked(), notes);
        if (!changes.unmarked().isEmpty()) {
            notes.accept(
                    "sealed values of " + some(changes.unmarked())
                            + " stay sealed, and are not revealed without the mark; set them again to store them in plain text. Until then, a reconciler fails each target that needs one");
        }
    }

    /**
     * Tells the same after the commit, and what is left to do.
     *
     * @param commit null if nothing has changed
     */
    void tellCommitted(
            TreeConnection tree, @Nullable Commit commit, List<RememberedFolder> folders, Consumer<String> notes) {
        tellPlanned(notes);
        boolean hasSealed = !result.secretFields().isEmpty()
                && commit != null
                && !tree.service().summary(commit, null, 1).isEmpty();
        if (hasSealed && changes.marked().isEmpty() && !changes.hasOtherKey()) {
            // New fields and types had values as unknown bytes.
            tellOfHistory(
                    result.secretFields().stream()
                            .filter(field -> !stored.secretFields().contains(field))
                            .toList(),
                    notes);
        }
        if (hasSealed) {
            afterResealing(
                    tree.service(),
                    tree.branch(),
                    folders.stream().map(RememberedFolder::name).toList(),
                    notes);
        } else if (!changes.isEmpty()) {
            tellOfOtherBranches(tree.service(), tree.branch(), notes);
        }
    }

    /** Returns what to do about the violations that refuse the upgrade. */
    String remedy(List<Violation> violations, boolean isOnStore) {
        String oldKey = changes.hasOtherKey() ? stored.sealingKey() : null;
        return oldKey != null
                        && violations.stream()
                                .anyMatch(violation -> violation.rule().equals("secret"))
                ? "Sealing anew needs the key " + Keyring.idOf(oldKey)
                        + (isOnStore ? ": give its file" : ": start the server") + " with --key-file. If that key is"
                        + " lost, give --keep-violations, and set the secrets again"
                : "Mend the data first, or give --keep-violations";
    }

    private static void tellOfHistory(List<String> marked, Consumer<String> notes) {
        if (!marked.isEmpty()) {
            notes.accept("history, tags and backups keep any plain values of " + some(marked)
                    + "; change these secrets where they are used, and see docs/operations/removing-secrets.md");
        }
    }

    /** Tells what is left to do after a commit has sealed values of a branch, for the first time or with another key. */
    static void afterResealing(TreeService tree, String branch, List<String> folders, Consumer<String> notes) {
        tellOfOtherBranches(tree, branch, notes);
        notes.accept("exported files have the secrets as they were; export them again"
                + (folders.isEmpty() ? "" : ". The tree knows these folders: " + String.join(", ", folders)));
    }

    /** Names the branches whose secrets or key differ from those of one branch. */
    private static void tellOfOtherBranches(TreeService tree, String branch, Consumer<String> notes) {
        Schema schema = tree.head(branch).schema();
        List<String> differing = tree.refs(RefKind.BRANCH).entrySet().stream()
                .filter(other -> !tree.at(other.getValue().id().toString())
                        .schema()
                        .secretChangesTo(schema)
                        .isEmpty())
                .map(other -> other.getKey())
                .toList();
        if (!differing.isEmpty()) {
            notes.accept("these branches have other secrets or another key: " + String.join(", ", differing)
                    + "; merge " + branch + " into each, or delete it");
        }
    }

    /** Returns the first names, and how many more there are. */
    static String some(List<String> names) {
        String first = String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)));
        return names.size() <= NAMES_MAX ? first : first + " and " + (names.size() - NAMES_MAX) + " more";
    }
}
