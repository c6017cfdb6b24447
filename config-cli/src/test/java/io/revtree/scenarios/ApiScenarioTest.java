package io.revtree.scenarios;

import static io.revtree.scenarios.Answers.list;
import static io.revtree.scenarios.Answers.text;
import static io.revtree.scenarios.Door.Kind.SERVER_SHELL;
import static io.revtree.scenarios.Door.Kind.STORE_SHELL;
import static io.revtree.scenarios.Door.Ref.BRANCH;
import static io.revtree.scenarios.Door.Ref.TAG;
import static io.revtree.scenarios.Fault.CONFLICT;
import static io.revtree.scenarios.Fault.FORBIDDEN;
import static io.revtree.scenarios.Fault.INVALID;
import static io.revtree.scenarios.Write.patch;
import static io.revtree.scenarios.Write.remove;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Scenarios of requests that HTTP and gRPC have alike, and the shell in another form. */
class ApiScenarioTest extends Scenarios {

    private static final String API_ONLY = "the shell sends this request only as a part of its commands";
    private static final String WEB_FILE = "{path: '/services/web', value: {id: web, replicas: 9}}";

    private JsonObject ask(String rpc, String route, String parameters) {
        return ((ApiDoor) door).ask(rpc, route, parameters);
    }

    private JsonObject send(String rpc, String files, String parameters) {
        JsonElement folder = json("{name: config, patterns: ['/services/*'], files: [" + files + "]}");
        return ((ApiDoor) door).sendFolder(rpc, folder.getAsJsonObject(), "app.Service", parameters);
    }

    @Scenario(
            notAt = {STORE_SHELL, SERVER_SHELL},
            because = API_ONLY)
    void aPlanNeverCommitsAndItsChangeLandsOnce() {
        JsonObject plan = send("Plan", WEB_FILE, "{exact: true, dry_run: false}");

        assertNothingIsCommitted();
        assertThat(text(plan, "outcome")).isEqualToIgnoringCase("previewed");
        assertThat(Answers.lines(plan)).containsExactly("~ /services/web replicas: 2 -> 9");
        assertThat(plan.get("removals")).isEqualTo(json("['/services/api', '/services/db']"));
        assertThat(text(plan, "removal_count")).isEqualTo("2");

        String planned = "{exact: true, planned_at: 0, message: files, expect: '" + text(plan, "change_id") + "'}";
        assertRefused(CONFLICT, () -> send("Apply", WEB_FILE.replace("9", "10"), planned));
        String commit = text(send("Apply", WEB_FILE, planned), "id");

        assertThat(door.log(WEB, commit)).startsWith("anna: files").isEqualTo(door.log(WEB, "main"));
        assertThat(text(send("Apply", WEB_FILE, planned), "already_applied")).isEqualTo(commit);
    }

    @Scenario(
            notAt = {STORE_SHELL, SERVER_SHELL},
            because = API_ONLY)
    void anExportIsTheBaseThatTellsDriftFromEdits() {
        String exported = commit(patch(WEB, "{replicas: 3}"));
        String export = "{name: config, rev: '" + exported + "', pattern: ['/services/web']}";
        assertThat(text(ask("KeepExport", "POST /v1/exports", export), "kept")).isEqualTo("true");
        commit(patch(WEB, "{vendor: Acme}"));
        JsonElement folder = json("{name: config, patterns: ['/services/web'], exported: '%s', files: [%s]}"
                .formatted(exported, WEB_FILE));

        JsonObject applied = ((ApiDoor) door).sendFolder("Apply", folder.getAsJsonObject(), "app.Service", "{}");

        assertThat(text(applied, "base")).isEqualToIgnoringCase("exported");
        assertThat(text(applied, "base_commit")).isEqualTo(exported);
        assertThat(list(applied, "drift").flatMap(Answers::change))
                .containsExactly("~ /services/web vendor: unset -> \"Acme\"");
        assertThat(door.get(WEB)).isEqualTo(json("{id: web, replicas: 9, vendor: Acme}"));
    }

    @Scenario(
            notAt = {STORE_SHELL, SERVER_SHELL},
            because = API_ONLY)
    @Tag("ci")
    void aReaderPlansALargeFolderAndChangesNothing() {
        door = as("rita");
        String large = WEB_FILE.replace("replicas: 9", "vendor: " + "x".repeat(300_000));

        assertThat(text(send("Plan", large, "{exact: true}"), "change_count")).isEqualTo("1");
        assertRefused(FORBIDDEN, () -> send("Plan", WEB_FILE, "{ignore_rules: true}"), "needs admin");
        assertRefused(FORBIDDEN, () -> send("Apply", WEB_FILE, "{dry_run: true}"), "needs write");
        assertRefused(FORBIDDEN, () -> ask("KeepExport", "POST /v1/exports", "{name: a, rev: main}"), "needs write");
    }

    @Scenario(
            notAt = {STORE_SHELL, SERVER_SHELL},
            because = API_ONLY)
    void eachFileHasAPatternAndAPathOfItsOwn() {
        assertRefused(INVALID, () -> send("Apply", WEB_FILE + "," + WEB_FILE, "{}"), "give each node once");
        for (String path : List.of("/services", "/nothing/web")) {
            assertRefused(INVALID, () -> send("Apply", WEB_FILE.replace(WEB, path), "{}"), "matches no pattern");
        }
        assertRefused(INVALID, () -> send("Apply", WEB_FILE, "{planned_at: -2}"), "planned_at");
        assertNothingIsCommitted();
    }

    @Scenario(
            notAt = {STORE_SHELL, SERVER_SHELL},
            because = API_ONLY)
    void revisionsAreAheadOfABaseAndBehindIt() {
        door.setRef(BRANCH, "lab", "main");
        commit(remove(DB).on("lab"));
        commit(remove(WEB));
        commit(remove(API));

        List<JsonObject> items = list(ask("GetDivergence", "GET /v1/divergence", "{rev: [lab, 'main~1']}"), "items")
                .toList();

        assertThat(Stream.of("rev", "ahead", "behind").map(name -> text(items.get(0), name)))
                .containsExactly("lab", "1", "2");
        assertThat(text(items.get(1), "merged")).isEqualTo("true");
        assertRefused(INVALID, () -> ask("GetDivergence", "GET /v1/divergence", "{base: lab}"), "1 to 50");
    }

    @Scenario(
            notAt = {STORE_SHELL, SERVER_SHELL},
            because = API_ONLY)
    void theRightsAreThoseOfTheCaller() {
        Map.of("anna", "all", "rita", "none").forEach((caller, share) -> {
            door = as(caller);
            JsonObject rights = ask("GetRights", "GET /v1/rights", "{path: '/services', child: [db]}");

            assertThat(text(rights.getAsJsonObject("rights"), "read")).isEqualToIgnoringCase("all");
            assertThat(text(rights.getAsJsonObject("children").getAsJsonObject("db"), "write"))
                    .isEqualToIgnoringCase(share);
        });
    }

    @Scenario(
            notAt = {STORE_SHELL, SERVER_SHELL},
            because = API_ONLY)
    void aListOfRefsHasTheFirstNamesThatBeginWithAText() {
        List.of("a", "v1", "v2", "v3").forEach(name -> door.setRef(TAG, name, "main"));

        JsonObject tags = ask("ListTags", "GET /v1/tags", "{begins: v, limit: 2}");

        assertThat(tags.has("refs") ? list(tags, "refs").map(ref -> text(ref, "name")) : tags.keySet().stream())
                .containsExactly("v1", "v2");
        assertThat(ask("ListBranches", "GET /v1/branches", "{begins: v}").keySet())
                .isEmpty();
    }

    @Scenario(
            notAt = {STORE_SHELL, SERVER_SHELL},
            because = API_ONLY)
    void aRestoreWithABaseReplacesNothingThatTheClientHasNotRead() {
        door.setRef(TAG, "first", "main");
        String restore = "{path: '/services/db', rev: first, base: '";
        String read = commit(patch(DB, "{replicas: 8}"));
        String readAgain = commit(patch(DB, "{replicas: 9}"));
        commit(patch(WEB, "{replicas: 5}"));

        assertRefused(CONFLICT, () -> ask("Restore", "POST /v1/restore", restore + read + "'}"));
        ask("Restore", "POST /v1/restore", restore + readAgain + "'}");

        assertThat(lastChanges()).containsExactly("~ /services/db replicas: 9 -> 2");
    }

    @Scenario(
            notAt = {STORE_SHELL, SERVER_SHELL},
            because = API_ONLY)
    void anUndoNamesTheCommitThatItUndoes() {
        String wrong = commit(patch(DB, "{replicas: 8}"));
        commit(patch(WEB, "{replicas: 8}"));

        JsonObject undo = ask("Undo", "POST /v1/undo", "{path: '/services/db'}");

        assertThat(text(undo.getAsJsonObject("undone"), "id")).isEqualTo(wrong);
        assertThat(lastChanges()).containsExactly("~ /services/db replicas: 8 -> 2");
    }
}
