package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Kind.STORE_SHELL;
import static io.revtree.scenarios.Fault.EXISTS;
import static io.revtree.scenarios.Fault.FORBIDDEN;
import static io.revtree.scenarios.Fault.INVALID;
import static io.revtree.scenarios.Fault.NOT_FOUND;
import static io.revtree.scenarios.Fault.REFUSED;
import static io.revtree.scenarios.Write.add;
import static io.revtree.scenarios.Write.cherryPick;
import static io.revtree.scenarios.Write.merge;
import static io.revtree.scenarios.Write.move;
import static io.revtree.scenarios.Write.patch;
import static io.revtree.scenarios.Write.remove;
import static io.revtree.scenarios.Write.replace;
import static io.revtree.scenarios.Write.restore;
import static io.revtree.scenarios.Write.revert;
import static io.revtree.scenarios.Write.undo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.revtree.ConfigRoot;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;

/** Scenarios of the rules in {@code ruled.proto}. */
class RulesScenarioTest extends Scenarios {

    private static final String GOLD = "/profiles/gold";
    private static final String VLAN_200 = "! /ports/b vlan = 200: must be less than or equal to 100 (uint32.lte)";
    private static final String VLAN_5000 = "! /ports/a vlan = 5000: must be less than or equal to 4094 (uint32.lte)";

    @Scenario
    void aValueThatBreaksARuleIsRefusedAndShown() {
        enterRules("anna");
        assertRefused(REFUSED, patch("/ports/a", "{vlan: 5000}")).containsExactly(VLAN_5000);
        assertPreview(patch("/ports/a", "{vlan: 5000}")).containsExactly("~ /ports/a vlan: 7 -> 5000", VLAN_5000);
        assertRefused(REFUSED, patch("/ports/b", "{address: '10.0.0.1'}"))
                .singleElement(STRING)
                .startsWith("! /ports/b address = \"10.0.0.1\": ")
                .endsWith("(unique)");
        assertNothingIsCommitted();
    }

    @Scenario
    void noWriteLeavesAReferenceDangling() {
        enterRules("anna");
        assertRefused(REFUSED, patch("/ports/a", "{profile: silver}"))
                .map(RulesScenarioTest::withoutMessage)
                .containsExactly("! /ports/a profile = \"silver\" (refers_to)");
        assertRefused(REFUSED, remove(GOLD))
                .map(RulesScenarioTest::withoutMessage)
                .containsExactly(
                        "! /ports/a profile = \"gold\" (refers_to)", "! /ports/b fallbacks[1] = \"gold\" (refers_to)");
        assertNothingIsCommitted();
    }

    @Scenario
    void referencesAreListedForANodeAndForAllBelowAPlace() {
        enterRules("rita");
        assertThat(door.references(GOLD, "main"))
                .containsExactly("/ports/a profile " + GOLD, "/ports/b fallbacks[1] " + GOLD);
        assertThat(door.references("/profiles", "main")).hasSize(4);
        assertThat(door.references("/profiles/spare", "main")).isEmpty();
        assertRefused(NOT_FOUND, () -> door.references("/profils", "main"), "profils");
    }

    @Scenario
    void aMoveChangesAKeyAndAllReferencesInOneCommit() {
        enterRules("anna");
        Write move = move(GOLD, "/profiles/top");
        commit(move.expect(changeId(move)));

        assertThat(door.get("/profiles/top")).isEqualTo(json("{id: top, rate: 100}"));
        assertThat(door.references("/profiles/top", "main"))
                .containsExactly("/ports/a profile /profiles/top", "/ports/b fallbacks[1] /profiles/top");
        assertThat(door.references(GOLD, "main~1")).hasSize(2);
        assertRefused(NOT_FOUND, move, GOLD);
        assertRefused(EXISTS, move("/profiles/top", "/profiles/basic"), "/profiles/basic");
        assertRefused(INVALID, move("/profiles/top", "/ports/top"));
    }

    @Scenario(notAt = STORE_SHELL, because = NO_CHECKS)
    void aMoveAlsoChangesAReferenceThatIsCommittedMeanwhile() {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        stage = STAGES.nextWithRules(program -> program.check((commit, violations) -> {
            if (isFirst.getAndSet(false)) {
                stage.storeShell("ben")
                        .run("add", "/ports", "id=c", "profile=gold")
                        .succeeds();
            }
        }));
        door = as("anna");

        commit(move(GOLD, "/profiles/top"));

        assertThat(field("/ports/c", "profile")).isEqualTo(json("top"));
    }

    @Scenario
    void aTreeWithoutRulesHasMovesButNoViolationsOrReferences() {
        commit(move(DB, "/services/sql"));
        assertThat(door.keys("/services/sql/ports", "main")).containsExactly("5432");
        assertThat(door.check("main")).isEmpty();
        assertThat(door.references(API, "main")).isEmpty();
    }

    @Scenario
    void anAdminIgnoresTheRulesAndACheckListsTheViolation() {
        enterRules("ada");
        commit(patch("/ports/a", "{vlan: 5000}").ignoreRules());

        assertThat(as("rita").check("main")).containsExactly(VLAN_5000);
        assertThat(door.check("main~1")).isEmpty();
        try (ConfigRoot root = stage.open()) {
            assertThat(root.head().commit().message()).containsIgnoringCase("ignored");
        }
        commit(patch("/ports/a", "{vlan: 7}"));
        for (Write write :
                List.of(revert("main"), undo("/ports/a"), restore("/ports/a", "main~1"), cherryPick("main~1"))) {
            assertRefused(REFUSED, write).containsExactly(VLAN_5000);
            assertPreview(write.ignoreRules()).containsExactly("~ /ports/a vlan: 7 -> 5000");
        }
    }

    @Scenario
    @Tag("ci")
    void aMergeOfTighterRulesKeepsViolationsOnlyOnRequest() {
        enterRules("ada");
        assertRefused(REFUSED, merge("strict"), "--keep-violations").containsExactly(VLAN_200);
        commit(merge("strict").keepViolations());
        assertThat(door.check("main")).containsExactly(VLAN_200);
    }

    @Scenario
    @Tag("ci")
    void aWriterNeitherTakesRulesBackNorBringsViolationsFromAnotherBranch() {
        enterRules("anna");
        assertThat(door.write(revert("strict").on("strict"))).isEqualTo(Outcome.UNCHANGED);

        for (Write write : List.of(merge("main"), cherryPick("main"), restore("/", "main"))) {
            assertRefused(REFUSED, write.on("strict")).containsExactly(VLAN_200);
        }
    }

    @Scenario(notAt = STORE_SHELL, because = "a store has no roles")
    void aWriterMayNeitherIgnoreRulesNorKeepViolations() {
        enterRules("anna");
        for (Write write : List.of(
                patch("/ports/a", "{vlan: 5000}"),
                add("/ports", "{id: c}"),
                replace("/ports/a", "{id: a}"),
                remove(GOLD),
                move(GOLD, "/profiles/top"),
                restore("/ports", "strict"),
                undo("/"),
                merge("strict"),
                revert("main"),
                cherryPick("strict"))) {
            assertRefused(FORBIDDEN, write.ignoreRules(), "ignoring the rules needs admin");
        }
        assertRefused(FORBIDDEN, remove(GOLD).ignoreRules().dryRun(), "ignoring the rules needs admin");
        assertRefused(FORBIDDEN, merge("strict").keepViolations(), "keeping violations needs admin");
        assertNothingIsCommitted();
    }

    /** Moves to the tree of {@code ruled.proto}. */
    private void enterRules(String caller) {
        stage = STAGES.nextWithRules(UnaryOperator.identity());
        door = as(caller);
    }

    private static String withoutMessage(String violation) {
        return violation.replaceFirst(": .* \\(", " (");
    }
}
