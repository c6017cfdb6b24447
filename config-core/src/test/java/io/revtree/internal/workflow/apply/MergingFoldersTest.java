package io.revtree.internal.workflow.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.CommitOptions;
import io.revtree.CommitOutcome;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.InvalidPathException;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.NodeNotFoundException;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.internal.fault.KeyChangeException;
import io.revtree.internal.fault.ReadOnlyFieldException;
import io.revtree.sample.Gateways.Chain;
import io.revtree.sample.Gateways.Filter;
import io.revtree.sample.Gateways.Gateway;
import io.revtree.sample.Gateways.Listener;
import io.revtree.sample.Gateways.Router;
import io.revtree.sample.annotated.Limits;
import io.revtree.sample.annotated.Rack;
import io.revtree.sample.annotated.Site;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.FaultyStore.Call;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules by which files are merged into a tree. */
class MergingFoldersTest extends Applying {

    @Test
    void aHotfixStaysAsDriftThroughLaterApplies() {
        hotfix(A, 99);
        files.put(A, file(A).putLabels("team", "web").build());
        assertThat(plan()).containsExactly("UPDATE " + A, "drift UPDATE " + A);

        apply();
        edit(B, 2);
        apply();
        pruneAll();

        assertThat(other.refresh().get(A)).isEqualTo(file(A).setPort(99).build());
        assertThat(port(B)).isEqualTo(2);
        assertThat(plan()).containsExactly("drift UPDATE " + A);
        assertThat(report().isEdited()).isFalse();
    }

    @Test
    void aValueThatBothChangeConflictsOnceAndIsDriftIfTheTreeWins() {
        hotfix(A, 99);
        edit(A, 2);

        assertThat(plan()).containsExactly("conflict " + A + " port");
        assertThatThrownBy(this::apply).isInstanceOf(MergeConflictException.class);
        prepare(root, ApplyOptions.STANDARD, MergeChoice.OURS).submit();

        assertThat(port(A)).isEqualTo(99);
        assertThat(plan()).containsExactly("drift UPDATE " + A);
    }

    @Test
    void aNodeWhoseFileIsGoneIsListedUntilItIsPruned() {
        files.remove(B);
        edit(A, 2);
        apply();

        assertThat(plan()).containsExactly("listed " + B);
        apply(PRUNE);
        assertThat(other.refresh().exists(B)).isFalse();

        other.add("/listeners", listener("b", 1));
        assertThat(plan(root, PRUNE)).containsExactly("drift ADD " + B);
    }

    @Test
    void pruningANodeWithAHotfixConflicts() {
        files.remove(B);
        hotfix(B, 99);

        assertThat(plan()).containsExactly("listed " + B);
        assertThat(plan(root, PRUNE)).containsExactly("conflict " + B);
    }

    @Test
    void aNodeThatTheFolderNeverHadGoesOnlyWithExactAndPrune() {
        other.add("/listeners", listener("c", 1));
        hotfix(A, 99);

        assertThat(plan(root, EXACT)).containsExactly("UPDATE " + A, "listed " + C);
        apply(EXACT);

        assertThat(plan(root, PRUNE)).containsExactly("drift ADD " + C);
        assertThat(plan(root, new ApplyOptions(true, true, false))).containsExactly("REMOVE " + C);
    }

    @Test
    void aPatternWithoutAnyFileRemovesNothingUnlessThatIsAllowed() {
        files.clear();

        assertThat(plan(root, new ApplyOptions(true, true, false))).containsExactly("listed " + A, "listed " + B);
        assertThat(report().emptyPatterns()).containsExactly(LISTENERS);
        assertThat(plan(root, new ApplyOptions(true, false, true))).containsExactly("REMOVE " + A, "REMOVE " + B);
    }

    @Test
    void aChildWithinAFileGoesWithoutPruneButOneWithAFileDoesNot() {
        other.add(A + "/probes", probe("p"));
        export(LISTENERS);
        files.put(A, file(A).clearProbes().build());
        assertThat(plan()).containsExactly("REMOVE " + A + "/probes/p");

        export("/", PROBES);
        files.put("/", Gateway.newBuilder().addListeners(listener("b", 1)).build());
        assertThatThrownBy(this::plan).hasMessageContaining("the files lack " + A + " above it");
        files.remove(A + "/probes/p");
        assertThat(plan()).containsExactly("listed " + A);
    }

    @Test
    void theNodesOfAPatternWithoutAFileDoNotGoWithTheNodeAboveThem() {
        other.add(A + "/probes", probe("p"));
        export("/", PROBES);
        files.clear();
        files.put("/", Gateway.newBuilder().addListeners(listener("b", 1)).build());

        assertThat(plan(root, new ApplyOptions(true, false, false))).containsExactly("listed " + A);
        assertThat(report().emptyPatterns()).containsExactly(PROBES);
        assertThat(plan(root, new ApplyOptions(true, false, true))).contains("REMOVE " + A);
    }

    @Test
    void aNodeThatBothAddedMergesByFieldAndKeepsTheChildrenOfTheTree() {
        export(LISTENERS, PROBES);
        other.add(
                "/listeners", listener("c", 1).toBuilder().addProbes(probe("p")).build());
        edit(C, 2);

        assertThat(plan()).containsExactly("conflict " + C + " port", "drift ADD " + C + "/probes/p");
        prepare(root, PRUNE, MergeChoice.THEIRS).submit();

        assertThat(other.refresh().get(C, -1))
                .isEqualTo(file(C).addProbes(probe("p")).build());
    }

    @Test
    void withoutABaseAValueThatDiffersNeedsExact() {
        exported = null;
        files.remove(B);
        edit(C, 1);
        assertThat(plan()).containsExactly("ADD " + C, "drift ADD " + B);

        edit(A, 2);
        assertThatThrownBy(this::plan).isInstanceOf(ConfigException.class).hasMessageContainingAll(A, "--exact");
        assertThatThrownBy(() -> prepare(root, PRUNE, MergeChoice.THEIRS).submit())
                .isInstanceOf(ConfigException.class);
        apply(EXACT);

        assertThat(port(A)).isEqualTo(2);
        assertThat(plan(root, PRUNE)).containsExactly("drift ADD " + B);
    }

    @Test
    void nothingOutsideThePatternsIsTouchedOrCreated() {
        other.add(A + "/probes", probe("p"));
        other.add(B + "/probes", probe("p"));
        export(A + "/probes/*");
        hotfix(A, 99);
        files.clear();
        files.put(A + "/probes/q", probe("q"));

        assertThat(plan(root, new ApplyOptions(true, true, true)))
                .containsExactly("REMOVE " + A + "/probes/p", "ADD " + A + "/probes/q");
        apply(PRUNE);
        other.remove(A);

        assertThat(plan()).containsExactly("drift REMOVE " + A + "/probes/q");
        apply();
        assertThat(plan()).containsExactly("drift REMOVE " + A + "/probes/q");
        assertThatThrownBy(() -> apply(EXACT))
                .isInstanceOf(NodeNotFoundException.class)
                .hasMessageContaining("no pattern of the folder covers it");
    }

    @Test
    void changedPatternsAreNoRemovals() {
        ApplyOptions all = new ApplyOptions(true, false, true);
        other.add(A + "/probes", probe("p"));
        export(A);
        patterns = List.of(LISTENERS);
        assertThat(plan(root, all)).containsExactly("drift ADD " + B);

        export(LISTENERS, PROBES);
        apply();
        patterns = List.of(LISTENERS);
        files.remove(A + "/probes/p");
        assertThat(plan(root, all)).containsExactly("drift ADD " + A + "/probes/p");

        patterns = List.of(A, PROBES);
        files.remove(B);
        files.put(A + "/probes/p", probe("p"));
        assertThat(plan(root, all)).isEmpty();
        apply(all);
        patterns = List.of(LISTENERS, PROBES);
        assertThat(plan(root, all)).containsExactly("drift ADD " + B);
        edit(B, 2);
        assertThatThrownBy(this::plan).hasMessageContainingAll(B, "did not cover", "the same name");
    }

    @Test
    void aListOfChildrenIsOneValueOfItsFile() {
        other.add("/spares", listener("x", 1));
        other.add("/spares", listener("y", 1));
        export("/", LISTENERS);
        other.remove("/spares/0");
        apply();
        pruneAll();
        assertThat(plan()).containsExactly("drift LIST /spares");

        files.put("/", Gateway.newBuilder().addSpares(listener("z", 1)).build());
        assertThat(plan()).containsExactly("conflict / spares");
        apply(EXACT);
        assertThat(other.refresh().list("/spares")).containsExactly(listener("z", 1));
    }

    @Test
    void anotherEncodingAndUnknownFieldsAreNeitherChangeNorDrift() {
        Router prefix = Router.newBuilder().setStatPrefix("web").build();
        Router header = Router.newBuilder().putHeaders("k", "v").build();
        Any canonical = Any.pack(prefix.toBuilder().mergeFrom(header).build());
        Any reversed = canonical.toBuilder()
                .setValue(header.toByteString().concat(prefix.toByteString()))
                .build();
        UnknownFieldSet unknown = UnknownFieldSet.newBuilder()
                .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(7).build())
                .build();
        Listener stored = withFilter(reversed).setUnknownFields(unknown).build();
        other.update(A, stored);
        export(LISTENERS);
        files.put(A, withFilter(canonical).build());

        assertThat(plan()).isEmpty();
        assertThat(plan(root, EXACT)).isEmpty();
        edit(A, 2);
        apply();

        assertThat(other.refresh().get(A))
                .isEqualTo(stored.toBuilder().setPort(2).build());
        assertThat(plan()).isEmpty();
    }

    private static Listener.Builder withFilter(Any config) {
        return listener("a", 1).toBuilder()
                .addChains(Chain.newBuilder().addFilters(Filter.newBuilder().setConfig(config)));
    }

    @Test
    void singleChildrenHaveFilesAndAccessOfFieldsHolds() {
        Rack rack = Rack.newBuilder().setId("r").build();
        Site own = Site.newBuilder().setName("oslo").addRacks(rack).build();
        try (KvStore sites = KvStores.open("memory:");
                ConfigRoot site = ConfigRoot.create(
                        sites,
                        own.toBuilder().setLimits(Limits.newBuilder().setLow(1)).build())) {
            patterns = List.of("/", "/limits");
            exportedPatterns = patterns;
            exported = site.head().commit().id();
            files.clear();
            files.put(
                    "/",
                    own.toBuilder()
                            .setRacks(0, rack.toBuilder().setPowerDraw(5))
                            .build());

            assertThat(plan(site, PRUNE)).containsExactly("listed /limits");
            assertThat(plan(site, new ApplyOptions(true, false, true))).containsExactly("REMOVE /limits");

            files.put("/", own.toBuilder().setName("bergen").build());
            assertThatThrownBy(prepare(site.with(CommitOptions.standard().strict()))::submit)
                    .isInstanceOf(ReadOnlyFieldException.class);
        }
    }

    @Test
    void filesThatDoNotFitThePatternsAreRefused() {
        export(LISTENERS, PROBES);
        assertThat(refusal("/spares/0", listener("x", 1))).hasMessageContaining("matches no pattern");
        assertThat(refusal(A, listener("b", 1))).isInstanceOf(KeyChangeException.class);
        assertThat(refusal(A, file(A).addProbes(probe("p")).build())).hasMessageContaining("a file of its own");
        assertThat(refusal(C + "/probes/p", probe("p"))).hasMessageContaining("the files lack " + C);
        patterns = List.of("/", LISTENERS);
        assertThat(refusal(A, listener("a", 1))).hasMessageContaining("drop the pattern /");

        for (String pattern : List.of("/listeners/**", "/*/*", "/spares/*")) {
            assertThatThrownBy(() -> FilePatterns.of(root.head().schema(), List.of(pattern)))
                    .isInstanceOf(InvalidPathException.class);
        }
    }

    private Throwable refusal(String path, Message file) {
        Folder folder = new Folder("config", patterns, exported, Map.of(path, file));
        return catchThrowable(root.prepareApply(folder, PRUNE, conflict -> MergeChoice.LEAVE, done -> {})::submit);
    }

    @Test
    @Tag("ci")
    void aPlanOfManyFilesWritesNothingAndReadsLittle() {
        other.transactVoid(edit -> {
            for (int i = 0; i < 2_000; i++) {
                edit.add("/listeners", listener("n".repeat(300) + i, 1));
            }
        });
        export(LISTENERS);
        edit(A, 2);
        long writes = store.calls(Call.PUBLISH) + store.calls(Call.COMPARE_AND_SET_REF);
        long reads = store.calls(Call.READ_BLOBS);

        assertThat(plan()).containsExactly("UPDATE " + A);

        assertThat(store.calls(Call.READ_BLOBS) - reads).isLessThan(20);
        assertThat(store.calls(Call.PUBLISH) + store.calls(Call.COMPARE_AND_SET_REF))
                .isEqualTo(writes);
        assertThat(report().base()).isEqualTo(FolderReport.Base.EXPORTED);
        assertThat(apply().kind()).isEqualTo(CommitOutcome.Kind.COMMITTED);
    }
}
