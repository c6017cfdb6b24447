package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Migrations that run once, at the start of a program or by a call. */
class NamedMigrationTest extends MigratedTrees {

    private static final Migration SHIFT =
            Migration.to(FIRST).map("legacy", "x", "y").map("legacy", "y", "z").named("shift");
    private static final Migration EMPTY = Migration.to(FIRST).named("empty");

    /** Starts a program with the schema of its last migration. */
    private ConfigRoot start(KvStore in, Migration... migrations) {
        Schema schema = migrations[migrations.length - 1].schema();
        ConfigRoot.Builder builder =
                ConfigRoot.builder(in, schema).follow(false).author("app");
        List.of(migrations).forEach(builder::migration);
        return closing(builder.open(message(schema.root(), "{devs: [{id: a, unused: x}]}")));
    }

    private static List<String> names(ConfigBranch branch) {
        return branch.refresh().schema().tree().migrations().names().stream()
                .map(name -> name.text())
                .toList();
    }

    @Test
    void aMigrationRunsAtTheFirstStartOnly() {
        ConfigRoot first = start(store, SHIFT);
        Commit made = first.head().commit();

        assertThat(start(store, SHIFT).head().commit()).isEqualTo(made);
        assertThat(root.migrate(SHIFT)).isEqualTo(made);
        assertThat(first.migrate(SHIFT)).isEqualTo(made);

        assertThat(made.author()).isEqualTo("app");
        assertThat(made.message()).startsWith("migrate shift: convert t.Dev.legacy");
        first.setField("/devs/a", "note", "runs");
        assertThat(text(first, "/devs/a")).contains("note:runs,legacy:y");
    }

    @ParameterizedTest
    @EnumSource(names = {"READ_REF", "PUBLISH"})
    void anInstanceThatIsOvertakenAtAnyCallStartsToo(Call call) {
        Migration moving = Migration.to(schema("-legacy", "Dev: string moved = 20"))
                .move("legacy", "moved")
                .named("v2");
        for (int nth = 1; ; nth++) {
            KvStore shared = Sample.store();
            create(shared);
            AtomicBoolean isOvertaken = new AtomicBoolean();
            FaultyStore slow = FaultyStore.over(shared, 1).before(call, nth, () -> {
                ConfigRoot.builder(shared)
                        .follow(false)
                        .migration(moving)
                        .load()
                        .close();
                isOvertaken.set(true);
            });

            ConfigRoot program = start(slow, moving);

            assertThat(program.head().commit().sequence()).isEqualTo(1);
            assertThat(text(program, "/devs/b")).isEqualTo("{id:b,note:n,moved:y}");
            if (!isOvertaken.get()) {
                assertThat(nth).isGreaterThan(1);
                return;
            }
        }
    }

    @Test
    void aNewTreeRecordsItsMigrationsInTheFirstCommit() {
        Migration mapping = Migration.to(FIRST).map("unused", "x", "y").named("v2");
        ConfigRoot opened = start(Sample.store(), mapping);
        ConfigRoot created = closing(ConfigRoot.builder(Sample.store(), FIRST)
                .follow(false)
                .migration(mapping)
                .create(opened.getDeep("/")));

        for (ConfigRoot fresh : List.of(opened, created)) {
            assertThat(fresh.migrate(mapping).sequence()).isZero();
            fresh.setField("/devs/a", "legacy", "l");
            assertThat(text(fresh, "/devs/a")).isEqualTo("{id:a,legacy:l,unused:x}");
            assertThat(names(fresh)).containsExactly("v2");
        }
    }

    @Test
    void aRestartedOlderInstanceChangesNothing() {
        start(store, dropping("legacy").named("v2"));
        ConfigRoot newer = start(
                store,
                Migration.to(schema("-legacy", "Dev: string team = 20"))
                        .drop("legacy")
                        .named("v2"));
        Commit head = newer.upgradeSchema("v3");

        assertThat(start(store, dropping("legacy").named("v2")).head().commit()).isEqualTo(head);
        newer.setField("/devs/c", "team", "blue");
    }

    @Test
    void aTreeThatSkippedReleasesGetsTheirMigrationsInOneCommit() {
        Migration to = Migration.to(schema("-legacy", "-note", "Dev: string text = 20", "Dev: string team = 21"));

        ConfigRoot program = start(
                store,
                to.drop("legacy").named("v2"),
                to.drop("Dev.never")
                        .move("Dev.gone", "team")
                        .map("Dev.gone", "a", "b")
                        .map("Dev.team", "a", "b")
                        .named("v3"),
                to.move("note", "text").named("v4"));

        assertThat(text(program, "/devs/b")).isEqualTo("{id:b,text:n}");
        assertThat(program.head().commit().sequence()).isEqualTo(1);
        assertThat(names(root)).containsExactly("v2", "v3", "v4");
    }

    @Test
    void migrationsThatBuildOnEachOtherNeedTheirOwnSchemas() {
        Migration to = Migration.to(schema("-legacy", "Dev: string text = 20"));
        Migration moving = to.move("legacy", "text").named("v2");

        assertThatThrownBy(() -> start(
                        store,
                        SHIFT,
                        Migration.to(FIRST).map("Dev.legacy", "z", "w").named("v3")))
                .hasMessageContainingAll("shift, v3", "two of them change Dev.legacy", "the schema of its release");
        assertThatThrownBy(() -> start(
                        store,
                        to.move("legacy", "unused").named("v2"),
                        to.map("unused", "y", "z").named("v3")))
                .hasMessageContaining("two of them change unused");
        assertThatThrownBy(() -> start(store, moving, to.map("text", "y", "z").named("v3")))
                .hasMessageContaining("the values of text under another name");

        Schema last = schema("-legacy", "Dev: string text = 20", "Dev: string team = 21");
        assertThat(text(
                        start(
                                store,
                                moving,
                                Migration.to(last).map("text", "y", "z").named("v3")),
                        "/devs/b"))
                .contains("text:z");
    }

    @Test
    void theFieldOfAnotherReleaseGoesOnlyIfItIsDropped() {
        program(schema("Dev: string team = 20")).upgradeSchema("withdrawn");

        assertThatThrownBy(() -> root.migrate(dropping("legacy").named("v3")))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll("migration v3", "--drop t.Dev.team", "drop(\"t.Dev.team\")");
        assertThat(names(root)).isEmpty();
        assertThat(names(start(store, dropping("legacy", "team").named("v3")))).containsExactly("v3");
    }

    @Test
    void aDropAtTheStartLeavesTheRestOfTheStoredSchemaSoThatRunningInstancesGoOn() {
        program(schema("Dev: enum.t.Mode mode = 20", "Dev: .t.Bgp bgp = 21", "Dev: string team = 22"))
                .upgradeSchema("v1");
        FileDescriptorSet.Builder files =
                schema("-legacy", "Dev: enum.t.Mode mode = 20", "Dev: .t.Bgp bgp = 21").files().toBuilder();
        FileDescriptorProto.Builder file = files.getFileBuilder(1);
        file.getEnumTypeBuilder(0).removeValue(2);
        file.getMessageTypeBuilder(3).setName("Peering");
        file.getMessageTypeBuilder(1).getFieldBuilderList().stream()
                .filter(field -> field.getName().equals("bgp"))
                .forEach(field -> field.setTypeName(".t.Peering"));
        Schema tidied = Schema.of(files.build(), "t.Root");
        ConfigRoot running = program(tidied);

        ConfigRoot next = start(store, Migration.to(tidied).drop("legacy").named("v2"));

        assertThat(next.diff("main~1", "main").schemaChanges())
                .extracting(SchemaChange::text)
                .containsExactlyInAnyOrder("- field t.Dev.legacy = 3: string", "+ migration v2");
        running.setField("/devs/b", "note", "runs");
        next.setField("/devs/b", "unused", "too");
        assertThat(text(root.refresh(), "/devs/b")).isEqualTo("{id:b,note:runs,unused:too}");
    }

    @Test
    void theDropOfAFieldThatTheTreeNeverHadLeavesAnOmittedOne() {
        start(store, Migration.to(schema("-legacy")).drop("Dev.team").named("v2"));

        assertThat(names(root)).containsExactly("v2");
        assertThat(text(root, "/devs/b")).contains("legacy:y");
    }

    @Test
    void aDropWarnsIfTheTreeNeverHadTheFieldThatMayReplaceIt() {
        try (CapturedLog log = new CapturedLog()) {
            start(
                    store,
                    Migration.to(schema("-note", "Route: string via = 20"))
                            .drop("note")
                            .named("v2"));
            assertThat(log.text()).doesNotContain("never had");

            start(
                    store,
                    Migration.to(schema("-note", "-legacy", "Dev: string team = 20"))
                            .drop("legacy")
                            .named("v3"));
            assertThat(log.text()).contains("drops t.Dev.legacy", "never had t.Dev.team");
        }
    }

    @Test
    void aStartConvertsOnlyForAMigrationThatDoesMoreThanDrop() {
        Migration widening = Migration.to(schema("-legacy", "-metric", "Route: int64 metric = 2"));
        Migration drop = widening.drop("legacy").named("v2");

        assertThatThrownBy(() -> start(store, drop))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll("migration v2", "metric", "a named migration without steps");
        assertThat(names(root)).isEmpty();
        assertThat(names(start(store, drop, widening.named("widen")))).containsExactly("v2", "widen");
    }

    @Test
    void anEnumValueGoesOnlyIfItIsMapped() {
        root.migrate(Migration.to(withModes("NONE", "A", "B")));
        Migration fewer =
                Migration.to(withModes("NONE", "A")).map("mode", "NEVER", "A").named("v2");

        assertThatThrownBy(() -> root.migrate(fewer)).hasMessageContaining("map(\"t.Dev.mode\", \"B\", \"NEW\")");
        assertThat(root.prepareMigration(fewer.map("mode", "B", "A"), nodes -> {})
                        .warnings())
                .contains("the stored schema has no value NEVER of mode, so its steps are skipped");
    }

    @Test
    void aMistypedFieldIsRefused() {
        assertThatThrownBy(() -> root.migrate(EMPTY.map("Dev.legcy", "x", "y")))
                .hasMessageContaining("did you mean Dev.legacy?");
        assertThatThrownBy(() -> root.migrate(
                        Migration.to(schema("-unused")).drop("unusd").named("v2")))
                .hasMessageContaining("lacks t.Dev.unused");
        assertThatThrownBy(() -> start(
                        store, Migration.to(schema("-legacy")).drop("legcy").named("v2")))
                .hasMessageContainingAll("no field legcy", "t.Dev.legacy");
    }

    @Test
    void aWaitingCommitBlocksAStartThatConvertsButNotOneThatOnlyRecordsAName() {
        root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))).setField("/devs/c", "note", "risky");

        assertThatThrownBy(() -> start(store, SHIFT))
                .isInstanceOf(DeadlineException.class)
                .hasMessageContaining("confirm it");
        start(store, EMPTY);
        root.confirmations().rollback(null);

        assertThat(names(root)).containsExactly("empty");
        assertThat(text(root, "/devs/c")).isEqualTo("{id:c}");
    }

    @Test
    void aMergeHasTheNamesOfBothSides() {
        root.migrate(EMPTY);
        old.migrate(EMPTY.named("lab"));
        root.merge("old");
        assertThat(names(root)).containsExactly("empty", "lab");

        root.migrate(dropping("legacy").named("v2"));
        old.migrate(EMPTY.named("lab2"));
        program(FIRST).merge("old");
        old.merge("main");
        assertThat(names(old)).containsExactly("empty", "lab", "lab2", "v2");
    }

    @Test
    void namesSurviveRestoresNewSchemasPrunesAndCopies() {
        root.setField("/devs/c", "note", "later");
        root.migrate(EMPTY);
        assertThat(root.diff("main~1", "main").schemaChanges())
                .extracting(SchemaChange::text)
                .containsExactly("+ migration empty");

        root.restore("/", "old");
        program(FIRST).upgradeSchema("same");
        program(schema("Dev: string team = 20")).setField("/devs/c", "team", "blue");
        program(builder("Dev: string team = 20").deepMerge().build()).upgradeSchema("deep");
        root.migrate(dropping("team").map("legacy", "x", "y"));
        root.prune(Retention.lastCommits(1));
        KvStore backup = Sample.store();
        Maintenance.copy(store, backup, progress -> {});

        assertThat(names(closing(ConfigRoot.builder(backup).follow(false).load())))
                .containsExactly("empty");
    }

    @Test
    void aBuilderTakesOnlyMigrationsWithDistinctNames() {
        assertThatThrownBy(() -> start(store, dropping("legacy"))).hasMessageContaining("named(");
        assertThatThrownBy(() -> start(store, EMPTY, EMPTY)).hasMessageContaining("two migrations have the name empty");
        assertThatThrownBy(() -> EMPTY.named("")).isInstanceOf(InvalidNameException.class);
    }

    @Test
    void aMigrationThatWasEditedAfterItsRunCausesAWarning() {
        Commit made = start(store, SHIFT).head().commit();

        try (CapturedLog log = new CapturedLog()) {
            start(
                    store,
                    Migration.to(FIRST)
                            .map("t.Dev.legacy", "y", "z")
                            .map("Dev.legacy", "x", "y")
                            .named("shift"));
            assertThat(log.text()).doesNotContain("other steps");

            assertThat(start(store, SHIFT.map("note", "n", "m")).head().commit())
                    .isEqualTo(made);
            assertThat(log.text()).contains("migration shift has run with other steps", "a new name");
        }
    }
}
