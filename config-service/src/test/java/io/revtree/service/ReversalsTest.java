package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.service.access.Grant;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteInput;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.table.TableFile;
import io.revtree.service.table.TableImport;
import io.revtree.service.text.InputListener;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Files that undo a commit are told from ordinary edits. */
class ReversalsTest {
    private static final WriteOptions DRY_RUN = WriteOptions.dryRun(Choices.NONE, Integer.MAX_VALUE);
    private static final WriteOptions COMMIT = ReviewedNetwork.COMMIT.showing(0);

    private final ReviewedNetwork network = new ReviewedNetwork();
    private final ConfigRoot root = network.root;

    ReversalsTest() {
        network.protections.clear();
        assertThat(apply(1, 1)).isEmpty();
    }

    @AfterEach
    void close() {
        network.close();
    }

    private String head() {
        return root.head().commit().id().toString().substring(0, 12);
    }

    /** Applies a folder whose devices d0, d1 and so on have these VLANs, and returns the warnings, which its plan must have too. */
    private List<String> apply(int... vlans) {
        List<String> planned = apply(DRY_RUN, vlans);
        assertThat(apply(COMMIT, vlans)).isEqualTo(planned);
        return planned;
    }

    private List<String> apply(WriteOptions options, int... vlans) {
        Map<String, Message> files = new HashMap<>();
        for (int i = 0; i < vlans.length; i++) {
            files.put(
                    "/devices/d" + i,
                    Device.newBuilder().setId("d" + i).setVlan(vlans[i]).build());
        }
        Folder folder = new Folder("config", List.of("/devices/*"), null, files);
        TreeService service = network.service("anna");
        TreeHead head = service.head(null);
        return reversals(
                head.apply(folder, ApplyOptions.STANDARD, options, done -> {}).outcome());
    }

    private static List<String> reversals(Outcome outcome) {
        return outcome.advice().stream()
                .filter(each -> each.isAnyOf(Set.of(AdviceCode.UNDOES_COMMIT, AdviceCode.REPEATS_ROLLBACK)))
                .map(Advice::text)
                .toList();
    }

    private String rolledBack(int... vlans) {
        assertThat(apply(COMMIT.confirming(new Deadline(Duration.ofHours(1), null)), vlans))
                .isEmpty();
        String id = head();
        root.confirmations().rollback(id);
        return id;
    }

    private List<String> load(String caller, WriteOptions options, String table) {
        TreeService service = network.service(caller);
        TreeHead head = service.head(null);
        TableImport rows = new TableImport(
                new TableFile("table", ByteString.copyFromUtf8("id,vlan\n" + table), null, List.of()),
                head,
                "/devices",
                false);
        List<Edit> edits = rows.edits(new InputListener(done -> count -> {}, errors -> {}));
        return reversals(head.write(
                new Write.Edits(edits, List.of(), null), options.readFrom(new WriteInput(true, List.of(), List.of()))));
    }

    @Test
    void anOlderCheckoutNamesEachNewerApplyDespiteOtherCommits() {
        assertThat(apply(2, 1)).isEmpty();
        String second = head();
        assertThat(apply(3, 1, 1)).isEmpty();
        String third = head();
        IntStream.range(10, 40).forEach(vlan -> network.commit("main", "bob", vlan, "/devices/d1"));

        assertThat(apply(1, 1))
                .satisfiesExactly(
                        newer -> assertThat(newer).contains("undoes commit " + third + " by anna at /devices/d0 vlan"),
                        older -> assertThat(older).contains(second));
    }

    @Test
    void aCheckoutWithTheLastApplyMayReturnToAnOldValue() {
        assertThat(apply(2, 1)).isEmpty();
        assertThat(apply(2, 2)).isEmpty();
        assertThat(apply(1, 2)).isEmpty();
    }

    @Test
    void anApplyThatReturnedToAnOldValueDoesNotDateACheckout() {
        assertThat(apply(2, 2)).isEmpty();
        String second = head();
        assertThat(apply(2, 1)).isEmpty();

        assertThat(apply(1, 1)).singleElement().asString().contains(second);
    }

    @Test
    void aRolledBackChangeIsNamedWhenItReturnsWithOtherEdits() {
        String faulty = rolledBack(2, 1);
        String rollback = head();

        assertThat(apply(2, 5))
                .singleElement()
                .asString()
                .contains("repeats commit " + faulty + " by anna", "rolled back by commit " + rollback);
        assertThat(apply(2, 6)).isEmpty();
    }

    @Test
    void aCorrectionOfOneValueLetsTheOthersOfARolledBackChangeReturn() {
        String faulty = rolledBack(2, 1, 7);

        assertThat(apply(DRY_RUN, 2, 9, 7)).singleElement().asString().contains(faulty, "/devices/d2");
        assertThat(apply(DRY_RUN, 1, 1, 7)).isEmpty();
        assertThat(apply(DRY_RUN, 3, 1, 7)).isEmpty();
        assertThat(apply(2, 1, 8)).isEmpty();
    }

    @Test
    void anImportThatKeepsOnlyAPartOfAColleaguesEditIsNamed() {
        network.commit("main", "bob", 9, "/devices/d0", "/devices/d1");

        assertThat(load("bob", DRY_RUN, "d0,9\nd1,1")).isEmpty();
        assertThat(load("anna", DRY_RUN, "d0,9\nd1,1"))
                .singleElement()
                .asString()
                .contains("by bob at /devices/d1");
    }

    @Test
    void oneOutdatedRowIsFoundAmongManyChanges() {
        IntFunction<String> rows = vlan -> IntStream.range(0, 120)
                .mapToObj(i -> "a" + i + "," + vlan + "\n")
                .collect(Collectors.joining());
        assertThat(load("anna", COMMIT, rows.apply(1))).isEmpty();
        network.commit("main", "bob", 9, "/devices/d1");

        for (WriteOptions options : List.of(DRY_RUN, COMMIT)) {
            assertThat(load("anna", options, rows.apply(2) + "d1,1"))
                    .singleElement()
                    .asString()
                    .contains("by bob at /devices/d1 vlan");
        }
    }

    @Test
    void aWriteThatIsToFailSearchesFurtherBack() {
        IntFunction<String> rows = vlan -> IntStream.range(0, 120)
                .mapToObj(i -> "a" + i + "," + vlan + "\n")
                .collect(Collectors.joining());
        assertThat(load("anna", COMMIT, rows.apply(1))).isEmpty();
        network.commit("main", "bob", 9, "/devices/d1");
        IntStream.range(10, 90).forEach(vlan -> network.commit("main", "bob", vlan, "/devices/d0"));
        String outdated = rows.apply(2) + "d1,1";

        assertThat(load("anna", DRY_RUN.failingOn(Set.of(AdviceCode.UNDOES_COMMIT)), outdated))
                .singleElement()
                .asString()
                .contains("by bob at /devices/d1 vlan");
    }

    @Test
    void aCallerHearsOnlyOfReadableNodes() {
        network.grants.put("team", List.of(Grant.writing("/devices/d1/**")));
        network.commit("main", "bob", 9, "/devices/d0", "/devices/d1");
        assertThat(load("team", COMMIT, "d1,1"))
                .singleElement()
                .asString()
                .contains("by bob at /devices/d1")
                .doesNotContain("/d0");

        String faulty = rolledBack(1, 4, 4);
        assertThat(load("team", COMMIT, "d1,4"))
                .singleElement()
                .asString()
                .contains("repeats commit " + faulty)
                .doesNotContain("/d2");
    }

    @Test
    void aWriterOfAPartHearsOfAValueThatIsUnsetAgain() {
        network.grants.put("team", List.of(Grant.writing("/devices/d2/**")));
        assertThat(apply(1, 1, 0)).isEmpty();
        network.commit("main", "bob", 9, "/devices/d2");

        assertThat(load("team", COMMIT, "d2,0")).singleElement().asString().contains("by bob");
    }
}
