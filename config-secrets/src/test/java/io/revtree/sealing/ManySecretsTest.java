package io.revtree.sealing;

import static io.revtree.sealing.Fleets.A;
import static io.revtree.sealing.Fleets.PLAIN;
import static io.revtree.sealing.Fleets.device;
import static io.revtree.sealing.Fleets.login;
import static io.revtree.sealing.Fleets.refusal;
import static io.revtree.sealing.Fleets.revealed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitWithdrawnException;
import io.revtree.ConfigProxy;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.SecretException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.util.thread.SecretProgress;
import io.revtree.sealing.fleet.Device;
import io.revtree.sealing.fleet.Fleet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commits with many secrets. Only work on all cores reports progress, so the last line tells how much of it went that way. */
class ManySecretsTest {

    private static final int COUNT = 40;
    private static final String SEALED = COUNT + " secrets sealed";
    private static final String LAST = "/devices/d49";

    private Fleets fleets;

    @BeforeEach
    void open(@TempDir Path folder) {
        fleets = new Fleets(folder);
    }

    @AfterEach
    void close() {
        fleets.close();
    }

    private static Fleet fleet(String password) {
        Fleet.Builder fleet = Fleet.newBuilder();
        IntStream.range(10, 10 + COUNT)
                .forEach(i -> fleet.addDevices(device("d" + i).setPassword(password + i)));
        return fleet.build();
    }

    private static List<String> progress(Runnable work) {
        List<String> lines = new ArrayList<>();
        SecretProgress.run(lines::add, work);
        return lines;
    }

    @Test
    void anImportSealsEachValueForItsPlaceAndASecondOneChangesNothing() {
        ConfigRoot root = fleets.create();
        assertThat(progress(() -> root.replaceSubtree("/", fleet(PLAIN)))).containsExactly(SEALED);

        ConfigRoot holder = fleets.keyHolder();
        assertThat(progress(() -> holder.replaceSubtree("/", fleet(PLAIN)))).containsExactly(SEALED);

        assertThat(holder.head().commit()).isEqualTo(root.head().commit());
        assertThat(holder.head().revealed().getDeep("/")).isEqualTo(fleet(PLAIN));
    }

    @Test
    @Tag("ci")
    void aMarkANewKeyAndAMergeUseAllCores() {
        ConfigRoot root = fleets.createUnmarked();
        root.replaceSubtree("/", fleet(PLAIN));
        assertThat(progress(fleets::rekey)).containsExactly(SEALED);
        fleets.writer().branch("work", "main").replaceSubtree("/", fleet("other"));
        assertThat(progress(fleets::rekey)).containsExactly(SEALED);

        ConfigRoot holder = fleets.keyHolder();
        assertThat(progress(() -> holder.merge("work"))).endsWith("80 secrets compared", SEALED);
        assertThat(revealed(holder, LAST)).isEqualTo("other49");
    }

    @Test
    void aRestoreUsesAllCores() {
        ConfigRoot root = fleets.create();
        root.replaceSubtree("/", fleet(PLAIN));
        root.replaceSubtree("/", Fleet.getDefaultInstance());
        fleets.rekey();
        ConfigRoot holder = fleets.keyHolder();

        assertThat(progress(() -> holder.restore("/", "main~2"))).containsExactly("40 secrets compared", SEALED);
        assertThat(revealed(holder, LAST)).isEqualTo(PLAIN + 49);
    }

    @Test
    @Tag("ci")
    void theSecretsOfOneNodeAreSealedRekeyedAndMovedOnAllCores() {
        ConfigRoot root = fleets.create();
        Device.Builder device = device("a");
        IntStream.range(0, COUNT).forEach(i -> device.addCommunities(PLAIN + i));

        assertThat(progress(() -> root.replaceSubtree(
                        "/", Fleet.newBuilder().addDevices(device).build())))
                .containsExactly(SEALED);
        assertThat(progress(fleets::rekey)).containsExactly(SEALED);
        ConfigRoot holder = fleets.keyHolder();
        assertThat(progress(() -> holder.move(A, LAST))).containsExactly(SEALED);

        assertThat(holder.head().reveal(LAST, Device.class))
                .isEqualTo(device.setName("d49").build());
    }

    @Test
    void hooksSeeNothingOfARehearsalAndItsTreeHasNoPlainSecret() {
        ConfigRoot root = fleets.create();
        List<String> added = new ArrayList<>();
        try (ConfigProxy proxy = root.proxy("/");
                ConfigTransaction transaction = root.begin()) {
            var _ = proxy.before(ChangeKind.ADD, change -> added.add(change.path()));

            assertThat(progress(() ->
                            Bridge.CORE.editEach(transaction, fleet(PLAIN).getDevicesList(), (device, target) -> {
                                target.add("/devices", device);
                                assertThat(Fleets.password(target, "/devices/" + device.getName()))
                                        .doesNotContain(PLAIN);
                            })))
                    .containsExactly(SEALED);

            assertThat(added).hasSize(COUNT);
            transaction.commit();
        }
        assertThat(revealed(fleets.keyHolder(), LAST)).isEqualTo(PLAIN + 49);
    }

    @Test
    void violationsAndErrorsComeInTheOrderOfTheNodes() {
        ConfigRoot root = fleets.create(fleets.marked().rules());
        Fleet.Builder faulty = fleet(PLAIN).toBuilder();
        faulty.getDevicesBuilder(30)
                .getVaultBuilder()
                .getPackedBuilder()
                .setTypeUrl("x/unknown.Type")
                .setValue(login("a", PLAIN).toByteString());
        faulty.getDevicesBuilder(35).addUsers(login("twin", "")).addUsers(login("twin", ""));

        assertThat(refusal(() -> root.replaceSubtree("/", fleet("x".repeat(30)))))
                .hasSize(COUNT)
                .isSorted();
        assertThatThrownBy(() -> root.replaceSubtree("/", faulty.build()))
                .isInstanceOf(SecretException.class)
                .hasMessageContaining("/devices/d40");
    }

    @Test
    void anInterruptWithdrawsTheCommit() {
        ConfigRoot root = fleets.create();
        Commit head = root.head().commit();
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> root.replaceSubtree("/", fleet(PLAIN)))
                    .isInstanceOf(CommitWithdrawnException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(root.refresh().commit()).isEqualTo(head);
    }
}
