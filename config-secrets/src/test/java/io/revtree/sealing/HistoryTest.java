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
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigChange;
import io.revtree.ConfigPreview;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Keyring;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.sealing.fleet.Device;
import io.revtree.sealing.fleet.Fleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets beside a history that has plain values, or texts of another key. */
class HistoryTest {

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
    void markingSealsTheValuesInTheSameCommitAndItsPreviewHidesThem() {
        ConfigRoot old = fleets.createUnmarked();
        old.add("/devices", everywhere("c", PLAIN));
        ConfigRoot root = fleets.with(fleets.marked(), false);

        ConfigPreview preview = root.prepareUpgradeSchema("mark").preview();
        root.with(CommitOptions.standard().expect(requireNonNull(preview.changeId())))
                .upgradeSchema("mark");

        assertThat(preview.changes()).hasSizeGreaterThan(3).asString().doesNotContain(PLAIN);
        assertThat(root.get("/", -1).toByteString().toString(ISO_8859_1)).doesNotContain(PLAIN);
        assertThat(fleets.keyHolder().head().revealed().get("/", -1))
                .isEqualTo(root.at("main~1").get("/", -1));
    }

    @Test
    void aProgramThatHasNotSeenTheMarkingCommitsNothingPlain() {
        ConfigRoot old = fleets.createUnmarked();
        ConfigTransaction begun = old.begin();
        begun.add("/devices", device("c").setPassword(PLAIN).build());
        ConfigTransaction conflicting = old.begin();
        conflicting.setField(A, "password", PLAIN + "-other");
        fleets.with(fleets.marked(), false).upgradeSchema("mark");

        old.setField(A, "password", PLAIN);
        begun.commit();

        assertThat(conflicting.preview()).asString().doesNotContain(PLAIN);
        MergeConflictException conflict = catchThrowableOfType(MergeConflictException.class, conflicting::commit);
        assertThat(conflict.conflicts()).isNotEmpty().asString().doesNotContain(PLAIN);
        assertThat(old.get("/", -1).toString()).doesNotContain(PLAIN);
        assertThat(revealed(fleets.keyHolder(), "/devices/c")).isEqualTo(PLAIN);
    }

    @Test
    @Tag("ci")
    void aWaitingCommitIsTakenBackAcrossAMarkingAndANewKeyWithoutTheKey() {
        ConfigRoot root = fleets.createUnmarked();
        root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))).transactVoid(edit -> {
            edit.setField(A, "password", "first");
            edit.add("/devices", everywhere("c", PLAIN));
        });
        String first = root.head().commit().id().toString();
        fleets.with(fleets.marked(), false).upgradeSchema("mark");
        root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))).setField(B, "password", "second");
        String second = root.head().commit().id().toString();
        fleets.rekey();

        ConfigRoot keeper = fleets.writer();
        keeper.confirmations().rollback(first);
        keeper.confirmations().rollback(second);

        assertThat(keeper.keys("/devices")).containsExactly("a", "b");
        assertThat(keeper.get("/", -1).toString()).doesNotContain(PLAIN);
        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo(PLAIN + "-a");
        assertThat(revealed(fleets.keyHolder(), B)).isEqualTo(PLAIN + "-b");
        assertThat(keeper.log().limit(2))
                .allMatch(commit -> commit.message().lines().count() == 1);
    }

    @Test
    void aKeeperWithTheKeyDoesNotTellWhetherAGuessWasRight() {
        fleets.create();
        ConfigRoot server = fleets.keyHolder();
        CommitOptions guesser = CommitOptions.standard().withoutKeyring();
        String stored = password(server, A);
        server.with(guesser.confirmWithin(Duration.ofHours(1))).setField(A, "password", PLAIN + "-a");
        server.confirmations().rollback(null);
        assertThat(password(server, A)).isEqualTo(stored);

        server.with(guesser.confirmWithin(Duration.ofHours(1))).setField(A, "password", "anything");
        server.with(guesser).setField(A, "password", PLAIN + "-a");

        server.confirmations().rollback(null);

        assertThat(server.head().commit().message()).contains(A + " password (");
        assertThat(password(server, A)).isEqualTo(password(server.at("main~1"), A));
    }

    @Test
    void aSecretGoesBackPastOneThatItsWayBackSealedAnew() {
        ConfigRoot root = fleets.create();
        List<String> ids = new ArrayList<>();
        for (String password : List.of("first", "second")) {
            root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1)))
                    .setField(A, "password", password);
            ids.add(0, root.head().commit().id().toString());
        }
        fleets.rekey();

        fleets.keyHolder().confirmations().rollback(ids.get(0));
        fleets.writer().confirmations().rollback(ids.get(1));

        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo(PLAIN + "-a");
    }

    @Test
    void restoringThePlainFormOfThePresentSecretCommitsNothing() {
        fleets.createUnmarked().tag("plain");
        ConfigRoot holder = fleets.with(fleets.marked(), true);
        Commit marking = holder.upgradeSchema("mark");

        holder.restore(A, "plain");

        assertThat(holder.head().commit()).isEqualTo(marking);
    }

    @Test
    void aMergeAndARollbackAreCommittedAlsoIfTheyChangeNoValue() {
        ConfigRoot root = fleets.create();
        root.branch("side", "main").setField(A, "note", "same");
        root.setField(A, "note", "same");

        assertThat(root.merge("side").parents()).hasSize(2);

        root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))).setField(A, "note", "risky");
        root.setField(A, "note", "same");
        Commit byHand = root.head().commit();
        root.confirmations().rollback(null);

        assertThat(root.head().commit().parents()).containsExactly(byHand.id());
        assertThat(root.head().revision()).isEqualTo(byHand.revision());
    }

    @Test
    void plainValuesThatHistoryBringsBackAreSealed() {
        ConfigRoot old = fleets.createUnmarked();
        old.tag("plain");
        old.branch("side", "main")
                .add("/devices", device("merged").setPassword(PLAIN).build());
        old.branch("picked", "main")
                .add("/devices", device("picked").setPassword(PLAIN).build());
        old.remove(B);
        String removal = old.head().commit().id().toString();
        ConfigRoot root = fleets.with(fleets.marked(), false);
        root.upgradeSchema("mark");
        root.setField(A, "password", "newer");

        for (Runnable commit : List.<Runnable>of(
                () -> root.merge("side"),
                () -> root.cherryPick("picked"),
                () -> root.revert(removal),
                () -> root.restore(A, "plain"))) {
            commit.run();
            assertThat(root.get("/", -1).toString()).doesNotContain(PLAIN);
        }

        ConfigRoot holder = fleets.keyHolder();
        assertThat(holder.head().revealed().list("/devices", Device.class))
                .map(Device::getPassword)
                .containsExactly(PLAIN + "-a", PLAIN + "-b", PLAIN, PLAIN);
        assertThat(holder.restore(A, "plain")).isEqualTo(root.head().commit());
    }

    @Test
    void aConflictWithAnUnmarkedBranchShowsNoPlainValue() {
        ConfigBranch side = fleets.createUnmarked().branch("side", "main");
        side.setField(A, "password", PLAIN + "-side");
        side.add("/devices", device("c").setPassword(PLAIN).build());
        ConfigRoot root = fleets.with(fleets.marked(), false);
        root.upgradeSchema("mark");
        root.setField(A, "password", PLAIN + "-main");

        for (ConfigPreview preview :
                List.of(root.previewMerge("side"), root.branch("side").previewMerge("main"))) {
            assertThat(preview.conflicts()).hasSize(1);
            assertThat(preview).asString().doesNotContain(PLAIN);
        }
        root.merge("side", conflict -> MergeChoice.THEIRS);

        assertThat(root.get("/", -1).toString()).doesNotContain(PLAIN);
        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo(PLAIN + "-side");
    }

    @Test
    void aRekeyingSealsTheNewestStateAnewAndHistoryStaysReadable() {
        ConfigRoot root = fleets.create();
        root.put(A, everywhere("a", PLAIN));
        String oldKey = Keyring.idOf(fleets.keys.publicKey());

        fleets.rekey();

        ConfigRoot holder = fleets.keyHolder();
        assertThat(holder.get("/", -1).toByteString().toString(ISO_8859_1)).doesNotContain(oldKey);
        assertThat(holder.head().revealed().get(A, -1)).isEqualTo(everywhere("a", PLAIN));
        assertThat(holder.at("main~1").revealed().get(A, -1)).isEqualTo(everywhere("a", PLAIN));
    }

    @Test
    void aTextOfARetiredKeyOnlyComesBackByARevert() {
        ConfigRoot root = fleets.create();
        String exported = password(root, A);
        root.remove(B);
        String removal = root.head().commit().id().toString();
        fleets.rekey();
        ConfigRoot holder = fleets.keyHolder();

        for (ConfigRoot writer : List.of(root, holder)) {
            assertThat(refusal(() -> writer.setField(A, "password", exported)))
                    .singleElement()
                    .asString()
                    .contains("export the file again");
        }
        assertThat(refusal(() -> root.restore(B, removal + "~1")))
                .singleElement()
                .asString()
                .contains("--key-file");
        root.revert(removal);
        root.setField(B, "note", "goes on");

        assertThat(revealed(holder, B)).isEqualTo(PLAIN + "-b");
        holder.remove(B);
        holder.restore(B, removal + "~1");
        assertThat(password(holder, B)).contains(Keyring.idOf(fleets.keys.publicKey()));
    }

    @Test
    void aWriterWithoutTheKeyIsNotStoppedByARekeyingMeanwhile() {
        ConfigRoot root = fleets.create(fleets.marked().rules());
        ConfigTransaction valid = root.begin();
        valid.add("/devices", device("c").setPassword(PLAIN).build());
        ConfigTransaction invalid = root.begin();
        invalid.add("/devices", device("d").setPassword(PLAIN.repeat(5)).build());
        fleets.rekey();

        valid.commit();

        assertThat(password(root, "/devices/c")).contains(Keyring.idOf(fleets.keys.publicKey()));
        assertThat(refusal(invalid::commit)).singleElement().asString().contains("max_len");
    }

    @Test
    void aKeyHolderMergesByValueAcrossARekeying() {
        ConfigRoot root = fleets.create();
        root.add("/devices", everywhere("removed", PLAIN));
        root.add("/devices", everywhere("kept", PLAIN));
        ConfigBranch side = root.branch("side", "main");
        side.setField(A, "password", "changed");
        side.remove("/devices/removed");
        side.add("/devices/kept/spares", login("second", "added"));
        side.add("/devices", device("new").setPassword("added").build());
        fleets.rekey();
        ConfigRoot holder = fleets.keyHolder();

        assertThat(refusal(() -> fleets.writer().merge("side"))).hasSize(3);
        holder.merge("side");

        assertThat(holder.head().revealed().get("/", -1))
                .isEqualTo(holder.at("side").revealed().get("/", -1));
        assertThat(holder.get("/", -1).toByteString().toString(ISO_8859_1))
                .doesNotContain(password(side, A).split(":", -1)[2]);
    }

    @Test
    void twoBranchesThatAreMarkedApartMergeForAKeyHolder() {
        fleets.createUnmarked().branch("side", "main").setField(B, "password", "changed");
        ConfigRoot holder = fleets.with(fleets.marked(), true);
        holder.upgradeSchema("mark");
        holder.branch("side").upgradeSchema("mark");
        String kept = password(holder, A);

        holder.merge("side");

        assertThat(password(holder, A)).isEqualTo(kept);
        assertThat(revealed(holder, B)).isEqualTo("changed");
    }

    @Test
    void aLostKeyLosesTheSecretsAndNothingElse() {
        fleets.create().setField(A, "note", "kept");
        fleets.keys = Keyring.generate(fleets.folder.resolve("new"));
        ConfigRoot root = fleets.with(fleets.marked(), true);

        assertThat(refusal(() -> root.upgradeSchema("new key")))
                .hasSize(2)
                .allMatch(line -> line.contains("--keep-violations"));
        root.with(CommitOptions.standard().keepViolations()).upgradeSchema("new key");
        root.setField(A, "password", "anew");
        root.setField(B, "note", "goes on");

        List<Violation> spoiled = new ArrayList<>();
        assertThat(root.head().revealed(spoiled::add).list("/devices").get(0))
                .isEqualTo(device("a").setNote("kept").setPassword("anew").build());
        assertThat(spoiled).map(Violation::path).containsExactly(B);
    }

    @Test
    void aRestoreOrAMergeGoesOnAfterTheKeyIsLost() {
        fleets.create().tag("old");
        fleets.keys = Keyring.generate(fleets.folder.resolve("new"));
        ConfigRoot root = fleets.with(fleets.marked(), true);
        ConfigBranch lenient = root.with(CommitOptions.standard().keepViolations());
        lenient.upgradeSchema("new key");
        root.remove(A);

        assertThat(refusal(() -> root.restore(A, "old")))
                .singleElement()
                .asString()
                .contains("--keep-violations");
        lenient.restore(A, "old");

        assertThat(root.exists(A)).isTrue();
    }

    @Test
    @Tag("ci")
    void aMergeDoesNotHandTheSecretsToTheKeyOfAnOutsider() {
        fleets.create().branch("side", "main");
        String outsider = Keyring.generate(fleets.folder.resolve("outsider")).publicKey();
        fleets.with(fleets.marked().sealWith(outsider), false)
                .branch("side")
                .with(CommitOptions.standard().keepViolations())
                .upgradeSchema("mine");
        ConfigRoot holder = fleets.keyHolder();
        holder.setField(A, "note", "diverges");

        assertThat(refusal(() -> holder.merge("side")))
                .hasSize(2)
                .allMatch(line -> line.contains("is not given to the key"));

        fleets.with(fleets.marked().sealWith(outsider), true).upgradeSchema("hand over");
        assertThat(password(holder.refresh(), A)).contains(Keyring.idOf(outsider));
    }

    @Test
    void hooksAndTransactionsGetSealedTextsForPlainValuesFromHistory() {
        ConfigRoot old = fleets.createUnmarked();
        old.tag("plain");
        old.setField(A, "password", "newer");
        old.branch("side", "main")
                .add("/devices", device("c").setPassword(PLAIN).build());
        ConfigRoot root = fleets.with(fleets.marked(), false);
        root.upgradeSchema("mark");
        List<ConfigChange> seen = new ArrayList<>();
        root.proxy("/").before(ChangeKind.ADD, seen::add);
        root.proxy(A).before(ChangeKind.UPDATE, seen::add);

        root.merge("side");
        root.restore(A, "plain");
        root.transactVoid(edits -> {
            edits.restore(A, "plain");
            assertThat(password(edits, A)).startsWith(SealedText.PREFIX);
        });

        assertThat(seen).hasSize(3).asString().doesNotContain(PLAIN);
    }

    @Test
    @Tag("ci")
    void markingExcusesOnlyTheViolationsThatTheEarlierRulesHad() {
        ConfigRoot old = fleets.createUnmarked();
        old.setField(A, "password", PLAIN.repeat(5));
        old.branch("ruled", "main");
        ConfigRoot marking = fleets.with(fleets.marked().rules(), false);
        fleets.with(Schema.builder(Fleet.getDefaultInstance()).rules(), false)
                .branch("ruled")
                .with(CommitOptions.standard().keepViolations())
                .upgradeSchema("rules");

        assertThat(refusal(() -> marking.upgradeSchema("both")))
                .singleElement()
                .asString()
                .contains("max_len")
                .doesNotContain(PLAIN);
        assertThat(refusal(() -> marking.branch("ruled").upgradeSchema("mark"))).isEmpty();
    }

    @Test
    void aTransactionConflictsIfTheRulesOrTheMarkOfItsSecretChangeMeanwhile() {
        ConfigRoot root = fleets.create();
        for (Schema.Builder next :
                List.of(fleets.marked().rules(), fleets.marked().secret("fleet.Device.password", false))) {
            ConfigTransaction begun = fleets.writer().begin();
            begun.add("/devices", device("c").setPassword(PLAIN.repeat(5)).build());
            fleets.with(next, false)
                    .with(CommitOptions.standard().keepViolations())
                    .upgradeSchema("change");

            assertThat(catchThrowableOfType(MergeConflictException.class, begun::commit))
                    .hasMessageContaining("/devices/c");
        }
        assertThat(root.refresh().exists("/devices/c")).isFalse();
    }
}
