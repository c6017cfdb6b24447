package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an extension gives a field of its own to another spelling of a stored name. */
@Tag("ci")
class OtherSpellingsTest {
    @TempDir
    private Path folder;

    private InferShell shell;

    @BeforeEach
    void createShell() {
        shell = new InferShell(folder);
    }

    private void load(String first, String options, String later) {
        shell.revtree.file("in/a.yaml", first);
        shell.adopt("in " + options);
        shell.revtree.file("later/in/b.yaml", later);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {log-level: info} | {log_level: debug}
            {log-level: info} | {log_level: 1, log-level: warn, logLevel: x, log_level_2: z}
            {log-level: info} | {log_level: debug, log-level: [1]}
            {log-level: info} | {log_level: {password: hunter2}}
            {max_bytes: 1} | {maxBytes: none}
            {max_bytes: 1} | {maxBytes: 2, max_bytes: 0.5}
            {a: [{db-password: hunter2}]} | {a: [{db_password: hunter2}]}
            {my-db: {password: hunter2}} | {my_db: 1}
            {vlan-names: {1: a}} | {vlan_names: {2: b}}
            """)
    void eachNodeKeepsTheNamesOfItsFile(String first, String later) {
        load(first, "", later);

        shell.extend("later/in");

        assertThat(shell.exported("/in/a")).isEqualTo(JsonParser.parseString(first));
        assertThat(shell.exported("/in/b")).isEqualTo(JsonParser.parseString(later));
        assertThat(shell.run("revtree export").out()).doesNotContain("hunter2");
    }

    @Test
    void aMergeKeyFollowsItsField() {
        load("users: [{user-id: a}]", "--key '/in/* users=user-id'", "users: [{user-id: b, user_id: 1}]");

        shell.extend("later/in");

        assertThat(shell.run("revtree schema").out()).contains("merge_key) = \"user_id_2\"");
    }

    @Test
    void bothNamesAreInherited() {
        shell.revtree.file("groups/all.yaml", "{log-level: info, max_bytes: 1}");
        shell.revtree.file("hosts/a.yaml", "mtu: 1");
        shell.adopt("hosts groups --inherits Host=/groups/all");
        shell.revtree.file("groups/all.yaml", "{log-level: info, max_bytes: 1, log_level: debug, maxBytes: 2}");

        shell.extend("groups");

        assertThat(shell.effective("/hosts/a"))
                .isEqualTo(JsonParser.parseString(
                        "{mtu: 1, log-level: info, max_bytes: 1, log_level: debug, maxBytes: 2}"));
    }

    @Test
    void aSchemaWhoseExportsHaveProtoNamesKeepsThem() {
        shell.revtree.file("net.proto", """
                syntax = 'proto3'; package config; import 'revtree/options.proto'; import 'revtree/rules.proto';
                message Root { option (revtree.deep_merge) = true; repeated In in = 1 [(revtree.child_node) = {key: 'name'}]; }
                message In { string name = 1; optional string log_level = 2 [json_name = 'log-level']; }
                """);
        shell.run("revtree init --schema net.proto --root config.Root");
        shell.revtree.file("in/a.yaml", "log_level: info");

        assertThat(shell.run("revtree import in /in --extend").err()).contains("log_level becomes log-level");
    }

    @Test
    void aFieldWithARuleKeepsBothNames() {
        load("{host-id: a}", "", "{host_id: b}");
        shell.run("revtree schema --unique config.In.host_id");

        assertThat(shell.extend("later/in").err()).contains("host_id becomes host-id");
    }
}
