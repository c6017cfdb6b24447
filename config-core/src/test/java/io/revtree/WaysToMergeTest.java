package io.revtree;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.sample.Gateways;
import io.revtree.store.KvStore;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The ways by which deep merges and merge keys reach a tree, and change there. */
class WaysToMergeTest {

    private static final String ROUTES = "t.Host.routes";
    private static final String HOSTS = "t.Root.hosts";
    private static final String SPARES = "repeated .t.Route spares = 3";

    private final KvStore store = Sample.store();
    private final KvStore other = Sample.store();
    private int edits;

    @AfterEach
    void close() {
        store.close();
        other.close();
    }

    private static Schema.Builder schema(String... more) {
        return new ProtoFile("proto3")
                .message(
                        "Root",
                        Stream.concat(Stream.of("repeated .t.Host hosts = 1", "int32 n = 2"), Stream.of(more))
                                .toArray(String[]::new))
                .message("Host", "string name = 1", "repeated .t.Route routes = 2")
                .message("Route", "string name = 1", "int32 id = 2")
                .schema();
    }

    /** The same fields as {@link #schema}, under other names. */
    private static Schema.Builder renamed() {
        return new ProtoFile("proto3")
                .message("Root", "repeated .t.Site hosts = 1", "int32 n = 2")
                .message("Site", "string name = 1", "repeated .t.Rule rules = 2")
                .message("Rule", "string title = 1", "int32 id = 2")
                .schema();
    }

    private static Schema.Builder deep() {
        return schema().deepMerge().mergeKey(ROUTES, "name");
    }

    private void create(Schema.Builder builder) {
        Schema schema = builder.build();
        try (ConfigRoot root =
                ConfigRoot.builder(store, schema).create(DynamicMessage.getDefaultInstance(schema.root()))) {
            root.branch("other", "main");
        }
    }

    private ConfigRoot open(String branch, Schema.Builder schema) {
        return ConfigRoot.builder(store, schema.build()).branch(branch).load();
    }

    private void upgrade(String branch, Schema.Builder schema) {
        try (ConfigRoot program = open(branch, schema)) {
            program.upgradeSchema("schema");
        }
    }

    /** Commits a change of a value as a program with this schema. */
    private void edit(String branch, Schema.Builder schema) {
        try (ConfigRoot program = open(branch, schema)) {
            var root = program.get("/");
            program.update(
                    "/",
                    root.toBuilder()
                            .setField(root.getDescriptorForType().findFieldByName("n"), ++edits)
                            .build());
        }
    }

    private Schema stored() {
        try (ConfigRoot root = ConfigRoot.load(store)) {
            return root.head().schema();
        }
    }

    private void merge() {
        try (ConfigRoot root = ConfigRoot.load(store)) {
            root.merge("other");
        }
    }

    private void assertStored(boolean isDeep, Map<String, String> keys) {
        Schema stored = stored();
        assertThat(stored.isDeepMerge()).isEqualTo(isDeep);
        assertThat(stored.mergeKeys()).isEqualTo(keys);
        assertThat(ConfigRoot.verify(store).faults()).isEmpty();
    }

    @Test
    void aProgramWithoutTheOptionsLeavesThemAlsoWhenItBringsFields() {
        create(deep());

        edit("main", schema());
        edit("main", schema(SPARES));

        assertThat(stored().root().findFieldByName("spares")).isNotNull();
        assertStored(true, Map.of(ROUTES, "name"));
    }

    @Test
    void aProgramThatLacksTheTypesOfAnAnyLeavesTheirKeysAndPolicies() {
        create(schema().anyTypes(Schema.of(Gateways.Gateway.getDescriptor()).files())
                .deepMerge()
                .mergeKey("sample.gateway.Host.routes", "name")
                .merge("sample.gateway.Match", MergePolicy.ATOMIC));

        edit("main", schema(SPARES));

        assertStored(true, Map.of("sample.gateway.Host.routes", "name"));
        assertThat(Annotations.policy(Annotations.merge(
                        requireNonNull(SchemaFiles.messages(stored().files()).get("sample.gateway.Match")))))
                .isEqualTo(MergePolicy.ATOMIC);
    }

    @Test
    void aProgramWithOtherOptionsBringsOnlyThoseOfItsNewFields() {
        create(deep());

        edit(
                "main",
                schema(SPARES)
                        .deepMerge(false)
                        .mergeKey(ROUTES, "id")
                        .mergeKey(HOSTS, "name")
                        .mergeKey("t.Root.spares", "id"));

        assertStored(true, Map.of(ROUTES, "name", "t.Root.spares", "id"));
    }

    @Test
    void aProgramDoesNotSwitchDeepMergesOnByCommitting() {
        create(schema());
        VersionOne.mark(store);

        edit("main", deep());
        edit("main", schema(SPARES).deepMerge());

        assertStored(false, Map.of());
    }

    @Test
    void theTreesKeysHoldForAProgramWithOtherKeysAndNames() {
        create(deep());
        Schema program = renamed().mergeKey("t.Site.rules", "id").build();
        Descriptor site = program.root().findFieldByName("hosts").getMessageType();
        FieldDescriptor rules = site.findFieldByName("rules");

        Repository repository = new TreeOpener(store, TreeSettings.standard()).load(program.tree());
        var effective =
                repository.programSchema().effective(repository.find("main").schema());

        assertThat(effective.isDeepMerge()).isTrue();
        assertThat(effective.mergeKey(rules)).isEqualTo("title");
    }

    @Test
    void theTreeDecidesHowAProgramsTransactionsMerge() {
        create(schema());
        upgrade("other", deep());

        assertThat(editTwoRoutesAtOnce("other", schema())).containsExactly(1, 2);
        assertThatThrownBy(() -> editTwoRoutesAtOnce("main", deep())).isInstanceOf(MergeConflictException.class);
    }

    /** Changes one route in a transaction and its neighbour meanwhile; returns the ids that they end with. */
    private List<Object> editTwoRoutesAtOnce(String branch, Schema.Builder schema) {
        Schema built = schema.build();
        JsonCodec codec = new JsonCodec(built.root());
        String json = "{\"hosts\": [{\"routes\": [{\"name\": \"a\", \"id\": %s}, {\"name\": \"b\", \"id\": %s}]}]}";
        try (ConfigRoot program =
                ConfigRoot.builder(store, built).branch(branch).load()) {
            program.update("/", codec.read(json.formatted(0, 0), built.root()));
            try (ConfigTransaction transaction = program.begin()) {
                transaction.update("/", codec.read(json.formatted(1, 0), built.root()));
                program.update("/", codec.read(json.formatted(0, 2), built.root()));
                transaction.commit();
            }
            return Stream.of("a", "b")
                    .map(name -> built.get(program.get("/"), FieldPath.parse("hosts[0].routes[name=" + name + "].id"))
                            .value())
                    .toList();
        }
    }

    @Test
    void anUpgradeChangesWhatItStatesAndKeepsTheRest() {
        create(deep());
        Schema.Builder newer = schema().mergeKey(HOSTS, "name");
        assertThat(stored().changesTo(newer.build()))
                .containsExactly("~ field t.Root.hosts = 1: merge key is name; was none");

        upgrade("main", newer);

        assertStored(true, Map.of(ROUTES, "name", HOSTS, "name"));
    }

    @Test
    void keysFollowRenamedMessagesAndFields() {
        create(deep());
        assertThat(stored().changesTo(renamed().build())).noneMatch(line -> line.contains("merge"));

        upgrade("main", renamed());

        assertStored(true, Map.of("t.Site.rules", "title"));
    }

    @Test
    void switchingAllOffStoresTheSchemaThatNeverHadTheOptions() {
        create(deep());
        Schema.Builder off = schema().deepMerge(false).mergeKey(ROUTES, "");
        assertThat(stored().changesTo(off.build()))
                .containsExactly(
                        "~ message t.Root: deep merges are off; were on",
                        "~ field t.Host.routes = 2: merge key is none; was name");

        upgrade("main", off);

        assertThat(stored().tree().storedBody())
                .isEqualTo(schema().build().tree().storedBody());
    }

    @Test
    void anUpgradeThatStatesNothingNewMakesNoCommit() {
        create(deep());
        try (ConfigRoot program = open("main", schema())) {
            Commit before = program.head().commit();

            assertThat(program.upgradeSchema("schema")).isEqualTo(before);
        }
    }

    @Test
    void aMergeTakesEachOptionFromTheSideThatChangedIt() {
        create(schema().mergeKey(ROUTES, "name"));
        upgrade("main", schema().deepMerge().mergeKey(ROUTES, ""));
        upgrade("other", schema(SPARES).mergeKey(HOSTS, "name").mergeKey("t.Root.spares", "id"));

        merge();

        assertStored(true, Map.of(HOSTS, "name", "t.Root.spares", "id"));
    }

    @Test
    void aMergeCombinesANewKeyWithARenaming() {
        create(schema());
        upgrade("main", deep());
        upgrade("other", renamed());

        merge();

        assertStored(true, Map.of("t.Site.rules", "title"));
    }

    @Test
    void theOptionsOfTheMergingProgramDoNotCount() {
        create(deep());
        upgrade("main", schema().deepMerge(false));
        edit("other", schema());

        try (ConfigRoot program = open("main", schema(SPARES).deepMerge().mergeKey(ROUTES, "id"))) {
            program.merge("other");
        }

        assertStored(false, Map.of(ROUTES, "name"));
    }

    @Test
    void twoDifferentChangesOfAKeyConflictUntilOneSideTakesTheOther() {
        create(deep());
        upgrade("main", schema().mergeKey(ROUTES, "id"));
        upgrade("other", schema().mergeKey(ROUTES, ""));

        assertThatThrownBy(this::merge)
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll("merge_key of t.Host.routes (ours id, theirs none)", "revtree schema");

        upgrade("other", schema().mergeKey(ROUTES, "id"));
        merge();
        assertStored(true, Map.of(ROUTES, "id"));
    }

    @Test
    void deepMergesAreRefusedUntilTheTreeIsUpgraded() {
        create(schema().mergeKey(ROUTES, "name"));
        VersionOne.mark(store);
        try (ConfigRoot program = open("main", deep())) {
            assertThatThrownBy(() -> program.prepareUpgradeSchema("deep").preview())
                    .hasMessageContaining("revtree upgrade");
            assertThatThrownBy(() -> program.upgradeSchema("deep"))
                    .isInstanceOf(SchemaMismatchException.class)
                    .hasMessageContaining("revtree upgrade");

            ConfigRoot.upgrade(store);
            program.upgradeSchema("deep");
        }
        assertStored(true, Map.of(ROUTES, "name"));
    }

    @Test
    void aVersionThatWasSetBackIsFoundWhereverTheSchemaIsMet() {
        create(schema());
        upgrade("other", deep());
        VersionOne.mark(store);

        assertThatThrownBy(this::merge).as("fast-forward").hasMessageContaining("revtree upgrade");
        edit("main", schema());
        assertThatThrownBy(this::merge).hasMessageContaining("revtree upgrade");
        assertThatThrownBy(() -> edit("other", schema())).hasMessageContaining("revtree upgrade");
        assertThatThrownBy(() -> Maintenance.copy(store, other, progress -> {}))
                .hasMessageContaining("revtree upgrade");
        assertThat(ConfigRoot.verify(store).faults()).singleElement().asString().contains("revtree upgrade");

        ConfigRoot.upgrade(store);
        merge();
        Maintenance.copy(store, other, progress -> {});
        assertStored(true, Map.of(ROUTES, "name"));
        assertThat(ConfigRoot.verify(other).faults()).isEmpty();
    }

    @Test
    void allWrongDeclarationsAreRefusedAtOnceWithTheirRemedies() {
        Schema.Builder wrong = new ProtoFile("proto3")
                .message(
                        "Root",
                        "repeated .t.Item a = 1",
                        "repeated .t.Item b = 2",
                        "repeated .t.Item keyed = 3",
                        ".t.Item single = 4",
                        "repeated string texts = 5",
                        "map<string,.t.Item> map = 6",
                        "repeated .t.Item c = 7",
                        "repeated .t.Item listed = 8")
                .message("Item", "string name = 1", "double weight = 2", "int32 load = 3")
                .schema()
                .child("t.Root.keyed", "name")
                .child("t.Root.listed")
                .child("t.Root.texts")
                .realTime("t.Item.load")
                .mergeKey("t.Root.a", "nmae")
                .mergeKey("t.Root.b", "weight")
                .mergeKey("t.Root.c", "load");
        Stream.of("keyed", "single", "texts", "map", "listed", "none")
                .forEach(name -> wrong.mergeKey("t.Root." + name, "name"));

        assertThatThrownBy(wrong::build)
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContainingAll(
                        "t.Root.texts: a child must be a message",
                        "t.Root.a: its merge key nmae is not a field of t.Item; name one of name;",
                        "t.Root.b: its merge key weight is a single double, which cannot be a key",
                        "t.Root.c: its merge key load is never stored",
                        "t.Root.keyed: children with a key merge by that key; remove",
                        "t.Root.single: only a list of messages has a merge key, but this is a single message",
                        "t.Root.texts: only a list of messages",
                        "t.Root.map: a map merges by its own keys",
                        "t.Root.none: its merge_key is declared, but no field")
                .hasMessageNotContaining("t.Root.listed");
    }
}
