package io.revtree.sealing;

import static io.revtree.sealing.Fleets.A;
import static io.revtree.sealing.Fleets.B;
import static io.revtree.sealing.Fleets.PLAIN;
import static io.revtree.sealing.Fleets.device;
import static io.revtree.sealing.Fleets.password;
import static io.revtree.sealing.Fleets.revealed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.NodePath;
import io.revtree.Schema;
import io.revtree.sealing.fleet.Device;
import io.revtree.sealing.fleet.Fleet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The obvious code of a program commits neither an outdated secret nor a plain one. */
class ProgramSecretsTest {

    private Fleets fleets;

    @BeforeEach
    void open(@TempDir Path folder) {
        fleets = new Fleets(folder);
    }

    @AfterEach
    void close() {
        fleets.close();
    }

    @Test
    void revealSeesTheEditsOfTheRunningTransaction() {
        fleets.create();
        ConfigRoot root = fleets.keyHolder();

        root.transactVoid(tx -> {
            tx.setField(A, "password", "rotated");
            tx.add("/devices", device("c").setPassword("new").build());
            tx.setField(B, "password", root.reveal(A, Device.class).getPassword());
            assertThat(root.reveal("/devices/c", Device.class).getPassword()).isEqualTo("new");
        });

        assertThat(List.of(revealed(root, A), revealed(root, B))).containsOnly("rotated");
    }

    @Test
    void aFunctionRunsAgainIfWhatItRevealedHasChanged() {
        ConfigRoot other = fleets.create();
        ConfigRoot root = fleets.keyHolder();
        List<String> seen = new ArrayList<>();

        root.transactVoid(tx -> {
            seen.add(root.reveal(A, Device.class).getPassword());
            tx.setField(B, "password", seen.getLast());
            if (seen.size() == 1) {
                other.setField(A, "password", "rotated");
            }
        });

        assertThat(revealed(root, B)).isEqualTo("rotated");
    }

    @Test
    void aPlainValueOfTheProgramsSecretIsRefusedUntilTheMarkIsStored() {
        fleets.createUnmarked();
        ConfigRoot root = fleets.with(fleets.marked(), true);

        assertThatThrownBy(() -> root.setField(A, "password", "fresh"))
                .hasMessageContainingAll(A, "password", "upgradeSchema")
                .hasMessageNotContaining("fresh");
        root.setField(A, "note", "still works");
        assertThat(password(root, A)).isEqualTo(PLAIN + "-a");

        root.upgradeSchema("seal the passwords");
        root.setField(A, "password", "fresh");

        assertThat(password(root, A)).doesNotContain("fresh");
        assertThat(revealed(root, A)).isEqualTo("fresh");
    }

    @Test
    void aNewTreeIsSealedWithAKeyringThatHasNoFile() {
        Schema schema = Schema.builder(Fleet.getDefaultInstance())
                .secret("fleet.Device.password")
                .build();
        ConfigRoot root = fleets.kept(ConfigRoot.builder(fleets.store, schema)
                .keyring(Keyring.generate())
                .open(Fleet.getDefaultInstance()));

        root.add("/devices", device("a").setPassword(PLAIN).build());

        assertThat(password(root, A)).doesNotContain(PLAIN);
        assertThat(root.reveal(NodePath.of(A, Device.class)).getPassword()).isEqualTo(PLAIN);
    }
}
