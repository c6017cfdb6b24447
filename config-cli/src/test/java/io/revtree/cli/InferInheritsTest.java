package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.revtree.cli.CommandLineRun.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests for {@code infer --inherits}, and for extensions of a schema with inheritance. */
class InferInheritsTest {
    private static final String FLEET = "hosts groups defaults.yaml --inherits Host=/defaults,groups";

    @TempDir
    private Path folder;

    private InferShell shell;

    @BeforeEach
    void createFleet() {
        shell = new InferShell(folder);
        file("defaults.yaml", "{mtu: 1500}");
        file("groups/web.yaml", "{}");
        file("hosts/a.yaml", "{groups: [web]}");
    }

    private void file(String name, String text) {
        shell.revtree.file(name, text);
    }

    private void assertHost(String key, String json) {
        assertThat(shell.effective("/hosts/" + key)).isEqualTo(JsonParser.parseString(json));
    }

    @Test
    void eachVariableCanBeSetOnTheHeirAndOnEachLayer() {
        file("groups/web.yaml", "{ntp: {server: x}, log-level: 1, password: Xy7-abc, labels: {a: b}}");
        file(
                "hosts/b.yaml",
                "{groups: [], ntp: {poll: 4}, log-level: high, up: true, mtu: 0, password: '{{ other }}'}");
        Result inferred = shell.adopt(FLEET);
        assertThat(inferred.out())
                .contains("(revtree.inherits) = \"/defaults,groups\"", "(revtree.refers_to) = \"/groups\"");
        assertThat(inferred.err()).contains("Host.groups=/groups").doesNotContain("new fields", "not inherited");
        shell.run("revtree set /defaults up=false ntp.poll=1");
        assertHost(
                "a",
                "{groups: [web], mtu: 1500, up: false, ntp: {server: x}, log-level: 1, password: Xy7-abc, labels: {a: b}}");
        assertHost("b", "{ntp: {poll: 4}, log-level: high, up: true, mtu: 0, password: '{{ other }}'}");
        assertThat(shell.run("revtree infer --extend " + FLEET).err()).contains("the stored schema fits");
        assertThat(shell.run("revtree infer --extend hosts").err()).contains("the stored schema fits");
    }

    @Test
    void emptyListsAndNullsOverride() {
        file("groups/web.yaml", "{dns: [x]}");
        file("hosts/a.yaml", "{groups: [web], dns: [], mtu: null}");
        shell.adopt(FLEET);
        assertHost("a", "{groups: [web], dns: [], mtu: null}");
    }

    @Test
    void layersMayHaveLayersAndLackFiles() {
        file("groups/all.yaml", "{ntp: {server: x}}");
        file("groups/web.yaml", "{member-of: [all, bare], ntp: {poll: 4}}");
        Result inferred = shell.adopt(
                "hosts groups --inherits /hosts/*=groups --inherits config.Group=member-of --inherit-deep Host");
        assertThat(inferred.err()).contains("/groups/bare");
        assertHost("a", "{groups: [web], ntp: {server: x, poll: 4}}");
    }

    @Test
    void tablesAreHeirsAndLayers() {
        file("hosts.csv", "Hostname,Site,mtu\na,7,\nb,8,9000\n");
        file("sites.csv", "id,city\n7,Faro\n8,Porto\n");
        shell.adopt("hosts.csv sites.csv defaults.yaml --inherits Host=/defaults,site");
        assertHost("a", "{Hostname: a, Site: '7', mtu: 1500, city: Faro}");
    }

    @Test
    void aNumberNamesALayer() {
        file("roles/10.yaml", "{up: true}");
        file("hosts/a.yaml", "{role: 10}");
        shell.adopt("hosts roles --inherits Host=role");
        assertThat(shell.run("revtree export /hosts/a --effective --native --format yaml")
                        .out())
                .contains("role: 10", "up: true");
    }

    @Test
    void anAmbiguousContainerMustBeChosen() {
        file("roles/web.yaml", "{up: true}");
        file("hosts/a.yaml", "{kind: web}");
        String arguments = "hosts groups roles --inherits Host=kind";
        shell.attempt("revtree infer " + arguments).fails(2, "/groups or /roles; choose with --refers-to Host.kind=");
        shell.adopt(arguments + " --refers-to Host.kind=/roles");
        assertHost("a", "{kind: web, up: true}");
    }

    @Test
    void wrongDeclarationsAreRefused() {
        String infer = "revtree infer hosts groups --inherits ";
        shell.attempt(infer + "Host").fails(2, "TYPE=LAYERS");
        shell.attempt(infer + "Hots=groups").fails(2, "config.Host");
        shell.attempt(infer + "Host=grops").fails(2, "no Host of the input has grops");
        shell.attempt(infer + "Host=/groups/all").fails(2, "no node /groups/all");
        shell.attempt(infer + "Host=/groups").fails(1, "is not the path of a node");
        shell.attempt(infer + "Host=groups --refers-to Host.x=/groups").fails(2, "no such layer");
        shell.attempt(infer + "Host=groups --refers-to Host.groups=/x").fails(1, "refers to no container");
        shell.attempt(infer + "Host=groups --inherit-deep Group").fails(1, "no layers");
        shell.attempt(infer + "Host=groups --map-at /groups/*").fails(1, "files that are maps");
        file("hosts/b.yaml", "{groups: web}");
        shell.attempt(infer + "Host=groups").fails(1, "a list of keys in all");
    }

    @Test
    void aGuessIsOverruledAtAnyPlaceOfAVariable() {
        file("hosts/a.yaml", "{groups: [web], site: {a: 1}, login: {otp: x}}");
        file("groups/web.yaml", "{site: {b: 1}, login: {otp: z}}");
        assertThat(shell.adopt(FLEET + " --map-at '/groups/* site' --secret '/groups/* login.otp'")
                        .out())
                .contains("map<string, int32> site", "otp = 1 [(revtree.secret) = true]");
    }

    @Test
    void keysGiveWayToAVariableWithTheirName() {
        file("groups/web.yaml", "{name: shop}");
        assertThat(shell.adopt(FLEET).err()).contains("/hosts/* file_name").doesNotContain("/hosts/* name");
        assertHost("a", "{groups: [web], mtu: 1500, name: shop}");
    }

    @ParameterizedTest
    @CsvSource({"groups/web.yaml,groups", "defaults.yaml,defaults.yaml"})
    void storedKeysGiveWayToALaterVariable(String name, String source) {
        shell.adopt(FLEET);
        file(name, "{name: shop, mtu: 1}");
        shell.extend(source);
        assertHost("a", "{groups: [web], mtu: 1, name: shop}");
    }

    @Test
    void valuesThatCannotBeInheritedAreListed() {
        file("defaults.yaml", "{groups: [web]}");
        file("groups/web.yaml", "{name: web}");
        assertThat(shell.adopt(FLEET).err())
                .contains("/defaults groups, by config.Host", "/groups/* name, by config.Host");
    }

    @Test
    void laterVariablesAndSecretsReachTheHeirs() {
        file("defaults.yaml", "{motd: hello}");
        shell.adopt(FLEET);
        file("groups/web.yaml", "{ntp: {server: x}, password: Xy7-abc, motd: private}");
        shell.run("revtree keygen net.key");
        shell.run("revtree import groups /groups --extend --seal-with net.key --secret '/groups/* motd'");
        assertHost("a", "{groups: [web], ntp: {server: x}, password: Xy7-abc, motd: private}");
        assertThat(shell.run("revtree get /defaults").out()).doesNotContain("hello");
    }

    @Test
    void aTypeWidensInTheHeirAndAllItsLayers() {
        file("defaults.yaml", "{mtu: 1500, dns: [x], ntp: {server: x}}");
        shell.adopt(FLEET + " --inherit-deep Host");
        file("groups/web.yaml", "{mtu: auto, dns: [], ntp: {poll: 4}}");
        shell.extend("groups");
        assertHost("a", "{groups: [web], mtu: auto, dns: [], ntp: {server: x, poll: 4}}");
    }

    @Test
    void aStoredTreeGainsInheritanceAndLayers() {
        file("groups/web.yaml", "{ntp: {server: x}}");
        shell.adopt("hosts groups");
        shell.extend(FLEET);
        assertHost("a", "{groups: [web], mtu: 1500, ntp: {server: x}}");
    }

    @Test
    void storedFieldsWithDifferentTypesAreRefused() {
        file("groups/web.yaml", "{mtu: auto}");
        shell.adopt("hosts groups defaults.yaml");
        shell.attempt("revtree infer --extend " + FLEET).fails(1, "give both one type");
    }

    @Test
    void aLayerTakesTheTypesOfAHandWrittenHeir() {
        file("net.proto", """
                syntax = 'proto3'; import 'revtree/options.proto'; import 'revtree/rules.proto';
                message Root { repeated Site sites = 1 [(revtree.child_node) = {key: 'id'}]; }
                message Site { string id = 1; string note = 2; repeated Host hosts = 3 [(revtree.child_node) = {key: 'id'}]; }
                message Host {
                  option (revtree.inherits) = '..';
                  enum Mode { SLOW = 0; FAST = 1; }
                  string id = 1; optional Mode mode = 2; map<uint64, string> vlans = 3;
                }
                """);
        shell.run("revtree init --schema net.proto --root Root");
        file("in/s.yaml", "{note: x, mode: FAST, vlans: {7: x}, mtu: 1, hosts: [{id: a}, {id: b, mtu: 0.5}]}");
        assertThat(shell.run("revtree import in /sites --extend").err()).contains("/sites/* note, by Host");
        assertThat(shell.effective("/sites/s/hosts/a"))
                .isEqualTo(JsonParser.parseString("{id: a, mode: FAST, vlans: {'7': x}, mtu: 1}"));
    }
}
