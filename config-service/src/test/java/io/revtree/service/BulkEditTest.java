package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.revtree.ChangeId;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.UnexpectedChangeException;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.AdapterConfig;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.LogLevel;
import io.revtree.examples.access.Note;
import io.revtree.examples.access.Port;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.service.access.Access;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Search;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.root.RootService;
import io.revtree.service.table.TableExport;
import io.revtree.service.table.TableFile;
import io.revtree.service.table.TableImport;
import io.revtree.service.text.InputListener;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Edits by a pattern and conditions, where they meet other writers, rights, proposals and deadlines. */
class BulkEditTest {

    private static final WriteOptions COMMIT = new WriteOptions(null, false, null, Choices.NONE, 100, null);

    private final SmallNetwork network = new SmallNetwork();
    private final ConfigRoot root = network.root;
    private final AtomicInteger tries = new AtomicInteger();

    @AfterEach
    void close() {
        network.close();
    }

    private static Write.Bulk set(String pattern, String where, String assignment) {
        return new Write.Bulk(
                new Edit.Update(pattern, new Patch.Assigned(List.of(assignment))), List.of(where), nodes -> {});
    }

    private static Write.Bulk inPorto() {
        return set("/devices/*", "labels.site=Porto", "vlan=9");
    }

    private static Write.Bulk remove(String pattern, String where) {
        return new Write.Bulk(new Edit.Remove(pattern), List.of(where), nodes -> {});
    }

    /** Makes an edit, during whose first try another writer commits. */
    private Outcome overtaken(Write.Bulk bulk, Runnable other) {
        return network.write(new Write.Bulk(bulk.edit(), bulk.where(), nodes -> {
            if (nodes == 1 && tries.incrementAndGet() == 1) {
                CompletableFuture.runAsync(other, Thread::startVirtualThread).join();
            }
        }));
    }

    private List<Integer> vlans() {
        return root.list("/devices", Device.class).stream().map(Device::getVlan).toList();
    }

    private TreeHead team(Grant... grants) {
        AccessPolicy policy = caller -> List.of(grants);
        return new RootService(root, false)
                .as(new Access(root, () -> policy, caller -> caller)
                        .permit(new Identity("team", Identity.Ceiling.WRITE), Audit.NONE))
                .head(null);
    }

    @Test
    void aNodeThatComesToMatchBeforeTheLandingIsChanged() {
        Outcome outcome = overtaken(inPorto(), () -> root.setField("/devices/olt-1", "labels.site", "Porto"));

        assertThat(vlans()).containsExactly(9, 9, 9);
        assertThat(outcome.selection()).isEqualTo(new NodeSelection(3, false));
    }

    @Test
    void aNodeThatCeasesToMatchBeforeTheLandingIsSpared() {
        overtaken(inPorto(), () -> root.setField("/devices/olt-3", "labels.site", "Faro"));

        assertThat(vlans()).containsExactly(1, 9, 3);
    }

    @Test
    void theChildOfANodeThatIsAddedMeanwhileIsSelected() {
        overtaken(
                remove("/devices/*/ports/*", "port_no>9"),
                () -> root.add(
                        "/devices",
                        Device.newBuilder()
                                .setId("new")
                                .addPorts(Port.newBuilder().setPortNo(11))
                                .build()));

        assertThat(root.count("/devices/new/ports")).isZero();
    }

    @Test
    void aChangeThatLeavesTheSelectionAloneIsMergedWithoutASecondTry() {
        overtaken(inPorto(), () -> root.setField("/devices/olt-3", "model", "X"));

        assertThat(tries).hasValue(1);
        assertThat(vlans()).containsExactly(1, 9, 9);
        assertThat(network.device("olt-3").getModel()).isEqualTo("X");
    }

    @Test
    void removalsFromAListHitTheSelectedChildrenAndANewOne() {
        root.add("/notes", Note.newBuilder().setText("keep").build());

        overtaken(
                remove("/notes/*", "text!=keep"),
                () -> root.add("/notes", Note.newBuilder().setText("new").build()));

        assertThat(root.list("/notes", Note.class)).extracting(Note::getText).containsExactly("keep");
    }

    @Test
    void eachNodeKeepsTheRestOfItsMapsAndSubMessages() {
        network.write(set("/devices/*", "vlan>0", "labels.site=Beja"));
        network.write(set("/adapters/*", "id~.", "config.retries=0"));
        network.write(set("/adapters/*", "id~.", "config.endpoints[+]=a"));
        network.write(set("/adapters/*", "id~.", "config.endpoints[+]=b"));

        assertThat(network.device("olt-2").getLabelsMap()).isEqualTo(Map.of("site", "Beja", "rack", "r2"));
        assertThat(root.get("/adapters/xgs", Adapter.class).getConfig())
                .isEqualTo(AdapterConfig.newBuilder()
                        .setLogLevel(LogLevel.DEBUG)
                        .setRetries(0)
                        .addEndpoints("a")
                        .addEndpoints("b")
                        .build());
    }

    @Test
    void aNodeAndItsChildCanBothBeRemoved() {
        network.write(remove("/devices/**", "admin_state!=DISABLED"));

        assertThat(vlans()).isEmpty();
    }

    @Test
    void noMatchIsAnErrorButNoChangeIsNot() {
        assertThatThrownBy(() -> network.write(set("/devices/*", "vlan>3", "vlan=1")))
                .hasMessageContaining("no node meets the conditions");
        assertThat(network.write(set("/devices/*", "vlan=3", "vlan=3")).kind()).isEqualTo(Outcome.Kind.UNCHANGED);
    }

    @Test
    void hiddenNodesAreLeftOutAndTheCallerIsTold() {
        TreeHead head = team(Grant.writing("/devices/olt-2/**"), Grant.writing("/devices/olt-3/ports/*"));

        assertThat(head.write(set("/devices/*", "vlan<9", "vlan=9"), COMMIT).selection())
                .isEqualTo(new NodeSelection(1, true));
        assertThat(vlans()).containsExactly(1, 9, 3);
        assertThat(head.write(remove("/devices/olt-2/ports/*", "port_no>0"), COMMIT)
                        .selection())
                .isEqualTo(new NodeSelection(2, false));
        assertThatThrownBy(() -> head.write(set("/devices/*", "vlan=1", "vlan=9"), COMMIT))
                .hasMessageContaining("no node that you may read");
    }

    @Test
    void aTeamImportsItsOwnExportThoughItSeesOnlyTheKeysOfSomeNodes() {
        TreeHead head = team(Grant.writing("/devices/olt-2/**"), Grant.writing("/devices/olt-3/ports/*"));
        StringBuilder csv = new StringBuilder();
        new TableExport(head, "/**", List.of(), () -> head.find(new Search("/**", List.of(), null))).write(csv::append);
        TableFile file = new TableFile("table", ByteString.copyFromUtf8(csv.toString()), null, List.of());

        List<Edit> edits =
                new TableImport(file, head, "/", false).edits(new InputListener(done -> rows -> {}, errors -> {}));

        assertThat(csv).contains("/devices/olt-3,");
        assertThat(head.write(new Write.Edits(edits, List.of(), "main"), COMMIT))
                .isEqualTo(Outcome.UNCHANGED);
    }

    @Test
    void aMatchThatTheCallerMayOnlyReadRefusesAll() {
        TreeHead head = team(Grant.reading("/**"), Grant.writing("/devices/olt-2/**"));

        assertThatThrownBy(() -> head.write(inPorto(), COMMIT)).hasMessageContaining("may not change /devices/olt-3");
        assertThat(vlans()).containsExactly(1, 2, 3);
    }

    @Test
    void aProposalKeepsTheSelectionThatWasReviewed() {
        Outcome proposed = network.service.head(null).write(inPorto(), COMMIT.by(Passage.PROPOSAL));
        root.setField("/devices/olt-1", "labels.site", "Porto");
        assertThat(vlans()).containsExactly(1, 2, 3);

        network.service
                .proposals()
                .land(Objects.requireNonNull(proposed.proposal()).id(), null, 0);

        assertThat(proposed.selection()).isEqualTo(new NodeSelection(2, false));
        assertThat(vlans()).containsExactly(1, 9, 9);
    }

    @Test
    void aPreviewedChangeDoesNotLandOnAnotherSelection() {
        ChangeId seen = Objects.requireNonNull(network.service
                .head(null)
                .write(inPorto(), WriteOptions.dryRun(Choices.NONE, 0))
                .changeId());
        root.setField("/devices/olt-1", "labels.site", "Porto");

        assertThatThrownBy(() -> network.service.head(null).write(inPorto(), COMMIT.expecting(seen)))
                .isInstanceOf(UnexpectedChangeException.class);
    }

    @Test
    void anEditWithADeadlineIsReliedOnAndTakenBack() {
        Outcome waiting =
                network.service.head(null).write(inPorto(), COMMIT.confirming(new Deadline(Duration.ofHours(1), null)));
        CommitId id = Objects.requireNonNull(waiting.commit()).id();

        assertThat(network.write(set("/devices/*", "vlan>0", "vlan=9")).reliesOn())
                .extracting(DeadlineStatus::commit)
                .containsExactly(id);
        root.confirmations().rollback(id.toString());

        assertThat(vlans()).containsExactly(9, 2, 3);
    }

    @Test
    void theNumberOfRegularExpressionsIsBounded() {
        List<String> many = IntStream.range(0, 17).mapToObj(i -> "id~o|" + i).toList();

        assertThatThrownBy(() -> network.write(Write.Edits.of(inPorto().edit()).selecting(many)))
                .hasMessageContaining("at most 16");
    }

    @Test
    void aSelectionTakesNoBaseAndNoOtherEdit() {
        Edit edit = inPorto().edit();
        for (Write.Edits edits : List.of(
                Write.Edits.of(edit, edit),
                new Write.Edits(List.of(edit), List.of(), "main"),
                Write.Edits.of(new Edit.Move("/devices/*", "/devices/a")))) {
            assertThatThrownBy(() -> edits.selecting(List.of("vlan>0"))).isInstanceOf(RequestException.class);
        }
    }

    @Test
    void aLongValueCountsAgainstTheMemoryOfARequestOnceForEachNode() {
        AtomicLong searched = new AtomicLong();
        Write.Bulk large = set("/devices/*", "vlan>0", "model=" + "x".repeat(1 << 20));

        assertThatThrownBy(() -> WorkMemory.run(
                        new FixedMemory(4 << 20),
                        () -> network.write(new Write.Bulk(large.edit(), large.where(), searched::set))))
                .isInstanceOf(LimitExceededException.class);
        assertThat(searched).hasValue(1);
    }
}
