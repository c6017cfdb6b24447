package io.revtree.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the shell of a caller who has one service of a served tree, whose newest commit has changed another. */
@Tag("ci")
class PartialReaderTest {

    private static final String API = "/services/api";
    private static final AccessPolicy OWN = caller -> List.of(Grant.writing(API + "/**"));

    @RegisterExtension
    private static final Stages STAGES = new Stages();

    private final Stage stage = STAGES.next(settings -> settings);
    private final CommandLineRun anna;

    PartialReaderTest() {
        stage.administer("set", "/services/db", "replicas=7");
        stage.access(OWN);
        anna = stage.serverShell("anna");
    }

    @Test
    void aHiddenCommitHasNoMadeUpTimeAndIsNotTakenForPruned() {
        assertThat(anna.run("branch").lines()).singleElement().asString().endsWith("\t-\t-\t(hidden)");
        assertThat(anna.run("show").lines())
                .hasSize(3)
                .endsWith("-- you may read nothing that this commit has changed");
        assertThat(anna.run("log", "--long").lines()).singleElement().asString().contains("\t-\t", "\tadmin\t");
    }

    @Test
    void completionAndEditingKnowTheReadablePartAlone() {
        anna.run("__complete", "--", "words", "get", "/services/").prints(API, API + "/ports");
        anna.run("edit", "/services/db").fails(1, "anna may not read /services/db");

        anna.with("VISUAL", "sed -i s/Optics/Edited/").run("edit", "/").commit();

        assertThat(stage.storeShell("admin").run("diff", "main~1").lines())
                .singleElement()
                .asString()
                .contains(API, "Fjord Edited");
    }

    @Test
    void aFolderIsExportedOnlyIfAllThatItCoversIsReadable(@TempDir Path parent) {
        Path folder = parent.resolve("files");

        anna.run("export", "--dir", folder.toString(), "--split", "/services/*").fails(1, "pattern /services/*");
        assertThat(folder).doesNotExist();

        anna.run("export", "--dir", folder.toString(), "--split", API).prints("1 file written, 0 removed, 0 unchanged");
        assertThat(anna.run("plan", folder.toString()).code()).isZero();
    }

    @Test
    void aWatchEndsWithItsRight() throws InterruptedException {
        // Only an open watch makes the server ask the policy in the thread that checks watches.
        CountDownLatch isWatching = new CountDownLatch(1);
        stage.access(caller -> {
            if (Thread.currentThread().getName().equals("revtree-watched-branches")) {
                isWatching.countDown();
            }
            return OWN.grants(caller);
        });
        CompletableFuture<Result> watch = Scenarios.inBackground(() -> anna.run("watch", API));
        assertThat(isWatching.await(2, TimeUnit.MINUTES)).isTrue();

        stage.access(caller -> List.of(Grant.reading("/services/db")));

        watch.orTimeout(2, TimeUnit.MINUTES).join().fails(1, "anna may not read " + API);
    }
}
