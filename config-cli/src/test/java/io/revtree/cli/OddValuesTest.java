package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that commands print and keep values that JSON cannot express. */
@Tag("ci")
class OddValuesTest {

    private static final String MILLISECONDS =
            "{\"@type\":\"type.googleapis.com/google.protobuf.Timestamp\",\"@base64\":\"CIiZpuW3Mw==\"}";
    private static final String UNKNOWN_TYPE = "{\"@type\":\"type.googleapis.com/no.Such\",\"@base64\":\"Pz8=\"}";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTreeWithUnreadableValues() {
        revtree = new CommandLineRun(folder).initSmall();
        revtree.run("tag", "sound").prints();
        revtree.run("set", "/devices/olt-1", "installed=" + MILLISECONDS, "vlan=6")
                .commit();
        revtree.run("set", "/adapters/xgs", "vendor_settings=" + UNKNOWN_TYPE).commit();
    }

    @Test
    void getPrintsTheirTypeAndBytes() {
        assertThat(revtree.run("get", "/devices").lines())
                .satisfiesExactly(
                        olt -> assertThat(olt).contains("\"vlan\":6", "\"installed\":" + MILLISECONDS),
                        onu -> assertThat(onu).contains("\"id\":\"onu/2\""));
        assertThat(revtree.run("get", "/", "--deep").succeeds().out()).contains("CIiZpuW3Mw==", "no.Such", "onu/2");
    }

    @Test
    void importReadsAnExportIntoTheSameAndAnotherTree() {
        String export = revtree.run("export").succeeds().out();
        assertThat(revtree.runWith(export, "import", "-").err()).isEqualTo("revtree: nothing changed\n");
        CommandLineRun other = new CommandLineRun(folder.resolve("other")).init();
        other.runWith(export, "import", "-").commit();
        assertThat(other.run("export").succeeds().out()).isEqualTo(export);
    }

    @Test
    void theyAreKeptInYamlToo() {
        String export = revtree.run("export", "--format", "yaml").succeeds().out();
        assertThat(export).contains("\"@base64\": CIiZpuW3Mw==\n");
        revtree.runWith(export, "import", "-", "--format", "yaml").isNote("nothing changed");
    }

    @Test
    void freeJsonIsSetAsWhatItLooksLike() {
        CommandLineRun own = new CommandLineRun(folder.resolve("free"));
        Path schema = own.file("free.proto", """
                syntax = "proto3";
                import "google/protobuf/struct.proto";
                import "google/protobuf/wrappers.proto";
                message Root {
                  google.protobuf.Value free = 1;
                  google.protobuf.ListValue items = 2;
                  google.protobuf.StringValue boxed = 3;
                }
                """);
        own.run("init", "--schema", schema.toString(), "--root", "Root").commit();
        own.run("set", "/", "free=8080", "items=[1, \"a\"]", "boxed={{ .Name }}")
                .commit();
        own.run("find", "/").prints("/\t{\"free\":8080,\"items\":[1,\"a\"],\"boxed\":\"{{ .Name }}\"}");
        own.run("set", "/", "free=some text", "items=null", "boxed=null").commit();
        own.run("find", "/").prints("/\t{\"free\":\"some text\"}");
        own.run("set", "/", "free=null").commit();
        own.run("find", "/").prints("/\t{}");
    }

    @Test
    void diffAndWatchPrintTheWholeValue() {
        revtree.run("diff", "sound", "main")
                .prints(
                        "~ /adapters/xgs vendor_settings: unset -> " + UNKNOWN_TYPE,
                        "~ /devices/olt-1 vlan: 5 -> 6",
                        "~ /devices/olt-1 installed: unset -> " + MILLISECONDS);
        revtree.run("diff", "sound", "main", "--json-patch")
                .prints("[{\"op\":\"add\",\"path\":\"/adapters/0/vendor_settings\",\"value\":" + UNKNOWN_TYPE + "},"
                        + "{\"op\":\"replace\",\"path\":\"/devices/0/vlan\",\"value\":6},"
                        + "{\"op\":\"add\",\"path\":\"/devices/0/installed\",\"value\":" + MILLISECONDS + "}]");
        assertThat(revtree.run("watch", "/**", "--from", "sound", "-n", "2").lines())
                .satisfiesExactly(
                        device -> assertThat(device).contains(MILLISECONDS, "\"fields\":[\"vlan\",\"installed\"]"),
                        adapter -> assertThat(adapter).contains(UNKNOWN_TYPE, "\"fields\":[\"vendor_settings\"]"));
    }

    @Test
    void aConflictShowsTheValuesOfBothSides() {
        revtree.run("branch", "rollout", "sound").prints();
        revtree.run("set", "/devices/olt-1", "installed=2026-01-02T03:04:05.5Z", "--branch", "rollout")
                .commit();
        CommandLineRun.Result merge = revtree.run("merge", "rollout");
        assertThat(merge.code()).isEqualTo(1);
        assertThat(merge.out())
                .isEqualTo("! /devices/olt-1 installed: base unset, ours " + MILLISECONDS
                        + ", theirs \"2026-01-02T03:04:05.500Z\"\n");
    }

    @Test
    void aTimestampIsPrintedAsOneValue() {
        revtree.run("set", "/devices/onu%2F2", "installed=2026-01-02T03:04:05Z").commit();
        String newest = revtree.run("set", "/devices/onu%2F2", "installed=2026-01-02T03:04:06.5Z")
                .commit();
        revtree.run("diff", "main~1", "main")
                .prints("~ /devices/onu%2F2 installed: \"2026-01-02T03:04:05Z\" -> \"2026-01-02T03:04:06.500Z\"");
        assertThat(revtree.run("blame", "/devices/onu%2F2").lines())
                .filteredOn(line -> line.startsWith("installed"))
                .singleElement()
                .asString()
                .startsWith("installed\t" + newest.substring(0, 12));
        revtree.run("set", "/devices/onu%2F2", "installed.seconds=7").fails(1, "installed", "is a single value");
    }

    /** Creates a tree from messages in proto2, whose root has the type {@code Root}. */
    private CommandLineRun initOf(String messages) {
        CommandLineRun own = new CommandLineRun(folder.resolve("own"));
        Path schema = own.file("own.proto", "syntax = \"proto2\";\n" + messages);
        own.run("init", "--schema", schema.toString(), "--root", "Root").commit();
        return own;
    }

    @Test
    void importKeepsUnknownFieldsOfListElements() {
        CommandLineRun line = initOf("""
                message Root { optional string name = 1; repeated Stop stops = 2; }
                message Stop { optional string name = 1; extensions 100 to 200; }
                """);
        String stops = "[{\"name\":\"B\",\"@unknown\":\"ogYCNHk=\"}]";
        line.run("set", "/", "name=a", "stops=" + stops).commit();
        String export = line.run("export").succeeds().out();
        assertThat(line.runWith(export, "import", "-").err()).isEqualTo("revtree: nothing changed\n");
        line.runWith(export.replace("\"B\"", "\"C\""), "import", "-").commit();
        line.run("diff", "main~1", "main", "--whole").prints("~ / stops: " + stops + " -> " + stops.replace("B", "C"));
    }

    @Test
    void setReadsTheUnknownFieldsThatGetPrints() {
        CommandLineRun own = initOf("message Root { optional string name = 1; }");
        own.run("set", "/", "--json", "{\"name\":\"a\",\"@unknown\":\"oAYH\"}").commit();
        String node = own.run("get", "/").succeeds().out();
        assertThat(node).contains("\"@unknown\": \"oAYH\"");
        assertThat(own.runWith(node, "set", "/").err()).isEqualTo("revtree: nothing changed\n");
        own.run("set", "/", "name=b").commit();
        assertThat(own.run("get", "/").succeeds().out()).isEqualTo(node.replace("\"a\"", "\"b\""));
    }

    @Test
    void aProtoNameIsPreferredToTheSameJsonNameOfAnotherField() {
        CommandLineRun pump = initOf("""
                message Root {
                  optional string type = 1 [json_name = "category"];
                  optional string kind = 2 [json_name = "type"];
                }
                """);
        pump.run("set", "/", "type=a", "kind=b").commit();
        pump.run("set", "/", "type=c").commit();
        pump.run("diff", "main~1", "main").prints("~ / type: \"a\" -> \"c\"");
        pump.run("set", "/", "2.type=d").fails(1, "Root has no field 2; it has type, kind");
        String export = pump.run("export").succeeds().out();
        assertThat(pump.runWith(export, "import", "-").err()).isEqualTo("revtree: nothing changed\n");
    }

    @Test
    void oneFieldCanBeSetWhileRequiredFieldsAreMissing() {
        CommandLineRun shop = new CommandLineRun(folder.resolve("shop"));
        Path schema = shop.file("shop.proto", """
                syntax = "proto2";
                message Shop { repeated Item items = 1; optional Address address = 2; }
                message Item { required string sku = 1; optional int32 price = 2; }
                message Address { required string city = 1; optional string street = 2; }
                """);
        shop.run("init", "--schema", schema.toString(), "--root", "Shop", "--child", "Shop.items=sku")
                .commit();
        shop.run("add", "/items", "price=3").fails(1, "/items", "sku");
        shop.run("add", "/items", "sku=tea", "price=3").commit();
        shop.run("set", "/items/tea", "price=4").commit();
        shop.run("diff", "main~1", "main").prints("~ /items/tea price: 3 -> 4");
        shop.run("set", "/", "address.street=Rua").commit();
        shop.run("diff", "main~1", "main").prints("~ / address: unset -> {\"street\":\"Rua\"}");
        assertThat(shop.run("get", "/", "--deep").succeeds().out()).contains("\"street\": \"Rua\"");

        String export = shop.run("export").succeeds().out();
        assertThat(export).contains("\"city\": null");
        assertThat(shop.runWith(export, "import", "-").err()).isEqualTo("revtree: nothing changed\n");
        shop.runWith("{\"address\": {\"street\": \"Rua\"}}", "import", "-")
                .fails(1, "stdin, line 1, $.address of Shop: the required field city is missing");
    }
}
