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
import io.revtree.CommitId;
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
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** Exports the devices, and returns the way to apply edited files. */
    private static BiFunction<Message, Message, PreparedApply> exported(ConfigRoot root, boolean isApplied) {
        CommitId commit = root.refresh().commit().id();
        List<String> patterns = List.of("/devices/*");
        root.folders().keepExport("config", commit, patterns);
        BiFunction<Message, Message, PreparedApply> files = (a, b) -> root.prepareApply(
                new Folder("config", patterns, commit, Map.of(A, a, B, b)),
                ApplyOptions.STANDARD,
                conflict -> MergeChoice.LEAVE,
                done -> {});
        if (isApplied) {
            files.apply(root.get(A), root.get(B)).submit();
        }
        return files;
    }

    private static void pruneIf(boolean isPruned, ConfigRoot root) {
        if (isPruned) {
            root.prune(Retention.lastCommits(1).grace(Duration.ZERO));
            root.collectGarbage();
        }
    }

    private static Device withPassword(ConfigRoot root, Device device, String plain) {
        String path = "/devices/" + device.getName();
        return device.toBuilder()
                .setPassword(root.refresh().seal(path, "password", ByteString.copyFromUtf8(plain)))
                .build();
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    @Tag("ci")
    void rekeyingsAreNeitherDriftNorConflictAndAreNotUndone(boolean isApplied, boolean isPruned) {
        ConfigRoot root = fleets.create();
        Device a = root.get(A, Device.class);
        Device b = root.get(B, Device.class);
        var files = exported(root, isApplied);
        for (int i = 0; i < 2; i++) {
            fleets.rekey();
            pruneIf(isPruned, root);
        }
        String rekeyed = Fleets.password(root.refresh(), B);

        for (String edit : List.of("first", "second")) {
            PreparedApply apply = files.apply(
                    withPassword(root, a, edit), b.toBuilder().setNote(edit).build());
            apply.submit();

            assertThat(apply.report().drift()).isEmpty();
            assertThat(Fleets.revealed(fleets.keyHolder(), A)).isEqualTo(edit);
            assertThat(root.get(B))
                    .isEqualTo(b.toBuilder().setNote(edit).setPassword(rekeyed).build());
        }
        assertThat(stored().contains(b.getPassword())).isEqualTo(!isPruned);
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    @Tag("ci")
    void aHotfixOfASecretIsStillOneAfterARekeying(boolean isApplied, boolean isPruned) {
        ConfigRoot root = fleets.create();
        Device a = root.get(A, Device.class);
        Message b = root.get(B);
        var files = exported(root, isApplied);
        root.setField(A, "password", "hotfix");
        fleets.rekey();
        pruneIf(isPruned, root);

        assertThat(files.apply(withPassword(root, a, "edit"), b).preview().conflicts())
                .hasSize(1);
        files.apply(a, b).submit();
        files.apply(a, b).submit();

        assertThat(Fleets.revealed(fleets.keyHolder(), A)).isEqualTo("hotfix");
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void aMarkingConflictsWithNoEdit(boolean isApplied, boolean isPruned) {
        fleets.createUnmarked();
        ConfigRoot root = fleets.writer();
        Device a = root.get(A, Device.class);
        var files = exported(root, isApplied);
        fleets.with(fleets.marked(), false).upgradeSchema("mark");
        pruneIf(isPruned, root);

        files.apply(withPassword(root, a, "edit"), root.get(B)).submit();

        assertThat(Fleets.revealed(fleets.keyHolder(), A)).isEqualTo("edit");
    }

    @Test
    void anExportStaysNewerThanTheLastApplyThroughARekeyingAndAPrune() {
        ConfigRoot root = fleets.create();
        Message a = root.get(A);
        Message b = root.get(B);
        apply(root, a, b).submit();
        root.setField(A, "note", "hotfix");
        var files = exported(root, false);
        fleets.rekey();
        pruneIf(true, root);

        files.apply(a, b).submit();

        assertThat(root.get(A, Device.class).getNote()).isEmpty();
    }

    @Test
    void anExactApplyKeepsASecretThatARestoreHasSealedAnew() {
        ConfigRoot root = fleets.create();
        Folder folder = new Folder("config", List.of("/devices/*"), null, Map.of(A, root.get(A), B, root.get(B)));
        root.setField(A, "password", "hotfix");
        fleets.rekey();
        ConfigRoot holder = fleets.keyHolder();
        holder.restore(A, "main~2");

        PreparedApply apply = holder.prepareApply(
                folder, new ApplyOptions(false, true, false), conflict -> MergeChoice.LEAVE, done -> {});

        assertThat(apply.preview().changes()).isEmpty();
    }

    @Test
    void anEditThatWasSealedWithTheRetiredKeyIsRefused() {
        ConfigRoot root = fleets.create();
        PreparedApply apply =
                exported(root, true).apply(withPassword(root, root.get(A, Device.class), "edit"), root.get(B));
        fleets.rekey();

        assertThatThrownBy(apply::submit).hasMessageContainingAll("(" + A + " password)", "revtree seal");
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
                .map(folder -> folder.name() + " " + folder.bases().size())
                .containsExactly("config 2", "unapplied 0");
    }

    private String stored() {
        return fleets.store.readBlobs(fleets.store.scanBlobs().toList()).values().stream()
                .map(blob -> new String(blob, ISO_8859_1))
                .collect(Collectors.joining());
    }
}
