package io.revtree.cli;

import static io.revtree.cli.NestedTree.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for diff --unified and diff A...B. */
@Tag("ci")
class UnifiedDiffTest {

    private final String url = "memory:" + UUID.randomUUID();
    private final KvStore store = KvStores.open(url);
    private CommandLineRun revtree;

    @TempDir
    private Path folder;

    @BeforeEach
    void createTree() {
        revtree = NestedTree.create(folder, url, store);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aHunkHasItsContextAndTheFieldPathOfItsChange() {
        revtree.run("set", WEB, "routes[1].match.prefix=/store").commit();
        revtree.run("diff", "main~1", "-U", "2")
                .prints(
                        "--- a/listeners/web.yaml",
                        "+++ b/listeners/web.yaml",
                        "@@ -7,5 +7,5 @@ routes[1].match.prefix",
                        " - name: shop",
                        "   match:",
                        "-    prefix: /shop",
                        "+    prefix: /store",
                        "   cluster: b",
                        " - name: rest");
        assertThat(revtree.run("show", "--unified", "--color", "always").out())
                .contains("\u001b[32m+    prefix: /store\u001b[m");
    }

    @Test
    void aRemovedElementIsOneBlockThatBeginsWithItsDash() {
        revtree.run("set", WEB, "routes[2]=null").commit();
        revtree.run("rm", "/spares/0").commit();
        assertThat(revtree.run("diff", "main~2", "-U0").lines())
                .containsSequence("@@ -11,4 +10,0 @@ routes[2]", "-- name: rest")
                .endsWith("+++ b/spares.yaml", "@@ -1 +0,0 @@ spares[0].name", "-- name: one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"git apply", "patch -p1 -i"})
    void otherProgramsApplyItToTheFilesThatGetPrints(String program) throws Exception {
        assumeTrue(ShellSession.isInstalled(program.split(" ", 2)[0]));
        Path web = revtree.file("listeners/web.yaml", yaml(WEB));
        Path admin = revtree.file("listeners/admin.yaml", yaml("/listeners/admin"));
        revtree.run("set", WEB, "port=1", "routes[1]=null", "config.routes[0].cluster=two\nlines")
                .commit();
        revtree.run("rm", "/listeners/admin").commit();
        revtree.run("add", "/listeners", "name=new one").commit();
        revtree.file("change.patch", revtree.run("diff", "main~3", "--unified").out());

        ProcessBuilder apply = new ProcessBuilder((program + " change.patch").split(" ", -1));
        apply.environment().put("GIT_CEILING_DIRECTORIES", String.valueOf(folder.getParent()));
        Process process =
                apply.directory(folder.toFile()).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(said).isZero();
        assertThat(web).hasContent(yaml(WEB));
        assertThat(admin).doesNotExist();
        assertThat(folder.resolve("listeners/new one.yaml")).hasContent("name: new one");
    }

    private String yaml(String path) {
        return revtree.run("get", path, "--format", "yaml").out();
    }

    @Test
    void threeDotsCompareFromTheMergeBase() {
        revtree.run("branch", "lab").succeeds();
        revtree.run("set", WEB, "port=1", "--branch", "lab").commit();
        revtree.run("set", WEB, "values.image.tag=v1").commit();

        revtree.run("diff", "main...lab").prints("~ /listeners/web port: unset -> 1");
        revtree.run("diff", "...lab", WEB).prints("~ /listeners/web port: unset -> 1");
        revtree.run("diff", "lab...").prints("~ /listeners/web values.image.tag: \"v0\" -> \"v1\"");
        revtree.run("diff", "main...lab", "lab").fails(2, "names both states");
        revtree.run("tag", "main...lab").succeeds();
        revtree.run("diff", "main...lab").prints();
    }
}
