package io.revtree;

import static io.revtree.Sample.adapter;
import static io.revtree.Sample.note;
import static io.revtree.Sample.set;
import static io.revtree.Sample.version;
import static io.revtree.internal.tree.merge.ThreeWayMerge.UNDECIDED;
import static io.revtree.internal.util.thread.Latches.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.DynamicMessage;
import io.revtree.sample.Adapter;
import io.revtree.sample.Inventory;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every commit and every preview passes the checks of its root. */
class ChecksTest extends CheckedRoots {

    /** The ways to give adapter 3 the version "bad", after {@link #makeBadHistory}. */
    enum Way {
        UPDATE(root -> root.update("/adapters/3", adapter("3", "bad"))),
        MASKED_UPDATE(root -> set(root, "3", "bad")),
        PUT(root -> root.put("/adapters/3", adapter("3", "bad"))),
        EDIT(root -> root.edit("/adapters/3", Adapter.class, old -> adapter("3", "bad"))),
        STRICT_EDIT(root -> set(root.strict(), "3", "bad")),
        WITH_OPTIONS(root -> set(root.with(CommitOptions.standard().author("anna")), "3", "bad")),
        PROXY(root -> root.proxy("/adapters/3").update("/", adapter("3", "bad"))),
        TRANSACT(root -> root.transactVoid(tx -> set(tx, "3", "bad"))),
        PREPARED(root -> root.prepare(tx -> set(tx, "3", "bad")).submit()),
        RESTORE(root -> root.restore("/adapters/3", "main~1")),
        REVERT(root -> root.revert("main")),
        CHERRY_PICK(root -> root.cherryPick("ahead")),
        FAST_FORWARD(root -> root.merge("ahead")),
        MERGE(root -> root.merge("aside", conflict -> MergeChoice.THEIRS)),
        OTHER_BRANCH(root -> set(root.branch("new", "main"), "3", "bad"));

        @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
        final Consumer<ConfigRoot> commit;

        Way(Consumer<ConfigRoot> commit) {
            this.commit = commit;
        }
    }

    private void makeBadHistory() {
        set(other.branch("aside", "main"), "3", "bad");
        set(other, "3", "bad");
        set(other, "3", "good");
        set(other.branch("ahead", "main"), "3", "bad");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void everyWayToACommitIsChecked(Way way) {
        makeBadHistory();
        ConfigRoot root = open(NO_BAD_VERSION);
        Commit head = root.head().commit();

        RuleViolationException refusal =
                catchThrowableOfType(RuleViolationException.class, () -> way.commit.accept(root));

        assertThat(refusal.violations()).containsExactly(badVersion("/adapters/3"));
        assertThat(refusal).hasMessage("/adapters/3 version: the version is bad (no-bad); nothing was committed");
        assertThat(refusal.path()).isEqualTo("/adapters/3");
        assertThat(FaultKind.of(refusal)).isEqualTo(FaultKind.REFUSED);
        assertThat(root.refresh().commit()).isEqualTo(head);
    }

    @Test
    void everyPreviewHasTheViolationsAndWritesNothing() {
        makeBadHistory();
        ConfigRoot root = open(NO_BAD_VERSION);
        long written = store.blobsWritten();
        try (ConfigTransaction tx = root.begin()) {
            set(tx, "3", "bad");
            assertThat(List.of(
                            tx.preview(),
                            root.prepare(edits -> set(edits, "3", "bad")).preview(),
                            root.prepareRevert("main", conflict -> MergeChoice.LEAVE)
                                    .preview(),
                            root.prepareCherryPick("ahead", conflict -> MergeChoice.LEAVE)
                                    .preview(),
                            root.previewMerge("ahead"),
                            root.prepareMerge("aside", conflict -> MergeChoice.THEIRS)
                                    .preview()))
                    .allSatisfy(preview -> {
                        assertThat(preview.violations()).containsExactly(badVersion("/adapters/3"));
                        assertThat(preview.violationCount()).isOne();
                        assertThat(preview.changes()).hasSize(1);
                    });
        }
        assertThat(store.blobsWritten()).isEqualTo(written);
    }

    @Test
    void neitherAConflictNorAnEditThatChangesNothingIsChecked() {
        makeBadHistory();
        ConfigRoot root = open((commit, out) -> out.add(badVersion("/")));
        set(root, "3", "good");
        assertThat(root.prepare(tx -> set(tx, "3", "good")).preview().violations())
                .isEmpty();
        assertThat(root.prepareMerge("main~1", UNDECIDED).submit().kind()).isEqualTo(CommitOutcome.Kind.UNCHANGED);
        ConfigPreview conflicting = root.previewMerge("aside");
        assertThat(conflicting.conflicts()).hasSize(1);
        assertThat(conflicting.violations()).isEmpty();
        assertThatThrownBy(() -> root.merge("aside")).isInstanceOf(MergeConflictException.class);
    }

    @Test
    void theFirstCommitIsCheckedAndARefusedOneLeavesTheStoreEmpty() {
        List<ProposedCommit> seen = new ArrayList<>();
        try (KvStore empty = Sample.store()) {
            ConfigRoot.Builder builder = ConfigRoot.builder(empty)
                    .follow(false)
                    .branch("first")
                    .author("anna")
                    .message("begin")
                    .check((commit, out) -> seen.add(commit))
                    .check(NO_BAD_VERSION);
            Voltha bad = Voltha.newBuilder().addAdapters(adapter("a", "bad")).build();
            assertThatThrownBy(() -> builder.create(bad)).isInstanceOf(RuleViolationException.class);
            assertThatThrownBy(() -> builder.open(bad)).isInstanceOf(RuleViolationException.class);
            assertThat(empty.listRefs("")).isEmpty();
            assertThat(empty.scanBlobs()).isEmpty();

            builder.open(Sample.base()).close();
            builder.open(bad).close(); // the tree exists, so there is no commit
        }
        assertThat(seen).hasSize(3);
        ProposedCommit first = seen.get(0);
        assertThat(first).hasToString("commit to first by anna: begin");
        assertThat(first.isFirst()).isTrue();
        assertThat(first.before().get("/", -1)).isEqualTo(Voltha.getDefaultInstance());
        assertThat(first.diff().changes()).extracting(ConfigChange::path).containsExactly("/adapters/a");
        assertThat(first.changed("/**")).extracting(FoundNode::path).containsExactly("/", "/adapters/a");
    }

    @Test
    void aChangeOfTheSchemaAloneIsChecked() {
        Schema older =
                new ProtoFile("proto3").message("Root", "string a = 1").schema().build();
        Schema newer = new ProtoFile("proto3")
                .message("Root", "string a = 1", "string b = 2")
                .schema()
                .build();
        try (KvStore own = Sample.store()) {
            ConfigRoot.builder(own, older)
                    .follow(false)
                    .create(DynamicMessage.getDefaultInstance(older.root()))
                    .close();
            try (ConfigRoot root = ConfigRoot.builder(own, newer)
                    .follow(false)
                    .check((commit, out) ->
                            out.add("/", "", "frozen", commit.diff().count() + " changes"))
                    .load()) {
                assertThatThrownBy(() -> root.upgradeSchema("more")).hasMessageContaining("0 changes (frozen)");
                assertThat(root.prepareUpgradeSchema("more").preview().violationCount())
                        .isOne();
            }
        }
    }

    @Test
    void aCheckSeesTheCommitAsItLands() {
        List<ProposedCommit> seen = new ArrayList<>();
        ConfigRoot root = open((commit, out) -> seen.add(commit));
        root.proxy("/adapters/1").onRead(stored -> adapter("1", "by a read hook"));
        ConfigBranch lab = root.branch("lab", "main");
        lab.proxy("/adapters/1").before(ChangeKind.UPDATE, change -> set(lab, "2", "by a hook"));
        try (ConfigTransaction tx = lab.begin()) {
            set(tx, "1", "mine");
            set(other.branch("lab"), "0", "theirs");
            lab.refresh();
            tx.author("anna").message("ticket 1").commit();
        }
        assertThat(seen).singleElement().satisfies(commit -> {
            assertThat(commit).hasToString("commit to lab by anna: ticket 1");
            assertThat(commit.isFirst()).isFalse();
            assertThat(commit.after().get("/", -1)).isEqualTo(lab.head().get("/", -1));
            assertThat(commit.before().get("/", -1)).isEqualTo(root.at("lab~1").get("/", -1));
            assertThat(commit.diff().changes())
                    .isEqualTo(root.diff("lab~1", "lab").changes())
                    .hasSize(2);
        });
    }

    @Test
    void theEditsOfBeforeHooksAreCheckedAlsoInPreviews() {
        ConfigRoot root = open(NO_BAD_VERSION);
        root.proxy("/adapters/1").before(ChangeKind.UPDATE, change -> {
            Adapter after = Sample.after(change);
            if (after.getVendor().equals("theirs") && after.getVersion().equals("mine")) {
                set(root, "2", "bad");
            }
        });
        try (ConfigTransaction tx = root.begin()) {
            set(tx, "1", "mine");
            HookedRoots.set(other, "1", "vendor", "theirs");
            assertThat(tx.preview().violations()).containsExactly(badVersion("/adapters/2"));
            assertThatThrownBy(tx::commit).isInstanceOf(RuleViolationException.class);
        }
        assertThatThrownBy(() -> set(root, "1", "mine")).isInstanceOf(RuleViolationException.class);
    }

    @Test
    void aVetoOfTheMergedValueFailsThePreviewOfATransactionOnlyWithChecks() {
        ConfigRoot checked = open(NO_BAD_VERSION);
        ConfigRoot plain = open();
        for (ConfigRoot root : List.of(checked, plain)) {
            root.proxy("/adapters/1").before(ChangeKind.UPDATE, change -> {
                assertThat(Sample.after(change).getVendor()).isNotEqualTo("theirs");
            });
        }
        try (ConfigTransaction withChecks = checked.begin();
                ConfigTransaction without = plain.begin()) {
            set(withChecks, "1", "mine");
            set(without, "1", "mine");
            HookedRoots.set(other, "1", "vendor", "theirs");
            assertThatThrownBy(withChecks::preview).isInstanceOf(RejectedChangeException.class);
            assertThat(without.preview().changes()).hasSize(1);
            assertThat(without.preview().changeId()).isNull();
        }
    }

    private static void atMostOneLeader(ProposedCommit commit, Violations out) {
        if (commit.after().list("/adapters", Adapter.class).stream()
                        .filter(adapter -> adapter.getVersion().equals("leader"))
                        .count()
                > 1) {
            out.add("/adapters", "", "one-leader", "there is a leader already");
        }
    }

    @Test
    void aCommitThatLosesTheHeadIsCheckedAgain() {
        ConfigRoot root = open(ChecksTest::atMostOneLeader);
        store.before(Call.PUBLISH, 1, () -> set(other, "0", "leader"));
        assertThatThrownBy(() -> set(root, "1", "leader")).isInstanceOf(RuleViolationException.class);
        assertThat(version(root.refresh(), "1")).isEmpty();
    }

    @Test
    void aViolationOnAnOutdatedHeadRefusesNothing() {
        set(other, "0", "leader");
        ConfigRoot root = open(ChecksTest::atMostOneLeader);
        set(other, "0", "retired");
        set(root, "1", "leader");
        assertThat(version(other.refresh(), "1")).isEqualTo("leader");
    }

    @Test
    void eachCommitOfAGroupIsCheckedOnThoseBeforeItAndFailsAlone() {
        List<CountDownLatch> checked = List.of(new CountDownLatch(1), new CountDownLatch(1), new CountDownLatch(1));
        ConfigRoot root = open(ChecksTest::atMostOneLeader, (commit, out) -> {
            String path = commit.changed("/adapters/*").get(0).path();
            checked.get(Integer.parseInt(path.substring("/adapters/".length()))).countDown();
        });
        store.before(Call.PUBLISH, 1, () -> await(checked.get(2)));
        Executor threads = task -> new Thread(task).start();
        List<CompletableFuture<Void>> commits = new ArrayList<>();
        for (String version : List.of("leader", "leader", "follower")) {
            int id = commits.size();
            commits.add(CompletableFuture.runAsync(() -> set(root, "" + id, version), threads));
            await(checked.get(id));
        }
        commits.get(0).join();
        assertThatThrownBy(commits.get(1)::join).hasCauseInstanceOf(RuleViolationException.class);
        commits.get(2).join();
        assertThat(root.list("/adapters", Adapter.class))
                .extracting(Adapter::getVersion)
                .startsWith("leader", "", "follower");
    }

    @Test
    void aBranchWithChecksIsNotFastForwardedPastUncheckedCommits() {
        ConfigBranch next = other.branch("next", "main");
        set(next, "3", "bad");
        set(next, "3", "good");
        ConfigRoot root = open(NO_BAD_VERSION);
        CommitId before = root.head().commit().id();

        CommitOutcome merge = root.prepareMerge("next", UNDECIDED).submit();

        assertThat(merge.kind()).isEqualTo(CommitOutcome.Kind.COMMITTED);
        assertThat(merge.commit().parents())
                .containsExactly(before, next.head().commit().id());
        assertThat(root.history("/adapters/3")
                        .map(event -> version(((Committed) event).changes().get(0))))
                .containsExactly("good", "");
        assertThat(root.merge("next")).isEqualTo(merge.commit());
    }

    @Test
    void allChecksReportInTheirOrderAndViolationsBeyondTheLimitAreCounted() {
        ConfigRoot root = open((commit, out) -> out.add("/", "", "first", "comes first"), NO_BAD_VERSION);
        PreparedCommit many = root.prepare(tx ->
                IntStream.range(1_000, 2_200).forEach(i -> tx.add("/adapters", adapter("" + i, "bad"))));

        ConfigPreview preview = many.preview();
        RuleViolationException refusal = catchThrowableOfType(RuleViolationException.class, many::submit);

        assertThat(refusal.violations()).hasSize(1_000).isEqualTo(preview.violations());
        assertThat(refusal.violationCount()).isEqualTo(1_201).isEqualTo(preview.violationCount());
        assertThat(refusal)
                .hasMessageStartingWith("/: comes first (first); /adapters/1000 version")
                .hasMessageEndingWith("; and 1198 more; nothing was committed");
    }

    @Test
    void theChangedNodesAreThoseAddedOrUpdatedAndThoseOfAChangedList() {
        other.add("/notes", note("old"));
        other.put("/inventory", Inventory.getDefaultInstance()); // unchanged, and found after the notes
        List<String> seen = new ArrayList<>();
        ConfigRoot root = open((commit, out) -> List.of("/**", "/notes/1", "/adapters/2")
                .forEach(pattern -> seen.add(commit.changed(pattern).stream()
                        .map(FoundNode::path)
                        .toList()
                        .toString())));
        root.transactVoid(tx -> {
            tx.add("/adapters", adapter("new"));
            set(tx, "1", "updated");
            tx.remove("/adapters/2");
            tx.add("/notes", note("new"));
        });
        assertThat(seen).containsExactly("[/adapters/1, /adapters/new, /notes/0, /notes/1]", "[/notes/1]", "[]");
    }

    @Test
    void aCheckAndAChangeIdReadNoMoreOfALargeTreeThanTheChangeNeeds() {
        other.transactVoid(tx -> IntStream.range(5, 5_000).forEach(i -> tx.add("/adapters", Sample.large("" + i, ""))));
        Consumer<ConfigTransaction> edits = tx -> {
            set(tx, "777", "new");
            tx.add("/notes", note("new"));
        };
        ConfigRoot plain = open();
        ConfigRoot checked =
                open((commit, out) -> assertThat(commit.changed("/**")).hasSize(2));

        checked.prepare(edits).preview();
        checked.transactVoid(edits);

        plain.branch("same", "main~1").transactVoid(edits);
        assertThat(checked.statistics().cacheMisses())
                .isLessThanOrEqualTo(plain.statistics().cacheMisses() + 2);
    }
}
