package io.revtree.sealing;

import static io.revtree.sealing.Fleets.A;
import static io.revtree.sealing.Fleets.B;
import static io.revtree.sealing.Fleets.PLAIN;
import static io.revtree.sealing.Fleets.device;
import static io.revtree.sealing.Fleets.everywhere;
import static io.revtree.sealing.Fleets.login;
import static io.revtree.sealing.Fleets.password;
import static io.revtree.sealing.Fleets.refusal;
import static io.revtree.sealing.Fleets.revealed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.SecretException;
import io.revtree.Violation;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.sealing.fleet.Device;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The binding of a sealed text to its place. */
class BindingTest {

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
    void aTextThatIsCopiedToAnotherPlaceIsRefused() {
        ConfigRoot root = fleets.create();
        root.put(A, everywhere("a", PLAIN));
        Device a = root.get(A, Device.class);
        ConfigBranch admin = root.with(CommitOptions.standard().ignoreRules());

        assertThat(refusal(() -> admin.setField(B, "password", a.getPassword())))
                .singleElement()
                .asString()
                .startsWith(B + " password: was sealed for another node or field")
                .endsWith("(secret)");
        assertThat(refusal(() -> admin.setField(A, "vault.text", a.getPassword())))
                .hasSize(1);
        assertThat(refusal(() -> admin.setField(A, "tokens[other]", a.getTokensOrThrow("api"))))
                .hasSize(1);
        assertThat(refusal(() -> admin.transactVoid(swap -> {
                    swap.setField(A, "password", password(root, B));
                    swap.setField(B, "password", a.getPassword());
                })))
                .hasSize(2);
    }

    @Test
    void positionsDoNotBind() {
        ConfigRoot root = fleets.create();
        root.put(
                A,
                device("a")
                        .addAllCommunities(List.of("one", "two"))
                        .addSpares(login("x", "first"))
                        .addSpares(login("y", "second"))
                        .build());
        Device stored = root.get(A, -1, Device.class);

        root.put(
                A,
                device("a")
                        .addCommunities(stored.getCommunities(1))
                        .addSpares(stored.getSpares(1))
                        .addSpares(stored.getSpares(0))
                        .build());

        assertThat(fleets.keyHolder().head().revealed().get(A, -1))
                .isEqualTo(device("a")
                        .addCommunities("two")
                        .addSpares(login("y", "second"))
                        .addSpares(login("x", "first"))
                        .build());
    }

    @Test
    void everyTextThatIsCutShortIsRefused() {
        ConfigRoot root = fleets.create();
        String text = password(root, A);

        for (int length = SealedText.PREFIX.length(); length < text.length(); length++) {
            String cut = text.substring(0, length);
            assertThat(refusal(() -> root.setField(A, "password", cut)))
                    .singleElement()
                    .asString()
                    .contains("cut short");
        }
        assertThat(refusal(() -> root.setField(A, "password", SealedText.shortened(text))))
                .hasSize(1);
    }

    @Test
    void aForgedLabelRevealsNothingAndSpoilsOnlyItsValue() {
        ConfigRoot root = fleets.create();
        String[] forged = password(root, A).split(":", -1);
        forged[3] = password(root, B).split(":", -1)[3];
        root.update(
                B,
                device("b")
                        .setPassword(String.join(":", forged))
                        .addCommunities("fine")
                        .build());
        ConfigRoot holder = fleets.keyHolder();
        List<Violation> spoiled = new ArrayList<>();

        Device b = holder.head().revealed(spoiled::add).get(B, Device.class);

        assertThat(b)
                .isEqualTo(device("b")
                        .setPassword(password(root, B))
                        .addCommunities("fine")
                        .build());
        assertThat(spoiled).singleElement().asString().startsWith(B + " password: cannot be revealed");
        assertThatThrownBy(() -> holder.reveal(B, Device.class)).isInstanceOf(SecretException.class);
        assertThatThrownBy(() -> holder.move(B, "/devices/c")).isInstanceOf(SecretException.class);
        assertThat(revealed(holder, A)).isEqualTo(PLAIN + "-a");
    }

    @Test
    void revealingNeedsTheRightKey() {
        ConfigRoot root = fleets.create();
        assertThatThrownBy(() -> root.head().revealed())
                .isInstanceOf(SecretException.class)
                .hasMessageContaining("--key-file");

        fleets.keys = Keyring.generate(fleets.folder.resolve("other"));
        assertThatThrownBy(() -> fleets.keyHolder().head().revealed(spoiled -> {}))
                .isInstanceOf(SecretException.class)
                .hasMessageContaining("other lacks");
    }

    @Test
    void aMoveNeedsTheKeyWhereSecretsMove() {
        ConfigRoot root = fleets.create();
        root.put(A, everywhere("a", PLAIN));
        root.add("/devices", device("bare").build());
        ConfigRoot holder = fleets.keyHolder();

        for (ConfigBranch keyless :
                List.of(root, holder.with(CommitOptions.standard().withoutKeyring()))) {
            assertThatThrownBy(() -> keyless.move(A, "/devices/c"))
                    .isInstanceOf(SecretException.class)
                    .hasMessageContaining(keyless instanceof ConfigRoot ? "--key-file" : "may reveal");
        }
        holder.move(A, "/devices/c");
        root.refresh();
        root.move("/devices/bare", "/devices/still-bare");
        root.transactVoid(edits -> {
            edits.add("/devices", device("own").setPassword(PLAIN).build());
            edits.move("/devices/own", "/devices/moved");
        });

        assertThat(holder.refresh().revealed().get("/devices/c", -1)).isEqualTo(everywhere("c", PLAIN));
        assertThat(revealed(holder, "/devices/moved")).isEqualTo(PLAIN);
    }
}
