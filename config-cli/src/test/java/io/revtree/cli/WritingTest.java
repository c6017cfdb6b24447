package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.service.text.TextInput;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for import, set, add, rm and restore. */
class WritingTest {

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder).initSmall();
    }

    @Test
    void aJsonObjectSetsOnlyItsOwnFieldsUnderEitherName() {
        revtree.run("set", "/devices/onu%2F2", "--json", "{\"parentId\": null, \"vlan\": 3}", "--dry-run")
                .previews("~ /devices/onu%2F2 parent_id: \"olt-1\" -> unset", "~ /devices/onu%2F2 vlan: unset -> 3");
    }

    @Test
    void oneEntryOfAMapCanBeSetAndRemoved() {
        revtree.run("set", "/devices/olt-1", "labels.topology.kubernetes.io/zone=a", "labels.rack=7")
                .commit();
        assertThat(revtree.run("find", "/devices/*", "labels.topology.kubernetes.io/zone=a")
                        .lines())
                .singleElement()
                .asString()
                .contains("\"site\":\"Faro\"", "\"topology.kubernetes.io/zone\":\"a\"", "\"rack\":\"7\"");
        revtree.run("find", "/devices/*", "labels.rack=8").prints();
        revtree.run("set", "/devices/olt-1", "labels.site=null", "labels.rack=null")
                .commit();
        assertThat(revtree.run("get", "/devices/olt-1").out()).contains("zone").doesNotContain("site", "rack");
        revtree.run("add", "/devices", "id=new", "labels.site=Lagos").commit();
        revtree.run("find", "/devices/*", "labels.site=Lagos")
                .prints("/devices/new\t{\"id\":\"new\",\"labels\":{\"site\":\"Lagos\"}}");
    }

    @Test
    void setChangesOnlyTheGivenFields() {
        revtree.run("set", "/devices/olt-1", "vlan=7", "vendor=new one").commit();
        assertThat(revtree.run("get", "/devices/olt-1").lines())
                .contains("  \"vlan\": 7,", "  \"vendor\": \"new one\",", "  \"kind\": \"OLT\",");
        revtree.run("ls", "/devices/olt-1/ports", "--count").prints("3");
    }

    @Test
    void setChangesAndClearsFieldsOfSubMessages() {
        revtree.run("set", "/adapters/xgs", "config.log_level=ERROR", "config.retries=null", "vendor=")
                .commit();
        revtree.run("get", "/adapters").prints("{\"id\":\"xgs\",\"config\":{\"log_level\":\"ERROR\"}}");
    }

    @Test
    void setReadsJsonFromAnArgumentOrStdin() {
        revtree.run("set", "/devices/olt-1", "--json", "{\"vlan\": null, \"serialNumber\": \"S\"}")
                .commit();
        revtree.runWith("{\"labels\": {}}", "set", "/devices/olt-1").commit();
        revtree.run("rm", "/devices/onu%2F2").commit();
        revtree.run("get", "/devices").prints("{\"id\":\"olt-1\",\"kind\":\"OLT\",\"serial_number\":\"S\"}");
    }

    @Test
    void setChangesTheRootAndAnUnsetSingleChild() {
        revtree.run("set", "/", "name=other").commit();
        revtree.run("set", "/health", "state=DYING").commit();
        assertThat(revtree.run("get", "/", "--depth", "1").lines())
                .contains("  \"name\": \"other\",", "    \"state\": \"DYING\"");
    }

    @Test
    void addReadsArgumentsOrJsonWithChildren() {
        revtree.run("add", "/devices", "id=new", "vlan=3").commit();
        revtree.runWith("{\"id\": \"two\", \"ports\": [{\"port_no\": 4}]}", "add", "/devices")
                .commit();
        revtree.run("add", "/notes", "text=third").commit();
        revtree.run("ls", "/devices").prints("new", "olt-1", "onu%2F2", "two");
        revtree.run("ls", "/devices/two/ports").prints("4");
        revtree.run("ls", "/notes").prints("0", "1", "2");
    }

    @Test
    void addSaysWhereTheKeyBelongs() {
        revtree.run("add", "/devices", "kind=ONU").fails(1, "/devices: the new child has no key");
        revtree.run("add", "/devices/onu-3", "kind=ONU")
                .fails(1, "/devices/onu-3 is not a container; add the child to /devices");
        revtree.run("add", "/devices", "--json", "{\"id\": \"\", \"ports\": [{}]}")
                .fails(1, "no key");
    }

    @Test
    void aListWithoutBracketsIsRefusedWithAnExample() {
        revtree.run("set", "/adapters/xgs", "config.endpoints=10.0.0.1")
                .fails(1, "config.endpoints is a list; write 'config.endpoints=[\"10.0.0.1\"]'");
    }

    @Test
    void rmRemovesSeveralInOneCommit() {
        revtree.run("rm", "/devices/olt-1", "/devices/onu%2F2", "-m", "all gone")
                .commit();
        revtree.run("ls", "/devices").prints();
        assertThat(revtree.run("log").lines()).hasSize(3);
    }

    @Test
    void aRefusedCommandChangesNothing() {
        revtree.run("rm", "/devices/olt-1", "/devices/absent").fails(1, "/devices/absent");
        revtree.run("ls", "/devices", "--count").prints("2");
        assertThat(revtree.run("log").lines()).hasSize(2);
    }

    @Test
    void withoutAChangeThereIsNoCommitButANote() {
        CommandLineRun.Result result = revtree.run("set", "/devices/olt-1", "vlan=5");
        assertThat(result.code()).isZero();
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).isEqualTo("revtree: nothing changed\n");
        assertThat(revtree.run("set", "/devices/olt-1", "uptime_seconds=99").err())
                .contains("nothing changed");
        assertThat(revtree.run("log").lines()).hasSize(2);
    }

    @Test
    void logPrintsMessageAndAuthor() {
        revtree.run("set", "/", "name=x", "-m", "grüße", "--author", "Änne").commit();
        revtree.run("set", "/", "name=y").commit();
        assertThat(revtree.run("log", "-n", "2").lines())
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("\ttester\tset / name"),
                        line -> assertThat(line).endsWith("\tÄnne\tgrüße"));
    }

    @Test
    void importChangesOnlyDifferentFields() {
        String exported = revtree.run("export").succeeds().out();
        assertThat(revtree.runWith(exported, "import", "-").err()).isEqualTo("revtree: nothing changed\n");
        revtree.runWith(exported.replace("\"vlan\": 5", "\"vlan\": 8"), "import", "-")
                .commit();
        revtree.run("diff", "main~1", "main").prints("~ /devices/olt-1 vlan: 5 -> 8");
    }

    @Test
    void yamlIsReadAndPrintedWhereverJsonIs() {
        String yaml = revtree.run("export", "--format", "yaml").succeeds().out();
        assertThat(yaml).contains("\n- id: olt-1\n  kind: OLT\n");
        revtree.run("import", revtree.file("tree.yml", yaml).toString()).isNote("nothing changed");
        revtree.runWith(yaml.replace("vlan: 5", "vlan: 8"), "import", "-", "--format", "YAML")
                .commit();
        revtree.run("diff", "main~1", "main").prints("~ /devices/olt-1 vlan: 5 -> 8");
        revtree.run("set", "/devices/olt-1", "--yaml", "{vendor: no, vlan: null}")
                .commit();
        revtree.runWith("serial_number: 0777 # a text", "set", "/devices/olt-1", "--format", "yaml")
                .commit();
        revtree.run("get", "/devices/olt-1", "--format", "yaml")
                .prints(
                        "id: olt-1",
                        "kind: OLT",
                        "vendor: \"no\"",
                        "serial_number: \"0777\"",
                        "labels:",
                        "  site: Faro");
        revtree.run("add", "/notes", "--yaml", "text: 3").commit();
        revtree.run("get", "/notes", "--format", "yaml").prints("- text: first", "- text: second", "- text: \"3\"");
        revtree.run("set", "/", "--yaml", "vlan: 7").fails(1, "--yaml, line 1, column 7, $.vlan of access.Network");
        revtree.run("export", "--format", "xml").fails(2, "'xml' is neither json nor yaml");
        revtree.run("set", "/", "--yaml", "name: a", "--json", "{}").fails(2, "--yaml");
    }

    @Test
    void aTreeOfTheGreatestDepthIsExportedAndImported() {
        CommandLineRun deep = new CommandLineRun(folder.resolve("deep"));
        Path schema = deep.file("deep.proto", """
                syntax = "proto3";
                message Menu { string id = 1; Menu only = 2; repeated Menu items = 3; }
                """);
        deep.run(
                        "init",
                        "--schema",
                        schema.toString(),
                        "--root",
                        "Menu",
                        "--child",
                        "Menu.only",
                        "--child",
                        "Menu.items=id")
                .commit();
        deep.run("set", "/only".repeat(200), "id=last").commit();
        deep.run("set", "/only".repeat(198), "id=owner").commit();
        deep.run("add", "/only".repeat(198) + "/items", "id=a").commit();
        for (String format : new String[] {"json", "yaml"}) {
            String export = deep.run("export", "--format", format).succeeds().out();
            deep.runWith(export, "import", "-", "--format", format).isNote("nothing changed");
        }
        String tooDeep = "{\"only\":".repeat(201) + "{}" + "}".repeat(201);
        deep.runWith(tooDeep, "import", "-").fails(1, "nested deeper than a path of 200 segments");
    }

    @Test
    void faultsInArgumentsSpeakOfWhatWasTyped() {
        revtree.run("set", "/devices/olt-1", "installed=yesterday")
                .fails(1, "revtree: installed: \"yesterday\" is not a time; write it as in \"2026-01-31T12:00:00Z\"");
        revtree.run("set", "/devices/olt-1", "mac_address=a", "ipv4_address=b")
                .fails(1, "revtree: ipv4_address: is set together with mac_address; only one of the two can be set");
        revtree.run("set", "/devices/olt-1", "labels={site}")
                .fails(1, "revtree: labels: not JSON: names are written in quotes: \"site\"");
        revtree.run("set", "/adapters/xgs", "config.retries=x").fails(1, "revtree: config.retries: \"x\" is not");
    }

    @Test
    void nullInATextFieldIsATextAndTheUserIsTold() {
        CommandLineRun.Result result = revtree.run("set", "/", "name=null");
        assertThat(result.err())
                .isEqualTo("revtree: name gets the text \"null\"; to empty it, write name= [null-as-text]\n");
        assertThat(result.code()).isZero();
        revtree.run("set", "/", "name=").commit();
        revtree.run("find", "/", "name=null").prints("/\t{}");
    }

    @Test
    void importAtAPathReplacesOrAddsOneNode() {
        revtree.runWith("{\"id\": \"olt-1\", \"vlan\": 1}", "import", "-", "--at-path", "/devices/olt-1")
                .removesNodes();
        revtree.runWith("{\"id\": \"brand new\"}", "import", "-", "--at-path", "/devices/brand new")
                .commit();
        revtree.run("ls", "/devices").prints("brand new", "olt-1", "onu%2F2");
        revtree.run("ls", "/devices/olt-1/ports").prints();
        revtree.runWith("{\"id\": \"b\"}", "import", "-", "/devices/a").fails(1, "/devices/a");
        revtree.runWith("{}", "import", "-", "/devices/a", "--at-path", "/devices/a")
                .fails(2, "give the path once");
        revtree.runWith("{}", "import", "-", "--at-path", "/devices").fails(1, "/devices is a container");
    }

    @Test
    void restoreWorksForASubtreeAndForTheWholeTree() {
        revtree.run("tag", "good").prints();
        revtree.run("rm", "/devices/olt-1").commit();
        revtree.run("set", "/", "name=spoilt").commit();
        revtree.run("restore", "/devices/olt-1", "good", "-m", "again").commit();
        revtree.run("ls", "/devices/olt-1/ports", "--count").prints("3");
        assertThat(revtree.run("get", "/").out()).contains("spoilt");
        revtree.run("restore", "/", "good").commit();
        revtree.run("diff", "good", "main").prints();
        assertThat(revtree.run("restore", "/", "good").err()).contains("nothing changed");
        assertThat(revtree.run("log").lines().get(1)).endsWith("\ttester\tagain");
        revtree.run("restore", "/", "absent").fails(1, "absent");
    }

    @Test
    void refusedChangesEndWithExitCode1() {
        revtree.run("add", "/devices", "id=olt-1").fails(1, "/devices/olt-1");
        revtree.run("add", "/devices/olt-1", "vlan=1").fails(1, "/devices/olt-1");
        revtree.run("rm", "/health").fails(1, "/health");
        revtree.run("rm", "/").fails(1, "/");
        revtree.run("rm", "/devices").fails(1, "/devices");
        revtree.run("set", "/devices/absent", "vlan=1").fails(1, "/devices/absent");
        revtree.run("set", "/devices/olt-1", "id=other").fails(1, "/devices/olt-1");
        revtree.run("set", "/devices", "vlan=1").fails(1, "/devices");
        revtree.run("set", "/devices/olt-1", "--json", "{\"ports\": []}").fails(1, "ports");
    }

    @Test
    void jsonThatDoesNotFitTheSchemaIsRefused() {
        revtree.runWith("{\"devices\": [\n{\"id\": \"a\", \"color\": 1}]}", "import", "-")
                .fails(1, "stdin, line 2, $.devices[0].color");
        revtree.runWith("hello", "import", "-")
                .fails(1, "stdin, line 1, column 1: not JSON: a text is written in quotes");
        revtree.runWith("[".repeat(500_000), "import", "-").fails(1, "nest deeper");
        revtree.run("import", folder.resolve("absent.json").toString()).fails(1, "there is no such file");
        revtree.run("import", folder.toString()).fails(1, "/ is not a container with keys");
        revtree.run("set", "/devices/olt-1", "--json", "[1]").fails(1, "--json");
        revtree.runWith("{\"devices\": [{\"id\": \"a\"}, {\"id\": \"a\"}]}", "import", "-")
                .fails(1, "/devices/a");
    }

    @Test
    @Tag("ci")
    void aTooLargeImportIsRefused() {
        revtree.runWith(" ".repeat(TextInput.BYTES_MAX + 1), "import", "-").fails(1, "over 64 MiB", "--at-path");
    }

    @Test
    void wrongArgumentsEndWithExitCode2() {
        revtree.run("set", "/devices/olt-1", "vlan").fails(2, "FIELD=VALUE");
        revtree.run("set", "/devices/olt-1", "vlan=1", "--json", "{}").fails(2, "--json");
        revtree.run("set").fails(2, "PATH");
        revtree.run("rm").fails(2, "PATH");
        revtree.run("import").fails(2, "FILE");
    }
}
