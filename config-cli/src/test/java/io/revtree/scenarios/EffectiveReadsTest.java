package io.revtree.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.service.TreeState;
import io.revtree.service.Unrevealed;
import io.revtree.service.access.Access;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
import io.revtree.service.root.RootService;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reads of inherited values through a server. {@link ShellParityTest} holds a store to the same answers. */
@Tag("ci")
class EffectiveReadsTest {

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String HIDDEN = "anna may not read /groups/core, from which /hosts/z inherits";

    @RegisterExtension
    private static final Stages STAGES = new Stages();

    private final Stage stage = STAGES.nextWithHeirs();

    /** Anna may not read the groups, and ben may not reveal their secrets. */
    EffectiveReadsTest() {
        stage.access(caller -> List.of(new Grant(
                caller.name().equals("anna") ? List.of("/hosts/**", "/defaults") : List.of("/**"),
                List.of(),
                List.of("/hosts/**"),
                List.of(),
                Grant.ALL_BRANCHES)));
    }

    @Test
    void readsHaveInheritedValues() {
        run("ada", "set /groups/core mtu=9100").commit();

        run("ada", "get /hosts/z --field mtu --effective").prints("9100");
        run("ada", "get /hosts/z --field mtu --effective --at main~1").prints("9000");
        run("ada", "get /hosts/z --field password --effective --reveal").prints("hunter2");
        run("ada", "find /hosts/* mtu>1400 --effective --columns name,mtu").prints("name,mtu", "a,1500", "z,9100");
        run("ada", "find --text 9100 /hosts --effective").prints("/hosts/z\tmtu\t9100");
        assertThat(run("ada", "export /hosts --effective --reveal").out()).contains("hunter2", "ns1");
        assertThat(run("ada", "diff main~1 /hosts --effective").lines())
                .singleElement()
                .asString()
                .contains("/hosts/z", "9000", "9100");
        assertThat(run("ada", "diff main~1 --effective --json-patch").out()).contains("/hosts/2/mtu");
        assertThat(send("ada", "POST table?effective=true", "{\"pattern\": \"/hosts/*\", \"columns\": [\"mtu\"]}")
                        .body())
                .contains("z,9100");
        assertThat(get("ada", "tree/hosts?effective=true&limit=1").body()).contains("&effective=true");
        assertThat(get("ada", "find?pattern=/hosts/*&effective=true&limit=1").body())
                .contains("&effective=true");
    }

    @Test
    void blameNamesTheLayerAndItsCommit() {
        run("ada", "set /groups/core mtu=9100 -m jumbo").commit();

        assertThat(run("ada", "blame /hosts/z --effective").lines())
                .map(line -> line.replaceFirst("(.*?)\t(.*?)\t.*\t", "$1 $2 "))
                .contains(
                        "dns /defaults start",
                        "mtu /groups/core jumbo",
                        "name /hosts/z start",
                        "labels[\"owner\"] /defaults start",
                        "labels[\"rack\"] /hosts/z start",
                        "labels[\"tier\"] /groups/core start");
        assertThat(run("ada", "blame /hosts/z --effective --whole").out())
                .contains("labels\t/defaults /hosts/z /groups/core\t");
    }

    @Test
    void aNodeTellsItsLayersAndALayerItsHeirs() {
        assertThat(get("ada", "inheritance?path=/hosts/b").body()).containsIgnoringWhitespaces("""
                {"field": "mtu", "pointer": "/mtu", "json": "1500", "layer": "/defaults", "overridden": true}""");
        assertThat(get("anna", "inheritance?path=/defaults&heirs=true").body())
                .doesNotContain("/hosts/z")
                .containsIgnoringWhitespaces("""
                "overriding": {"count": 1, "paths": ["/hosts/b"]}""");
        assertThat(List.of("/", "/hosts", "/hosts/none", "/groups/none"))
                .allSatisfy(path -> assertThat(get("ada", "inheritance?heirs=true&path=" + path)
                                .body())
                        .isEqualToIgnoringWhitespace("{}"));
        assertThat(get("ada", "schema?path=/hosts").body())
                .containsIgnoringWhitespaces("\"inheritance\": true, \"heir\": true, \"layer\": false");
    }

    @Test
    void aHiddenLayerRefusesALongReadBeforeItsFirstResult() {
        addLargeHosts();

        for (String command : List.of(
                "get /hosts",
                "get /hosts --reveal",
                "export",
                "find /hosts/*",
                "find /hosts/* name=a",
                "find /hosts/* --columns name",
                "find --text ns1",
                "blame /hosts/z",
                "diff main~1")) {
            run("anna", command + " --effective").fails(1, HIDDEN);
        }
        for (String route : List.of(
                "tree?depth=all",
                "tree/hosts?limit=1",
                "tree/hosts?after=a",
                "find?pattern=/hosts/*&limit=1",
                "search?text=ns1&limit=1",
                "diff?from=main~1")) {
            assertThat(get("anna", route + "&effective=true").statusCode())
                    .as(route)
                    .isEqualTo(403);
        }
        assertThat(get("anna", "inheritance?path=/hosts/z").statusCode()).isEqualTo(403);
        assertThat(send("anna", "POST table?effective=true", "{\"pattern\": \"/hosts/*\", \"columns\": [\"labels\"]}")
                        .statusCode())
                .isEqualTo(403);
        assertThat(get("anna", "tree/hosts?effective=true&begins=h&limit=1").statusCode())
                .isEqualTo(200);
        run("anna", "get /hosts/a --field mtu --effective").prints("1500");
        run("anna", "diff main~1 /hosts/a --effective").prints();
    }

    @Test
    void anInheritedSecretNeedsTheRightToRevealItsLayer() {
        addLargeHosts();

        for (String command : List.of("get /hosts/z", "get /hosts", "export", "find /hosts/*")) {
            run("ben", command + " --effective --reveal").fails(1, "ben may not reveal the secrets of /groups/core");
        }
    }

    @Test
    void theAuditTellsAnEffectiveReveal() {
        List<Map<String, Object>> events = new ArrayList<>();
        try (ConfigRoot root = stage.openWithKey()) {
            Permit permit = Access.byRoles(root)
                    .permit(new Identity("ada", Identity.Ceiling.ADMIN), (event, details) -> events.add(details));
            TreeState state = new RootService(root, false).as(permit).at(null).effective();

            assertThat(state.revealing(new Unrevealed()).list("/hosts", 0)).hasSize(3);
        }
        assertThat(events).hasSize(3).allSatisfy(event -> assertThat(event).containsEntry("effective", true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/hosts/a?depth=0", "/hosts/a?field=mtu", "/hosts/a?depth=all", "/hosts?depth=0"})
    void aTagChangesWithALayer(String read) {
        String route = "tree" + read + "&effective=true";
        String tag = get("ada", route).headers().firstValue("ETag").orElseThrow();
        assertThat(get("ada", route, "If-None-Match", tag).statusCode()).isEqualTo(304);

        stage.administer("set", "/defaults", "mtu=1501");

        assertThat(get("ada", route, "If-None-Match", tag).body()).contains("1501");
    }

    @Test
    void theTagOfACommitDoesNotHoldForOtherRights() {
        String route = "tree/hosts?effective=true";
        String tag = get("ada", route).headers().firstValue("ETag").orElseThrow();

        assertThat(get("anna", route, "If-None-Match", tag).statusCode()).isEqualTo(403);
    }

    @Test
    void writesAndWatchesKnowOwnValuesAlone() {
        String tag = get("ada", "tree/defaults?effective=true")
                .headers()
                .firstValue("ETag")
                .orElseThrow();

        assertThat(send("ada", "PUT tree/defaults", "{}", "If-Match", tag).body())
                .contains("412", "without effective");
        assertThat(send("ada", "PUT tree/defaults?effective=true", "{}").body()).contains("no parameter effective");
        assertThat(get("ada", "watch?pattern=/&effective=true").body()).contains("no parameter effective");
        assertThat(get("ada", "blame?path=/hosts/a&effective=true&cleared=true").statusCode())
                .isEqualTo(400);
        run("ada", "export --dir out --effective").fails(2, "a folder holds only each node's own values");
        assertThat(run("ada", "set /hosts/* --where mtu>0 mtu=1").err()).contains("1 node");
    }

    @Test
    void aPlainCommandThatMissesInheritedValuesSaysSo() {
        for (String command : List.of(
                "get /hosts/a --field mtu",
                "get /hosts/a --field dns",
                "get /hosts/a --field dns[0]",
                "get /hosts/z --field labels.tier",
                "blame /hosts/a mtu",
                "find /** mtu=1500",
                "set /hosts/* --where mtu=1500 mtu=null",
                "set /hosts/* --where mtu=1400 mtu=null --dry-run",
                "rm /hosts/* --where mtu=1500")) {
            assertThat(run("ada", command).err())
                    .as(command)
                    .containsOnlyOnce("only own values count")
                    .contains("--effective");
        }
        assertThat(run("anna", "get /hosts/z --field mtu").err())
                .contains("can be inherited")
                .doesNotContain("/groups");
        run("ada", "get /hosts/a --field password").fails(1, "is not set");
        run("ada", "get /hosts/b --field mtu").prints("1400");
        run("ada", "find /hosts/* name=a").succeeds();
        run("ada", "find /groups/* mtu=9000").succeeds();
    }

    @Test
    void checkReportsAMissingLayerInATreeWithoutRules(@TempDir Path folder) {
        CommandLineRun shell = new CommandLineRun(folder);
        String proto = Stage.resource("heirs.proto")
                .replace("/defaults,groups", "/groups/all")
                .replaceAll(" \\[\\(revtree.(secret|refers_to).*]", "");
        shell.run(
                "init", "--schema", shell.file("heirs.proto", proto).toString(), "--root", "heirs.Root", "--no-rules");
        shell.run("add", "/hosts", "name=a", "--ignore-rules");

        Result check = shell.run("check");

        assertThat(check.err()).contains("no rules", "1 violation");
        assertThat(check.out()).contains("/hosts/a", "/groups/all");
    }

    /** Puts more hosts before the last one than a first page or the buffer of an answer holds. */
    private void addLargeHosts() {
        String hosts = IntStream.range(0, 40)
                .mapToObj(n -> "- {name: h" + n + ", labels: {text: " + "x".repeat(50_000) + "}}\n")
                .collect(Collectors.joining());
        Result result = stage.storeShell("ada")
                .runWith(
                        hosts + "- {name: a}\n- {name: z, groups: [core]}\n",
                        "import",
                        "-",
                        "/hosts",
                        "--format",
                        "yaml");
        assertThat(result.code()).as(result.err()).isZero();
    }

    private Result run(String caller, String command) {
        return stage.serverShell(caller).run(command.split(" ", -1));
    }

    private HttpResponse<String> get(String caller, String route, String... headers) {
        return send(caller, "GET " + route, "", headers);
    }

    private HttpResponse<String> send(String caller, String line, String body, String... headers) {
        HttpDoor door = (HttpDoor) stage.door(Door.Kind.HTTP, caller);
        String[] words = line.split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(door.server().resolve("/v1/" + words[1]))
                .method(words[0], HttpRequest.BodyPublishers.ofString(body))
                .headers("Authorization", "Bearer " + door.token(), "Content-Type", "application/json");
        return CLIENT.sendAsync(
                        (headers.length == 0 ? request : request.headers(headers)).build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
