package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Kind.GRPC;
import static io.revtree.scenarios.Door.Kind.HTTP;
import static io.revtree.scenarios.Door.Kind.STORE_SHELL;
import static io.revtree.scenarios.Door.Ref.BRANCH;
import static io.revtree.scenarios.Door.Ref.TAG;
import static io.revtree.scenarios.Fault.CONFLICT;
import static io.revtree.scenarios.Fault.EXISTS;
import static io.revtree.scenarios.Fault.FORBIDDEN;
import static io.revtree.scenarios.Fault.GONE;
import static io.revtree.scenarios.Fault.INVALID;
import static io.revtree.scenarios.Fault.NOT_FOUND;
import static io.revtree.scenarios.Fault.REFUSED;
import static io.revtree.scenarios.Fault.TOO_LARGE;
import static io.revtree.scenarios.Fault.UNKNOWN_TOKEN;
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
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ListAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The table of scenarios. Each runs at every {@link Door}, as anna, on a new copy of the tree in {@code start.yaml}.
 */
class ScenarioTest {

    private static final String API = "/services/api";
    private static final String DB = "/services/db";
    private static final String WEB = "/services/web";

    private static final String GOLD = "/profiles/gold";
    private static final String VLAN_200 = "! /ports/b vlan = 200: must be less than or equal to 100 (uint32.lte)";
    private static final String VLAN_5000 = "! /ports/a vlan = 5000: must be less than or equal to 4094 (uint32.lte)";

    private static final String NO_CHECKS = "the shell opens the store itself, without the checks of a program";

    @RegisterExtension
    private static final Stages STAGES = new Stages();

    private Stage stage;
    private Door door;

    // Reading

    @Scenario
    void aNodeIsReadToADepth() {
        assertThat(door.get("/", "main", 0)).isEqualTo(json("{name: shop}"));
        assertThat(door.get(DB, "main", 0)).isEqualTo(json("{id: db, replicas: 2}"));
        assertThat(door.get(DB, "main", 1)).isEqualTo(json("{id: db, replicas: 2, ports: [{number: 5432}]}"));
        assertThat(door.get("/notes/1")).isEqualTo(json("{text: two}"));
        assertThat(door.get("/", "main", 1).toString()).contains("Fjord Optics").doesNotContain("5432");
        assertThat(door.get("/", "main", -1).toString()).contains("Fjord Optics", "5432");
    }

    @Scenario
    void aRevisionIsABranchATagACommitOrAnAncestor() {
        String three = commit(patch(WEB, "{replicas: 3}"));
        door.setRef(TAG, "friday", "main");
        commit(patch(WEB, "{replicas: 4}"));

        assertThat(door.get(WEB, "main", 0)).isEqualTo(json("{id: web, replicas: 4}"));
        for (String revision : List.of("friday", "main~1", three, three.substring(0, 8))) {
            assertThat(door.get(WEB, revision, 0)).as(revision).isEqualTo(json("{id: web, replicas: 3}"));
        }
    }

    @Scenario
    void keysAreListedInTheirOrder() {
        assertThat(door.keys("/services", "main")).containsExactly("api", "db", "web");
        assertThat(door.keys(API + "/ports", "main")).containsExactly("80", "443", "8080");
        assertThat(door.keys("/notes", "main")).containsExactly("0", "1", "2");
        assertThat(door.keys(WEB + "/ports", "main")).isEmpty();
        assertThat(door.keys("/services", "main~1")).isEmpty();
    }

    @Scenario
    void allPagesOfAListShowOneState() {
        Iterator<String> keys = door.keys("/services", "main").iterator();
        assertThat(keys.next()).isEqualTo("api");
        commit(remove(WEB));
        assertThat(keys).toIterable().containsExactly("db", "web");
    }

    @Scenario
    void oddKeysSurvivePathsAndPages() {
        commit(add("/services", "{id: 'b/c,d%'}"));
        commit(add("/services", "{id: 'e&f=ä+'}"));

        assertThat(door.keys("/services", "main")).containsExactly("api", "b%2Fc%2Cd%25", "db", "e&f=ä+", "web");
        assertThat(door.get("/services/b%2Fc%2Cd%25")).isEqualTo(json("{id: 'b/c,d%'}"));
        assertThat(find()).containsExactly(API, "/services/b%2Fc%2Cd%25", DB, "/services/e&f=ä+", WEB);
    }

    // Searching

    @Scenario
    void aSearchSelectsByPatternAndByAllValues() {
        assertThat(find()).containsExactly(API, DB, WEB);
        assertThat(find("replicas=2")).containsExactly(DB, WEB);
        assertThat(find("replicas=2", "id=web")).containsExactly(WEB);
        assertThat(find("replicas=9")).isEmpty();
        assertThat(door.find("/**", "main", "label=http")).containsExactly(API + "/ports/80");
        assertThat(door.find("/services/*", "main~1")).isEmpty();
    }

    @Scenario
    void aSearchReadsAValueByTheTypeOfItsField() {
        for (String value : List.of(
                "enabled=true",
                "mode=ACTIVE",
                "vendor=Fjord Optics",
                "limits.cpu=1",
                "limits={\"cpu\":1,\"memory\":2}",
                "labels.site=Porto",
                "zones=[\"east\",\"west\"]",
                "values.retries=3")) {
            assertThat(find(value)).as(value).containsExactly(API);
        }
        assertThat(find("enabled=false")).containsExactly(DB, WEB);
        assertThat(find("limits=null")).containsExactly(DB, WEB);
    }

    @Scenario
    void aSearchTakesNoOtherWordForFalse() {
        for (String word : List.of("True", "1", "yes")) {
            assertRefused(INVALID, () -> find("enabled=" + word), "enabled");
        }
    }

    @Scenario
    void aSearchThatIsNotUnderstoodIsRefused() {
        assertRefused(INVALID, () -> find("enabeld=true"), "has no field enabeld", "enabled");
        assertRefused(INVALID, () -> find("replicas=one"), "replicas", "one");
        assertRefused(INVALID, () -> find("replicas!=1"), "replicas!");
        assertRefused(INVALID, () -> find("replicas = 1"), "replicas");
        assertRefused(INVALID, () -> find("mode=active"), "did you mean ACTIVE?");
        assertRefused(INVALID, () -> find("mode=off"), "ACTIVE", "STANDBY");
        assertRefused(NOT_FOUND, () -> door.find("/servises/*", "main"), "servises");
    }

    // History

    @Scenario
    void theLogHasTheCommitsThatChangedAPlace() {
        commit(patch(DB, "{replicas: 3}").message("grow"));
        commit(patch(WEB, "{replicas: 1}").message("elsewhere"));
        as("ben").write(remove(DB + "/ports/5432").message("close"));

        assertThat(door.log(DB, "main")).containsExactly("ben: close", "anna: grow", "admin: start");
        assertThat(door.log(DB, "main~1")).containsExactly("anna: grow", "admin: start");
    }

    @Scenario
    void theLogIsFilteredByAuthorAndTimeOnAllItsPages() {
        for (int n = 1; n <= 5; n++) {
            commit(patch(DB, "{replicas: " + 10 * n + "}").message("grow " + n));
            as("ben")
                    .write(patch(n % 2 == 0 ? DB : WEB, "{replicas: " + (10 * n + 1) + "}")
                            .message("tune " + n));
        }
        String second;
        String fourth;
        try (ConfigRoot root = stage.open()) {
            second = root.at("main~7").commit().time().toString();
            fourth = root.at("main~3").commit().time().toString();
        }

        assertThat(door.log(DB, "main", Map.of("author", "BE", "since", "1h")))
                .containsExactly("ben: tune 4", "ben: tune 2");
        assertThat(door.log(DB, "main", Map.of("author", "^anna$", "since", second, "until", fourth)))
                .containsExactly("anna: grow 4", "anna: grow 3", "anna: grow 2");
        assertThat(door.log("/", "main", Map.of("until", "2001-01-31"))).isEmpty();
        assertRefused(Fault.MALFORMED, () -> door.log(DB, "main", Map.of("since", "yesterday")), "yesterday", "30d");
        assertRefused(Fault.MALFORMED, () -> door.log(DB, "main", Map.of("since", "1d", "until", "7d")), "swap");
    }

    @Scenario
    void aDiffHasEachKindOfChange() {
        commit(patch(API, "{replicas: 5, limits: {cpu: 4, memory: 2}}"));
        commit(add("/services", "{id: cache}"));
        commit(remove(WEB));
        commit(remove("/notes/0"));

        assertThat(door.diff("main~4", "main", "/"))
                .containsExactly(
                        "~ /notes: [{\"text\":\"one\"},{\"text\":\"two\"},{\"text\":\"three\"}]"
                                + " -> [{\"text\":\"two\"},{\"text\":\"three\"}]",
                        "~ /services/api replicas: 1 -> 5",
                        "~ /services/api limits.cpu: 1 -> 4",
                        "+ /services/cache {\"id\":\"cache\"}",
                        "- /services/web {\"id\":\"web\",\"replicas\":2}");
        assertThat(door.diff("main", "main~4", WEB)).containsExactly("+ /services/web {\"id\":\"web\",\"replicas\":2}");
        assertThat(door.diff("main~4", "main", DB)).isEmpty();
    }

    @Scenario
    void blameNamesTheCommitOfEachField() {
        commit(patch(DB, "{replicas: 3}").message("grow"));
        as("ben").write(patch(DB, "{vendor: Acme}").message("buy"));

        assertThat(door.blame(DB, "main"))
                .containsOnly(
                        entry("id", "admin: start"), entry("replicas", "anna: grow"), entry("vendor", "ben: buy"));
        assertThat(door.blame(DB, "main~2"))
                .containsOnly(entry("id", "admin: start"), entry("replicas", "admin: start"));
    }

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

    // Watching

    @Scenario
    void aWatchGetsEarlierAndLaterChangesThatMatch() {
        String seen = commit(patch(DB, "{replicas: 3}"));
        commit(add("/services", "{id: cache}"));
        CompletableFuture<List<String>> events = inBackground(() -> door.watch("/services/*", seen, 3));
        commit(patch("/", "{name: mall}"));
        as("ben").write(patch(API, "{replicas: 2}"));
        commit(remove(DB));

        assertThat(events.join())
                .containsExactly("anna: ADD /services/cache", "ben: UPDATE /services/api", "anna: REMOVE /services/db");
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

    // The gate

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

    // The words of the table

    // Rules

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
                .map(ScenarioTest::withoutMessage)
                .containsExactly("! /ports/a profile = \"silver\" (refers_to)");
        assertRefused(REFUSED, remove(GOLD))
                .map(ScenarioTest::withoutMessage)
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
    void aMergeOfTighterRulesKeepsViolationsOnlyOnRequest() {
        enterRules("ada");
        assertRefused(REFUSED, merge("strict"), "--keep-violations").containsExactly(VLAN_200);
        commit(merge("strict").keepViolations());
        assertThat(door.check("main")).containsExactly(VLAN_200);
    }

    @Scenario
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

    @BeforeEach
    void enter(Door.Kind kind) {
        stage = STAGES.next(UnaryOperator.identity());
        door = stage.door(kind, "anna");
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

    /** Moves to the tree of {@code ruled.proto}. */
    private void enterRules(String caller) {
        stage = STAGES.nextWithRules(UnaryOperator.identity());
        door = as(caller);
    }

    private static String withoutMessage(String violation) {
        return violation.replaceFirst(": .* \\(", " (");
    }

    private static int number(@Nullable Message node, String name) {
        FieldDescriptor field =
                node == null ? null : node.getDescriptorForType().findFieldByName(name);
        return node == null || field == null ? 0 : (int) node.getField(field);
    }

    private Door as(String caller) {
        return stage.door(door.kind(), caller);
    }

    /** Makes a commit, and returns its id. */
    private String commit(Write write) {
        Outcome outcome = door.write(write);
        assertThat(outcome.kind()).as("%s", write).isEqualTo(Outcome.Kind.COMMITTED);
        assertThat(outcome.id()).matches("[0-9a-f]{64}");
        return outcome.id();
    }

    /** Gives main and the branch lab a conflict about a field of db, and one about the existence of web. */
    private void diverge() {
        door.setRef(BRANCH, "lab", "main");
        commit(patch(DB, "{replicas: 3}"));
        commit(patch(WEB, "{replicas: 5}"));
        commit(patch(DB, "{replicas: 4}").on("lab"));
        commit(remove(WEB).on("lab"));
    }

    private String changeId(Write write) {
        return door.write(write.dryRun()).id();
    }

    private List<String> find(String... values) {
        return door.find("/services/*", "main", values);
    }

    private JsonElement field(String path, String name) {
        return door.get(path).getAsJsonObject().get(name);
    }

    private List<String> lastChanges() {
        return door.diff("main~1", "main", "/");
    }

    private void assertNothingIsCommitted() {
        assertThat(door.refs(BRANCH)).containsEntry("main", "admin: start");
    }

    /** Makes a dry run, and returns an assertion about its lines. */
    private ListAssert<String> assertPreview(Write write) {
        Outcome outcome = door.write(write.dryRun());
        assertThat(outcome.kind()).isEqualTo(Outcome.Kind.PREVIEWED);
        return assertThat(outcome.lines());
    }

    private ListAssert<String> assertRefused(Fault fault, Write write, String... words) {
        return assertRefused(fault, () -> door.write(write), words);
    }

    /** Checks the signal of a fault and some words of its message, and returns an assertion about its lines. */
    private ListAssert<String> assertRefused(Fault fault, ThrowingCallable request, String... words) {
        Refusal refusal = catchThrowableOfType(Refusal.class, request);
        assertThat(refusal).as("%s with %s", fault, List.of(words)).isNotNull();
        assertThat(refusal.signal).as(refusal.getMessage()).isEqualTo(fault.signalAt(door.kind()));
        List.of(words).forEach(word -> assertThat(refusal.getMessage()).contains(word));
        return assertThat(refusal.lines);
    }

    private static JsonElement json(String text) {
        return JsonParser.parseString(text);
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, work -> new Thread(work).start());
    }
}
