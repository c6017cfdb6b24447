package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.cli.CommandLineRun.Result;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the inventory for callers who may not reveal its secrets. */
class AnsibleSecretsTest {
    private static final String FIND = "revtree find /hosts/* --format ansible --group-by=groups";

    private final Path folder;
    private final InferShell shell;

    AnsibleSecretsTest(@TempDir Path folder) {
        this.folder = folder;
        shell = new InferShell(folder);
        shell.revtree.file("groups/all.yaml", "{db: {user: everybody}, ansible_become_password: hunter1, mtu: 1500}");
        shell.revtree.file("groups/web.yaml", "{tokens: [hunter2, hunter3]}");
        shell.revtree.file("hosts/a.yaml", "{groups: [web], db: {user: a, password: hunter4}, note: last}");
        shell.revtree.file("hosts/b.yaml", "{groups: [], ansible_connection: local}");
    }

    private void adopt() {
        shell.adopt("hosts groups --inherits /hosts/*=/groups/all,groups --refers-to Host.groups=/groups"
                + " --secret '/groups/* tokens'");
    }

    @Test
    void eachVariableWithASecretIsLeftOutWholeAndNamed() {
        adopt();
        shell.attempt(FIND).fails(1, "--reveal", "--omit-secrets");

        Result result = shell.run(FIND + " --omit-secrets --templates");

        assertThat(result.err())
                .hasLineCount(1)
                .contains("left out 3 variables with secrets: ansible_become_password, db, tokens;");
        assertThat(result.out() + result.err()).doesNotContain("hunter", "sealed:");
        assertThat(result.out()).doesNotContain("ansible_become_password");
        JsonObject hosts = JsonParser.parseString(result.out())
                .getAsJsonObject()
                .getAsJsonObject("_meta")
                .getAsJsonObject("hostvars");
        JsonObject a = hosts.getAsJsonObject("a");
        assertThat(a.get("db").getAsString()).startsWith("{{ undef(");
        assertThat(a.get("tokens")).isEqualTo(a.get("db"));
        assertThat(a.get("note").getAsString()).isEqualTo("last");
        assertThat(hosts.getAsJsonObject("b").get("db")).isEqualTo(JsonParser.parseString("{user: everybody}"));
    }

    @Test
    void theNoteNamesOnlyTheFirstVariables() {
        shell.revtree.file(
                "hosts/c.yaml",
                IntStream.range(10, 40)
                        .mapToObj(i -> "s" + i + "_password: hunter5\n")
                        .collect(Collectors.joining()));
        adopt();

        assertThat(shell.run(FIND + " --omit-secrets").err()).contains("33 variables", "s17_password and 23 more;");
    }

    @Test
    void theOptionIsRefusedWhereItCannotApply() {
        adopt();

        shell.attempt(FIND + " --omit-secrets --reveal --key-file net.key").fails(2, "give one of them");
        shell.attempt("revtree find /hosts/* --omit-secrets").fails(2, "--format ansible");
        shell.attempt(FIND + " --omit-secrets --group-by db.password").fails(1, "cannot name a group", "--reveal");
    }

    @Test
    @Tag("ci")
    void aTaskThatUsesASecretFailsInsteadOfTakingAWeakerValue() throws Exception {
        AnsibleProject project = new AnsibleProject(folder);
        adopt();
        project.file("roles/app/defaults/main.yml", "tokens: [changeme]");
        project.file("roles/app/tasks/main.yml", """
    - debug: {msg: 'mtu is {{ mtu }}'}
    - {debug: {msg: 'user is {{ db.user }}'}, ignore_errors: true}
    - {debug: {msg: 'token is {{ tokens[0] }}'}, ignore_errors: true}
    - {debug: {msg: 'default is {{ db | default("weak") }}'}, ignore_errors: true}
    - {debug: {msg: checked}, when: db is defined, ignore_errors: true}
    """);
        project.file("site.yml", "[{hosts: a, gather_facts: false, roles: [app]}]");
        String play = "ANSIBLE_CONFIG=home/share/ansible/ansible.cfg REVTREE_INVENTORY=--omit-secrets"
                + " ansible-playbook site.yml";

        assertThat(project.run(play).out())
                .contains("mtu is 1500", "--omit-secrets", "ignored=4")
                .doesNotContain("user is everybody", "token is changeme", "default is weak");
        assertThat(project.run(play + " -e '{tokens: [mine]}'").out()).contains("token is mine");
    }
}
