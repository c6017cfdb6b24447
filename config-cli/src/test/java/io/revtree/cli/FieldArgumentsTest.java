package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for the arguments of set and find that lead into maps and free JSON. */
class FieldArgumentsTest {

    private static final String SCHEMA = """
            syntax = "proto3";
            import "google/protobuf/struct.proto";
            import "revtree/options.proto";
            message Root { repeated Svc svcs = 1 [(revtree.child_node) = {key: "id"}]; }
            message Limits { int32 cpu = 1; int32 mem = 2; google.protobuf.Value extra = 3; }
            message Svc {
              string id = 1; google.protobuf.Struct values = 2; Limits limits = 3; map<string, Limits> quota = 4;
              map<int32, string> codes = 5; map<string, google.protobuf.Struct> charts = 6;
            }
            """;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree(@TempDir Path folder) {
        revtree = new CommandLineRun(folder);
        revtree.run("init", "--schema", revtree.file("app.proto", SCHEMA).toString(), "--root", "Root")
                .commit();
        revtree.runWith("""
                        svcs:
                        - id: a
                          values: {image: {name: web, tag: v0}, a.b/c: 1, hosts: [x]}
                          quota: {eu: {cpu: 1, mem: 2}}
                          codes: {10: x, 20: y}
                        - id: b
                        """, "import", "-", "--format", "yaml").commit();
    }

    private void assertHas(String id, String field, String json) {
        assertThat(JsonParser.parseString(revtree.run("get", "/svcs/" + id).out())
                        .getAsJsonObject()
                        .get(field))
                .isEqualTo(JsonParser.parseString(json));
    }

    private List<String> found(String argument) {
        return revtree.run("find", "/svcs/*", argument).lines().stream()
                .map(line -> line.substring("/svcs/".length(), line.indexOf('\t')))
                .toList();
    }

    @Test
    void dotsLeadIntoFreeJsonAndKeepItsOtherMembers() {
        revtree.run(
                        "set",
                        "/svcs/a",
                        "values.image.tag=v1",
                        "values.a.b/c=2.5",
                        "values.hosts=null",
                        "values.tls.on=true")
                .commit();
        assertHas("a", "values", "{image: {name: web, tag: v1}, 'a.b/c': 2.5, tls: {on: true}}");
        revtree.run("set", "/svcs/b", "values.no.such=null").isNote("nothing changed");
        revtree.run("set", "/svcs/b", "values.x.y=\"1.10\"", "values.z=[1]", "limits.extra.k=007")
                .commit();
        assertHas("b", "values", "{x: {y: '1.10'}, z: [1]}");
        assertHas("b", "limits", "{extra: {k: '007'}}");
    }

    @Test
    void findComparesOneMemberOfFreeJson() {
        assertThat(found("values.image.tag=v0")).containsExactly("a");
        assertThat(found("values.image.tag=v1")).isEmpty();
        assertThat(found("values.a.b/c=1")).containsExactly("a");
        assertThat(found("values.image.tag=null")).containsExactly("b");
        assertThat(found("values.image.tag.x=null")).containsExactly("a", "b");
    }

    @Test
    void anArgumentThatFreeJsonWouldMisreadIsRefused() {
        Map.of(
                        "values.image.tag.x=1", "values.image.tag: is not an object",
                        "values.hosts.0=y", "values.hosts: is a list; name one element, as in values.hosts[0]",
                        "values.hosts[1]=y", "has no element 1",
                        "values.d\\.e=y", "at character 9",
                        "values..x=y", "a name is missing",
                        "values.image.tag=1.10",
                                "write 1.1 for the number, or 'values.image.tag=\"1.10\"' for the text",
                        "values.id=9007199254740993", "values.id: 9007199254740993 has too many digits")
                .forEach((argument, problem) ->
                        revtree.run("set", "/svcs/a", argument).fails(1, problem));
        String opaque = "{\"@type\": \"type.googleapis.com/google.protobuf.Value\", \"@base64\": \"\"}";
        revtree.run("set", "/svcs/a", "values.odd=" + opaque).commit();
        revtree.run("set", "/svcs/a", "values.odd.x=1").fails(1, "values.odd: is not an object");
    }

    @Test
    void aPathIntoTheEntryOfAMapIsRefusedWithTheArgumentThatWorks() {
        revtree.run("set", "/svcs/a", "quota.eu.cpu=3")
                .fails(1, "all that follows quota is one key", "write 'quota[\"eu\"].cpu=3'");
        revtree.run("set", "/svcs/a", "quota.us.east.mem=3").fails(1, "write 'quota[\"us.east\"].mem=3'");
        revtree.run("set", "/svcs/a", "charts.web.image.tag=v1").fails(1, "write 'charts[\"web\"].image.tag=v1'");
        revtree.run("set", "/svcs/b", "quota.eu.cpu={\"mem\": 1}").commit();
        assertHas("b", "quota", "{'eu.cpu': {mem: 1}}");
    }

    @Test
    void aNumericKeyMeansItsEntryInEverySpelling() {
        revtree.run("set", "/svcs/a", "codes.010=z", "codes.+20=null").commit();
        assertHas("a", "codes", "{10: z}");
        revtree.run("set", "/svcs/a", "codes.1=a", "codes.01=b").fails(2, "codes.01 is the same key as codes.1");
        revtree.run("set", "/svcs/a", "codes.x=a").fails(1, "codes: has keys of type int32, and x is not one");
    }
}
