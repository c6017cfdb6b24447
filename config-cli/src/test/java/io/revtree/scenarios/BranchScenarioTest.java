package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Kind.GRPC;
import static io.revtree.scenarios.Door.Kind.HTTP;
import static io.revtree.scenarios.Door.Ref.BRANCH;
import static io.revtree.scenarios.Door.Ref.TAG;
import static io.revtree.scenarios.Fault.CONFLICT;
import static io.revtree.scenarios.Fault.INVALID;
import static io.revtree.scenarios.Fault.NOT_FOUND;
import static io.revtree.scenarios.Write.cherryPick;
import static io.revtree.scenarios.Write.merge;
import static io.revtree.scenarios.Write.patch;
import static io.revtree.scenarios.Write.remove;
import static io.revtree.scenarios.Write.replace;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Scenarios of tags, branches, merges and the schemas of branches. */
class BranchScenarioTest extends Scenarios {

    // Tags, branches and merges

    @Scenario
    void aTagIsSetMovedAndDeleted() {
        door.setRef(TAG, "live", "main");
        commit(patch(DB, "{replicas: 3}").message("grow"));
        assertThat(door.refs(TAG)).containsOnly(entry("live", "admin: start"));
        door.setRef(TAG, "live", "main");
        assertThat(door.refs(TAG)).containsOnly(entry("live", "anna: grow"));
        door.deleteRef(TAG, "live");
        assertThat(door.refs(TAG)).isEmpty();
        assertRefused(NOT_FOUND, () -> door.deleteRef(TAG, "live"), "live");
    }

    @Scenario
    void aBranchHasItsOwnCommitsUntilItIsDeleted() {
        door.setRef(BRANCH, "lab", "main");
        commit(patch(DB, "{replicas: 3}").on("lab").message("try"));

        assertThat(door.refs(BRANCH)).containsOnly(entry("main", "admin: start"), entry("lab", "anna: try"));
        assertThat(door.diff("main", "lab", "/")).containsExactly("~ /services/db replicas: 2 -> 3");
        door.deleteRef(BRANCH, "lab");
        assertThat(door.refs(BRANCH)).containsOnlyKeys("main");
        assertRefused(NOT_FOUND, remove(DB).on("lab"), "lab");
    }

    @Scenario
    void aBranchIsCreatedOnce() {
        door.setRef(BRANCH, "lab", "main");
        assertRefused(INVALID, () -> door.setRef(BRANCH, "lab", "main~1"), "lab");
    }

    @Scenario(
            notAt = {HTTP, GRPC},
            because = "clients of release 0.2 can give a tag and a branch one name")
    void aTagAndABranchCannotShareAName() {
        door.setRef(TAG, "live", "main");
        assertRefused(INVALID, () -> door.setRef(BRANCH, "live", "main"), "is a tag");
        assertRefused(INVALID, () -> door.setRef(TAG, "main", "main"), "is a branch");
    }

    @Scenario
    void aMergeIntoAnAncestorIsAFastForward() {
        door.setRef(BRANCH, "lab", "main");
        String tried = commit(patch(DB, "{replicas: 3}").on("lab"));
        assertThat(commit(merge("lab"))).isEqualTo(tried);
    }

    @Scenario
    void aMergeJoinsTheFieldsOfBothSides() {
        door.setRef(BRANCH, "lab", "main");
        commit(patch(DB, "{replicas: 3}").on("lab"));
        commit(patch(DB, "{vendor: Acme}"));

        assertPreview(merge("lab")).containsExactly("~ /services/db replicas: 2 -> 3");
        commit(merge("lab").message("roll out"));
        assertThat(door.get(DB)).isEqualTo(json("{id: db, replicas: 3, vendor: Acme}"));
        assertThat(door.refs(BRANCH)).containsEntry("main", "anna: roll out");
    }

    @Scenario
    void aCherryPickTakesOneCommit() {
        door.setRef(BRANCH, "lab", "main");
        commit(patch(DB, "{replicas: 3}").on("lab"));
        commit(patch(WEB, "{replicas: 4}").on("lab"));
        commit(cherryPick("lab"));
        assertThat(lastChanges()).containsExactly("~ /services/web replicas: 2 -> 4");
    }

    @Scenario
    void conflictsComeWithTheValuesOfAllSides() {
        diverge();
        List<String> conflicts = List.of(
                "! /services/db replicas: base 2, ours 3, theirs 4",
                "! /services/web: base {\"id\":\"web\",\"replicas\":2}, ours {\"id\":\"web\",\"replicas\":5}, theirs absent");

        assertRefused(CONFLICT, merge("lab")).isEqualTo(conflicts);
        assertPreview(merge("lab")).isEqualTo(conflicts);
        assertRefused(CONFLICT, cherryPick("lab~1")).containsExactly(conflicts.get(0));
        assertRefused(CONFLICT, merge("lab").take("ours:" + DB)).containsExactly(conflicts.get(1));
    }

    @Scenario
    void theChoiceWithTheLongestPathDecidesAConflict() {
        diverge();
        assertRefused(INVALID, merge("lab").take("ours").take("theirs:" + API), API);
        commit(merge("lab").take("ours").take("theirs:" + DB));
        assertThat(lastChanges()).containsExactly("~ /services/db replicas: 3 -> 4");
    }

    @Scenario
    void deepMergesHaveConflictsAtLeavesWhichAreDecidedOneByOne() {
        stage.administer("schema", "--deep-merge");
        commit(replace(DB, "{id: db, labels: {rack: r1}, values: {env: [{name: a, value: x}, {name: b, value: x}]}}"));
        door.setRef(BRANCH, "lab", "main");
        commit(replace(DB, "{id: db, labels: {rack: r2}, values: {env: [{name: a, value: y}, {name: b, value: x}]}}"));
        commit(replace(DB, "{id: db, labels: {rack: r3}, values: {env: [{name: a, value: z}, {name: b, value: w}]}}")
                .on("lab"));

        assertRefused(CONFLICT, merge("lab"))
                .containsExactly(
                        "! /services/db labels[\"rack\"]: base \"r1\", ours \"r2\", theirs \"r3\"",
                        "! /services/db values.env[0].value: base \"x\", ours \"y\", theirs \"z\"");
        assertRefused(
                INVALID, merge("lab").take("ours").take("theirs:" + DB + " values.env[1]"), "values.env[0].value");
        commit(merge("lab").take("theirs:" + DB + " labels[\"rack\"]").take("ours:" + DB + " values.env[0]"));
        assertThat(door.get(DB))
                .isEqualTo(json(
                        "{id: db, labels: {rack: r3}, values: {env: [{name: a, value: y}, {name: b, value: w}]}}"));
    }

    @Scenario
    void eachOfManyConflictsInOneNodeHasItsValues() {
        stage.administer("schema", "--deep-merge");
        door.setRef(BRANCH, "lab", "main");
        for (String branch : List.of("main", "lab")) {
            String labels = IntStream.range(10, 22)
                    .mapToObj(i -> "k" + i + ": " + branch)
                    .collect(Collectors.joining(", "));
            commit(replace(DB, "{id: db, labels: {" + labels + "}}").on(branch));
        }

        assertPreview(merge("lab"))
                .contains("! /services/db labels[\"k21\"]: base unset, ours \"main\", theirs \"lab\"");
    }

    // Schemas

    @Scenario
    void aNewerSchemaHoldsAtOnce() {
        assertRefused(INVALID, () -> find("owner=ops"), "has no field owner");
        stage.addField("main", "string owner = 20;");
        commit(patch(DB, "{owner: ops}"));

        assertThat(door.get(DB)).isEqualTo(json("{id: db, replicas: 2, owner: ops}"));
        assertThat(find("owner=ops")).containsExactly(DB);
        assertThat(lastChanges()).containsExactly("~ /services/db owner: unset -> \"ops\"");
    }

    @Scenario
    void eachBranchIsReadAndEditedByItsOwnSchema() {
        door.setRef(BRANCH, "lab", "main");
        stage.addField("lab", "string owner = 20;");
        commit(patch(DB, "{owner: ops}").on("lab"));

        assertThat(door.find("/services/*", "lab", "owner=ops")).containsExactly(DB);
        assertRefused(INVALID, () -> find("owner=ops"), "has no field owner");
        commit(merge("lab"));
        assertThat(door.get(DB)).isEqualTo(json("{id: db, replicas: 2, owner: ops}"));
    }

    /** Gives main and the branch lab a conflict about a field of db, and one about the existence of web. */
    private void diverge() {
        door.setRef(BRANCH, "lab", "main");
        commit(patch(DB, "{replicas: 3}"));
        commit(patch(WEB, "{replicas: 5}"));
        commit(patch(DB, "{replicas: 4}").on("lab"));
        commit(remove(WEB).on("lab"));
    }
}
