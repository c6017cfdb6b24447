package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Kind.GRPC;
import static io.revtree.scenarios.Door.Kind.HTTP;
import static io.revtree.scenarios.Door.Kind.STORE_SHELL;
import static io.revtree.scenarios.Door.Ref.BRANCH;
import static io.revtree.scenarios.Fault.CONFLICT;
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

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Scenarios of edits, their outcomes, and taking them back. */
class EditingScenarioTest extends Scenarios {

    // Editing

    @Scenario
    void aChildIsAddedWithItsChildren() {
        commit(add("/services", "{id: cache, ports: [{number: 6379}]}"));
        commit(add("/notes", "{text: four}"));

        assertThat(door.get("/services/cache", "main", -1)).isEqualTo(json("{id: cache, ports: [{number: 6379}]}"));
        assertThat(door.get("/notes/3")).isEqualTo(json("{text: four}"));
    }

    @Scenario
    void aNodeIsReplacedOrCreatedWithEverythingBelowIt() {
        commit(replace(API, "{id: api, ports: [{number: 81}]}"));
        commit(replace("/services/cache", "{id: cache}"));

        assertThat(door.get(API, "main", -1)).isEqualTo(json("{id: api, ports: [{number: 81}]}"));
        assertThat(door.get("/services/cache")).isEqualTo(json("{id: cache}"));
    }

    @Scenario
    void aNodeIsRemovedWithEverythingBelowIt() {
        commit(remove(DB));
        assertThat(lastChanges())
                .containsExactly(
                        "- /services/db {\"id\":\"db\",\"replicas\":2}", "- /services/db/ports/5432 {\"number\":5432}");
    }

    @Scenario
    void allNodesThatMeetConditionsArePatchedOrRemovedInOneCommit() {
        commit(patch("/services/*", "{replicas: 77}").where("id~^(api|db)$"));
        assertThat(lastChanges()).hasSize(2).allMatch(line -> line.endsWith("-> 77"));

        commit(remove("/services/*").where("replicas>76").where("id!=api"));
        assertThat(lastChanges()).hasSize(2).allMatch(line -> line.startsWith("- /services/db"));
    }

    @Scenario
    void aPatchKeepsOtherFieldsAndChildrenAndReplacesAList() {
        commit(patch(API, "{replicas: 7, zones: [north]}"));
        assertThat(lastChanges())
                .containsExactly(
                        "~ /services/api replicas: 1 -> 7",
                        "~ /services/api zones: [\"east\",\"west\"] -> [\"north\"]");
    }

    @Scenario
    void aPatchOfAMapHasTheMeaningOfItsDoor() {
        commit(patch(API, "{labels: {site: Faro}}"));
        assertThat(field(API, "labels"))
                .isEqualTo(json(
                        switch (door.kind()) {
                            case HTTP -> "{rack: r1, site: Faro}";
                            case STORE_SHELL, SERVER_SHELL, GRPC -> "{site: Faro}";
                        }));
    }

    @Scenario
    void aPatchOfAMessageHasTheMeaningOfItsDoor() {
        commit(patch(API, "{limits: {cpu: 3}}"));
        assertThat(field(API, "limits"))
                .isEqualTo(json(
                        switch (door.kind()) {
                            case HTTP, GRPC -> "{cpu: 3, memory: 2}";
                            case STORE_SHELL, SERVER_SHELL -> "{cpu: 3}";
                        }));
    }

    @Scenario(notAt = GRPC, because = "protobuf sends neither null nor a plain 0; a patch of gRPC clears by its mask")
    void aPatchClearsWithNullAndWithZero() {
        commit(patch(API, "{replicas: 0, vendor: null}"));
        assertThat(lastChanges())
                .containsExactly(
                        "~ /services/api replicas: 1 -> unset", "~ /services/api vendor: \"Fjord Optics\" -> unset");
    }

    @Scenario
    @Tag("ci")
    void concurrentWritersOfOneFieldAllCommit() {
        List<CompletableFuture<List<String>>> writers = IntStream.range(1, 5)
                .mapToObj(writer -> inBackground(() -> IntStream.range(0, 4)
                        .mapToObj(turn -> commit(patch(WEB, "{replicas: " + (10 * writer + turn) + "}")))
                        .toList()))
                .toList();

        assertThat(writers.stream().flatMap(writer -> writer.join().stream())).doesNotHaveDuplicates();
        assertThat(door.log(WEB, "main")).hasSize(1 + 4 * 4);
        assertThat(field(WEB, "replicas").getAsInt()).isIn(13, 23, 33, 43);
    }

    // Outcomes

    @Scenario
    void aWriteWithoutAnEffectIsUnchanged() {
        door.setRef(BRANCH, "old", "main~1");
        for (Write write : List.of(
                patch(DB, "{replicas: 2}"),
                replace(WEB, "{id: web, replicas: 2}"),
                restore(DB, "main"),
                merge("old"),
                cherryPick("main"))) {
            assertThat(door.write(write)).as("%s", write).isEqualTo(Outcome.UNCHANGED);
        }
        assertNothingIsCommitted();
    }

    @Scenario
    void aDryRunShowsTheChangesAndCommitsNothing() {
        assertPreview(patch(DB, "{replicas: 3}")).containsExactly("~ /services/db replicas: 2 -> 3");
        assertPreview(add("/services", "{id: cache}")).containsExactly("+ /services/cache {\"id\":\"cache\"}");
        assertPreview(remove(WEB)).containsExactly("- /services/web {\"id\":\"web\",\"replicas\":2}");
        assertPreview(undo(WEB)).containsExactly("- /services/web {\"id\":\"web\",\"replicas\":2}");
        assertPreview(patch(DB, "{replicas: 2}")).isEmpty();
        assertNothingIsCommitted();
    }

    // Taking back

    @Scenario
    void aRestoreBringsBackOnePlace() {
        commit(remove(DB));
        commit(patch(WEB, "{replicas: 3}"));
        commit(restore(DB, "main~2"));
        assertThat(door.diff("main~3", "main", "/")).containsExactly("~ /services/web replicas: 2 -> 3");
    }

    @Scenario
    void aRevertTakesBackOneCommit() {
        String mistake = commit(patch(DB, "{replicas: 9}"));
        commit(patch(DB, "{vendor: Acme}"));
        commit(revert(mistake));
        assertThat(door.get(DB)).isEqualTo(json("{id: db, replicas: 2, vendor: Acme}"));
    }

    @Scenario
    void eachUndoGoesOneCommitFurtherBack() {
        commit(patch(DB, "{replicas: 3}"));
        commit(patch(DB, "{replicas: 4}"));
        commit(patch(WEB, "{replicas: 5}"));

        commit(undo(DB));
        assertThat(lastChanges()).containsExactly("~ /services/db replicas: 4 -> 3");
        commit(undo(DB).message("a message of her own"));
        assertThat(lastChanges()).containsExactly("~ /services/db replicas: 3 -> 2");
        commit(undo("/services"));
        assertThat(lastChanges()).containsExactly("~ /services/web replicas: 5 -> 2");
        commit(undo("/"));
        assertThat(door.keys("/services", "main")).isEmpty();
        assertRefused(CONFLICT, undo("/"), "nothing is left to undo");
    }
}
