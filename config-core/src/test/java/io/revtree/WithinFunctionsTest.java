package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.sample.Adapter;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Within the function of a transaction, its branch is that transaction. So no slip hands out one number twice, or leaves half a change. */
class WithinFunctionsTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());
    private final ConfigRoot other = ConfigRoot.load(store, Sample.base());

    @AfterEach
    void close() {
        other.close();
        root.close();
        store.close();
    }

    /** Adds a user with the number of adapters that a view has. */
    private static void allocate(ConfigView read, ConfigEditor edited, String user) {
        edited.add("/adapters", Sample.adapter(user, String.valueOf(read.count("/adapters"))));
    }

    private Consumer<ConfigTransaction> overtakenOnce(Consumer<ConfigTransaction> function) {
        boolean[] isFirst = {true};
        return function.andThen(tx -> {
            if (isFirst[0]) {
                isFirst[0] = false;
                allocate(other.refresh(), other, "other");
            }
        });
    }

    private static Arguments way(String name, Consumer<ConfigRoot> call) {
        return Arguments.argumentSet(name, call);
    }

    static Stream<Arguments> joining() {
        return Stream.of(
                way("the root", root -> allocate(root, root, "inner")),
                way("a branch", root -> allocate(root, root.branch("main"), "inner")),
                way(
                        "other options",
                        root -> allocate(
                                root,
                                root.with(CommitOptions.standard().author("bo").message("inner")),
                                "inner")),
                way("a strict editor", root -> allocate(root, root.strict(), "inner")),
                way("a proxy", root -> {
                    try (ConfigProxy proxy = root.proxy("/")) {
                        allocate(proxy, proxy, "inner");
                    }
                }),
                way(
                        "a nested function",
                        root -> root.transactVoid(
                                tx -> allocate(tx, tx.author("bo").message("inner"), "inner"))),
                way(
                        "a function in a function of another branch",
                        root -> root.branch("side").transactVoid(tx -> allocate(root, root, "inner"))));
    }

    @ParameterizedTest
    @MethodSource("joining")
    void aWriteJoinsTheTransactionOfItsThread(Consumer<ConfigRoot> write) {
        root.branch("side", "main");

        root.transactVoid(overtakenOnce(tx -> {
            allocate(tx, tx.author("anna").message("outer"), "outer");
            write.accept(root);
        }));

        assertThat(Stream.of("other", "outer", "inner").map(user -> Sample.version(root, user)))
                .containsExactly("5", "6", "7");
        assertThat(root.log())
                .hasSize(3)
                .first()
                .returns("anna", Commit::author)
                .returns("outer", Commit::message);
    }

    @ParameterizedTest
    @MethodSource("joining")
    void aFunctionThatThrowsLeavesNoWriteBehind(Consumer<ConfigRoot> write) {
        root.branch("side", "main");

        assertThatThrownBy(() -> root.transactVoid(tx -> {
                    write.accept(root);
                    throw new IllegalStateException("no label is left");
                }))
                .hasMessage("no label is left");

        assertThat(root.refresh().log()).hasSize(1);
    }

    @Test
    void aNestedFunctionThatThrowsLosesOnlyItsOwnEdits() {
        root.transactVoid(tx -> {
            allocate(tx, tx, "a");
            assertThatThrownBy(() -> root.transactVoid(inner -> {
                        allocate(inner, inner, "b");
                        inner.move("/adapters/a", "/adapters/moved");
                        throw new IllegalStateException("full");
                    }))
                    .hasMessage("full");
            allocate(tx, tx, "c");
        });

        assertThat(root.keys("/adapters")).contains("a", "c").doesNotContain("b", "moved");
        assertThat(Sample.version(root, "c")).isEqualTo("6");
    }

    static Stream<Arguments> separate() {
        CommitOptions standard = CommitOptions.standard();
        return Stream.of(
                way("merge", root -> root.merge("side")),
                way("merge into", root -> root.merge("side", "main")),
                way("revert", root -> root.revert("side")),
                way("cherry-pick", root -> root.cherryPick("side")),
                way("begin", root -> root.begin().close()),
                way("begin at a revision", root -> root.begin("main").close()),
                way(
                        "submit",
                        root -> root.prepare(tx -> Sample.set(tx, "2", "x")).submit()),
                way("a nested commit", root -> root.transact(ConfigTransaction::commit)),
                way("commit of a function", root -> root.commit(tx -> "value")),
                way("a deadline", root -> Sample.set(root.with(standard.confirmWithin(Duration.ofHours(1))), "2", "x")),
                way("relaxed rules", root -> Sample.set(root.with(standard.ignoreRules()), "2", "x")));
    }

    @ParameterizedTest
    @MethodSource("separate")
    void whatCannotJoinIsRefusedBeforeItWrites(Consumer<ConfigRoot> step) {
        Sample.set(root.branch("side", "main"), "1", "side");

        assertThatThrownBy(() -> root.transactVoid(tx -> step.accept(root)))
                .isInstanceOf(RejectedChangeException.class)
                .hasMessageContaining("before or after the transaction");

        assertThat(root.refresh().log()).hasSize(1);
        step.accept(root);
    }

    @Test
    void afterTheFunctionHasCommittedTheBranchIsItselfAgain() {
        root.transactVoid(tx -> {
            allocate(root, tx, "a");
            allocate(root, tx, "b");
            tx.commit();
            allocate(root, root, "c");
        });

        assertThat(Stream.of("a", "b", "c").map(user -> Sample.version(root, user)))
                .containsExactly("5", "6", "7");
        assertThat(root.log()).hasSize(3);
    }

    @Test
    void otherThreadsAndOtherBranchesDoNotJoin() {
        ConfigBranch side = root.branch("side", "main");

        assertThatThrownBy(() -> root.transactVoid(tx -> {
                    Sample.elsewhere(() -> Sample.set(root, "1", "thread"));
                    Sample.set(side, "1", "branch");
                    throw new IllegalStateException("failed");
                }))
                .hasMessage("failed");

        assertThat(List.of(Sample.version(root, "1"), Sample.version(side, "1")))
                .containsExactly("thread", "branch");
    }

    @Test
    void anAfterHookDoesNotJoinTheFunctionThatLedToIt() {
        ConfigBranch side = root.branch("side", "main");
        side.proxy("/adapters/1").after(ChangeKind.UPDATE, change -> Sample.set(root, "2", "hook"));

        assertThatThrownBy(() -> root.transactVoid(tx -> {
                    Sample.set(side, "1", "x");
                    throw new IllegalStateException("failed");
                }))
                .hasMessage("failed");

        assertThat(Sample.version(root, "2")).isEqualTo("hook");
    }

    @Test
    void commitReturnsTheValueWithItsCommit() {
        CommitResult<Long> made = root.commit(tx -> {
            allocate(tx, tx, "a");
            return tx.count("/adapters");
        });

        assertThat(made.value()).isEqualTo(6);
        assertThat(made.commit()).contains(root.head().commit());
        assertThat(root.commit(tx -> "nothing").commit())
                .as("never the commit of another call")
                .isEmpty();
    }

    @Test
    void beginConflictsOnWhatWasReadAndMergesTheRest() {
        try (ConfigTransaction careful = root.begin();
                ConfigTransaction blind = root.begin()) {
            assertThat(careful.exists("/adapters/new")).isFalse();
            for (ConfigEditor each : List.of(careful, blind, other)) {
                each.add("/adapters", Sample.adapter("new"));
            }

            assertThatThrownBy(careful::commit)
                    .isInstanceOf(MergeConflictException.class)
                    .hasMessageContaining("/adapters/new");
            assertThat(blind.submit().kind()).isEqualTo(CommitOutcome.Kind.UNCHANGED);
        }
    }

    @Test
    void closingDropsNoEditsInSilence() {
        assertThatThrownBy(() -> root.transactVoid(tx -> {
                    try (tx) {
                        allocate(tx, tx, "a");
                    }
                }))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("cancel()");
        root.transactVoid(tx -> {
            try (tx) {
                allocate(tx, tx, "a");
                tx.cancel();
            }
        });
        root.transactVoid(ConfigTransaction::close);

        assertThat(root.refresh().exists("/adapters/a")).isFalse();
    }

    @Test
    void anEditDoesNotOverwriteWhatItsOwnFunctionHasWritten() {
        assertThatThrownBy(() -> root.transactVoid(tx -> tx.edit("/adapters/1", Adapter.class, old -> {
                    Sample.set(tx, "1", "taken");
                    return old.toBuilder().setVendor("other").build();
                })))
                .isInstanceOf(RejectedChangeException.class)
                .hasMessageContaining("/adapters/1");
    }
}
