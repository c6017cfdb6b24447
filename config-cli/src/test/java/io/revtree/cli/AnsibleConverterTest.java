package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Takes inventories through the converter into a tree, and through the shipped inventory back to Ansible. */
@Tag("ci")
class AnsibleConverterTest {
    private static final List<String> VALUES = List.of(
            "null",
            "[]",
            "{}",
            "0",
            "1",
            "true",
            "no",
            "''",
            "'yes'",
            "0644",
            "'0644'",
            "1.5",
            "'{{ mtu }}'",
            "[1, a]",
            "Söhne");

    @TempDir
    private Path folder;

    private final Random random = new Random();

    @ParameterizedTest(name = "hash_behaviour={0}, seed {1}")
    @CsvSource({"replace,1", "merge,2"})
    void aRandomInventoryKeepsItsVariablesAndGroups(String behaviour, long seed) throws Exception {
        random.setSeed(seed);
        AnsibleProject project = new AnsibleProject(folder);
        project.file("ansible.cfg", "[defaults]\nhash_behaviour=" + behaviour);
        StringBuilder ini = new StringBuilder("alone\nracked rack=1\n[spare]\n");
        for (int i = 0; i < 12; i++) {
            int first = random.nextInt(30);
            ini.append("[g%d]\nh[%d:%d] rack=%d\n".formatted(i, first, first + random.nextInt(9), random.nextInt(3)));
            ini.append("[g%d:vars]\nansible_group_priority=%d\nmtu=%d\n".formatted(i, random.nextInt(3), i));
            ini.append(i > 0 && random.nextBoolean() ? "[g%d:children]\ng%d\n".formatted(i, random.nextInt(i)) : "");
            for (String file : List.of(
                    "inv/group_vars/g%d/a.yml",
                    "inv/group_vars/g%d/b",
                    "plays/group_vars/g%d.yml",
                    "inv/host_vars/h%d",
                    "plays/host_vars/h1%d/a.yml")) {
                project.file(file.formatted(i), variables());
            }
        }
        project.file("inv/1", ini.toString());
        project.file(
                "inv/2.yml",
                "g1: {vars: %s, hosts: {h1: %s, 'fd00::1': , .dot: , 'a/b,c%%41*': , Ü x: , '007': , x.json: }}"
                        .formatted(variables(), variables()));
        project.file("inv/3.yml", "{plugin: constructed, keyed_groups: [{key: rack | string, prefix: rack}]}");
        for (String group : List.of("all", "ungrouped", "rack_1")) {
            project.file("inv/group_vars/" + group, variables());
        }

        assertThat(project.adopt("-i inv --playbook-dir plays"))
                .contains("copied into the host", "sorted by name", "plays/group_vars");

        JsonObject files = json(project.run("ansible-inventory -i inv --playbook-dir plays --list")
                .out());
        JsonObject tree =
                json(project.fromTree("--templates", "ansible-inventory --list").out());
        assertThat(tree.remove("_meta")).as("seed %d", seed).isEqualTo(files.remove("_meta"));
        assertThat(tree.keySet())
                .isEqualTo(files.keySet())
                .contains("rack_1")
                .allSatisfy(group -> assertThat(hosts(tree, group))
                        .as("%s with seed %d", group, seed)
                        .isEqualTo(hosts(files, group)));
    }

    private String variables() {
        return Stream.of(
                        "mtu: " + random.nextInt(3),
                        "name: n" + random.nextInt(9),
                        "file_name: f",
                        "Groups: [x]",
                        "db_password: p" + random.nextInt(9),
                        "dns: " + (random.nextBoolean() ? "[]" : "[a, b]"),
                        "extra: " + VALUES.get(random.nextInt(VALUES.size())),
                        "ntp: {k" + random.nextInt(3) + ": " + VALUES.get(random.nextInt(VALUES.size())) + "}",
                        "raw: " + (random.nextBoolean() ? "!unsafe " : "") + "'{{ x }}'")
                .filter(variable -> random.nextInt(3) == 0)
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static Set<JsonElement> hosts(JsonObject inventory, String name) {
        Set<JsonElement> hosts = new HashSet<>();
        if (inventory.get(name) instanceof JsonObject group) {
            if (group.get("hosts") instanceof JsonArray own) {
                own.forEach(hosts::add);
            }
            if (group.get("children") instanceof JsonArray children) {
                children.forEach(child -> hosts.addAll(hosts(inventory, child.getAsString())));
            }
        }
        return hosts;
    }

    private static JsonObject json(String text) {
        return JsonParser.parseString(text).getAsJsonObject();
    }

    @Test
    @Tag("full")
    void aPlayEvaluatesTextsOnlyOnRequestAndUnsafeOnesNever() throws Exception {
        AnsibleProject project = new AnsibleProject(folder);
        project.file(
                "hosts.yml",
                "{spare: {}, web: {hosts: {h: {ansible_connection: local, a: ['{{ 6*7 }}'], b: !unsafe '{{ 2*3 }}'}}}}");
        project.adopt("-i hosts.yml");
        String play = "ansible web -m debug -a 'msg=\"{{ a[0] }},{{ b }},{{ groups.spare }}\"'";

        assertThat(project.fromTree("", play).out()).contains("{{ 6*7 }},{{ 2*3 }},[]");
        assertThat(project.fromTree("--templates", play).out()).contains("42,{{ 2*3 }},[]");
    }

    @Test
    void valuesFromVaultsAreSealedAlsoInASecondRun() throws Exception {
        AnsibleProject project = new AnsibleProject(folder);
        project.file("pass", "horse");
        project.file("inv/hosts", "[web]\nh motto=open");
        project.file(
                "inv/group_vars/web/v.yml",
                "{a: hidden1, n: 987654321, b: true, e: null, l: [], m: {x: [hidden2], y: 987654321}, u: [{name: hidden3}, {name: hidden4}]}");
        project.file("later", "h motto=hidden5");
        project.run("""
    export ANSIBLE_VAULT_PASSWORD_FILE=pass
    ansible-vault encrypt inv/group_vars/web/v.yml later
    ansible-vault encrypt_string hidden6 --name inline > inv/group_vars/all.yml
    """);
        assertThat(project.attempt("home/share/ansible/convert -i inv converted")
                        .err())
                .contains("group all inline cannot be decrypted");

        assertThat(project.adopt("-i inv --vault-password-file pass --details"))
                .contains("stay readable in the tree:\n  b\n")
                .doesNotContain("hidden");
        assertThat(project.shell.run("revtree export").out()).contains("open");
        project.adopt("-i inv -i later --vault-password-file pass");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("converted"))))
                .isEqualTo("rwx------");
        assertThat(project.run("git init -q . && git add -A --dry-run").out())
                .contains("inv/hosts")
                .doesNotContain("converted/");
        assertThat(project.shell.run("revtree export").out()).doesNotContain("hidden", "987654321");
        assertThat(project.shell.effective("/hosts/h")).isEqualTo(json("""
    {groups: [web], a: hidden1, n: 987654321, b: true, e: null, l: [], m: {x: [hidden2], y: 987654321},
     u: [{name: hidden3}, {name: hidden4}], motto: hidden5, inline: hidden6}"""));
    }

    @Test
    @Tag("full")
    void aLaterImportIsOneCommitSoNoHostGetsAHalfState() throws Exception {
        AnsibleProject project = new AnsibleProject(folder);
        project.file("hosts.yml", "{all: {vars: {db: test}}, web: {vars: {db: prod}, hosts: {w: }}}");
        project.adopt("-i hosts.yml");
        project.file(
                "hosts.yml",
                "{all: {vars: {db: test}}, web: {hosts: {w: {db: prod}}}, cache: {vars: {size: 1}, hosts: {c: }}}");

        project.adopt("-i hosts.yml");

        assertThat(project.shell.run("revtree diff main~1 main").out())
                .contains("/groups/web db", "/hosts/w db", "/groups/cache", "/hosts/c");
    }

    @Test
    @Tag("full")
    void differencesAreNamedAndAFolderIsNotReused() throws Exception {
        AnsibleProject project = new AnsibleProject(folder);
        project.file(
                "inv/hosts.yml",
                "all: {hosts: {h: {groups: [wheel], vlans: {10: a}, since: 2031-01-31, at: '{{ inventory_dir }}'}}}");
        project.file("group_vars/all", "a: 1");

        assertThat(project.adopt("-i inv"))
                .contains("host h groups", "host h vlans", "host h since", "host h at", "--playbook-dir");
        assertThat(project.attempt("home/share/ansible/convert -i inv converted")
                        .err())
                .contains("converted exists");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    all: {hosts: {h: {x: .inf}}}                 | host h x has a value that JSON lacks
    all: {hosts: {h: {x: {1: a, "1": b}}}}       | host h x has a key
    all: {hosts: {h: {x: {__ansible_type: a}}}}  | host h x has a key
    _meta: {hosts: {h: }}                        | group _meta has a name
    all: {hosts: [ broken                        | failed to parse
    """)
    @Tag("full")
    void anInventoryThatCannotBeKeptIsRefused(String source, String error) throws Exception {
        AnsibleProject project = new AnsibleProject(folder);
        project.file("inv/good", "other");
        project.file("inv/hosts.yml", source);

        ProgramRun run = project.attempt("home/share/ansible/convert -i inv converted");

        assertThat(run.err()).contains(error);
        assertThat(run.code()).isNotZero();
        assertThat(folder.resolve("converted")).doesNotExist();
    }

    @Test
    @Tag("full")
    void localhostKeepsItsVariablesAndOtherLossesAreNamed() throws Exception {
        AnsibleProject project = new AnsibleProject(folder);
        project.file("inv/hosts", "[web]\nw1\n[eu:children]\nweb");
        project.file("inv/group_vars/all.yml", "{stage: prod, url: '{{ stage }}', acl: {b: 1, a: 2}}");
        project.file("inv/group_vars/os_Debian.yml", "pkg: apache2");

        assertThat(project.adopt("-i inv --details"))
                .contains("os_Debian.yml", "web: eu", "matters:\n  acl")
                .doesNotContain("all.yml");

        ProgramRun run = project.fromTree("", "ansible localhost -m debug -a var=stage");
        assertThat(run.out()).contains("prod");
        assertThat(run.err()).contains("url looks like a template");
    }
}
