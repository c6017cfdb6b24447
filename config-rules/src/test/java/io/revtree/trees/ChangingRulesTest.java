package io.revtree.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.Migration;
import io.revtree.Reference;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.SchemaMismatchException;
import io.revtree.Violation;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.trees.changing.EstateProtos.Alarm;
import io.revtree.trees.changing.EstateProtos.Estate;
import io.revtree.trees.changing.EstateProtos.Owner;
import io.revtree.trees.changing.EstateProtos.Room;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The rules in the stored schema, under programs with other protos, upgrades and merges. */
class ChangingRulesTest {

    private static final String FLOORS = "Estate.floors";
    private static final String SIZE = "Room.size";
    private static final String OWNER = "changing.Room.owner";

    private final KvStore store = KvStores.open("memory:");
    private int edits;

    @AfterEach
    void close() {
        store.close();
    }

    private static EstateVersion version() {
        return new EstateVersion();
    }

    private static Schema.Builder generated() {
        return Schema.builder(Estate.getDefaultInstance());
    }

    private void create(Schema.Builder builder) {
        Schema schema = builder.build();
        try (ConfigRoot root =
                ConfigRoot.builder(store, schema).create(DynamicMessage.getDefaultInstance(schema.root()))) {
            root.branch("other", "main");
        }
    }

    /** Makes an ordinary commit. */
    private void commit(Schema.Builder program) {
        try (ConfigRoot root = ConfigRoot.builder(store, program.build()).load()) {
            Message.Builder estate = root.get("/").toBuilder();
            estate.setField(estate.getDescriptorForType().findFieldByNumber(1), "edit " + ++edits);
            root.update("/", estate.build());
        }
    }

    private void upgrade(String branch, Schema.Builder program) {
        try (ConfigRoot root =
                ConfigRoot.builder(store, program.build()).branch(branch).load()) {
            root.upgradeSchema("upgrade");
        }
    }

    private void merge() {
        try (ConfigRoot root = ConfigRoot.load(store)) {
            root.merge("other");
        }
    }

    private Schema stored() {
        try (ConfigRoot root = ConfigRoot.load(store)) {
            return root.head().schema();
        }
    }

    /** Returns the ids of the rules that refuse a tree with a wrong value in each field; a tree that passes stays. */
    private List<String> enforced() {
        Estate wrong = Estate.newBuilder()
                .addRooms(Room.newBuilder().setId("hall").setSize(500).setSockets(3))
                .addOwners(Owner.newBuilder().setId("far-too-long"))
                .setExtra(Any.pack(Alarm.newBuilder().setVolume(12).build()))
                .build();
        try (ConfigRoot root = ConfigRoot.load(store)) {
            root.replaceSubtree("/", wrong);
            return List.of();
        } catch (RuleViolationException e) {
            return e.violations().stream().map(Violation::rule).sorted().toList();
        }
    }

    private void assertStoredFilesAre(Schema expected) {
        assertThat(stored().files().toByteString()).isEqualTo(expected.files().toByteString());
    }

    private void assertAllEnforced() {
        assertThat(enforced()).containsExactly("even", "required", "short", "uint32.gte_lte", "uint32.lte");
        assertThat(ConfigRoot.verify(store).faults()).isEmpty();
    }

    @Test
    void annotationsWithoutTheSwitchRefuseNothingAndNoProgramSwitchesThemOn() {
        create(version().without(FLOORS).schema());

        commit(generated().rules());

        assertThat(stored().hasRules()).isFalse();
        assertStoredFilesAre(generated().build());
        assertThat(enforced()).isEmpty();
    }

    @Test
    void aNewerProgramBringsTheRulesOfItsNewFieldsAndLeavesAllOthers() {
        create(version().without(FLOORS).schema().rules());

        commit(version()
                .rule(SIZE, "uint32 {lte: 999}")
                .rule("Room.height", "required: true")
                .predefined("true")
                .schema());

        assertThat(stored().changesTo(generated().build())).isEmpty();
        assertAllEnforced();
    }

    @Test
    void aProgramThatAddsAFieldAndOmitsAnotherBringsNewRulesAndKeepsTheOldOnes() {
        create(version().without(FLOORS).schema().rules());

        commit(version().without(SIZE).schema());

        assertThat(stored().changesTo(generated().build())).isEmpty();
        assertAllEnforced();
    }

    @Test
    void suchAProgramBringsTheFirstRulesOnValuesWithTheirDeclarations() {
        create(version().bare().without(FLOORS).without("Room.sockets").schema().rules());

        commit(version().without(SIZE).schema());

        assertThat(enforced()).containsExactly("even");
    }

    @Test
    void aMigrationAtTheStartLeavesTheRulesOfOtherFields() {
        create(version().schema().rules());
        Schema program = version()
                .rule(SIZE, "uint32 {lte: 999}")
                .rule("Room.height", "required: true")
                .without(FLOORS)
                .schema()
                .build();

        ConfigRoot.builder(store, program)
                .migration(Migration.to(program).drop(FLOORS).named("v2"))
                .load()
                .close();

        assertAllEnforced();
    }

    @Test
    void aMigrationAtTheStartBringsTheRulesOfNewAndConvertedFields() {
        create(version().without("Room.sockets").schema().rules());
        EstateVersion next = version().widened(FLOORS).rule(FLOORS, "uint64 {lte: 3}");
        Schema expected = next.schema().build();
        Schema program = next.rule(SIZE, "uint32 {lte: 999}").schema().build();

        ConfigRoot.builder(store, program)
                .migration(Migration.to(program).named("v2"))
                .load()
                .close();

        assertThat(stored().changesTo(expected)).isEmpty();
        assertThat(stored().hasRules()).isTrue();
    }

    @Test
    void aMigrationAtTheStartMovesTheStoredRuleWithItsField() {
        create(version().schema().rules());
        EstateVersion next = version().renumbered(SIZE, 20).renamed(SIZE, "area");
        Schema expected = next.schema().build();
        Schema program = next.rule("Room.area", "uint32 {lte: 999}").schema().build();

        ConfigRoot.builder(store, program)
                .migration(Migration.to(program).move(SIZE, "area").named("v2"))
                .load()
                .close();

        assertThat(stored().changesTo(expected)).isEmpty();
    }

    @Test
    void aGeneratedProgramWithoutTheSwitchKeepsTheRulesOn() {
        create(version().without(FLOORS).rule(SIZE, "uint32 {lt: 7}").schema().rules());

        commit(generated());

        assertThat(enforced()).contains("uint32.lt").doesNotContain("uint32.gte_lte");
    }

    @Test
    void aProgramWithoutAnnotationsKeepsAllRulesWithTheirDeclarations() {
        create(version().without(FLOORS).schema().rules());

        commit(version().bare().schema());
        Schema first = stored();
        commit(version().bare().schema());
        commit(generated());
        upgrade("main", version().bare().schema());

        assertThat(first.root().findFieldByName("floors")).isNotNull();
        assertStoredFilesAre(first);
        assertAllEnforced();
    }

    @Test
    void aProgramWithAnOlderVersionOfATypeInAnAnyKeepsItsRules() {
        create(version().without(FLOORS).without("Room.height").schema().rules());

        commit(version().without(FLOORS).without("Alarm.volume").schema());
        assertAllEnforced();
        commit(version().bare().withoutAlarm().schema());
        assertAllEnforced();
    }

    @Test
    void aProgramThatLeavesNoPlaceForARuleIsRefused() {
        create(version().without(FLOORS).schema().unique(OWNER));

        assertThatThrownBy(() -> commit(generated().realTime(OWNER)))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining("would lose the unique of changing.Room.owner");
    }

    @Test
    void rulesAndPathsFollowRenamedFields() {
        create(version()
                .without(FLOORS)
                .schema()
                .refersTo(OWNER, "../../owners")
                .refersTo("changing.Alarm.code", "/owners"));

        commit(version()
                .bare()
                .renamed(SIZE, "area")
                .renamed("Room.owner", "holder")
                .renamed("Estate.owners", "holders")
                .schema());

        assertThat(stored().references())
                .isEqualTo(Map.of("changing.Room.holder", "../../holders", "changing.Alarm.code", "/holders"));
        assertAllEnforced();
    }

    @Test
    void theReferencesAndViolationsOfAnOldCommitHaveTheProgramsPaths() {
        create(generated().refersTo(OWNER, "/owners"));
        try (ConfigRoot root = ConfigRoot.load(store, Estate.getDefaultInstance())) {
            root.add("/owners", Owner.newBuilder().setId("ann").setMail("a").build());
            root.with(CommitOptions.standard().ignoreRules())
                    .add(
                            "/rooms",
                            Room.newBuilder()
                                    .setId("r")
                                    .setOwner("ann")
                                    .setSize(999)
                                    .build());
            root.tag("old");
        }
        Schema.Builder program = version()
                .renamed("Estate.rooms", "halls")
                .renamed("Estate.owners", "holders")
                .schema();
        upgrade("main", program);

        try (ConfigRoot root = ConfigRoot.builder(store, program.build()).load()) {
            ConfigSnapshot old = root.at("old");
            Reference reference = new Reference("/halls/r", "owner", "/holders/ann");
            List<Violation> violations = new ArrayList<>();
            old.checkRules(violations::add);

            assertThat(old.exists("/halls/r")).isTrue();
            assertThat(old.referencesTo("/holders/ann")).containsExactly(reference);
            assertThat(old.referencesFrom("/halls/r")).containsExactly(reference);
            assertThat(old.referredContainers("/halls/r")).containsExactly(Map.entry(OWNER, "/holders"));
            assertThat(violations).extracting(Violation::path).containsExactly("/halls/r");
            assertThat(old.within(root.head().region(List.of("/holders/*"))).referencesTo("/"))
                    .isEmpty();
        }
    }

    @Test
    void anUpgradeTakesTheRulesOnValuesFromTheFilesAndKeepsDeclaredOnes() {
        create(generated().refersTo(OWNER, "/owners").unique(OWNER));
        Schema.Builder newer = version()
                .rule(SIZE)
                .rule(FLOORS, "uint32 {gte: 1, lte: 3}")
                .predefined("true")
                .schema();

        assertThat(stored().changesTo(newer.build()))
                .containsExactly(
                        "~ field changing.Estate.floors = 5: rule is (buf.validate.field).uint32 = {gte: 1, lte: 3};"
                                + " was (buf.validate.field).uint32 = {lte: 9}",
                        "~ field changing.Room.size = 2: rule is none;"
                                + " was (buf.validate.field).uint32 = {gte: 1, lte: 100}"
                                + " [may weaken a rule or a secret]",
                        "~ extension changing.even = 1801: rule is (buf.validate.predefined).cel = {id: \"even\","
                                + " expression: \"true\"}; was (buf.validate.predefined).cel = {id: \"even\","
                                + " expression: \"this % 2u == 0u\"}"
                                + " [may weaken a rule or a secret]");
        upgrade("main", newer);

        assertThat(enforced()).containsExactly("required", "short", "uint32.lte");
        assertThat(stored().references()).containsOnlyKeys(OWNER);
        assertThat(stored().uniqueFields()).containsExactly(OWNER);
    }

    @Test
    void eachDeclaredRuleCanBeRemovedAndTheSwitchOutlivesThem() {
        create(generated().refersTo(OWNER, "/owners").unique(OWNER));

        upgrade("main", generated().refersTo(OWNER, "").unique(OWNER, false));
        assertStoredFilesAre(generated().rules().build());

        upgrade("other", generated().rules(false));
        merge();
        assertThat(stored().hasRules()).isFalse();
        assertThat(enforced()).isEmpty();
    }

    @Test
    void equalRulesInAnotherEncodingAreNoChange() {
        create(generated().rules());
        Schema.Builder split =
                version().rule(SIZE, "uint32 {gte: 1}", "uint32 {lte: 100}").schema();

        assertThat(stored().changesTo(split.build())).isEmpty();
        try (ConfigRoot root = ConfigRoot.builder(store, split.build()).load()) {
            CommitId head = root.head().commit().id();
            assertThat(root.upgradeSchema("again").id()).isEqualTo(head);
        }
    }

    @Test
    void aMergeTakesEachRuleFromTheSideThatChangedIt() {
        create(version().bare().schema().rules());
        upgrade("main", version().bare().schema().unique(OWNER));
        upgrade("other", generated());

        merge();

        assertThat(stored().uniqueFields()).containsExactly(OWNER);
        assertAllEnforced();
    }

    @Test
    void twoDifferentChangesOfOneRuleConflict() {
        create(generated().rules());
        upgrade("main", version().rule(SIZE, "uint32 {lte: 7}").schema());
        upgrade("other", version().rule(SIZE).schema());

        assertThatThrownBy(this::merge)
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining(
                        "rule of changing.Room.size (ours (buf.validate.field).uint32 = {lte: 7}, theirs none)");
    }

    @Test
    void aNewReferenceConflictsWithSwitchingRulesOff() {
        create(generated().rules());
        upgrade("main", generated().rules(false));
        upgrade("other", generated().refersTo(OWNER, "/owners"));

        assertThatThrownBy(this::merge).hasMessageContaining("one side has switched them off");
    }

    @Test
    void rulesOfTheWrongShapeAreRefusedAllAtOnce() {
        Schema.Builder wrong = generated()
                .refersTo("changing.Room.height", "/owners")
                .refersTo("changing.Estate.rooms", "/owners")
                .refersTo(OWNER, "/rooms/*/owners")
                .refersTo("changing.Room.id", "/rooms/../owners")
                .unique("changing.Estate.extra")
                .unique("changing.Room.nothing")
                .realTime("changing.Estate.name")
                .unique("changing.Estate.name");

        assertThatThrownBy(wrong::build)
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContainingAll(
                        "Room.height: only strings, integers and enums",
                        "Estate.rooms: only strings, integers and enums",
                        "has a wildcard",
                        "/rooms/../owners is not the path of a container",
                        "Estate.extra: only a single scalar",
                        "Room.nothing: its unique is declared, but no field",
                        "Estate.name: a REAL_TIME field is never stored");
    }
}
