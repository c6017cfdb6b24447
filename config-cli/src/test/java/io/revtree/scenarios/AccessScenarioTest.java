package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Kind.STORE_SHELL;
import static io.revtree.scenarios.Door.Ref.BRANCH;
import static io.revtree.scenarios.Door.Ref.TAG;
import static io.revtree.scenarios.Fault.FORBIDDEN;
import static io.revtree.scenarios.Write.merge;
import static io.revtree.scenarios.Write.patch;
import static io.revtree.scenarios.Write.remove;
import static io.revtree.scenarios.Write.replace;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** Tests that rights by path hold alike at all doors of a server. By default, anna has the service api and ben has everything. */
class AccessScenarioTest extends Scenarios {

    private static final String IS_ADMIN = "the holder of a store is an admin";
    private static final Grant ALL = Grant.writing("/**");

    private record Policy(Map<String, Grant> byCaller, List<Protection> protections) implements AccessPolicy {

        Policy(Map<String, Grant> byCaller) {
            this(byCaller, List.of());
        }

        @Override
        public List<Grant> grants(Identity caller) {
            return byCaller.containsKey(caller.name()) ? List.of(byCaller.get(caller.name())) : List.of();
        }
    }

    @Override
    @BeforeEach
    void enter(Door.Kind kind) {
        stage = STAGES.next(settings -> settings);
        stage.access(new Policy(Map.of("anna", Grant.writing(API + "/**"), "ben", ALL)));
        door = stage.door(kind, "anna");
    }

    @Scenario(notAt = STORE_SHELL, because = IS_ADMIN)
    void hiddenNodesDoNotExist() {
        as("ben").write(patch(DB, "{replicas: 5}").message("hidden"));
        as("ben").write(patch(API, "{replicas: 5}").message("shown"));

        assertThat(door.get("/")).isEqualTo(json("{}"));
        assertThat(door.keys("/services", "main")).containsExactly("api");
        assertThat(find("replicas=5")).containsExactly(API);
        assertThat(door.log("/", "main")).containsExactly("ben: shown", "admin: ");
        assertThat(door.diff("main~2", "main", "/")).singleElement().asString().contains(API);
        assertThat(door.blame(API, "main")).containsEntry("replicas", "ben: shown");
        assertRefused(FORBIDDEN, () -> door.get(DB), "anna may not read " + DB);
        assertRefused(FORBIDDEN, () -> door.get("/services/absent"), "anna may not read /services/absent");
    }

    @Scenario(notAt = STORE_SHELL, because = IS_ADMIN)
    void aWriteIsJudgedByItsChangeAndAReplacementKeepsTheRest() {
        stage.administer("branch", "lab");
        as("ben").write(patch(DB, "{replicas: 5}").on("lab"));

        assertRefused(FORBIDDEN, remove(DB), "anna may not");
        assertRefused(FORBIDDEN, merge("lab"), "a part of the tree that it may not read");
        commit(replace("/", "{services: [{id: api, replicas: 3}]}"));

        assertThat(as("ben").keys("/services", "main")).containsExactly("api", "db", "web");
        assertThat(as("ben").get("/")).isEqualTo(json("{name: shop}"));
    }

    @Scenario(notAt = STORE_SHELL, because = IS_ADMIN)
    void aCallerWithoutARuleGetsNothingAndARoleIsACeiling() {
        assertRefused(FORBIDDEN, () -> as("rita").refs(BRANCH), "no rule grants rita anything");

        stage.access(new Policy(Map.of("rita", ALL)));

        assertThat(as("rita").get("/")).isEqualTo(json("{name: shop}"));
        assertRefused(FORBIDDEN, () -> as("rita").write(remove(DB)), "rita has the role read");
    }

    @Scenario(notAt = STORE_SHELL, because = IS_ADMIN)
    @Tag("ci")
    void tagsThatExistAndNamedBranchesAreForAdmins() {
        Grant team = new Grant(List.of(), List.of("/**"), List.of(), List.of(), List.of("main", "live", "team/*"));
        stage.access(new Policy(Map.of("anna", team), List.of(new Protection("live", List.of("/**"), 1))));

        door.setRef(TAG, "team/v1", "main");
        door.setRef(BRANCH, "team/lab", "main");

        assertRefused(FORBIDDEN, () -> door.setRef(TAG, "team/v1", "main~1"), "only admins may move a tag");
        assertRefused(FORBIDDEN, () -> door.deleteRef(TAG, "team/v1"), "only admins may delete a tag");
        assertRefused(FORBIDDEN, () -> door.setRef(TAG, "team/lab", "main"), "name");
        assertRefused(FORBIDDEN, () -> door.setRef(BRANCH, "team/v1", "main"), "name");
        assertRefused(FORBIDDEN, () -> door.setRef(BRANCH, "live", "main"), "only admins");
        assertRefused(FORBIDDEN, () -> door.setRef(BRANCH, "other", "main"), "anna may not create");
        door.deleteRef(BRANCH, "team/lab");
        as("ada").deleteRef(TAG, "team/v1");
        as("ada").setRef(BRANCH, "live", "main");
    }

    @Scenario(notAt = STORE_SHELL, because = IS_ADMIN)
    void onlyAnAdminsOverridePassesAProtectionAndTheMessageSaysSo() {
        stage.access(new Policy(Map.of("anna", ALL), List.of(new Protection("main", List.of(DB + "/**"), 1))));
        Write scale = patch(DB, "{replicas: 9}").message("scale");

        assertRefused(FORBIDDEN, scale, DB + " is protected");
        assertRefused(FORBIDDEN, scale.override(), "only admins may override");
        assertRefused(FORBIDDEN, () -> as("ada").write(scale), DB + " is protected");
        assertNothingIsCommitted();
        as("ada").write(scale.override());
        commit(patch(WEB, "{replicas: 9}"));

        assertThat(door.log(DB, "main").get(0)).startsWith("ada: scale").contains("protection overridden");
    }

    @Scenario(notAt = STORE_SHELL, because = IS_ADMIN)
    void secretsAreRevealedByPath(Door.Kind kind) {
        Grant first = new Grant(List.of("/**"), List.of(), List.of("/devices/olt-01/**"), List.of(), List.of());
        Stage vault = STAGES.nextWithSecrets();
        vault.access(new Policy(Map.of("rita", first, "ben", ALL)));
        vault.door(kind, "ben").write(patch("/devices/olt-02", "{password: swordfish}"));
        Door rita = vault.door(kind, "rita");

        assertThat(rita.reveal("/devices/olt-01").node().toString()).contains("hunter2");
        assertRefused(FORBIDDEN, () -> rita.reveal("/devices/olt-02"), "reveal the secrets of /devices/olt-02");
        assertRefused(FORBIDDEN, () -> vault.door(kind, "ben").reveal("/devices/olt-01"), "ben may not reveal");
        if (rita instanceof ShellDoor shell) {
            assertThat(shell.shell().run("get", "/devices", "--reveal").out())
                    .contains("hunter2", "olt-02")
                    .doesNotContain("swordfish");
        }
    }

    @Scenario(notAt = STORE_SHELL, because = IS_ADMIN)
    void aWatchHasTheChangesThatThePolicyInForceShows() {
        String start = commit(patch(API, "{replicas: 4}"));
        as("ben").write(patch(DB, "{replicas: 5}"));
        as("ben").write(patch(API, "{replicas: 5}"));

        assertThat(door.watch("/services/*", start, 1)).containsExactly("ben: UPDATE " + API);
        assertRefused(FORBIDDEN, () -> door.watch(DB, start, 1), "anna may not read " + DB);

        stage.access(new Policy(Map.of("anna", Grant.reading(DB))));

        assertThat(door.watch("/services/*", start, 1)).containsExactly("ben: UPDATE " + DB);
    }
}
