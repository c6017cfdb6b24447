package io.revtree.server;

import static io.revtree.server.LayeredFleet.DRY_RUN;
import static io.revtree.server.LayeredFleet.node;
import static io.revtree.server.LayeredFleet.set;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.server.message.RecordMessages;
import io.revtree.service.HeirChanges;
import io.revtree.service.Proposals;
import io.revtree.service.TreeService;
import io.revtree.service.access.Grant;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.v1.TreeProtos;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeirChangesTest {
    private final LayeredFleet fleet;

    HeirChangesTest(@TempDir Path folder) {
        fleet = new LayeredFleet(folder);
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private HeirChanges heirsOf(Write write) {
        return requireNonNull(fleet.write(write, DRY_RUN).heirs());
    }

    @Test
    void equalChangesAreOneGroupWithoutTheHeirsThatOverride() {
        assertThat(heirsOf(set("/groups/core", "mtu=9000", "dns[+]=b")).groups())
                .extracting(HeirChanges.HeirGroup::paths)
                .containsExactly(List.of("/hosts/h1", "/hosts/h2"), List.of("/hosts/h3"));
        assertThat(fleet.served
                        .patch("/v1/tree/groups/core?dry_run=true", "{\"mtu\":9000}")
                        .body())
                .contains("\"heirs\":{\"count\":2,\"groups\":[{\"count\":2,\"paths\":[", "\"partial\":false");
    }

    @Test
    void groupsReachGrpcClients() {
        var answer =
                RecordMessages.filled(TreeProtos.HeirChanges.newBuilder(), heirsOf(set("/groups/core", "mtu=9000")));

        assertThat(answer.getGroups(0).getChange().getFieldsList()).containsExactly("mtu");
    }

    @Test
    void anOwnChangeIsRepeatedOnlyIfItsEffectDiffers() {
        assertThat(fleet.write(set("/hosts/h3", "mtu=1", "note=n"), DRY_RUN).heirs())
                .isNull();
        assertThat(heirsOf(set("/hosts/h3", "mtu=null"))
                        .groups()
                        .get(0)
                        .change()
                        .after())
                .asString()
                .contains("1500");
    }

    @Test
    void groupsAndPathsAreBoundedAndAllHeirsAreCounted() {
        fleet.root.transactVoid(edit -> IntStream.range(0, 120)
                .forEach(i -> edit.add("/hosts", node("Host", "id: 'n%d' groups: 'core' mtu: %d".formatted(i, i)))));
        assertThat(heirsOf(set("/groups/core", "dns[+]=b")).groups())
                .singleElement()
                .matches(group -> group.count() == 123 && group.paths().size() == 10);
        HeirChanges many = heirsOf(((Write.Edits) set("/hosts/*", "mtu=null")).selecting(List.of("mtu>0")));
        assertThat(many.count()).isEqualTo(120);
        assertThat(many.groups()).hasSize(100);
    }

    @Test
    void aReviewShowsHeirsBeforeAndAfterItsLanding() {
        long id = fleet.propose(set("/groups/core", "mtu=9000"));
        Proposals proposals = fleet.admin().proposals();
        assertThat(requireNonNull(proposals.review(id, 0).change().heirs()).count())
                .isEqualTo(2);
        proposals.land(id, null, 0);
        assertThat(requireNonNull(proposals.review(id, 0).change().heirs()).count())
                .isEqualTo(2);
    }

    private static Write adding(String group, int count) {
        return Write.Edits.of(IntStream.range(0, count)
                .mapToObj(i ->
                        new Edit.Put("/hosts/n" + i, node("Host", "id: 'n%d' groups: '%s'".formatted(i, group)), false))
                .toArray(Edit[]::new));
    }

    private static HeirChanges reviewed(TreeService reader, long id) {
        return requireNonNull(reader.proposals().review(id, 0).change().heirs());
    }

    @Test
    void theReviewOfNewNodesShowsWhatTheyInheritNow() {
        long id = fleet.propose(adding("core", 300));
        assertThat(reviewed(fleet.admin(), id).groups()).singleElement().satisfies(group -> {
            assertThat(group.count()).isEqualTo(300);
            assertThat(group.paths()).hasSize(10);
            assertThat(group.change().changedFieldPaths()).containsExactly("mtu", "dns");
            assertThat(group.change().after()).asString().contains("1500");
        });

        fleet.commit("/groups/core", "mtu=68");

        assertThat(reviewed(fleet.admin(), id).groups().get(0).change().after())
                .asString()
                .contains("mtu: 68");
    }

    @Test
    void aNewNodeShowsNeitherAHiddenLayerNorAPlainSecret() {
        long id = fleet.propose(adding("vault", 1));

        assertThat(reviewed(fleet.admin(), id).groups().get(0).change().after())
                .asString()
                .contains("4711", "password")
                .doesNotContain("hunter2");
        assertThat(reviewed(fleet.as("ann", Grant.reading("/hosts/*")), id))
                .isEqualTo(new HeirChanges(0, List.of(), true));
    }

    @Test
    void anInheritedSecretIsNotShownPlain() {
        assertThat(heirsOf(set("/groups/vault", "password=swordfish"))
                        .groups()
                        .get(0)
                        .change()
                        .after())
                .asString()
                .doesNotContain("swordfish");
    }

    @Test
    void anEditOfANodeThatCannotBeALayerWarnsOfNoHiddenHeirs() {
        TreeService ann = fleet.as("ann", Grant.writing("/hosts/h3"), Grant.reading("/groups/core"));

        assertThat(ann.head("main").write(set("/hosts/h3", "mtu=1"), DRY_RUN).heirs())
                .isNull();
        assertThat(reviewed(ann, fleet.propose(set("/hosts/h3", "mtu=null"))))
                .matches(heirs -> heirs.count() == 1 && !heirs.isPartial());
    }

    @Test
    void aReviewDoesNotTellWhetherItsHiddenPartIsALayer() {
        TreeService ann = fleet.as("ann", Grant.writing("/hosts/h3"), Grant.reading("/groups/core"));
        for (String hidden : List.of("/groups/vault", "/hosts/x")) {
            long id = fleet.propose(Write.Edits.of(
                    new Edit.Update("/hosts/h3", new Patch.Assigned(List.of("note=n"))),
                    new Edit.Update(hidden, new Patch.Assigned(List.of("mtu=1")))));

            assertThat(reviewed(ann, id)).as(hidden).isEqualTo(new HeirChanges(0, List.of(), true));
        }
    }

    @Test
    void theAnswerDoesNotTellWhetherAHiddenHeirChanges() {
        TreeService ann = fleet.as("ann", Grant.writing("/groups/vault"));
        Write write = set("/groups/vault", "mtu=1");
        HeirChanges changing = ann.head("main").write(write, DRY_RUN).heirs();
        fleet.commit("/hosts/x", "mtu=2");
        assertThat(ann.head("main").write(write, DRY_RUN).heirs())
                .isEqualTo(changing)
                .isEqualTo(new HeirChanges(0, List.of(), true));
    }
}
