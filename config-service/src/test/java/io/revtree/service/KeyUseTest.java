package io.revtree.service;

import static io.revtree.service.SealedNetwork.COMMIT;
import static io.revtree.service.SealedNetwork.OTHER;
import static io.revtree.service.SealedNetwork.OWN;
import static io.revtree.service.SealedNetwork.SECRET;
import static io.revtree.service.SealedNetwork.grant;
import static io.revtree.service.SealedNetwork.set;
import static io.revtree.service.SealedNetwork.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ChangeId;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.FieldPath;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A commit uses the private key for exactly those secrets that its caller may reveal. */
class KeyUseTest {

    private final SealedNetwork network;
    private final ConfigRoot root;
    private final TreeService team;

    KeyUseTest(@TempDir Path folder) {
        network = new SealedNetwork(folder);
        root = network.root;
        team = network.team(grant(OWN));
    }

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void aSecretThatMovesAlongNeedsTheRightToRevealIt() {
        network.reseal();
        root.keys("/devices")
                .toList()
                .forEach(id ->
                        root.add("/adapters", Adapter.newBuilder().setId(id).build()));
        network.upgrade("main", schema -> schema.refersTo("access.Device.id", "/adapters"));
        Write move = Write.Edits.of(new Edit.Move("/adapters/olt-2", "/adapters/lab"));

        assertThatThrownBy(() -> write(network.team(grant("", "/adapters/**", "/devices/lab")), "main", move))
                .hasMessageContainingAll(OTHER, "may reveal");
        write(network.team(grant("", OTHER)), "main", move);

        assertThat(network.revealed("main", "/devices/lab").getSnmpCommunity()).isEqualTo("other");
    }

    @Test
    void oneWriteComparesOnlyTheSecretsThatItsCallerMayReveal() {
        network.reseal();
        Write guesses = Write.Edits.of(new Edit.Put("/", root.head().revealed().getDeep("/"), true));

        assertThat(write(network.team(grant("", OWN)), "main", guesses)
                        .changes()
                        .shown())
                .map(ConfigChange::path)
                .containsExactly(OTHER);
    }

    @Test
    @Tag("ci")
    void anOldSecretReturnsPastANewKeyForThoseWhoMayRevealIt() {
        network.reseal();
        root.tag("old");
        for (Write back : List.of(
                new Write.Restore(OWN, "old", null),
                new Write.Undo(OWN),
                new Write.Undo(OWN, FieldPath.parse(SECRET)))) {
            root.setField(OWN, SECRET, "typo");
            network.reseal();

            assertThatThrownBy(() -> write(team, "main", back))
                    .hasMessageContaining("may reveal")
                    .hasMessageNotContainingAny("--key-file", "--keep", "export");
            write(network.team(grant(OWN, OWN)), "main", back);

            assertThat(network.revealed("main", OWN).getSnmpCommunity()).isEqualTo("own");
        }
    }

    @Test
    void anUndoSkipsResealingsWithoutTheKey() {
        for (String place : List.of(OWN, "/")) {
            root.setField(OWN, "vlan", 7);
            network.reseal();
            network.reseal();
            Device before = root.get(OWN, Device.class);

            write(team, "main", new Write.Undo(place));

            assertThat(root.get(OWN)).isEqualTo(before.toBuilder().setVlan(1).build());
        }
    }

    @Test
    void undosOfASecretGoBackStepByStepPastItsMarking() {
        root.setField(OWN, SECRET, "second");
        root.setField(OWN, SECRET, "third");
        network.reseal();

        for (String earlier : List.of("second", "own", "")) {
            write(team, "main", new Write.Undo(OWN, FieldPath.parse(SECRET)));
            assertThat(network.revealed("main", OWN).getSnmpCommunity()).isEqualTo(earlier);
        }
    }

    @Test
    void anEditOfAStateFromBeforeANewKeyDoesNotConflict() {
        network.reseal();
        String base = root.head().commit().id().toString();
        network.reseal();

        write(
                team,
                "main",
                new Write.Edits(
                        List.of(new Edit.Update(OWN, new Patch.Assigned(List.of(SECRET + "=new")))), List.of(), base));

        assertThat(network.revealed("main", OWN).getSnmpCommunity()).isEqualTo("new");
    }

    @Test
    @Tag("ci")
    void aProposedSecretLandsPastANewKeyAsTheChangeThatAllReviewersSee() {
        network.reseal();
        team.head(null).write(set(OWN, SECRET + "=new"), COMMIT.by(Passage.PROPOSAL));
        network.reseal();
        ChangeId seen =
                Objects.requireNonNull(team.proposals().review(1, 0).change().changeId());

        assertThatThrownBy(() -> team.proposals().land(1, seen, 0)).hasMessageContaining("may reveal");
        network.team(grant(OWN, OWN)).proposals().land(1, seen, 0);

        assertThat(network.revealed("main", OWN).getSnmpCommunity()).isEqualTo("new");
    }
}
