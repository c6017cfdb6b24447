package io.revtree;

import io.revtree.internal.proto.evolution.NamedMigrations;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The migrations of a {@link ConfigRoot.Builder}, in their order. Not thread-safe. */
final class StartupMigrations {

    private final Map<String, Migration> byName = new LinkedHashMap<>();

    void add(Migration migration) {
        String name = migration.name();
        if (name == null) {
            throw new IllegalArgumentException(
                    "a migration without a name would run at each start; give it one, as in Migration.to(schema).named(\"v2\")");
        }
        if (byName.putIfAbsent(name, migration) != null) {
            throw new IllegalArgumentException("two migrations have the name " + name + "; give each its own");
        }
    }

    List<MigrationLog.Name> names() {
        return byName.entrySet().stream()
                .map(each -> each.getValue().request().recordedAs(each.getKey()))
                .toList();
    }

    /** Runs the migrations that a branch lacks. Neighbours with the same schema make one commit. */
    void runOn(ConfigBranch branch) {
        List<NamedMigrations> groups = new ArrayList<>();
        byName.forEach((name, migration) -> {
            TreeSchema target = migration.schema().tree();
            if (groups.isEmpty()
                    || !Arrays.equals(groups.get(groups.size() - 1).target().storedBody(), target.storedBody())) {
                groups.add(new NamedMigrations(target, new LinkedHashMap<>(), true));
            }
            groups.get(groups.size() - 1).requests().put(name, migration.request());
        });
        for (NamedMigrations group : groups) {
            if (!branch.head().schema().tree().migrations().names().containsAll(names())) {
                Commit _ = branch.migrationCommit(group, nodes -> {}).submitAndLog();
            }
        }
    }
}
