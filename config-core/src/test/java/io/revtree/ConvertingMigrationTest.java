package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.internal.tree.object.GoldenFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Migrations that give values another type, number, place or spelling. */
class ConvertingMigrationTest extends MigratedTrees {

    /** Gives the device c a field of one type with a value, and migrates it to another type. */
    private void convert(String from, String json, String to) {
        Schema first = schema("Dev: " + from + " v = 20");
        program(first).put("/devs/c", dev(first, "{id: c, v: " + json + "}"));
        root.migrate(Migration.to(schema("Dev: " + to + " v = 20")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            int32             | -7                     | string            | v:-7
            int32             | -7                     | int64             | v:-7
            int32             | -7                     | sint32            | v:-7
            sfixed32          | -7                     | double            | v:-7.0
            uint64            | '18446744073709551615' | string            | v:18446744073709551615
            string            | '4294967295'           | fixed32           | v:4294967295
            string            | '1.5'                  | float             | v:1.5
            float             | 0.1                    | double            | v:0.1
            double            | 2e23                   | string            | v:2E+23
            double            | 1500                   | int32             | v:1500
            string            | 'true'                 | bool              | v:true
            string            | y                      | enum.t.Mode       | v:y
            enum.t.Mode       | MODE_X                 | string            | v:MODE_X
            string            | abc                    | bytes             | v:YWJj
            int32             | 7                      | repeated sint64   | v:[7]
            repeated fixed32  | [1, 2]                 | repeated string   | v:[1,2]
            repeated string   | [one]                  | string            | v:one
            .t.Route          | {to: r}                | repeated .t.Route | v:[{to:r}]
            optional int32    | 0                      | string            | v:0
            map<int32,int32>  | {'10': 0, '9': 1}      | map<string,string> | v:{10:0,9:1}
            """)
    void aValueIsConvertedByItsSpelling(String from, String json, String to, String expected) {
        convert(from, json, to);

        assertThat(text(root, "/devs/c")).isEqualTo("{id:c," + expected + "}");
        assertThat(text(root, "/devs/b")).as("unset stays unset").isEqualTo("{id:b,note:n,legacy:y}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            string          | '007'              | int32       | '007' is not a value of the new int32
            string          | '1.10'             | double      | '1.10'
            int32           | -1                 | uint32      | '-1'
            int64           | '4294967296'       | int32       | '4294967296'
            int64           | '9007199254740993' | double      | '9007199254740993'
            double          | 1.5                | int64       | '1.5'
            int32           | 1                  | bool        | '1'
            int32           | 1                  | enum.t.Mode | '1'
            bytes           | '/w=='             | string      | not UTF-8
            repeated string | [one, two]         | string      | has 2 values
            """)
    void aValueThatWouldLoseAnythingRefusesTheMigration(String from, String json, String to, String problem) {
        assertThatThrownBy(() -> convert(from, json, to))
                .isInstanceOf(RuleViolationException.class)
                .hasMessageContainingAll("/devs/c v", problem, "--map t.Dev.v:OLD=NEW");
        assertThat(root.refresh().commit().sequence()).isEqualTo(1);
    }

    @Test
    void allValuesThatDoNotFitAreListedWithTheirPaths() {
        Migration migration = Migration.to(schema("-metric", "Route: bool metric = 2"));

        RuleViolationException refusal =
                catchThrowableOfType(RuleViolationException.class, () -> root.migrate(migration));

        assertThat(refusal.violations())
                .extracting(each -> each.path() + " " + each.field())
                .containsExactly("/devs/a routes.metric", "/devs/a routes.metric", "/devs/a/hops/0 metric");
    }

    @Test
    void severalStepsAreOneCommitWithTheirCounts() {
        root.setField("/devs/c", "mtu", 9000);
        Schema next = schema(
                "-legacy",
                "Dev: enum.t.Mode legacy = 3",
                "-mtu",
                "Dev: .t.Bgp bgp = 20",
                "Bgp: string size = 1",
                "-note",
                "-metric",
                "Route: int64 metric = 2");
        Migration.Prepared prepared = root.prepareMigration(
                Migration.to(next)
                        .map("Dev.legacy", "x", "MODE_X")
                        .move("Dev.mtu", "bgp.size")
                        .drop("note"),
                nodes -> {});

        assertThat(prepared.convertedValues())
                .isEqualTo(Map.of("t.Dev.legacy", 2L, "t.Dev.mtu", 1L, "t.Route.metric", 3L));
        assertThat(prepared.lostValues()).isEqualTo(Map.of("t.Dev.note", 1L));
        assertThat(prepared.preview().changes()).isEmpty();
        Commit made = prepared.submit().commit();

        assertThat(text(root, "/devs/a")).contains("legacy:MODE_X");
        assertThat(text(root, "/devs/b")).isEqualTo("{id:b,legacy:y}");
        assertThat(text(root, "/devs/c")).isEqualTo("{id:c,bgp:{size:9000}}");
        assertThat(made.message()).contains("\nt.Route.metric: 3 converted", "\nt.Dev.note: 1 dropped");
        assertThat(root.diff("main~1", "main").schemaChanges())
                .extracting(SchemaChange::text)
                .contains(
                        "~ values of t.Dev.mtu: moved to bgp.size (field 20.1), from int32 to string",
                        "~ values of t.Dev.legacy: from string to enum, 'x' as 'MODE_X'");
    }

    @Test
    void aValueMovesOutOfASubMessageThatThenNeedsNoDrop() {
        Schema nested = schema("-legacy", "Dev: .t.Bgp bgp = 20", "Bgp: string name = 1");
        root.migrate(Migration.to(nested).move("legacy", "bgp.name"));

        root.migrate(Migration.to(schema("-legacy", "Dev: string legacy = 21")).move("Dev.bgp.name", "legacy"));

        assertThat(text(root, "/devs/b")).isEqualTo("{id:b,note:n,legacy:y}");
    }

    @Test
    void aMoveNeverOverwritesAValue() {
        Migration joining = Migration.to(schema("-legacy")).move("legacy", "note");

        assertThatThrownBy(() -> root.migrate(joining))
                .hasMessageContainingAll("/devs/b legacy", "already has a value");
        root.setField("/devs/b", "note", "");
        root.migrate(joining);
        assertThat(text(root, "/devs/b")).isEqualTo("{id:b,note:y}");
    }

    @Test
    void aMoveNeverDisplacesAMemberOfAOneof() {
        String[] nested = {"Dev: .t.Bgp bgp = 20", "Bgp: oneof peer string addr = 1"};
        program(schema(nested)).put("/devs/b", dev(schema(nested), "{id: b, note: n, bgp: {addr: i}}"));
        Migration joining = Migration.to(schema(nested[0], nested[1], "Bgp: oneof peer string host = 2", "-note"))
                .move("note", "bgp.host");

        assertThatThrownBy(() -> root.migrate(joining))
                .hasMessageContainingAll("/devs/b note", "or its oneof already has");
    }

    @Test
    void aFieldTakesTheNameOfOneThatIsDropped() {
        root.migrate(Migration.to(schema("-legacy", "-note", "Dev: string legacy = 2"))
                .drop("legacy"));

        assertThat(text(root, "/devs/b")).isEqualTo("{id:b,legacy:n}");
    }

    @Test
    void anAnyInAnAnyIsConvertedAndOneOfALackingTypeIsRefused() {
        root.put(
                "/devs/c",
                dev(
                        FIRST,
                        "{id: c, extra: {'@type': 'x/google.protobuf.Any', value: {'@type': 'x/t.Route', metric: 3}}}"));
        root.migrate(Migration.to(schema("-metric", "Route: sint32 metric = 2")));
        assertThat(text(root, "/devs/c")).contains("metric:3");

        root.put("/devs/c", dev(root.head().schema(), "{id: c, extra: {'@type': 'x/t.Bgp'}}"));
        FileDescriptorSet.Builder files = FIRST.files().toBuilder();
        files.getFileBuilder(1).removeMessageType(3);
        assertThatThrownBy(() -> root.migrate(Migration.to(Schema.of(files.build(), "t.Root"))))
                .hasMessageContainingAll("/devs/c extra", "holds a t.Bgp");
    }

    @Test
    void historyIsConvertedAsTheHeadWasIfAMoveFollowsARemoval() {
        Schema nested = schema("Dev: .t.Bgp bgp = 20", "Bgp: string gone = 1", "Bgp: string name = 2");
        program(nested).put("/devs/c", dev(nested, "{id: c, bgp: {gone: g, name: n}}"));
        root.migrate(Migration.to(schema("Dev: .t.Bgp bgp = 20", "Bgp: string name = 2"))
                .drop("gone"));
        root.migrate(Migration.to(schema("Dev: .t.Bgp bgp = 20")).move("Dev.bgp.name", "note"));

        assertThat(root.diff("main~2", "main").changes()).isEmpty();
    }

    @Test
    void aFieldFollowsItsNameToAnotherNumberAndFreesTheOldOne() {
        root.migrate(Migration.to(schema("-legacy", "Dev: string legacy = 20")));

        assertThat(text(root, "/devs/b")).isEqualTo("{id:b,note:n,legacy:y}");
        assertThatThrownBy(() ->
                        root.migrate(Migration.to(schema("-legacy", "Dev: string legacy = 20", "Dev: int32 x = 3"))))
                .hasMessageContaining("t.Dev.x = 3 (was legacy)");
    }

    @Test
    void enumValuesFollowTheirNamesAndARemovedOneNeedsAMapping() {
        Schema first = withModes("NONE", "A", "B", "C");
        root.migrate(Migration.to(first));
        Map.of("a", "A", "b", "B", "c", "C")
                .forEach((id, mode) ->
                        root.replaceSubtree("/devs/" + id, dev(first, "{id: " + id + ", mode: " + mode + "}")));
        Migration migration = Migration.to(withModes("UNSET", "B", "A"));

        assertThatThrownBy(() -> root.migrate(migration)).hasMessageContainingAll("/devs/c mode", "'C'");
        assertThatThrownBy(() -> root.migrate(Migration.to(withModes("A", "NONE", "B", "C"))))
                .hasMessageContaining("an unset t.Dev.mode reads as NONE, and would read as A");
        root.migrate(migration.map("mode", "C", ""));

        assertThat(List.of(text(root, "/devs/a"), text(root, "/devs/b"), text(root, "/devs/c")))
                .containsExactly("{id:a,mode:A}", "{id:b,mode:B}", "{id:c}");
        assertThatThrownBy(() -> program(first)).hasMessageContaining("t.Mode.A no longer has the number 1");
        assertThatThrownBy(() -> root.put("/devs/c", dev(first, "{id: c, mode: A}")))
                .isInstanceOf(SchemaMismatchException.class);
    }

    @Test
    void anotherPackageKeepsChildrenAndMergeKeysAndRenamesTheTypeInAnAny() {
        program(builder().deepMerge().mergeKey("t.Dev.routes", "to").build()).upgradeSchema("keys");
        root.put("/devs/c", dev(FIRST, "{id: c, extra: {'@type': 'x/t.Route', to: r, metric: 3}}"));

        root.migrate(
                Migration.to(repackaged(schema("-metric", "Route: string metric = 2", "-to", "Route: string to = 7"))));

        assertThat(text(root, "/devs/c")).isEqualTo("{id:c,extra:{@type:x/u.Route,metric:3,to:r}}");
        assertThat(root.head().schema().mergeKeys()).isEqualTo(Map.of("u.Dev.routes", "to"));
        assertThat(root.head().schema().isDeepMerge()).isTrue();
        assertThat(root.diff("main~1", "main").schemaChanges()).noneMatch(SchemaChange::weakens);
    }

    @Test
    void aChangeThatNoConversionCanMakeIsRefusedWithARemedy() {
        assertRefused(
                Migration.to(schema("-id", "Dev: int32 id = 1")), "t.Root.devs would get another key", "migrations.md");
        assertRefused(
                Migration.to(builder().child("t.Dev.routes", "to").build()),
                "a plain field and would become a container");
        assertRefused(
                Migration.to(builder("-spares", "Root: repeated .t.Dev spares = 9")
                        .child("t.Root.spares", "id")
                        .build()),
                "must keep the number 2");
        assertRefused(Migration.to(schema("-legacy", "Dev: .t.Route legacy = 3")), "is a scalar", "--move");
        assertRefused(Migration.to(schema("-legacy")).move("legacy", "hops.to"), "has no field hops.to");
        assertRefused(Migration.to(schema("-legacy")).move("Dev.legcy", "note"), "did you mean Dev.legacy?");
        assertRefused(
                Migration.to(schema("-legacy", "-note", "Dev: string legacy = 2", "Dev: string note = 3")),
                "gives the numbers of stored fields to other fields",
                "t.Dev.legacy = 2 (in the tree: note)",
                "--extend");
        assertRefused(
                Migration.to(schema("-legacy", "Dev: oneof address string legacy = 3"))
                        .map("note", "n", "m"),
                "the oneof t.Dev.address joins");
        assertRefused(Migration.to(FIRST).map("Dev.extra.type_url", "a", "b"), "applies to all messages of a type");
        assertRefused(
                Migration.to(schema("-legacy", "Dev: enum.t.Mode legacy = 3")).map("legacy", "x", "X"),
                "MODE_UNSET, MODE_X");
        assertRefused(Migration.to(FIRST).map("metric", "0", "1"), "an unset field stays unset");
    }

    private void assertRefused(Migration migration, String... parts) {
        assertThatThrownBy(() -> root.migrate(migration))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll(parts);
        assertThat(root.refresh().commit().sequence()).isZero();
    }

    @Test
    void eachRefusalOfAnUpgradeNamesTheMigration() {
        String command = "run revtree migrate --schema FILE";
        assertThatThrownBy(() -> schema("-mtu", "Dev: string mtu = 11", "-note").checkReplaces(FIRST))
                .hasMessageEndingWith(command + " --drop t.Dev.note");
        assertThatThrownBy(() -> schema("-note", "Dev: string note = 20").checkReplaces(FIRST))
                .hasMessageEndingWith(command);
        assertThatThrownBy(() -> repackaged(FIRST).checkReplaces(FIRST))
                .hasMessageEndingWith(command + " --root u.Root");
        assertThatThrownBy(() -> withModes("NONE").checkReplaces(withModes("NONE", "A")))
                .hasMessageEndingWith(command);
        assertThatThrownBy(() -> schema("-id", "Dev: int32 id = 1").checkReplaces(FIRST))
                .hasMessageContaining("migrations.md");
    }

    @Test
    void aCommitMadeMeanwhileIsConvertedOrRefusesTheMigration() {
        Migration.Prepared prepared =
                root.prepareMigration(Migration.to(schema("-unused", "Dev: int32 unused = 4")), nodes -> {});
        ChangeId id = prepared.preview().changeId();

        root.setField("/devs/c", "unused", "seven");
        assertThatThrownBy(prepared::submit).hasMessageContainingAll("/devs/c unused", "'seven'");
        root.setField("/devs/c", "unused", "7");

        assertThat(prepared.preview().changeId()).isEqualTo(id);
        assertThat(prepared.submit().commit().message()).endsWith("t.Dev.unused: 1 converted");
        assertThat(root.getField("/devs/c", "unused").value()).isEqualTo(7);
    }

    @Test
    void theStoredFormOfARewriteNeverChanges() {
        Schema next = schema(
                "-legacy",
                "Dev: enum.t.Mode legacy = 3",
                "-note",
                "Dev: .t.Bgp bgp = 20",
                "Bgp: oneof by string note = 1",
                "Bgp: oneof by int32 asn = 2",
                "-metric",
                "Route: repeated sint64 metric = 2");
        root.migrate(Migration.to(repackaged(next)).map("legacy", "x", "MODE_X").move("Dev.note", "bgp.note"));

        GoldenFile.check(
                "schema-rewrite",
                root.head().schema().tree().migrations().rewrites().get(0).toByteArray());
    }

    @Test
    void aSteadyWriterNeitherStarvesTheMigrationNorLosesACommit() {
        addDevices(root, 5_000);
        ConfigRoot writer = closing(ConfigRoot.load(store));
        Migration migration = Migration.to(schema("-legacy", "Dev: string legacy = 20"));
        CompletableFuture<Commit> migrating =
                CompletableFuture.supplyAsync(() -> root.migrate(migration), Thread.ofPlatform()::start);

        List<String> written = new ArrayList<>();
        for (int i = 0; !migrating.isDone(); i++) {
            try {
                writer.add("/spares", dev(FIRST, "{id: w" + i + ", legacy: kept}"));
                written.add("/spares/w" + i);
            } catch (SchemaMismatchException e) {
                break; // the migration has landed
            }
        }
        migrating.join();

        ConfigSnapshot after = root.refresh();
        assertThat(written)
                .allSatisfy(path ->
                        assertThat(after.getField(path, "legacy").value()).isEqualTo("kept"));
        assertThat(after.count("/spares")).isEqualTo(2L + written.size());
    }

    @Test
    void theChangeIdBindsTheSteps() {
        assertThat(root.prepareMigration(Migration.to(FIRST).map("legacy", "x", "1"), nodes -> {})
                        .preview()
                        .changeId())
                .isNotEqualTo(root.prepareMigration(Migration.to(FIRST).map("legacy", "x", "2"), nodes -> {})
                        .preview()
                        .changeId());
    }

    @Test
    void aMappingToTheDefaultIsRefusedWhileTheFieldIsUnsetSomewhere() {
        Schema first = schema("Dev: bool enabled = 20");
        program(first).setField("/devs/a", "enabled", true);
        Migration moving = Migration.to(schema("Dev: bool disabled = 21")).move("enabled", "disabled");
        Migration.Prepared inverting = root.prepareMigration(moving.map("enabled", "true", "false"), nodes -> {});

        assertThatThrownBy(inverting::submit)
                .hasMessageContainingAll("t.Dev.enabled is unset at 4 places, as in /devs/b", "optional");
        assertThat(root.branch("lab", "main")
                        .migrate(moving.map("enabled", "true", ""))
                        .message())
                .endsWith("1 converted");

        List.of("/devs/b", "/devs/c", "/spares/s1", "/spares/s2").forEach(path -> root.setField(path, "enabled", true));
        Commit made = inverting.submit().commit();
        assertThat(made.message()).endsWith("5 converted");
    }

    @Test
    void warningsNameTheEffectOnThePreviousProgram() {
        assertThat(root.prepareMigration(Migration.to(schema("-legacy", "Dev: string legacy = 20")), nodes -> {})
                        .warnings())
                .singleElement()
                .asString()
                .contains("previous schema can never", "t.Dev.legacy");
        assertThat(root.prepareMigration(
                                Migration.to(schema("-unused", "-metric", "Route: int64 metric = 2")), nodes -> {})
                        .warnings())
                .singleElement()
                .asString()
                .contains("this is a conversion", "running programs");
        assertThat(root.prepareMigration(dropping("unused"), nodes -> {}).warnings())
                .isEmpty();
    }
}
