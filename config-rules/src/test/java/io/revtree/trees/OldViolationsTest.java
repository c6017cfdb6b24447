package io.revtree.trees;

import static io.revtree.trees.Estates.PORT;
import static io.revtree.trees.Estates.brief;
import static io.revtree.trees.Estates.estate;
import static io.revtree.trees.Estates.port;
import static io.revtree.trees.Estates.refusal;
import static io.revtree.trees.Estates.violations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.NoTreeException;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.Violations;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.trees.estate.Estate;
import io.revtree.trees.estate.Link;
import io.revtree.trees.estate.Port;
import io.revtree.trees.estate.Profile;
import io.revtree.trees.estate.Site;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Violations that a tree already has, and the two ways by which it gets them. */
class OldViolationsTest {

    private static final Schema UNIQUE_NOTES = Schema.builder(Estate.getDefaultInstance())
            .unique("estate.Port.note")
            .build();

    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot root = ConfigRoot.create(store, estate());
    private final ConfigBranch ignoring = root.with(CommitOptions.standard().ignoreRules());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    @Test
    void aCommitThatIgnoresTheRulesSaysSoInItsFirstLine() {
        ignoring.with(CommitOptions.standard().message("Raise the speed\n\nfor a test"))
                .setField(PORT, "speed", 400);
        ignoring.transactVoid(edits -> edits.remove("/profiles/office"));

        assertThat(root.log().limit(2).map(commit -> commit.message()))
                .containsExactly(
                        "remove /profiles/office (rules ignored)", "Raise the speed (rules ignored)\n\nfor a test");
        assertThat(brief(violations(root.head())))
                .containsExactly(PORT + " speed=400 uint32.lte", PORT + " profile=\"office\" refers_to");
    }

    @Test
    void theChecksOfAProgramHoldAlsoIfRulesAreIgnored() {
        try (ConfigRoot checked = ConfigRoot.builder(store)
                .check((commit, out) -> out.add("/", "", "frozen", "no changes today"))
                .load()) {
            assertThat(refusal(() -> checked.remove("/profiles/office"))).hasSize(2);
            assertThat(brief(refusal(() ->
                            checked.with(CommitOptions.standard().ignoreRules()).remove("/profiles/office"))))
                    .containsExactly("/ =null frozen");
        }
    }

    @Test
    void anOldViolationExcusesOnlyTheSameValueAtTheSameNode() {
        ignoring.setField(PORT, "speed", 400);

        root.setField(PORT, "note", "still too fast");
        assertThat(brief(refusal(() -> root.setField(PORT, "speed", 300))))
                .containsExactly(PORT + " speed=300 uint32.lte");
        assertThat(refusal(() -> root.transactVoid(edits -> {
                    edits.setField(PORT, "speed", 100);
                    edits.add("/sites/a/ports", port("2").setSpeed(400).build());
                })))
                .hasSize(1);
    }

    @Test
    void anOldViolationSurvivesAShiftInAListAndAMove() {
        root.add("/sites/a/spares", port("s1").build());
        ignoring.add("/sites/a/spares", port("s2").setSpeed(400).addVlans(99).build());
        ignoring.setField(PORT, "speed", 400);

        root.remove("/sites/a/spares/0");
        root.setField("/sites/a/spares/0", "vlans", List.of(10, 99));
        root.move(PORT, "/sites/a/ports/one");
        root.move("/sites/a", "/sites/c");

        assertThat(violations(root.head())).hasSize(3);
        assertThat(refusal(() -> root.setField("/sites/c/spares/0", "vlans", List.of(99, 10, 99))))
                .hasSize(1);
    }

    @Test
    void anOldViolationDoesNotStopAMoveThatChangesItsNode() {
        ignoring.put(
                "/profiles/guest",
                Profile.newBuilder().setName("guest").setParent("none").build());
        ignoring.add("/links", Link.newBuilder().setFrom("a").setTo("none").build());

        root.move("/profiles/guest", "/profiles/visitor");
        root.move("/sites/a", "/sites/c");

        assertThat(violations(root.head())).hasSize(2);
    }

    @Test
    void anOldDuplicateDoesNotExcuseOneInAnotherContainer() {
        Port twin = port("2").setAddress("10.0.0.1").build();
        ignoring.add("/sites/a/ports", twin);
        root.add("/sites/b/ports", port("1").setAddress("10.0.0.1").build());

        assertThat(refusal(() -> root.transactVoid(edits -> {
                    edits.remove("/sites/a/ports/2");
                    edits.add("/sites/b/ports", twin);
                })))
                .hasSize(1);
    }

    @Test
    void aMergeDoesNotBringTheViolationsOfAnotherBranch() {
        root.branch("side", "main").with(CommitOptions.standard().ignoreRules()).setField(PORT, "speed", 400);

        assertThat(refusal(() -> root.merge("side"))).hasSize(1);
    }

    @Test
    void aNewRuleThatTheDataViolatesNeedsConsent() {
        ignoring.setField(PORT, "speed", 400);
        root.setField(PORT, "note", "x");
        root.add("/sites/a/ports", port("2").setNote("x").build());

        try (ConfigRoot newer = ConfigRoot.builder(store, UNIQUE_NOTES).load()) {
            assertThat(brief(refusal(() -> newer.upgradeSchema("Make notes unique"))))
                    .containsExactly(PORT + " note=\"x\" unique", "/sites/a/ports/2 note=\"x\" unique");
            assertThatThrownBy(() -> newer.upgradeSchema("")).hasMessageContaining("--keep-violations");
            newer.with(CommitOptions.standard().keepViolations()).upgradeSchema("Make notes unique");
        }

        // The program that does not know the rule is bound by it, but not blocked.
        root.setField(PORT, "address", "10.0.0.9");
        assertThat(refusal(
                        () -> root.add("/sites/a/ports", port("3").setNote("x").build())))
                .hasSize(1);
        assertThat(violations(root.head())).hasSize(3);
    }

    @Test
    void keepingViolationsAcceptsNoNewOne() {
        ConfigBranch keeping = root.with(CommitOptions.standard().keepViolations());

        assertThat(refusal(() -> keeping.setField(PORT, "speed", 400))).hasSize(1);
    }

    @Test
    void aFirstCommitWithViolationsCreatesNoTreeAndCountsThemAll() {
        Site.Builder site = Site.newBuilder().setName("a");
        for (int i = 0; i < Violations.LISTED_MAX + 5; i++) {
            site.addPorts(Port.newBuilder().setName("p" + i).setSpeed(400));
        }
        try (KvStore empty = KvStores.open("memory:")) {
            assertThatThrownBy(() -> ConfigRoot.create(
                            empty, Estate.newBuilder().addSites(site).build()))
                    .isInstanceOfSatisfying(RuleViolationException.class, refused -> {
                        assertThat(refused.violations()).hasSize(Violations.LISTED_MAX);
                        assertThat(refused.violationCount()).isEqualTo(Violations.LISTED_MAX + 5);
                    });
            assertThatThrownBy(() -> ConfigRoot.load(empty)).isInstanceOf(NoTreeException.class);
        }
    }
}
