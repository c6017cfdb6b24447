package io.revtree.sealing;

import static io.revtree.sealing.Fleets.A;
import static io.revtree.sealing.Fleets.B;
import static io.revtree.sealing.Fleets.PLAIN;
import static io.revtree.sealing.Fleets.device;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.MergeChoice;
import io.revtree.Retention;
import io.revtree.SecretException;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.folder.PreparedApply;
import io.revtree.sealing.fleet.Device;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets in the files of a folder, and in the records of its base. */
class FoldersTest {

    private Fleets fleets;

    @BeforeEach
    void open(@TempDir Path folder) {
        fleets = new Fleets(folder);
    }

    @AfterEach
    void close() {
        fleets.close();
    }

    private static PreparedApply apply(ConfigBranch branch, Message a, Message b) {
        Folder folder = new Folder("config", List.of("/devices/*"), null, Map.of(A, a, B, b));
        return branch.prepareApply(folder, ApplyOptions.STANDARD, conflict -> MergeChoice.LEAVE, done -> {});
    }

    @Test
    void allPlainSecretsAreRefusedWithoutTheirValues() {
        PreparedApply apply = apply(
                fleets.create(),
                device("a").setPassword(PLAIN).build(),
                device("b").putTokens("api", PLAIN).build());

        assertThatThrownBy(apply::preview)
                .isInstanceOf(SecretException.class)
                .hasMessageContainingAll(A + " password", B + " tokens", "revtree seal")
                .hasMessageNotContaining(PLAIN);
        assertThatThrownBy(apply::submit).isInstanceOf(SecretException.class);
    }

    @Test
    void aSealedTextIsNoChangeAndANewOneLands() {
        ConfigRoot root = fleets.create();
        Device a = root.get(A, Device.class);
        Device padded = a.toBuilder().setPassword(a.getPassword() + "\n").build();
        assertThat(apply(root, padded, root.get(B)).preview().changes()).isEmpty();
        apply(root, a, root.get(B)).submit();

        String text = root.head().seal(A, "password", ByteString.copyFromUtf8("newer"));
        apply(root, a.toBuilder().setPassword(text).build(), root.get(B)).submit();

        assertThat(Fleets.revealed(fleets.keyHolder(), A)).isEqualTo("newer");
    }

    @Test
    void afterARekeyingTheOldFilesAreRefusedAndTheNewTextsAreNoChange() {
        ConfigRoot root = fleets.create();
        Message a = root.get(A);
        Message b = root.get(B);
        apply(root, a, b).submit();
        fleets.rekey();

        assertThatThrownBy(apply(root, a, b)::submit).hasMessageContaining("export the folder again");
        PreparedApply again = apply(root, root.refresh().get(A), root.get(B));
        assertThat(again.preview().changes()).isEmpty();
        assertThat(again.preview().conflicts()).isEmpty();
        assertThat(root.folders().list().get(0).bases().get(0).commit())
                .isEqualTo(root.head().commit());
    }

    @Test
    void afterAMarkingNoFolderKeepsAPlainValueOnAnyBranch() {
        ConfigRoot old = fleets.createUnmarked();
        Message a = old.get(A);
        old.folders().keepExport("unapplied", old.head().commit().id(), List.of("/"));
        apply(old, a, old.get(B)).submit();
        old.setField(A, "password", "hotfix");
        apply(old, a, old.get(B, Device.class).toBuilder().setNote("main").build())
                .submit();
        ConfigBranch side = old.branch("side", "main");
        ConfigRoot root = fleets.with(fleets.marked(), false);
        root.upgradeSchema("mark");
        apply(side, a, old.get(B, Device.class).toBuilder().setNote("side").build())
                .submit();
        root.branch("side").merge("main");
        assertThat(stored()).contains(PLAIN);

        root.prune(Retention.lastCommits(1).grace(Duration.ZERO));
        root.collectGarbage();

        assertThat(stored()).doesNotContain(PLAIN);
        assertThat(root.folders().list())
                .singleElement()
                .matches(folder -> folder.bases().size() == 2);
    }

    private String stored() {
        return fleets.store.readBlobs(fleets.store.scanBlobs().toList()).values().stream()
                .map(blob -> new String(blob, ISO_8859_1))
                .collect(Collectors.joining());
    }
}
