package io.revtree.internal.workflow.reconciler.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.revtree.Rounds;
import io.revtree.internal.tree.node.Trees;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.state.CallNote;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.MoveState;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.state.TargetState.Existence;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Plan;
import io.revtree.ledger.LedgerProtos.Stage;
import io.revtree.ledger.LedgerProtos.Staging;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the stored rows and their counts with a map of the states. */
class TargetTableTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);
    private static final String LONG = "/hosts/" + "x".repeat(TargetKeys.CHARS_MAX);
    private static final List<String> PATHS = List.of("/hosts/a", "/hosts/b", "/links/a", LONG + "1", LONG + "2");

    private final Trees trees = Trees.of(Header.getDefaultInstance());

    private Tree treeOf(Pending... rows) {
        return Tree.of(
                trees.freshContext(),
                Header.newBuilder().addAllPending(List.of(rows)).build());
    }

    private static TargetTable tableOf(Tree tree) {
        return new TargetTable(tree, Header.getDefaultInstance());
    }

    private static TargetState due(String path) {
        return TargetState.applied(path).after(new TargetEvent.Retried());
    }

    @Test
    void everyStateIsReadAsItWasPutAndCountedOnce() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + Rounds.of(160); seed++) {
            Random random = new Random(seed);
            Header.Builder header = Header.newBuilder();
            Map<String, TargetState> model = new HashMap<>();
            Tree tree = treeOf();
            for (int step = 0; step < 40; step++) {
                String where = "seed " + seed + ", step " + step;
                TargetState state = randomState(random);
                TargetState old = state.isApplied() ? model.remove(state.path()) : model.put(state.path(), state);

                TargetTable edited = new TargetTable(tree, header.build());
                assertThat(edited.put(state, state.hasResult())).as(where).isEqualTo(old);
                tree = edited.table().writeTo(tree);
                edited.writeTo(header);
                edited.writeTo(header.getStagingBuilder().getPlanBuilder());

                TargetTable read = tableOf(tree);
                assertThat(read.all()).as(where).containsExactlyInAnyOrderElementsOf(model.values());
                assertThat(read.get(state.path())).as(where).isEqualTo(model.get(state.path()));
                assertThat(read.permit(state.path())).as(where).isEqualTo(state.isApplied() ? null : state.permit());
                assertThat(header.build()).as(where).isEqualTo(countsOf(model.values()));
            }
        }
    }

    @Test
    void longPathsWithOneBeginningAreToldApart() {
        TargetTable table = tableOf(treeOf());
        PATHS.forEach(path -> table.put(due(path), false));

        assertThat(table.paths(LONG + "2", "")).containsExactly(LONG + "2");
        assertThat(table.paths("/hosts/", "/hosts/a")).containsExactlyInAnyOrder("/hosts/b", LONG + "1", LONG + "2");
    }

    @Test
    void onlyRowsThatDifferAreChanges() {
        Tree empty = treeOf();
        TargetTable first = tableOf(empty);
        first.put(due("/hosts/a"), false);
        first.put(due("/hosts/b"), false);
        Tree tree = first.table().writeTo(empty).hash();
        TargetTable second = tableOf(tree);

        second.put(due("/hosts/a"), false);
        assertThat(second.table().isEdited()).isFalse();

        second.put(TargetState.applied("/hosts/b"), true);
        assertThat(second.table().isEdited()).isTrue();
        assertThat(changes(tableOf(tree), second)).containsExactly(Arrays.asList(due("/hosts/b"), null));
        assertThat(changes(null, second)).containsExactly(Arrays.asList(null, due("/hosts/a")));
    }

    @Test
    void theStagesOfRelease04OutlastEditsOfTheirRows() {
        Stage.Builder taken = Stage.newBuilder().setRollout(7);
        Tree tree = treeOf(
                Pending.newBuilder().setKey("/hosts/a").setStage(taken).build(),
                Pending.newBuilder()
                        .setKey("/hosts/b")
                        .setStage(taken.setCalled(true).setExempt(true))
                        .build());
        TargetTable table = tableOf(tree);

        PATHS.forEach(path -> table.put(due(path), false));
        assertThat(PATHS).filteredOn(path -> table.isUncalledIn(7, path)).containsExactly("/hosts/a");
        assertThat(PATHS).filteredOn(table::isFreedByRelease04).containsExactly("/hosts/b");
    }

    private static List<List<@Nullable TargetState>> changes(@Nullable TargetTable earlier, TargetTable later) {
        List<List<@Nullable TargetState>> pairs = new ArrayList<>();
        later.changesSince(earlier, (old, state) -> pairs.add(Arrays.asList(old, state)));
        return pairs;
    }

    private static Header countsOf(Collection<TargetState> states) {
        Plan.Builder plan = Plan.newBuilder()
                .setAwaited(count(states, state -> state.permit().isAwaited()));
        return Header.newBuilder()
                .setFailures(count(states, TargetState::countsAsFailure))
                .setRemovals(count(states, TargetState::countsAsRemoval))
                .setDisputed(count(states, TargetState::isDisputed))
                .setUrgent(count(states, TargetState::isUrgent))
                .setFetched(count(
                        states, state -> state.call() instanceof CallState.Running open && open.fetched() != null))
                .setStaging(Staging.newBuilder().setPlan(plan))
                .build();
    }

    private static int count(Collection<TargetState> states, Predicate<TargetState> counts) {
        return (int) states.stream().filter(counts).count();
    }

    private static TargetState randomState(Random random) {
        return new TargetState(
                anyOf(random, PATHS),
                randomCall(random),
                anyOf(
                        random,
                        List.<MoveState>of(
                                new MoveState.None(),
                                new MoveState.Leaving(""),
                                new MoveState.Leaving("/to"),
                                new MoveState.Arriving("/from"),
                                new MoveState.Swapping("/to", "/from"))),
                anyOf(random, List.of(CallPermit.values())),
                random.nextInt(9),
                random.nextInt(9),
                random.nextInt(3),
                new TargetState.TreeNode(
                        anyOf(random, List.of(Existence.values())), random.nextInt(9), random.nextInt(9)),
                new TargetState.Device(
                        random.nextBoolean(),
                        random.nextBoolean(),
                        random.nextBoolean(),
                        randomBytes(random),
                        List.of(randomBytes(random), randomBytes(random)).subList(0, random.nextInt(3)),
                        anyOf(
                                random,
                                List.<CallNote>of(
                                        new CallNote.None(),
                                        new CallNote.Missing(),
                                        new CallNote.Text(""),
                                        new CallNote.Text("restart")))),
                new TargetState.Trouble(
                        random.nextInt(9),
                        anyOf(random, List.of("", "refused")),
                        random.nextInt(9),
                        random.nextInt(9),
                        random.nextBoolean(),
                        random.nextBoolean()));
    }

    private static CallState randomCall(Random random) {
        var fetched = new CallState.Fetched(
                randomBytes(random), random.nextInt(9), List.of("/read"), random.nextBoolean(), random.nextBoolean());
        var running = new CallState.Running(
                random.nextInt(9),
                random.nextInt(9),
                Duration.ofMillis(random.nextInt(9)),
                randomBytes(random),
                random.nextBoolean() ? fetched : null,
                random.nextBoolean());
        return anyOf(
                random,
                List.<CallState>of(
                        new CallState.Applied(),
                        new CallState.Due(),
                        running,
                        new CallState.BackingOff(1 + random.nextInt(9)),
                        new CallState.Refused(),
                        new CallState.Drifted(),
                        new CallState.Disputed()));
    }

    private static ByteString randomBytes(Random random) {
        return ByteString.copyFromUtf8("b".repeat(random.nextInt(4)));
    }

    private static <T> T anyOf(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
