package io.revtree.internal.check.gate;

import io.revtree.ChangeId;
import io.revtree.ConfigChange;
import io.revtree.ConfigPreview;
import io.revtree.UnexpectedChangeException;
import io.revtree.internal.check.hooks.TimeLimit;
import io.revtree.internal.check.secrets.SecretsBySchema;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The gate of one branch: it lets a commit pass if it makes the expected change and no check objects. Thread-safe. */
public final class Gate {

    private final Checks checks;
    private final SecretsBySchema secrets;
    private final TimeLimit timeLimit;
    private final String storeId;
    private final Function<BlobId, TreeContext> linked;
    private final Supplier<Tree> stored;

    /**
     * @param timeLimit runs checks within a commit
     * @param storeId the id in the ref {@code meta}
     * @param linked returns the types of a schema that commits link, whatever the program's schema is
     * @param stored returns the newest tree of the branch that is in the store
     */
    public Gate(
            Checks checks,
            SecretsBySchema secrets,
            TimeLimit timeLimit,
            String storeId,
            Function<BlobId, TreeContext> linked,
            Supplier<Tree> stored) {
        this.checks = checks;
        this.secrets = secrets;
        this.timeLimit = timeLimit;
        this.storeId = storeId;
        this.linked = linked;
        this.stored = stored;
    }

    /** Returns whether a commit has nothing to pass, so that it need not become a {@link Candidate}. */
    public boolean isOpenTo(CommitInfo info, BlobId schema) {
        return !checks.holdFor(schema) && info.expected() == null;
    }

    /**
     * Returns if a commit may land.
     *
     * @throws UnexpectedChangeException if it makes another change than the expected one
     * @throws io.revtree.RuleViolationException if checks report violations
     * @throws io.revtree.RejectedChangeException if a check throws or takes too long
     */
    public void pass(Candidate commit) {
        ChangeId expected = commit.info().expected();
        if (expected != null && !expected.equals(changeId(commit))) {
            throw new UnexpectedChangeException(expected, preview(commit));
        }
        findings(commit).refuseAny();
    }

    /** Returns the violations of a commit. */
    public Findings findings(Candidate commit) {
        return checks.of(commit, stored, timeLimit);
    }

    /**
     * Returns the changes, the violations and the change id of a commit.
     *
     * @throws io.revtree.RejectedChangeException if a check throws or takes too long
     */
    public ConfigPreview preview(Candidate commit) {
        Findings findings = findings(commit);
        Optional.ofNullable(commit.info().previewed()).ifPresent(observer -> observer.accept(commit));
        Tree before = commit.compared().get();
        List<ConfigChange> changes = secrets.changesWithoutPlain(commit.schemaAfter(), before, commit.after());
        SchemaPair schemas = checks.rules().schemasOf(commit);
        return new ConfigPreview(
                changes,
                List.of(),
                findings.listed(),
                findings.count(),
                changeId(commit, before),
                schemas.changes(),
                schemas.moves(before, commit.after(), changes.size()));
    }

    /** Returns the id of a commit's change. */
    public ChangeId changeId(Candidate commit) {
        return changeId(commit, commit.compared().get());
    }

    /** Hashes by the linked schema: the program's may have other names, or lack children that a merge changes. */
    private ChangeId changeId(Candidate commit, Tree compared) {
        TreeContext types = linked.apply(commit.schemaAfter());
        Tree after = commit.after().in(types, stored.get());
        // The two trees of a migration are one, and may be large.
        Tree before = compared == commit.after() ? after : compared.in(types, stored.get());
        TreeSecrets sealed = secrets.of(commit.schemaAfter());
        Tree blanked = sealed == null ? after : commit.info().sealing().blanked(sealed, before, after);
        RulesBySchema rules = checks.rules();
        return ChangeHash.of(
                storeId, commit, rules.effective(rules.schemasOf(commit).converted(), before, blanked, stored.get()));
    }
}
