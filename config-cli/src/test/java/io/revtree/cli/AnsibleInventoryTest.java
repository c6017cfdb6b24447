package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.revtree.ConfigRoot;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The output and the refusals of {@code find --format ansible}. */
class AnsibleInventoryTest {
    private static final String FIND = "revtree find /hosts/* --format ansible";

    private final Path folder;
    private final InferShell shell;

    AnsibleInventoryTest(@TempDir Path folder) {
        this.folder = folder;
        shell = new InferShell(folder);
        shell.revtree.file("net.proto", """
    syntax = "proto3";
    import "google/protobuf/struct.proto";
    import "revtree/options.proto";
    import "revtree/rules.proto";
    message Net {
      repeated Group groups = 1 [(revtree.child_node) = {key: "id"}];
      repeated Host hosts = 2 [(revtree.child_node) = {key: "id"}];
    }
    message Group { string id = 1; optional uint64 speed = 2; optional string password = 3 [(revtree.secret) = true]; }
    message Host {
      option (revtree.inherits) = "groups";
      string id = 1;
      repeated string groups = 2 [(revtree.refers_to) = "/groups"];
      optional uint64 speed = 3;
      bool up = 4;
      google.protobuf.Value extra = 5;
      optional string password = 6 [(revtree.secret) = true];
      optional bytes seed = 7 [(revtree.secret) = true];
    }
    """);
        shell.run("revtree keygen net.key");
        shell.run("revtree init --schema net.proto --root Net --seal-with net.key");
    }

    private void store(String hosts) {
        shell.revtree.file("tree.yaml", "{groups: [{id: web, speed: 100}, {id: spare}], hosts: [" + hosts + "]}");
        shell.run("revtree import tree.yaml");
    }

    @Test
    void hostsHaveEffectiveNativeValuesWithMarkedTexts() {
        store("{id: a/1, groups: [web], extra: [all, web, 7, null]}, {id: b}");

        assertThat(JsonParser.parseString(shell.run(FIND + " --group-by=groups --group-by extra")
                        .succeeds()
                        .out()))
                .isEqualTo(JsonParser.parseString("""
    {all: {hosts: ['a/1', b]}, web: {hosts: ['a/1']}, '7': {hosts: ['a/1']}, spare: {hosts: []},
     _meta: {hostvars: {
       'a/1': {id: {__ansible_unsafe: 'a/1'}, speed: 100, up: false,
               extra: [{__ansible_unsafe: all}, {__ansible_unsafe: web}, 7, null]},
       b: {id: {__ansible_unsafe: b}, up: false}}}}"""));
        assertThat(shell.run(FIND + " speed=100 --templates").out())
                .contains("\"id\":\"a/1\"")
                .doesNotContain("\"b\"");
        assertThat(shell.run(FIND + " speed=1").err()).contains("no hosts");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    id: z, password: p                         | --templates      | /hosts/z password: Ansible would take this sealed
    id: z, seed: AAAA                          | --native         | add --reveal
    id: z, extra: [{__ansible_vault: x}]       | --templates      | begins with __ansible_
    id: z, extra: {__ansible_unsafe: x, y: 1}  | --templates      | begins with __ansible_
    id: z, extra: {"{{ x }}": 1}               | --effective      | a key looks like a template
    id: "{{ x }}"                              | --templates      | looks like a template
    id: z, extra: "{% x %}"                    | --group-by extra | looks like a template
    id: z, extra: _meta                        | --group-by extra | reserves the name _meta
    id: z, extra: {a: b}                       | --group-by extra | an object cannot name a group
    id: z                                      | --group-by grups | groups
    """)
    void aRefusalPrintsNoHost(String host, String option, String error) {
        store("{id: a}, {" + host + "}");

        shell.attempt(FIND + " " + option).fails(1, error);
    }

    @Test
    void eachHostGetsTheSecretOfItsOwnLayerOrItsOwn() {
        store(
                "{id: a, groups: [web]}, {id: b, groups: [spare]}, {id: c, groups: [web], password: own}, {id: d, groups: [web]}");
        shell.run("revtree set /groups/web password=one");
        shell.run("revtree set /groups/spare password=two");

        assertThat(shell.run(FIND + " --templates --reveal --key-file net.key")
                        .out()
                        .lines()
                        .filter(line -> line.contains("password"))
                        .map(line -> line.replaceAll(".*\"id\":\"(\\w)\".*\"password\":\"(\\w+).*", "$1=$2")))
                .containsExactly("a=one", "b=two", "c=own", "d=one");
    }

    @Test
    void eachHostNeedsANameOfItsOwn() {
        store("{id: web}");

        shell.attempt("revtree find /*/* --format ansible").fails(1, "/hosts/web", "/groups/web", "same name");
        shell.attempt("revtree find / --format ansible").fails(1, "cannot be a host");
    }

    @Test
    @Tag("ci")
    void aServerGivesAllPagesToAReaderOfTheHostsAndTheirLayers() throws IOException {
        store(IntStream.range(0, 2_500)
                .mapToObj(i -> "{id: h" + i + ", groups: [web]}")
                .collect(Collectors.joining(",")));
        String local = shell.run(FIND + " --group-by=groups").out();
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String reader = tokens.add("reader", Role.READ);
        String narrow = tokens.add("narrow", Role.READ);
        Path access = shell.revtree.file(
                "access.yaml",
                "rules: [{who: ['token:reader'], read: [/hosts/*, /groups/web]}, {who: ['token:narrow'], read: [/hosts/*]}]");
        try (KvStore store = KvStores.open("rocksdb:" + shell.revtree.store());
                ConfigRoot root = ConfigRoot.load(store);
                RevtreeServer server = TestServers.builder(root)
                        .port(0)
                        .tokens(tokens)
                        .access(AccessFile.open(access, root))
                        .start()) {
            shell.revtree
                    .with("REVTREE_STORE", "")
                    .with("REVTREE_SERVER", server.uri().toString())
                    .with("REVTREE_TOKEN", reader);
            assertThat(shell.run(FIND + " --group-by=groups").out())
                    .isEqualTo(local.replaceFirst("\"spare\".*\n", ""))
                    .hasLineCount(2_505);

            shell.revtree.with("REVTREE_TOKEN", narrow);
            shell.attempt(FIND).fails(1, "may not read");
        }
    }

    @Test
    void anAccessFileIsCheckedAgainstATreeWithLayers() {
        Path access = shell.revtree.file("access.yaml", "rules: [{who: ['token:reader'], read: [/hosts/*]}]");

        assertThat(shell.attempt("revtree access check " + access).code()).isZero();
    }
}
