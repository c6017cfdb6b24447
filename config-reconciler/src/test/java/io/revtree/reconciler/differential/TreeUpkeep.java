package io.revtree.reconciler.differential;

import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.Region;
import io.revtree.Retention;
import io.revtree.reconciler.differential.FleetSchema.Variation;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The events of a history that concern the whole tree: new schemas, prunes, resets of the branch and restores. */
final class TreeUpkeep {

    private final ScriptWorld world;
    private final HistoryTranscript transcript;
    private final ScriptedInstance instance;
    private @Nullable KvStore backup;
    private FleetSchema schemaOfBackup;

    /** The objects that the store has lost. */
    private Map<BlobId, byte[]> lost = Map.of();

    TreeUpkeep(ScriptWorld world, ScriptedInstance instance) {
        this.world = world;
        this.transcript = world.transcript;
        this.instance = instance;
        this.schemaOfBackup = world.schema;
    }

    void changeSchema() {
        Variation variation = world.any(
                Variation.NEW_FIELD_OF_SWITCH,
                Variation.NEW_FIELD_OF_SWITCH,
                Variation.NEW_FIELD_OF_PROFILE,
                Variation.RENAMED_FIELD,
                Variation.RENAMED_SWITCHES,
                Variation.RENAMED_SETTINGS,
                Variation.DROPPED_DNS,
                Variation.DROPPED_RING,
                Variation.DROPPED_RING,
                Variation.DROPPED_SPEED,
                Variation.VLAN_AS_TEXT,
                world.has(Feature.INHERITANCE) ? Variation.INHERITANCE : Variation.VLAN_AS_TEXT);
        if (world.schema.has(variation)) {
            return;
        }
        transcript.action(variation);
        FleetSchema next = world.schema.with(variation);
        Migration migration = Migration.to(next.build());
        switch (variation) {
            case DROPPED_DNS -> migrate(next, migration.drop("Switch.dns"));
            case DROPPED_RING -> migrate(next, migration.drop("Switch.ring"));
            case DROPPED_SPEED -> migrate(next, migration.drop("Profile.speed"));
            case VLAN_AS_TEXT -> migrate(next, migration);
            case RENAMED_SWITCHES ->
                world.branch()
                        .prepareMigration(migration.named("devices"), count -> {})
                        .preview();
            case RENAMED_FIELD, RENAMED_SETTINGS -> {
                if (world.chance(50)) {
                    migrate(next, migration);
                } else {
                    upgrade(next);
                }
            }
            default -> upgrade(next);
        }
    }

    /** Marks a field as secret, or seals all secrets with another key. */
    void changeSecrets() {
        Variation variation = world.any(Variation.SECRET_OF_SWITCH, Variation.SECRET_OF_PROFILE);
        FleetSchema next = world.schema.has(variation)
                ? new FleetSchema(world.schema.variations(), "key" + world.random.nextInt(HistoryScript.KEYS))
                : world.schema.with(variation);
        transcript.action(next);
        upgrade(next);
    }

    private void upgrade(FleetSchema next) {
        world.open(next.build()).branch(world.branchName).upgradeSchema("upgrade");
        adopt(next);
    }

    private void migrate(FleetSchema next, Migration unnamed) {
        Migration migration =
                world.chance(50) ? unnamed.named("m" + next.variations().size()) : unnamed;
        if (world.chance(60)) {
            transcript.attempt(() -> world.shell.reconcilers().free(ScriptWorld.NAME, "/"));
            for (int i = 0; i < 3; i++) {
                transcript.attempt(instance::round);
            }
        }
        boolean pauses = world.chance(55);
        if (pauses) {
            world.shell.reconcilers().pause(ScriptWorld.NAME, "olga");
        }
        transcript.attempt(() -> {
            transcript.answer(world.adapter.reach(
                    world.shell,
                    world.branch(),
                    Region.ALL,
                    branch -> branch.prepareMigration(migration, count -> {})));
            world.branch().migrate(migration);
            adopt(next);
        });
        if (pauses) {
            world.shell.reconcilers().resume(ScriptWorld.NAME);
        }
    }

    private void adopt(FleetSchema next) {
        world.earlierSchema = world.schema;
        world.schema = next;
        world.reopenShell();
    }

    void prune() {
        world.shell.prune(Retention.lastCommits(world.any(1, 1, 2, 5)).grace(Duration.ZERO));
        if (world.chance(70)) {
            var _ = world.shell.collectGarbage();
        }
    }

    /** Deletes the branch, and creates it again at a recent commit. The reconciler may see the gap. */
    void reset() {
        String commit = world.anyOf(world.newest(4)).id().toString();
        transcript.action("to", commit);
        world.strayCommits.addAll(world.newest(1));
        world.shell.deleteBranch(world.branchName);
        if (world.chance(30)) {
            transcript.attempt(() -> transcript.answer(world.shell.reconcilers().status(ScriptWorld.NAME)));
            transcript.attempt(instance::round);
        }
        world.shell.branch(world.branchName, commit);
    }

    /** Deletes one of the objects that a commit writes, and restarts all processes, whose caches would hide that. */
    void damage(Runnable commit) {
        if (!lost.isEmpty()) {
            return;
        }
        Set<BlobId> before = blobs();
        commit.run();
        String head = world.branch().head().commit().id().toString();
        List<BlobId> written = blobs().stream()
                .filter(id -> !before.contains(id) && !id.toString().equals(head))
                .sorted(Comparator.comparing(BlobId::toString))
                .toList();
        if (written.isEmpty()) {
            return;
        }
        if (world.chance(40)) {
            transcript.attempt(instance::round);
        }
        lost = world.store.readBlobs(List.of(world.anyOf(written)));
        transcript.action("lose", lost.keySet());
        world.store.deleteBlobs(lost.keySet(), world.store.moment());
        restart();
    }

    private Set<BlobId> blobs() {
        try (Stream<BlobId> all = world.store.scanBlobs()) {
            return all.collect(Collectors.toSet());
        }
    }

    /** Brings lost objects back after some steps. */
    void mayRepair() {
        if (!lost.isEmpty() && world.chance(10)) {
            transcript.action("repair");
            world.store.writeBlobs(lost);
            lost = Map.of();
            transcript.attempt(this::restart);
        }
    }

    private void restart() {
        instance.stop();
        world.reopenShell();
    }

    /** Makes a backup, or goes on with the last one. */
    void backUpOrRestore() {
        if (backup == null) {
            transcript.action("back up");
            backup = world.newStore();
            schemaOfBackup = world.schema;
            ConfigRoot.copy(world.store, backup);
            if (world.chance(70)) {
                return;
            }
        }
        transcript.action("restore");
        world.store = backup;
        backup = null;
        adopt(schemaOfBackup);
        instance.stop();
        if (world.chance(30)) {
            transcript.answer(world.shell.reconcilers().retryAll(ScriptWorld.NAME));
        }
    }
}
