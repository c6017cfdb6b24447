package io.revtree.internal.commit.write;

import io.revtree.CommitOutcome;
import io.revtree.ConfigPreview;
import io.revtree.PreparedMigration;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.HookedAttempt;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.evolution.SchemaMigration;
import io.revtree.internal.proto.schema.RemovedField;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ConvertedChange;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.internal.tree.walk.ForwardConversion.Loss;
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
import org.jspecify.annotations.Nullable;

/**
 * The migration of a branch. It converts the whole tree once, while no other commit has to wait. On each newer head it converts only what
 * was committed meanwhile. Not thread-safe.
 */
public final class MigrationCommit implements PreparedMigration {

    private static final int EXAMPLES_MAX = 3;

    private final BranchWriter writer;
    private final Repository repository;
    private final TreeSchema target;
    private final List<String> drops;
    private final LongConsumer progress;
    private final Runnable landed;

    private @Nullable Conversion last;
    private long visited;

    /**
     * @param progress receives the number of nodes that were read so far
     * @param landed runs after the commit
     */
    public MigrationCommit(
            BranchWriter writer, TreeSchema target, List<String> drops, LongConsumer progress, Runnable landed) {
        this.writer = writer;
        this.repository = writer.repository();
        this.target = target;
        this.drops = drops;
        this.progress = progress;
        this.landed = landed;
    }

    @Override
    public SortedMap<String, Long> lostValues() {
        return new TreeMap<>(converted(newestHead()).counts);
    }

    @Override
    public ConfigPreview preview() {
        BranchHead head = newestHead();
        Conversion done = converted(head);
        return HookedAttempt.preview(writer.branch(), writer.infos().apply(done.message()), head, done.update(), null);
    }

    @Override
    public CommitOutcome submit() {
        Conversion ahead = converted(newestHead());
        BranchUpdate unused = ahead.update(); // refuses while nobody waits
        CommitOutcome outcome =
                writer.commit(ahead.message(), head -> converted(head).update()).outcome();
        last = null;
        landed.run();
        return outcome;
    }

    private BranchHead newestHead() {
        writer.checkMayCommit();
        return writer.branch().refresh();
    }

    private Conversion converted(BranchHead head) {
        Conversion known = last;
        last = null; // a conversion that fails halfway has wrong counts
        Conversion next = known != null && known.older.equals(head.commit().schema())
                ? known
                : new Conversion(head.commit().schema());
        last = repository.reading(head.commit(), () -> next.advanceTo(head));
        return next;
    }

    /** The conversion of the heads that link one schema. */
    private final class Conversion {
        private final BlobId older;
        private final SchemaMigration plan;
        private final BlobId schema;

        /** The number of values by the full name of each removed field. */
        private final Map<String, Long> counts = new TreeMap<>();

        private final Map<String, List<String>> examples = new HashMap<>();

        /** The older names of the fields, by the names that the losses have. Messages can be renamed too. */
        private final Map<RemovedField, String> names = new HashMap<>();

        /** The newest tree that was converted, and the result. */
        private @Nullable Tree source;

        private @Nullable Tree result;

        Conversion(BlobId older) {
            TreeSchema stored = repository.schemas().read(older);
            this.older = older;
            this.plan = SchemaMigration.of(stored, target, drops);
            this.schema = repository.schemas().next(repository.schemas().idOf(plan.result()));
            if (!schema.equals(older)) {
                repository.checkFormatForNew(schema);
            }
            var successors = stored.types.successorsIn(plan.result().types);
            for (RemovedField field : plan.removed()) {
                counts.put(field.toString(), 0L);
                field.in(successors).forEach(renamed -> names.put(renamed, field.toString()));
            }
        }

        Conversion advanceTo(BranchHead head) {
            Tree tree = writer.branch().treeOf(head, repository.context(schema));
            ForwardConversion conversion = new ForwardConversion(plan.result(), () -> progress.accept(++visited));
            if (plan.removed().isEmpty()) {
                result = tree;
            } else if (source == null || result == null || source.context() != tree.context()) {
                counts.replaceAll((field, count) -> 0L);
                result = conversion.of(tree, loss -> count(loss, 1));
            } else {
                result = new ConvertedChange(conversion, loss -> count(loss, 1), loss -> count(loss, -1))
                        .of(List.of(source, tree), result)
                        .get(1);
            }
            source = tree;
            return this;
        }

        private void count(Loss loss, int sign) {
            RemovedField field = loss.value().field();
            String name = names.getOrDefault(field, field.toString());
            counts.merge(name, sign * loss.count(), Long::sum);
            List<String> paths = examples.computeIfAbsent(name, absent -> new ArrayList<>());
            if (sign < 0) {
                paths.remove(loss.place().toString());
            } else if (paths.size() < EXAMPLES_MAX
                    && !paths.contains(loss.place().toString())) {
                paths.add(loss.place().toString());
            }
        }

        String message() {
            List<String> removed = List.copyOf(counts.keySet());
            return removed.isEmpty() ? "migrate" : "migrate: remove " + SchemaProblems.firstOf(removed);
        }

        /** Returns the update for the newest head, or throws if that would lose values which were not dropped by name. */
        BranchUpdate update() {
            List<String> unasked = counts.keySet().stream()
                    .filter(field -> counts.getOrDefault(field, 0L) > 0
                            && !plan.dropped().contains(field))
                    .toList();
            if (!unasked.isEmpty()) {
                throw new SchemaMismatchException("the new schema removes fields that have values: "
                        + unasked.stream().map(this::described).collect(Collectors.joining("; "))
                        + ". Keep the fields, or give up their values with --drop "
                        + String.join(" --drop ", unasked));
            }
            return new BranchUpdate.Migrate(Objects.requireNonNull(result), result, schema);
        }

        private String described(String field) {
            List<String> paths = examples.getOrDefault(field, List.of());
            return field + " has " + counts.get(field) + (paths.isEmpty() ? "" : ", as in " + String.join(", ", paths));
        }
    }
}
