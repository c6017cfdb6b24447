package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Kind.GRPC;
import static io.revtree.scenarios.Door.Kind.STORE_SHELL;
import static io.revtree.scenarios.Door.Ref.TAG;
import static io.revtree.scenarios.Fault.EXISTS;
import static io.revtree.scenarios.Fault.FORBIDDEN;
import static io.revtree.scenarios.Fault.GONE;
import static io.revtree.scenarios.Fault.INVALID;
import static io.revtree.scenarios.Fault.NOT_FOUND;
import static io.revtree.scenarios.Fault.TOO_LARGE;
import static io.revtree.scenarios.Fault.UNKNOWN_TOKEN;
import static io.revtree.scenarios.Write.add;
import static io.revtree.scenarios.Write.merge;
import static io.revtree.scenarios.Write.patch;
import static io.revtree.scenarios.Write.remove;
import static io.revtree.scenarios.Write.replace;
import static io.revtree.scenarios.Write.revert;
import static io.revtree.scenarios.Write.undo;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Scenarios of faults and roles. */
class RefusalScenarioTest extends Scenarios {

    // Faults

    @Scenario
    void aMissingNodeOrRevisionIsNotFound() {
        assertRefused(NOT_FOUND, () -> door.get("/services/none"), "/services/none");
        assertRefused(NOT_FOUND, () -> door.keys("/services/none/ports", "main"), "/services/none");
        assertRefused(NOT_FOUND, () -> door.blame("/services/none", "main"), "/services/none");
        assertRefused(NOT_FOUND, () -> door.get("/servises/db"), "servises");
        assertRefused(NOT_FOUND, () -> door.watch("/servises/*", "main", 1), "servises");
        assertRefused(NOT_FOUND, () -> door.get(DB, "nowhere", 0), "nowhere");
        assertRefused(NOT_FOUND, () -> door.diff("nowhere", "main", "/"), "nowhere");
        assertRefused(NOT_FOUND, patch("/services/none", "{replicas: 1}"), "/services/none");
        assertRefused(NOT_FOUND, remove("/services/none"), "/services/none");
        assertRefused(NOT_FOUND, merge("nowhere"), "nowhere");
    }

    @Scenario
    void aKeyAgainstTheSchemaIsInvalid() {
        assertRefused(INVALID, () -> door.get(DB + "/ports/http"), "http");
        assertRefused(INVALID, patch(DB, "{id: other}"), DB);
        assertRefused(INVALID, replace(DB, "{id: other}"), DB);
        assertNothingIsCommitted();
    }

    @Scenario(notAt = GRPC, because = "a client of gRPC cannot encode a value against the schema")
    void aValueAgainstTheSchemaIsInvalid() {
        assertRefused(INVALID, patch(DB, "{replicsa: 1}"), "has no field replicsa");
        assertRefused(INVALID, patch(DB, "{replicas: many}"), "replicas", "many");
    }

    @Scenario
    void aKeyIsAddedOnceAndHasALimit() {
        assertRefused(EXISTS, add("/services", "{id: db}"), DB);
        assertRefused(TOO_LARGE, add("/services", "{id: " + "k".repeat(5_000) + "}"));
    }

    @Scenario
    void aPrunedRevisionIsGone() {
        commit(patch(DB, "{replicas: 3}"));
        commit(patch(DB, "{replicas: 4}"));
        commit(patch(DB, "{replicas: 5}"));
        stage.administer("prune", "--last", "1", "--grace", "0s");
        assertRefused(GONE, () -> door.get(DB, "main~2", 0), "pruned");
    }

    // Roles

    @Scenario(notAt = STORE_SHELL, because = "a store has no roles")
    void aReaderReadsAndChangesNothing() {
        Door reader = as("rita");
        assertThat(reader.get(WEB)).isEqualTo(json("{id: web, replicas: 2}"));
        assertThat(reader.log(WEB, "main")).containsExactly("admin: start");

        for (Write write : List.of(remove(WEB), remove(WEB).dryRun(), undo(WEB), revert("main"))) {
            assertRefused(FORBIDDEN, () -> reader.write(write), "role");
        }
        assertRefused(FORBIDDEN, () -> reader.setRef(TAG, "live", "main"), "role");
        assertNothingIsCommitted();
    }

    @Scenario(notAt = STORE_SHELL, because = "a store has no roles")
    void anUnknownTokenReadsNothing() {
        assertRefused(UNKNOWN_TOKEN, () -> as("stranger").get(WEB), "token");
    }
}
