package io.revtree.internal.commit.repository;

import io.revtree.CommitOutcome;
import io.revtree.ConfigException;
import io.revtree.SchemaChange;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.evolution.MovedNames;
import io.revtree.internal.proto.evolution.SchemaChanges;
import io.revtree.internal.proto.evolution.SecretComparison;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs where a program's schema promises something that the stored one does not keep. The program's tests create new trees, and so never
 * meet these differences. Thread-safe.
 */
public final class SchemaWarnings {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.repository.Schemas");

    private final TreeSchema program;
    private final AtomicBoolean hasWarnedOfSecrets = new AtomicBoolean();

    SchemaWarnings(TreeSchema program) {
        this.program = program;
    }

    /** Warns once if the program marks fields as secrets that the schema of its next commit does not. */
    void ofPlainFields(TreeSchema next) {
        List<String> plain =
                program.hasSecrets() ? SecretComparison.changes(next, program).marked() : List.of();
        if (!plain.isEmpty() && !hasWarnedOfSecrets.getAndSet(true)) {
            LOG.warn(
                    "The program marks fields as secrets that the tree stores in plain text, so it cannot set them. To seal them, call"
                            + " upgradeSchema, or run: revtree schema --secret {}{}",
                    String.join(" --secret ", plain),
                    next.sealingKey() == null ? " --seal-with FILE (revtree keygen FILE makes a key)" : "");
        }
    }

    /** Warns of the program's rules that the schema of its next commit lacks. */
    void ofIdleRules(TreeSchema next) {
        if (program.inherits() && !next.inherits()) {
            LOG.warn(
                    "The program declares layers, but nodes of the tree inherit nothing. Call upgradeSchema, or run: revtree schema --schema FILE");
        }
        List<String> idle = program.hasRules() || next.hasRules() ? ProgramFit.furtherRules(program, next) : List.of();
        if (!idle.isEmpty()) {
            LOG.warn(
                    "The tree does not enforce the program's rules on {} for other writers. To replace the stored rules by them, call upgradeSchema, or run:"
                            + " revtree schema --schema FILE",
                    SchemaProblems.firstOf(idle));
        }
    }

    /** Warns of renamings, since nothing tells them from the reuse of a number. */
    void ofOtherNames(TreeSchema stored) {
        List<String> renamed = SchemaChanges.renamings(stored, program);
        if (!renamed.isEmpty()) {
            LOG.warn(
                    "The program has other names for numbers of the stored schema, and reads the stored values under them: {}."
                            + " Unless these are renamings, stop the program, and give them unused numbers",
                    SchemaProblems.firstOf(renamed));
        }
    }

    /** Warns of moved names. A program that is older than the reuse of a name has them too, so it may open the tree. */
    void ofOtherNumbers(TreeSchema stored) {
        List<String> moved = MovedNames.between(stored, program);
        if (!moved.isEmpty()) {
            LOG.warn(
                    "The program has other numbers for names of the stored schema, and does not read their values: {}."
                            + " Keep the stored numbers, or run a migration",
                    SchemaProblems.firstOf(moved));
        }
    }

    /** Warns if an upgrade has removed or changed rules, marks or the sealing key, as that of an older program does. This never fails. */
    public static void ofWeakening(Repository repository, CommitOutcome upgrade) {
        try {
            Commits commits = repository.commits();
            List<String> weakened = repository
                    .schemas()
                    .pair(
                            commits.read(upgrade.previous().blob()).schema(),
                            commits.read(upgrade.commit().id().blob()).schema())
                    .changes()
                    .stream()
                    .filter(SchemaChange::weakens)
                    .map(SchemaChange::text)
                    .toList();
            if (!weakened.isEmpty()) {
                LOG.warn(
                        "An upgrade of the schema has replaced stored rules, marks or keys in commit {}: {}. If its schema is older than they are, store the newer one again",
                        upgrade.commit().id(),
                        SchemaProblems.firstOf(weakened));
            }
        } catch (ConfigException | StoreException e) {
            LOG.debug("The changes of an upgrade cannot be read", e);
        }
    }
}
