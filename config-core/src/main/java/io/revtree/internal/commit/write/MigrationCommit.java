package io.revtree.internal.commit.write;

import io.revtree.Commit;
import io.revtree.CommitOutcome;
import io.revtree.ConfigPath;
import io.revtree.ConfigPreview;
import io.revtree.PreparedCommit;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.HookedAttempt;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.HistorySearch;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.Schemas;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.evolution.MigrationPlanner;
import io.revtree.internal.proto.evolution.SchemaHazards;
import io.revtree.internal.proto.evolution.SchemaMigration;
import io.revtree.internal.proto.evolution.SecretComparison;
import io.revtree.internal.proto.rewrite.Steps;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.RemovedField;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ConvertedChange;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.internal.tree.walk.ForwardConversion.Effect;
import io.revtree.internal.tree.walk.ForwardConversion.Loss;
import io.revtree.internal.tree.walk.ForwardConversion.Rewritten;
import io.revtree.internal.tree.walk.ForwardConversion.Unset;
import io.revtree.internal.tree.walk.UnfitValues;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The migration of a branch. It converts the whole tree once, while no other commit has to wait. On each newer head it converts only what
 * was committed meanwhile. Not thread-safe.
 */
public final class MigrationCommit implements PreparedCommit {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.commit.MigrationCommit");

    private static final int EXAMPLES_MAX = 3;
    private static final int COUNTS_MAX = 100;

    private final BranchWriter writer;
    private final Repository repository;
    private final MigrationPlanner planner;
    private final LongConsumer progress;
    private final Runnable landed;

    private @Nullable Conversion last;
    private long visited;

    /**
     * @param progress receives the number of nodes that were read so far
     * @param landed runs after the commit
     */
    public MigrationCommit(BranchWriter writer, MigrationPlanner planner, LongConsumer progress, Runnable landed) {
        this.writer = writer;
        this.repository = writer.repository();
        this.planner = planner;
        this.progress = progress;
        this.landed = landed;
    }

    public SortedMap<String, Long> lostValues() {
        return new TreeMap<>(converted(newestHead()).lost);
    }

    public SortedMap<String, Long> convertedValues() {
        return new TreeMap<>(converted(newestHead()).rewritten);
    }

    public TreeSchema schema() {
        BranchHead head = newestHead();
        Conversion next = planned(head);
        return repository
                .schemas()
                .read(next.decision.isRepetition() && converted(head).isIdle() ? next.older : next.schema);
    }

    public List<String> warnings() {
        Conversion next = planned(newestHead());
        List<String> warnings = new ArrayList<>(next.decision.warnings());
        if (!next.marked().isEmpty()) {
            warnings.add(SchemaHazards.plainHistory(next.marked()));
        }
        List<String> moved = next.plan.olderNames().entrySet().stream()
                .filter(freed -> freed.getKey().isMoved())
                .map(Map.Entry::getValue)
                .distinct()
                .sorted()
                .toList();
        if (!moved.isEmpty()) {
            warnings.add(
                    "a program with the previous schema can never use this branch again, since no migration can return "
                            + SchemaProblems.firstOf(moved)
                            + " to a freed number; to keep a way back, add the new field, write both, and drop the old one later");
        } else if (next.plan.steps().rewrite() != null && !next.decision.isRepetition()) {
            warnings.add(SchemaHazards.CONVERSION);
        }
        return warnings;
    }

    /** Commits the migration for a caller who does not ask for its warnings, and logs them. */
    public Commit submitAndLog() {
        List<String> warnings = warnings();
        CommitOutcome outcome = submit();
        Commit commit = outcome.commit();
        if (outcome.kind() != CommitOutcome.Kind.UNCHANGED) {
            LOG.info(
                    "Commit {} on branch {}: {}",
                    commit.id(),
                    writer.branch().name(),
                    commit.message().replaceAll("\n+", "; "));
        }
        warnings.forEach(warning ->
                LOG.warn("Migration of branch {}: {}", writer.branch().name(), warning));
        return commit;
    }

    @Override
    public ConfigPreview preview() {
        BranchHead head = newestHead();
        Conversion done = converted(head);
        return HookedAttempt.preview(
                writer.branch(), done.writer().infos().apply(done.message()), head, done.update(head), null);
    }

    @Override
    public CommitOutcome submit() {
        BranchHead newest = newestHead();
        Conversion ahead = converted(newest);
        BranchUpdate _ = ahead.update(newest); // refuses while nobody waits
        CommitOutcome outcome = ahead.writer()
                .commit(ahead.message(), head -> converted(head).update(head))
                .outcome();
        last = null;
        if (!ahead.schema.equals(ahead.older)) {
            landed.run();
        }
        return outcome;
    }

    private BranchHead newestHead() {
        writer.checkMayCommit();
        return writer.branch().refresh();
    }

    private Conversion planned(BranchHead head) {
        Conversion known = last;
        BlobId older = head.commit().schema();
        last = known != null && known.older.equals(older) ? known : new Conversion(head.commit());
        return last;
    }

    private Conversion converted(BranchHead head) {
        Conversion next = planned(head);
        last = null; // a conversion that fails halfway has wrong counts
        last = repository.reading(head.commit(), () -> next.advanceTo(head));
        return next;
    }

    /** The conversion of the heads that link one schema. */
    private final class Conversion {

        private final BlobId older;
        private final MigrationPlanner.Plan decision;
        private final SchemaMigration plan;
        private final BlobId schema;

        /** The numbers of values, by the full names of the fields in the older schema. */
        private final Map<String, Long> lost = new TreeMap<>();

        private final Map<String, Long> rewritten = new TreeMap<>();
        private final Map<String, Long> unset = new TreeMap<>();
        private final Map<String, List<String>> examples = new HashMap<>();

        /** The newest tree that was converted, and the result. */
        private @Nullable Tree source;

        private @Nullable Tree result;

        Conversion(CommitObject head) {
            Schemas schemas = repository.schemas();
            this.older = head.schema();
            TreeSchema stored = schemas.read(older);
            this.decision = planner.plan(stored, () -> new HistorySearch(repository).migratedSchemas(head));
            this.plan = decision.migration();
            TreeSchema named = plan.result().withMigrationNames(decision.names());
            this.schema = named == stored ? older : repository.programSchema().next(schemas.idOf(named));
            if (!schema.equals(older)) {
                repository.checkFormatForNew(schema);
            }
            plan.steps().removed().forEach(field -> lost.put(field.toString(), 0L));
            Stream.ofNullable(plan.steps().rewrite())
                    .flatMap(Steps::of)
                    .forEach(step -> rewritten.put(step.getField(), 0L));
        }

        Conversion advanceTo(BranchHead head) {
            Tree tree = repository
                    .conversions()
                    .typed(
                            head.tree(),
                            older,
                            repository.context(schema),
                            schema,
                            writer.branch().head().tree());
            ForwardConversion conversion = new ForwardConversion(
                            plan.result(), repository.schemas().eraOf(older))
                    .forMigration(() -> progress.accept(++visited));
            UnfitValues unfit = new UnfitValues();
            if (lost.isEmpty() && plan.steps().rewrite() == null) {
                result = tree;
            } else if (source == null || result == null || source.context() != tree.context()) {
                lost.replaceAll((field, count) -> 0L);
                unset.clear();
                rewritten.replaceAll((field, count) -> 0L);
                result = conversion.at(tree, ConfigPath.ROOT, null, unfit.andThen(effect -> count(effect, 1)));
            } else {
                result = new ConvertedChange(
                                conversion,
                                unfit.andThen(effect -> count(effect, 1)),
                                effect -> count(effect, -1),
                                effect -> {})
                        .of(List.of(source, tree), result)
                        .get(1);
            }
            unfit.refuseAny("change these values first, or give them new ones with "
                    + SchemaMigration.mapping(unfit.firstField(), "OLD"));
            source = tree;
            return this;
        }

        private void count(Effect effect, long sign) {
            if (effect instanceof Rewritten each) {
                rewritten.merge(each.value().field(), sign, Long::sum);
            } else if (effect instanceof Unset each) {
                unset.merge(each.value().field(), sign, Long::sum);
                noteExample(each.value().field(), each, sign);
            } else if (effect instanceof Loss loss) {
                RemovedField field = loss.value().field();
                String name = plan.olderNames().getOrDefault(field, field.toString());
                lost.merge(name, sign * loss.count(), Long::sum);
                noteExample(name, loss, sign);
            }
        }

        private void noteExample(String field, Effect effect, long sign) {
            List<String> paths = examples.computeIfAbsent(field, absent -> new ArrayList<>());
            if (sign < 0) {
                paths.remove(effect.place().toString());
            } else if (paths.size() < EXAMPLES_MAX
                    && !paths.contains(effect.place().toString())) {
                paths.add(effect.place().toString());
            }
        }

        /** Returns the full names of the stored fields that become secrets. */
        List<String> marked() {
            return SecretComparison.changes(repository.schemas().read(older), plan.result())
                    .marked();
        }

        /** New marks without a step are an ordinary upgrade. */
        BranchWriter writer() {
            return plan.steps().described().isEmpty() && !marked().isEmpty() ? writer.upgrading() : writer;
        }

        String message() {
            String steps = plan.steps().described();
            String subject = decision.names().isEmpty()
                    ? "migrate"
                    : "migrate "
                            + SchemaProblems.firstOf(decision.names().stream()
                                    .map(MigrationLog.Name::text)
                                    .toList());
            return steps.isEmpty() ? subject : subject + ": " + steps;
        }

        /** Returns whether the converted head needs no commit. A needless rewrite would stop the running programs. */
        boolean isIdle() {
            return schema.equals(older)
                    || (decision.isRepetition() && rewritten.values().stream().allMatch(count -> count == 0));
        }

        /** Returns the body of the message. It has the counts for ever, which a diff would have to read the whole tree for. */
        private String counts() {
            List<String> lines = new ArrayList<>();
            rewritten.forEach((field, count) -> lines.add(field + ": " + count + " converted"));
            lost.forEach((field, count) -> lines.add(field + ": " + count + " dropped"));
            return lines.isEmpty()
                    ? ""
                    : lines.stream()
                            .limit(COUNTS_MAX)
                            .collect(Collectors.joining("\n", "\n\n", lines.size() > COUNTS_MAX ? "\nand more" : ""));
        }

        /** Returns the update for the newest head, or throws if that would lose values which were not dropped or cleared by name. */
        BranchUpdate update(BranchHead head) {
            if (isIdle()) {
                return new BranchUpdate.Change(head.tree());
            }
            List<String> unasked = lost.keySet().stream()
                    .filter(field ->
                            lost.getOrDefault(field, 0L) > 0 && !plan.dropped().contains(field))
                    .toList();
            if (!unasked.isEmpty()) {
                throw new SchemaMismatchException("the new schema removes fields that have values: "
                        + unasked.stream()
                                .map(field -> field + " has " + lost.get(field) + examplesOf(field))
                                .collect(Collectors.joining("; "))
                        + ". Keep the fields, or give up their values with " + SchemaMigration.dropping(unasked));
            }
            unset.forEach((field, count) -> {
                if (count > 0) {
                    throw new SchemaMismatchException(
                            field + " is unset at " + count + (count == 1 ? " place" : " places") + examplesOf(field)
                                    + ", and a value is mapped to the default, so the two could not be told apart afterwards. Declare the new"
                                    + " field optional, or map the value to an empty text if it is meant to be cleared");
                }
            });
            return new BranchUpdate.Migrate(Objects.requireNonNull(result), result, schema, counts());
        }

        private String examplesOf(String field) {
            List<String> paths = examples.getOrDefault(field, List.of());
            return paths.isEmpty() ? "" : ", as in " + String.join(", ", paths);
        }
    }
}
