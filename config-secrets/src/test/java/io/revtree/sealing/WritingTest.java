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
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.FieldMask;
import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.Value;
import io.revtree.ChangeId;
import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigChange;
import io.revtree.ConfigEditor;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.Schema;
import io.revtree.SecretException;
import io.revtree.UnexpectedChangeException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.sealing.fleet.Device;
import io.revtree.sealing.fleet.Fleet;
import io.revtree.sealing.fleet.Vault;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways by which a plain secret comes in. */
class WritingTest {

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
    void everyKindOfPlaceIsSealedAndRevealed() {
        ConfigRoot root = fleets.create();
        Device given = everywhere("c", PLAIN);

        root.add("/devices", given);

        Device stored = root.get("/devices/c", -1, Device.class);
        assertThat(stored.toByteString().toString(ISO_8859_1))
                .doesNotContain(PLAIN)
                .contains("nested", "open", "root", "many");
        assertThat(stored.getCommunitiesList())
                .doesNotHaveDuplicates()
                .element(1)
                .isEqualTo("");
        assertThat(SealedText.isSealed(stored.getKey())).isTrue();
        ConfigSnapshot plain = fleets.keyHolder().head().revealed();
        assertThat(plain.get("/devices/c", -1)).isEqualTo(given);
        assertThat(plain.get("/", -1, Fleet.class).getDevices(0).getPassword()).isEqualTo(PLAIN + "-a");
        assertThat(plain.list("/devices/c/users")).containsExactly(login("anna", PLAIN));
        assertThat(plain.stream("/devices/c/spares")).containsExactly(login("first", PLAIN));
        assertThat(plain.find("/devices/*/users/*").map(found -> found.message()))
                .containsExactly(login("anna", PLAIN));
        assertThat(Bridge.CORE.findAfter(plain, "/devices/*/users/*", A).map(found -> found.message()))
                .containsExactly(login("anna", PLAIN));
    }

    @Test
    void everyKindOfEditSealsBeforeTheTransactionOrAHookSeesTheValue() {
        fleets.create();
        ConfigRoot root = fleets.writer();
        List<ConfigChange> seen = new ArrayList<>();
        root.proxy(A).before(ChangeKind.UPDATE, seen::add);
        Device next = device("a").setPassword(PLAIN).build();
        List<Consumer<ConfigEditor>> edits = List.of(
                editor -> editor.update(A, next),
                editor -> editor.update(
                        A, next, FieldMask.newBuilder().addPaths("password").build()),
                editor -> editor.put(A, next),
                editor -> editor.replaceSubtree(
                        "/", Fleet.newBuilder().addDevices(next).build()),
                editor -> editor.setField(A, "password", PLAIN),
                editor -> editor.edit(A, Device.class, old -> next));

        for (var edit : edits) {
            edit.accept(root);
            assertThat(revealed(fleets.keyHolder(), A)).isEqualTo(PLAIN);
            try (ConfigTransaction transaction = root.begin()) {
                edit.accept(transaction);
                assertThat(password(transaction, A))
                        .startsWith(SealedText.PREFIX)
                        .isNotEqualTo(password(root, A));
            }
        }

        assertThat(seen).hasSize(2 * edits.size()).asString().doesNotContain(PLAIN);
    }

    @Test
    void theEditOfAHookIsSealedAndItsRepetitionIsNoChange() {
        ConfigRoot root = fleets.create();
        List<String> seen = new ArrayList<>();
        root.proxy(A).before(ChangeKind.UPDATE, change -> {
            root.setField(A, "password", PLAIN);
            root.transactVoid(joined -> joined.setField(B, "password", PLAIN));
            seen.add(password(root, A) + password(root, B));
        });

        root.setField(A, "note", "x");

        assertThat(seen).isNotEmpty().asString().doesNotContain(PLAIN);
        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo(PLAIN);
        assertThat(revealed(fleets.keyHolder(), B)).isEqualTo(PLAIN);
    }

    @Test
    void aSealedTextThatIsWrittenBackIsNoChange() {
        ConfigRoot root = fleets.create();
        root.add("/devices", everywhere("c", PLAIN));
        Commit head = root.head().commit();

        root.replaceSubtree("/", root.get("/", -1));
        root.setField(A, "password", " " + password(root, A) + "\r\n");

        assertThat(root.head().commit()).isEqualTo(head);
    }

    @Test
    void onlyAWriterWhoMayRevealKeepsTheTextForAnEqualValue() {
        fleets.create().add("/devices", everywhere("c", PLAIN));
        ConfigRoot holder = fleets.keyHolder();
        Commit head = holder.head().commit();

        holder.put("/devices/c", everywhere("c", PLAIN));
        assertThat(holder.head().commit()).isEqualTo(head);

        for (ConfigBranch guesser : List.of(
                holder.with(CommitOptions.standard().withoutKeyring())
                        .with(CommitOptions.standard().author("x")),
                fleets.writer())) {
            String before = password(guesser.refresh(), "/devices/c");
            guesser.setField("/devices/c", "password", PLAIN);
            String after = password(guesser, "/devices/c");
            guesser.transactVoid(edits -> edits.setField("/devices/c", "password", PLAIN));
            assertThat(List.of(before, after, password(guesser, "/devices/c"))).doesNotHaveDuplicates();
        }
    }

    @Test
    void aChangeIdCountsANewSecretWithoutItsValueButAGivenTextAsItIs() {
        ConfigRoot root = fleets.create();
        ChangeId previewed = root.prepare(edits -> edits.put(A, everywhere("a", PLAIN)))
                .preview()
                .changeId();
        String one = root.head().seal(A, "password", ByteString.copyFromUtf8(PLAIN));
        String other = root.head().seal(A, "password", ByteString.copyFromUtf8(PLAIN));
        ChangeId ofText = root.prepare(edits -> edits.setField(A, "password", one))
                .preview()
                .changeId();

        for (String value : List.of(other, PLAIN)) {
            assertThatThrownBy(() -> root.with(CommitOptions.standard().expect(requireNonNull(ofText)))
                            .setField(A, "password", value))
                    .isInstanceOf(UnexpectedChangeException.class)
                    .hasMessageNotContaining(PLAIN);
        }
        root.with(CommitOptions.standard().expect(requireNonNull(previewed))).put(A, everywhere("a", "another"));

        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo("another");
    }

    @Test
    void theRulesOfASecretJudgeItsPlainValueAndNeverShowIt() {
        ConfigRoot root = fleets.create(fleets.marked().rules());
        String tooLong = PLAIN.repeat(5);
        Device bad =
                everywhere("a", tooLong).toBuilder().setNote("n".repeat(21)).build();

        assertThat(refusal(() -> root.put(A, bad)))
                .map(line -> line.split("[ :]", -1)[1])
                .containsExactlyInAnyOrder(
                        "note", "password", "communities[0]", "communities[2]", "tokens[\"api\"]", "vault.wrapped");
        assertThat(refusal(() -> root.put(A, bad))).asString().doesNotContain(PLAIN);
        assertThat(root.prepare(edits -> edits.put(A, bad)).preview().violations())
                .hasSize(6);
        assertThat(refusal(() -> root.head().seal(A, "communities[4]", ByteString.copyFromUtf8(tooLong))))
                .singleElement()
                .asString()
                .startsWith(A + " communities[4]: ")
                .doesNotContain(PLAIN);

        root.put(A, everywhere("a", PLAIN));
        root.transactVoid(edits -> {
            edits.setField(A, "password", tooLong);
            edits.setField(A, "password", "mended");
        });
        root.with(CommitOptions.standard().ignoreRules()).setField(A, "password", tooLong);
        root.setField(A, "note", "goes on");
        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo(tooLong);
    }

    @Test
    void aFirstCommitWhoseSecretBreaksARuleCreatesNothing() {
        Fleet bad = Fleet.newBuilder()
                .addDevices(device("a").setPassword(PLAIN.repeat(5)))
                .build();

        assertThat(refusal(() -> ConfigRoot.builder(
                                fleets.store, fleets.marked().rules().build())
                        .create(bad)))
                .hasSize(1);
        assertThat(fleets.store.listRefs("")).isEmpty();
    }

    @Test
    void aValueThatCannotBeSealedIsRefused() {
        Schema.Builder keyless = Schema.builder(Fleet.getDefaultInstance()).secret("fleet.Device.password");
        assertThatThrownBy(() -> fleets.create(keyless))
                .isInstanceOf(SecretException.class)
                .hasMessageContaining("keygen");

        ConfigRoot root = fleets.create();
        ByteString bytes = ByteString.copyFromUtf8(PLAIN);
        for (String type : List.of("x/unknown.Type", "x/fleet.Login")) {
            Any unreadable = Any.newBuilder()
                    .setTypeUrl(type)
                    .setValue(ByteString.fromHex("0f").concat(bytes))
                    .build();
            assertThatThrownBy(() -> root.setField(A, "vault.packed", unreadable))
                    .isInstanceOf(SecretException.class)
                    .hasMessageStartingWith(A + ": vault.packed is secret");
            root.setField(A, "extension", unreadable);
            assertThat(root.get(A, Device.class).getExtension()).isEqualTo(unreadable);
        }
    }

    @Test
    void aValueIsSealedForAFileThatIsAheadOfTheTree() {
        ConfigRoot root = fleets.create();
        root.setField(A, "extension", Any.pack(login("u", "")));
        ConfigSnapshot state = root.head();
        ByteString plain = ByteString.copyFromUtf8(PLAIN);

        root.add(
                "/devices",
                device("new")
                        .addAllCommunities(List.of("", state.seal("/devices/new", "communities[7]", plain)))
                        .setKey(ByteString.copyFromUtf8(state.seal("/devices/new", "key", plain)))
                        .putLogins(3, login("u", state.seal("/devices/new", "logins[3].password", plain)))
                        .build());
        root.setField(A, "extension.password", state.seal(A, "extension.password", plain));

        assertThat(fleets.keyHolder().reveal("/devices/new", Device.class))
                .isEqualTo(device("new")
                        .addAllCommunities(List.of("", PLAIN))
                        .setKey(plain)
                        .putLogins(3, login("u", PLAIN))
                        .build());
        assertThat(fleets.keyHolder().reveal(A, Device.class).getExtension()).isEqualTo(Any.pack(login("u", PLAIN)));
        assertThat(state.seal(A, "password", ByteString.EMPTY)).isEmpty();
        for (String field : List.of("note", "open.text", "vault", "vault.number", "communities", "tokens")) {
            assertThatThrownBy(() -> state.seal(A, field, plain))
                    .as(field)
                    .isInstanceOf(SecretException.class)
                    .hasMessageNotContaining(PLAIN);
        }
    }

    @Test
    void anUnknownFieldBelowAMarkIsRefused() {
        ConfigRoot root = fleets.create();
        UnknownFieldSet newer = UnknownFieldSet.newBuilder()
                .addField(
                        99,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.copyFromUtf8(PLAIN))
                                .build())
                .build();

        assertThatThrownBy(() -> root.setField(
                        A, "vault", Vault.newBuilder().setUnknownFields(newer).build()))
                .isInstanceOf(SecretException.class)
                .hasMessageContaining("unknown field");
    }

    @Test
    void theSecretsOfANodeAreBoundedBeforeAnyIsSealed() {
        ConfigRoot root = fleets.create();
        Value many = Value.newBuilder()
                .setListValue(ListValue.newBuilder()
                        .addAllValues(Collections.nCopies(
                                50_000, Value.newBuilder().setStringValue("x").build())))
                .build();

        assertThatThrownBy(() -> root.setField(
                        A,
                        "vault.free",
                        Struct.newBuilder().putFields("k".repeat(1 << 20), many).build()))
                .isInstanceOf(LimitExceededException.class);
        assertThatThrownBy(() -> root.update(
                        A,
                        device("a")
                                .addAllCommunities(Collections.nCopies(100_001, "x"))
                                .build()))
                .isInstanceOf(LimitExceededException.class);
    }
}
