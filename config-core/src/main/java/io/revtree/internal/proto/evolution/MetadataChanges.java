package io.revtree.internal.proto.evolution;

import io.revtree.SchemaChange;
import io.revtree.internal.proto.option.OwnerOption;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.rewrite.Steps;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of {@link SchemaChanges} that protobuf's types do not show: the changes of the owner's options, of inheritance, of the marks of
 * secrets, and of the log of migrations. An option that the newer version does not state is off. Used once.
 */
final class MetadataChanges {

    private final TreeSchema older;
    private final TreeSchema newer;
    private final List<SchemaChange> lines = new ArrayList<>();

    private MetadataChanges(TreeSchema older, TreeSchema newer) {
        this.older = older;
        this.newer = newer;
    }

    static List<SchemaChange> between(TreeSchema older, TreeSchema newer) {
        MetadataChanges changes = new MetadataChanges(older, newer);
        changes.addOptions();
        changes.addInheritance();
        changes.addLostSecretMarks();
        changes.addMigrations();
        return changes.lines;
    }

    /** Returns the changes of value rules that neither version enforces, at the declarations that both have. */
    static List<OwnerOptions.Change> ofUnenforcedRules(TreeSchema older, TreeSchema newer) {
        OwnerOptions rules = newer.options.valueRules();
        return older.options
                .valueRules()
                .changesTo(rules.without(rules.newTo(newer.types, older.types)), older.types, newer.types);
    }

    private void addOptions() {
        if (older.hasRules() || newer.hasRules()) {
            addAll(older.options.changesTo(newer.options, older.types, newer.types));
            older.options
                    .rules()
                    .lostIn(older.types, newer.types)
                    .forEach(rule -> lines.add(new SchemaChange("- " + rule, older.hasRules())));
        } else {
            addAll(older.options
                    .withoutValueRules()
                    .changesTo(newer.options.withoutValueRules(), older.types, newer.types));
            addAll(ofUnenforcedRules(older, newer));
        }
    }

    private void addAll(List<OwnerOptions.Change> changes) {
        changes.forEach(change -> lines.add(change.line()));
    }

    private void addInheritance() {
        newer.inheritance()
                .pairsLackedBy(older.inheritance())
                .forEach(made -> lines.add(new SchemaChange("+ " + made, false)));
        older.inheritance()
                .pairsLackedBy(newer.inheritance())
                .forEach(broken -> lines.add(new SchemaChange("- " + broken, false)));
    }

    private void addLostSecretMarks() {
        older.options.only(OwnerOption.SECRET).slotsLostIn(older.types, newer.types).stream()
                // A message keeps its marks when a migration gives its values to free JSON.
                .filter(mark -> older.migrations().era() == newer.migrations().era()
                        || !newer.secretFields().contains(mark.name()))
                .forEach(mark -> lines.add(new SchemaChange("- " + mark.text(), true)));
    }

    private void addMigrations() {
        newer.migrations().beyond(older.migrations()).stream()
                .flatMap(migration -> Stream.ofNullable(migration.rewrite()))
                .flatMap(Steps::lines)
                .forEach(line -> lines.add(new SchemaChange(line, false)));
        newer.migrations().names().stream()
                .map(MigrationLog.Name::text)
                .filter(name -> !older.migrations().hasName(name))
                .forEach(name -> lines.add(new SchemaChange("+ migration " + name, false)));
    }
}
