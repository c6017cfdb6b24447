package io.revtree.cli;

import static io.revtree.cli.FolderShell.parsed;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a folder keeps the types, names, directories and forms that the program of its files reads. */
@Tag("ci")
class FolderFormsTest {

    private static final String PROFILES = """
            # all profiles
            port: 80
            ---
            # development
            profile: dev
            port: 8080  # local
            ---
            profile: prod
            """;

    @TempDir
    private Path folder;

    private FolderShell shell;

    @BeforeEach
    void createShell() {
        shell = new FolderShell(folder);
    }

    private void adopt(Map<String, String> files) {
        files.forEach((name, text) -> shell.write("config/d/" + name, text));
        shell.adopt("d", "/d");
    }

    @Test
    void aChangedModeDateOrIntegerKeyGetsNoQuotes() {
        adopt(Map.of("a.yaml", "mode: 0644 # c\nuntil: 2031-01-01\nvlans:\n  10: a\n", "j.json", "{\"mode\": 420}\n"));

        shell.run("revtree set /d/a mode=0600 until=2031-02-02 'vlans[20]=b'");
        shell.run("revtree set /d/j mode=384");
        shell.export();

        assertThat(shell.read("config/d/a.yaml"))
                .isEqualTo("mode: 0600 # c\nuntil: 2031-02-02\nvlans:\n  10: a\n  20: b\n");
        assertThat(shell.read("config/d/j.json")).isEqualTo("{\"mode\": 384}\n");
        shell.assertNoPlan();
    }

    @Test
    void noFileGetsTheKeyThatCameFromItsName() {
        adopt(Map.of("a.yaml", "mode: 0644\n", "e.yaml", "# later\n", "z.json", ""));

        shell.run("revtree add /d name=b mode=0700");
        shell.export();

        assertThat(shell.read("config/d/b.yaml")).isEqualTo("mode: 0700\n");
        assertThat(shell.read("config/d/e.yaml")).isEqualTo("# later\n");
        assertThat(shell.read("config/d/z.json")).isEmpty();
        shell.assertNoPlan();
        shell.run("revtree set /d/e mode=0400");
        shell.export();
        assertThat(shell.read("config/d/e.yaml")).isEqualTo("# later\nmode: 0400\n");
    }

    @Test
    void aFileThatHasBecomeEmptyIsRefused() {
        adopt(Map.of("a.yaml", "mode: 0644\n"));
        shell.write("config/d/a.yaml", "# generated\n");

        Result refused = shell.attempt("revtree apply @config");

        assertThat(refused.code()).isOne();
        assertThat(refused.err()).contains("a.yaml: it has no document, but /d/a has values; write {}");
    }

    @Test
    void aDirectoryKeepsItsNameEvenWhileItHasNoFile() {
        shell.write("config/Edge-Nodes/a.yaml", "port: 1\n");
        shell.adopt("Edge-Nodes", "/edge_nodes");
        assertThat(shell.read("config/revtree.yaml")).contains("/Edge-Nodes/*");
        shell.write("config/Edge-Nodes/a.yaml", "port: 2\n");
        shell.run("revtree apply @config");
        assertThat(shell.run("revtree get /edge_nodes/a --field port").out()).isEqualTo("2\n");

        shell.run("revtree rm /edge_nodes/a");
        shell.export();
        shell.run("revtree add /edge_nodes name=b port=3");
        shell.run("revtree export --dir @config --split '/edge_nodes/*'");

        assertThat(shell.read("config/Edge-Nodes/b.yaml")).isEqualTo("port: 3\n");
        assertThat(folder.resolve("config/edge_nodes")).doesNotExist();
        shell.assertNoPlan();
    }

    @Test
    void aPatternNamesTheDirectoryOfANewFolder() {
        shell.write("config/edge-nodes/a.yaml", "port: 1\n");
        shell.adopt("edge-nodes", "/edge-nodes");

        shell.run("revtree export --dir @other --split '/edge-nodes/*'");

        assertThat(shell.read("other/edge-nodes/a.yaml")).isEqualTo("port: 1\n");
    }

    @Test
    void aWarningAboutAChangedNameOrTypeHasTheFileAndTheLine() {
        adopt(Map.of("a.yaml", "log-level: info\nlimits: {cpu: 100m}\n"));
        shell.write("config/d/b.yaml", "log_level: debug\nlimits:\n  cpu: 2\n");

        for (String command : new String[] {"plan @config", "import @config/d /d"}) {
            assertThat(shell.run("revtree " + command).err())
                    .containsPattern("log_level is named log-level \\(\\S*d/b.yaml:1\\)")
                    .containsPattern("cpu gets quotes \\(\\S*d/b.yaml:3\\)");
        }
    }

    @Test
    void severalDocumentsAreOneNodeAndAreEditedInPlace() {
        adopt(Map.of("app.yaml", PROFILES, "one.yaml", "port: 1\n"));
        assertThat(shell.nativeForm("/d/app"))
                .isEqualTo("port: 80\n---\nport: 8080\nprofile: dev\n---\nprofile: prod\n");
        assertThat(shell.nativeForm("/d/one")).isEqualTo("port: 1\n");
        assertThat(shell.shell.exported("/d/app").toString().replace('"', '\''))
                .isEqualTo("{'port':80,'next_documents':[{'port':8080,'profile':'dev'},{'profile':'prod'}]}");

        shell.run("revtree set /d/app 'next_documents[0].port=8081'");
        shell.run("revtree rm /d/app --field 'next_documents[1]'");
        shell.run("revtree set /d/one --json '{\"next_documents\": [{\"port\": 2}]}'");
        shell.export();

        assertThat(shell.read("config/d/app.yaml"))
                .isEqualTo("# all profiles\nport: 80\n---\n# development\nprofile: dev\nport: 8081  # local\n");
        assertThat(shell.read("config/d/one.yaml")).isEqualTo("port: 1\n---\nport: 2\n");
        shell.assertNoPlan();
    }

    @Test
    void theSecretsOfLaterDocumentsAreSealedInPlace() {
        String secret = "kind: Service # c\n---\nkind: Secret\nstringData:\n  pw: Regen77x\n";
        adopt(Map.of("a.yaml", secret));

        shell.write("in/a.yaml", secret);
        assertThat(shell.run("revtree infer in").err()).contains("a.yaml, line 5; seals 1 value in 1 file");
        assertThat(shell.read("config/d/a.yaml"))
                .startsWith("kind: Service # c\n---\nkind: Secret\nstringData:\n  pw: revtree:sealed:");
        assertThat(parsed(shell.nativeForm("/d/a --reveal --key-file net.key"))).isEqualTo(parsed(secret));
        shell.assertNoPlan();
    }

    @Test
    void anErrorInALaterDocumentHasItsLineInTheFile() {
        adopt(Map.of("app.yaml", PROFILES));
        shell.write("config/d/app.yaml", PROFILES + "port: many\n");

        assertThat(shell.attempt("revtree plan @config").err()).contains("app.yaml:9:7: $.next_documents[1].port");
        assertThat(shell.attempt("revtree import @config/d /d").err()).contains("app.yaml:9:7");
    }

    @Test
    void aListIsOneNodeAndStaysAList() {
        adopt(Map.of(
                "a.yaml",
                "# tasks\n- name: one # c\n  mode: 0644\n",
                "none.yaml",
                "[]\n",
                "j.json",
                "[{\"name\": \"j\"}]\n"));
        assertThat(shell.nativeForm("/d/none")).isEqualTo("[]\n");
        assertThat(shell.shell.exported("/d/j").toString()).isEqualTo("[{\"name\":\"j\"}]");

        shell.write("b.yaml", "- name: new\n");
        shell.run("revtree import b.yaml /d/b");
        shell.run("revtree set /d/a 'file_items[0].mode=0600'");
        shell.run("revtree rm /d/j --field file_items");
        shell.export();

        assertThat(shell.read("config/d/a.yaml")).isEqualTo("# tasks\n- name: one # c\n  mode: 0600\n");
        assertThat(shell.read("config/d/b.yaml")).isEqualTo("- name: new\n");
        assertThat(shell.read("config/d/j.json")).isEqualTo("[]\n");
        shell.assertNoPlan();
    }

    @Test
    void laterFilesThatAreListsOrHaveSeveralDocumentsExtendTheSchemaWithoutAMigration() {
        adopt(Map.of("a.yaml", "port: 1\n"));
        Map<String, String> later = Map.of("app", PROFILES, "list", "- x\n- y\n", "none", "[]\n");
        later.forEach((key, text) -> shell.write("later/d/" + key + ".yaml", text));

        assertThat(shell.attempt("revtree import later/d /d").err())
                .contains("app.yaml:3:1: a second document begins", "list.yaml:1:1: it is a list", "import --extend");
        shell.run("revtree import later/d /d --extend");
        shell.export();

        later.forEach((key, text) -> assertThat(parsed(shell.read("config/d/" + key + ".yaml")))
                .isEqualTo(parsed(shell.nativeForm("/d/" + key)))
                .isEqualTo(parsed(text)));
        assertThat(shell.run("revtree infer --extend later/d").err()).contains("the stored schema fits");
    }

    @Test
    void oneFileExtendsTheSchemaOfItsNode() {
        adopt(Map.of("a.yaml", "port: 1\n"));
        shell.write("list.yaml", "- port: 2\n");
        shell.write("app.yaml", PROFILES);

        shell.run("revtree import list.yaml /d/list --extend");
        shell.run("revtree import app.yaml /app --extend");

        assertThat(shell.nativeForm("/d/list")).isEqualTo("- port: 2\n");
        assertThat(parsed(shell.nativeForm("/app"))).isEqualTo(parsed(PROFILES));
    }

    @Test
    void mapsListsAndDocumentsShareADirectory() {
        Map<String, String> files =
                Map.of("a.yaml", "'': x\n---\nwww: y\n", "b.yaml", "- 1\n---\n- 2\n", "c.yaml", "{}\n");
        adopt(files);

        shell.run("revtree export --dir @other --split '/d/*'");

        files.forEach((name, text) -> assertThat(parsed(shell.read("other/d/" + name)))
                .isEqualTo(parsed(shell.nativeForm("/d/" + name.charAt(0))))
                .isEqualTo(parsed(text)));
    }

    @Test
    void heirsAndLayersAreNeitherListsNorSeveralDocuments() {
        shell.write("hosts/a.yaml", "port: 1\n");
        shell.write("defaults.yaml", "port: 2\n");
        shell.shell.adopt("hosts defaults.yaml --inherits Host=/defaults");

        for (String text : new String[] {PROFILES, "- x\n"}) {
            shell.write("hosts/b.yaml", text);
            assertThat(shell.attempt("revtree import hosts /hosts --extend").err())
                    .contains("only fields are inherited");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"worker", "cache web worker", "worker web"})
    void aHotfixOfTheFirstDocumentNeverGoesToAnotherOne(String names) {
        adopt(Map.of("a.yaml", deployments("web worker")));
        shell.run("revtree set /d/a spec.replicas=0");
        shell.write("config/d/a.yaml", deployments(names));

        Result refused = shell.attempt("revtree apply @config");

        assertThat(refused.code()).isOne();
        assertThat(refused.out() + refused.err()).contains("conflict");
        shell.run("revtree apply @config --take theirs");
        assertThat(shell.nativeForm("/d/a")).isEqualTo(deployments(names));
    }

    @Test
    void aHotfixStaysWhileAllDocumentsAreEditedInTheirPlaces() {
        adopt(Map.of("a.yaml", deployments("web worker")));
        shell.run("revtree set /d/a spec.replicas=0");
        String edited = deployments("web worker cache").replace("v1", "v2");
        shell.write("config/d/a.yaml", edited);

        shell.run("revtree apply @config");

        assertThat(shell.nativeForm("/d/a")).isEqualTo(edited.replaceFirst("replicas: 2", "replicas: 0"));
    }

    private static String deployments(String names) {
        return Stream.of(names.split(" "))
                .map(name -> "kind: Deployment\nmetadata:\n  name: " + name + "\nspec:\n  replicas: 2\n  image: v1\n")
                .collect(Collectors.joining("---\n"));
    }

    @Test
    void anAssignmentKeepsTheTypeOfABoolOrOfQuotedDigitsInFreeJson() {
        adopt(Map.of(
                "a.yaml", "debug: no\nport: \"80\"\nsize: auto\n", "b.yaml", "debug: '{{ d }}'\nport: 1\nsize: 1\n"));

        shell.run("revtree set /d/a debug=yes port=81 size=5");
        shell.run("revtree set /d/b port=2");
        shell.export();

        assertThat(shell.read("config/d/a.yaml")).isEqualTo("debug: true\nport: \"81\"\nsize: 5\n");
        assertThat(shell.read("config/d/b.yaml")).contains("port: 2\n");
    }

    @Test
    void aFolderExtendsTheSchemaForADirectoryWithAHyphen() {
        shell.write("config/edge-nodes/a.yaml", "port: 1\n");
        shell.adopt("edge-nodes", "/edge_nodes");
        shell.write("config/edge-nodes/b.yaml", PROFILES);
        assertThat(shell.attempt("revtree import @config --extend").err()).contains("is a folder", "infer --extend");

        shell.shell.extend(folder.resolve("config").toString());

        assertThat(parsed(shell.nativeForm("/edge_nodes/b"))).isEqualTo(parsed(PROFILES));
    }

    @Test
    void thePrintedApplySucceedsAfterAStoredValueHasBecomeSecret() {
        adopt(Map.of("a.yaml", "kind: ConfigMap\ndata: {LEVEL: info}\n"));
        String text = "kind: ConfigMap\ndata: {LEVEL: %s}\n---\nkind: Secret\ndata: {URL: %s}\n";
        shell.write("config/d/a.yaml", text.formatted("info", "aHVuZGVy"));

        String advice =
                shell.run("revtree infer --extend @config > extended.proto").err();
        List<String> commands =
                advice.lines().filter(line -> line.startsWith("  revtree ")).toList();
        commands.subList(0, commands.size() - 1).forEach(shell::run);
        shell.write(
                "config/d/a.yaml",
                text.formatted(sealed("data.LEVEL", "info"), sealed("next_documents[0].data.URL", "aHVuZGVy")));

        assertThat(advice).contains("a.yaml, line 5; seals 2 values");
        shell.run(commands.get(commands.size() - 1));
    }

    private String sealed(String field, String value) {
        return shell.shell.revtree.runWith(value, "seal", "/d/a", field).out().strip();
    }

    @Test
    void theElementsOfListsWiden() {
        adopt(Map.of("a.yaml", "- port: 1\n"));
        shell.write("later/d/b.yaml", "- text\n");

        shell.shell.extend("later/d");

        assertThat(shell.nativeForm("/d/a") + shell.nativeForm("/d/b")).isEqualTo("- port: 1\n- text\n");
    }

    @Test
    void theAliasesOfAllDocumentsShareOneLimit() {
        String document = """
                ---
                a: &a [1,1,1,1,1,1,1,1,1]
                b: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]
                c: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]
                d: &d [*c,*c,*c,*c,*c,*c,*c,*c,*c]
                e: [*d,*d,*d,*d,*d,*d,*d,*d,*d]
                """;
        shell.write("in/a.yaml", document.repeat(100));

        assertThat(shell.attempt("revtree infer in").err()).contains("the aliases repeat more than");
    }
}
