package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that read files warn if these undo a commit. The service's ReversalsTest has the rules. */
@Tag("ci")
class OutdatedInputTest {
    private final Path folder;
    private final CommandLineRun revtree;

    OutdatedInputTest(@TempDir Path folder) {
        this.folder = folder;
        this.revtree = FleetTree.in(folder);
        load("name,vlan\na,1\nb,1");
    }

    private String load(String table) {
        return revtree.runWith(table, "import", "-", "/devs", "--format", "csv").err();
    }

    private void assertUndoes(String commit, String... command) {
        Result result = revtree.run(command);
        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.err()).contains("undoes commit " + commit.substring(0, 12) + " by ben", "/devs/a vlan");
        assertThat(result.out()).doesNotContain("undoes");
    }

    @Test
    void anOlderCheckoutWarnsInItsPlanAndWhenItIsApplied() {
        String config = folder.resolve("config").toString();
        String plan = folder.resolve("plan").toString();
        revtree.run("export", "--dir", config, "--split", "/devs/*");
        revtree.file("config/devs/a.yaml", "vlan: 2");
        String newer = revtree.run("apply", config, "--author", "ben").commit();
        revtree.file("config/devs/a.yaml", "vlan: 1");

        assertUndoes(newer, "plan", config, "--out", plan);
        assertUndoes(newer, "apply", config, "--dry-run");
        assertUndoes(newer, "apply", plan);
    }

    @Test
    void everyKindOfImportWarns() {
        for (Path old : List.<Path>of(
                revtree.file("old.csv", "name,vlan,role\na,1,"),
                revtree.file("old.yaml", "[{name: a, vlan: 1}, {name: b, vlan: 1}]"),
                Objects.requireNonNull(revtree.file("old/a.yaml", "vlan: 1").getParent()))) {
            String newer = revtree.run("set", "/devs/a", "vlan=2", "role=LEAF", "--author", "ben")
                    .commit();

            assertUndoes(newer, "import", old.toString(), "/devs", "--dry-run");
            assertUndoes(newer, "import", old.toString(), "/devs");
        }
    }

    @Test
    void aTableThatCorrectsAPartOfAnImportIsNotOutdated() {
        assertThat(load("name,vlan\na,2\nb,2") + load("name,vlan\na,1\nb,2")).doesNotContain("undoes");
    }

    @Test
    void aTableWarnsOfARemovedNodeButMayFillAnEmptiedContainer() {
        revtree.run("rm", "/devs/a").commit();
        assertThat(load("name,vlan\na,1\nb,1")).contains("undoes commit", "/devs/a");

        revtree.run("rm", "--all", "/devs").commit();
        assertThat(load("name,vlan\na,1\nb,1")).doesNotContain("undoes");
    }
}
