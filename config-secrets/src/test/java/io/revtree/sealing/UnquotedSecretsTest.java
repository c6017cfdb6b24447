package io.revtree.sealing;

import static io.revtree.sealing.Fleets.A;
import static io.revtree.sealing.Fleets.B;
import static io.revtree.sealing.Fleets.PLAIN;
import static io.revtree.sealing.Fleets.device;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.SecretException;
import io.revtree.sealing.fleet.Device;
import io.revtree.sealing.fleet.Vault;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Numbers and bools in a secret Struct, which cannot be sealed. */
class UnquotedSecretsTest {

    private static final Value PIN = Value.newBuilder().setNumberValue(123456).build();

    private Fleets fleets;

    @BeforeEach
    void open(@TempDir Path folder) {
        fleets = new Fleets(folder);
    }

    @AfterEach
    void close() {
        fleets.close();
    }

    private static Device with(String name, Value pin) {
        return device(name)
                .setVault(Vault.newBuilder().setFree(Struct.newBuilder().putFields("pin", pin)))
                .build();
    }

    private static void assertRefused(ThrowingCallable write) {
        assertThatThrownBy(write)
                .isInstanceOf(SecretException.class)
                .hasMessageContainingAll("vault.", "quotes")
                .hasMessageNotContaining("123456");
    }

    @Test
    void noEditAndNoPreviewTakesOne() {
        ConfigBranch root = fleets.create().with(CommitOptions.standard().ignoreRules());
        Value list = Value.newBuilder()
                .setListValue(ListValue.newBuilder().addValues(PIN))
                .build();

        for (Device device : List.of(
                with("a", PIN),
                with("a", list),
                with("a", Value.newBuilder().setNumberValue(0).build()),
                with("a", Value.newBuilder().setBoolValue(false).build()),
                device("a")
                        .setVault(Vault.newBuilder().setPacked(Any.pack(PIN)))
                        .build())) {
            assertRefused(() -> root.put(A, device));
            assertRefused(() -> root.prepare(edits -> edits.update(A, device)).preview());
        }
        root.put(A, device("a").setOpen(with("a", PIN).getVault()).build());
    }

    @Test
    void neitherAMarkingNorAnUnmarkedBranchLeavesOnePlain() {
        ConfigRoot old = fleets.createUnmarked();
        old.branch("side", "main").add("/devices", with("c", PIN));
        ConfigRoot root = fleets.with(fleets.marked(), false);
        root.upgradeSchema("mark");

        assertRefused(() -> root.branch("side").upgradeSchema("mark"));
        assertRefused(() -> root.branch("side").merge("main"));
        assertRefused(() -> root.merge("side"));
        assertRefused(() -> root.cherryPick("side"));
    }

    @Test
    void oneThatTheTreeHasStopsNoOtherWork() {
        ConfigRoot old = fleets.createUnmarked();
        old.branch("side", "main").setField(B, "note", "diverges");
        old.put(A, with("a", PIN));
        fleets.with(fleets.marked(), false)
                .with(CommitOptions.standard().keepViolations())
                .upgradeSchema("mark");
        fleets.rekey();
        ConfigRoot root = fleets.keyHolder();

        root.setField(A, "vault.text", PLAIN);
        root.move(A, "/devices/c");
        root.remove("/devices/c");
        root.revert("main");
        root.remove("/devices/c");
        root.restore("/", "main~1");
        root.branch("side").merge("main");

        assertThat(root.at("side").get("/devices/c").toString()).contains("123456");
        assertRefused(() -> root.put(
                "/devices/c", with("c", Value.newBuilder().setNumberValue(7).build())));
    }
}
