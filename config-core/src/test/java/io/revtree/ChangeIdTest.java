package io.revtree;

import static io.revtree.Sample.adapter;
import static io.revtree.Sample.note;
import static io.revtree.Sample.set;
import static io.revtree.Sample.version;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The id of a change, and commits that expect one. */
class ChangeIdTest extends CheckedRoots {

    private static final Consumer<ConfigTransaction> UPGRADE = tx -> set(tx, "1", "2.0");

    private final ConfigRoot root = open();

    private static ChangeId id(ConfigPreview preview) {
        return Objects.requireNonNull(preview.changeId());
    }

    private static ChangeId id(ConfigBranch branch, Consumer<ConfigTransaction> edits) {
        return id(branch.prepare(edits).preview());
    }

    private static ConfigBranch expecting(ConfigBranch branch, ChangeId id) {
        return branch.with(CommitOptions.standard().expect(id));
    }

    @Test
    void theIdIsTheHashThatTheFormatDefines() throws IOException, NoSuchAlgorithmException {
        byte[] none = {};
        byte[] noNotes = root.head().revision("/notes", -1).blob().toBytes();
        Consumer<ConfigTransaction> edits = UPGRADE.andThen(tx -> tx.remove("/adapters/2"))
                .andThen(tx -> tx.add("/adapters", adapter("9")))
                .andThen(tx -> tx.add("/notes", note("new")));
        ChangeId id = id(root, edits);
        root.transactVoid(edits);
        String storeId =
                StoreMeta.parse(Objects.requireNonNull(store.readRef("meta"))).storeId();
        List<List<Object>> parts = List.of(
                List.of("revtree change 1", storeId, "main", none, none),
                List.of(
                        "/adapters/1",
                        "UPDATE",
                        adapter("1").toByteArray(),
                        adapter("1", "2.0").toByteArray()),
                List.of("/adapters/2", "REMOVE", adapter("2").toByteArray(), none),
                List.of("/adapters/9", "ADD", none, adapter("9").toByteArray()),
                List.of(
                        "/notes",
                        "LIST",
                        noNotes,
                        root.head().revision("/notes", -1).blob().toBytes()));

        ByteArrayOutputStream hashed = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(hashed);
        for (Object part : parts.stream().flatMap(List::stream).toList()) {
            byte[] bytes = part instanceof String text ? text.getBytes(UTF_8) : (byte[]) part;
            out.writeInt(bytes.length);
            out.write(bytes);
        }
        assertThat(id)
                .hasToString(HexFormat.of()
                        .formatHex(MessageDigest.getInstance("SHA-256").digest(hashed.toByteArray())));
    }

    @Test
    void onlyAWholeIdIsParsed() {
        String text = id(root, UPGRADE).toString();
        assertThat(ChangeId.parse(text)).isEqualTo(id(root, UPGRADE));
        for (String wrong : List.of("", text.substring(0, 12), text + "0", "x" + text.substring(1))) {
            assertThatThrownBy(() -> ChangeId.parse(wrong))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("whole id");
        }
    }

    @Test
    void neitherTheProgramNorTheWayToTheChangeAltersIt() {
        ChangeId id = id(root, UPGRADE);
        set(other.branch("next", "main"), "1", "2.0");
        try (ConfigRoot dynamic = ConfigRoot.load(store)) {
            assertThat(List.of(
                            id(dynamic, tx -> tx.put("/adapters/1", with(tx.get("/adapters/1"), "version", "2.0"))),
                            id(open(NO_BAD_VERSION), UPGRADE),
                            id(root, tx -> set(tx.author("anna").message("why"), "1", "2.0")),
                            id(root.previewMerge("next")),
                            id(open(NO_BAD_VERSION).previewMerge("next")),
                            id(dynamic.prepareCherryPick("next", conflict -> MergeChoice.LEAVE)
                                    .preview())))
                    .containsOnly(id);
        }
    }

    @Test
    void anotherTreeBranchNodeOrValueHasAnotherId() {
        try (KvStore second = Sample.store();
                ConfigRoot twin = ConfigRoot.create(second, Sample.base())) {
            assertThat(List.of(
                            id(root, UPGRADE),
                            id(twin, UPGRADE),
                            id(root.branch("lab", "main"), UPGRADE),
                            id(root, tx -> set(tx, "2", "2.0")),
                            id(root, tx -> set(tx, "1", "2.1")),
                            id(root, tx -> tx.remove("/adapters/1")),
                            id(root, tx -> tx.add("/notes", note("one"))),
                            id(root, tx -> tx.add("/notes", note("two"))),
                            id(root, tx -> {})))
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void theExpectedChangeLandsAfterCommitsToOtherNodes() {
        ChangeId id = id(root, UPGRADE);
        set(other, "2", "theirs");
        store.before(Call.PUBLISH, 1, () -> other.add("/notes", note("theirs")));
        expecting(root, id).transactVoid(UPGRADE);
        assertThat(version(other.refresh(), "1")).isEqualTo("2.0");
    }

    @Test
    void aChangeOfTheSameNodeAtTheLastMomentIsShownAndNothingLands() {
        ChangeId id = id(root, UPGRADE);
        store.before(Call.PUBLISH, 1, () -> HookedRoots.set(other, "1", "vendor", "theirs"));

        UnexpectedChangeException refusal =
                catchThrowableOfType(UnexpectedChangeException.class, () -> set(expecting(root, id), "1", "2.0"));

        assertThat(root.refresh().commit()).isEqualTo(other.head().commit());
        assertThat(FaultKind.of(refusal)).isEqualTo(FaultKind.CONFLICT);
        assertThat(refusal.preview()).isEqualTo(root.prepare(UPGRADE).preview());
        assertThat(refusal)
                .hasMessageContainingAll(id.toString(), id(refusal.preview()).toString());
        expecting(root, id(refusal.preview())).transactVoid(UPGRADE);
    }

    @Test
    void anUnexpectedChangeIsShownWithItsViolationsAndAnExpectedOneIsStillChecked() {
        ConfigRoot checked = open(NO_BAD_VERSION);
        ConfigPreview bad = catchThrowableOfType(
                        UnexpectedChangeException.class, () -> set(expecting(checked, id(root, UPGRADE)), "1", "bad"))
                .preview();
        assertThat(bad.violations()).containsExactly(badVersion("/adapters/1"));
        assertThatThrownBy(() -> set(expecting(checked, id(bad)), "1", "bad"))
                .isInstanceOf(RuleViolationException.class);
    }

    @Test
    void aChangeThatHasBecomeEmptyIsUnexpectedUnlessNothingWasExpected() {
        ChangeId id = id(root, UPGRADE);
        other.transactVoid(UPGRADE);
        assertThatThrownBy(() -> expecting(root, id).transactVoid(UPGRADE))
                .isInstanceOf(UnexpectedChangeException.class)
                .hasMessageContaining("changes no node");
        assertThat(expecting(root, id(root, UPGRADE)).prepare(UPGRADE).submit().kind())
                .isEqualTo(CommitOutcome.Kind.UNCHANGED);
    }

    @Test
    void aProcessThatIsBehindMeetsTheIdOfAnotherOne() {
        root.transactVoid(UPGRADE);
        set(other, "1", "3.0");
        expecting(root, id(other, UPGRADE)).transactVoid(UPGRADE);
        assertThat(version(other.refresh(), "1")).isEqualTo("2.0");
    }

    @Test
    void aFastForwardMustMeetTheIdToo() {
        ConfigBranch next = root.branch("next", "main");
        set(next, "1", "2.0");
        ChangeId id = id(root.previewMerge("next"));
        set(next, "2", "slipped in");
        assertThatThrownBy(() -> expecting(root, id).merge("next")).isInstanceOf(UnexpectedChangeException.class);
        assertThat(expecting(root, id).merge("next~1"))
                .isEqualTo(root.at("next~1").commit());
    }

    @Test
    void aTransactionMeetsTheIdOfItsPreviewWithTheEditsOfHooksOnTheMergedValue() {
        root.proxy("/adapters/1").before(ChangeKind.UPDATE, change -> {
            if (Sample.after(change).getVendor().equals("theirs")) {
                set(root, "2", "by the hook");
            }
        });
        try (ConfigTransaction tx = root.begin()) {
            UPGRADE.accept(tx);
            HookedRoots.set(other, "1", "vendor", "theirs");
            ConfigPreview preview = tx.preview();
            tx.expect(id(preview)).commit();
            assertThat(preview.changes())
                    .hasSize(2)
                    .isEqualTo(root.diff("main~1", "main").changes());
        }
    }

    @Test
    void aTransactionThatWasEditedAfterItsPreviewIsUnexpected() {
        try (ConfigTransaction tx = root.begin()) {
            UPGRADE.accept(tx);
            tx.expect(id(tx.preview())).remove("/adapters/2");
            assertThatThrownBy(tx::commit).isInstanceOf(UnexpectedChangeException.class);
        }
    }

    @Test
    void anEditThatJoinsTheCommitOfABeforeHookCannotExpectAChange() {
        ConfigBranch expecting = expecting(root, id(root, UPGRADE));
        List<Runnable> edits = List.of(
                () -> expecting.add("/notes", note("unreviewed")),
                () -> expecting.proxy("/").add("/notes", note("unreviewed")),
                () -> expecting.transactVoid(tx -> tx.add("/notes", note("unreviewed"))));
        for (Runnable edit : edits) {
            Registration hook = root.proxy("/adapters/2").before(ChangeKind.UPDATE, change -> edit.run());
            assertThatThrownBy(() -> set(root, "2", "new")).isInstanceOf(RejectedChangeException.class);
            hook.close();
        }
        assertThat(root.count("/notes")).isZero();
    }

    @Test
    void aPreviewWithConflictsHasNoId() {
        try (ConfigTransaction tx = root.begin()) {
            UPGRADE.accept(tx);
            set(other, "1", "theirs");
            assertThat(tx.preview().changeId()).isNull();
        }
    }

    @Test
    void aListWithoutKeysCountsAsAWhole() {
        Consumer<ConfigTransaction> edit = tx -> tx.update("/notes/0", note("mine"));
        other.add("/notes", note("first"));
        ChangeId id = id(root, edit);
        set(other, "2", "elsewhere");
        assertThat(id(root, edit)).isEqualTo(id);
        other.add("/notes", note("second"));
        assertThat(id(root, edit)).isNotEqualTo(id);
    }

    /** Returns a schema of one type. Its field 2 has a given name, and later ones are left out or not. */
    private static Schema schema(String second, boolean hasItems) {
        List<String> fields =
                List.of("string id = 1", "string load = 3", second + " = 2", "repeated .t.Root items = 4");
        Schema.Builder schema = new ProtoFile("proto3")
                .message("Root", fields.subList(0, hasItems ? 4 : 3).toArray(String[]::new))
                .schema()
                .child("t.Root." + second.substring(second.indexOf(' ') + 1))
                .realTime("t.Root.load");
        return (hasItems ? schema.child("t.Root.items", "id") : schema).build();
    }

    private static Message node(Schema schema, String id) {
        return with(DynamicMessage.getDefaultInstance(schema.root()), "id", id);
    }

    private static Message with(Message message, String field, String value) {
        Descriptor type = message.getDescriptorForType();
        return message.toBuilder().setField(type.findFieldByName(field), value).build();
    }

    @Test
    void neitherRealTimeFieldsNorTheNamesOfAProgramAlterIt() {
        Schema stored = schema(".t.Root part", false);
        Schema renamed = schema(".t.Root piece", false);
        try (KvStore own = Sample.store();
                ConfigRoot one = ConfigRoot.builder(own, stored).create(node(stored, "root"));
                ConfigRoot two = ConfigRoot.builder(own, renamed).load()) {
            ChangeId id = id(one, tx -> tx.put("/part", with(node(stored, "a"), "load", "high")));
            expecting(two, id).put("/piece", with(node(renamed, "a"), "load", "low"));
            assertThat(one.refresh().exists("/part")).isTrue();
        }
    }

    @Test
    void theIdCoversChildrenThatTheProgramDoesNotKnow() {
        Schema newer = schema(".t.Root part", true);
        try (KvStore own = Sample.store();
                ConfigRoot knowing = ConfigRoot.builder(own, newer).create(node(newer, "root"));
                ConfigRoot older =
                        ConfigRoot.builder(own, schema(".t.Root part", false)).load()) {
            ConfigBranch next = knowing.branch("next", "main");
            next.add("/items", node(newer, "a"));
            knowing.put("/part", node(newer, "aside"));
            ChangeId id = id(older.previewMerge("next"));
            assertThat(id).isEqualTo(id(knowing.previewMerge("next")));
            next.add("/items", node(newer, "slipped in"));
            assertThatThrownBy(() -> expecting(older, id).merge("next")).isInstanceOf(UnexpectedChangeException.class);
            expecting(older, id).merge("next~1");
        }
    }

    @Test
    void theIdCoversTheChangeOfTheSchema() {
        Schema stored = schema(".t.Root part", false);
        Schema newer = schema(".t.Root part", true);
        try (KvStore own = Sample.store();
                ConfigRoot old = ConfigRoot.builder(own, stored).create(node(stored, "root"));
                ConfigRoot renaming =
                        ConfigRoot.builder(own, schema(".t.Root piece", false)).load();
                ConfigRoot growing = ConfigRoot.builder(own, newer).load()) {
            ChangeId growth = id(growing.prepareUpgradeSchema("grow").preview());
            assertThat(List.of(
                            growth,
                            id(renaming.prepareUpgradeSchema("rename").preview()),
                            id(old.prepareUpgradeSchema("keep").preview()),
                            id(old, tx -> tx.put("/part", node(stored, "a"))),
                            id(growing, tx -> tx.put("/part", node(newer, "a")))))
                    .doesNotHaveDuplicates();
            assertThatThrownBy(() -> expecting(renaming, growth).upgradeSchema("rename"))
                    .isInstanceOf(UnexpectedChangeException.class);
            old.put("/part", node(stored, "elsewhere"));
            assertThat(expecting(growing, growth).upgradeSchema("grow").message())
                    .isEqualTo("grow");
        }
    }
}
