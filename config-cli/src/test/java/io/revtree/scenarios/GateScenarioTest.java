package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Kind.STORE_SHELL;
import static io.revtree.scenarios.Door.Ref.BRANCH;
import static io.revtree.scenarios.Fault.CONFLICT;
import static io.revtree.scenarios.Fault.REFUSED;
import static io.revtree.scenarios.Write.add;
import static io.revtree.scenarios.Write.cherryPick;
import static io.revtree.scenarios.Write.merge;
import static io.revtree.scenarios.Write.patch;
import static io.revtree.scenarios.Write.remove;
import static io.revtree.scenarios.Write.replace;
import static io.revtree.scenarios.Write.restore;
import static io.revtree.scenarios.Write.revert;
import static io.revtree.scenarios.Write.undo;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Scenarios of checks and change ids. */
class GateScenarioTest extends Scenarios {

    @Scenario(notAt = STORE_SHELL, because = NO_CHECKS)
    void aCommitIsRefusedWithAllItsViolations() {
        serveWithLimits();
        assertRefused(REFUSED, add("/services", "{id: cache, replicas: 11, ports: [{number: 7}]}"))
                .containsExactly(
                        "! /services/cache replicas: must be at most 10 (quota)",
                        "! /services/cache/ports/7: is reserved (ports)");
        assertNothingIsCommitted();
        commit(patch(DB, "{replicas: 10}"));
    }

    @Scenario(notAt = STORE_SHELL, because = NO_CHECKS)
    void aDryRunShowsItsViolationsAfterItsChanges() {
        serveWithLimits();
        assertPreview(patch(DB, "{replicas: 11}"))
                .containsExactly(
                        "~ /services/db replicas: 2 -> 11", "! /services/db replicas: must be at most 10 (quota)");
    }

    @Scenario(notAt = STORE_SHELL, because = NO_CHECKS)
    void everyKindOfWritePassesTheChecks() {
        serveWithLimits();
        stage.administer("set", DB, "replicas=11");
        stage.administer("set", DB, "replicas=2");
        stage.administer("branch", "lab");
        stage.administer("set", DB, "replicas=11", "--branch", "lab");

        for (Write write : List.of(merge("lab"), cherryPick("lab"), revert("main"), restore(DB, "lab"), undo(DB))) {
            assertRefused(REFUSED, write).containsExactly("! /services/db replicas: must be at most 10 (quota)");
        }
        assertThat(door.get(DB)).isEqualTo(json("{id: db, replicas: 2}"));
    }

    @Scenario(notAt = STORE_SHELL, because = NO_CHECKS)
    @Tag("ci")
    void aBranchWithChecksIsNotFastForwarded() {
        serveWithLimits();
        door.setRef(BRANCH, "lab", "main");
        String tried = commit(patch(DB, "{replicas: 3}").on("lab"));

        assertThat(commit(merge("lab").message("roll out"))).isNotEqualTo(tried);
        assertThat(door.refs(BRANCH)).containsEntry("main", "anna: roll out");
        assertThat(lastChanges()).containsExactly("~ /services/db replicas: 2 -> 3");
    }

    @Scenario
    void aChangeHasOneIdAtAllDoorsAndByAllWrites() {
        String id = changeId(patch(DB, "{replicas: 3}"));

        assertThat(id).matches("[0-9a-f]{64}");
        assertThat(stage.door(STORE_SHELL, "ben")
                        .write(patch(DB, "{replicas: 3}").dryRun())
                        .id())
                .isEqualTo(id);
        assertThat(changeId(replace(DB, "{id: db, replicas: 3, ports: [{number: 5432}]}")))
                .isEqualTo(id);
        assertThat(changeId(patch(DB, "{replicas: 4}"))).isNotEqualTo(id);

        door.setRef(BRANCH, "lab", "main");
        assertThat(changeId(patch(DB, "{replicas: 3}").on("lab"))).isNotEqualTo(id);
        commit(patch(DB, "{replicas: 3}").on("lab"));
        assertThat(changeId(merge("lab"))).isEqualTo(id);
    }

    @Scenario
    void anExpectedChangeLandsAfterCommitsElsewhere() {
        Write grow = patch(DB, "{replicas: 3}");
        String id = changeId(grow);
        as("ben").write(patch(WEB, "{replicas: 5}"));

        assertThat(changeId(grow)).isEqualTo(id);
        commit(grow.expect(id));
        assertThat(door.get(DB)).isEqualTo(json("{id: db, replicas: 3}"));
    }

    @Scenario
    void anUnexpectedChangeIsShownAndNotCommitted() {
        Write grow = patch(DB, "{replicas: 3}");
        String id = changeId(grow);
        as("ben").write(patch(DB, "{replicas: 5}"));

        assertRefused(CONFLICT, grow.expect(id), changeId(grow)).containsExactly("~ /services/db replicas: 5 -> 3");
        assertThat(door.get(DB)).isEqualTo(json("{id: db, replicas: 5}"));
    }

    @Scenario
    void everyKindOfWriteHoldsToItsExpectation() {
        door.setRef(BRANCH, "lab", "main");
        commit(patch(WEB, "{replicas: 4}").on("lab"));
        commit(patch(DB, "{replicas: 3}"));
        String other = changeId(remove(API));

        for (Write write : List.of(merge("lab"), cherryPick("lab"), revert("main"), restore(DB, "lab"), undo(DB))) {
            assertRefused(CONFLICT, write.expect(other), other).hasSize(1);
        }
        assertRefused(CONFLICT, patch(DB, "{replicas: 3}").expect(other), other).isEmpty();
        commit(undo(DB).expect(changeId(undo(DB))));
        commit(merge("lab").expect(changeId(merge("lab"))));
    }

    /** Moves to a tree whose server has a check: a service has at most 10 replicas, and no port below 10. */
    private void serveWithLimits() {
        stage = STAGES.next(program -> program.check((commit, violations) -> {
            for (ConfigChange change : commit.diff().changes()) {
                if (number(change.after(), "replicas") > 10) {
                    violations.add(change.path(), "replicas", "quota", "must be at most 10");
                }
                if (change.after() != null && change.path().matches(".*/ports/\\d")) {
                    violations.add(change.path(), "", "ports", "is reserved");
                }
            }
        }));
        door = as("anna");
    }

    private static int number(@Nullable Message node, String name) {
        FieldDescriptor field =
                node == null ? null : node.getDescriptorForType().findFieldByName(name);
        return node == null || field == null ? 0 : (int) node.getField(field);
    }
}
