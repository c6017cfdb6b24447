package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.status.Confirmations;
import io.revtree.store.KvStore;
import io.revtree.store.StoreException;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commit that removes fields: what it takes out, what it refuses, and how it meets other writers. */
class MigrationTest extends MigratedTrees {

    @Test
    void aFieldWithoutValuesNeedsNoDropAndChangesNoNode() {
        Commit before = root.head().commit();

        Commit made = root.migrate(Migration.to(schema("-unused")));

        assertThat(made.revision()).isEqualTo(before.revision());
        assertThat(made.message()).isEqualTo("migrate: remove t.Dev.unused\n\nt.Dev.unused: 0 dropped");
        assertThat(root.diff("main~1", "main").schemaChanges())
                .extracting(SchemaChange::text)
                .containsExactly("- field t.Dev.unused = 4: string");
    }

    @Test
    void valuesAreLostOnlyIfTheirFieldsAreDroppedByName() {
        Migration some =
                Migration.to(schema("-legacy", "-metric", "-spares", "-unused")).drop("Route.metric");
        Migration.Prepared prepared = root.prepareMigration(some, nodes -> {});

        assertThat(prepared.lostValues())
                .containsExactly(
                        entry("t.Dev.legacy", 2L),
                        entry("t.Dev.unused", 0L),
                        entry("t.Root.spares", 2L),
                        entry("t.Route.metric", 3L));
        assertThatThrownBy(prepared::submit)
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining("t.Dev.legacy has 2, as in /devs/a, /devs/b")
                .hasMessageEndingWith(
                        "--drop t.Dev.legacy --drop t.Root.spares (in Java: drop(\"t.Dev.legacy\").drop(\"t.Root.spares\"))");
        assertThat(root.refresh().commit().sequence()).isZero();
    }

    @Test
    void valuesGoAtEveryDepthAndOldCommitsKeepThem() {
        root.put("/devs/c", dev(FIRST, """
                {id: c, named: {k: {metric: 1}}, ip: i, serial: s, mtu: 0,
                 extra: {'@type': 'x/t.Dev', extra: {'@type': 'x/t.Route', metric: 2}}}"""));
        String before = text(root, "/");

        root.migrate(dropping("legacy", "metric", "spares", "ip", "mtu"));

        assertThat(text(root, "/"))
                .isEqualTo("{devs:[{id:a,routes:[{to:r},{to:s}],hops:[{to:h},{to:i}]},{id:b,note:n},"
                        + "{id:c,named:{k:{}},extra:{@type:x/t.Dev,extra:{@type:x/t.Route}},serial:s}]}");
        assertThat(text(root.at("main~1"), "/")).isEqualTo(before);
    }

    @Test
    void anAnyWithAnUnknownTypeOrWithBrokenBytesStaysAsItIs() {
        List<Any> odd = List.of(
                Any.newBuilder()
                        .setTypeUrl("x/other.Route")
                        .setValue(ByteString.copyFrom(new byte[] {16, 1}))
                        .build(),
                Any.newBuilder()
                        .setTypeUrl("x/t.Route")
                        .setValue(ByteString.copyFrom(new byte[] {16, 1, 10, 9}))
                        .build());
        for (int i = 0; i < odd.size(); i++) {
            Message empty = dev(FIRST, "{id: odd" + i + "}");
            root.add(
                    "/devs",
                    empty.toBuilder()
                            .setField(empty.getDescriptorForType().findFieldByName("extra"), odd.get(i))
                            .build());
        }

        root.migrate(dropping("metric"));

        assertThat(root.diff("main~1", "main").unconverted().changes("/devs/*"))
                .extracting(ConfigChange::path)
                .containsExactly("/devs/a");
    }

    @Test
    void anAnyWhoseTypeBecomesKnownAfterwardsDoesNotBlockItsNode() {
        Any later = Any.newBuilder()
                .setTypeUrl("x/t.Later")
                .setValue(ByteString.copyFrom(new byte[] {10, 2, 16, 1}))
                .build();
        Message device = dev(FIRST, "{id: d}");
        root.add(
                "/devs",
                device.toBuilder()
                        .setField(device.getDescriptorForType().findFieldByName("extra"), later)
                        .build());
        root.migrate(dropping("metric"));
        var files = schema("-metric").files().toBuilder();
        files.getFileBuilder(1)
                .addMessageType(new ProtoFile("proto3")
                        .message("Later", ".t.Route route = 1")
                        .file()
                        .getMessageType(0));
        program(Schema.of(files.build(), "t.Root")).upgradeSchema("a further type");

        root.setField("/devs/d", "note", "editable");

        assertThat(text(root, "/devs/d")).contains("note:editable", "route:{");
    }

    @Test
    void itAddsAndRenamesInTheSameCommit() {
        root.migrate(Migration.to(schema("-legacy", "-note", "Dev: string banner = 2", "Dev: string team = 20"))
                .drop("legacy"));
        root.setField("/devs/b", "team", "blue");

        assertThat(text(root, "/devs/b")).isEqualTo("{id:b,banner:n,team:blue}");
    }

    @Test
    void runningItAgainChangesNothing() {
        Commit first = root.migrate(dropping("legacy"));

        assertThat(root.migrate(dropping("legacy"))).isEqualTo(first);
    }

    @Test
    void aFreedNumberIsNeverUsedAgainButItsNameCanBe() {
        root.migrate(dropping("legacy"));
        root.prune(Retention.lastCommits(1).grace(Duration.ZERO));
        Schema reusing = schema("-legacy", "Dev: int32 speed = 3");

        assertThatThrownBy(() -> program(reusing).upgradeSchema("again"))
                .hasMessageContainingAll("t.Dev.speed = 3 (was legacy)", "unused number");
        assertThatThrownBy(() -> root.migrate(Migration.to(reusing))).hasMessageContaining("(was legacy)");

        program(schema("-legacy", "Dev: int32 legacy = 20")).upgradeSchema("the name returns");
        assertThatThrownBy(() ->
                        root.migrate(Migration.to(schema("-legacy", "Dev: int32 legacy = 20", "Dev: bool b = 3"))))
                .hasMessageContaining("(was legacy)");
        root.refresh();
        root.restore("/devs/a", "old");
        assertThat(text(root, "/devs/a")).doesNotContain("legacy");
    }

    @Test
    void aFreedNumberFollowsItsMessageToANewName() {
        root.migrate(dropping("metric"));
        program(renamed(schema("-metric"))).upgradeSchema("rename");

        assertThatThrownBy(() -> program(renamed(FIRST)).upgradeSchema("again"))
                .hasMessageContaining("t.Way.metric = 2");
        root.refresh();
        root.restore("/devs/a", "old");
        assertThat(text(root, "/devs/a")).contains("routes:[{to:r},{to:s}]");
    }

    @Test
    void valuesAreCountedUnderTheStoredNameOfARenamedMessage() {
        Migration migration = Migration.to(renamed(schema("-metric")));

        assertThatThrownBy(() -> root.migrate(migration)).hasMessageContaining("t.Route.metric has 3");
        root.migrate(migration.drop("t.Route.metric"));
        assertThat(text(root, "/devs/a")).doesNotContain("metric", "unknown");
    }

    private static Schema renamed(Schema schema) {
        var files = schema.files().toBuilder();
        for (var type : files.getFileBuilder(1).getMessageTypeBuilderList()) {
            type.setName(type.getName().replace("Route", "Way"));
            type.getNestedTypeBuilderList()
                    .forEach(entry -> entry.getFieldBuilder(1).setTypeName(".t.Way"));
            type.getFieldBuilderList().stream()
                    .filter(field -> field.getTypeName().equals(".t.Route"))
                    .forEach(field -> field.setTypeName(".t.Way"));
        }
        return Schema.of(files.build(), "t.Root");
    }

    @Test
    void aDropThatDoesNotFitTheSchemasIsRefusedWithARemedy() {
        assertRefused(
                Migration.to(schema("-legacy", "Dev: string other = 3")).drop("legacy"),
                "its number, 3",
                "unused number");
        assertRefused(Migration.to(schema("-legacy")).drop("t.Dev.legcy"), "did you mean t.Dev.legacy?");
        assertRefused(Migration.to(FIRST).drop("nothing"), "it removes none");
        assertRefused(
                Migration.to(builder("-id")
                        .child("t.Root.devs", "note")
                        .child("t.Root.spares", "note")
                        .build()),
                "key");
    }

    private void assertRefused(Migration migration, String... parts) {
        assertThatThrownBy(() -> root.migrate(migration))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll(parts);
        assertThat(root.refresh().commit().sequence()).isZero();
    }

    @Test
    void anUpgradeRemovesNothingAndNamesTheCommandThatDoes() {
        assertThatThrownBy(() -> program(schema("-legacy")).upgradeSchema("remove"))
                .hasMessageEndingWith("revtree migrate --schema FILE --drop t.Dev.legacy");
    }

    @Test
    void aTreeOfFormatVersionOneMustBeUpgradedFirst() {
        try (KvStore first = Sample.store()) {
            ConfigRoot.builder(first, FIRST)
                    .follow(false)
                    .create(message(FIRST.root(), START))
                    .close();
            VersionOne.mark(first);
            try (ConfigRoot tree =
                    ConfigRoot.builder(first, FIRST).follow(false).load()) {
                assertThatThrownBy(() -> tree.migrate(dropping("legacy"))).hasMessageContaining("revtree upgrade");
            }
        }
    }

    @Test
    void itsChangeIdBindsTheSchemasAndOutlastsOtherCommits() {
        ConfigPreview preview =
                root.prepareMigration(dropping("legacy"), nodes -> {}).preview();
        root.setField("/devs/c", "legacy", "z");
        ConfigBranch expecting = root.with(CommitOptions.standard().expect(Objects.requireNonNull(preview.changeId())));

        assertThat(preview.changes()).isEmpty();
        assertThatThrownBy(() -> expecting.migrate(dropping("legacy", "unused")))
                .isInstanceOf(UnexpectedChangeException.class);
        expecting.migrate(dropping("legacy"));
        assertThat(text(root, "/devs/c")).isEqualTo("{id:c}");
    }

    @Test
    void aCommitMadeMeanwhileIsConvertedWithoutReadingTheTreeAgain() {
        addDevices(root, 500);
        ConfigRoot other = program(FIRST);
        List<Long> progress = new ArrayList<>();
        store.before(
                Call.PUBLISH,
                1,
                () -> other.transactVoid(edit -> {
                    edit.add("/devs", dev(FIRST, "{id: late, legacy: v, note: kept}"));
                    edit.remove("/devs/b");
                }));

        root.prepareMigration(dropping("legacy"), progress::add).submit();

        assertThat(root.at("main~1").exists("/devs/late")).isTrue();
        assertThat(text(root, "/devs/late")).isEqualTo("{id:late,note:kept}");
        assertThat(root.exists("/devs/b")).isFalse();
        assertThat(progress.get(progress.size() - 1)).isBetween(500L, 520L);
    }

    @Test
    void aValueThatIsSetMeanwhileRefusesAMigrationWhichDoesNotDropIt() {
        ConfigRoot other = program(FIRST);
        Migration.Prepared migration = root.prepareMigration(Migration.to(schema("-unused")), nodes -> {});
        store.before(Call.PUBLISH, 1, () -> other.setField("/devs/c", "unused", "now"));

        assertThatThrownBy(migration::submit).hasMessageContaining("t.Dev.unused has 1, as in /devs/c");

        other.setField("/devs/c", "unused", "");
        migration.submit();
        assertThat(root.head().commit().sequence()).isEqualTo(3);
    }

    @Test
    void aTransactionThatBeganBeforeLandsUnlessItSetsARemovedField() {
        ConfigTransaction harmless = root.begin();
        harmless.update("/devs/a", FIRST.with(root.get("/devs/a"), FieldPath.parse("note"), "meanwhile"));
        ConfigTransaction changing = root.begin();
        changing.setField("/devs/b", "legacy", "z");
        ConfigTransaction setting = root.begin();
        setting.add("/devs", dev(FIRST, "{id: d, legacy: z}"));
        ConfigTransaction adding = root.begin();
        adding.add("/spares", dev(FIRST, "{id: s3}"));
        root.migrate(dropping("legacy", "spares"));

        harmless.commit();

        assertThatThrownBy(changing::commit).isInstanceOf(MergeConflictException.class);
        assertThatThrownBy(setting::commit).hasMessageContaining("a migration has removed");
        assertThatThrownBy(adding::commit).hasMessageContaining("t.Root.spares");
        assertThat(text(root, "/")).contains("note:meanwhile").doesNotContain("unknown");
    }

    @Test
    @Tag("ci")
    void aStoreThatFailsAtAnyCallIsLeftWithTheOldStateOrTheNewOne() {
        Migration migration = Migration.to(schema("-spares", "-legacy", "Dev: bytes legacy = 20"))
                .drop("spares");
        addDevices(root, 700); // several batches
        String before = text(root, "/");
        root.migrate(migration);
        String after = text(root, "/");
        Set<String> seen = new HashSet<>();
        for (int calls = 1; !seen.contains(after); calls++) {
            try (KvStore engine = Sample.store()) {
                addDevices(create(engine), 700);
                FaultyStore dying = FaultyStore.over(new SmallBatchStore(engine), 1);
                try (ConfigRoot process =
                        ConfigRoot.builder(dying).follow(false).load()) {
                    dying.downFrom(calls);
                    process.migrate(migration);
                } catch (StoreException e) {
                    // The process ends here.
                }
                try (ConfigRoot next = ConfigRoot.builder(engine).follow(false).load()) {
                    seen.add(text(next, "/"));
                    assertThat(Maintenance.verify(next).faults()).isEmpty();
                    next.migrate(migration);
                    assertThat(text(next, "/")).isEqualTo(after);
                }
            }
        }
        assertThat(seen).containsExactlyInAnyOrder(before, after);
    }

    @Test
    void aWaitingCommitStopsAMigrationAndAMergeThatBringsOne() {
        old.migrate(dropping("legacy"));
        root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))).setField("/devs/c", "note", "risky");
        Confirmations deadlines = root.confirmations();

        assertThatThrownBy(() -> root.migrate(dropping("legacy")))
                .isInstanceOf(DeadlineException.class)
                .hasMessageContaining("confirm it or roll it back first");
        assertThatThrownBy(() -> root.merge("old")).isInstanceOf(DeadlineException.class);
        assertThat(root.previewMerge("old").violations())
                .extracting(Violation::rule)
                .containsExactly("workflow");

        deadlines.rollback(null);
        assertThatThrownBy(() -> root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1)))
                        .migrate(dropping("legacy")))
                .hasMessageContaining("without a deadline");
        root.merge("old");
        assertThat(text(root, "/devs/b")).isEqualTo("{id:b,note:n}");
    }

    @Test
    void hooksSeeTheLostValuesAndCanRefuse() {
        ConfigRoot older = program(FIRST);
        older.proxy("/devs/b").before(ChangeKind.UPDATE, change -> {
            throw new IllegalStateException("not " + change.changedFieldPaths());
        });

        assertThatThrownBy(() -> older.migrate(dropping("legacy"))).hasMessageContaining("not [legacy]");
    }

    @Test
    void aCopyKeepsTheMigrations() {
        root.migrate(dropping("legacy"));
        try (KvStore copy = Sample.store()) {
            Maintenance.copy(store, copy, progress -> {});
            try (ConfigRoot older =
                    ConfigRoot.builder(copy, FIRST).follow(false).load()) {
                assertThatThrownBy(() -> older.setField("/devs/a", "legacy", "z"))
                        .hasMessageContaining("a migration has removed");
            }
        }
    }
}
