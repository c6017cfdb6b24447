package io.revtree.service.root;

import io.revtree.Commit;
import io.revtree.ConfigBranch;
import io.revtree.ConfigException;
import io.revtree.ConfigPreview;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Migration;
import io.revtree.PreparedCommit;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.SchemaMismatchException;
import io.revtree.folder.FolderStatus;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.SchemaOutcome;
import io.revtree.service.SchemaReport;
import io.revtree.service.SchemaReport.RememberedFolder;
import io.revtree.service.access.Permit;
import io.revtree.service.advice.Intent;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.SchemaWrite.FieldMove;
import io.revtree.service.request.SchemaWrite.MigrationSteps;
import io.revtree.service.request.SchemaWrite.ValueMapping;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One upgrade of a schema, perhaps with edits, or one migration. A proposal and {@code fail_on} run it twice: as a preview, and as a commit. Not thread-safe.
 */
final class SchemaCommit {

    private static final Logger LOG = LoggerFactory.getLogger(SchemaCommit.class);

    private final ConfigRoot root;
    private final Permit permit;
    private final Schema stored;
    private final SchemaWrite write;
    private final WriteOptions request;
    private final LongConsumer progress;

    private Schema result;
    private Map<String, Long> converted = Map.of();
    private Map<String, Long> dropped = Map.of();
    private List<String> warnings = List.of();
    private @Nullable String refusal;

    SchemaCommit(
            ConfigRoot root,
            Permit permit,
            Schema stored,
            SchemaWrite write,
            WriteOptions request,
            LongConsumer progress) {
        if (request.deadline() != null) {
            throw RequestException.malformed(
                    "a change of the schema cannot be rolled back, so it takes no deadline; leave out confirm_within");
        }
        if (request.choices().isGiven() || request.result() != null) {
            throw RequestException.malformed("a change of the schema merges nothing; leave out take, onto and result");
        }
        this.root = root;
        this.permit = permit;
        this.stored = stored;
        this.write = write;
        this.request = request;
        this.progress = progress;
        this.result = stored;
    }

    /**
     * Makes the change on a branch.
     *
     * @param end previews or submits a commit
     */
    Outcome run(ConfigBranch target, WriteOptions options, BiFunction<PreparedCommit, WriteOptions, Outcome> end) {
        MigrationSteps steps = write.migration();
        if (steps == null) {
            result = stored.upgradedTo(write.schema());
            String message = Objects.requireNonNullElse(options.message(), "schema");
            Write.Edits edits = write.edits();
            if (edits == null) {
                return end.apply(Bridge.CORE.prepareUpgrade(target, write.schema(), message), options);
            }
            try (ConfigTransaction transaction =
                    Bridge.CORE.beginUpgrade(target, Objects.requireNonNull(edits.base()), write.schema())) {
                EditRun.ofUpgrade(edits, target.refresh().within(permit.readable()), result, permit.readable())
                        .accept(transaction);
                return end.apply(transaction, options);
            }
        }
        Migration.Prepared prepared = target.prepareMigration(migration(steps), progress);
        result = prepared.schema();
        warnings = prepared.warnings();
        // A migration has no changes of nodes, and a search for them would convert the tree again.
        Outcome outcome = migrate(prepared, commit -> end.apply(commit, options.showing(0)));
        return outcome.kind() == Outcome.Kind.UNCHANGED
                ? outcome
                : outcome.showing(new FirstChanges(List.of(), 0, Bridge.changes(stored, result)));
    }

    private Migration migration(MigrationSteps steps) {
        Migration migration = Migration.to(write.schema());
        for (String field : steps.drops()) {
            migration = migration.drop(field);
        }
        for (FieldMove move : steps.moves()) {
            migration = migration.move(move.field(), move.to());
        }
        for (ValueMapping map : steps.maps()) {
            migration = migration.map(map.field(), map.from(), map.to());
        }
        String name = steps.name();
        return name == null ? migration : migration.named(name);
    }

    /** A dry run returns its refusal, since the steps and the counts help to decide on the remedy. */
    private Outcome migrate(Migration.Prepared prepared, Function<PreparedCommit, Outcome> end) {
        try {
            converted = prepared.convertedValues();
            dropped = prepared.lostValues();
            return end.apply(prepared);
        } catch (RuleViolationException e) {
            if (!request.isDryRun()) {
                throw e;
            }
            return Outcome.previewed(
                    new ConfigPreview(
                            List.of(), List.of(), e.violations(), e.violationCount(), null, List.of(), Map.of()),
                    0);
        } catch (SchemaMismatchException e) {
            if (!request.isDryRun()) {
                throw e;
            }
            refusal = e.getMessage();
            return Outcome.previewed(new ConfigPreview(List.of(), List.of()), 0);
        }
    }

    /** Returns the request with the findings of the last run, for the advisors. */
    Intent.NewSchema asked() {
        return new Intent.NewSchema(write, result, warnings);
    }

    /** Returns the outcome of the request with the findings of the last run. */
    SchemaOutcome reporting(Outcome outcome) {
        Commit commit = outcome.commit();
        // The patterns of a folder can name hidden nodes.
        List<RememberedFolder> folders =
                commit == null || outcome.proposal() != null || !permit.readsAll() ? List.of() : folders(commit);
        return new SchemaOutcome(outcome, result, new SchemaReport(converted, dropped, refusal, folders, warnings));
    }

    /** Returns the folders of the tree; none if they are unreadable, so that the commit does not appear to fail. */
    private List<RememberedFolder> folders(Commit commit) {
        try {
            return root.folders().list().stream()
                    .map(FolderStatus::name)
                    .distinct()
                    .map(name -> new RememberedFolder(name, root.folders().patterns(name, commit.id())))
                    .toList();
        } catch (ConfigException | StoreException e) {
            LOG.warn("commit {} has landed, but the folders cannot be read: {}", commit.id(), e.getMessage());
            return List.of();
        }
    }
}
