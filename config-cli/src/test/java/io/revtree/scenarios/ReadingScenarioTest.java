package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Ref.TAG;
import static io.revtree.scenarios.Fault.INVALID;
import static io.revtree.scenarios.Fault.NOT_FOUND;
import static io.revtree.scenarios.Write.add;
import static io.revtree.scenarios.Write.patch;
import static io.revtree.scenarios.Write.remove;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/** Scenarios of reads, searches, history and watches. */
class ReadingScenarioTest extends Scenarios {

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
        assertRefused(INVALID, () -> find("replicas>one"), "replicas", "one");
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
    @Tag("ci")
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
}
