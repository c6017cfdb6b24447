package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The advice about changes after which the values of a layer, or all values, no longer reach the devices. */
class LostDeliveryAdviceTest {

    private static final String NET = """
            syntax = "proto3";
            import "revtree/options.proto";
            import "revtree/rules.proto";
            message Net {
              Role defaults = 1 [(revtree.child_node) = {}];
              repeated Host hosts = 2 [(revtree.child_node) = {key: "name"}];
            }
            message Role { optional uint32 mtu = 1; optional string site = 2; }
            message Host {
              option (revtree.inherits) = "/defaults";
              string name = 1;
              optional uint32 mtu = 2;
              optional string site = 3;
            }
            """;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree(@TempDir Path folder) {
        revtree = new CommandLineRun(folder);
        assertCommitted(revtree.run("init", "--root", "Net", "--schema", file("net.proto", NET)));
        revtree.run("set", "/defaults", "mtu=1500", "site=faro").succeeds();
        revtree.run("add", "/hosts", "name=a").succeeds();
        revtree.run("add", "/hosts", "name=b", "mtu=1500", "site=faro").succeeds();
    }

    private String file(String name, String text) {
        return revtree.file(name, text).toString();
    }

    private Result upgrade(String schema, String failOn) {
        return revtree.run("schema", "--schema", file("net.proto", schema), "--fail-on", failOn);
    }

    private static void assertStopped(Result result, String advice) {
        assertThat(result.code()).as("%s", result).isOne();
        assertThat(result.err()).containsOnlyOnce(advice).contains("stopped by");
    }

    private static void assertCommitted(Result result) {
        assertThat(result.code()).as("%s", result).isZero();
    }

    @Test
    void anImportOfEffectiveValuesIsAdvised() {
        String effective = file("all.json", revtree.run("export", "--effective").out());

        assertStopped(
                revtree.run("import", effective, "--fail-on", "hides-inherited"), "inherited values into /hosts/a, so");
    }

    @Test
    void anOverrideThatDiffersOrIsTypedIsNotAdvised() {
        String other = file("a.yaml", "name: a\nmtu: 9000\n");

        assertCommitted(revtree.run("import", other, "/hosts/a", "--fail-on", "hides-inherited"));
        assertCommitted(revtree.run("set", "/hosts/a", "site=faro", "--fail-on", "hides-inherited"));
    }

    @Test
    void aRenameInTheLayerAloneIsAdvised() {
        assertStopped(
                upgrade(NET.replace("mtu = 1", "size = 1"), "weakens-schema"),
                "ends the inheritance of Host from Role: mtu");

        assertCommitted(upgrade(NET.replace("mtu", "size"), "weakens-schema"));
    }

    @Test
    void aRenameInThePatternOfAReconcilerIsAdvised() {
        assertCommitted(revtree.run("branch", "lab"));
        assertCommitted(revtree.run("reconcile", "pull", "/hosts/*", "--agents"));
        String renamed = NET.replace("Host hosts", "Host machines");

        assertStopped(upgrade(renamed, "locks-out-programs"), "reconciler pull makes no further call");

        String file = file("net.proto", renamed);
        assertCommitted(revtree.run("schema", "--schema", file, "--branch", "lab", "--fail-on", "locks-out-programs"));
        assertCommitted(upgrade(NET.replace("site", "place"), "locks-out-programs"));
        assertThat(revtree.run("schema", "--schema", file("net.proto", renamed)).err())
                .contains("reconciler pull makes no further call");
    }
}
