package io.revtree.cli;

import static io.revtree.cli.NestedTree.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for field paths in get, set, rm, find and undo. */
class FieldPathsTest {

    private final String url = "memory:" + UUID.randomUUID();
    private final KvStore store = KvStores.open(url);
    private CommandLineRun revtree;

    @BeforeEach
    void createTree(@TempDir Path folder) {
        revtree = NestedTree.create(folder, url, store);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private CommandLineRun.Result set(String... assignments) {
        return revtree.run(
                Stream.concat(Stream.of("set", WEB), Stream.of(assignments)).toArray(String[]::new));
    }

    private CommandLineRun.Result get(String field) {
        return revtree.run("get", WEB, "--field", field);
    }

    private List<String> found(String argument) {
        return revtree.run("find", "/listeners/*", argument).lines().stream()
                .map(line -> line.substring("/listeners/".length(), line.indexOf('\t')))
                .toList();
    }

    private void undo(String field) {
        CommandLineRun.Result result = revtree.run("undo", WEB, field);
        assertThat(result.err()).contains("undid 1 change");
    }

    @Test
    void theExamplesOfTheManualWork() {
        set("routes[name=api].cluster=blue", "values.image.tag=v1").commit();
        set("domains[+]=example.com", "routes[2]=null").commit();
        get("routes[name=api].cluster").prints("blue");
        assertThat(found("routes[*].cluster=blue")).containsExactly("web");
        undo("routes[name=api].cluster");
        revtree.run("diff", "main~3")
                .prints(
                        "~ /listeners/web routes[2]: removed {\"name\":\"rest\",\"match\":{\"prefix\":\"/\"},\"cluster\":\"b\"}",
                        "~ /listeners/web domains[1]: inserted \"example.com\"",
                        "~ /listeners/web values.image.tag: \"v0\" -> \"v1\"");
        assertThat(revtree.run("log").out()).contains("set /listeners/web routes[name=api].cluster values.image.tag\n");
    }

    @Test
    void getPrintsATextRawUnlessAFormatIsGiven() {
        get("config.stat_prefix").prints("in");
        get("port").prints("0");
        get("labels").prints("{}");
        revtree.run("get", WEB, "--field", "name", "--format", "json").prints("\"web\"");
        revtree.run("get", WEB, "--field", "routes[0].match", "--format", "yaml")
                .prints("prefix: /api");
        get("labels.site").fails(1, "/listeners/web: labels.site is not set");
        get("fallbacks[7].name").fails(1, "is not set");
        get("routes[+]").fails(1, "only an edit takes [+]");
        get("probes[0]").fails(1, "probes is a child of the node");
    }

    @Test
    void aPathLeadsThroughAnAnyAMapAndANullInFreeJson() {
        set(
                        "config.routes[0].timeout=5s",
                        "config.headers.x.y=1",
                        "fallbacks[7].match.prefix=/7",
                        "values.none.a=1",
                        "values.list[+]=x")
                .commit();
        get("config.routes[name=x].timeout").prints("5s");
        get("config.headers[\"x.y\"]").prints("1");
        get("fallbacks[7].match.prefix").prints("/7");
        get("values.none.a").prints("1");
        get("values.list[0]").prints("x");
    }

    @Test
    void aKeyAfterADotHasAnyCharacters() {
        set("labels.a[x]=1", "labels.=2", "labels.b[..\\=c=3").commit();
        get("labels[\"a[x]\"]").prints("1");
        get("labels[\"\"]").prints("2");
        get("labels[\"b[..\\\\\"]").prints("c=3");
        assertThat(found("labels.a[x]=1")).containsExactly("web");
    }

    @Test
    void positionsInOneCommandNameTheElementsBeforeItsRemovals() {
        set("routes[0]=null", "routes[1]=null", "routes[2].cluster=z").commit();
        revtree.run("get", WEB, "--field", "routes", "--format", "yaml")
                .prints("- name: rest", "  match:", "    prefix: /", "  cluster: z");
        set("routes[0]=null", "routes[name=rest].cluster=y").fails(2, "given twice");
        set("routes[0].cluster=y", "routes[0].redirect.prefix=/").fails(1, "is set together with cluster");
    }

    @Test
    void theOptionFieldSetsAndRemovesExactly() {
        revtree.run("set", WEB, "--field", "domains[0]", "--json", "\"null\"").commit();
        get("domains[0]").prints("null");
        revtree.run("set", WEB, "--field", "routes[0].match", "--yaml", "prefix: 1.10")
                .commit();
        get("routes[0].match.prefix").prints("1.10");
        revtree.run("rm", WEB, "--field", "routes[0].cluster").commit();
        get("routes[0].cluster").fails(1, "is not set");
    }

    @Test
    void aMistakeIsNamedWithItsPlace() {
        set("config.routes[0].clustr=a").fails(1, "config.routes[0]: Route has no field clustr; did you mean cluster?");
        set("routes[cluster=b].name=a").fails(1, "routes: has 2 elements with cluster=b");
        set("routes[3].name=a").fails(1, "the last one is 2");
        set("routes[*].name=a").fails(1, "only a search takes [*]");
        set("routes[name=api]").fails(2, "FIELD=VALUE");
        set("routes[0].timeout=soon").fails(1, "routes[0].timeout: ");
        set("values" + ".a".repeat(990) + "=1").fails(1, "too deeply");
        set("config={\"@type\": \"x/google.protobuf.Struct\", \"value\": {}}", "config.value" + ".a".repeat(40) + "=1")
                .fails(1, "config: ", "too deeply");
        revtree.run("find", "/listeners/*", "routes[*].clustr=a").fails(1, "routes[*]: ", "did you mean cluster?");
        revtree.run("find", "/listeners/*", "routes[nme=a].cluster=a").fails(1, "did you mean name?");
        revtree.run("find", "/listeners/*", "config.stat_prefx=a").fails(1, "did you mean stat_prefix?");
        revtree.run("find", "/listeners/*", "config.routes[*].timeout=soon").fails(1, "timeout: ");
    }

    @Test
    void findPassesOverNodesThatLackTheElement() {
        assertThat(found("routes[1].match.prefix=/shop")).containsExactly("web");
        assertThat(found("routes[name=shop].cluster=a")).isEmpty();
        assertThat(found("routes[name=shop]=null")).containsExactly("admin");
        assertThat(found("routes[*].timeout=null")).containsExactly("web");
        assertThat(found("config.routes[*].cluster=c")).containsExactly("web");
        assertThat(found("domains[*]=example.org")).containsExactly("web");
        assertThat(found("domains=[]")).containsExactly("admin");
    }

    @Test
    void undoFollowsAnElementThatHasShiftedAndGoesFurtherBackEachTime() {
        set("routes[2].cluster=c").commit();
        set("routes[2].cluster=d", "port=1").commit();
        set("routes[0]=null").commit();
        undo("routes[1].cluster");
        get("routes[name=rest].cluster").prints("c");
        undo("routes[name=rest].cluster");
        get("routes[name=rest].cluster").prints("b");
        get("port").prints("1");
        revtree.run("undo", WEB, "routes[1].cluster").fails(1, "nothing is left to undo");
    }

    @Test
    void undoRemovesWhatACommitAdded() {
        set("routes[+]={\"name\": \"new\"}", "values.a.b=1").commit();
        revtree.run("undo", WEB, "routes[3].name").fails(1, "wrote routes[3] as a whole");
        undo("routes[3]");
        undo("values.a.b");
        revtree.run("diff", "main~3").prints();
    }

    @Test
    void undoRefusesAnElementThatMayBeAnotherOne() {
        set("routes[0]={\"name\": \"other\", \"cluster\": \"z\"}").commit();
        revtree.run("undo", WEB, "routes[0].cluster").fails(1, "may have been another element");
        revtree.run("rm", "/spares/0").commit();
        revtree.run("undo", "/spares/0", "name").fails(1, "may be another element");
    }

    @Test
    void theShellCompletesFieldPaths() {
        assertThat(revtree.run("__complete", "--", "words", "get", WEB, "--field", "routes[0].m")
                        .lines())
                .containsExactly("routes[0].match", "routes[0].match.prefix");
        assertThat(revtree.run("__complete", "--", "words", "set", WEB, "p").lines())
                .containsExactly("port", "port=");
    }
}
