package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for the import of containers, and of children whose keys are missing or the same. */
class ImportTest {

    private CommandLineRun revtree;

    @BeforeEach
    void createTree(@TempDir Path folder) {
        revtree = new CommandLineRun(folder).initSmall();
    }

    private CommandLineRun.Result importYaml(String yaml, String path) {
        return revtree.run("import", revtree.file("in.yaml", yaml).toString(), path);
    }

    @Test
    void aListReplacesTheChildrenOfAContainer() {
        String ports = "[{\"port_no\": 10, \"label\": \"c\"}, {\"port_no\": 3}, {\"port_no\": 2}]";
        var preview = revtree.runWith(ports, "import", "-", "/devices/olt-1/ports", "--dry-run");
        assertThat(preview.code()).isZero();
        assertThat(preview.out().lines()).hasSize(3).contains("~ /devices/olt-1/ports/10 label: \"b\" -> \"c\"");
        revtree.run("ls", "/devices/olt-1/ports").prints("1", "2", "10");
        revtree.runWith(ports, "import", "-", "/devices/olt-1/ports")
                .removesNodes("1 node ", ": /devices/olt-1/ports/1;");
        revtree.run("ls", "/devices/olt-1/ports").prints("2", "3", "10");
        assertThat(revtree.run("diff", "main~1", "main").lines())
                .isEqualTo(preview.out().lines().toList());
        importYaml("[{text: only}]", "/notes").commit();
        revtree.run("get", "/notes").prints("{\"text\":\"only\"}");
        importYaml("[]", "/devices").removesNodes("5 nodes");
        revtree.run("ls", "/devices").prints();
    }

    @Test
    void aRemovalBehindThousandsOfOtherChangesIsNoted() {
        IntFunction<String> devices = vlan -> IntStream.range(0, 2_100)
                .mapToObj(i -> "- {id: d" + i + ", vlan: " + vlan + "}\n")
                .collect(Collectors.joining());
        importYaml(devices.apply(1) + "- id: newest", "/devices").removesNodes("5 nodes");
        importYaml(devices.apply(2), "/devices").removesNodes("removes 1 node ", ": /devices/newest;");
    }

    @Test
    void whatGetPrintsOfAContainerAsYamlChangesNothing() {
        for (String container : new String[] {"/devices", "/notes", "/logical_devices/l/ports"}) {
            importYaml(
                            revtree.run("get", container, "--deep", "--format", "yaml")
                                    .out(),
                            container)
                    .isNote("nothing changed");
        }
    }

    @Test
    void aFaultInAListHasItsPlace() {
        importYaml("- id: a\n- id: b\n  vlan: x", "/devices").fails(1, "in.yaml, line 3, column 9, $[1].vlan");
        importYaml("id: a", "/devices").fails(1, "/devices is a container", "a list", "/devices/KEY");
        importYaml("[]", "/devices/none/ports").fails(1, "/devices/none");
    }

    @Test
    void twoChildrenWithOneKeyAreNamedByTheirLines() {
        importYaml("devices:\n- id: a\n- id: b\n- id: a", "/")
                .fails(
                        1,
                        "in.yaml, line 4, column 3, $.devices[2]: has the same id 'a' as the child at line 2, column 3");
        importYaml("- id: a\n- id: a", "/devices").fails(1, "line 2, column 3, $[1]: has the same id 'a'");
        revtree.runWith(
                        "{\"logicalDevices\": [{\"id\": \"l\", \"ports\": [\n{\"port_no\": 1},\n{\"portNo\": 1}]}]}",
                        "import",
                        "-")
                .fails(1, "stdin, line 3, $.logicalDevices[0].ports[1]: has the same device_id and port_no ',1'");
    }

    @Test
    void childrenWithoutKeysAreToldTheKeyField() {
        importYaml("devices:\n- vlan: 1\n- vlan: 2", "/")
                .fails(1, "in.yaml, line 3, column 3, $.devices[1]: the key field id is missing", "line 2, column 3");
        importYaml("- id: a\n  ports: [{label: x}, {label: y}]", "/devices")
                .fails(1, "$[0].ports[1]: the key field port_no is missing");
        importYaml("ports: [{port_no: 0}, {port_no: 0}]\nid: a", "/devices/a").fails(1, "has the same port_no '0'");
    }
}
