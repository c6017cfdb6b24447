package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Retention;
import io.revtree.Schema;
import io.revtree.campus.Campus;
import io.revtree.campus.Port;
import io.revtree.campus.Profile;
import io.revtree.campus.Switch;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.reconciler.internal.engine.ErrorText;
import io.revtree.status.TargetStatus.State;
import io.revtree.store.BlobId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Targets with secrets. */
class SecretsTest extends Campuses {

    private static final Duration NEVER = Duration.ofDays(1);

    private final Path folder;
    private Keyring keys;

    SecretsTest(@TempDir Path folder) {
        this.folder = folder;
        this.keys = Keyring.generate(folder.resolve("key"));
    }

    private Schema marked() {
        return Schema.builder(Campus.getDefaultInstance())
                .secret("campus.Switch.password")
                .secret("campus.Port.password")
                .secret("campus.Profile.password")
                .sealWith(keys.publicKey())
                .build();
    }

    /** Creates a tree whose objects are not compressed. s0 and the profile office have passwords, s1 has none. */
    private void createWith(Schema schema) {
        try (ConfigRoot root = ConfigRoot.builder(store, schema).compress(false).create(campus(2))) {
            root.put(path("s0"), withPassword("hunter2"));
            root.setField("/profiles/office", "password", "hunter2-office");
        }
    }

    private static Switch withPassword(String password) {
        return device("s0", 1).toBuilder()
                .setPassword(password)
                .addPorts(Port.newBuilder().setNumber(1).setPassword(password + "-port"))
                .build();
    }

    private ConfigRoot keyHolder() {
        return closing(ConfigRoot.builder(store).keyring(keys).load(Campus.getDefaultInstance()));
    }

    private void upgrade() {
        try (ConfigRoot root = ConfigRoot.builder(store, marked()).keyring(keys).load()) {
            commitReaching(0, root, branch -> branch.prepareUpgradeSchema("seal"));
        }
    }

    /** Returns the bytes of all objects that are left after history is pruned. */
    private String stored(ConfigRoot root) {
        root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
        root.collectGarbage();
        try (Stream<BlobId> ids = store.scanBlobs()) {
            return store.readBlobs(ids.toList()).values().stream()
                    .map(blob -> new String(blob, StandardCharsets.ISO_8859_1))
                    .collect(Collectors.joining());
        }
    }

    private static void readOffice(Target<Switch> target) {
        target.view().get("/profiles/office");
    }

    @Test
    void aCallGetsPlainSecretsAndTheRecordsKeepThemSealed() {
        createWith(marked());
        ConfigRoot root = keyHolder();
        List<String> seen = new CopyOnWriteArrayList<>();
        start(push(root), target -> {
            if (name(target).equals("s0")) {
                Switch device = target.isRemoved() ? Objects.requireNonNull(target.applied()) : target.wanted();
                seen.add(device.getPorts(0).getPassword());
                seen.add(target.view().get("/profiles/office", Profile.class).getPassword());
            }
        });
        arrived(root);
        assertThat(stored(root)).contains(SealedText.PREFIX).doesNotContain("hunter2");
        root.remove(path("s0"));
        arrived(root);

        assertThat(seen).containsExactly("hunter2-port", "hunter2-office", "hunter2-port", "hunter2-office");
    }

    @Test
    void driftThatQuotesASecretDoesNotShowTheEarlierOne() {
        createWith(marked());
        ConfigRoot root = keyHolder();
        DriftCheck<Switch> diff = target -> name(target).equals("s0")
                ? "< password swordfish\n---\n> password " + target.wanted().getPassword()
                : "< vlan 7";
        start(push(root).observe(Duration.ofMillis(5), Reconciler.OnDrift.REPORT, diff), target -> {});

        assertThat(awaitState(root, "s0", State.DRIFTED).error())
                .doesNotContain("swordfish")
                .contains("left out");
        assertThat(awaitState(root, "s1", State.DRIFTED).error()).isEqualTo("< vlan 7");
    }

    @Test
    void withoutTheKeyOnlyTargetsWithSecretsFailAndThatWithoutACall() {
        createWith(marked());
        ConfigRoot root = closing(ConfigRoot.load(store, Campus.getDefaultInstance()));
        start(push(root).backoff(NEVER, NEVER), target -> {});

        assertThat(awaitState(root, "s0", State.RETRYING).error()).contains("password needs the private key");
        awaitState(root, "s1", State.APPLIED);
        assertThat(calls()).containsExactly("s1");
    }

    @Test
    void sealedTextsNeedNoKey() {
        createWith(marked());
        ConfigRoot root = closing(ConfigRoot.load(store, Campus.getDefaultInstance()));
        List<String> seen = new CopyOnWriteArrayList<>();
        start(push(root).sealed(true), target -> seen.add(target.wanted().getPassword()));
        arrived(root);

        assertThat(seen).anyMatch(password -> password.startsWith(SealedText.PREFIX));
    }

    @Test
    void anErrorHasNoSecretInAnyUsualSpelling() {
        createWith(marked());
        ConfigRoot root = keyHolder();
        root.put(path("s0"), withPassword("k\"x\\z<é> zx\nzxq/zx"));
        start(push(root).backoff(NEVER, NEVER), target -> {
            String office = target.view().get("/profiles/office", Profile.class).getPassword();
            throw new IOException(
                    "refused " + target.wanted() + JsonFormat.printer().print(target.wanted()),
                    new IOException(
                            office + " " + target.wanted().getPassword().lines().toList()));
        });

        assertThat(awaitState(root, "s0", State.RETRYING).error())
                .startsWith("refused")
                .contains("[secret]")
                .doesNotContain("zx", "hunter2");
    }

    @Test
    void aLongErrorIsCutAfterItsSecretsAreRemoved() {
        ErrorText errors = new ErrorText();
        errors.hide(ByteString.copyFromUtf8("x#y#z".repeat(20)));

        String text = errors.of("a".repeat(950) + "x#y#z".repeat(20) + "😀".repeat(5_000) + "end");

        assertThat(text)
                .hasSizeLessThanOrEqualTo(ErrorText.CHARS_MAX)
                .endsWith("end")
                .doesNotContain("x#");
    }

    @Test
    void aNewKeyMakesNoTargetDueAndLeavesNoTextOfTheOldOne() {
        createWith(marked());
        ConfigRoot root = keyHolder();
        Reconciler push = start(push(root), SecretsTest::readOffice);
        arrived(root);
        push.close();
        String retired = SealedText.PREFIX + Keyring.idOf(keys.publicKey());
        root.put(path("s0"), withPassword("unsent"));
        keys = keys.withNewKey();

        upgrade();

        ConfigRoot after = keyHolder();
        assertThat(stored(after)).doesNotContain(retired);
        assertThat(status(after, "s1").state()).isEqualTo(State.APPLIED);
        List<String> applied = new CopyOnWriteArrayList<>();
        start(
                push(after),
                target -> applied.add(Objects.requireNonNull(target.applied()).getPassword()));
        assertThat(arrived(after)).containsExactly("s0");
        assertThat(applied).containsExactly("hunter2");
    }

    @Test
    void markingAFieldSealsTheRecordsAlsoThatOfAnOpenCall() throws Exception {
        createWith(Schema.of(Campus.getDefaultInstance()));
        ConfigRoot root = keyHolder();
        CountDownLatch release = new CountDownLatch(1);
        start(push(root), target -> {
            readOffice(target);
            if (target.wanted().getPassword().equals("hunter2-open")) {
                release.await();
            }
        });
        arrived(root);
        root.setField(path("s1"), "password", "hunter2-open");
        nextCall();

        upgrade();
        release.countDown();

        assertThat(arrived(root)).isEmpty();
        assertThat(stored(root)).doesNotContain("hunter2");
    }

    @Test
    void markingAFieldSealsTheStateOfACallThatFailsAfterwards() {
        createWith(Schema.of(Campus.getDefaultInstance()));
        ConfigRoot root = keyHolder();
        Ledger ledger = register(root, InstanceOptions.STORED);
        List<Assignment> open = new ArrayList<>();
        ledger.edit(false, edit -> open.addAll(edit.calls().begin(List.of(path("s0")), HANG)));
        assertThat(open.get(0).readWanted(null)).isNotNull();

        upgrade();
        ledger.edit(false, edit -> edit.calls().failed(open.get(0), "refused", NEVER, true));

        assertThat(stored(root)).doesNotContain("hunter2");
    }

    @Test
    void aSecretThatIsChangedRightAfterANewKeyIsSent() {
        createWith(marked());
        ConfigRoot root = keyHolder();
        Reconciler push = start(push(root), SecretsTest::readOffice);
        arrived(root);
        push.close();
        keys = keys.withNewKey();
        upgrade();
        ConfigRoot after = keyHolder();

        after.setField("/profiles/office", "password", "new");
        start(after);

        assertThat(arrived(after)).containsExactly("s0", "s1");
    }

    @Test
    void afterALostKeyNewSecretsAreApplied() {
        createWith(marked());
        ConfigRoot root = keyHolder();
        Reconciler push = start(root);
        arrived(root);
        push.close();
        keys = Keyring.generate(folder.resolve("other"));
        try (ConfigRoot owner = ConfigRoot.builder(store, marked()).load()) {
            owner.with(CommitOptions.standard().keepViolations()).upgradeSchema("lost");
        }
        ConfigRoot after = keyHolder();
        after.put(path("s0"), withPassword("new"));

        start(push(after), target -> assertThat(target.applied()).isNotNull());

        assertThat(arrived(after)).containsExactly("s0");
    }

    @Test
    void markingAFieldRemovesErrorsThatMayQuoteIt() {
        createWith(Schema.of(Campus.getDefaultInstance()));
        ConfigRoot root = keyHolder();
        start(push(root), target -> {
            throw new PermanentFailure("bad password " + target.wanted().getPassword());
        });
        assertThat(awaitState(root, "s0", State.FAILED).error()).contains("hunter2");

        upgrade();

        assertThat(status(root, "s0").error()).contains("secrets have been marked");
        assertThat(stored(root)).doesNotContain("hunter2");
    }

    @Test
    void aPasswordIsRemovedFromAHeaderOfBasicAuthentication() {
        ErrorText errors = new ErrorText();
        errors.hide(ByteString.copyFromUtf8("correct-horse"));

        for (String user : List.of("a", "ab", "abc")) {
            byte[] login = (user + ":correct-horse").getBytes(StandardCharsets.UTF_8);
            assertThat(errors.of("Basic " + Base64.getEncoder().encodeToString(login)))
                    .matches("Basic .{3,6}\\[secret].{0,3}");
        }
    }

    @Test
    void noCallGetsASealedTextOfAFieldThatHasLostItsMark() {
        createWith(marked());
        ConfigRoot root = keyHolder();
        List<String> seen = new CopyOnWriteArrayList<>();
        start(
                push(root).backoff(NEVER, NEVER),
                target -> seen.add(
                        target.applied() + " " + target.wanted() + target.view().get("/profiles/office")));
        arrived(root);
        seen.clear();
        Schema.Builder unmarked = Schema.builder(Campus.getDefaultInstance());
        marked().secretFields().forEach(field -> unmarked.secret(field, false));
        closing(ConfigRoot.builder(store, unmarked.build()).load()).upgradeSchema("unmark");

        root.setField(path("s0"), "password", "plain");
        root.setField(path("s1"), "password", "plain");
        assertThat(awaitState(root, "s0", State.RETRYING).error())
                .contains("/ports/1: password", "set the value again");
        assertThat(awaitState(root, "s1", State.RETRYING).error()).contains("/profiles/office: password");
        root.transactVoid(edits -> {
            edits.put(path("s0"), withPassword("plain"));
            edits.setField("/profiles/office", "password", "plain");
        });

        awaitState(root, "s0", State.APPLIED);
        assertThat(seen).asString().contains("hunter2-port").doesNotContain(SealedText.PREFIX);
    }

    @Test
    void markingASecretKeepsTheWavesAndRemovesTheirTexts() {
        createWith(Schema.of(Campus.getDefaultInstance()));
        ConfigRoot root =
                closing(ConfigRoot.builder(store).keyring(keys).compress(false).load(Campus.getDefaultInstance()));
        root.setField(path("s1"), "password", "hunter2-b");
        WaveCheck check = targets -> {
            throw new IOException("hunter2 is refused");
        };
        Reconciler push = start(push(root).waves("1").waveBy("password").check(check), target -> {});
        await(() -> rollouts(root).halted() != null);
        push.close();
        assertThat(rollouts(root).toString()).contains("hunter2-b", "hunter2 is refused");

        upgrade();

        assertThat(stored(root) + rollouts(root)).doesNotContain("hunter2");
        root.reconcilers().passWave("push", 1, 1);
        assertThat(rollouts(root).halted()).contains("--wave-by cannot order");
        start(push(root).waves("1"), target -> {});
        awaitState(root, "s1", State.APPLIED);
    }
}
