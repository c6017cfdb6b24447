package io.revtree.internal.commit.branch;

import io.revtree.ChangeId;
import io.revtree.ConfigPreview;
import io.revtree.DeadlineException;
import io.revtree.SchemaMismatchException;
import io.revtree.Violation;
import io.revtree.internal.check.gate.Candidate;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.gate.Gate;
import io.revtree.internal.check.gate.OneofCheck;
import io.revtree.internal.check.gate.RemovedFieldCheck;
import io.revtree.internal.check.gate.SchemaPair;
import io.revtree.internal.check.gate.SecretCheck;
import io.revtree.internal.check.gate.UnsealedFieldCheck;
import io.revtree.internal.check.gate.UnstoredFieldCheck;
import io.revtree.internal.check.hooks.Guard;
import io.revtree.internal.check.hooks.TimeLimit;
import io.revtree.internal.check.secrets.ConvertedSecrets;
import io.revtree.internal.check.secrets.Sealing;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.SkipChain;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.repository.Conversions;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.Schemas;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.proto.evolution.FieldRemoval;
import io.revtree.internal.proto.evolution.LackedFields;
import io.revtree.internal.proto.evolution.SchemaCompatibility;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import io.revtree.store.StoreUnavailableException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds drafts: the tree, the objects and the commit that a {@link CommitAttempt} makes of a head. Every draft and
 * every preview passes the {@link Gate} here. Thread-safe.
 */
final class Drafter {

    /** Maximum number of attempts when the store does not answer. A commit does not wait for an outage to end. */
    static final int UNAVAILABLE_MAX = 6;

    /** The rule of the violation by which a preview tells that a migration or a resealing must wait. */
    private static final String WORKFLOW_RULE = "workflow";

    private final Repository repository;
    private final String branch;
    private final Supplier<BranchHead> landed;
    private final Gate gate;
    private final MigrationAdmission migrations;
    private final ResealingAdmission resealings;

    /**
     * The state that an update gives the branch.
     *
     * @param tree hashed, with the types for the schema
     * @param moves false if it is the state of the head, and no commit is needed
     * @param found the violations that were found before the gate, as by sealing
     */
    private record NextState(Tree tree, BlobId schema, boolean moves, List<Violation> found) {}

    /** The call of {@link WorkflowGuard#admitMigration} for this branch. */
    @FunctionalInterface
    interface MigrationAdmission {
        void admit(BranchHead head, Tree tree, BlobId schema);
    }

    /** The call of {@link DeadlineGuard#admitResealing} for this branch. */
    @FunctionalInterface
    interface ResealingAdmission {
        void admit(BranchHead head, BranchUpdate update, Sealing sealing, Tree sealed, BlobId schema);
    }

    /**
     * @param landed returns the newest head that is known to be in the store
     * @param timeLimit runs checks within a commit
     */
    Drafter(
            Repository repository,
            String branch,
            Supplier<BranchHead> landed,
            TimeLimit timeLimit,
            MigrationAdmission migrations,
            ResealingAdmission resealings) {
        this.migrations = migrations;
        this.resealings = resealings;
        this.repository = repository;
        this.branch = branch;
        this.landed = landed;
        this.gate = repository.newGate(timeLimit, () -> landed.get().tree());
    }

    /**
     * Builds the draft of a commit on a head. If the attempt or the gate refuses, the draft says so: a refusal is only
     * final once the drafts below it have landed, so it is queued like a commit.
     *
     * @throws StoreUnavailableException if the store did not answer in several tries
     */
    Draft draft(BranchHead base, PendingCommit pending) {
        Retries retries = new Retries(UNAVAILABLE_MAX);
        StoreUnavailableException unavailable = null;
        // A commit has a fault already if its user code waited so long for the store that others went ahead.
        while (pending.fault() == null && retries.next()) {
            try {
                return draft(base, pending.info, pending.attempt.onto(base));
            } catch (StoreUnavailableException e) {
                if (Thread.currentThread().isInterrupted()) { // a store need not serve such a thread
                    throw pending.withdrawn(branch, "was interrupted");
                }
                if (SystemCalls.nanoTime() - pending.deadlineNanos >= 0) {
                    throw e;
                }
                unavailable = e;
            } catch (RuntimeException refusal) { // functions of the user throw what they like
                return Draft.refused(base, refusal);
            }
        }
        throw Objects.requireNonNull(unavailable);
    }

    /** Returns the result that an update of a head would have at the gate. */
    ConfigPreview preview(BranchHead base, CommitInfo info, BranchUpdate wanted) {
        return repository.reading(base.commit(), () -> {
            BranchUpdate update = allowed(base, wanted);
            NextState next = nextState(base, info, update);
            try {
                checkSchema(base, info, update, next);
            } catch (ReconcilerException | DeadlineException notYet) {
                // A review can take days, and needs the id of the change. Reconcilers are paused only for the landing.
                Violation obstacle = new Violation("/", "", WORKFLOW_RULE, String.valueOf(notYet.getMessage()));
                next = new NextState(
                        next.tree(),
                        next.schema(),
                        next.moves(),
                        Stream.concat(next.found().stream(), Stream.of(obstacle))
                                .toList());
            }
            return gate.preview(candidate(base, info, update, next));
        });
    }

    /**
     * Returns an update after its guard has let it pass. A fast-forward becomes a merge, since listeners would get each unjudged
     * commit on its way.
     */
    BranchUpdate judged(
            BranchHead base, Guard guard, BranchUpdate update, Function<BlobId, Guard.Rollbacks> rollbacks) {
        BlobId own = base.commit().schema();
        BlobId brought = brought(update, own);
        // Any commit of a program stores the additions of its schema, which the author has not asked for.
        boolean changesSchema = !brought.equals(own)
                && !brought.equals(repository.programSchema().next(own));

        // The stored schema can have children that the program's lacks, and that a merge changes.
        Tree after = update.tree().hash();
        TreeContext stored = repository.storedContext(brought);
        TreeContext types =
                stored == after.context() || after.context().rootType().covers(stored.rootType())
                        ? after.context()
                        : stored;
        Tree known = landed.get().tree();
        Tree was = repository.conversions().typed(base.tree(), own, types, brought, known);
        Tree now = after.in(types, known);
        CommitObject merged = update.secondParent();
        CatchUp catchUp = merged == null
                ? null
                : CatchUp.of(repository, guard.upstream().get(), landed.get().commit(), merged);
        if (merged == null || catchUp == null) {
            if (removesChildren(own, brought)) {
                was = base.tree().in(repository.storedContext(own), known);
                now = withOlderTypes(after, was.context(), known);
            }
            judge(guard, repository.schemas().pair(own, brought), was, now, changesSchema, rollbacks.apply(brought));
            return update.with(after);
        }
        guard.judgeOwnValues(
                was,
                now,
                changesSchema && !catchUp.bringsSchema(own, brought)
                        ? repository.schemas().pair(own, brought).step()
                        : null,
                catchUp.places(was, now));
        return new BranchUpdate.Merge(
                after, merged, update instanceof BranchUpdate.Merge merge ? merge.schema() : null, true);
    }

    /** Lets a guard judge the change between two trees of one context, with its effect on heirs. */
    void judge(
            Guard guard,
            SchemaPair schemas,
            Tree before,
            Tree after,
            boolean changesSchema,
            Guard.Rollbacks rollbacks) {
        EffectiveChange change = repository
                .checks()
                .rules()
                .effective(schemas, before, after, landed.get().tree());
        guard.judgeCommit(
                change,
                change.inherits() ? repository.secrets().of(schemas.after()) : null,
                changesSchema ? schemas.step() : null,
                rollbacks);
    }

    /** Returns the schema that an update brings to a head with another one. */
    private BlobId brought(BranchUpdate update, BlobId head) {
        return update instanceof BranchUpdate.Upgrade upgrade
                ? repository.programSchema().upgraded(head, upgrade.newer())
                : update.schemaOr(head);
    }

    private boolean removesChildren(BlobId before, BlobId after) {
        Schemas schemas = repository.schemas();
        return schemas.bringsMigration(before, after)
                && FieldRemoval.removesChildren(schemas.read(before), schemas.read(after));
    }

    /** Returns a tree with the types from before a migration. Only these show a guard the nodes that it removes, which may be protected. */
    private static Tree withOlderTypes(Tree tree, TreeContext older, Tree stored) {
        try {
            return tree.across(older, stored);
        } catch (SchemaMismatchException e) {
            throw new SchemaMismatchException(
                    "this commit removes child fields and fills new ones, so that its rights cannot be"
                            + " judged; merge the commit of the migration first, and then the rest");
        }
    }

    /** Returns the id of the change that a draft makes. */
    ChangeId changeId(Draft draft, CommitInfo info) {
        BranchHead next = draft.next();
        return gate.changeId(candidate(
                draft.base(),
                info,
                new BranchUpdate.Change(next.tree()),
                new NextState(next.tree(), next.commit().schema(), true, List.of())));
    }

    /** Returns the tree that an update of a head would store. */
    Tree nextTree(BranchHead base, CommitInfo info, BranchUpdate update) {
        return nextState(base, info, update).tree();
    }

    private Draft draft(BranchHead base, CommitInfo info, BranchUpdate wanted) {
        BranchUpdate update = allowed(base, wanted);
        NextState next = nextState(base, info, update);
        if (update instanceof BranchUpdate.DeadlineEnd end) {
            String body = end.body().apply(gate.findings(candidate(base, info, update, next)));
            return commit(base, info.saying(info.message() + body), next, end.merged());
        }
        checkSchema(base, info, update, next);
        if (!gate.isOpenTo(info, next.schema()) || !next.found().isEmpty()) {
            gate.pass(candidate(base, info, update, next));
        }
        if (!next.moves()) {
            return Draft.unchanged(base);
        }
        if (update instanceof BranchUpdate.Restart) {
            return restart(base, info, next);
        }
        if (update instanceof BranchUpdate.Migrate migrate) {
            return commit(base, info.saying(info.message() + migrate.counts()), next, null);
        }
        return update instanceof BranchUpdate.FastForward forward
                ? fastForward(base, forward)
                : commit(base, info, next, update.secondParent());
    }

    /** Refuses values that the next schema cannot hold, and a migration or a resealing for which the workflows are not ready. */
    private void checkSchema(BranchHead base, CommitInfo info, BranchUpdate update, NextState next) {
        if (!next.moves()) {
            return;
        }
        // Hooks and decisions bring a program's own values into a merge.
        if (update instanceof BranchUpdate.Change || update instanceof BranchUpdate.Merge) {
            checkProgram(base, update, next);
        }
        TreeSchema schema = repository.schemas().read(next.schema());
        BlobId older = base.commit().schema();
        if (!older.equals(next.schema())
                && SchemaCompatibility.joinsFieldsInOneof(
                        schema, repository.schemas().read(older))) {
            OneofCheck.checkAll(next.tree()
                    .in(repository.storedContext(next.schema()), landed.get().tree()));
        }
        // A migration is refused while any commit waits.
        if (mayReseal(info, update, older, next.schema())
                && !repository.schemas().bringsMigration(older, next.schema())
                && dropsSecret(base, next)) {
            resealings.admit(base, update, info.sealing(), next.tree(), next.schema());
        }
        if (schema.migrations().isEmpty()) {
            return;
        }
        if (!(update instanceof BranchUpdate.FastForward)) {
            Tree before = update instanceof BranchUpdate.Migrate
                    ? converted(base, update, next.tree(), next.schema())
                    : start(base, update, next.tree(), next.schema());
            RemovedFieldCheck.refuseValues(schema, before, next.tree());
        }
        if (repository.schemas().bringsMigration(older, next.schema())) {
            migrations.admit(base, next.tree(), next.schema());
        }
    }

    /** Returns whether a write can give a secret another text without an edit. A rollback recognizes only an upgrade that does so. */
    private boolean mayReseal(CommitInfo info, BranchUpdate update, BlobId older, BlobId newer) {
        return update.secondParent() != null
                || !info.sealing().origins().isEmpty()
                || (repository.secrets().reseals(older, newer) && !CommitObject.isSchemaUpgrade(info.transaction()));
    }

    /** Returns whether the next state replaces or removes the text of a secret. */
    private boolean dropsSecret(BranchHead base, NextState next) {
        TreeSecrets secrets = repository.secrets().of(next.schema());
        Tree stored = landed.get().tree();
        return secrets != null
                && secrets.dropsAny(
                        base.tree().in(secrets.context(), stored), next.tree().in(secrets.context(), stored));
    }

    /** Refuses edits that lose or expose values because the program's types differ from the stored ones. */
    private void checkProgram(BranchHead base, BranchUpdate update, NextState next) {
        LackedFields unstored = repository.programSchema().fitTo(next.schema()).unstored();
        if (!unstored.isEmpty()) {
            UnstoredFieldCheck.refuseValues(unstored, start(base, update, next.tree(), next.schema()), next.tree());
        }
        LackedFields unsealed = repository.programSchema().fitTo(next.schema()).unsealed();
        if (!unsealed.isEmpty()
                && update instanceof BranchUpdate.Change) { // a merge brings values that are stored already
            UnsealedFieldCheck.refuseValues(unsealed, start(base, update, next.tree(), next.schema()), next.tree());
        }
        if (repository.programSchema().fitTo(base.commit().schema()).joinsFields()) {
            OneofCheck.checkEdited(start(base, update, next.tree(), next.schema()), next.tree());
        }
    }

    /** Returns the tree of the head with the types of a next one. Only a rewrite, whose old values these cannot read, converts it. */
    Tree start(BranchHead base, BranchUpdate update, Tree next, BlobId schema) {
        return repository.conversions().rewrites(base.commit().schema(), schema)
                ? converted(base, update, next.hash(), schema)
                : base.tree().in(next.context(), landed.get().tree());
    }

    /** Returns the tree of the head as the migrations of a next, hashed one leave it. */
    Tree converted(BranchHead base, BranchUpdate update, Tree next, BlobId schema) {
        Tree stored = landed.get().tree();
        if (update instanceof BranchUpdate.Migrate migrate) {
            return migrate.converted().in(next.context(), stored);
        }
        Conversions conversions = repository.conversions();
        BlobId own = base.commit().schema();
        return conversions.converted(
                conversions.typed(base.tree(), own, next.context(), schema, stored), own, next, schema);
    }

    /** Makes a merge of a fast-forward if there are rules or checks: listeners would get each unchecked commit on its way. */
    private BranchUpdate allowed(BranchHead base, BranchUpdate update) {
        return update instanceof BranchUpdate.FastForward forward
                        && (repository.checks().holdFor(base.commit().schema())
                                || repository.checks().holdFor(forward.to().schema()))
                ? update.with(update.tree())
                : update;
    }

    /** Computes the bytes and hashes of the tree, and the schema that goes with it. */
    private NextState nextState(BranchHead base, CommitInfo info, BranchUpdate update) {
        CommitObject parent = base.commit();
        if (update instanceof BranchUpdate.FastForward forward) {
            repository.checkFormatForNew(forward.to().schema());
            return new NextState(
                    forward.tree(), forward.to().schema(), !forward.to().id().equals(parent.id()), List.of());
        }
        Tree tree = update.tree().hash();
        BlobId schema;
        if (update instanceof BranchUpdate.Merge merge) {
            schema = Objects.requireNonNullElseGet(
                    merge.schema(),
                    () -> repository.programSchema().next(merge.merged().schema()));
        } else if (update instanceof BranchUpdate.DeadlineEnd) {
            schema = repository.programSchema().next(parent.schema());
        } else {
            BlobId upgraded = brought(update, parent.schema());
            if (tree.id().equals(base.tree().id()) && upgraded.equals(parent.schema())) {
                return new NextState(base.tree(), upgraded, false, List.of());
            }
            schema = repository.programSchema().next(upgraded);
        }
        if (!schema.equals(parent.schema())) {
            repository.checkFormatForNew(schema);
            tree = tree.in(repository.context(schema), landed.get().tree());
        }
        TreeSecrets secrets = repository.secrets().of(schema);
        if (secrets == null) {
            return new NextState(tree, schema, true, List.of());
        }
        Tree before = start(base, update, tree, schema);
        info.sealing()
                .noteSource(
                        repository.secrets().of(parent.schema()),
                        before.in(secrets.context(), landed.get().tree()));
        if (update instanceof BranchUpdate.Merge merge) {
            repository.noteSource(info.sealing(), merge.merged());
            if (merge.catchesUp()) {
                info.sealing().catchUp();
            }
        }
        TreeSecrets older = repository.secrets().of(parent.schema());
        boolean converts = ConvertedSecrets.areBetween(older, secrets);
        if (converts) {
            info.sealing().noteSource(older, base.tree());
        }
        tree = new ConvertedSecrets(secrets, info.sealing()).sealed(converts ? null : before, tree);
        SecretCheck.Result sealed = new SecretCheck(secrets, info.sealing(), info.leniency())
                .of(
                        parent.schema(),
                        repository.schemas().read(parent.schema()),
                        before,
                        tree,
                        landed.get().tree());
        // An old plain value that is restored can turn out to be the secret that the head has.
        boolean moves = update instanceof BranchUpdate.Merge
                || update instanceof BranchUpdate.DeadlineEnd
                || !schema.equals(parent.schema())
                || !sealed.tree().id().equals(base.tree().id());
        return new NextState(sealed.tree(), schema, moves, sealed.violations());
    }

    private Candidate candidate(BranchHead base, CommitInfo info, BranchUpdate update, NextState next) {
        boolean rewrites = repository.conversions().rewrites(base.commit().schema(), next.schema());
        Tree before = start(base, update, next.tree(), next.schema());
        return new Candidate(
                branch,
                info,
                before,
                () -> converted(base, update, next.tree(), next.schema()),
                rewrites ? base.tree() : null,
                next.tree(),
                base.commit().schema(),
                next.schema(),
                next.moves(),
                next.found());
    }

    /** Returns the schema if it is a new one, and the objects of the tree that the base does not have. */
    private ObjectBatch newObjects(BranchHead base, NextState next) {
        Tree tree = next.tree();
        ObjectBatch batch = repository.newBatch();
        if (!next.schema().equals(base.commit().schema())) {
            repository.schemas().collect(next.schema(), batch);
        }
        boolean isSameContext = base.tree().context() == tree.context();
        tree.collectNew(isSameContext ? base.tree() : landed.get().tree().across(tree.context()), batch);
        return batch;
    }

    private Draft restart(BranchHead base, CommitInfo info, NextState next) {
        ObjectBatch batch = newObjects(base, next);
        CommitObject first =
                CommitObject.write(next.tree().id(), next.schema(), List.of(), 0, repository.now(), info, null, batch);
        HeadRef head = base.ref().rebornAt(first);
        return new Draft(base, new BranchHead(head, first, next.tree(), SkipChain.of(first)), batch, false, null);
    }

    /** @param merged the second parent; null for none */
    private Draft commit(BranchHead base, CommitInfo info, NextState next, @Nullable CommitObject merged) {
        CommitObject parent = base.commit();
        Tree tree = next.tree();
        ObjectBatch batch = newObjects(base, next);
        // Write the commit object. It is strictly newer than a second parent, so that times order all ancestors.
        long time = Math.max(repository.now(), parent.time());
        SkipChain skipTarget = base.skipChain().targetOfChild(repository.commits());
        CommitObject commit = CommitObject.write(
                tree.id(),
                next.schema(),
                merged == null ? List.of(parent.id()) : List.of(parent.id(), merged.id()),
                parent.sequence() + 1,
                merged == null ? time : Math.max(time, merged.time() + 1),
                info,
                skipTarget.pointer(),
                batch);
        // This is the head that the branch gets when the draft lands.
        HeadRef head = base.ref().at(commit);
        return new Draft(base, new BranchHead(head, commit, tree, skipTarget.nearer(commit)), batch, false, null);
    }

    private static Draft fastForward(BranchHead base, BranchUpdate.FastForward forward) {
        CommitObject to = forward.to();
        HeadRef head = base.ref().at(to);
        BranchHead next = new BranchHead(head, to, forward.tree(), SkipChain.of(to));
        return new Draft(base, next, new ObjectBatch(), true, null);
    }
}
