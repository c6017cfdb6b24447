package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Maintenance;
import io.revtree.MergeChoice;
import io.revtree.RejectedChangeException;
import io.revtree.Retention;
import io.revtree.Schema;
import io.revtree.campus.Campus;
import io.revtree.campus.Switch;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.status.Deadline;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus.State;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The calls for moved targets. The VLAN of a switch stands for its address: m has 1, and n has 2. */
class MovedTargetsTest extends Campuses {

    /** The calls in the order of their ends, such as {@code -m>a} for a removal and {@code a<m} for an addition. */
    private final List<String> ended = new CopyOnWriteArrayList<>();

    private final Map<Integer, String> devices = new ConcurrentHashMap<>();
    private final ConfigRoot root = create(0);
    private volatile Driver<Switch> before = target -> {};
    private Reconciler running = run(root);

    @BeforeEach
    void applyTwoSwitches() {
        setVlan(root, "m", 1);
        setVlan(root, "n", 2);
        settled();
    }

    private Reconciler run(ConfigRoot tree) {
        return start(push(tree).backoff(Duration.ofDays(1), Duration.ofDays(1)), target -> {
            before.apply(target);
            if (target.isRemoved()) {
                devices.remove(Objects.requireNonNull(target.tried() == null ? target.applied() : target.tried())
                        .getVlan());
            } else {
                devices.put(target.wanted().getVlan(), name(target));
            }
            String call = (target.isRemoved() ? "-" : "")
                    + target.path()
                    + (target.movedTo() == null ? "" : ">" + target.movedTo())
                    + (target.movedFrom() == null ? "" : "<" + target.movedFrom());
            ended.add(call.replace(path(""), ""));
        });
    }

    /** Returns the calls since the last look, after checking the devices, which the driver wipes on every removal. */
    private List<String> settled() {
        arrived(root);
        Map<Integer, String> wanted = new ConcurrentHashMap<>();
        root.refresh()
                .find(SWITCHES)
                .map(node -> (Switch) node.message())
                .forEach(each -> wanted.put(each.getVlan(), each.getName()));
        assertThat(devices).isEqualTo(wanted);
        List<String> calls = List.copyOf(ended);
        ended.clear();
        return calls;
    }

    /** Commits one step: "m>a" moves, "-m" removes, "+m" adds with the address 3, and "~m" edits. */
    private static void commit(ConfigBranch branch, String step) {
        String last = step.substring(step.length() - 1);
        switch (step.charAt(0)) {
            case '-' -> branch.remove(path(last));
            case '+' -> branch.put(path(last), device(last, 3));
            case '~' -> branch.setField(path(last), "profile", "lab");
            default -> branch.move(path(step.substring(0, 1)), path(last));
        }
    }

    private void onRemoval(Driver<Switch> driver) {
        before = target -> {
            if (target.isRemoved()) {
                driver.apply(target);
            }
        };
    }

    /** Passes a call for another target through the reconciler, which has had the chance to begin all due calls by then. */
    private void letOthersPass() {
        commit(root, "~n");
        awaitState(root, "n", State.APPLIED);
    }

    @Test
    void theRemovalEndsBeforeTheAdditionBeginsAlsoAcrossATakeover() {
        onRemoval(target -> new CountDownLatch(1).await());
        commit(root, "m>a");
        awaitState(root, "m", State.RUNNING);
        letOthersPass();
        assertThat(status(root, "a").state()).isEqualTo(State.DUE);

        running.stop(Duration.ZERO);
        onRemoval(target -> {});
        run(root);

        assertThat(settled()).containsExactly("n", "-m>a", "a<m");
    }

    @ParameterizedTest
    @CsvSource({
        "m>a ~a,          -m>a a<m",
        "~m m>a a>b,      -m>b b<m",
        "m>a a>m ~n,      n",
        "m>a -a,          -m",
        "m>a +m,          -m>a a<m m",
        "n>a m>n ~n,      -n>a -m>n a<n n<m",
        "m>a n>m a>n,     -m>n -n>m m<n n<m",
        "-n m>n,          -n -m>n n<m",
        "+a a>b,          b",
        "-m +a,           -m a"
    })
    @Tag("ci")
    void movesAddUpHoweverTheyArrive(String steps, String calls) {
        String start = root.head().commit().id().toString();
        for (String way : List.of("paused", "stopped", "merged")) {
            ConfigBranch branch = way.equals("merged") ? root.branch("work", "main") : root;
            running.close();
            for (String step : steps.split(" ", -1)) {
                commit(branch, step);
                if (way.equals("paused")) {
                    root.reconcilers().retryAll("push"); // moves the cursor, as a paused instance does
                }
            }
            if (branch != root) {
                root.setField("/", "note", "no fast-forward");
                root.merge("work");
            }
            running = run(root);
            assertThat(settled()).as(way).containsExactlyInAnyOrder(calls.split(" "));

            root.remove("/sites/a");
            settled();
            root.restore("/", start);
            settled();
        }
    }

    @Test
    void aRevertOfAMergeMovesBackAlsoWithEdits() {
        ConfigBranch work = root.branch("work", "main");
        commit(work, "m>a");
        commit(work, "~a");
        root.setField("/", "note", "no fast-forward");
        root.merge("work");
        assertThat(settled()).containsExactly("-m>a", "a<m");

        root.revert("main");
        assertThat(settled()).containsExactly("-a>m", "m<a");

        root.revert("main");
        assertThat(settled()).containsExactly("-m>a", "a<m");
    }

    /** Commits steps, and returns the commits of those without brackets. "(^m)" is an edit of another field than that of "~m". */
    private List<String> commitAll(String steps) {
        List<String> named = new ArrayList<>();
        for (String step : steps.split(" ", -1)) {
            if (step.equals("(^m)")) {
                root.setField(path("m"), "vlan", 4);
                devices.remove(1);
            } else if (step.equals("(200)")) {
                IntStream.range(0, 200).forEach(i -> root.setField("/", "note", "n" + i));
            } else {
                commit(root, step);
                named.add(root.head().commit().id().toString());
            }
            settled();
        }
        return named;
    }

    private void revert(List<String> commits) {
        var _ = root.prepareRevert(commits, conflict -> MergeChoice.LEAVE).submit();
    }

    @ParameterizedTest
    @CsvSource({
        "m>a ~a,       -a>m m<a",
        "~m m>a,       -a>m m<a",
        "m>a a>b ~b,   -b>m m<b",
        "m>a ~n (200), -a>m m<a n",
        "m>a n>b ~b,   -a>m m<a -b>n n<b",
        "m>a a>m ~n,   n"
    })
    void aRevertOfSeveralCommitsMovesBack(String steps, String calls) {
        revert(commitAll(steps));

        assertThat(settled()).containsExactlyInAnyOrder(calls.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"~m (^m) m>a", "m>a ~a (200)", "m>a +m"})
    void aRevertOfSeveralCommitsIsRefusedIfItWouldHideAMove(String steps) {
        List<String> commits = commitAll(steps);

        assertThatThrownBy(() -> revert(commits))
                .isInstanceOf(RejectedChangeException.class)
                .hasMessageContaining("one by one");

        List<String> calls = new ArrayList<>();
        for (String commit : List.of(commits.get(1), commits.get(0))) {
            root.revert(commit);
            arrived(root);
            calls.addAll(ended);
        }
        assertThat(calls).contains("-a>m", "m<a").doesNotContain("-a");
    }

    @Test
    void aMergeWithADeadlineAndItsRollbackMoveAlsoWithEdits() {
        ConfigBranch work = root.branch("work", "main");
        commit(work, "m>a");
        commit(work, "~a");
        root.with(CommitOptions.standard().deadline(new Deadline(Duration.ofHours(1), null)))
                .merge("work");
        assertThat(settled()).containsExactly("-m>a", "a<m");

        root.confirmations().rollback("main");
        assertThat(settled()).containsExactly("-a>m", "m<a");
    }

    @Test
    void aPruneHidesNoMoveFromAStoppedReconciler() {
        running.close();
        commit(root, "m>a");
        commit(root, "~a");
        root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
        root.collectGarbage();

        run(closing(ConfigRoot.load(store, Campus.getDefaultInstance())));

        assertThat(settled()).containsExactly("-m>a", "a<m");
    }

    @Test
    void targetsMoveWithTheirAncestor() {
        root.move("/sites/a", "/sites/0");

        assertThat(settled()).hasSize(4).containsSubsequence("-m>/sites/0/switches/m", "/sites/0/switches/m<m");
    }

    @Test
    void aTargetMovesAlthoughItsSecretIsSealedAnew(@TempDir Path folder) {
        running.close();
        root.setField(path("m"), "password", "hunter2");
        Keyring keys = Keyring.generate(folder.resolve("key"));
        Schema schema = Schema.builder(Campus.getDefaultInstance())
                .secret("campus.Switch.password")
                .sealWith(keys.publicKey())
                .build();
        ConfigRoot holder =
                closing(ConfigRoot.builder(store, schema).keyring(keys).load());
        holder.upgradeSchema("secrets");
        run(holder);
        settled();

        commit(holder, "m>a");

        assertThat(settled()).containsExactly("-m>a", "a<m");
    }

    @Test
    void theAdditionWaitsWhileTheRemovalIsRetried() {
        onRemoval(target -> {
            throw new IOException("unreachable");
        });
        commit(root, "m>a");
        awaitState(root, "m", State.RETRYING);
        letOthersPass();

        onRemoval(target -> {});
        root.reconcilers().retryAll("push");

        assertThat(settled()).containsExactly("n", "-m>a", "a<m");
    }

    @Test
    void theAdditionFollowsARefusedRemovalAndAlsoItsRetry() {
        onRemoval(target -> {
            throw new PermanentFailure("never");
        });
        commit(root, "m>a");
        awaitState(root, "a", State.APPLIED);

        onRemoval(target -> {});
        root.reconcilers().retryAll("push");

        assertThat(settled()).containsExactly("a<m", "-m>a", "a<m");
    }

    @Test
    void aNodeThatIsRemovedBetweenItsTwoCallsGetsARealRemoval() {
        onRemoval(target -> root.reconcilers().pause("push", "anna"));
        commit(root, "m>a");
        await(() -> root.reconcilers().target("push", path("m")) == null);
        onRemoval(target -> {});

        commit(root, "-a");
        root.reconcilers().resume("push");

        assertThat(settled()).containsExactly("-m>a", "-a");
    }

    @Test
    void aMoveWithAnEditInOneCommitEndsWithTheAddition() {
        CountDownLatch release = new CountDownLatch(1);
        onRemoval(target -> {
            release.await();
            throw new IOException("unreachable");
        });
        root.transactVoid(edits -> {
            edits.move(path("m"), path("a"));
            edits.setField(path("a"), "profile", "lab");
        });
        letOthersPass();
        assertThat(status(root, "a").state()).isEqualTo(State.DUE);
        release.countDown();
        awaitState(root, "a", State.APPLIED);

        onRemoval(target -> {});
        root.reconcilers().retryAll("push");

        assertThat(settled()).containsExactly("n", "a", "-m", "a");
    }

    @Test
    void aCopyOfTheTreeAlsoRepeatsAnAdditionThatHasOvertakenARemoval() {
        running.close();
        root.remove(path("m"));
        root.put(path("a"), device("a", 1));
        root.reconcilers().retryAll("push"); // moves the cursor
        KvStore other = newStore();
        Maintenance.copy(store, other, progress -> {});
        ConfigRoot copy = closing(ConfigRoot.load(other, Campus.getDefaultInstance()));
        onRemoval(target -> {
            throw new IOException("unreachable");
        });
        copy.reconcilers().resume("push");
        run(copy);
        awaitState(copy, "a", State.APPLIED);

        onRemoval(target -> {});
        copy.reconcilers().retryAll("push");
        arrived(copy);

        assertThat(devices).containsEntry(1, "a");
    }

    @Test
    void aRestoredNodeIsAppliedAgainAfterTheRemovalThatItHasOvertaken() {
        onRemoval(target -> {
            throw new IOException("unreachable");
        });
        commit(root, "m>a");
        commit(root, "-a");
        awaitState(root, "m", State.RETRYING);
        root.revert("main");
        awaitState(root, "a", State.APPLIED);

        onRemoval(target -> {});
        root.reconcilers().retryAll("push");

        assertThat(settled()).containsExactly("a", "-m", "a");
    }

    @Test
    void aNodeThatReturnsBeforeItsRemovalIsAppliedAgainAfterThatOfItsReplacement() {
        onRemoval(target -> {
            throw new IOException("unreachable");
        });
        root.transactVoid(edits -> {
            edits.remove(path("m"));
            edits.put(path("a"), device("a", 1).toBuilder().setProfile("lab").build());
        });
        awaitState(root, "a", State.APPLIED);
        root.revert("main");
        awaitState(root, "m", State.APPLIED);
        awaitState(root, "a", State.RETRYING);

        onRemoval(target -> {});
        root.reconcilers().retry("push", path("a"));
        assertThat(settled()).containsExactly("a", "m", "-a", "m");
    }

    /** After a failure, the removal still gets the applied state from before the node left, whose device may be that of a. */
    @ParameterizedTest
    @CsvSource({"true, APPLIED", "false, DUE"})
    void aSecondRemovalRepeatsTheAdditionsSinceTheFirstUnlessTheNodeWasAppliedBetween(boolean succeeds, State earlier) {
        running.close();
        Ledger ledger = register(root, InstanceOptions.STORED);
        commit(root, "-m");
        end(ledger, begin(ledger, "m"), false);
        setVlan(root, "a", 1);
        end(ledger, begin(ledger, "a"), true);
        commit(root, "+m");
        end(ledger, begin(ledger, "m"), succeeds);
        root.transactVoid(edits -> {
            edits.move(path("m"), path("b"));
            edits.setField(path("b"), "profile", "lab");
        });
        end(ledger, begin(ledger, "b"), true);

        Assignment removal = begin(ledger, "m");
        end(ledger, removal, true);

        assertThat(removal.readApplied(null)).isEqualTo(device("m", succeeds ? 3 : 1));
        assertThat(status(root, "a").state()).isEqualTo(earlier);
        assertThat(status(root, "b").state()).isEqualTo(State.DUE);
    }

    /** A frozen instance makes its call for m after another has applied the steps. A removal of m would wipe the device of a. */
    @ParameterizedTest
    @CsvSource({"~m, m", "-m, -m", "m>a, a", "m>a a>b, b", "m>a +m, a m", "m>a a>m, m"})
    void aLateCallRepeatsTheTargetThatHasItsDeviceNow(String steps, String repeated) {
        running.close();
        Ledger ledger = register(root, InstanceOptions.STORED);
        commit(root, "~m");
        List<Assignment> late = new ArrayList<>();
        ledger.edit(false, edit -> late.addAll(edit.calls().begin(List.of(path("m")), Duration.ofMillis(1))));
        running = run(root);
        for (String step : steps.split(" ", -1)) {
            commit(root, step);
            settled();
        }
        running.close();

        ledger.edit(false, edit -> late.forEach(edit.calls()::abandoned));

        assertThat(root.reconcilers().targets("push", TargetQuery.PENDING))
                .map(target ->
                        (root.exists(target.path()) ? "" : "-") + target.path().replace(path(""), ""))
                .containsExactly(repeated.split(" "));
    }

    /** The device of n has been spared, and its removal needs the path m, which the first device has not left yet. */
    @Test
    void aDeviceThatComesBackIsSparedAlthoughAStrayNeedsItsPath() {
        running.close();
        Ledger ledger = register(root, InstanceOptions.STORED);
        commit(root, "m>a");
        commit(root, "n>m");
        end(ledger, begin(ledger, "n"), true);
        commit(root, "-m");
        ledger.edit(false, edit -> {});

        commit(root, "a>m");
        run(root);

        assertThat(settled()).containsExactly("-m>m", "-m", "m<m");
    }

    private static Assignment begin(Ledger ledger, String name) {
        List<Assignment> begun = new ArrayList<>();
        ledger.edit(false, edit -> begun.addAll(edit.calls().begin(List.of(path(name)), HANG)));
        return begun.get(0);
    }

    private static void end(Ledger ledger, Assignment call, boolean succeeds) {
        var _ = call.readWanted(null);
        ledger.edit(
                false,
                succeeds
                        ? edit -> edit.calls().succeeded(call)
                        : edit -> edit.calls().failed(call, "failed", HANG, true));
    }

    @Test
    void aNodeThatReturnsToAQueuedRemovalWaitsForTheOtherRemovals() {
        running.close();
        Ledger ledger = register(root, InstanceOptions.STORED);
        DueQueue queue = new DueQueue(1, ledger.clock(), Campuses.withBackoff(HANG, HANG));
        commit(root, "+a");
        ledger.edit(false, edit -> edit.calls().begin(List.of(path("a")), HANG).forEach(edit.calls()::abandoned));
        commit(root, "-a");
        commit(root, "-m");
        queue.update(ledger.edit(false, edit -> {}));
        DueQueue.Lane lane = Objects.requireNonNull(queue.ordinary());
        assertThat(lane.fresh(2, path -> false)).containsExactly(path("a"), path("m"));

        commit(root, "+a");
        queue.update(ledger.edit(false, edit -> {}));

        assertThat(lane.fresh(2, path -> false)).containsExactly(path("m"));
    }

    @Test
    void theRemovalOfAHalfConfiguredDeviceHasTheStateThatWasTried() {
        before = target -> {
            if (!target.isRemoved()) {
                devices.put(target.wanted().getVlan(), "half");
                throw new PermanentFailure("refused");
            }
        };
        commit(root, "+a");
        awaitState(root, "a", State.FAILED);

        commit(root, "-a");

        assertThat(settled()).containsExactly("-a");
    }
}
